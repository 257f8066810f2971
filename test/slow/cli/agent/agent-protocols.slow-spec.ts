import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import type { AddressInfo, Server } from 'node:net';
import { join } from 'node:path';
import { aCertificateAuthority } from '../../../../libs/raft-node/test/test-certificates';
import { ChangeRequests } from '../../../support/changes/change-requests';
import { CommandLine, like } from '../../../support/cli/command-line';
import { eventually } from '../../../support/common/eventually';
import { Rollouts } from '../../../support/safety/rollouts';
import { sharedWorld } from '../../../support/runner/shared-node';
import { describeUnless, withoutProc } from '../../../support/runner/skip-reasons';
import { killProcessesIn, Supervisor } from '../../../support/cli/supervision';
import { WatchFixture } from '../../../support/delivery/watch-fixture';

let fixture: WatchFixture;
let rollouts: Rollouts;
let shell: CommandLine;
let agent: Supervisor;
let server: Server | undefined;

async function listen(created: Server): Promise<string> {
  server = created;
  await once(created.listen(0, '127.0.0.1'), 'listening');
  return `127.0.0.1:${(created.address() as AddressInfo).port}`;
}

/** Starts the agent with one port, and returns the URL of that port. */
async function startAgent(portOption: '--listen' | '--consul', ...args: readonly string[]): Promise<string> {
  const source = args.includes('--config') ? [] : ['--api-key-file', 'key'];
  agent = Supervisor.start(shell, ['agent', portOption, '127.0.0.1:0', ...source, ...args]);
  await agent.waitForOutput('Watching');
  return `http://${/ on (127\.0\.0\.1:\d+)/.exec(agent.out + agent.err)?.[1]}`;
}

/** Starts a rollout of the config `orders` in one stage, and returns its ID. */
async function rollOut(content: unknown, seconds: number): Promise<string> {
  const { world, project, schema } = fixture;
  await eventually('the agent has connected', async () => {
    const { body } = await world.asAdmin('get', fixture.path('instances'));
    return body.items[0]?.appliedIndex > 0;
  });
  const item = { projectId: project.id, key: 'orders', operation: 'update', content, expectedVersion: 1 };
  const stages = [{ percent: 100, seconds }];
  const { body } = await new ChangeRequests(world, schema).open(world.admin, [item], { stages }).expect(201);
  expect((await rollouts.start(body.id)).body).toMatchObject({ state: 'running' });
  return body.id as string;
}

const read = async (url: string): Promise<string> => (await fetch(url)).text();
const hasReloaded = (): boolean => existsSync(join(shell.folder, 'reloaded'));
const child = ['--', 'sleep', '600'];

