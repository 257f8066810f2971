import type { JsonValue, Warning } from '@config-guardian/values';
import {
  codesPrintedIn,
  haltReason,
  inAnHour,
  initialContent,
  MistakeScene,
  mistakes,
} from '../../../support/changes/mistakes';
import { CommandLine } from '../../../support/cli/command-line';
import { longStages } from '../../../support/safety/rollouts';
import { type Method, type TestSchema, unique, type World } from '../../../support/node/world';
import { sharedWorld } from '../../../support/runner/shared-node';

const schemaName = unique('anything');
let world: World;
let schema: TestSchema;
let scene: MistakeScene;
let shell: CommandLine;

beforeAll(async () => {
  world = await sharedWorld();
  schema = await world.aSchema({}, schemaName);
});
beforeEach(async () => {
  scene = await MistakeScene.create(world, schema);
  shell = CommandLine.in(world, scene.project);
});
afterEach(async () => {
  shell.remove();
  await scene.rollouts.close();
});

type Call = readonly [method: Method, path: string, body: object];

const codesOf = ({ warnings = [] }: { readonly warnings?: readonly Warning[] }): readonly string[] =>
  warnings.map(({ code }) => code);
const call = ([method, path, body]: Call, query: object = {}) => world.asAdmin(method, path).query(query).send(body);
const withHost = (host: string): JsonValue => ({ ...initialContent, host });

const put = async (content: JsonValue, fields: object = {}): Promise<Call> => [
  'put',
  `${scene.path}/configs/app`,
  { content, expectedVersion: await scene.version(), ...fields },
];
const changeset = async (content: JsonValue, fields: object = {}): Promise<Call> => [
  'post',
  '/v1/changesets',
  { title: 'Change', items: [await scene.update(content)], ...fields },
];
const changeRequest = async (content: JsonValue, fields: object = {}): Promise<Call> => [
  'post',
  '/v1/requests',
  { title: 'Change', items: [await scene.update(content)], ...fields },
];
const rollback = async (targetVersion: number): Promise<Call> => [
  'post',
  `${scene.path}/configs/app/rollback`,
  { targetVersion, expectedVersion: await scene.version() },
];

function importOf(contents: Readonly<Record<string, JsonValue>>): Call {
  const entries = Object.entries(contents).map(([key, content]) => [key, { schema: schemaName, content }]);
  return ['post', `${scene.path}/import?onConflict=replace`, { format: 1, configs: Object.fromEntries(entries) }];
}

async function expectRefusal(request: Call, code: string): Promise<void> {
  const version = await scene.version();
  const { status, body, text } = await call(request);
  expect([status, body.code, codesOf(body)]).toEqual([409, 'risky-change', [code]]);
  expect(text).not.toMatch(new RegExp(`typed|${haltReason}`));
  expect(await scene.version()).toBe(version);
}

/** The request is refused, and succeeds with the same warning if it accepts the risk. */
async function expectRisk(request: Call, code: string): Promise<void> {
  await expectRefusal(request, code);
  const { ok, body } = await call(request, { accept: code });
  expect([ok, codesOf(body)]).toEqual([true, [code]]);
}

/** A recovery succeeds even if it is strict. */
async function expectReport(request: Call, code: string): Promise<void> {
  const { ok, body } = await call(request, { strict: true });
  expect([ok, codesOf(body)]).toEqual([true, [code]]);
}

describe.each(mistakes)('$code', ({ code, level, content, prepare }) => {
  beforeEach(async () => void (await prepare?.(scene)));

  it.each([
    ['PUT', put],
    ['a changeset', changeset],
    ['a change request', changeRequest],
  ])('refuses %s only if it is a risk', async (_name, build) => {
    const request = await build(content);
    if (level === 'risk') return expectRisk(request, code);
    expect((await call(request, { strict: true })).ok).toBe(true);
  });

  it('is reported by the dry runs of a changeset and an import, and by cg', async () => {
    const { warnings } = await scene.send(...(await changeset(content, { dryRun: true })));
    expect(warnings).toMatchObject([{ code, level, projectId: scene.project.id, key: 'app' }]);
    expect(JSON.stringify(warnings)).not.toContain('typed');
    expect((await call(importOf({ app: content }), { dryRun: true })).body.warnings).toEqual(warnings);
    await shell.cg('pull', 'configs');
    shell.write('configs/app.json', JSON.stringify(content));
    const result = await shell.cg('apply', 'configs');
    expect([result.code, codesPrintedIn(result.err)]).toEqual([level === 'risk' ? 2 : 0, [code]]);
  });
});

