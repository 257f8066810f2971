import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { InstancesDto } from '../../../../apps/server/src/safety/instances/instances.dto';
import { CommandLine } from '../../../support/cli/command-line';
import { killProcessesIn, processesIn, Supervisor } from '../../../support/cli/supervision';
import { eventually } from '../../../support/common/eventually';
import { freePort } from '../../../support/common/free-port';
import { WatchFixture } from '../../../support/delivery/watch-fixture';
import { sharedWorld } from '../../../support/runner/shared-node';

/** Exits with 3 if its greeting is `broken`, and leaves a process behind. It is unhealthy while the file `sick` exists. */
const service = `
  const { existsSync } = require('node:fs');
  const { GREETING = require('./env.json').GREETING, PORT } = process.env;
  console.log('starting with', GREETING);
  if (GREETING === 'broken') {
    require('node:child_process').spawn('sleep', ['600'], { stdio: 'ignore' });
    process.exit(3);
  }
  const respond = ({ url }, response) => {
    if (url === '/exit') process.exit(4);
    response.writeHead(existsSync('sick') ? 500 : 200).end();
  };
  require('node:http').createServer(respond).listen(PORT, '127.0.0.1');
`;
const restart = ['--keys', 'env', '--restart'];

let fixture: WatchFixture;
let shell: CommandLine;
let port: number;
let readyPort: number;

beforeEach(async () => {
  const world = await sharedWorld();
  fixture = await WatchFixture.forWorld(world);
  [port, readyPort] = [await freePort(), await freePort()];
  shell = new CommandLine({ CG_URL: world.url, CG_AGENT_APP: 'web', PORT: String(port) });
  shell.write('key', fixture.project.apiKey);
  shell.write('service.cjs', service);
});
afterEach(() => {
  killProcessesIn(shell);
  shell.remove();
  fixture.close();
});

function startAgent(flags: readonly string[], command = [process.execPath, 'service.cjs']): Supervisor {
  const probes = ['--health', `http://127.0.0.1:${port}/`, '--ready-listen', `127.0.0.1:${readyPort}`];
  const options = ['--api-key-file', 'key', ...probes, '--unready-for', '100ms', ...flags];
  return Supervisor.start(shell, ['agent', ...options, '--', ...command]);
}

const statusOf = async (path: string): Promise<number> => (await fetch(`http://127.0.0.1:${readyPort}${path}`)).status;
const readStatuses = async () => ({ live: await statusOf('/live'), ready: await statusOf('/ready') });
const waitUntilReady = () => eventually('it is ready', async () => (await statusOf('/ready')) === 200);
const listInstances = async (): Promise<InstancesDto> =>
  (await fixture.world.asAdmin('get', fixture.path('instances')).expect(200)).body as InstancesDto;
const countFailedStarts = ({ err }: Supervisor): number => err.split('The start has failed').length - 1;

it('stays up and live after a failed start, reports it, and starts again when the values change', async () => {
  const agent = startAgent(restart);
  await agent.waitForOutput('Waiting for the config env');
  expect(await readStatuses()).toEqual({ live: 200, ready: 503 });
  await fixture.create('env', { GREETING: 'hello' });
  await waitUntilReady();

  await fixture.update('env', { GREETING: 'broken' });
  await eventually('the start has failed twice', () => countFailedStarts(agent) >= 2);
  expect(await readStatuses()).toEqual({ live: 200, ready: 503 });
  const { items, restarts } = await eventually('the node knows the failure', async (seen) => {
    const list = seen(await listInstances());
    return list.items[0]?.problem !== undefined && list.restarts?.[0]?.state === 'stopped' && list;
  });
  expect(items).toMatchObject([{ unready: true, lost: false, failures: [{ key: 'env', kind: 'crash' }] }]);
  expect(restarts).toMatchObject([{ stop: { kind: 'exit', exitCode: 3 } }]);

  const { modIndex } = await fixture.update('env', { GREETING: 'fixed' });
  await waitUntilReady();
  await eventually('the failure is withdrawn', async (seen) => {
    const {
      items: [instance],
      restarts: remaining = [],
    } = seen(await listInstances());
    const isClear = !instance?.unready && !instance?.problem && !instance?.failures && remaining.length === 0;
    return isClear && (instance?.appliedIndex ?? 0) >= modIndex;
  });
  expect(agent.out.match(/starting with fixed/g)).toHaveLength(1);
  expect(processesIn(shell).filter(({ command }) => command.startsWith('sleep'))).toEqual([]);

  shell.write('sick', '');
  await eventually('/live follows --health', async () => (await statusOf('/live')) === 503);
  await fetch(`http://127.0.0.1:${port}/exit`).catch(() => undefined);
  expect(await agent.exited).toBe(4);
});

it('starts a service that reads a file again, although it has no --restart', async () => {
  await fixture.create('env', { GREETING: 'broken' });
  const agent = startAgent(['--write', 'env=env.json', '--reload', 'echo reloaded >> reloads']);
  await agent.waitForOutput('The start has failed');
  const { modIndex } = await fixture.update('env', { GREETING: 'fixed' });
  await waitUntilReady();
  await eventually(async (seen) => (seen(await listInstances()).items[0]?.appliedIndex ?? 0) >= modIndex);
  expect(await agent.stop()).toBe(0);
});

it('does not start again with values that a restart would reject', async () => {
  await fixture.create('env', { GREETING: 'broken', NAME: 'shop' });
  const agent = startAgent(restart);
  await agent.waitForOutput('The start has failed');
  await fixture.update('env', { GREETING: 'incomplete', NAME: 'sh\0p' });
  await agent.waitForOutput('The service stays down. A variable cannot contain a NUL character');
  await fixture.update('env', { GREETING: 'fixed', NAME: 'shop' });
  await waitUntilReady();
  expect(agent.out).not.toContain('starting with incomplete');
});

it('exits with 0 on SIGTERM while it holds the service down', async () => {
  await fixture.create('env', { GREETING: 'broken' });
  const agent = startAgent(restart);
  await agent.waitForOutput('The start has failed');
  expect(await agent.stop()).toBe(0);
  expect(processesIn(shell)).toEqual([]);
});

it('exits if the command cannot be executed', async () => {
  await fixture.create('env', { GREETING: 'hello' });
  expect(await startAgent(restart, ['no-such-program']).exited).toBe(127);
});

it('lets a service run on after --health-timeout, and is ready once a probe passes', async () => {
  await fixture.create('env', { GREETING: 'hello' });
  shell.write('sick', '');
  const agent = startAgent([...restart, '--health-timeout', '4s']);
  await agent.waitForOutput('The service was not healthy within 4 s');
  expect(await readStatuses()).toEqual({ live: 200, ready: 503 });
  rmSync(join(shell.folder, 'sick'));
  await waitUntilReady();
  expect(agent.out).toBe('starting with hello\n');
});
