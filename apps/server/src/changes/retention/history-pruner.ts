// Prunes the contents of old versions. A version is due if it is not among the newest `policy.versions`, was replaced
// at least `policy.days` ago (the cutoff), and nothing depends on it. The leader starts a pass over all keys every five
// minutes and whenever a policy is set, and proposes one command for each batch of consecutive due versions.
// Progress is in the replicated state, so a new leader simply starts a new pass.
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { setImmediate } from 'node:timers/promises';
import type { ConfigName } from '../../common/config-name';
import { Deadline } from '../../common/deadline';
import { configs, configTombstones } from '../../content/configs/tables/configs.table';
import { removedRangesOf, type VersionRange } from '../../content/configs/removed-versions.rules';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import { type LeaderTask, LeaderTasks } from '../../storage/consensus/leader-tasks';
import { encodeKey } from '../../storage/consensus/state/table-definition';
import { lastPrunableVersion, pruneVersions, type PruneVersions } from './commands/prune-versions.command';
import { activeRequestsOf, dependenciesInState, type Dependency } from './retention.rules';
import { retentionPolicies } from './retention.table';
import { searchDependencies } from './version-dependencies';
import { firstGap, toRanges } from './version-ranges';

const passIntervalMs = 5 * 60_000;
const retryDelayMs = 10_000;
/** Limits one call of `perform`, which blocks the leader's other tasks. The next call continues the pass. */
const maxRunMs = 200;
const queryTimeoutMs = 5_000;
const dayMs = 24 * 60 * 60_000;
const keysPerStep = 200;
/** The limits of one command. They keep its database transaction short, because history reads wait for it. */
const maxVersions = 100;
const maxBytes = 256 * 1024;
const maxItems = 100;

/** Selects the keys whose version was replaced by the cutoff. $1 project, $2 keys, $3 their versions, $4 cutoff. */
const dueKeysSql = `SELECT candidate.key FROM unnest($2::text[], $3::integer[]) AS candidate(key, version)
  WHERE (SELECT created_at FROM config_revisions
    WHERE project_id = $1 AND key = candidate.key AND version = candidate.version + 1) <= $4`;

/** Ends a batch at the cutoff or at `maxBytes`. $1 project, $2 key, $3 and $4 first and last version, $5 cutoff. */
const batchEndSql = `SELECT max(version) AS last FROM (
    SELECT version, lead(created_at) OVER ordered AS replaced_at,
      sum(octet_length(content)) OVER (ordered ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS bytes_before
    FROM config_revisions WHERE project_id = $1 AND key = $2 AND version BETWEEN $3 AND $4::integer + 1
    WINDOW ordered AS (ORDER BY version)
  ) AS revision WHERE replaced_at <= $5 AND coalesce(bytes_before, 0) < ${maxBytes}`;

/**
 * Selects the change request items to prune with a batch. $1 project, $2 key, $3 last pruned version, $4 log index,
 * $5 items in use. The redundant `left` conditions and the order let PostgreSQL use the index `request_items_unpruned`.
 */
const itemsSql = `SELECT index FROM request_items
  WHERE left(project_id, 100) = left($1, 100) AND left(key, 200) = left($2, 200)
    AND project_id = $1 AND key = $2 AND expected_version <= $3 AND content_removed IS NULL
    AND index <= $4 AND index <> ALL ($5) ORDER BY expected_version LIMIT ${maxItems}`;

