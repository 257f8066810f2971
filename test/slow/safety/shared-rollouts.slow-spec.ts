import { RolloutConductor } from '../../../apps/server/src/safety/rollouts/conductor/rollout-conductor';
import { connect, type LiveConfigs } from '../../../libs/client/src';
import { ChangeRequests } from '../../support/changes/change-requests';
import { CommandLine } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { EventStream } from '../../support/delivery/event-stream';
import { aConsumer, unshare } from '../../support/delivery/linked-projects';
import { type HolderOptions, RolloutHolder } from '../../support/safety/rollout-holder';
import { longStages, Rollouts } from '../../support/safety/rollouts';
import type { Session, TestProject, TestSchema } from '../../support/node/remote-world';
import { aWorld, type World } from '../../support/node/world';

const halves = [50, 100].map((percent) => ({ percent, seconds: 1 }));

let world: World;
let schema: TestSchema;
let owner: TestProject;
let rollouts: Rollouts;

beforeAll(async () => {
  world = await aWorld({ ACCESS_TOKEN_TTL: '24h' });
  schema = await world.aSchema(true);
});
afterAll(() => world.close());
beforeEach(async () => {
  owner = await world.aProject();
  rollouts = new Rollouts(world, owner);
  await world.asAdmin('put', `/v1/projects/${owner.id}/secrets/password`).send({ value: 'hunter2' }).expect(200);
  await world.aConfig(owner, schema, 'kafka', { $secret: 'password' });
  await world.aConfig(owner, schema, 'region', 'eu');
});
afterEach(() => rollouts.close());

const get = async (path: string, caller: Session = world.admin) =>
  (await world.as(caller, 'get', path).expect(200)).body;

async function connectWith(apiKey: string, options: Partial<HolderOptions> = {}): Promise<RolloutHolder> {
  const instance = await RolloutHolder.connect(world.url, apiKey, { app: 'web', instance: 'web-1', ...options });
  rollouts.instances.push(instance);
  return instance;
}

async function roll(project: TestProject, keys: readonly string[], seconds = 3_600): Promise<string> {
  const items = keys.map((key) => ({
    projectId: project.id,
    key,
    operation: 'update',
    content: 'new',
    expectedVersion: 1,
  }));
  const request = { title: 'Move', items, stages: [{ percent: 100, seconds }] };
  const { id } = (await world.asAdmin('post', '/v1/requests?accept=secret-replaced').send(request).expect(201)).body;
  expect(await rollouts.start(id)).toMatchObject({ status: 201 });
  return id;
}

it('rotates a secret of 25 consumers with one request and one approval, and halts a wrong one in the first stage', async () => {
  const requests = new ChangeRequests(world, schema);
  const [author, approver] = [await world.aMember(owner, 'editor'), await world.aMember(owner, 'editor')];
  const consumers: TestProject[] = [];
  while (consumers.length < 25) consumers.push(await aConsumer(world, owner, 'kafka'));
  for (const project of [owner, ...consumers]) await requests.protect(project, { secrets: true }).expect(200);
  const rotate = async (value: string, stages: readonly object[]): Promise<string> => {
    const { body } = await world
      .as(author, 'post', `/v1/projects/${owner.id}/secrets/password/rotations`)
      .send({ value, stages, publishOnApproval: true, requireWork: false })
      .expect(201);
    expect(await requests.decide(body.id, 'approve', approver)).toMatchObject({ status: 200 });
    return body.id;
  };
  const strict = consumers[17]!;
  const services: LiveConfigs<{ kafka: string }>[] = [];
  const seenWrongValue = new Set<LiveConfigs<{ kafka: string }>>();
  try {
    for (const { apiKey } of consumers)
      for (const instance of ['web-1', 'web-2']) {
        const config = await connect<{ kafka: string }>({ urls: [world.url], apiKey, app: 'web', instance, warn() {} });
        services.push(config);
        config.on('kafka', () => {
          if (config.get('kafka') !== 'wrong-password') return;
          seenWrongValue.add(config);
          if (apiKey === strict.apiKey) throw new Error('The broker refused wrong-password.');
        });
      }

    const finished = await rollouts.waitFor(await rotate('right-password', halves), { state: 'finished' });
    expect(finished.apps).toHaveLength(25);
    expect(finished.apps).toContainEqual(
      expect.objectContaining({ app: 'web', projectId: strict.id, consumer: strict.name, holders: 2 }),
    );
    await eventually(() => services.every((it) => it.get('kafka') === 'right-password' && !it.isCandidate('kafka')));

    const halted = await rollouts.waitFor(await rotate('wrong-password', longStages), { state: 'halted' });
    expect(halted).toMatchObject({ stage: 1, spared: 25 });
    expect(halted.reason).toMatch(new RegExp(`^${strict.name}:web/web-[12] rejected the change`));
    expect(JSON.stringify(halted)).not.toMatch(/wrong-password|broker/);
    await eventually(() => services.every((config) => config.get('kafka') === 'right-password'));
    expect(seenWrongValue.size).toBeLessThanOrEqual(25);
  } finally {
    await Promise.all(services.map((config) => config.close()));
  }
});

