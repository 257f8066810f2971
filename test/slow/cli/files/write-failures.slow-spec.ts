import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, like } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { World } from '../../../support/node/world';

let world: World;
let shell: CommandLine;
let apiKey: string;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  const project = await world.aProject();
  await world.aConfig(project, await world.aSchema(), 'web', { port: 7 });
  ({ apiKey } = project);
  shell = CommandLine.in(world, project);
  // A directory cannot be created below a file, even by root.
  shell.write('file', 'mine');
});
afterEach(() => shell.remove());

it.each(['pull file/configs', 'pull file/one/two', 'types --out file/configs.ts'])(
  'cg %s names the directory that cannot be created',
  async (line) => {
    expect(await shell.cg(...line.split(' '))).toEqual({
      code: 2,
      out: '',
      err: 'Cannot create the directory file: a file with that name exists.\n',
    });
    expect(shell.read('file')).toBe('mine');
  },
);

it('pull reports the files that it wrote if it cannot record their versions', async () => {
  await shell.cg('pull', 'configs');
  await shell.bash('rm -r configs/.cg; echo mine > configs/.cg; rm configs/web.json', {});
  expect(await shell.cg('pull', 'configs')).toMatchObject({
    code: 2,
    err: like(
      /^Cannot create the directory configs\/\.cg: a file with that name exists\.\nWrote 1 file before the error\./,
    ),
  });
  expect(JSON.parse(shell.read('configs/web.json'))).toEqual({ port: 7 });
});

it.each([
  'agent --once --app shop --api-key-file key --write web=etc/web.json',
  'agent --once --app shop --api-key-file key --write-dir etc',
  'types --out etc/configs.ts',
])('cg %s names the directory that is not writable', async (line) => {
  shell.write('key', apiKey);
  const enforcePermissions = process.getuid?.() === 0 ? 'setpriv --bounding-set -dac_override' : '';
  const { code, err } = await shell.bash(`mkdir -m 555 etc; ${enforcePermissions} cg ${line}`, {});
  expect([code, err]).toEqual([2, like(/the directory \S+\/etc is not writable/)]);
});

describe('a full disk', () => {
  it('leaves no partial --mount file', async () => {
    const { code, err } = await shell.bash('ulimit -f 0; cg run web --mount web.json -- true', {});
    expect([code, err]).toEqual([2, 'Cannot write web.json: file too large.\n']);
    expect(existsSync(join(shell.folder, 'web.json'))).toBe(false);
  });

  it("does not lose the user's edits", async () => {
    const before = readdirSync(shell.folder).length;
    const { code, err } = await shell.bash('ulimit -f 0; cg edit web', { EDITOR: 'true' });
    expect([code, err]).toEqual([
      2,
      like(/^Cannot write .*: file too large\. Nothing was changed\. Set TMPDIR to another directory\.\n$/),
    ]);
    expect(readdirSync(shell.folder).filter((name) => name !== '.bin')).toHaveLength(before);
    // The edit is rejected, and adding the errors makes the file exceed the size limit.
    const wide = `printf '{"port": "%s"}' "$(printf '%01000d' 0)" >`;
    const second = await shell.bash('ulimit -f 1; cg edit web', { EDITOR: wide });
    expect(second).toMatchObject({
      code: 2,
      err: like(/Nothing was changed\. Your edits are saved in .*web\.jsonc\n$/),
    });
    const [, savedPath = ''] = /Your edits are saved in (.*)\n$/.exec(second.err) ?? [];
    expect(await shell.bash(`cat '${savedPath}'`, {})).toMatchObject({ out: like(/^\{"port": "0{1000}"\}$/) });
  });
});

it('login suggests CG_TOKEN if the session cannot be saved', async () => {
  const { email, password } = world.admin;
  const args = ['login', world.url, '--email', email, '--password-stdin'];
  const result = await shell.with({ XDG_CONFIG_HOME: join(shell.folder, 'file') }, password, ...args);
  expect(result).toMatchObject({
    code: 2,
    err: like(/^Could not save your session\. Cannot create the directory .*CG_TOKEN and CG_URL/),
  });
});
