import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, waitForExit, like } from '../../../support/cli/command-line';
import { eventually } from '../../../support/common/eventually';
import { sharedWorld } from '../../../support/runner/shared-node';
import { type TestProject, unique, type World } from '../../../support/node/world';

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

const set = async (target: string, value: unknown): Promise<void> => {
  const { code, err } = await shell.cg('set', target, JSON.stringify(value), '--schema', schema);
  if (code !== 0) throw new Error(err);
};
const portOf = async (key: string): Promise<string> => (await shell.cg('get', `${key}#/port`)).out.trim();
const countChangesets = async (): Promise<number> =>
  (await world.asAdmin('get', `/v1/changesets?projectId=${project.id}`).expect(200)).body.items.length;
/** Pulls the project's configs into `configs/`. */
const pull = async (...args: readonly string[]): Promise<void> => {
  expect(await shell.cg('pull', 'configs', ...args)).toMatchObject({ code: 0 });
};

describe('pull', () => {
  it('writes one file per config, and keeps its state out of git', async () => {
    await set('web', { port: 1 });
    await set('mail', { port: 2, host: 'a' });
    await pull();
    expect(readdirSync(join(shell.folder, 'configs')).sort()).toEqual([
      '.cg',
      '.schemas.yaml',
      'mail.json',
      'web.json',
    ]);
    expect(shell.read('configs/mail.json')).toBe('{\n  "port": 2,\n  "host": "a"\n}\n');
    expect(shell.read('configs/.schemas.yaml')).toMatch(`\nmail: ${schema}\nweb: ${schema}\n`);
    await shell.git('init', '--quiet');
    expect(await shell.git('status', '--short', '--untracked-files=all', 'configs')).not.toContain('.cg');
  });
});

it('pull and apply preserve the number literals of unchanged fields', async () => {
  schema = unique('any');
  await world.aSchema({}, schema);
  const text = '{\n  "port": 1,\n  "id": 9223372036854775807,\n  "rate": 1.50\n}\n';
  expect(await shell.cg('set', 'web', text, '--schema', schema)).toMatchObject({ code: 0 });
  await pull();
  expect(shell.read('configs/web.json')).toBe(text);
  shell.write('configs/web.json', text.replace('1,', '2,'));
  expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 0, out: '~ web\n    /port 1 → 2\n' });
  expect((await shell.cg('get', 'web')).out).toBe(text.replace('1,', '2,'));
  await shell.cg('set', 'web#/port', '3');
  await pull();
  expect(shell.read('configs/web.json')).toBe(text.replace('1,', '3,'));
});

it('pull leaves complete files when it is interrupted by Ctrl-C', async () => {
  const keys = Array.from({ length: 150 }, (_, n) => `k${n}`);
  mkdirSync(join(shell.folder, 'made'));
  for (const key of keys) shell.write(`made/${key}.json`, '{"port": 1}');
  shell.write('made/.schemas.yaml', keys.map((key) => `${key}: ${schema}\n`).join(''));
  expect(await shell.cg('apply', 'made')).toMatchObject({ code: 0 });
  const child = shell.start(['pull', 'configs']);
  const directory = join(shell.folder, 'configs');
  const result = waitForExit(child);
  await eventually('it writes', async () => existsSync(directory));
  child.kill('SIGINT');
  const { code } = await result;
  expect([0, 130]).toContain(code);
  expect(readdirSync(directory).sort()).toEqual(['.cg', '.schemas.yaml', ...keys.map((key) => `${key}.json`)].sort());
  expect(await shell.cg('diff', 'configs')).toMatchObject({ code: 0 });
});

it('pull skips a config whose file name is too long, and writes the others', async () => {
  const long = 'k'.repeat(253);
  for (const key of ['web', long]) await set(key, { port: 1 });
  const pull = await shell.cg('pull', 'configs');
  expect(pull).toMatchObject({
    code: 1,
    err: like(/^Wrote 1 file\..*\nSkipped k{253}\. Its file name is too long/),
  });
  expect(readdirSync(join(shell.folder, 'configs')).sort()).toEqual(['.cg', '.schemas.yaml', 'web.json']);
  // The missing file does not cause the config to be pruned.
  expect(await shell.cg('apply', 'configs', '--prune')).toMatchObject({ code: 0, out: '' });
  expect(await portOf(long)).toBe('1');
});

describe('a full disk', () => {
  it('makes pull name the failed file, and the next pull continues', async () => {
    await set('web', { port: 1 });
    await set('wide', { port: 1, host: 'a'.repeat(5_000) });
    expect(await shell.bash('ulimit -f 1; cg pull configs', {})).toMatchObject({
      code: 2,
      err: like(/^Cannot write configs\/wide\.json: file too large\.\nWrote 1 file before the error\./),
    });
    expect(readdirSync(join(shell.folder, 'configs')).sort()).toEqual(['.cg', 'web.json']);
    expect(await shell.cg('pull', 'configs')).toMatchObject({ code: 0, err: like(/^Wrote 1 file\./) });
  });

  it('makes apply warn but succeed, because the server has the change', async () => {
    await set('web', { port: 1 });
    await pull();
    shell.write('configs/web.json', '{"port": 2}');
    expect(await shell.bash('ulimit -f 0; cg apply configs', {})).toMatchObject({
      code: 0,
      err: like(/^Could not record .*: Cannot write .*versions\.json: file too large\.\nChanged 1 config in/),
    });
    expect(await portOf('web')).toBe('2');
    await pull();
    expect(await shell.cg('diff', 'configs')).toMatchObject({ code: 0 });
  });
});