it('offers a consumer only the candidates that it links and its API key permits, alongside its own rollout', async () => {
  const [both, one] = [await aConsumer(world, owner, 'kafka', 'region'), await aConsumer(world, owner, 'region')];
  await world.aConfig(one, schema, 'kafka', 'its own');
  const limited = await connectWith(await world.anApiKey(both, 'limited', ['kafka']));
  const unrelated = await connectWith(await world.anApiKey(both, 'unrelated', ['other']), { app: 'jobs' });
  const stranger = await connectWith((await world.aProject()).apiKey);
  const twice = await connectWith(one.apiKey);
  const [own, shared] = [await roll(one, ['kafka']), await roll(owner, ['kafka', 'region'])];
  const offersOf = ({ offered }: RolloutHolder) =>
    Object.fromEntries(offered.map(({ id, candidates }) => [id, candidates.map(({ key }) => key)]));
  await eventually(() => limited.offered.length === 1 && twice.offered.length === 2);
  expect([limited, twice, unrelated, stranger].map(offersOf)).toEqual([
    { [shared]: ['kafka'] },
    { [own]: ['kafka'], [shared]: ['region'] },
    {},
    {},
  ]);

  for (const outsider of [unrelated, stranger]) expect(await outsider.reject('No.', limited.held)).toBe(204);
  expect(await rollouts.get(shared)).toMatchObject({ state: 'running' });
  await twice.reject('No.', limited.held);
  expect([await rollouts.get(shared), await rollouts.get(own)]).toMatchObject([
    { state: 'halted' },
    { state: 'running' },
  ]);
});

it("shows a consumer's viewers their own holders only, and the owner no text of a consumer", async () => {
  const [shop, billing] = [await aConsumer(world, owner, 'region'), await aConsumer(world, owner, 'kafka')];
  const [viewer, ownerViewer] = [await world.aMember(shop, 'editor'), await world.aMember(owner, 'viewer')];
  const [inShop, inBilling] = [await connectWith(shop.apiKey), await connectWith(billing.apiKey, { status: 'silent' })];
  const id = await roll(owner, ['kafka', 'region']);
  const { attempt } = await eventually(() => inShop.held && inBilling.held);
  const counts = { seconds: 5, outcomes: { 'private outcome': { all: 30, bad: 0 } } };
  await inBilling.report({
    rollout: id,
    attempt,
    status: 'healthy',
    used: true,
    counters: { before: counts, since: counts },
  });
  const path = `/v1/rollouts/${id}`;
  await eventually(async () => (await get(path, ownerViewer)).evidence.length > 0);

  const running = await get(path, viewer);
  expect(running).toMatchObject({ owner: owner.name, keys: ['region'], actions: [], apps: [{ projectId: shop.id }] });
  expect((await rollouts.control(id, 'halt', viewer)).body).toMatchObject({ code: 'forbidden' });
  await world.as(await world.aUser(), 'get', path).expect(404);
  expect((await get(`/v1/rollouts?projectId=${shop.id}`, viewer)).items).toEqual([]);

  await inBilling.reject('private reason');
  const halted = await get(path, ownerViewer);
  expect(halted.reason).toContain(`${billing.name}:web/web-1 rejected`);
  expect(halted.evidence).toMatchObject([
    { app: 'web', consumer: billing.name, signal: 'outcomes:job 1', with: { all: 30 } },
  ]);
  expect(JSON.stringify(halted)).not.toContain('private');

  const lists = [
    (await get(`/v1/rollouts?projectId=${shop.id}&shared=true`, viewer)).items,
    (await get('/v1/rollouts?only=unfinished&shared=true', viewer)).items,
    (await get(`/v1/activity?projectId=${shop.id}&rollouts=true`, viewer)).rolloutEvents.slice(0, 1),
  ];
  for (const list of lists) expect(list).toMatchObject([{ requestId: id, owner: owner.name, title: 'Change region' }]);
  expect(JSON.stringify([running, await get(path, viewer), lists])).not.toMatch(
    new RegExp(`${billing.name}\\b|${billing.id}|kafka`),
  );

  const shell = new CommandLine({ CG_URL: world.url, CG_TOKEN: viewer.accessToken });
  try {
    const { code, out } = await shell.cg('rollout', 'status', id.slice(0, 8));
    expect({ code, out }).toEqual({ code: 0, out: expect.stringContaining(`${shop.name}:web: web-1`) });
  } finally {
    shell.remove();
  }
});

