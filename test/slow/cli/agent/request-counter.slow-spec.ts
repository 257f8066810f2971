// test/nightly/request-counter has the other servers and runtimes, and compares services with and without a counter.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { CommandLine } from '../../../support/cli/command-line';
import { countedApps, requestPath } from '../../../support/cli/counted-service';
import { killProcessesIn, Supervisor } from '../../../support/cli/supervision';
import { eventually } from '../../../support/common/eventually';
import { freePort } from '../../../support/common/free-port';
import { WatchFixture } from '../../../support/delivery/watch-fixture';
import { sharedWorld } from '../../../support/runner/shared-node';
import { itUnless } from '../../../support/runner/skip-reasons';

const gunicorn = '/opt/config-guardian-tests/python/bin/gunicorn';
const withoutGunicorn = existsSync(gunicorn) ? undefined : 'gunicorn is missing (run .ci/install deploy)';

const shells: CommandLine[] = [];

afterEach(() => {
  for (const shell of shells.splice(0)) {
    killProcessesIn(shell);
    shell.remove();
  }
});

async function startAgent(commandFor: (port: number) => readonly string[]) {
  const world = await sharedWorld();
  const fixture = await WatchFixture.forWorld(world);
  const port = await freePort();
  // The config's own search path must not displace the counter.
  await fixture.create('env', { MODE: 'good', PORT: port, PYTHONPATH: countedApps, PYTHONDONTWRITEBYTECODE: 1 });
  const shell = CommandLine.in(world, fixture.project);
  shells.push(shell);
  shell.write('key', fixture.project.apiKey);
  shell.write('package.json', JSON.stringify({ scripts: { start: `node '${join(countedApps, 'server.cjs')}'` } }));
  shell.write('.npmrc', 'update-notifier=false');
  const identity = ['--api-key-file', 'key', '--app', 'shop', '--keys', 'env', '--allow-env', 'PYTHONPATH'];
  const options = ['--restart', '--count-requests', '--health', `http://127.0.0.1:${port}/health`];
  const agent = Supervisor.start(shell, ['agent', ...identity, ...options, '--', ...commandFor(port)]);
  const isCounted = async (): Promise<boolean> => {
    const preview = world.asAdmin('post', `/v1/projects/${fixture.project.id}/rollout-previews`);
    const { body } = await preview.send({ keys: ['env'], unstaged: true }).expect(200);
    return body.countsWork === true;
  };
  const hasBeenHealthy = async (): Promise<boolean> => {
    const { body } = await world.asAdmin('get', fixture.path('instances')).expect(200);
    return body.items[0]?.appliedIndex > 0;
  };
  return { shell, port, agent, isCounted, hasBeenHealthy };
}

async function expectHalt(commandFor: (port: number) => readonly string[]): Promise<void> {
  const { shell, port, agent, isCounted, hasBeenHealthy } = await startAgent(commandFor);
  await agent.waitForOutput('Counting the requests of the service.');
  // The counter appears before the service listens, and an instance can take part only once it has been healthy.
  await eventually('the service has been healthy', hasBeenHealthy);
  await eventually('its requests are counted', isCounted);
  let hasEnded = false;
  const rollout = shell.cg('set', 'env#/MODE', 'broken', '--stages', '100%/60s').finally(() => (hasEnded = true));
  while (!hasEnded) await Promise.all([requestPath(port, '/work'), wait(20)]);

  expect(await rollout).toMatchObject({
    code: 1,
    err: expect.stringMatching(/responses.*fail|fail.*(responses|requests)/),
  });
  expect((await rollout).err).not.toContain('cannot halt this rollout');
  await eventually('the old value is back', async () => (await requestPath(port, '/work'))?.startsWith('200'));
  expect(agent.err).not.toContain('--count-requests:');
  await agent.stop();
}

// Both run together, because each mostly waits for the end of the agent's warm-up.
itUnless(withoutGunicorn, 'halts a change that fails the requests of an unchanged Node or Python service', async () => {
  await Promise.all([
    expectHalt(() => ['npm', 'start']),
    expectHalt((port) => [gunicorn, '--bind', `127.0.0.1:${port}`, '--workers', '2', 'shop:wsgi']),
  ]);
});

it('warns if a healthy service has no counter', async () => {
  const { agent } = await startAgent(() => ['env', '-u', 'NODE_OPTIONS', 'node', join(countedApps, 'server.cjs')]);
  await agent.waitForOutput('no counter has appeared in the service');
  await agent.stop();
});
