import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, like } from '../../../support/cli/command-line';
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

const success = { code: 0, err: '' };
const createConfig = (key: string, content: unknown): Promise<unknown> =>
  shell.cg('set', key, JSON.stringify(content), '--schema', schema);

it('tells an editor without a role in any environment that only the base changed', async () => {
  await createConfig('app', { port: 1 });
  await shell.cg('env', 'create', 'production');
  const editor = { CG_TOKEN: (await world.aMember(project, 'editor')).accessToken };
  expect(await shell.with(editor, '', 'set', 'app#/port', '2')).toMatchObject({
    code: 0,
    err: like(/changed only the base/),
  });
});

it('suggests the next command for unpromoted, untested and deleted configs', async () => {
  await createConfig('app', { port: 1 });
  for (const name of ['production', 'staging']) await shell.cg('env', 'create', name);
  expect(await shell.cg('set', 'app#/port', '2')).toMatchObject({
    code: 0,
    err: like(new RegExp(`^Not yet promoted to any environment .*: cg promote staging app -p ${project.name}\\n$`)),
  });
  // An empty environment is not suggested as the source, and neither is production.
  expect(await shell.cg('promote', 'production', '--dry-run')).toMatchObject({ err: like(/^Dry run/) });
  expect(await shell.cg('promote', 'staging')).toMatchObject(success);
  expect(await shell.cg('promote', 'production')).toMatchObject({
    code: 0,
    err: like(/versions in staging, use --from staging/),
  });
  await shell.cg('delete', 'app', '--yes');
  const { err } = await shell.cg('promote', 'production');
  const [, undo = ''] = /^Deleted app from production\. To restore it, run: (.*)$/m.exec(err) ?? [];
  expect(await shell.bash(undo, {})).toMatchObject({ code: 0 });
  expect((await shell.cg('get', 'app', '--raw', '-p', `${project.name}/production`)).out).toBe('{"port":2}\n');
});

it('the commands suggested for a conflict in production target production, not the base project', async () => {
  await createConfig('web', { port: 1 });
  await createConfig('mail', { port: 1 });
  await shell.cg('env', 'create', 'production');
  await shell.cg('promote', 'production');
  const inProduction = ['-p', `${project.name}/production`];
  await shell.cg('pull', 'configs', ...inProduction);
  for (const path of ['web#/port', 'mail#/port']) await shell.cg('set', path, '5', ...inProduction);
  shell.write('configs/web.json', '{"port": 7}');
  rmSync(join(shell.folder, 'configs', 'mail.json'));
  const { code, err } = await shell.cg('apply', 'configs', '--prune', ...inProduction);
  const proposed = err.match(/cg (?:set|delete) .*$/gm) ?? [];
  expect([code, proposed.length]).toEqual([1, 2]);
  for (const command of proposed) expect(await shell.bash(command, {})).toMatchObject({ code: 0 });
  expect(await shell.cg('get', 'web#/port', ...inProduction)).toMatchObject({ out: '7\n' });
  expect(await shell.cg('get', 'mail', ...inProduction)).toMatchObject({ code: 2 });
  for (const path of ['web#/port', 'mail#/port'])
    expect(await shell.cg('get', path)).toMatchObject({ code: 0, out: '1\n' });
});
