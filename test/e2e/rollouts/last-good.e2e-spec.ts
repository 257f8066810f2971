import { WindowConductor } from '../../../apps/server/src/safety/change-health/observation/window-conductor';
import { Recoveries } from '../../../apps/server/src/safety/turns/api/recoveries';
import { CommandLine, like } from '../../support/cli/command-line';
import { aConsumer } from '../../support/delivery/linked-projects';
import { longStages } from '../../support/safety/rollouts';
import { recordWorseApp, type UntestedWrite } from '../../support/safety/worse-apps';
import type { Session, TestProject } from '../../support/node/remote-world';
import { initial, RolloutSuite } from './suite';

const suite = new RolloutSuite();
let editor: Session;
/** A bad change of `menu` and `prices`, and a wrong fix of `menu`, after which no undo returns to the good values. */
let writes: readonly UntestedWrite[];

async function write(contentByKey: Record<string, unknown>): Promise<UntestedWrite> {
  const { world, shop } = suite;
  const items = Object.entries(contentByKey).map(([key, value]) => {
    return { projectId: shop.id, key, operation: 'patch', patch: [{ op: 'replace', path: '/discount', value }] };
  });
  const { body } = await world.asAdmin('post', '/v1/changesets').send({ title: 'Change', items }).expect(201);
  return { index: body.index, keys: Object.keys(contentByKey) };
}

beforeAll(() => jest.spyOn(suite.world.app.get(WindowConductor), 'perform').mockResolvedValue());
beforeEach(async () => {
  const { world, shop } = suite;
  editor = await world.aMember(shop, 'editor');
  await world.aConfig(shop, suite.anySchema, 'prices', { discount: 1 });
  await write({ prices: 2 });
  writes = [await write({ menu: 'bad', prices: 'bad' }), await write({ menu: 'wrong fix' })];
});

const requireStages = () => suite.rollouts.setSafeguards({ stages: longStages }).expect(200);

async function propose({ id }: TestProject = suite.shop, caller = editor) {
  const request = suite.world.as(caller, 'post', `/v1/projects/${id}/restorations`);
  return (await request.send({ lastGood: true }).expect(200)).body;
}

const submit = (items: readonly object[], path = '/v1/changesets', fields = {}) =>
  suite.world.as(editor, 'post', path).send({ title: 'Restore', isRollback: true, items, ...fields });

async function cgIn({ name }: TestProject, ...args: string[]) {
  const { url, admin } = suite.world;
  const shell = new CommandLine({ CG_URL: url, CG_TOKEN: admin.accessToken, CG_PROJECT: name });
  return shell.with({}, 'a-new-password', ...args).finally(() => shell.remove());
}

async function rotate(value: string, fields = {}): Promise<number> {
  const request = suite.world.asAdmin('put', `/v1/projects/${suite.shop.id}/secrets/db`);
  return Number((await request.send({ value, ...fields }).expect(200)).headers['x-config-index']);
}

const stagesRequired = { body: { code: 'stages-required' } };
const keywordsOf = ({ preview }: { preview: { errors: { keyword: string }[] }[] }) =>
  preview.flatMap(({ errors }) => errors.map(({ keyword }) => keyword));

it('skips required stages, is audited, and counts as a recovery for restart turns', async () => {
  const { world, shop } = suite;
  await requireStages();
  expect(await propose()).toMatchObject({ worseApps: [], items: [] });
  await recordWorseApp(world, shop, writes);

  const proposal = await propose();
  expect(proposal).toMatchObject({
    worseApps: ['web'],
    items: [
      { key: 'menu', content: initial },
      { key: 'prices', content: { discount: 2 } },
    ],
  });
  expect(keywordsOf(proposal)).toEqual([]);
  const { index } = (await submit(proposal.items).expect(201)).body;

  expect(await suite.served()).toEqual(initial);
  expect(await propose()).toMatchObject({ worseApps: ['web'], items: [] });
  const audit = await world.asAdmin('get', `/v1/audit?projectId=${shop.id}&limit=1`).expect(200);
  expect(audit.body.items).toMatchObject([{ index, summary: expect.stringMatching(/^restore the last good values/) }]);
  const changes = [...writes.map((each) => each.index), index].map((each) => ({ key: 'menu', index: each }));
  const kinds = await world.app.get(Recoveries).findKinds(shop.id, changes);
  expect([...kinds.values()].map(({ kind }) => kind)).toEqual(['edit', 'edit', 'known-good']);
});

