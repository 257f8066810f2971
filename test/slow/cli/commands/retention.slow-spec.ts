import { CommandLine, like } from '../../../support/cli/command-line';
import { eventually } from '../../../support/common/eventually';
import { queryOnce } from '../../../support/postgres/postgres-directory';
import { sharedWorld } from '../../../support/runner/shared-node';
import { tablesContaining } from '../../../support/storage/stored-values';
import { replace, ValueChanges } from '../../../support/changes/value-changes';
import { unique, type World } from '../../../support/node/world';

let world: World;
let menu: ValueChanges;
let shell: CommandLine;

beforeAll(async () => {
  world = await sharedWorld();
});
beforeEach(async () => {
  menu = new ValueChanges(world, await world.aProject());
  await menu.create({ n: 1 }, (await world.aSchema({})).id);
  shell = CommandLine.in(world, menu.project);
});
afterEach(() => shell.remove());

const projectPath = ({ id } = menu.project): string => `/v1/projects/${id}`;
const post = (path: string, body: object = {}) => world.asAdmin('post', path).send(body);
const erase = (...versions: readonly number[]) => post(`${menu.path}/erasures`, { versions }).expect(200);
const statusOf = async (version: number) => (await world.asAdmin('get', `${menu.path}/revisions/${version}`)).status;

async function write(...contents: readonly object[]): Promise<void> {
  for (const content of contents) expect((await menu.put(content)).status).toBe(200);
}

it('retention needs a confirmation, and changes environments only with --all-environments', async () => {
  const { name } = menu.project;
  const { body: staging } = await post(`${projectPath()}/environments`, { name: 'staging' }).expect(201);
  const keptVersions = () =>
    Promise.all(
      [menu.project, staging].map(
        async (each) => (await world.asAdmin('get', `${projectPath(each)}/retention`)).body.versions,
      ),
    );
  const set = ['retention', 'set', name, '--days', '0', '--versions'];
  expect(await shell.cg(...set, '5')).toMatchObject({ code: 2, err: like(/permanently.*Add --yes/s) });
  expect(await keptVersions()).toEqual([null, null]);

  expect(await shell.cg(...set, '5', '--yes', '--all-environments')).toMatchObject({ code: 0 });
  expect(await keptVersions()).toEqual([5, 5]);
  const shown = await shell.cg('retention', 'show', `${name}/staging`, '-o', 'json');
  expect(JSON.parse(shown.out)).toEqual({ versions: 5, days: 0 });

  expect(await shell.cg('retention', 'off', name)).toMatchObject({
    code: 0,
    out: like(/Retention is off/),
    err: like(/staging keeps its last 5 versions.*add --all-environments/s),
  });
  expect(await keptVersions()).toEqual([null, 5]);
});

it('erase asks first, and exits with 1 until no copy remains', async () => {
  await write({ password: 'leaked-password' }, { password: 'leaked-password', n: 3 }, { n: 4 });
  const request = await menu.open([replace('/n', 'leaked-password')], {
    publishAt: new Date(Date.now() + 3_600_000).toISOString(),
  });
  expect(await shell.cg('erase', 'menu', '2')).toMatchObject({
    code: 2,
    err: like(/Copies would remain.*version 3 has.*change request.*BEFORE.*cg erase menu 3 -p.*Add --yes/s),
  });
  expect(await shell.cg('erase', 'menu', '2', '--dry-run', '--yes')).toMatchObject({ code: 0, out: like(/would/) });
  expect(await shell.cg('erase', 'menu', '2', '4', '--yes')).toMatchObject({
    code: 2,
    err: like(/Nothing was erased/),
  });
  expect(await statusOf(2)).toBe(200);

  const confirmed = await shell.onTerminal(['erase', 'menu', '2'], [['Erase permanently?', 'y\r']]);
  expect(confirmed).toMatchObject({ code: 1, out: like(/Erased version 2 .*Copies remain/s) });
  expect(await statusOf(2)).toBe(410);
  await post(`/v1/requests/${request}/withdraw`).expect(200);
  expect(await shell.cg('erase', 'menu', '3', '--yes')).toMatchObject({
    code: 0,
    out: like(/found no copy.*Backups/s),
  });
  expect(await shell.cg('erase', 'menu', '3', '--yes')).toMatchObject({ code: 1, out: like(/was incomplete/) });
  expect((await shell.cg('requests', 'show', request)).out).toMatch(/changes unavailable: a version was erased/);
});

