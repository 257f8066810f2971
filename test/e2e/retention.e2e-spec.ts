import { HistoryPruner } from '../../apps/server/src/changes/retention/history-pruner';
import { EventStream } from '../support/delivery/event-stream';
import { eventually } from '../support/common/eventually';
import { queryOnce } from '../support/postgres/postgres-directory';
import { expectProblem } from '../support/http/problem';
import { downloadBackup, tablesContaining } from '../support/storage/stored-values';
import { replace, ValueChanges } from '../support/changes/value-changes';
import { aWorld, type TestSchema, unique, type World } from '../support/node/world';

let world: World;
let schema: TestSchema;
let menu: ValueChanges;

beforeAll(async () => {
  world = await aWorld();
  schema = await world.aSchema({});
});
afterAll(() => world.close());
beforeEach(async () => {
  menu = new ValueChanges(world, await world.aProject());
  await menu.create({ n: 1 }, schema.id);
});
afterEach(() => {
  expect(world.fatal).toEqual([]);
});

const projectPath = ({ project } = menu): string => `/v1/projects/${project.id}`;
const get = async (path: string) => (await world.asAdmin('get', path).expect(200)).body;
const post = (path: string, body: object = {}) => world.asAdmin('post', path).send(body);
const setPolicy = (policy: object, config = menu) =>
  world.asAdmin('put', `${projectPath(config)}/retention`).send(policy);
const erase = (versions: readonly number[], fields: object = {}, config = menu) =>
  post(`${config.path}/erasures`, { versions, ...fields });
const inAnHour = (): string => new Date(Date.now() + 60 * 60_000).toISOString();
const promote = (environment: ValueChanges) => post(`${projectPath(environment)}/promotions`).expect(200);
const withdraw = (id: string) => post(`/v1/requests/${id}/withdraw`).expect(200);
const tablesWith = (value: string) => tablesContaining((text) => queryOnce(world.databaseUrl, text), value);
const revisions = async (
  config = menu,
): Promise<{ version: number; modIndex: number; createdAt: string; contentRemoved?: string }[]> =>
  (await get(`${config.path}/revisions?limit=200&changes=true`)).items.toReversed();
const keptVersions = async (config = menu) =>
  (await revisions(config)).flatMap(({ version, contentRemoved }) => (contentRemoved ? [] : version));

async function write(...contents: readonly object[]): Promise<void> {
  for (const content of contents) expect((await menu.put(content, { note: 'Because.' })).status).toBe(200);
}

async function prune(versions: number, days = 0): Promise<void> {
  await setPolicy({ versions, days }).expect(200);
  await world.app.get(HistoryPruner).prune();
}

async function anEnvironment(): Promise<ValueChanges> {
  const { body } = await post(`${projectPath()}/environments`, { name: 'staging' }).expect(201);
  const environment = new ValueChanges(world, body);
  await promote(environment);
  return environment;
}

async function expectRefusal(version: number, keyword: string): Promise<void> {
  const response = await erase([version]);
  expectProblem(response, 409, 'version-in-use');
  expect(response.body.errors).toContainEqual({
    pointer: '/versions/0',
    keyword,
    message: expect.stringContaining('; '),
  });
}

it('is off by default, prunes in the background without audit records, and can be turned off', async () => {
  await write({ n: 2 }, { n: 3 }, { n: 4 });
  expect(await get(`${projectPath()}/retention`)).toEqual({ versions: null, days: null });
  for (const invalid of [{}, { versions: 0, days: 0 }, { versions: 2 }, { versions: null, days: 1 }])
    expectProblem(await setPolicy(invalid), 400, 'validation-failed');
  await setPolicy({ versions: 2, days: 0 }).expect(200);
  await eventually(async () => (await keptVersions()).length === 2);
  const [, second, third, fourth] = await revisions();
  expect(second).toMatchObject({ contentRemoved: 'pruned', note: 'Because.', createdBy: world.admin.userId });
  expect([second, third].flatMap((item) => Object.keys(item ?? {}))).not.toContain('changes');
  expect(second).not.toHaveProperty('content');
  expect(fourth).toMatchObject({ content: { n: 4 }, changes: [{ before: 3, after: 4 }] });
  expect((await get('/v1/audit?limit=1')).items).toMatchObject([{ summary: 'set retention: versions 2, days 0' }]);

  await setPolicy({ versions: null, days: null }).expect(200);
  await write({ n: 5 });
  await world.app.get(HistoryPruner).prune();
  expect(await keptVersions()).toEqual([3, 4, 5]);
});

it('keeps the base of an environment, and never bases one on a pruned version', async () => {
  const staging = await anEnvironment();
  await staging.put({ n: 1, own: true });
  await write({ n: 2 }, { n: 3 });
  await prune(1);
  expect(await keptVersions()).toEqual([1, 3]);
  await expectRefusal(1, 'environment');
  await expectRefusal(3, 'current');
  await promote(staging);
  expect(await staging.content()).toEqual({ n: 3, own: true });
  await prune(1);
  expect(await keptVersions()).toEqual([3]);
  expectProblem(await post(`${staging.path}/rollback`, { targetVersion: 2, expectedVersion: 3 }), 410, 'version-gone');
});