describe('accept', () => {
  it('omits the field without warnings, and computes no costly hints for a write', async () => {
    expect(await scene.send(...(await put({ ...initialContent, timeuot: 1 })))).not.toHaveProperty('warnings');
  });

  it('accepts only the named risks, and rejects an unknown code', async () => {
    const request = await put({});
    await call(request, { accept: 'secret-replaced' }).expect(409);
    const { body: problem } = await call(request, { accept: 'emptied' }).expect(400);
    expect(problem.errors).toMatchObject([{ parameter: 'accept', message: expect.stringContaining('warning codes') }]);
    const { body } = await call(request, { accept: 'secret-replaced,config-emptied' }).expect(200);
    expect(codesOf(body)).toEqual(['config-emptied']);
  });

  it('reports a version conflict or a missing role instead of the risk', async () => {
    const [, path, body] = await put({});
    await world
      .as(await world.aMember(scene.project, 'viewer'), 'put', path)
      .send(body)
      .expect(403);
    await scene.request(withHost('new'));
    expect((await call(['put', path, body])).body.code).toBe('version-conflict');
  });

  it.each([put, changeset, changeRequest])(
    'repeats the first result of a retry that would now be refused (%p)',
    async (build) => {
      const request = await build({ ...initialContent, token: '{cipher}a' });
      const key = unique('retry');
      const send = () => call(request, { accept: 'cipher-unresolved' }).set('Idempotency-Key', key);
      const first = await send();
      expect(codesOf(first.body)).toEqual(['cipher-unresolved']);
      await scene.request({ ...initialContent, token: initialContent.password });
      const { status, body } = await send();
      expect([status, body.warnings]).toEqual([first.status, first.body.warnings]);
    },
  );

  it('writes no part of an import whose last changeset has a risk, which the capped list still names', async () => {
    const others = Object.fromEntries(Array.from({ length: 200 }, (_, n) => [`a${n}`, '{cipher}a']));
    for (const request of [false, true]) {
      const { body } = await call(importOf({ ...others, app: {} }), { accept: 'cipher-unresolved', request }).expect(
        409,
      );
      expect(codesOf(body)).toEqual([...Array<string>(20).fill('cipher-unresolved'), 'config-emptied']);
    }
    expect((await scene.send('get', `${scene.path}/configs`)).items).toHaveLength(1);
  });

  it('repeats the warnings of a retried import', async () => {
    const key = unique('retry');
    const send = async () =>
      codesOf((await call(importOf({ app: {} }), { accept: 'config-emptied' }).set('Idempotency-Key', key)).body);
    expect([await send(), await send()]).toEqual([['config-emptied'], ['config-emptied']]);
  });

  it('ignores a temporary value that expires before the scheduled time', async () => {
    await scene.request(withHost('standby'), { until: inAnHour() });
    const { body } = await call(await changeRequest(withHost('new'), { publishAt: inAnHour() })).expect(201);
    expect(body).not.toHaveProperty('warnings');
  });

  it('checks a new config', async () => {
    const body = { key: 'new', schemaId: schema.id, content: { $secret: 'db', note: 'typed' } };
    await expectRisk(['post', `${scene.path}/configs`, body], 'reference-unresolved');
  });

  it('checks a content that needs the worker thread', async () => {
    await expectRisk(await put({ password: 'typed', text: 'x'.repeat(20_000) }), 'secret-replaced');
  });
});

