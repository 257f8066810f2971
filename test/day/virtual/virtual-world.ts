// The product on a virtual clock: the nodes, the Node client and `cg agent` run their own code in one real process.
// With DAY_TRACE=1, the logs of all virtual processes go to stderr.
import { createErasableFirstAdmin } from '../../../apps/server/src/access/users/commands/create-first-admin.command';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { Random } from '../../sim/random';
import type { Action, Observation, OpenWorld, Outcome, Statements, World } from '../world';
import { interceptAgentSystem } from './app/agent-program';
import { interceptClientRequests } from './app/client-transport';
import { Fleet } from './app/fleet';
import type { Environment } from './app/instance';
import { VirtualCluster } from './cluster/virtual-cluster';
import { adminId } from './cluster/virtual-node';
import { LogFollower } from './log-follower';
import { Operator, Refusal } from './operator';
import { StatementReader } from './statement-reader';
import { createIntercept, interceptDates, interceptRuntime } from './system/node-runtime';
import { Replacements } from './system/replacements';
import { Scheduler } from './system/scheduler';

/** The instances start this long after the configs were created, when no window can open for those any more. */
const idleMs = 120_000;
/** The day begins when the instances have served for this long. */
const servingMs = 90_000;
/** The share of days with three nodes. The others have one, which takes less CPU time. */
const clusterShare = 0.25;

/** It replaces timers and other globals until it is closed, so only one world can be open at a time. */
export const openVirtualWorld: OpenWorld = async (plan) => {
  const scheduler = new Scheduler(new Random(plan.seed));
  const dayStartsAt = idleMs + plan.startMs + plan.coldMs + servingMs;
  if (process.env['DAY_TRACE'])
    scheduler.trace = ({ name }, message) =>
      process.stderr.write(`${((scheduler.now - dayStartsAt) / 1_000).toFixed(3)} ${name}: ${message}\n`);
  const cluster = new VirtualCluster(scheduler, scheduler.random.happens(clusterShare) ? 3 : 1);
  const replacements = new Replacements();
  const intercept = createIntercept(scheduler, replacements);
  interceptRuntime(scheduler, intercept);
  interceptDates(replacements);
  interceptClientRequests(cluster, intercept);
  interceptAgentSystem(intercept);
  try {
    const operator = new Operator(scheduler.spawn('operator'), cluster, plan);
    const project = await install(cluster, operator);
    const { apiKey } = project;
    const environment = {
      scheduler,
      plan,
      apiKey,
      nodeUrls: cluster.urls,
      dayStartsAt,
      requests: [],
      instanceEvents: [],
      incidentEndsAt: 0,
    };
    const world = new VirtualWorld(environment, cluster, operator, project.id, replacements);
    await world.begin();
    return world;
  } catch (error) {
    replacements.restore();
    throw error;
  }
};

async function install(cluster: VirtualCluster, operator: Operator) {
  const { scheduler } = operator.process;
  await scheduler.run(operator.process, () => operator.process.sleep(1_000));
  const node = cluster.runningNodes[0]!;
  const admin = { userId: adminId, email: 'admin@example.com', passwordHash: '' };
  await scheduler.run(node.process, () =>
    node.container.get(ConsensusService).executeAsSystem(createErasableFirstAdmin, admin),
  );
  return scheduler.run(operator.process, () => operator.createProject());
}

class VirtualWorld implements World {
  readonly #scheduler: Scheduler;
  readonly #fleet: Fleet;
  readonly #statements: StatementReader;
  readonly #follower: LogFollower;

  constructor(
    private readonly environment: Environment,
    private readonly cluster: VirtualCluster,
    private readonly operator: Operator,
    projectId: string,
    private readonly replacements: Replacements,
  ) {
    this.#scheduler = environment.scheduler;
    this.#fleet = new Fleet(environment);
    this.#statements = new StatementReader(projectId, this.#scheduler.wallClockMs - this.#now);
    this.#follower = new LogFollower(this.#statements);
    cluster.log.onApplied((applied) => this.#follower.record(applied, this.#now));
  }

  async begin(): Promise<void> {
    await this.advance(idleMs - this.#scheduler.now);
    this.#fleet.scaleOut(this.environment.plan.instanceCount);
    await this.advance(-this.#now);
    this.environment.requests.length = 0;
  }

  async now(): Promise<number> {
    return this.#now;
  }

  perform(action: Action): Promise<Outcome> {
    const { process } = this.operator;
    process.log(JSON.stringify(action));
    return this.#perform(action);
  }

  advance(ms: number): Promise<void> {
    const { process } = this.operator;
    return this.#scheduler.run(process, () => process.sleep(ms));
  }

  async observe(): Promise<Observation> {
    const statements = await this.#readStatements();
    const { requests, instanceEvents } = this.environment;
    const { publications, announcements } = this.#follower;
    return {
      at: this.#now,
      truth: {
        requests: requests.splice(0),
        instanceEvents: instanceEvents.splice(0),
        publications: publications.splice(0),
      },
      announcements: announcements.splice(0),
      ...(statements && { statements }),
    };
  }

  /** The app stops first, because the SDK keeps a client that is not closed, and with it the whole world, in memory. */
  async close(): Promise<void> {
    try {
      this.#fleet.stop();
      await this.advance(10_000);
    } finally {
      this.replacements.restore();
    }
  }

  get #now(): number {
    return this.#scheduler.now - this.environment.dayStartsAt;
  }

  /** The console's requests stay with one node while it runs, which may be the leader or not. */
  async #readStatements(): Promise<Statements | undefined> {
    if (this.cluster.log.leaderId === null) return undefined;
    const node = this.cluster.runningNodes[0]!;
    return this.#scheduler.run(node.process, () => this.#statements.read(node));
  }

  async #perform(action: Action): Promise<Outcome> {
    switch (action.kind) {
      case 'publish':
        return this.#operate(() => this.operator.publish(action));
      case 'undo':
        return this.#operate(() => this.operator.undo(action.index));
      case 'restore': {
        const { changes = [] } = (await this.#readStatements()) ?? {};
        const worse = changes.find(({ state }) => state === 'worse');
        return this.#operate(() => this.operator.restore(worse?.suspects ?? []));
      }
      case 'change-leader':
        return this.cluster.killLeader() ? {} : { refusal: 'A node is still down.' };
      default:
        this.#changeApp(action);
        return {};
    }
  }

  #operate(work: () => Promise<Outcome>): Promise<Outcome> {
    return this.#scheduler.run(this.operator.process, () =>
      work().catch((error: unknown) => {
        if (error instanceof Refusal) return { refusal: error.message };
        throw error;
      }),
    );
  }

  #changeApp(action: Exclude<Action, { kind: 'publish' | 'undo' | 'restore' | 'change-leader' }>): void {
    switch (action.kind) {
      case 'deploy':
        return this.#fleet.deploy();
      case 'scale-out':
        return this.#fleet.scaleOut(action.count);
      case 'scale-in':
        return this.#fleet.scaleIn(action.instances);
      case 'sicken':
        return this.#fleet.sicken(action);
      case 'incident':
        this.environment.incidentEndsAt = this.#scheduler.now + action.durationMs;
        return;
      case 'stop-app':
        return this.#fleet.stop();
      case 'start-app':
        return this.#fleet.start();
      case 'restart':
        return this.#fleet.restart(action.instances);
    }
  }
}
