import {
  configuration,
  type Configuration,
  isVoter,
  memberId,
  type MemberId,
  membersOf,
  type Message,
  nodeOf,
} from '@config-guardian/raft';
import { Machine } from './machine';
import { Network } from './network';
import { World, type WorldOptions } from './world';

const SPARES = 2;

/** The machines and the network between them, with a global view of their state. */
export class Cluster {
  readonly world: World;
  readonly network: Network;
  readonly machines: readonly Machine[];
  private readonly byName: ReadonlyMap<string, Machine>;

  constructor(options: WorldOptions) {
    const names = Array.from({ length: options.nodes + SPARES }, (_, at) => `n${at + 1}`);
    const initialConfiguration = configuration(names.slice(0, options.nodes).map((name) => memberId(name, 'a')));
    const world = new World(options, initialConfiguration);
    this.world = world;
    this.network = new Network(world, (message) => this.deliver(message));
    this.machines = names.map((name, at) => {
      return new Machine(name, world, () => this.network, at < options.nodes ? initialConfiguration : null);
    });
    this.byName = new Map(this.machines.map((machine) => [machine.name, machine]));
  }

  /** The machine that still hosts this incarnation of the member. */
  machineOf(id: MemberId): Machine | undefined {
    const machine = this.byName.get(nodeOf(id));
    return machine?.id === id ? machine : undefined;
  }

  running(): Machine[] {
    return this.machines.filter((machine) => machine.member !== null);
  }

  /** The running leader with the highest term. */
  leader(): Machine | undefined {
    let leader: Machine | undefined;
    for (const machine of this.machines) {
      if (machine.member === null || machine.view.role !== 'leader') continue;
      if (leader === undefined || machine.view.term > leader.view.term) leader = machine;
    }
    return leader;
  }

  /**
   * The committed configuration, plus every configuration in any log (in memory or on disk) that may still be
   * committed.
   */
  possibleConfigurations(): Configuration[] {
    const { committed, entries } = this.world.checker;
    const configurations = [committed.configuration];
    for (const { view, member } of this.machines) {
      const { log } = view.durable;
      for (let index = Math.max(committed.lastIndex, log.base) + 1; index <= log.lastIndex; index++) {
        const entry = entries.find(index, log.termAt(index)!)?.configuration;
        if (entry != null) configurations.push(entry);
      }
      if (member === null) continue;
      for (const entry of view.configurations)
        if (entry.index > committed.lastIndex) configurations.push(entry.configuration);
    }
    return configurations;
  }

  /** Voters in any possible configuration that are permanently lost. */
  lostVoters(): MemberId[] {
    const voters = this.possibleConfigurations().flatMap(({ voters: ids, outgoing }) => [...ids, ...outgoing]);
    return voters.filter((id) => this.machineOf(id)?.damaged ?? true);
  }

  /**
   * Whether the cluster can survive losing this disk permanently. Raft only tolerates losing a minority, so every
   * committed entry must be on a majority of the other disks, and no voter may already be lost.
   */
  canLose(machine: Machine): boolean {
    const { checker } = this.world;
    const configuration = this.onlyConfiguration(machine);
    if (configuration === null || configuration.outgoing.length > 0) return false;
    if (this.lostVoters().length > 0 || machine.damaged) return false;
    if (!isVoter(configuration, machine.id)) return true;
    return checker.isDurableOnQuorum(configuration, checker.committed.lastIndex, machine.id);
  }

  /** Whether a former member is definitely out of the cluster, so that its machine can be reused for a new member. */
  isSpare(machine: Machine): boolean {
    const configuration = this.onlyConfiguration(machine);
    if (configuration === null || membersOf(configuration).includes(machine.id)) return false;
    return machine.view.log.lastIndex > 0 && machine.member !== null && !machine.damaged;
  }

  /**
   * The only possible configuration, or null if another may still be committed. The disk of a machine that is down may
   * have unacknowledged entries, including a configuration that no other member knows of and that depends on `machine`.
   */
  private onlyConfiguration(machine: Machine): Configuration | null {
    if (this.machines.some((other) => other !== machine && other.member === null)) return null;
    const possible = this.possibleConfigurations();
    return possible.length === 1 ? possible[0]! : null;
  }

  private deliver(message: Message): void {
    this.byName.get(nodeOf(message.to))!.deliver(message);
  }
}
