import { chmodSync, chownSync, mkdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, like } from '../../support/cli/command-line';
import { sharedWorld } from '../../support/runner/shared-node';
import { describeUnless, withoutRoot } from '../../support/runner/skip-reasons';
import type { TestProject, World } from '../../support/node/world';

let world: World;
let project: TestProject;
let shell: CommandLine;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  project = await world.aProject();
  shell = CommandLine.in(world, project);
});
afterEach(() => shell.remove());

const createApp = async (content: object | string) => world.aConfig(project, await world.aSchema(true), 'app', content);
const readApp = async (): Promise<unknown> =>
  (await world.http('get', `/v1/read/${project.apiKey}/app`).expect(200)).body.content;
const pathOf = (name: string): string => join(shell.folder, name);
const setText = ['set', 'app', '-f', '-', '--format', 'text'];

describe('a script', () => {
  const refusal = (warning: string) => ({ code: 2, err: like(new RegExp(`${warning}.*add --accept`, 's')) });

  it('cannot empty a config', async () => {
    await createApp('port 6379\n');
    await shell.cg('pull', 'configs');
    shell.write('configs/app.json', '"\\n"');

    expect(await shell.cg(...setText)).toMatchObject(refusal('empties app'));
    expect(await shell.cg('apply', 'configs', '--dry-run')).toMatchObject(refusal('empties app'));
    expect(await readApp()).toBe('port 6379\n');
  });

  it('cannot replace a secret with plain text without --yes', async () => {
    await shell.with({}, 'hidden', 'secret', 'set', 'db');
    await createApp({ password: 'old' });
    await shell.cg('set', 'app#/password', '--secret', 'db');
    await shell.cg('pull', 'configs');
    shell.write('configs/app.json', '{"password": "plain"}');
    const variables = { EDITOR: 'cp configs/app.json' };

    for (const command of ['edit app', 'apply configs', 'set app#/password 1234'])
      expect(await shell.with(variables, '', ...command.split(' '))).toMatchObject(refusal('replaces the secret db'));
    expect(await readApp()).toEqual({ password: 'hidden' });
    await shell.cg('apply', 'configs', '--yes');
    expect(await readApp()).toEqual({ password: 'plain' });
  });

  it('cannot add a field to a secret reference or a template', async () => {
    await shell.with({}, 'hidden', 'secret', 'set', 'db');
    await createApp({ password: { $secret: 'db' }, url: { $template: 'app:{{secret db}}' } });
    for (const path of ['app#/password', 'app#/url'])
      expect(await shell.cg('set', `${path}/host`, 'a')).toMatchObject(refusal(`adds a field to ${path}`));
    expect(await shell.cg('set', 'app#/url', '{"user": "app", "host": "a"}')).toMatchObject({ code: 0 });
  });

  it('cannot drop the temporary entries of a list', async () => {
    await createApp({ hosts: ['a'] });
    await shell.cg('set', 'app#/hosts/-', 'b', '--until', '+1h');
    await shell.cg('pull', 'configs');
    shell.write('configs/app.json', '{"hosts": ["c"]}');
    expect(await shell.cg('apply', 'configs')).toMatchObject(refusal('lists are not merged'));
  });
});

it('creates parents and removes single values, also in a change request', async () => {
  await createApp({ hosts: ['a', 'b'], port: 1 });
  await shell.cg('set', 'app#/mail/smtp/ports/-', '25', '--parents', '--publish-on-approval');
  await shell.cg('unset', 'app#/hosts/0', '--publish-on-approval');
  expect(await shell.cg('unset', 'app#/port')).toMatchObject({ code: 0, out: like(/version 4\.\n.*\/port/) });
  expect(await shell.cg('unset', 'app#/port')).toMatchObject({ code: 2, err: 'app has no value at /port.\n' });
  expect(await shell.cg('unset', 'app')).toMatchObject({ code: 2, err: like(/cg delete app/) });
  expect(await readApp()).toEqual({ hosts: ['b'], mail: { smtp: { ports: [25] } } });
});

it('warns once about the syntax that cg set does not store', async () => {
  await createApp({});
  expect(await shell.with({}, '# Pages\n404: a\n500: b\n', 'set', 'app', '-f', '-')).toMatchObject({
    code: 0,
    err: like(/^Warning: .*comments.*line 1.*keys.*line 2.*--format text\.\n$/),
  });
});

it('names all the settings that cg protect --lift removes', async () => {
  const settings = '--approvals 2 --undo-hours 0 --emergency nobody';
  await shell.cg('protect', project.name, ...settings.split(' '));
  expect((await shell.cg('protect', project.name, '--lift')).err).toContain(settings);
});

it('lets cg types replace only a file that it wrote', async () => {
  shell.write('package.json', '{}');
  expect(await shell.cg('types', '--out', 'package.json')).toMatchObject({ code: 2, err: like(/did not write/) });
  expect(shell.read('package.json')).toBe('{}');
  await shell.cg('types');
  shell.write('configs.ts', `// Copyright\r\n${shell.read('configs.ts')}`);
  expect(await shell.cg('types')).toMatchObject({ code: 0, err: like(/^Wrote/) });
});

describe('cg pull', () => {
  beforeEach(async () => {
    await createApp({ port: 1 });
    await shell.cg('pull', 'configs');
  });

  it('keeps a copy of a file that it removes, with the same permissions', async () => {
    shell.write('configs/app.json', '{"port": 1} // Why');
    chmodSync(pathOf('configs/app.json'), 0o600);
    await shell.cg('delete', 'app', '--yes');
    await shell.cg('pull', 'configs');
    expect(shell.read('configs/.cg/replaced/app.json')).toContain('// Why');
    expect(statSync(pathOf('configs/.cg/replaced/app.json')).mode & 0o777).toBe(0o600);
  });

  describeUnless(withoutRoot, 'as root', () => {
    it('keeps the owner of a file, and gives new files the owner of their directory', async () => {
      chownSync(pathOf('configs/app.json'), 1234, 5678);
      mkdirSync(pathOf('home'));
      chownSync(pathOf('home'), 1234, 5678);
      await shell.cg('set', 'app#/port', '2');
      for (const directory of ['configs', 'home/configs']) await shell.cg('pull', directory);
      for (const name of ['configs/app.json', 'home/configs/app.json', 'home/configs/.cg'])
        expect(statSync(pathOf(name))).toMatchObject({ uid: 1234, gid: 5678 });
    });
  });
});
