import { changeRequests } from '../../../apps/server/src/content/pending-changes/change-request.table';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { LogClock } from '../../../apps/server/src/storage/consensus/log/log-clock';
import { CommandLine, like } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { replace, ValueChanges } from '../../support/changes/value-changes';
import { aWorld, type TestSchema, type World } from '../../support/node/world';

let world: World;
let schema: TestSchema;
let shell: CommandLine;
let config: ValueChanges;

/** The node's clock stands still, so that a busy machine cannot make a step late. */
let nowMs = Date.now();

beforeAll(async () => {
  jest.spyOn(LogClock.prototype, 'now', 'get').mockImplementation(() => nowMs);
  world = await aWorld({ ACCESS_TOKEN_TTL: '24h' });
  schema = await world.aSchema({}, 'anything');
});
afterAll(async () => {
  await world.close();
  jest.restoreAllMocks();
});
beforeEach(async () => {
  config = new ValueChanges(world, await world.aProject(), 'app');
  shell = CommandLine.in(world, config.project);
});
afterEach(() => shell.remove());

/** Runs `cg set` with an expiry, then `meanwhile`, and then lets the node's timer expire the change. */
async function setTemporarily(args: readonly string[], meanwhile: () => Promise<void>): Promise<void> {
  const until = nowMs + 3_600_000;
  expect(await shell.cg('set', ...args, '--until', new Date(until).toISOString())).toMatchObject({ code: 0 });
  const { untilBy: id = '' } = await config.read();
  await meanwhile();
  nowMs = until;
  // A change without values counts as ended before its time, so wait until the node has removed it.
  await eventually(() => !world.app.get(ConsensusService).state.of(changeRequests).get(id));
  expect(await config.request(id)).toMatchObject({ state: 'ended' });
}

it('removes the list entry that cg set added, and keeps that of a colleague', async () => {
  await config.create({ hosts: ['a'] }, schema.id);
  await setTemporarily(['app#/hosts/-', 'mine'], async () => {
    expect((await config.put({ hosts: ['a', 'mine', 'theirs'] })).status).toBe(200);
  });
  expect(await config.content()).toEqual({ hosts: ['a', 'theirs'] });
});

it('keeps a config that cg set created if a colleague deleted it and created it again', async () => {
  await setTemporarily(['app', '{"on": true}', '--schema', 'anything'], async () => {
    await world.asAdmin('delete', config.path).expect(204);
    await config.create({ on: true }, schema.id);
  });
  expect(await config.read()).toMatchObject({ content: { on: true }, version: 3 });
});

describe('reverting the deletion of a temporary config after its expiry', () => {
  /** Returns the path that reverts the changeset. */
  async function deleteBeforeExpiry(...keys: readonly string[]): Promise<string> {
    const items = keys.map((key) => ({ projectId: config.project.id, key, operation: 'delete', expectedVersion: 1 }));
    let id = '';
    await setTemporarily(['app', '{"on": true}', '--schema', 'anything'], async () => {
      const { body } = await world.asAdmin('post', '/v1/changesets').send({ title: 'Clean up', items }).expect(201);
      ({ id } = body as { id: string });
    });
    return `/v1/changesets/${id}/revert`;
  }

  it('leaves it deleted and restores the other configs, once', async () => {
    const other = new ValueChanges(world, config.project, 'other');
    await other.create({ limit: 1 }, schema.id);
    const revert = await deleteBeforeExpiry('app', 'other');
    await world.asAdmin('post', revert).send({}).expect(201);
    expect(await other.content()).toEqual({ limit: 1 });
    await world.asAdmin('get', config.path).expect(404);
    expect((await world.asAdmin('post', revert).send({}).expect(409)).text).toContain('reverted already');
  });

  it('reports that there is nothing to revert, or a conflict if the config was created again', async () => {
    const revert = await deleteBeforeExpiry('app');
    expect((await world.asAdmin('post', revert).send({}).expect(409)).text).toContain('nothing to revert');
    const dryRun = await world.asAdmin('post', revert).send({ dryRun: true }).expect(200);
    expect(dryRun.body).toMatchObject({ valid: false, items: [{ key: 'app', errors: [{ pointer: '/items/0' }] }] });
    expect(dryRun.text).toContain('nothing to revert');
    await config.create({ on: false }, schema.id);
    expect((await world.asAdmin('post', revert).send({}).expect(409)).text).toContain('the current version is 3');
    expect(await config.content()).toEqual({ on: false });
  });
});

const inMinutes = (minutes: number): string => new Date(nowMs + minutes * 60_000).toISOString();

async function cg(...args: readonly string[]) {
  const result = await shell.cg(...args);
  expect(result).toMatchObject({ code: 0, err: expect.any(String) as string });
  return result;
}

