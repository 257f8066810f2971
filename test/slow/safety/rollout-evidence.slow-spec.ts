import { PinoLogger } from 'nestjs-pino';
import { HistoryPruner } from '../../../apps/server/src/changes/retention/history-pruner';
import { takeBackup } from '../../support/node/backup-fixture';
import { eventually } from '../../support/common/eventually';
import { adminEmail, adminPassword, logIn, RemoteWorld } from '../../support/node/remote-world';
import { Rollouts } from '../../support/safety/rollouts';
import { queryOnce } from '../../support/postgres/postgres-directory';
import { replace, ValueChanges } from '../../support/changes/value-changes';
import { aWorld, type World } from '../../support/node/world';

/** Short stages make the reports frequent. Instances that are still starting keep the rollout in the first one. */
const stages = [10, 100].map((percent) => ({ percent, seconds: 1 }));
let world: World;
let menu: ValueChanges;
let rollouts: Rollouts;

beforeAll(async () => {
  world = await aWorld();
});
afterAll(() => world.close());
beforeEach(async () => {
  menu = new ValueChanges(world, await world.aProject());
  await menu.create({ n: 1 }, (await world.aSchema({})).id);
  rollouts = new Rollouts(world, menu.project);
});
afterEach(() => rollouts.close());

const withdraw = (id: string) => world.asAdmin('post', `/v1/requests/${id}/withdraw`).expect(200);
const waitUntilStored = (id: string) =>
  eventually('the evidence is stored', async () => {
    const rows = await queryOnce(world.databaseUrl, `SELECT FROM rollout_evidence WHERE request_id = '${id}'`);
    return rows.length === 1;
  });

/** Halts a rollout whose holder fails half of its requests. */
async function aHaltedRollout(badAfterHalt: number): Promise<string> {
  await rollouts.connectMany(3, { status: 'starting', failures: { with: 5, without: 0, after: badAfterHalt } });
  const id = await menu.open([replace('/n', 2)], { stages });
  await rollouts.start(id);
  await rollouts.waitFor(id, { assessments: [expect.objectContaining({ code: 'worse' })] });
  await rollouts.control(id, 'halt').send({ note: 'It quotes hunter2.' }).expect(200);
  return id;
}

it('stores the evidence and the recovery, for members only, in backups, and until retention prunes them', async () => {
  const id = await aHaltedRollout(0);
  await waitUntilStored(id);
  const path = `/v1/rollouts/${id}?series=true`;
  const { body } = await world.as(await world.aMember(menu.project, 'viewer'), 'get', path).expect(200);
  const { evidence, recovery } = body;
  expect(body).toMatchObject({ spared: 2, recovery: { state: 'recovered', failing: [], gone: [] } });
  expect(evidence).toMatchObject([
    { signal: 'responses', with: { bad: evidence[0].with.all / 2 }, without: { bad: 0 } },
  ]);
  expect(evidence[0].series).toContainEqual(expect.objectContaining({ with: 0.5 }));
  expect((await rollouts.get(id)).evidence[0]).not.toHaveProperty('series');
  await world.as(await world.aMember(await world.aProject(), 'admin'), 'get', path).expect(404);

  const { bytes } = await takeBackup(world);
  const target = await aWorld({ CONSENSUS: 'database', JWT_SECRETS: `test:${'x'.repeat(32)}` });
  try {
    await target.asAdmin('post', '/v1/cluster/restore').type('application/gzip').send(bytes).expect(200);
    const restored = new RemoteWorld(target.url, await logIn(target.url, adminEmail, adminPassword));
    expect((await restored.asAdmin('get', path)).body).toMatchObject({ evidence, recovery });
  } finally {
    await target.close();
  }

  await withdraw(id);
  for (const n of [3, 4]) await menu.put({ n });
  expect((await rollouts.get(id)).evidence).toHaveLength(1);
  await world.asAdmin('put', `/v1/projects/${menu.project.id}/retention`).send({ versions: 1, days: 0 }).expect(200);
  await world.app.get(HistoryPruner).prune();
  expect(await rollouts.get(id)).toMatchObject({ state: 'halted', evidence: [], assessments: [], recovery: null });
});

it('logs a halt without its reason, and watches only the former holder until the withdrawal', async () => {
  const warn = jest.spyOn(PinoLogger.prototype, 'warn');
  const id = await aHaltedRollout(5);
  const logLines = warn.mock.calls.map((call) => JSON.stringify(call));
  warn.mockRestore();
  expect(logLines.filter((line) => line.includes('rollout halted') && line.includes(id))).toHaveLength(1);
  expect(logLines.join()).not.toContain('hunter2');
  const { recovery } = await rollouts.waitFor(id, { recovery: expect.objectContaining({ state: 'failing' }) });
  const watched = () => rollouts.instances.filter(({ isWatched }) => isWatched);
  expect(watched().map(({ identity }) => `shop/${identity.instance}`)).toEqual(recovery.failing);
  await withdraw(id);
  await eventually('the watch ends long before its two minutes are over', () => watched().length === 0, 60_000);
  await waitUntilStored(id);
  expect((await rollouts.get(id)).recovery).toEqual({
    ...recovery,
    final: true,
    message: expect.stringMatching(/^When the watch ended/),
  });
});