it('requires stages of every other write that claims to be a rollback', async () => {
  const { world, shop } = suite;
  await world.aConfig(shop, suite.anySchema, 'other', 1);
  await requireStages();
  await recordWorseApp(world, shop, writes);
  const { items } = await propose();
  const [menu, prices] = items;

  const other = { projectId: shop.id, key: 'other', operation: 'update', content: 2, expectedVersion: 1 };
  for (const claimed of [[menu], [menu, { ...prices, content: { discount: 1 } }], [menu, prices, other]])
    expect(await submit(claimed)).toMatchObject(stagesRequired);
  const until = new Date(Date.now() + 3_600_000).toISOString();
  expect(await submit(items, '/v1/requests', { until })).toMatchObject(stagesRequired);

  for (const failure of [{ recoveredAt: Date.now() }, { suspects: [], lessLikely: [1] }]) {
    await recordWorseApp(world, shop, writes, failure);
    expect(await submit(items)).toMatchObject(stagesRequired);
  }
});

it('still needs approval, and is then published without stages', async () => {
  const { world, shop, requests } = suite;
  await requireStages();
  await requests.protect(shop).expect(200);
  await recordWorseApp(world, shop, writes);
  const proposal = await propose();
  expect(keywordsOf(proposal)).toEqual(['approval-required', 'approval-required']);
  expect(await submit(proposal.items)).toMatchObject({ body: { code: 'approval-required' } });

  const { id, hash } = (await submit(proposal.items, '/v1/requests', { publishOnApproval: true }).expect(201)).body;
  expect((await requests.get(id)).body.items).toMatchObject([{ errors: [] }, { errors: [] }]);
  await world.asAdmin('post', `/v1/requests/${id}/approve`).send({ hash }).expect(200);

  expect(await suite.served()).toEqual(initial);
});

it('requires stages of an approved restore if the app has recovered in the meantime', async () => {
  const { world, shop, requests } = suite;
  await requireStages();
  await requests.protect(shop).expect(200);
  await recordWorseApp(world, shop, writes);
  const { id, hash } = (await submit((await propose()).items, '/v1/requests').expect(201)).body;
  await world.asAdmin('post', `/v1/requests/${id}/approve`).send({ hash }).expect(200);

  await recordWorseApp(world, shop, writes, { recoveredAt: Date.now() });

  expect(await world.as(editor, 'post', `/v1/requests/${id}/publish`).send({ hash })).toMatchObject(stagesRequired);
});

it('halts a rollout of its configs', async () => {
  const { world, shop, rollouts } = suite;
  await requireStages();
  await rollouts.connect({ instance: 'a' });
  const id = await suite.roll(20);
  await recordWorseApp(world, shop, writes);

  const { body } = await submit((await propose()).items).expect(201);

  expect(body.warnings).toMatchObject([{ code: 'rollout-interrupted' }]);
  const reason = 'menu was changed by a restore of the last good values.';
  expect(await rollouts.get(id)).toMatchObject({ state: 'halted', reason });
});

it('deletes a config that was created since, but lets an editor restore the rest', async () => {
  const { world, shop } = suite;
  const { modIndex } = await world.aConfig(shop, suite.anySchema, 'new', 1);
  await requireStages();
  await recordWorseApp(world, shop, [...writes, { index: modIndex, keys: ['new'] }]);
  const [menu, deletion, prices] = (await propose()).items;
  expect(deletion).toMatchObject({ key: 'new', operation: 'delete' });

  await submit([menu, deletion, prices]).expect(403);
  await submit([menu, prices]).expect(201);
});

it('names a rotated secret, and advises its undo only if that restores the last good value', async () => {
  const { world, shop } = suite;
  await rotate('right-password');
  await write({ prices: { $secret: 'db' } });
  await recordWorseApp(world, shop, [
    { index: await rotate('wrong-password', { keepPrevious: true }), keys: ['prices'] },
  ]);

  expect(await propose()).toMatchObject({ worseApps: ['web'], items: [], changedSecrets: ['db'] });
  const waited = await cgIn(shop, 'wait', 'prices');
  expect(waited).toMatchObject({ code: 1, err: like(/Worse after.*run: cg secret undo db/s) });
  expect(waited.err).not.toContain('cg restore');

  const rotated = await cgIn(shop, 'secret', 'set', 'db');
  const restored = await cgIn(shop, 'restore', '--last-good', '--yes');
  for (const { err } of [rotated, restored]) {
    expect(err).toMatch(/previous value .*is not known to be good, so do not undo/);
    expect(err).not.toContain('cg secret undo');
  }
  expect((await cgIn(shop, 'secret', 'undo', 'db')).err).toContain('Warning: That value is not known to be good');
});

it('counts only as an undo for restart turns if it keeps a rotated secret', async () => {
  const { world, shop } = suite;
  await rotate('right-password');
  await write({ prices: { $secret: 'db' } });
  const edit = await write({ prices: [{ $secret: 'db' }] });
  await recordWorseApp(world, shop, [edit, { index: await rotate('wrong-password'), keys: ['prices'] }]);

  const { index } = (await submit((await propose()).items).expect(201)).body;

  expect(await world.app.get(Recoveries).findKinds(shop.id, [{ key: 'prices', index }])).toMatchObject([
    { kind: 'undo' },
  ]);
});