/** Advances the clock, and returns the content once the config has reached the version. */
async function contentAfter(minutes: number, version: number): Promise<unknown> {
  nowMs += minutes * 60_000;
  await eventually(async (seen) => seen(await config.read()).version === version);
  return config.content();
}

it('shows a change that failed to expire, with the reason', async () => {
  const strictSchema = await world.aSchema({
    if: { properties: { strict: { const: true } } },
    then: { properties: { a: { minimum: 2 } } },
  });
  await config.create({ a: 1, strict: false }, strictSchema.id);
  const id = await config.open([replace('/a', 2)], { until: inMinutes(1) });
  await config.patch([replace('/strict', true)]).expect(201);
  nowMs += 60_000;
  await config.waitForState(id, 'failed');
  expect((await cg('requests')).out).toMatch(new RegExp(`^${id.slice(0, 8)} +failed to expire `, 'm'));
  expect((await cg('requests', 'show', id)).out).toMatch(/Could not restore .*\/a/);
});

describe('a scheduled change', () => {
  it('follows an earlier one of the same value', async () => {
    await config.create({ pct: 0 }, schema.id);
    await cg('set', 'app#/pct', '10', '--at', inMinutes(60));
    await cg('set', 'app#/pct', '50', '--at', inMinutes(70));
    expect(await contentAfter(60, 2)).toEqual({ pct: 10 });
    expect(await contentAfter(10, 3)).toEqual({ pct: 50 });
  });

  it('survives an edit of another value, and is named by an edit of the same value', async () => {
    await config.create({ on: false, title: 'a', note: 1 }, schema.id);
    await cg('set', 'app#/note', '2', '--at', inMinutes(120));
    await cg('set', 'app#/on', 'true', '--at', inMinutes(60));
    expect((await cg('set', 'app#/title', 'b')).err).not.toContain('Warning');
    expect(await contentAfter(60, 3)).toEqual({ on: true, title: 'b', note: 1 });
    const warning = /^Warning: change request \w{8} \(Change app#\/note\) is scheduled for .* also changes app/m;
    expect((await cg('set', 'app#/note', '3')).err).toMatch(warning);
    expect(await shell.cg('delete', 'app')).toMatchObject({ code: 2, err: like(warning) });
  });

  it('can set the value that the config has now', async () => {
    await config.create({ on: false }, schema.id);
    await cg('set', 'app#/on', 'true', '--at', inMinutes(60));
    expect(await cg('set', 'app', '{"on": false}', '--at', inMinutes(70))).toMatchObject({
      out: '~ app\n    /on is set to false\n',
      err: like(/\napp has this value now, and is set to it again at the scheduled time\.\n$/),
    });
    expect(await contentAfter(60, 2)).toEqual({ on: true });
    expect(await contentAfter(10, 3)).toEqual({ on: false });
  });

  it('from cg replace survives an edit of another value', async () => {
    await config.create({ hosts: ['db.old'], port: 1 }, schema.id);
    await cg('replace', 'old', 'new', '--at', inMinutes(60));
    await config.patch([replace('/port', 2)]).expect(201);
    expect(await contentAfter(60, 3)).toEqual({ hosts: ['db.new'], port: 2 });
  });

  it('is stopped by an emergency write of the current value, and cg names the schedules that remain', async () => {
    await config.create({ on: false, title: 'a' }, schema.id);
    const stopped = await config.open([replace('/on', true)], { title: 'On', publishAt: inMinutes(60) });
    const other = await config.open([replace('/title', 'b')], { title: 'Title', publishAt: inMinutes(60) });
    const { out, err } = await cg('set', 'app#/on', 'false', '--emergency', 'Not ready', '-o', 'json');
    expect(JSON.parse(out)).toMatchObject({ key: 'app', version: 1 });
    expect(err).toContain('(On) is no longer scheduled.');
    expect(err).toMatch(new RegExp(`\\(Title\\) is still scheduled .* cg withdraw ${other.slice(0, 8)}`));
    expect(await contentAfter(60, 2)).toEqual({ on: false, title: 'b' });
    await config.waitForState(stopped, 'failed');
  });

  it.each([
    ['replace', 'old', 'new', '--yes'],
    ['apply', 'configs'],
  ])('is reported as stopped by an emergency cg %s', async (...args) => {
    await config.create({ host: 'old' }, schema.id);
    await config.open([replace('/host', 'next')], { title: 'Move', publishAt: inMinutes(60) });
    await cg('pull', 'configs');
    shell.write('configs/app.json', '{"host": "new"}');
    expect((await cg(...args, '--emergency', 'Outage')).err).toContain('(Move) is no longer scheduled.');
  });
});
