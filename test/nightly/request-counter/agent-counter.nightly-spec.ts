import { once } from 'node:events';
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join, resolve } from 'node:path';
import { fakeNode } from '../../bench/fake-node';
import { CommandLine } from '../../support/cli/command-line';
import { withoutContainers } from '../../support/cli/container';
import { countedApps, requestPath } from '../../support/cli/counted-service';
import { installPythonServers } from '../../support/cli/python-servers';
import { killProcessesIn, Supervisor } from '../../support/cli/supervision';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { itUnless, withoutRoot } from '../../support/runner/skip-reasons';

const counting = 'Counting the requests of the service.';
const nodeService = ['node', join(countedApps, 'server.cjs')];

let node: ReturnType<typeof createServer>;
let port: number;
let temporaryDirectory: string;
let shell: CommandLine;

beforeEach(async () => {
  node = createServer(fakeNode([['env', '{"MODE":"good"}']])).listen(0, '127.0.0.1');
  await once(node, 'listening');
  const url = `http://127.0.0.1:${(node.address() as AddressInfo).port}`;
  port = await freePort();
  temporaryDirectory = mkdtempSync('/tmp/counter-');
  chmodSync(temporaryDirectory, 0o755);
  const pythonPath = `${countedApps}:${resolve('libs/python')}`;
  const service = { PORT: String(port), NODE_URL: url, PYTHONPATH: pythonPath, PYTHONDONTWRITEBYTECODE: '1' };
  shell = new CommandLine({ CG_URL: url, TMPDIR: temporaryDirectory, ...service });
  shell.write('key', 'cfg_test');
});
afterEach(() => {
  killProcessesIn(shell);
  shell.remove();
  rmSync(temporaryDirectory, { recursive: true });
  node.close().closeAllConnections();
});

function startAgent(
  command: readonly string[],
  flags: readonly string[] = [],
  launcher?: readonly string[],
): Supervisor {
  const options = ['--api-key-file', 'key', '--app', 'shop', '--count-requests', ...flags];
  return Supervisor.start(shell, ['agent', ...options, '--', ...command], launcher);
}

const expectResponse = (): Promise<unknown> =>
  eventually('the service responds', async () => (await requestPath(port, '/'))?.startsWith('200'));

it('does not disturb the service when it is stopped or killed, and Node still starts afterwards', async () => {
  const script = 'node "$0"; node -p "process.env.CG_COUNTER_TOKEN.length"';
  // Only a process that has left the service's process group outlives a killed agent.
  const agent = startAgent(['setsid', '--fork', '--wait', 'sh', '-c', script, join(countedApps, 'server.cjs')]);
  await agent.waitForOutput(counting);
  agent.child.kill('SIGSTOP');
  await expectResponse();
  await agent.stop('SIGKILL');
  await expectResponse();
  await requestPath(port, '/close');
  await eventually('the next program has run', (seen) => seen(agent.out) === 'listening\n32\n');
});

it('counts after a start during an outage of the nodes', async () => {
  const first = startAgent(nodeService, ['--cache-dir', 'cache']);
  await first.waitForOutput(counting);
  await first.stop();
  node.close().closeAllConnections();
  const second = startAgent(nodeService, ['--cache-dir', 'cache']);
  await second.waitForOutput(counting);
  await expectResponse();
  expect(await second.stop()).toBe(0);
});

it('restores the files and the socket after the temporary directory has been cleaned', async () => {
  const script = 'echo "$CG_COUNTER_SOCKET" > socket; echo started; read line; exec node "$0"';
  const agent = startAgent(['sh', '-c', script, join(countedApps, 'server.cjs')]);
  await agent.waitForOutput('started');
  const socket = readFileSync(join(shell.folder, 'socket'), 'utf8').trim();
  rmSync(dirname(socket), { recursive: true });
  await eventually(() => existsSync(socket));
  agent.child.stdin?.write('\n');
  await agent.waitForOutput(counting);
});

const readOnlyRoot = ['bwrap', '--die-with-parent', '--ro-bind', '/', '/', '--dev', '/dev'];

itUnless(withoutRoot ?? withoutContainers(), 'counts on a read-only root', async () => {
  await startAgent(nodeService, [], readOnlyRoot).waitForOutput(counting);
  await expectResponse();
});

itUnless(withoutRoot ?? withoutContainers(), 'runs the service without a counter if nothing is writable', async () => {
  const agent = startAgent(nodeService, [], [...readOnlyRoot, '--remount-ro', '/dev']);
  await agent.waitForOutput('The service starts without a counter');
  await expectResponse();
});

it('loads nothing into a service that has --metrics', async () => {
  const agent = startAgent(['sh', '-c', 'echo "[$NODE_OPTIONS]"'], ['--metrics', `http://127.0.0.1:${port}/metrics`]);
  await agent.waitForOutput('[]');
  await agent.waitForOutput('counted with --metrics');
});

it('counts in a Node service with an SDK, which may follow other configs', async () => {
  const script = `require(process.argv[1]).connect({ urls: [process.env.NODE_URL], apiKey: 'cfg_test', app: 'shop' })
    .then(() => require(process.argv[2]))`;
  const modules = [resolve('dist/libs/client/src/index.js'), join(countedApps, 'server.cjs')];
  await startAgent(['node', '-e', script, ...modules]).waitForOutput('Counting the requests of the service.');
});

it('counts in a Python service with an SDK', async () => {
  const gunicorn = join(await installPythonServers(), 'venv/bin/gunicorn');
  const agent = startAgent([gunicorn, '--bind', `127.0.0.1:${port}`, 'shop_with_sdk:wsgi']);
  await agent.waitForOutput('Counting the requests of the service.');
}, 600_000);
