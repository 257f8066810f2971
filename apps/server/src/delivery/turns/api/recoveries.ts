import { Injectable } from '@nestjs/common';
import { restoreLastGood } from '../../../changes/changesets/commands/apply-changeset.command';
import { Deadline } from '../../../common/deadline';
import { commandName } from '../../../storage/consensus/command';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { configs } from '../../../content/configs/tables/configs.table';
import { activeRolloutOf, keysOf } from '../../../content/write-gate/rollout.rules';
import { rollouts } from '../../../content/write-gate/tables/rollouts.table';
import type { Change } from '../rule/turn.rules';

const restoreCommand = commandName(restoreLastGood.type, restoreLastGood.version);
const historyTimeoutMs = 2_000;
const maxCachedIndexes = 1_000;

/**
 * The log index is the same in the owner of a shared config and in its consumers. A rollback is an undo only if it
 * returns to the previous version, because an older one may no longer start. The expiry of a temporary change is stored
 * as an undo without an author, but is planned and needs no hurry. A restore of the last good values counts as an undo.
 */
const undoSql = `SELECT
  EXISTS (
    SELECT FROM changesets
    WHERE index = $1 AND created_by IS NOT NULL AND (reverts IS NOT NULL OR undoes_index IS NOT NULL)
  )
  OR EXISTS (SELECT FROM audit_records WHERE index = $1 AND (split_part(command, '@', 1) = 'secret.undo' OR command = $3))
  OR EXISTS (
    SELECT FROM config_revisions AS own JOIN config_revisions AS source
      ON source.project_id = coalesce(own.source_project_id, own.project_id) AND source.mod_index = own.mod_index
    WHERE own.project_id = $2 AND own.mod_index = $1 AND source.target_version = source.version - 2
  ) AS "isUndo"`;

/** Recognizes the changes that are meant to end a failure, and so must not take as long as ordinary restarts. */
@Injectable()
export class Recoveries {
  readonly #undos = new Map<string, Promise<boolean>>();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
  ) {}

  /** Returns the log indexes of the changes that are undos. */
  async findUndos(projectId: string, changes: readonly Change[]): Promise<ReadonlySet<number>> {
    const indexes = new Set(changes.filter(({ rollout }) => rollout === undefined).map(({ index }) => index));
    for (const index of indexes) if (!(await this.#isUndo(projectId, index))) indexes.delete(index);
    return indexes;
  }

  /** Returns whether this is the published value that a rollout's candidate has replaced for a while. */
  precedesCandidate(projectId: string, { key, index, rollout }: Change): boolean {
    const { state } = this.consensus;
    const ownerId = state.of(configs).get(projectId, key)?.sourceProjectId ?? projectId;
    const rows = [...state.of(rollouts).list('byProject', [ownerId])];
    return rollout === undefined && rows.some((row) => row.attempt > index && keysOf(row).includes(key));
  }

  /** Returns when the change was made, in milliseconds since the epoch, or 0 for a deletion, which has no stored time. */
  findMadeAt(projectId: string, { key, rollout }: Change): number {
    const { state } = this.consensus;
    const madeAt =
      rollout === undefined
        ? state.of(configs).get(projectId, key)?.updatedAt
        : activeRolloutOf(state, rollout)?.startedAt;
    return madeAt ? Date.parse(madeAt) : 0;
  }

  /** All instances of an app ask about the same change. Without the history, it counts as an ordinary one. */
  #isUndo(projectId: string, index: number): Promise<boolean> {
    const cacheKey = `${projectId} ${index}`;
    const cached = this.#undos.get(cacheKey);
    if (cached) return cached;
    if (this.#undos.size >= maxCachedIndexes) this.#undos.clear();
    const isUndo = this.#loadIsUndo(projectId, index).catch(() => {
      this.#undos.delete(cacheKey);
      return false;
    });
    this.#undos.set(cacheKey, isUndo);
    return isUndo;
  }

  async #loadIsUndo(projectId: string, index: number): Promise<boolean> {
    const [row] = await this.history.at(index, Deadline.after(historyTimeoutMs), (transaction) =>
      transaction.query<{ isUndo: boolean }[]>(undoSql, [index, projectId, restoreCommand]),
    );
    return row?.isUndo ?? false;
  }
}
