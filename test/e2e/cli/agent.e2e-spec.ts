import { once } from 'node:events';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { type AddressInfo, createServer } from 'node:net';
import { type CommandLine, like } from '../../support/cli/command-line';
import { ShopAgents } from '../../support/cli/shop-agents';
import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { WatchFixture } from '../../support/delivery/watch-fixture';
import type { World } from '../../support/node/world';

let world: World;
let fixture: WatchFixture;
let shell: CommandLine;
let agents: ShopAgents;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  fixture = await WatchFixture.forWorld(world);
  agents = new ShopAgents(world, fixture);
  shell = agents.shell;
});
afterEach(async () => {
  await agents.close();
  fixture.close();
});

describe('cg agent', () => {
  it('keeps files in sync with the configs, reloads, and exits cleanly on SIGTERM', async () => {
    await fixture.create('app', { port: 80 });
    await fixture.create('mail', { HOST: 'a' });
    shell.write('reload.sh', 'test -e allowed || { echo "not yet"; exit 3; }; cat app.json >> reloaded');
    const agent = agents.start('--write', 'app=app.json', '--write', 'mail=etc/mail.env', '--reload', 'sh reload.sh');
    await agents.waitForFile('app.json', '{\n  "port": 80\n}\n');
    await agents.waitForFile('etc/mail.env', 'HOST=a\n');
    expect(statSync(join(shell.folder, 'app.json')).mode & 0o777).toBe(0o600);
    const { modIndex } = await fixture.update('app', { port: 81 });
    await agents.waitForFile('app.json', '{\n  "port": 81\n}\n');
    await eventually('the reload has failed', () =>
      agent.log().includes('sh reload.sh: failed with exit code 3. Output: not yet'),
    );
    expect(await agents.appliedIndex()).toBeLessThan(modIndex);
    shell.write('allowed', '');
    await eventually(
      'the change is reported as applied',
      async (seen) => (seen(await agents.appliedIndex()) ?? 0) >= modIndex,
    );
    expect(shell.read('reloaded')).toBe('{\n  "port": 81\n}\n');
    expect(readdirSync(shell.folder).sort()).toEqual(['allowed', 'app.json', 'etc', 'key', 'reload.sh', 'reloaded']);
    agent.child.kill('SIGTERM');
    expect(await agent.exited).toMatchObject({ code: 0, out: '', err: like(/Received SIGTERM, shutting down\.\n$/) });
    expect(await agents.appliedIndex()).toBeUndefined();
    expect(agent.log()).not.toContain('"port"');
  });

  it('--once writes the files and exits, or reports why it cannot', async () => {
    await fixture.create('app', { port: 80, limits: { burst: 5 } });
    expect(await shell.cg('agent', '--once', '--write-dir', 'etc')).toMatchObject({ code: 0, out: '' });
    expect(await shell.cg('agent', '--once', '--write-dir', 'etc', '--keys', 'ap')).toMatchObject({
      code: 2,
      err: like(/No files were changed, because none of these configs exists: ap\./),
    });
    expect(shell.read('etc/app.json')).toContain('"burst": 5');
    expect(await shell.cg('agent', '--once', '--write', 'app=app.pem', '--write', 'other=other.json')).toMatchObject({
      code: 2,
      err: like(
        /Config other does not exist yet[^]*Cannot write app to .*app\.pem: Only a string can be written as text/,
      ),
    });
    expect(existsSync(join(shell.folder, 'app.pem'))).toBe(false);
    const broken = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
    await once(broken, 'listening');
    const { port } = broken.address() as AddressInfo;
    const unreachable = ['agent', '--once', '--url', `http://127.0.0.1:${port}`, '--wait', '1s'];
    expect(await shell.cg(...unreachable, '--write', 'app=new.json')).toMatchObject({
      code: 2,
      err: like(/No node returned the configs within 1 s, and there are no existing files/),
    });
    const missingKeyFile = await shell.cg('agent', '--once', '--api-key-file', 'no-key', '--write', 'app=new.json');
    expect(missingKeyFile).toMatchObject({
      code: 2,
      err: like(/Cannot read the API key file .*no-key: no such file or directory\.\n$/),
    });
    expect(await shell.cg(...unreachable, '--write-dir', 'etc')).toMatchObject({
      code: 0,
      err: like(/Keeping the existing files/),
    });
    broken.close();
  });
});
