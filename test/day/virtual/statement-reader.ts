import {
  ChangeHealthReader,
  type PublishedChange,
} from '../../../apps/server/src/safety/change-health/api/change-health-reader';
import { InstancesService } from '../../../apps/server/src/safety/instances/instances.service';
import { RolloutReader } from '../../../apps/server/src/safety/rollouts/api/rollout-reader';
import type { RolloutDto } from '../../../apps/server/src/safety/rollouts/api/rollouts.dto';
import { homeOf, toChangeStatement, toRolloutStatement } from '../statements';
import type { ChangeStatement, RolloutStatement, Statements } from '../world';
import type { VirtualNode } from './cluster/virtual-node';

/** A change that has no health by this age gets one only if it becomes a suspect. */
const maxUnwatchedAgeMs = 120_000;

/** Asks the providers behind the API what the product says about the project. */
export class StatementReader {
  readonly #changes: PublishedChange[] = [];
  /** The changes whose health may still change. */
  readonly #unsettledIndexes = new Set<number>();
  readonly #unsettledRolloutIds = new Set<string>();

  constructor(
    private readonly projectId: string,
    /** The wall clock at the day's time 0. */
    private readonly dayStartsAtMs: number,
  ) {}

  addChange(change: PublishedChange): void {
    this.#changes.push(change);
    this.#unsettledIndexes.add(change.index);
  }

  addRollout(id: string): void {
    this.#unsettledRolloutIds.add(id);
  }

  /** Call it in the node's process. */
  async read(node: VirtualNode): Promise<Statements> {
    const instances = node.container.get(InstancesService);
    const connections = (await instances.summarize([this.projectId])).connectionsOf(this.projectId);
    const home = homeOf(connections);
    const [restarts] = connections.restarts?.length ? ((await instances.list(this.projectId)).restarts ?? []) : [];
    return {
      home,
      instanceCount: connections.instanceCount,
      changes: await this.#readChanges(node),
      ...(restarts && { restarts }),
      rollouts: await this.#readRollouts(node),
    };
  }

  async #readChanges(node: VirtualNode): Promise<readonly ChangeStatement[]> {
    const reader = node.container.get(ChangeHealthReader);
    for (const { index } of reader.suspectsIn([this.projectId])) this.#unsettledIndexes.add(index);
    const changes = this.#changes.filter(({ index }) => this.#unsettledIndexes.has(index));
    if (changes.length === 0) return [];
    const healthByIndex = await reader.read(changes, node.createContext().deadline);
    const { wallClockMs } = node.process.scheduler;
    return changes.flatMap(({ index, createdAt }) => {
      const health = healthByIndex.get(index);
      const endsAtMs = health ? Date.parse(health.until) : Date.parse(createdAt) + maxUnwatchedAgeMs;
      const isOngoing = health?.state === 'worse' || health?.state === 'watching';
      if (endsAtMs < wallClockMs && !isOngoing) this.#unsettledIndexes.delete(index);
      return health ? toChangeStatement(index, health, this.dayStartsAtMs) : [];
    });
  }

  async #readRollouts(node: VirtualNode): Promise<readonly RolloutStatement[]> {
    const statements: RolloutStatement[] = [];
    for (const id of this.#unsettledRolloutIds) {
      const rollout = await node.container.get(RolloutReader).get(id, node.createContext());
      const isFinal = rollout.state === 'halted' && (rollout.recovery?.final ?? true);
      if (rollout.state === 'finished' || isFinal) this.#unsettledRolloutIds.delete(id);
      statements.push(toRolloutStatement(rollout, exitCodes[rollout.state]));
    }
    return statements;
  }
}

/** These are the exit codes of `followRollout` in `cg`. */
const exitCodes: Partial<Record<RolloutDto['state'], number>> = { finished: 0, halted: 1 };