it('erase says to restore a deleted environment that has a copy, and ends with a new backup', async () => {
  const { body: staging } = await post(`${projectPath()}/environments`, { name: 'staging' }).expect(201);
  for (const content of [{ password: 'leaked-password' }, { n: 3 }]) {
    await write(content);
    await post(`${projectPath(staging)}/promotions`).expect(200);
  }
  await world.asAdmin('delete', projectPath(staging)).expect(204);
  const { out } = await shell.cg('erase', 'menu', '2', '--yes');
  const steps = Array.from(out.matchAll(/^ +cg (.*)/gm), ([, words = '']) => words.split(' '));
  expect(steps.map(([command]) => command)).toEqual(['project', 'erase']);
  for (const step of steps)
    expect(await shell.cg(...step, ...(step[0] === 'erase' ? ['--yes'] : []))).toMatchObject({ code: 0 });
  expect(out).toMatch(/take a new backup.*\n$/);
});

it('erase --find reports a short value that is still current, and does not store it', async () => {
  await write({ pin: 'a"1', host: 'old.example.com' }, { pin: 'a"1', host: 'new.example.com' });
  const find = (value: string, version: string) =>
    shell.with({}, `${value}\n`, 'erase', 'menu', version, '--find', '--yes');
  await post(`${menu.path}/erasures`, { versions: [2], find: 'a"1' }).expect(400);
  expect(await find('', '2')).toMatchObject({ code: 2, err: like(/is empty/) });
  expect(await statusOf(2)).toBe(200);

  expect(await find('a"1', '2')).toMatchObject({
    code: 1,
    out: like(/Erased version 2 .*version 3 has .*still read/s),
  });
  expect(await statusOf(2)).toBe(410);

  const absent = unique('absent');
  expect(await find(absent, '2')).toMatchObject({ code: 0, out: like(/found no copy of your value/) });
  expect(await tablesContaining((text) => queryOnce(world.databaseUrl, text), absent)).toEqual([]);
});

it('erase --find does not report success for a mistyped value', async () => {
  await write({ pin: 'a1' }, { pin: 'a1', n: 3 }, { n: 4 });
  const find = (value: string, version: string) => shell.with({}, value, 'erase', 'menu', version, '--find', '--yes');
  expect(await find('a1 ', '2')).toMatchObject({ code: 1, out: like(/incomplete.*typos/s) });
  expect(await find('a1', '3')).toMatchObject({ code: 0 });
});

it('erase warns that an extended temporary change restores the value, and its advice removes the value', async () => {
  const leaked = unique('leaked');
  await write({ password: leaked });
  for (const hours of [1, 2])
    await menu.open([replace('/password', hours)], { until: new Date(Date.now() + hours * 3_600_000).toISOString() });
  expect(await shell.cg('erase', 'menu', '2', '--yes')).toMatchObject({
    code: 1,
    out: like(/again when it expires.*without --until/s),
  });
  await write({ password: 'permanent' });
  await erase(2);
  expect(await tablesContaining((text) => queryOnce(world.databaseUrl, text), leaked)).toEqual([]);
});

it('rollback still warns about a temporary value after an erasure', async () => {
  await menu.open([replace('/n', 2)], { until: new Date(Date.now() + 3_600_000).toISOString() });
  await write({ n: 3 });
  await erase(1);
  const { err } = await shell.cg('rollback', 'menu', '2');
  expect(err).toMatch(/may bring back a value of menu.*without its expiry/);
  expect(err).not.toContain('cg undo');
});

it('replace leaves no copy that erase cannot reach', async () => {
  const [leaked, next] = [unique('leaked'), unique('next')];
  await write({ password: leaked });
  expect(await shell.cg('replace', leaked, next, '--yes')).toMatchObject({ code: 0 });
  await write({ n: 4 });
  await erase(2, 3);
  for (const value of [leaked, next])
    expect(await tablesContaining((text) => queryOnce(world.databaseUrl, text), value)).toEqual([]);
});

it('token create refuses to limit a backup token to a project', async () => {
  expect(await shell.cg('token', 'create', 'nightly', '--backup', '-p', menu.project.name)).toMatchObject({
    code: 2,
    out: '',
    err: like(/contains all projects/),
  });
});

it('history, activity, get, undo, rollback and restore say that a version was erased', async () => {
  await write({ n: 2 }, { n: 3 });
  const [{ index }, { at }] = await menu.activity();
  await erase(2);
  const [history, activity, rollback, ...reads] = await Promise.all([
    shell.cg('history', 'menu'),
    shell.cg('activity'),
    shell.cg('rollback', 'menu'),
    shell.cg('undo', String(index)),
    shell.cg('get', 'menu', '--as-of', at),
  ]);
  expect(history.out).toMatch(/NOTE +CONTENT\n3 .*\n2 .* erased\n/);
  expect(activity.out).toContain('menu (changes unavailable: a version was erased');
  expect(rollback).toMatchObject({ code: 2, err: like(/version 2 of menu was erased.*cg rollback menu 1/s) });
  for (const read of reads) expect(read).toMatchObject({ code: 2, out: '', err: like(/was erased.*cg history/s) });

  await world.asAdmin('delete', `${menu.path}?expectedVersion=3`).expect(204);
  await erase(3);
  expect(await shell.cg('restore', 'menu')).toMatchObject({
    code: 2,
    err: like(/version 3 of menu was erased.*cg rollback menu 1/s),
  });
});