it('erases a value from every response, table and new backup, and names the copies that remain', async () => {
  const leaked = unique('hunter2-leaked');
  const since = String((await revisions())[0]?.modIndex);
  const added = await menu.open([{ op: 'add', path: '/password', value: leaked }], { publishOnApproval: true });
  const staging = await anEnvironment();
  const withdrawn = await menu.open([replace('/n', 7)], { publishAt: inAnHour() });
  await withdraw(withdrawn);
  const temporary = await menu.open([replace('/password', 'only for an hour')], { until: inAnHour() });
  // This takes the value over, which stores the original.
  await write({ n: 1, password: 'a safe password' });
  await write({ n: 5, text: `first line\nurl = ${leaked}\n` }, { n: 6 });
  const pending = await menu.open([{ op: 'add', path: '/old', value: leaked }], { publishAt: inAnHour() });
  await promote(staging);
  const hashes: string[] = [];
  for (const id of [added, withdrawn, temporary]) hashes.push((await menu.request(id)).hash);
  expect(await tablesWith(leaked)).toEqual(expect.arrayContaining(['config_revisions', 'request_items', 'takeovers']));

  const { body: preview } = await erase([2], { dryRun: true }).expect(200);
  expect(await keptVersions()).toHaveLength(6);
  expect(preview).toMatchObject({
    isSearchComplete: true,
    remainingCopies: [
      { environment: null, version: 5, match: 'value', isCurrent: false },
      { environment: 'staging', version: 1, match: 'content' },
      { requestId: pending, match: 'value' },
    ],
  });
  await withdraw(pending);
  expect((await erase([5, 2]).expect(200)).body).toMatchObject({
    versions: [2, 5],
    remainingCopies: [{ environment: 'staging' }],
  });
  expect((await erase([1], {}, staging).expect(200)).body.remainingCopies).toEqual([]);

  const paths = [
    ...[menu, staging].flatMap((config) => [
      `${config.path}/revisions?changes=true`,
      `${projectPath(config)}/export`,
      `/v1/activity?projectId=${config.project.id}`,
    ]),
    ...[added, withdrawn, temporary, pending].map((id) => `/v1/requests/${id}`),
    ...[added, temporary].map((id) => `/v1/changesets/${id}`),
    `/v1/requests?projectId=${menu.project.id}`,
    '/v1/audit?limit=100',
  ];
  const texts = [];
  for (const path of paths) texts.push(JSON.stringify(await get(path)));
  for (const { version, modIndex, createdAt } of await revisions())
    for (const send of [
      () => world.asAdmin('get', `${menu.path}/revisions/${version}`),
      () => world.asAdmin('get', `${menu.path}?at=${createdAt}`),
      () => post(`/v1/activity/${modIndex}/undo`),
    ]) {
      const { status, text } = await send();
      expect([200, 410]).toContain(status);
      texts.push(text);
    }
  const stream = await EventStream.open(`${world.url}/v1/watch/${menu.project.apiKey}`, { lastEventId: since });
  await stream.until('an event', () => stream.events.length > 0);
  stream.close();
  expect(stream.events[0]?.event).toBe('resync');
  texts.push(
    JSON.stringify(stream.events),
    (await downloadBackup(world.url, `Bearer ${world.admin.accessToken}`)).text,
  );
  for (const value of [leaked, ...hashes]) {
    expect(texts.filter((text) => text.includes(value))).toEqual([]);
    expect(await tablesWith(value)).toEqual([]);
  }
  expect((await get(`/v1/audit?projectId=${menu.project.id}&configKey=menu&limit=1`)).items).toMatchObject([
    { summary: 'erase versions of config menu: 2, 5' },
  ]);
  expect(await get('/v1/audit/verify')).toMatchObject({ valid: true });
});

it('erases all versions or none', async () => {
  await write({ n: 2 });
  expectProblem(await erase([1, 2]), 409, 'version-in-use');
  expectProblem(await erase([1, 3]), 404, 'revision-not-found');
  expect(await keptVersions()).toEqual([1, 2]);
});

it("ends a pruning pass although a project's last key sorts before its ID", async () => {
  const project = await world.aProject();
  await world.aConfig(project, schema, '0', 1);
  const path = `/v1/projects/${project.id}`;
  await world.asAdmin('put', `${path}/configs/0`).send({ content: 2, expectedVersion: 1 }).expect(200);
  await world.asAdmin('put', `${path}/retention`).send({ versions: 1, days: 0 }).expect(200);
  await world.app.get(HistoryPruner).prune();
  await world.asAdmin('get', `${path}/configs/0/revisions/1`).expect(410);
});