it('withdraws the candidates from a consumer that is unshared, and does not count its holders as lost', async () => {
  const staying = await aConsumer(world, owner, 'kafka', 'region');
  const [leaving, absent] = [await aConsumer(world, owner, 'kafka'), await aConsumer(world, owner, 'kafka')];
  const [stays, leaves] = [await connectWith(staying.apiKey), await connectWith(leaving.apiKey)];
  const id = await roll(owner, ['kafka', 'region'], 3);
  await rollouts.control(id, 'pause').expect(200);
  await eventually(() => stays.held && leaves.held);
  const { index } = await get(`/v1/projects/${leaving.id}/instances`);

  await unshare(world, owner, 'kafka', leaving);
  await unshare(world, owner, 'region', staying);
  await eventually(() => leaves.offered.length === 0);
  await eventually(() => stays.held?.candidates.length === 1);
  await leaves.crash();
  await world.app.get(RolloutConductor).runPass();
  await rollouts.control(id, 'resume').expect(200);
  const { apps, untried } = await rollouts.waitFor(id, { state: 'finished' });
  expect(apps).toMatchObject([{ projectId: staying.id }]);
  expect(untried.map(({ code }: { code: string }) => code)).not.toContain('lost');
  expect(untried.at(-1)).toMatchObject({ message: `Not tried in these consumers: ${absent.name}.` });

  const headers = { 'X-API-Key': leaving.apiKey, 'Last-Event-ID': String(index) };
  const resumed = await EventStream.open(`${world.url}/v1/watch`, { headers });
  await resumed.until('the deletion', () => resumed.events.length > 0);
  resumed.close();
  expect(resumed.events[0]?.data).toMatchObject({ key: 'kafka', deleted: true });
});

it('returns the instances of a consumer to the published value if it keeps its copy during a rollout', async () => {
  const shop = await aConsumer(world, owner, 'region');
  const service = await connect<{ region: string }>({ urls: world.url, apiKey: shop.apiKey, app: 'web' });
  try {
    await roll(owner, ['region']);
    await eventually('the service has the candidate', () => service.get('region') === 'new');
    await world.asAdmin('delete', `/v1/projects/${shop.id}/links/region?keep=true`).expect(204);
    await eventually('the service has the kept value', () => service.get('region') === 'eu');
  } finally {
    await service.close();
  }
});

it("withholds a consumer's errors if it may have received the shared secret, even after unlinking", async () => {
  const shop = await aConsumer(world, owner, 'kafka');
  await world.aConfig(shop, schema, 'menu', 1);
  const apiKeys = [
    shop.apiKey,
    await world.anApiKey(shop, 'kafka', ['kafka']),
    await world.anApiKey(shop, 'menu', ['menu']),
  ];
  const listProblems = async (): Promise<readonly boolean[]> => {
    for (const [n, apiKey] of apiKeys.entries())
      await world
        .http('post', '/v1/watch/applied')
        .set('X-API-Key', apiKey)
        .send({ app: 'web', instance: `web-${n}`, index: 0, problem: 'Unexpected token "hunt"' })
        .expect(204);
    const { items } = await get(`/v1/projects/${shop.id}/instances`);
    return items.map(({ problem }: { problem: string }) => problem.includes('hunt'));
  };
  expect(await listProblems()).toEqual([false, false, true]);
  await unshare(world, owner, 'kafka', shop);
  expect(await listProblems()).toEqual([false, false, true]);
});

it("makes the owner's cg wait wait for consumers, and name those that need a restart", async () => {
  const consumers = [await aConsumer(world, owner, 'region'), await aConsumer(world, owner, 'region')];
  const report = (n: number, fields: object) =>
    world
      .http('post', '/v1/watch/applied')
      .set('X-API-Key', consumers[n]!.apiKey)
      .send({ app: 'web', instance: 'web-1', ...fields })
      .expect(204);
  const path = `/v1/projects/${owner.id}/instances`;
  const { index } = await eventually(async () => {
    const list = await get(path);
    return list.startingNodes.length === 0 && list;
  });
  await report(0, { index, unreadKeys: ['region'] });
  await report(1, { index: 0 });
  expect(await get(path)).toMatchObject({ items: [], pendingRestarts: [{ projectId: consumers[0]!.id }] });
  expect((await get(`${path}?consumers=true`)).items).toHaveLength(2);
  expect((await get(`${path}?key=kafka`)).items).toEqual([]);

  const shell = CommandLine.in(world, owner);
  try {
    const blocked = await shell.cg('wait', 'region', '--timeout', '1s');
    expect(blocked).toMatchObject({
      code: 1,
      err: expect.stringContaining(`${consumers[1]!.name}:web web-1 has an older`),
    });
    await report(1, { index });
    const { code, err } = await shell.cg('wait', 'region', '--timeout', '1s', '--delivered');
    expect({ code, err }).toEqual({ code: 0, err: expect.stringContaining('(2 instances)') });
    expect(err).toContain(`${consumers[0]!.name}:web: web-1`);
  } finally {
    shell.remove();
  }
});