it('compare marks an erased version, and rollback leaves its config out only with --skip-removed', async () => {
  const other = new ValueChanges(world, menu.project, 'other');
  await other.create({ n: 1 }, (await menu.read()).schemaId);
  const [{ at }] = await menu.activity();
  for (const config of [menu, other]) await config.put({ n: 2 });
  await erase(1);
  expect(await shell.cg('compare', '--as-of', at)).toMatchObject({
    code: 1,
    out: like(/menu\n.*was erased.*\n~ other\n.*1 → 2/),
  });
  const rollBack = (...flags: string[]) => shell.cg('rollback', '--as-of', at, ...flags);
  expect(await rollBack('--yes')).toMatchObject({ code: 2, err: like(/Cannot roll back menu: .*add --skip-removed/) });
  expect(await rollBack('--skip-removed')).toMatchObject({ code: 2, err: like(/Skipping menu.*Add --yes/s) });
  expect(await other.content()).toEqual({ n: 2 });
  for (const outcome of ['Changed 1 config', 'nothing to roll back'])
    expect(await rollBack('--skip-removed', '--yes')).toMatchObject({
      code: 1,
      err: like(new RegExp(`${outcome}.*Incomplete: skipped 1 config: menu`, 's')),
    });
  expect([await menu.content(), await other.content()]).toEqual([{ n: 2 }, { n: 1 }]);
});

it('treats a pruned merge base as a conflict that pull --force resolves', async () => {
  await shell.cg('pull', 'configs');
  shell.write('configs/menu.json', '{"n": 1, "mine": true}');
  await write({ n: 2 });
  await world.asAdmin('put', `${projectPath()}/retention`).send({ versions: 1, days: 0 }).expect(200);
  await eventually(async (seen) => seen(await statusOf(1)) === 410);
  for (const command of ['diff', 'apply', 'pull'])
    expect(await shell.cg(command, 'configs')).toMatchObject({
      code: 1,
      err: like(/version 1 of menu was pruned.*--force/),
    });
  expect(shell.read('configs/menu.json')).toContain('mine');
  expect(await shell.cg('pull', 'configs', '--force')).toMatchObject({ code: 0, err: like(/Saved a copy/) });
  expect(JSON.parse(shell.read('configs/menu.json'))).toEqual({ n: 2 });

  // The server has returned to the pulled content, so the removed version is not needed.
  await write({ n: 3 }, { n: 2 });
  await erase(2);
  shell.write('configs/menu.json', '{"n": 5}');
  expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 0 });
  expect(await menu.content()).toEqual({ n: 5 });
});

it('undo names the environment that has lost a version, and suggests a rollback', async () => {
  const { body } = await world
    .asAdmin('post', `/v1/projects/${menu.project.id}/environments`)
    .send({ name: 'staging' })
    .expect(201);
  await world.asAdmin('post', `/v1/projects/${body.id}/promotions`).send({}).expect(200);
  const staging = new ValueChanges(world, body);
  const items = [menu, staging].map((config) => config.item(replace('/n', 7)));
  await world.asAdmin('post', '/v1/changesets').send({ title: 'Both', items }).expect(201);
  await world
    .asAdmin('post', `${staging.path}/erasures`)
    .send({ versions: [1] })
    .expect(200);
  const { err } = await shell.cg('undo', String(await menu.lastIndex()));
  expect(err).toMatch(/cannot be undone in staging\..*version 1 of menu was erased\. Roll back/);
});

it('undo of an emergency promotion works after its unprotected source was pruned', async () => {
  async function anEnvironment(name: string): Promise<ValueChanges> {
    const { body } = await post(`${projectPath()}/environments`, { name }).expect(201);
    await post(`${projectPath(body)}/promotions`).expect(200);
    return new ValueChanges(world, body);
  }
  const [staging, production] = [await anEnvironment('staging'), await anEnvironment('production')];
  await world
    .asAdmin('put', `${projectPath(production.project)}/protection`)
    .send({ approvals: 1 })
    .expect(200);
  await staging.put({ n: 9 });
  expect(
    await shell.cg('promote', 'production', '--from', 'staging', '--include', 'menu#/n', '--emergency', 'Outage.'),
  ).toMatchObject({ code: 0 });
  for (const port of [1, 2]) await staging.put({ n: 9, port });
  await world
    .asAdmin('put', `${projectPath(staging.project)}/retention`)
    .send({ versions: 1, days: 0 })
    .expect(200);
  await eventually(async () => (await world.asAdmin('get', `${staging.path}/revisions/4`)).status === 410);

  expect(await shell.cg('undo', String(await production.lastIndex()))).toMatchObject({ code: 0 });
  expect([await staging.content(), await production.content()]).toEqual([{ n: 9, port: 2 }, { n: 1 }]);
});
