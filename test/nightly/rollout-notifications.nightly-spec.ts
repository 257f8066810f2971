import { discount, initial, RolloutSuite } from '../e2e/rollouts/suite';
import { eventually } from '../support/common/eventually';
import { freezeLogClock } from '../support/common/frozen-clock';
import { longStages } from '../support/safety/rollouts';
import { ValueChanges } from '../support/changes/value-changes';
import { WebhookReceiver } from '../support/delivery/webhook-receiver';

freezeLogClock();

const suite = new RolloutSuite(() => ({ WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' }));

let receiver: WebhookReceiver;
beforeAll(async () => void (receiver = await WebhookReceiver.start()));
afterAll(() => receiver.stop());

it('a webhook gets every halt of a log entry that has more of them than a batch has rows', async () => {
  const { world, shop, rollouts, anySchema } = suite;
  const keys = Array.from({ length: 51 }, (_, n) => `menu-${n}`);
  const apply = (items: readonly object[], fields = {}) =>
    world
      .asAdmin('post', '/v1/changesets')
      .send({ title: 'All menus', items: items.map((item) => ({ projectId: shop.id, ...item })), ...fields })
      .expect(201);
  await apply(keys.map((key) => ({ key, operation: 'create', schemaId: anySchema.id, content: initial })));
  for (const key of keys) {
    const instance = await rollouts.connect({ instance: key, keys: key });
    const id = await new ValueChanges(world, shop, key).open(discount(20), { stages: longStages });
    expect(await rollouts.start(id)).toMatchObject({ status: 201 });
    // On a busy machine, a holder can go silent, which would halt its rollout before the webhook exists.
    await instance.leave();
  }
  const webhook = { url: receiver.url, events: ['rollout.halted'] };
  await world.asAdmin('post', `/v1/projects/${shop.id}/webhooks`).send(webhook).expect(201);
  await apply(
    keys.map((key) => ({ key, operation: 'update', expectedVersion: 1, content: {} })),
    { emergency: 'Down.' },
  );
  await eventually('all halts arrive', (seen) => seen(receiver.received.length) >= keys.length);
  expect(new Set(receiver.received.map(({ id }) => id)).size).toBe(keys.length);
});
