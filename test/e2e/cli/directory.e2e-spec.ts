import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, like } from '../../support/cli/command-line';
import { sharedWorld } from '../../support/runner/shared-node';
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
  it('applies only server changes, and keeps comments, unrelated files and local edits', async () => {
    for (const key of ['web', 'mail', 'both']) await set(key, { port: 1, host: 'a' });
    await pull('--format', 'yaml');
    const commented = '# of the shop\nhost: a   # for now\nport: 1\n';
    shell.write('configs/web.yaml', commented);
    shell.write('configs/mail.yaml', 'port: 7\nhost: a\n');
    shell.write('configs/both.yaml', 'port: 7\nhost: a\n');
    shell.write('configs/README.md', 'mine');
    await set('web#/port', 2);
    await set('both#/port', 2);
    const again = await shell.cg('pull', 'configs');
    expect(again).toMatchObject({ code: 1, err: like(/Skipped both. It changed both locally and on the server/) });
    expect(shell.read('configs/web.yaml')).toBe(commented.replace('port: 1', 'port: 2'));
    expect(shell.read('configs/mail.yaml')).toBe('port: 7\nhost: a\n');
    expect(shell.read('configs/both.yaml')).toBe('port: 7\nhost: a\n');
    await pull('both', '--force');
    expect(shell.read('configs/both.yaml')).toBe('port: 2\nhost: a\n');
    expect(shell.read('configs/.cg/replaced/both.yaml')).toBe('port: 7\nhost: a\n');
    await shell.cg('delete', 'web', '--yes');
    await pull();
    expect(readdirSync(join(shell.folder, 'configs')).sort()).toEqual([
      '.cg',
      '.schemas.yaml',
      'README.md',
      'both.yaml',
      'mail.yaml',
    ]);
  });
});

describe('apply', () => {
  it('previews all changes and applies them in one changeset', async () => {
    await set('web', { port: 1 });
    await set('gone', { port: 1 });
    await pull();
    shell.write('configs/web.json', '{"port": 2}');
    shell.write('configs/new.env', 'port=3\nhost=10\n');
    rmSync(join(shell.folder, 'configs', 'gone.json'));
    expect(await shell.cg('apply', 'configs')).toMatchObject({
      code: 1,
      err: like(/new\.env is a new config.*\.schemas\.yaml/),
    });
    shell.write('configs/.schemas.yaml', `${shell.read('configs/.schemas.yaml')}new: ${schema}\n`);
    const diff = '+ new\n    + {"port":3,"host":"10"}\n~ web\n    /port 1 → 2\n';
    expect(await shell.cg('diff', 'configs', 'new', 'web')).toMatchObject({ code: 1, out: diff });
    expect(await shell.cg('apply', 'configs', '--dry-run')).toMatchObject({ code: 0, out: diff });
    expect(await portOf('web')).toBe('1');
    const before = await countChangesets();
    const applied = await shell.cg('apply', 'configs', '--note', 'by git');
    expect(applied).toMatchObject({
      code: 0,
      out: diff,
      err: like(/The file for gone was removed. Use --prune to delete the config/),
    });
    expect(await countChangesets()).toBe(before + 1);
    expect((await shell.cg('get', 'new', '--raw')).out).toBe('{"port":3,"host":"10"}\n');
    expect((await shell.cg('history', 'web')).out).toContain('by git');
    expect(await shell.cg('apply', 'configs', '--prune')).toMatchObject({ code: 0, out: like(/^- gone/) });
    expect(await shell.cg('diff', 'configs')).toMatchObject({ code: 0 });
  });

  it('reports the line of a schema or syntax error, and changes nothing', async () => {
    for (const key of ['web', 'mail']) await set(key, { port: 1 });
    await pull('--format', 'yaml');
    shell.write('configs/mail.yaml', 'port: 2\n');
    shell.write('configs/web.yaml', '# ours\nhost: a\nport: 70000\n');
    const schemaError = {
      code: 1,
      out: '',
      err: 'configs/web.yaml:3: /port must be at most 65535, is 70000\nNothing was changed.\n',
    };
    expect(await shell.cg('apply', 'configs')).toEqual(schemaError);
    expect(await shell.cg('apply', 'configs', '--dry-run')).toMatchObject({ code: 1, err: schemaError.err });
    shell.write('configs/web.yaml', 'port: 1_000\n');
    shell.write('configs/mail.yaml', Buffer.from('port: 1\nhost: grün\n', 'latin1'));
    const unparsable = await shell.cg('apply', 'configs');
    expect(unparsable).toMatchObject({
      code: 1,
      err: like(/mail\.yaml:2: .*not valid UTF-8.*\n.*web\.yaml:1: 1_000 is a number in some YAML parsers/),
    });
    expect(await portOf('mail')).toBe('1');
  });

  it('does not overwrite a concurrent change', async () => {
    await set('web', { port: 1 });
    await pull();
    shell.write('configs/web.json', '{"port": 2}');
    await set('web#/port', 3);
    expect(await shell.cg('apply', 'configs')).toMatchObject({
      code: 1,
      err: like(/^Nothing was changed. Conflict in web: .* keep a copy of yours .*: cg pull configs web --force/),
    });
    rmSync(join(shell.folder, 'configs', '.cg'), { recursive: true });
    expect(await shell.cg('apply', 'configs')).toMatchObject({
      code: 1,
      err: like(/^Nothing was changed. Conflict in web: /),
    });
    expect(await portOf('web')).toBe('3');
  });
});