it('reports that the last good value of a secret was not kept', async () => {
  await rotate('right-password');
  await write({ prices: { $secret: 'db' } });
  const index = await rotate('wrong-password', { keepPrevious: false });
  await recordWorseApp(suite.world, suite.shop, [{ index, keys: ['prices'] }]);

  expect((await propose()).secretDetails).toEqual([{ name: 'db', lastGoodValue: 'not-kept' }]);
});

it('skips a copy whose secret was rotated in its owner', async () => {
  const { world, shop } = suite;
  await rotate('right-password');
  await write({ prices: { $secret: 'db' } });
  const consumer = await aConsumer(world, shop, 'prices');
  await recordWorseApp(world, consumer, [{ index: await rotate('wrong-password'), keys: ['prices'] }]);

  expect(await propose(consumer, world.admin)).toMatchObject({ linkedConfigs: [{ key: 'prices' }] });
});

it("restores a shared config in its owner when a consumer's app is worse", async () => {
  const { world, shop } = suite;
  const consumer = await aConsumer(world, shop, 'menu');
  const { modIndex } = await world.aConfig(consumer, suite.anySchema, 'private', 1);
  const shared = [await write({ menu: 'shared bad' }), await write({ menu: 'shared fix' })];
  await requireStages();
  await recordWorseApp(world, consumer, [{ index: modIndex, keys: ['private'] }, ...shared]);

  expect(await propose(consumer, world.admin)).toMatchObject({
    items: [{ key: 'private' }],
    linkedConfigs: [{ key: 'menu', source: { projectId: shop.id } }],
  });
  expect((await cgIn(consumer, 'restore', '--last-good')).err).toContain(`cg restore --last-good -p ${shop.name}`);
  const proposal = await propose();
  expect(proposal).toMatchObject({ worseApps: [`${consumer.name}:web`], items: [{ projectId: shop.id, key: 'menu' }] });
  await submit(proposal.items).expect(201);
  expect(await suite.served()).toMatchObject({ discount: 'wrong fix' });
  expect(await propose(consumer, world.admin)).not.toHaveProperty('linkedConfigs');
});

it('does not return a shared config to a time before the consumer linked it', async () => {
  const { world, shop } = suite;
  const consumer = await aConsumer(world, shop, 'menu');
  await recordWorseApp(world, consumer, writes);

  expect((await propose()).items).toEqual([]);
});

it('lists the less likely changes of a failure without suspects, and no recovering app as failing', async () => {
  const { world, shop } = suite;
  const lessLikely = writes.map(({ index }) => index).toReversed();
  const read = async (path: string) => (await world.as(editor, 'get', path).expect(200)).body;
  const [activity, instances] = [`/v1/activity?projectId=${shop.id}&worse=true`, `/v1/projects/${shop.id}/instances`];

  await recordWorseApp(world, shop, writes, { suspects: [], lessLikely });
  const unexplainedFailure = 'web: 98 of 98 responses failed in this incident.';
  const health = { state: 'unknown', suspects: [], apps: [{ unexplainedFailure }] };
  expect((await read(activity)).items).toMatchObject(lessLikely.map((index) => ({ index, health })));
  expect((await read(instances)).failingApps).toEqual(['web']);

  await recordWorseApp(world, shop, writes, { recoveringSince: Date.now() });
  expect((await read(activity)).items[0].health.apps).toMatchObject([{ state: 'worse', isRecovering: true }]);
  expect((await read(instances)).failingApps).toEqual([]);
});

it('is previewed and published by cg, which cg activity suggests', async () => {
  const { world, shop } = suite;
  const shell = new CommandLine({ CG_URL: world.url, CG_TOKEN: editor.accessToken, CG_PROJECT: shop.name });
  try {
    await requireStages();
    const noneWorse = await shell.cg('restore', '--last-good');
    expect(noneWorse).toMatchObject({ code: 2, err: expect.stringContaining('No app') });
    await recordWorseApp(world, shop, writes);
    expect((await shell.cg('activity')).err).toContain(`cg restore --last-good -p ${shop.name}`);

    const preview = await shell.cg('restore', '--last-good');
    expect(preview).toMatchObject({ code: 2, err: expect.stringContaining('Add --yes to change 2 configs.') });
    expect(preview.out).toContain('"wrong fix" → 10');
    expect(await shell.cg('restore', '--last-good', '--yes')).toMatchObject({ code: 0 });
    expect(await suite.served()).toEqual(initial);
  } finally {
    shell.remove();
  }
});
