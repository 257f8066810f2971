import { setTimeout as wait } from 'node:timers/promises';
import { CommandLine } from '../../../support/cli/command-line';
import { killProcessesIn, Supervisor } from '../../../support/cli/supervision';
import { eventually } from '../../../support/common/eventually';
import { WatchFixture } from '../../../support/delivery/watch-fixture';
import { sharedWorld } from '../../../support/runner/shared-node';

let fixture: WatchFixture;
let shell: CommandLine;

beforeAll(async () => {
  const world = await sharedWorld();
  fixture = await WatchFixture.forWorld(world);
  shell = new CommandLine({ CG_URL: world.url, CG_AGENT_API_KEY_FILE: 'key', CG_AGENT_APP: 'shop' });
  shell.write('key', fixture.project.apiKey);
});
afterAll(() => {
  killProcessesIn(shell);
  shell.remove();
});

it('with only --restart, a change that breaks the start reaches one of four instances', async () => {
  await fixture.create('env', { VALUE: 'first' });
  const program = 'echo "$VALUE"; [ "$VALUE" = broken ] && sleep 1 && exit 7; exec sleep 600';
  const startAgent = (): Supervisor =>
    Supervisor.start(shell, ['agent', '--keys', 'env', '--restart', '--', 'sh', '-c', program]);
  const agents = Array.from({ length: 4 }, startAgent);
  for (const agent of agents) await agent.waitForOutput('first');
  // The agents share their default name, and the node dates a start too late by the delay of its report. An agent that
  // started just before the first turn would therefore count as the holder's replacement, and inherit the turn.
  await wait(5_000);

  await fixture.update('env', { VALUE: 'broken' });
  expect(await Promise.race(agents.map(({ exited }) => exited))).toBe(7);
  const others = agents.filter(({ child }) => child.exitCode === null);
  for (const agent of others) await agent.waitForOutput('Restarts have stopped');
  expect(others.map(({ out }) => out)).toEqual(['first\n', 'first\n', 'first\n']);

  // Without --health, the first turn for the fix ends once its service has stayed up for 10 s.
  const publishedAt = performance.now();
  await fixture.update('env', { VALUE: 'fixed' });
  await eventually('two instances have the fix', () => others.filter(({ out }) => out.includes('fixed')).length > 1);
  expect(performance.now() - publishedAt).toBeGreaterThan(10_000);
});
