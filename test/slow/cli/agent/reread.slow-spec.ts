import { once } from 'node:events';
import { createServer, request, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { CommandLine } from '../../../support/cli/command-line';
import { killProcessesIn, Supervisor } from '../../../support/cli/supervision';
import { eventually } from '../../../support/common/eventually';
import { WatchFixture } from '../../../support/delivery/watch-fixture';
import { sharedWorld } from '../../../support/runner/shared-node';

let first: WatchFixture;
let second: WatchFixture;
let shell: CommandLine;
/** Stands between the agent and its second project. */
let proxy: Server;
let failsReads = false;
let dropsEvents = false;

beforeAll(async () => {
  const world = await sharedWorld();
  [first, second] = [await WatchFixture.forWorld(world), await WatchFixture.forWorld(world)];
  shell = new CommandLine({ CG_URL: world.url, CG_AGENT_APP: 'shop' });
  shell.write('first.key', first.project.apiKey);
  shell.write('second.key', second.project.apiKey);
  proxy = createServer((incoming, response) => {
    const { url = '', method, headers } = incoming;
    if (failsReads && url.startsWith('/v1/read')) return void response.writeHead(502).end();
    const outgoing = request(`${world.url}${url}`, { method, headers }, (reply) => {
      response.writeHead(reply.statusCode ?? 502, reply.headers);
      reply.on('data', (chunk) => (dropsEvents && url.startsWith('/v1/watch?')) || response.write(chunk));
      reply.on('close', () => response.end());
    });
    incoming.pipe(outgoing.on('error', () => response.destroy()));
    response.on('close', () => outgoing.destroy());
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
});
afterAll(() => {
  killProcessesIn(shell);
  shell.remove();
  proxy.close().closeAllConnections();
});

it('never restarts with a bad value of another project whose stream has missed the fix', async () => {
  await first.create('env', { VALUE: 'first' });
  await second.create('mail', { HOST: 'old' });
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const projects = [
    { apiKeyFile: 'first.key', keys: ['env'] },
    { apiKeyFile: 'second.key', keys: ['mail'], url },
  ];
  shell.write('agent.json', JSON.stringify({ projects, restart: true }));
  const service = ['sh', '-c', 'echo "$HOST"; exec sleep 600'];
  const agent = Supervisor.start(shell, ['agent', '--config', 'agent.json', '--', ...service]);
  await eventually('the service has started', () => agent.out === 'old\n');

  failsReads = true;
  await second.update('mail', { HOST: 'bad' });
  await agent.waitForOutput('Gave the turn back');
  dropsEvents = true;
  await second.update('mail', { HOST: 'fixed' });
  failsReads = false;
  await eventually('the service has restarted', () => agent.out !== 'old\n');
  expect(agent.out).toBe('old\nfixed\n');
  await agent.stop();
});
