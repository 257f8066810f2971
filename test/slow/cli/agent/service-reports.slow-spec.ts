import type { Load } from '../../../../apps/server/src/safety/instances/loads.rules';
import { ProcessRegistry } from '../../../../apps/server/src/safety/instances/process-registry';
import { CommandLine } from '../../../support/cli/command-line';
import { killProcessesIn, Supervisor } from '../../../support/cli/supervision';
import { eventually } from '../../../support/common/eventually';
import { WatchFixture } from '../../../support/delivery/watch-fixture';
import { sharedWorld } from '../../../support/runner/shared-node';

let registry: ProcessRegistry;
let first: WatchFixture;
let second: WatchFixture;
let shell: CommandLine;

beforeAll(async () => {
  const world = await sharedWorld();
  registry = world.app.get(ProcessRegistry);
  first = await WatchFixture.forWorld(world);
  second = await WatchFixture.forWorld(world);
  shell = new CommandLine({ CG_URL: world.url, CG_AGENT_APP: 'shop' });
  shell.write('first.key', first.project.apiKey);
  shell.write('second.key', second.project.apiKey);
});
afterAll(() => {
  killProcessesIn(shell);
  shell.remove();
});

const loadsIn = ({ project }: WatchFixture): readonly Load[] => registry.list(project.id)[0]?.loads ?? [];

it('tells each project which values the service runs, and which ends the agent has ordered', async () => {
  await first.create('env', { VALUE: 'first' });
  await second.create('mail', { HOST: 'old' });
  const projects = [
    { apiKeyFile: 'first.key', keys: ['env'] },
    { apiKeyFile: 'second.key', keys: ['mail'] },
  ];
  shell.write('agent.json', JSON.stringify({ projects, restart: true, maxUnavailable: 'off' }));
  const service = ['sh', '-c', 'echo "$VALUE $HOST"; exec sleep 600'];
  const agent = Supervisor.start(shell, ['agent', '--config', 'agent.json', '--', ...service]);
  await agent.waitForOutput('first old');

  const { modIndex } = await second.update('mail', { HOST: 'new' });
  await eventually('the node knows the restart', () => loadsIn(first).length === 2 && loadsIn(second).length === 2);
  const [before, after] = loadsIn(second);
  expect(before?.index).toBeGreaterThan(0);
  expect(before?.index).toBeLessThan(modIndex);
  expect(before?.stoppedAt).toBeLessThanOrEqual(after?.at ?? 0);
  expect(after?.index).toBeGreaterThanOrEqual(modIndex);
  expect(after?.stoppedAt).toBeUndefined();

  await agent.stop();
  expect([first, second].map((project) => loadsIn(project)[1]?.stoppedAt)).toEqual([
    expect.any(Number),
    expect.any(Number),
  ]);
});