describe('a rollback', () => {
  it('reports that it replaces a secret', async () => {
    await scene.request({ password: 'typed' });
    await scene.request(initialContent);
    await expectReport(await rollback(2), 'secret-replaced');
  });

  it('reports that a secret was rotated since', async () => {
    await scene.request(withHost('new'));
    await scene.send('put', `${scene.path}/secrets/db`, { value: 'second' });
    const { code, err } = await shell.cg('rollback', 'app', '1');
    expect([code, codesPrintedIn(err)]).toEqual([0, ['secret-rotated-since']]);
  });

  it('reports an undone rotation only if its version had the undone value', async () => {
    await scene.request(withHost('new'));
    await scene.send('put', `${scene.path}/secrets/db`, { value: 'second', keepPrevious: true });
    await scene.send('post', `${scene.path}/secrets/db/undo`, {});
    expect(await scene.send(...(await rollback(1)))).not.toHaveProperty('warnings');
    await expectReport(await rollback(3), 'secret-rotated-since');
  });

  it('reports that it reverses a rollback', async () => {
    await scene.request(withHost('new'));
    expect(await scene.send(...(await rollback(1)))).not.toHaveProperty('warnings');
    await expectReport(await rollback(2), 'rollback-reversed');
  });

  it('reports that it restores a temporary value', async () => {
    const { id } = await scene.request(withHost('new'), { until: inAnHour() });
    await scene.send('post', `/v1/requests/${id}/expire`, {});
    await expectReport(await rollback(2), 'temporary-value-restored');
  });
});

describe('in a protected project', () => {
  const protect = () => scene.send('put', `${scene.path}/protection`, { approvals: 1 });

  async function approve({ id, hash }: Readonly<Record<'id' | 'hash', string>>): Promise<Call> {
    const reviewer = await world.aMember(scene.project, 'admin');
    await world.as(reviewer, 'post', `/v1/requests/${id}/approve`).send({ hash }).expect(200);
    return ['post', `/v1/requests/${id}/publish`, { hash }];
  }

  it('shows the risks to reviewers, and checks them again on publishing', async () => {
    await protect();
    const opened = await scene.request({}, {});
    expect(codesOf(await scene.send('get', `/v1/requests/${opened.id}`))).toEqual(['config-emptied']);
    expect((await shell.cg('requests', 'show', opened.id)).out).toContain('[config-emptied]');
    await expectRisk(await approve(opened), 'config-emptied');
    expect(await scene.send('get', `/v1/requests/${opened.id}`)).not.toHaveProperty('warnings');
  });

  it('hides the risks in projects that a reviewer cannot read', async () => {
    await protect();
    const other = await MistakeScene.create(world, schema);
    const { id } = await scene.request({}, { items: [await scene.update({}), await other.update({})] });
    const { body } = await world.as(await world.aMember(scene.project, 'viewer'), 'get', `/v1/requests/${id}`);
    expect(body.warnings).toMatchObject([{ projectId: scene.project.id }]);
  });

  it('accepts the complete undo of an approved change that includes an unprotected project', async () => {
    await protect();
    const other = await MistakeScene.create(world, schema);
    const opened = await scene.request(
      {},
      { items: [await scene.update(withHost('new')), await other.update(withHost('new'))] },
    );
    await scene.send(...(await approve(opened)));
    expect(await scene.send('post', `/v1/changesets/${opened.id}/revert`, {})).not.toHaveProperty('warnings');
  });

  it('warns that a rollback in the undo window halts a rollout', async () => {
    await protect();
    await scene.send(...(await approve(await scene.request(withHost('new'), {}))));
    const staged = await scene.request(withHost('newer'), { stages: longStages });
    await approve(staged);
    await scene.startRollout(staged.id);
    await expectReport(await rollback(1), 'rollout-interrupted');
  });

  it('warns about undoing part of an approved change', async () => {
    await world.aConfig(scene.project, schema, 'mail', 1);
    await protect();
    const items = [await scene.update(withHost('new')), await scene.update(2, 'mail')];
    await scene.send(...(await approve(await scene.request({}, { items }))));
    await expectRisk(await put(initialContent), 'undo-incomplete');
  });
});