@Injectable()
export class HistoryPruner implements LeaderTask, OnModuleInit {
  readonly name = 'prune history';
  #pass: AsyncGenerator<void, void> | undefined;
  #nextPassAtMs = -Infinity;
  #lastPassIndex = 0;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly tasks: LeaderTasks,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
  }

  async perform(): Promise<void> {
    if (!this.#pass) {
      const { state, now, appliedIndex } = this.consensus;
      const [changedPolicy] = state.of(retentionPolicies).changedAfter(this.#lastPassIndex);
      if (!changedPolicy && now < this.#nextPassAtMs) return;
      this.#nextPassAtMs = now + passIntervalMs;
      this.#lastPassIndex = appliedIndex;
      this.#pass = this.#steps();
    }
    try {
      for (const run = Deadline.after(maxRunMs); this.#pass && !run.isExpired;)
        if ((await this.#pass.next()).done) this.#pass = undefined;
    } catch (error) {
      this.#pass = undefined;
      this.#nextPassAtMs = this.consensus.now + retryDelayMs;
      throw error;
    }
  }

  /** Runs one whole pass without pauses. It is safe to do so alongside the background pass. */
  async prune(): Promise<void> {
    for (const pass = this.#steps(); !(await pass.next()).done;);
  }

  /** Runs one pass over all projects. Each `yield` is a point at which `perform` may pause it. */
  async *#steps(): AsyncGenerator<void, void> {
    for (const { projectId } of [...this.consensus.state.of(retentionPolicies).all()])
      for (const table of ['current', 'deleted'] as const) yield* this.#pruneTable(table, projectId);
  }

  async *#pruneTable(table: 'current' | 'deleted', projectId: string): AsyncGenerator<void, void> {
    let keys = this.#nextKeys(table, projectId);
    while (keys.length > 0) {
      for (const key of await this.#findDueKeys(projectId, keys)) {
        while (await this.#pruneBatch({ projectId, key })) yield;
        yield;
      }
      await setImmediate();
      yield;
      keys = this.#nextKeys(table, projectId, keys.at(-1));
    }
  }

  #nextKeys(table: 'current' | 'deleted', projectId: string, lastKey?: string): readonly string[] {
    const { state } = this.consensus;
    const rows = table === 'current' ? state.of(configs) : state.of(configTombstones);
    const after = lastKey === undefined ? undefined : encodeKey([projectId, lastKey]);
    const keys: string[] = [];
    for (const { key } of rows.list('byProject', [projectId], { after })) if (keys.push(key) === keysPerStep) break;
    return keys;
  }

  /** Returns the keys that have a version to prune. The state rules out most keys, and one query checks the rest. */
  async #findDueKeys(projectId: string, keys: readonly string[]): Promise<readonly string[]> {
    const { state, now, appliedIndex } = this.consensus;
    const policy = state.of(retentionPolicies).get(projectId);
    if (!policy) return [];
    const at = new Date(now).toISOString();
    const candidates = keys.flatMap((key) => {
      const config = { projectId, key };
      const lastPrunable = lastPrunableVersion(state, config, policy.versions);
      const removed = removedRangesOf(state, config);
      if (isRemovedUpTo(removed, lastPrunable)) return [];
      const range = firstPrunableRange(removed, dependenciesInState(state, config, at), lastPrunable);
      return range ? { key, version: range[0] } : [];
    });
    if (candidates.length === 0) return [];
    const columns = [candidates.map(({ key }) => key), candidates.map(({ version }) => version)];
    const rows = await this.history.at(appliedIndex, Deadline.after(queryTimeoutMs), (transaction) =>
      transaction.query<{ key: string }[]>(dueKeysSql, [projectId, ...columns, new Date(now - policy.days * dayMs)]),
    );
    return rows.map(({ key }) => key);
  }

  /** Returns whether it pruned anything. `history.at` waits for the previous batch, which paces the pass. */
  async #pruneBatch(config: ConfigName): Promise<boolean> {
    const batch = await this.#findBatch(config);
    return batch !== undefined && (await this.consensus.executeAsSystem(pruneVersions, batch)).result.isPruned;
  }

  async #findBatch(config: ConfigName): Promise<PruneVersions | undefined> {
    const { projectId, key } = config;
    const { state, now, appliedIndex: checkedIndex } = this.consensus;
    const policy = state.of(retentionPolicies).get(projectId);
    if (!policy) return undefined;
    const lastPrunable = lastPrunableVersion(state, config, policy.versions);
    const removed = removedRangesOf(state, config);
    if (isRemovedUpTo(removed, lastPrunable)) return undefined;
    const findDependencies = searchDependencies(state, config, new Date(now).toISOString());
    const itemsInUse = activeRequestsOf(state, projectId).map(({ contentIndex }) => contentIndex);
    return this.history.at(checkedIndex, Deadline.after(queryTimeoutMs), async (transaction) => {
      const query = <Row>(sql: string, ...values: readonly unknown[]) =>
        transaction.query<Row[]>(sql, [projectId, key, ...values]);
      const range = firstPrunableRange(removed, await findDependencies(transaction), lastPrunable);
      if (!range) return undefined;
      const [first, rangeEnd] = range;
      const maxLast = Math.min(rangeEnd, first + maxVersions - 1);
      const cutoff = new Date(now - policy.days * dayMs);
      const [end] = await query<{ last: number | null }>(batchEndSql, first, maxLast, cutoff);
      if (!end?.last) return undefined;
      const items = await query<{ index: string }>(itemsSql, end.last, checkedIndex, itemsInUse);
      const itemIndexes = items.map(({ index }) => Number(index));
      return { projectId, key, range: [first, end.last], itemIndexes, checkedIndex };
    });
  }
}

const isRemovedUpTo = (removed: readonly VersionRange[], limit: number): boolean => !firstGap(removed, limit);

const firstPrunableRange = (
  removed: readonly VersionRange[],
  dependencies: readonly Dependency[],
  limit: number,
): VersionRange | undefined => firstGap([...removed, ...toRanges(dependencies.map(({ version }) => version))], limit);
