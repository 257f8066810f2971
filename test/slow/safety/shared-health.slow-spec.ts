import { CommandLine } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { HealthSuite } from '../../support/safety/health-suite';
import { aConsumer, unshare } from '../../support/delivery/linked-projects';
import { WebhookReceiver } from '../../support/delivery/webhook-receiver';
import type { Session, TestProject } from '../../support/node/remote-world';

const suite = new HealthSuite();
let consumer: TestProject;

beforeEach(async () => {
  consumer = await aConsumer(suite.world, suite.fixture.project, 'menu');
  // The link is a change too, which must not be a suspect.
  await suite.run(5, 'good');
});
afterEach(() => suite.world.asAdmin('delete', `/v1/projects/${consumer.id}?accept=deletes-followed-config`));

const activityOf = async (caller: Session, query: string) =>
  (await suite.world.as(caller, 'get', `/v1/activity?${query}`).expect(200)).body.items;

const failingAppsOf = async ({ id }: TestProject) =>
  (await suite.world.asAdmin('get', `/v1/projects/${id}/instances`).expect(200)).body.failingApps;

async function waitAs({ accessToken }: Session, { name }: TestProject) {
  const shell = new CommandLine({ CG_URL: suite.world.url, CG_TOKEN: accessToken, CG_PROJECT: name });
  return shell.cg('wait', 'menu', '--healthy-for', '10s').finally(() => shell.remove());
}

it('tells the author that a direct change broke a consumer, and tells the consumer whose change it was', async () => {
  const { world, fixture } = suite;
  const owner = fixture.project;
  const [author, onCall] = [await world.aMember(owner, 'editor'), await world.aMember(consumer, 'admin')];
  const receiver = await WebhookReceiver.start();
  try {
    const webhook = { url: receiver.url, events: ['health.worsened', 'health.recovered'] };
    await world.asAdmin('post', fixture.path('webhooks')).send(webhook).expect(201);
    await suite.connect({ instance: 'web-1' }, consumer.apiKey);
    const index = await suite.publish(2);
    await suite.run(150, 'bad');

    const app = { app: 'web', projectId: consumer.id, state: 'worse' };
    const forOwner = await activityOf(author, `projectId=${owner.id}&worse=true`);
    expect(forOwner).toMatchObject([
      {
        index,
        configs: 1,
        undo: { isExact: true },
        health: { state: 'worse', apps: [{ ...app, consumer: consumer.name, sourceProjectId: owner.id }] },
      },
    ]);
    expect(await failingAppsOf(owner)).toEqual([`${consumer.name}:web`]);
    expect(await waitAs(author, owner)).toMatchObject({
      code: 1,
      err: expect.stringMatching(new RegExp(`In ${consumer.name}: web: .*run: cg undo ${index}`, 's')),
    });

    for (const caller of [onCall, world.admin])
      expect(await activityOf(caller, `projectId=${consumer.id}&worse=true`)).toMatchObject([
        { index, undo: null, items: [{ source: { projectName: owner.name, version: 2 } }], health: { apps: [app] } },
      ]);
    expect((await waitAs(onCall, consumer)).err).toContain(`This change came from ${owner.name}.`);

    const { items, reverts } = (await world.as(author, 'post', `/v1/activity/${index}/undo`).send({}).expect(200)).body;
    await world.as(author, 'post', '/v1/changesets').send({ title: 'Undo', items, reverts }).expect(201);
    await suite.run(60, 'good');
    await eventually(() => receiver.received.length >= 2);
    const health = { app: 'web', consumerId: consumer.id, suspects: [index] };
    expect(receiver.received.map(({ event }) => event)).toMatchObject(
      webhook.events.map((type) => ({ type, data: { projectId: owner.id, health } })),
    );
    expect(JSON.stringify([forOwner, receiver.received])).not.toContain('invoices');
    expect(await activityOf(onCall, 'limit=2')).toMatchObject([
      { changesetId: null, undo: null, items: [{ projectId: consumer.id, source: { version: 3 } }] },
      { index, isUndone: true },
    ]);

    await unshare(world, owner, 'menu', consumer);
    expect(await suite.healthOf(index)).toMatchObject({ state: 'recovered' });
  } finally {
    await receiver.stop();
  }
});

it('tells the owner of a delayed failure in a consumer, without blaming the change', async () => {
  const { world, fixture } = suite;
  const receiver = await WebhookReceiver.start();
  try {
    const webhook = { url: receiver.url, events: ['health.worsened'] };
    await world.asAdmin('post', fixture.path('webhooks')).send(webhook).expect(201);
    await suite.connect({ instance: 'web-1' }, consumer.apiKey);
    const index = await suite.publish(2);
    await suite.run(120, 'good');
    await suite.run(150, 'bad');

    await eventually(() => receiver.received.length > 0);
    const health = { consumerId: consumer.id, suspects: [], lessLikely: expect.arrayContaining([index]) };
    expect(receiver.received.map(({ event }) => event)).toMatchObject([{ data: { health } }]);
    expect(await activityOf(world.admin, `projectId=${fixture.project.id}&worse=true`)).toMatchObject([
      { index, health: { state: 'unknown', apps: [{ unexplainedFailure: expect.stringContaining('web: ') }] } },
    ]);
  } finally {
    await receiver.stop();
  }
});

it("is not green for the owner while a consumer waits for a restart, however well the owner's apps work", async () => {
  await suite.connect({ app: 'admin', instance: 'admin-1' });
  const waiting = await suite.connect({ instance: 'web-1' }, consumer.apiKey);
  const index = await suite.publish(2);
  waiting.pendingKeys = ['menu'];
  await waiting.post('applied', { index, unreadKeys: ['menu'], uptimeMs: waiting.uptimeMs });
  await eventually(() => waiting.window?.change.index === index);
  await suite.run(640, 'good', 20);
  expect(await suite.healthOf(index)).toMatchObject({
    state: 'unknown',
    reason: 'not-read',
    healthyMs: 0,
    apps: [{ consumer: consumer.name }, { app: 'admin', state: 'no-harm-seen' }],
  });
});

it("does not tell the owner of a failure after the consumer's own change", async () => {
  const { world, fixture } = suite;
  const reporter = await suite.connect({ instance: 'web-1' }, consumer.apiKey);
  const { modIndex } = await world.aConfig(consumer, fixture.schema, 'own', 1);
  await suite.run(5, 'good');
  await eventually(() => reporter.window?.change.index === modIndex);
  await suite.run(150, 'bad');
  expect(await suite.healthOf(modIndex)).toMatchObject({ state: 'worse' });
  expect(await activityOf(world.admin, `projectId=${fixture.project.id}&worse=true`)).toEqual([]);
  expect(await failingAppsOf(fixture.project)).toEqual([]);
});
