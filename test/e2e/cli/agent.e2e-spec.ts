import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:net';
import type { InstancesDto } from '../../../apps/server/src/delivery/instances/instances.dto';
import type { CommandOutput } from '../../support/cli/command-line';
import { CommandLine, waitForExit, like } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { WatchFixture } from '../../support/delivery/watch-fixture';
import type { World } from '../../support/node/world';

let world: World;
let fixture: WatchFixture;
let shell: CommandLine;
const agents: Agent[] = [];

/** A running `cg agent`. */
interface Agent {
  readonly child: ChildProcess;
  readonly exited: Promise<CommandOutput>;
  readonly log: () => string;
}

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  fixture = await WatchFixture.forWorld(world);
  shell = new CommandLine({
    CG_URL: world.url,
    CG_AGENT_API_KEY_FILE: 'key',
    CG_AGENT_APP: 'shop',
    CG_AGENT_SPREAD: '0s',
  });
  shell.write('key', `${fixture.project.apiKey}\n`);
});
afterEach(async () => {
  for (const { child } of agents) child.kill('SIGKILL');
  await Promise.all(agents.splice(0).map(({ exited }) => exited));
  fixture.close();
  shell.remove();
});

const startAgent = (...args: readonly string[]): Agent => startAgentWith({}, ...args);

function startAgentWith(variables: Readonly<Record<string, string>>, ...args: readonly string[]): Agent {
  const child = shell.start(['agent', ...args], variables, true);
  let log = '';
  child.stderr?.on('data', (text: Buffer) => (log += text.toString()));
  const agent = { child, exited: waitForExit(child), log: () => log };
  agents.push(agent);
  return agent;
}

const waitForFile = (path: string, text: string): Promise<true> =>
  eventually(`${path} has ${text}`, (seen) => {
    const { child, log } = agents.at(-1) as Agent;
    if (child.exitCode !== null) throw new Error(`The agent has exited: ${log()}`);
    return existsSync(join(shell.folder, path)) && seen(shell.read(path)) === text;
  });

/** The highest index that any agent has reported. A killed agent stays listed for another minute. */
const appliedIndex = async (): Promise<number | undefined> => {
  const { body } = await world.asAdmin('get', fixture.path('instances')).expect(200);
  const listed = (body as InstancesDto).items.filter(({ app }) => app === 'shop');
  return listed.map((agent) => agent.appliedIndex).sort((a, b) => b - a)[0];
};

describe('cg agent', () => {
  it('keeps files in sync with the configs, reloads, and exits cleanly on SIGTERM', async () => {
    await fixture.create('app', { port: 80 });
    await fixture.create('mail', { HOST: 'a' });
    shell.write('reload.sh', 'test -e allowed || { echo "not yet"; exit 3; }; cat app.json >> reloaded');
    const agent = startAgent('--write', 'app=app.json', '--write', 'mail=etc/mail.env', '--reload', 'sh reload.sh');
    await waitForFile('app.json', '{\n  "port": 80\n}\n');
    await waitForFile('etc/mail.env', 'HOST=a\n');
    expect(statSync(join(shell.folder, 'app.json')).mode & 0o777).toBe(0o600);
    const { modIndex } = await fixture.update('app', { port: 81 });
    await waitForFile('app.json', '{\n  "port": 81\n}\n');
    await eventually('the reload has failed', () =>
      agent.log().includes('sh reload.sh: failed with exit code 3. Output: not yet'),
    );
    expect(await appliedIndex()).toBeLessThan(modIndex);
    shell.write('allowed', '');
    await eventually(
      'the change is reported as applied',
      async (seen) => (seen(await appliedIndex()) ?? 0) >= modIndex,
    );
    expect(shell.read('reloaded')).toBe('{\n  "port": 81\n}\n');
    expect(readdirSync(shell.folder).sort()).toEqual(['allowed', 'app.json', 'etc', 'key', 'reload.sh', 'reloaded']);
    agent.child.kill('SIGTERM');
    expect(await agent.exited).toMatchObject({ code: 0, out: '', err: like(/Received SIGTERM, shutting down\.\n$/) });
    expect(await appliedIndex()).toBeUndefined();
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
