import { Injectable } from '@nestjs/common';
import { restoreLastGood } from '../../../changes/changesets/commands/apply-changeset.command';
import { Deadline } from '../../../common/deadline';
import { commandName } from '../../../storage/consensus/command';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { configs } from '../../../content/configs/tables/configs.table';
import { activeRolloutOf, keysOf } from '../../../content/write-gate/rollout.rules';
import { rollouts } from '../../../content/pending-changes/rollouts.table';
import type { ChangeOrigin } from '../rule/grant.rules';
import { type Change, isPublished } from '../rule/turn.rules';

type ChangeKind = ChangeOrigin['kind'];

interface StoredKind {
  readonly kind: ChangeKind;
  /** The log index of the version that the change has replaced, or 0 if that is unknown. */
  readonly replacedIndex: number;
}

interface KindRow {
  readonly isUndo: boolean;
  readonly isRestore: boolean;
  readonly replacedIndex: string | null;
}

const restoreCommand = commandName(restoreLastGood.type, restoreLastGood.version);
const historyTimeoutMs = 2_000;
const maxCachedChanges = 1_000;

/**
 * The log index is the same in the owner of a shared config and in its consumers. A rollback is an undo only if it
 * returns to the previous version, because an older one may no longer start. The expiry of a temporary change is stored
 * as an undo without an author, but is planned and needs no hurry.
 */
const kindSql = `SELECT
  EXISTS (
    SELECT FROM changesets
    WHERE index = $1 AND created_by IS NOT NULL AND (reverts IS NOT NULL OR undoes_index IS NOT NULL)
  )
  OR EXISTS (SELECT FROM audit_records WHERE index = $1 AND split_part(command, '@', 1) = 'secret.undo')
  OR EXISTS (
    SELECT FROM config_revisions AS own JOIN config_revisions AS source
      ON source.project_id = coalesce(own.source_project_id, own.project_id) AND source.mod_index = own.mod_index
    WHERE own.project_id = $2 AND own.mod_index = $1 AND source.target_version = source.version - 2
  ) AS "isUndo",
  EXISTS (SELECT FROM audit_records WHERE index = $1 AND command = $3) AS "isRestore",
  (
    SELECT mod_index FROM config_revisions WHERE project_id = $2 AND key = $4 AND mod_index < $1
    ORDER BY version DESC LIMIT 1
  ) AS "replacedIndex"`;

/** Recognizes the changes that are meant to end a failure, and so must not take as long as ordinary restarts. */
@Injectable()
export class Recoveries {
  readonly #kinds = new Map<string, Promise<StoredKind>>();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
  ) {}

  /**
   * Returns the published changes with their kinds. An undo is no recovery for a service that has never had the
   * undone version: it restarts only for other edits.
   */
  async findKinds(
    projectId: string,
    changes: readonly Change[],
    runningIndex = Infinity,
  ): Promise<readonly (Change & Pick<ChangeOrigin, 'kind'>)[]> {
    const classified = [];
    for (const change of changes.filter(isPublished)) {
      const { kind, replacedIndex } = await this.#findKind(projectId, change);
      classified.push({ ...change, kind: kind === 'undo' && runningIndex < replacedIndex ? 'edit' : kind });
    }
    return classified;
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
  #findKind(projectId: string, change: Change): Promise<StoredKind> {
    const cacheKey = `${projectId} ${change.index} ${change.key}`;
    const cached = this.#kinds.get(cacheKey);
    if (cached) return cached;
    if (this.#kinds.size >= maxCachedChanges) this.#kinds.clear();
    const kind = this.#loadKind(projectId, change).catch((): StoredKind => {
      this.#kinds.delete(cacheKey);
      return { kind: 'edit', replacedIndex: 0 };
    });
    this.#kinds.set(cacheKey, kind);
    return kind;
  }

  async #loadKind(projectId: string, { index, key }: Change): Promise<StoredKind> {
    const [row] = await this.history.at(index, Deadline.after(historyTimeoutMs), (transaction) =>
      transaction.query<KindRow[]>(kindSql, [index, projectId, restoreCommand, key]),
    );
    const replacedIndex = Number(row?.replacedIndex ?? 0);
    // A restore keeps the current secrets, and a rotation may be the cause. It is then only a possible fix, as an undo is.
    const usesSecrets = Boolean(this.consensus.state.of(configs).get(projectId, key)?.secrets);
    if (row?.isRestore) return { kind: usesSecrets ? 'undo' : 'known-good', replacedIndex };
    return { kind: row?.isUndo ? 'undo' : 'edit', replacedIndex };
  }
}