it('pull finishes even if stderr is closed', async () => {
  await set('web', { port: 1 });
  expect(await shell.bash('cg pull configs 2>&1 | true', {})).toMatchObject({ code: 0 });
});

it.each(['pull', 'diff', 'apply'])('%s rejects an empty directory argument', async (command) => {
  expect(await shell.cg(command, '')).toMatchObject({
    code: 2,
    err: like(/Expected a directory, but the argument is empty/),
  });
});

it('apply lists all new configs without a schema, as lines for the schemas file', async () => {
  mkdirSync(join(shell.folder, 'made'));
  for (const key of ['web', 'mail', 'null']) shell.write(`made/${key}.json`, '{"port": 1}');
  const { code, err } = await shell.cg('apply', 'made');
  expect([code, err]).toEqual([
    1,
    like(/mail\.json and 2 other files are new .*:\nmail: NAME\n"null": NAME\nweb: NAME\n/),
  ]);
  shell.write('made/.schemas.yaml', `mail: ${schema}\n"null": ${schema}\nweb: ${schema}\n`);
  expect(await shell.cg('apply', 'made')).toMatchObject({ code: 0 });
});

describe('pull --force', () => {
  it('rewrites invalid and removed files, and reports an unknown key', async () => {
    for (const key of ['web', 'mail']) await set(key, { port: 1 });
    await pull();
    const original = shell.read('configs/web.json');
    shell.write('configs/web.json', '');
    rmSync(join(shell.folder, 'configs', 'mail.json'));
    expect(await shell.cg('pull', 'configs', 'nosuch')).toMatchObject({
      code: 2,
      err: like(/Config "nosuch" was not found/),
    });
    expect(await shell.cg('pull', 'configs')).toMatchObject({ code: 1, err: like(/web\.json.*\n.*--force/) });
    expect(await shell.cg('pull', 'configs', 'mail')).toMatchObject({
      code: 0,
      err: like(/The file for mail was removed/),
    });
    await pull('--force');
    expect([shell.read('configs/web.json'), shell.read('configs/mail.json')]).toEqual([original, original]);
  });
});

describe('apply', () => {
  it('sends nothing if the values are equal, whatever the file format', async () => {
    await set('web', { port: 1, host: 'a' });
    await set('mail', { port: 2 });
    await pull();
    shell.write('configs/web.json', '\ufeff{ "host": "a", // the other way round\r\n "port": 1, }');
    rmSync(join(shell.folder, 'configs', 'mail.json'));
    shell.write('configs/mail.env', 'port=2\n');
    const before = await countChangesets();
    expect(await shell.cg('diff', 'configs')).toMatchObject({ code: 0, out: '' });
    expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 0, out: '', err: like(/^Nothing to change in/) });
    expect(await countChangesets()).toBe(before);
  });

  it('diff shows server changes since the last pull', async () => {
    await set('web', { port: 1 });
    await pull();
    await set('web', { port: 2 });
    const diff = '< web  (changed on the server; run cg pull)\n    /port 1 → 2\n';
    expect(await shell.cg('diff', 'configs')).toMatchObject({ code: 1, out: diff });
  });

  it('records the base once the files match the server, as in a fresh clone', async () => {
    await set('web', { port: 1, host: 'a' });
    await pull();
    rmSync(join(shell.folder, 'configs', '.cg'), { recursive: true });
    expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 0, err: like(/^Nothing to change in/) });
    await set('web#/port', 3);
    shell.write('configs/web.json', '{"port": 1, "host": "b"}');
    expect(await shell.cg('apply', 'configs')).toMatchObject({
      code: 0,
      err: like(/Merged the server's changes to web/),
    });
    expect((await shell.cg('get', 'web', '--raw')).out).toBe('{"port":3,"host":"b"}\n');
  });

  it('rejects an oversized changeset before sending anything', async () => {
    mkdirSync(join(shell.folder, 'configs'));
    const keys = Array.from({ length: 201 }, (_, n) => `k${n}`);
    for (const key of keys) shell.write(`configs/${key}.json`, '{"port": 1}');
    shell.write('configs/.schemas.yaml', keys.map((key) => `${key}: ${schema}\n`).join(''));
    expect(await shell.cg('apply', 'configs')).toMatchObject({
      code: 2,
      err: like(/201 configs.*the limit is 200.*Nothing was sent/),
    });
    expect(await shell.cg('apply', 'configs', 'k1', 'k2')).toMatchObject({ code: 0, err: like(/^Changed 2 configs/) });
  });
});