describe('around rollouts', () => {
  it('allows a repeat that ignores another signal, and any repeat after a withdrawal', async () => {
    const { id } = await scene.request(withHost('bad'), { stages: longStages });
    await scene.startAndHalt(id);
    expect(await scene.send('get', `/v1/requests/${id}`)).not.toHaveProperty('warnings');
    const retry = await changeRequest(withHost('bad'), { stages: longStages, ignore: ['latency'] });
    expect(await scene.send(...retry)).not.toHaveProperty('warnings');
    await scene.send('post', `/v1/requests/${id}/withdraw`, {});
    await call(await put(withHost('bad'))).expect(200);
  });

  it('warns that an emergency change halts a rollout', async () => {
    await scene.startRollout((await scene.request(withHost('new'), { stages: longStages })).id);
    await expectReport(await put(withHost('fix'), { emergency: 'Outage' }), 'rollout-interrupted');
  });

  it('warns the author and the reviewers of a requested undo that it halts a rollout', async () => {
    const { index } = await scene.send(...(await changeset(withHost('new'))));
    await scene.startRollout((await scene.request(withHost('newer'), { stages: longStages })).id);
    const { items, reverts } = await scene.send('post', `/v1/activity/${index}/undo`, {});
    const undo = { title: 'Undo', items, reverts };
    const opened = await scene.send('post', '/v1/requests', { ...undo, publishAt: inAnHour() });
    const { id, hash } = opened;
    expect(codesOf(opened)).toEqual(['rollout-interrupted']);
    expect(codesOf(await scene.send('get', `/v1/requests/${id}`))).toEqual(['rollout-interrupted']);
    await expectReport(['put', `/v1/requests/${id}`, { ...undo, hash }], 'rollout-interrupted');
  });

  it('warns that a new value halts the rollout of a rotation', async () => {
    const path = `${scene.path}/secrets/db`;
    await scene.startRollout((await scene.send('post', `${path}/rotations`, { value: 'next', stages: longStages })).id);
    await expectRisk(['put', path, { value: 'typed' }], 'rollout-interrupted');
  });

  it('gives a hint for a rotation without stages after a halted one', async () => {
    const path = `${scene.path}/secrets/db`;
    await scene.startAndHalt(
      (await scene.send('post', `${path}/rotations`, { value: 'typed', stages: longStages })).id,
    );
    const { code, err } = await shell.with({ CG_STRICT: '1' }, 'other', 'secret', 'set', 'db');
    expect([code, codesPrintedIn(err)]).toEqual([0, ['rotation-halted']]);
    expect(await scene.send('put', path, { value: 'next' })).not.toHaveProperty('warnings');
  });
});

describe('a promotion', () => {
  async function anEnvironment(name: string): Promise<{ readonly id: string; readonly promotions: string }> {
    const { id } = await scene.send('post', `${scene.path}/environments`, { name });
    const promotions = `/v1/projects/${id}/promotions`;
    await scene.send('post', promotions, {});
    return { id, promotions };
  }

  beforeEach(() => scene.request({ host: 'old' }));

  it('has the risks of its writes, in a change request too', async () => {
    const live = await anEnvironment('live');
    await scene.request({});
    await expectRefusal(
      ['post', '/v1/requests', { title: 'All', promotion: { projectId: live.id } }],
      'config-emptied',
    );
    await call(['post', live.promotions, { dryRun: true }], { strict: true }).expect(409);
    await expectRisk(['post', live.promotions, {}], 'config-emptied');
  });

  it('is risky if it skips a named config', async () => {
    const live = await anEnvironment('live');
    await scene.request({ host: 'new' }, { until: inAnHour() });
    await expectRisk(['post', live.promotions, { keys: ['app'] }], 'promotion-incomplete');
  });

  it('is risky if it leaves a named config temporary', async () => {
    const live = await anEnvironment('live');
    const item = { ...(await scene.update({ host: 'new' })), projectId: live.id, expectedVersion: 1 };
    await scene.request({}, { items: [item], until: inAnHour() });
    await expectRisk(['post', live.promotions, { keys: ['app'] }], 'promotion-incomplete');
  });

  it('is risky if its source is behind', async () => {
    await anEnvironment('staging');
    await scene.request({ host: 'new' });
    const live = await anEnvironment('live');
    const promotion = { projectId: live.id, from: 'staging' };
    const { id } = await scene.send('post', '/v1/requests?accept=promotion-outdated', {
      title: 'All',
      promotion,
      publishAt: inAnHour(),
    });
    expect(codesOf(await scene.send('get', `/v1/requests/${id}`))).toEqual(['promotion-outdated']);
    await expectRisk(['post', live.promotions, { from: 'staging', keys: ['app'] }], 'promotion-outdated');
  });
});

it('warns in the preview of a replacement if an expiry restores the text', async () => {
  await scene.request(withHost('standby'), { until: inAnHour() });
  const body = { find: 'old', replace: 'new', projectIds: [scene.project.id] };
  expect(codesOf(await scene.send('post', '/v1/replacements', body))).toEqual(['replaced-text-returns']);
});
