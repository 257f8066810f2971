import type { ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { InstancesDto } from '../../../apps/server/src/safety/instances/instances.dto';
import { eventually } from '../common/eventually';
import type { WatchFixture } from '../delivery/watch-fixture';
import type { World } from '../node/world';
import { CommandLine, type CommandOutput, waitForExit } from './command-line';

/** A running `cg agent`. */
interface Agent {
  readonly child: ChildProcess;
  readonly exited: Promise<CommandOutput>;
  readonly log: () => string;
}

/** The agents of the app `shop`, which share a working directory. */
export class ShopAgents {
  readonly shell: CommandLine;
  readonly #agents: Agent[] = [];

  constructor(
    private readonly world: World,
    private readonly fixture: WatchFixture,
  ) {
    this.shell = new CommandLine({
      CG_URL: world.url,
      CG_AGENT_API_KEY_FILE: 'key',
      CG_AGENT_APP: 'shop',
      CG_AGENT_SPREAD: '0s',
    });
    this.shell.write('key', `${fixture.project.apiKey}\n`);
  }

  start(...args: readonly string[]): Agent {
    return this.startWith({}, ...args);
  }

  startWith(variables: Readonly<Record<string, string>>, ...args: readonly string[]): Agent {
    const child = this.shell.start(['agent', ...args], variables, true);
    let log = '';
    child.stderr?.on('data', (text: Buffer) => (log += text.toString()));
    const agent = { child, exited: waitForExit(child), log: () => log };
    this.#agents.push(agent);
    return agent;
  }

  /** Fails as soon as the latest agent exits. */
  async waitForFile(path: string, text: string): Promise<void> {
    await eventually(`${path} has ${text}`, (seen) => {
      const { child, log } = this.#agents.at(-1) as Agent;
      if (child.exitCode !== null) throw new Error(`The agent has exited: ${log()}`);
      return existsSync(join(this.shell.folder, path)) && seen(this.shell.read(path)) === text;
    });
  }

  /** The highest index that any agent has reported. A killed agent stays listed for another minute. */
  async appliedIndex(): Promise<number | undefined> {
    const { body } = await this.world.asAdmin('get', this.fixture.path('instances')).expect(200);
    const listed = (body as InstancesDto).items.filter(({ app }) => app === 'shop');
    return listed.map((agent) => agent.appliedIndex).sort((a, b) => b - a)[0];
  }

  async close(): Promise<void> {
    for (const { child } of this.#agents) child.kill('SIGKILL');
    await Promise.all(this.#agents.map(({ exited }) => exited));
    this.shell.remove();
  }
}
