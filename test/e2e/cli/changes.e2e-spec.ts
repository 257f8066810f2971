import { CommandLine, like } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { replace, ValueChanges } from '../../support/changes/value-changes';
import { type TestProject, unique, type World } from '../../support/node/world';

let world: World;
let project: TestProject;
let schema: string;
let shell: CommandLine;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  project = await world.aProject();
  schema = unique('service');
  await world.aSchema(undefined, schema);
  shell = CommandLine.in(world, project);
});
afterEach(() => shell.remove());

const createConfig = (key: string, content: unknown): Promise<unknown> =>
  shell.cg('set', key, JSON.stringify(content), '--schema', schema);

it('activity lists who changed what, and undo reverts one change', async () => {
  await createConfig('app', { port: 1, host: 'a' });
  await shell.cg('set', 'app#/port', '2', '--note', 'Was taken.');
  await shell.cg('set', 'app#/host', '"b"');
  const { out, err } = await shell.cg('activity');
  expect(out).toMatch(
    new RegExp(
      `^\\d+ {2}\\S+Z {2}\\S+@\\S+ {2}${project.name}\\n    app/host "a" → "b"\\n\\d+ .*\\n    Was taken.\\n    app/port 1 → 2\\n`,
    ),
  );
  expect(err).toBe('To undo a change, run: cg undo NUMBER\n');
  const [, number = ''] = /^(\d+) .*\n {4}Was taken/m.exec(out) ?? [];
  expect(await shell.cg('undo', number)).toEqual({
    code: 0,
    out: '~ app\n    /port 2 → 1\n',
    err: 'Changed 1 config.\n',
  });
  expect((await shell.cg('get', 'app', '--raw')).out).toBe('{"port":1,"host":"b"}\n');
  expect(await shell.cg('undo', number)).toEqual({ code: 0, out: '', err: like(/^Nothing to undo/) });
  expect(await shell.cg('undo', '9999999')).toMatchObject({
    code: 2,
    err: like(/^No config change has this index/),
  });
  const mine = JSON.parse((await shell.cg('activity', '--mine', '-n', '2', '-o', 'json')).out);
  expect(mine).toMatchObject([{ title: 'Undo: app' }, { items: [{ key: 'app' }] }]);
  await shell.cg('undo', `${mine[0].index}`);
  expect((await shell.cg('activity', '-n', '2')).out).toMatch(/    Undo: app\n    \(undone\)\n/);
  expect(await shell.cg('activity', '--since', 'soon')).toMatchObject({
    code: 2,
    err: like(/--since "soon" is not a valid time/),
  });
});

it('activity filters by environment, config and time, and shows emergencies', async () => {
  for (const key of ['app', 'web']) await createConfig(key, { port: 1, host: 'a' });
  const production = `${project.name}/production`;
  await shell.cg('env', 'create', 'production');
  await shell.cg('promote', 'production');
  await shell.cg('protect', production);
  await shell.cg('set', 'app#/port', '2', '-p', production, '--emergency', 'Port clash');
  const count = async (...flags: string[]) =>
    JSON.parse((await shell.cg('activity', ...flags, '-o', 'json')).out).length;
  expect(await count('--production', '--key', 'web', '--around', '20m')).toBe(1);
  expect(await count('--environment', 'production')).toBe(2);
  expect([await count('--around', '40m'), await count('--until', '20m')]).toEqual([0, 0]);
  expect((await shell.cg('activity', '--since', '1h', '--until', '2h')).err).toContain('time range is empty');
  expect(await shell.cg('activity', '--around', '1m', '-n', '1')).toMatchObject({
    out: like(/emergency change \w+: Port clash/),
    err: like(/has earlier changes/),
  });
});

it('activity groups the values of a change by project, and does not repeat its title', async () => {
  const other = await world.aProject();
  const [here, there] = [new ValueChanges(world, project), new ValueChanges(world, other)];
  const { id: schemaId } = await world.aSchema({});
  for (const menu of [here, there]) await menu.create({ n: 1 }, schemaId);
  const items = [there.item(replace('/n', 3)), here.item(replace('/n', 2))];
  await world.asAdmin('post', '/v1/changesets').send({ title: 'Raise', note: 'Raise', items }).expect(201);
  const { out } = await shell.cg('activity', '-n', '1');
  expect(out).toContain(`    in ${project.name}:\n      menu/n 1 → 2\n`);
  expect(out).toContain(`    in ${other.name}:\n      menu/n 1 → 3\n`);
  expect(out.match(/Raise/g)).toHaveLength(1);
});

