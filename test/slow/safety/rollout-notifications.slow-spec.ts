import { Rejected } from '../../../apps/server/src/common/problems/rejected';
import { RolloutSurvey } from '../../../apps/server/src/safety/rollouts/conductor/rollout-survey';
import { eventually } from '../../support/common/eventually';
import { freezeLogClock, inSeconds, skipSeconds } from '../../support/common/frozen-clock';
import { longStages } from '../../support/safety/rollouts';
import { respondWith, WebhookReceiver } from '../../support/delivery/webhook-receiver';
import { discount, RolloutSuite } from '../../e2e/rollouts/suite';

freezeLogClock();

const suite = new RolloutSuite(() => ({
  WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
  PUBLIC_URL: 'https://config.example.com',
}));
beforeEach(() => suite.rollouts.connectMany(2));

describe('metrics', () => {
  async function metrics(): Promise<Readonly<Record<string, number>>> {
    const { text } = await suite.world.http('get', '/metrics').expect(200);
    const samples = text.matchAll(/^config_guardian_(rollout\S+) (\S+)$/gm);
    return Object.fromEntries(Array.from(samples, ([, name, value]) => [name, Number(value)]));
  }
  const expected = (running: number, paused: number, waitSeconds: number, halts: number) => ({
    'rollouts_active{state="running"}': running,
    'rollouts_active{state="paused"}': paused,
    rollout_wait_seconds: waitSeconds,
    rollout_halts_total: halts,
  });

  it('report active rollouts, the wait past the end of the stage without pauses, and halts', async () => {
    const { rollouts } = suite;
    for (const instance of rollouts.instances) instance.isUsed = false;
    const id = await suite.roll(20, { stages: [{ percent: 100, seconds: 5 }] });
    expect(await metrics()).toEqual(expected(1, 0, 0, 0));
    skipSeconds(12);
    expect(await metrics()).toEqual(expected(1, 0, 7, 0));
    await rollouts.control(id, 'pause').expect(200);
    skipSeconds(4);
    expect(await metrics()).toEqual(expected(0, 1, 0, 0));
    await rollouts.control(id, 'resume').expect(200);
    skipSeconds(2);
    expect(await metrics()).toEqual(expected(1, 0, 2, 0));
    await rollouts.control(id, 'halt').expect(200);
    expect(await metrics()).toEqual(expected(0, 0, 0, 1));
  });

  it('report a scheduled rollout that cannot start, which is no longer overdue once it has been halted', async () => {
    const { world, menu, rollouts } = suite;
    const id = await menu.open(discount(20), { publishAt: inSeconds(5), stages: longStages });
    const status = async () => [(await metrics())['rollout_wait_seconds'], (await menu.request(id)).problem];
    const outage = jest.spyOn(world.app.get(RolloutSurvey), 'audienceOf').mockRejectedValue(new Rejected('timeout'));
    try {
      skipSeconds(17);
      expect(await status()).toEqual([12, expect.stringContaining('overdue')]);
    } finally {
      outage.mockRestore();
    }
    await rollouts.waitFor(id, { state: 'running' });
    await rollouts.control(id, 'halt').expect(200);
    expect(await status()).toEqual([0, null]);
  });
});

