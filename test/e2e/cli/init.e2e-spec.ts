import { statSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, like } from '../../support/cli/command-line';
import { unique, type World } from '../../support/node/world';
import { sharedWorld } from '../../support/runner/shared-node';

let world: World;
let shell: CommandLine;
let name: string;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(() => {
  name = unique('shop');
  shell = CommandLine.in(world);
});
afterEach(() => shell.remove());

const contentOf = async (project: string): Promise<unknown> =>
  JSON.parse((await shell.cg('get', 'env', '-p', project)).out);

describe('cg init', () => {
  it('creates environments that follow their base, with secrets and the files of the agent', async () => {
    shell.write('staging.env', 'TZ=UTC\nWORKERS=2\nAPP_KEY=same\nDEBUG=true\n');
    shell.write('.env.production', 'TZ=UTC\nWORKERS=auto\nAPP_KEY=same\n');
    shell.write('.gitignore', 'node_modules');
    expect(await shell.cg('init', name, 'staging.env', '.env.production', '--yes')).toMatchObject({
      code: 0,
      err: like(/^Secrets .*\n {2}APP_KEY\nReadable .*\n {2}TZ WORKERS DEBUG\n$/m),
      out: like(new RegExp(`cg agent --config ${name}.production.yaml`)),
    });
    expect(await contentOf(name)).toEqual({ TZ: 'UTC' });
    expect(shell.read('.gitignore')).toBe(`node_modules\n${name}.staging.key\n${name}.production.key\n`);
    expect(statSync(join(shell.folder, `${name}.staging.key`)).mode & 0o777).toBe(0o600);

    await shell.cg('set', 'env#/TZ', 'CET', '-p', name);
    expect(await shell.cg('promote', 'staging', '-p', name)).toMatchObject({ code: 0 });
    const read = world.http('get', '/v1/read/env').set('X-API-Key', shell.read(`${name}.staging.key`).trim());
    expect((await read).body.content).toEqual({ TZ: 'CET', WORKERS: 2, APP_KEY: 'same', DEBUG: true });
    expect(await shell.cg('set', 'env#/WORKERS', '8', '-p', `${name}/production`)).toMatchObject({ code: 0 });
  });
});