it('history and activity name a deleted user until the user is erased', async () => {
  await createConfig('app', { port: 1, host: 'a' });
  const ada = await world.aMember(project, 'editor');
  const change = { content: { port: 2, host: 'a' }, expectedVersion: 1 };
  await world.as(ada, 'put', `/v1/projects/${project.id}/configs/app`).send(change).expect(200);
  await world.as(ada, 'get', `/v1/deleted-users?email=${ada.email}`).expect(403);
  await world.asAdmin('delete', `/v1/users/${ada.userId}`).expect(204);
  expect(await shell.cg('user', 'erase', ada.email)).toMatchObject({ code: 2, err: like(/add --yes/) });
  for (const command of [['activity'], ['history', 'app'], ['audit', 'list', '--user', ada.email, '--until', 'today']])
    expect((await shell.cg(...command)).out).toContain(`${ada.email} (deleted)`);
  expect(await shell.cg('user', 'erase', ada.email, '--yes')).toMatchObject({
    code: 0,
    err: like(/address remains in existing backups/),
  });
  expect((await shell.cg('activity')).out).toContain('a deleted user');
  const { text } = await world.asAdmin('get', '/v1/audit?limit=20').expect(200);
  expect(text).toContain('user.create@');
  expect(text).not.toContain(ada.email);
});

it("a new node leaves the first administrator's address out of the audit log", async () => {
  const { body } = await world.asAdmin('get', '/v1/audit?command=user.create-first-admin').expect(200);
  expect(body.items).toMatchObject([{ summary: 'create the first administrator' }]);
});

it('replace previews the changes, and applies them with --yes', async () => {
  await createConfig('app', { port: 1, host: 'old.example.com' });
  await createConfig('web', { port: 1, host: 'db.old.example.com' });
  const diff =
    '~ app\n    /host "old.example.com" → "new.example.com"\n~ web\n    /host "db.old.example.com" → "db.new.example.com"\n';
  const command = ['replace', 'old.example', 'new.example'];
  const first = await shell.cg(...command);
  expect(first).toMatchObject({
    code: 0,
    out: diff,
    err: like(/^Nothing was changed\. Add --yes to change 2 configs\.\n$/),
  });
  expect(await shell.cg(...command, '--yes')).toEqual({ code: 0, out: diff, err: 'Changed 2 configs.\n' });
  expect((await shell.cg('get', 'web#/host')).out).toBe('"db.new.example.com"\n');
  const invalid = await shell.cg('replace', '1', '0', '--yes');
  expect(invalid).toMatchObject({ code: 1, out: like(/\/port must be/), err: like(/^2 configs could not be changed/) });
});

it('rollback --as-of rolls back one config or the whole project', async () => {
  await createConfig('app', { port: 1 });
  await createConfig('web', { port: 1 });
  const pointInTime = new Date().toISOString();
  await eventually('the clock has advanced', () => new Date().toISOString() > pointInTime);
  for (const key of ['app', 'web']) await shell.cg('set', `${key}#/port`, '2');
  await createConfig('new', { port: 3 });
  const single = await shell.cg('rollback', 'app', '--as-of', pointInTime);
  expect(single).toEqual({ code: 0, out: '~ app\n    /port 2 → 1\n', err: 'Changed 1 config.\n' });
  const preview = await shell.cg('rollback', '--as-of', pointInTime);
  expect(preview).toMatchObject({
    code: 2,
    out: like(/^- new\n.*\n~ web\n.*2 → 1\n$/),
    err: like(/Nothing was changed\. Add --yes/),
  });
  expect(await shell.cg('rollback', '--as-of', pointInTime, '--yes')).toMatchObject({
    code: 0,
    err: 'Changed 2 configs.\n',
  });
  expect(await shell.cg('compare', '--as-of', pointInTime)).toMatchObject({ code: 0 });
  expect(await shell.cg('rollback', 'app', '1', '--as-of', pointInTime)).toMatchObject({
    code: 2,
    err: like(/not both/),
  });
  expect(await shell.cg('rollback')).toMatchObject({ code: 2, err: like(/--as-of TIME/) });
});

it('set infers the type of a value, and warns about a capitalized boolean', async () => {
  await world.aConfig(project, await world.aSchema({ type: 'object' }), 'app', {});
  for (const [name, typed] of Object.entries({ debug: 'false', port: '3000' }))
    expect(await shell.cg('set', `app#/${name}`, typed)).toMatchObject({ code: 0, err: '' });
  expect(await shell.cg('set', 'app#/trace', 'False')).toMatchObject({
    code: 0,
    err: 'False is treated as the string "False". For a boolean, use false.\n',
  });
  expect(JSON.parse((await shell.cg('get', 'app')).out)).toEqual({ debug: false, port: 3000, trace: 'False' });
});