describe('webhooks', () => {
  const rolloutEvents = ['rollout.started', 'rollout.halted', 'rollout.finished'];
  let receiver: WebhookReceiver;
  beforeEach(async () => void (receiver = await WebhookReceiver.start()));
  afterEach(() => receiver.stop());

  async function subscribe(fields: object, query = ''): Promise<string> {
    const hooks = `/v1/projects/${suite.shop.id}/webhooks`;
    const { body } = await suite.world
      .asAdmin('post', hooks)
      .send({ url: receiver.url + query, ...fields })
      .expect(201);
    return `${hooks}/${body.id}`;
  }
  const receive = (count: number) =>
    eventually(`${count} messages`, (seen) => seen(receiver.received.length) >= count && receiver.received);
  const typesAt = (path: string) => receiver.received.filter((m) => m.path === path).map(({ event }) => event.type);

  it('get a start, a halt and a finish, in addition to the events of the publication', async () => {
    const { world, shop, rollouts } = suite;
    await subscribe({ events: [...rolloutEvents, 'request.published', 'config.changed'] });
    await subscribe({}, '?default');
    const id = await suite.roll();
    await (await rollouts.holdersOf(id))[0]?.reject('No such discount.');
    await rollouts.start(id);
    await rollouts.control(id, 'finish').expect(200);
    await receive(6);
    const [started, halted, finished] = rolloutEvents;
    expect(typesAt('/hook')).toEqual([started, halted, started, 'request.published', finished]);
    expect(typesAt('/hook?default')).toEqual(['config.changed']);
    const [start, halt, , finish] = receiver.received.flatMap(({ event }) => (event.data.rollout ? event.data : []));
    expect(start).toMatchObject({ actor: world.admin.userId, rollout: { id, reason: null } });
    const { untried, untested } = await rollouts.get(id);
    expect(untried).not.toEqual([]);
    expect(finish).toMatchObject({ rollout: { untried, untested } });
    expect(halt).toEqual({
      projectId: shop.id,
      index: expect.any(Number),
      actor: null,
      rollout: {
        id,
        attempt: start?.index,
        title: 'Edit',
        keys: ['menu'],
        stage: 1,
        stageCount: 2,
        isUnstaged: false,
        reason: expect.stringMatching(/^shop\/pod-\d rejected the change: No such discount\.$/),
        url: `https://config.example.com/console/projects/${shop.id}/requests/${id}/rollout`,
      },
    });
  });

  it('retry only the rejected message of a log entry, and can list, show and redeliver each one', async () => {
    const { world, menu } = suite;
    const path = await subscribe({ events: ['rollout.halted', 'config.changed'], includeEnvironments: true });
    await suite.roll();
    receiver.respond = (response, message) =>
      respondWith(message.event.type === 'config.changed' ? 500 : 204)(response, message);
    expect(await menu.put({ discount: 0 }, { emergency: 'Checkout is down.' })).toMatchObject({ status: 200 });
    const [changed, halted] = await receive(2);
    expect(changed?.id).not.toBe(halted?.id);
    receiver.respond = respondWith(204);
    await eventually('the retry', () => {
      skipSeconds(1);
      return receiver.received.length > 2;
    });

    const get = async (suffix: string) => (await world.asAdmin('get', `${path}/deliveries${suffix}`).expect(200)).body;
    await eventually('the recorded retry', async () => (await get('')).items[0]?.status === 'delivered', 60_000);
    const firstPage = await get('?limit=1');
    const secondPage = await get(`?limit=1&cursor=${firstPage.nextCursor}`);
    expect([...firstPage.items, ...secondPage.items]).toMatchObject([
      { id: halted?.id, type: 'rollout.halted' },
      { id: changed?.id, type: 'config.changed' },
    ]);
    for (const message of [changed, halted])
      expect(await get(`/${message?.id}`)).toMatchObject({ body: message?.body });

    const redelivery = await world.asAdmin('post', `${path}/deliveries/${halted?.id}/redeliver`);
    expect(redelivery.body).toMatchObject({ id: halted?.id, type: 'rollout.halted', status: 'waiting' });
    const expected = [changed, halted, changed, changed, halted];
    expect((await receive(5)).map(({ id, body }) => [id, body])).toEqual(expected.map((m) => [m?.id, m?.body]));
  });

  it("post sentences to a chat, in which an instance's reason is not markup", async () => {
    const { shop, rollouts } = suite;
    await subscribe({ events: [...rolloutEvents, 'safeguards.changed'], format: 'slack' });
    const id = await suite.roll();
    const [holder] = await rollouts.holdersOf(id);
    await holder?.reject('` *bad* <!channel> @here\n[fix](x)');
    await rollouts.start(id);
    await rollouts.control(id, 'finish').expect(200);
    await rollouts.setSafeguards({ stages: longStages, sizeGuard: true }).expect(200);
    await rollouts.setSafeguards({ stages: null, sizeGuard: false, requireWork: true }).expect(200);
    const untried: readonly { message: string }[] = (await rollouts.get(id)).untried;
    const rollout = `the rollout “Edit” in ${shop.name}`;
    const reason = `shop/${holder?.identity.instance} rejected the change: ' *bad* &lt;!channel&gt; @\u200Bhere [fix]\u200B(x)`;
    expect((await receive(6)).map(({ body }) => JSON.parse(body).text.replace(/ <https.*/, ''))).toEqual([
      `admin started ${rollout}, which changes \`menu\` in 2 stages.`,
      `Config Guardian halted ${rollout} at stage 1 of 2: \`${reason}\``,
      `admin started ${rollout}, which changes \`menu\` in 2 stages.`,
      `Published untested: Config Guardian finished ${rollout} and published \`menu\`: \`Finished manually. No app was seen to complete 20 requests or jobs with the change. ${untried.map(({ message }) => message).join(' ')}\``,
      `admin set the safeguards of ${shop.name}: stages required, 0 checks, size guard on.`,
      `admin set the safeguards of ${shop.name}: stages optional, 0 checks, size guard off, work required.`,
    ]);
  });
});
