import type { InstancesDto } from '../../../../apps/server/src/delivery/instances/instances.dto';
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

const listRestarts = async (): Promise<InstancesDto['restarts']> =>
  ((await fixture.world.asAdmin('get', fixture.path('instances')).expect(200)).body as InstancesDto).restarts;

it('with only --restart, a change that breaks the start reaches one of four instances', async () => {
  await fixture.create('env', { VALUE: 'first' });
  const program = 'echo "$VALUE"; [ "$VALUE" = broken ] && sleep 1 && exit 7; exec sleep 600';
  const startAgent = (): Supervisor =>
    Supervisor.start(shell, ['agent', '--keys', 'env', '--restart', '--', 'sh', '-c', program]);
  const agents = Array.from({ length: 4 }, startAgent);
  for (const agent of agents) await agent.waitForOutput('first');

  await fixture.update('env', { VALUE: 'broken' });
  expect(await Promise.race(agents.map(({ exited }) => exited))).toBe(7);
  const others = agents.filter(({ child }) => child.exitCode === null);
  for (const agent of others) await agent.waitForOutput('Restarts have stopped');
  expect(others.map(({ out }) => out)).toEqual(['first\n', 'first\n', 'first\n']);

  // Without --health, the first turn for the fix ends once its service has stayed up.
  await fixture.update('env', { VALUE: 'fixed' });
  const countFixed = (): number => others.filter(({ out }) => out.includes('fixed')).length;
  await eventually('one instance has the fix', () => countFixed() === 1);
  await eventually('two instances wait', async (seen) => seen(await listRestarts())?.[0]?.waitingCount === 2);
  await eventually('the next instance has the fix', () => countFixed() > 1);
});