describeUnless(withoutProc, "the agent with Spring's and Consul's protocols", () => {
  beforeEach(async () => {
    const world = await sharedWorld();
    fixture = await WatchFixture.forWorld(world);
    rollouts = new Rollouts(world, fixture.project);
    shell = new CommandLine({
      CG_URL: world.url,
      CG_AGENT_APP: 'orders',
      CG_AGENT_SPREAD: '0s',
      NODE_EXTRA_CA_CERTS: 'ca.pem',
    });
    shell.write('key', fixture.project.apiKey);
    shell.write('ca.pem', '');
    await fixture.create('orders', { pool: 1 });
    await fixture.create('page', '${pool}');
  });
  afterEach(() => {
    killProcessesIn(shell);
    shell.remove();
    server?.close();
    server = undefined;
  });

  it.each([
    ['--listen', '/spring/orders/default', '"pool":2'],
    ['--consul', '/v1/kv/orders/pool?raw', '2'],
  ] as const)(
    'reloads for a candidate that is in no file, and holds the rollout until it is read from %s',
    async (portOption, path, expected) => {
      const url = await startAgent(portOption, '--write', 'page=page.txt', '--reload', 'touch reloaded', ...child);
      await agent.waitForOutput('Started sleep');
      await read(url + path);
      const id = await rollOut({ pool: 2 }, 1);
      await eventually('the service is reloaded', hasReloaded);
      await rollouts.waitFor(id, { waitingCause: 'no-reader' });
      expect(await read(url + path)).toContain(expected);
      await rollouts.waitFor(id, { state: 'finished' });
    },
  );

  it('refuses the Spring requests that a node refuses for its API key, also next to a shared config', async () => {
    const { world, project } = fixture;
    await fixture.create('orders-live', { pool: 2 });
    shell.write('key', await world.anApiKey(project, 'orders', ['orders', 'page']));
    shell.write('shared', await world.anApiKey(project, 'shared', ['smtp']));
    shell.write('agent.yaml', 'projects: [{apiKeyFile: shared}, {apiKeyFile: key}]');
    const url = await startAgent('--listen', '--config', 'agent.yaml');
    // The agent's values remain those of the limited key.
    shell.write('key', project.apiKey);
    for (const path of ['orders/live', 'mail/default', 'orders/live/page?useDefaultLabel', 'orders/default/main/a/b'])
      expect(JSON.parse(await read(`${url}/spring/${path}`))).toMatchObject({
        status: 403,
        code: 'config-not-permitted',
      });
    expect(await read(`${url}/spring/orders/missing`)).toContain('"pool":1');
    expect(await read(`${url}/spring/orders/live/main/page?resolvePlaceholders=false`)).toBe('${pool}');
  });

  it('keeps a value that fails --validate from its port and its variables, and delivers later changes', async () => {
    await fixture.create('db', { password: 'old', CG_AGENT_APP: 'other' });
    const files = ['--write', 'orders=orders.json', '--validate', '! grep 200 orders.json'];
    const program = 'echo $CG_AGENT_APP $pool $password; exec sleep 600';
    const service = ['--restart', '--keys', 'orders,db', '--keep-env', '--', 'sh', '-c', program];
    const url = `${await startAgent('--consul', ...files, ...service)}/v1/kv/orders/pool?raw`;
    await agent.waitForOutput('1 old');
    await fixture.update('orders', { pool: 200 });
    await agent.waitForOutput('Validation failed');
    expect(await read(url)).toBe('1');
    await fixture.update('db', { password: 'new' });
    await agent.waitForOutput('1 new');
    await fixture.update('orders', { pool: 2 });
    await agent.waitForOutput('2 new');
    expect([await read(url), agent.out]).toEqual(['2', 'orders 1 old\norders 1 new\norders 2 new\n']);
  });

  it('rejects a candidate that it cannot serve to a Spring client, and serves the published value', async () => {
    const url = await startAgent('--listen', '--reload', 'touch reloaded', ...child);
    const id = await rollOut({ pool: '${pool}' }, 3_600);
    await eventually('the agent has the candidate', hasReloaded);
    expect(await read(`${url}/spring/orders/default/main/page`)).toBe('1');
    await rollouts.waitFor(id, { state: 'halted', reason: like(/Cannot serve it to a Spring client/) });
  });

  it('does not blame a candidate for a reload that fails while the service is starting', async () => {
    const url = await startAgent('--listen', '--reload', 'test -e started', ...child);
    const id = await rollOut({ pool: 2 }, 1);
    await eventually('the candidate is served', async () =>
      (await read(`${url}/spring/orders/default`)).includes('"pool":2'),
    );
    const failures = (): number => (agent.out + agent.err).split('failed with exit code 1').length;
    const earlierFailures = failures();
    await eventually('a reload fails', () => failures() > earlierFailures);
    shell.write('started', '');
    await rollouts.waitFor(id, { state: 'finished' });
  });

  it('rejects a candidate for a reload that fails once the service has been healthy', async () => {
    const health = await listen(createServer((_, response) => response.end()));
    const reload = 'until [ -e read ]; do sleep 0.1; done; false';
    const url = await startAgent('--listen', '--reload', reload, '--health', `http://${health}`, ...child);
    const id = await rollOut({ pool: 2 }, 3_600);
    await eventually('the candidate is served', async () =>
      (await read(`${url}/spring/orders/default`)).includes('"pool":2'),
    );
    shell.write('read', '');
    await rollouts.waitFor(id, { state: 'halted', reason: like(/exit code 1/) });
  });

  it('serves the Consul keys of several projects, and passes other requests to an HTTPS upstream', async () => {
    const shared = await WatchFixture.forWorld(fixture.world);
    await shared.create('orders', { pool: 9, hidden: true });
    await shared.create('banner', 'open');
    const authority = aCertificateAuthority('Consul');
    shell.write('ca.pem', authority.ca);
    shell.write('shared-key', shared.project.apiKey);
    shell.write('agent.yaml', 'projects: [{apiKeyFile: key}, {apiKeyFile: shared-key}]');
    const { cert, key } = authority.issue('127.0.0.1');
    const upstream = await listen(createHttpsServer({ cert, key }, ({ url }, response) => response.end(url)));
    const url = await startAgent('--consul', '--config', 'agent.yaml', '--consul-upstream', `https://${upstream}`);

    expect(await read(`${url}/v1/health/service/db?passing`)).toBe('/v1/health/service/db?passing');
    expect(JSON.parse(await read(`${url}/v1/kv/orders/?keys`))).toEqual(['orders/pool']);
    const before = await fetch(`${url}/v1/kv/banner?raw`);
    expect(await before.text()).toBe('open');
    const held = read(`${url}/v1/kv/banner?raw&index=${before.headers.get('x-consul-index')}`);
    await shared.update('banner', 'closed');
    expect(await held).toBe('closed');
  });
});
