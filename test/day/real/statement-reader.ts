import type { InstancesDto } from '../../../apps/server/src/safety/instances/instances.dto';
import type { RolloutDto } from '../../../apps/server/src/safety/rollouts/api/rollouts.dto';
import type { ActivityDto, PageOfActivityDto } from '../../../apps/server/src/views/activity/activity.dto';
import type { OverviewDto } from '../../../apps/server/src/views/overview/overview.dto';
import { isAmbiguous, isRetryable, replyText } from '../../cluster/clients/request';
import type { ClusterOfProcesses } from '../../cluster/processes/cluster-of-processes';
import { homeOf, toChangeStatement, toRolloutStatement } from '../statements';
import type { ConfigValue, Publication, RolloutStatement, Statements } from '../world';
import type { Operator } from './operator';
import type { TruthLog } from './truth-log';

export interface Reading {
  readonly statements?: Statements;
  /** The changes since the previous reading. */
  readonly publications: readonly Publication[];
}

class NoNodeResponds extends Error {}

/** Reads everything that the product says about the project, through the API that the console uses. */
export class StatementReader {
  readonly #publishedValues = new Map<string, ConfigValue>();
  readonly #publications: Publication[] = [];
  /** The rollouts about which the product has said its last word. */
  readonly #settledRollouts = new Set<string>();

  constructor(
    private readonly cluster: ClusterOfProcesses,
    private readonly projectId: string,
    private readonly operator: Operator,
    private readonly truth: TruthLog,
    /** The log index of the last change that is part of the truth. */
    private publishedIndex: number,
  ) {}

  async read(): Promise<Reading> {
    const statements = await this.#readStatements().catch((error: unknown) => {
      if (error instanceof NoNodeResponds) return undefined;
      throw error;
    });
    for (const { id, state, recovery, exitCode } of statements?.rollouts ?? [])
      if (exitCode !== undefined && (state === 'finished' || recovery?.final)) this.#settledRollouts.add(id);
    return { statements, publications: this.#publications.splice(0) };
  }

  async #readStatements(): Promise<Statements> {
    const { projectId } = this;
    const rolloutIds = this.operator.rolloutIds.filter((id) => !this.#settledRollouts.has(id));
    // The activity comes last, so that it has the change of each rollout that is reported as finished.
    const rollouts = await Promise.all(rolloutIds.map((id) => this.#readRollout(id)));
    const [overview, instances, activity] = await Promise.all([
      this.#get<OverviewDto>('/v1/overview'),
      this.#get<InstancesDto>(`/v1/projects/${projectId}/instances`),
      this.#get<PageOfActivityDto>(`/v1/activity?projectId=${projectId}&limit=200`),
    ]);
    const oldestFirst = activity.items.toReversed();
    for (const change of oldestFirst) if (change.index > this.publishedIndex) await this.#addPublication(change);

    const { connections } = overview.items[0]!.environments[0]!;
    const [restarts] = instances.restarts ?? [];
    return {
      home: homeOf(connections),
      instanceCount: connections.instanceCount,
      changes: oldestFirst.flatMap(({ index, health }) =>
        health ? toChangeStatement(index, health, this.truth.beganAt) : [],
      ),
      restarts,
      rollouts,
    };
  }

  async #addPublication({ index, at, items, isRollout, changeRequestId }: ActivityDto): Promise<void> {
    for (const { key, version } of items) {
      const path = `/v1/projects/${this.projectId}/configs/${key}/revisions/${version}`;
      this.#publishedValues.set(key, (await this.#get<{ readonly content: ConfigValue }>(path)).content);
    }
    this.publishedIndex = index;
    this.#publications.push({
      at: Date.parse(at) - this.truth.beganAt,
      index,
      edits: [...this.#publishedValues.values()].flatMap((value) => Object.keys(value)),
      ...(isRollout && changeRequestId !== null && { rollout: changeRequestId }),
    });
  }

  async #readRollout(id: string): Promise<RolloutStatement> {
    // An exit code that is read first cannot be newer than the state.
    const exitCode = this.operator.exitCodeOf(id);
    return toRolloutStatement(await this.#get<RolloutDto>(`/v1/rollouts/${id}`), exitCode);
  }

  /** Asks each node once, because waiting for an election would hide how long the product says nothing. */
  async #get<Body>(path: string): Promise<Body> {
    const longestRunningFirst = this.cluster.running.toSorted((a, b) => b.uptimeMs - a.uptimeMs);
    for (const { url } of longestRunningFirst) {
      const reply = await this.cluster.admin.send(url, 'GET', path);
      if (reply.type === 'response' && reply.status === 200) return reply.body as Body;
      if (!isRetryable(reply) && !isAmbiguous(reply)) throw new Error(`GET ${path}: ${replyText(reply)}`);
    }
    throw new NoNodeResponds();
  }
}
