import { Inject, Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { isUnchangedSince } from '../../changesets/changeset.rules';
import { contentJobs } from '../../changesets/content-jobs';
import type { PatchInput } from '../../changesets/patches/patch-content';
import { maxPublishDelayMs } from '../../changesets/publication.rules';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import { configs } from '../../../content/configs/tables/configs.table';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { activeRolloutOf } from '../../../content/write-gate/rollout.rules';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import type { RequestItemEntity } from '../../../content/pending-changes/request-item.entity';

const deletionSql = `SELECT 1 FROM config_revisions
  WHERE project_id = $1 AND key = $2 AND mod_index > $3 AND operation = 'delete' LIMIT 1`;

/** Selects one emergency write to a config. $1: project, $2: key, $3: after this log index, $4: writes to skip. */
const emergencyWritesSql = `SELECT previous.content AS before, revision.content AS after, emergency.paths
  FROM emergency_writes AS emergency
  LEFT JOIN config_revisions AS revision ON revision.project_id = $1 AND revision.key = $2 AND revision.mod_index = emergency.index
  LEFT JOIN config_revisions AS previous ON previous.project_id = $1 AND previous.key = $2 AND previous.version = revision.version - 1
  WHERE emergency.project_id = $1 AND emergency.key = $2 AND emergency.index > $3
  ORDER BY emergency.index LIMIT 1 OFFSET $4`;

interface EmergencyWrite {
  /** Both contents are null if the write created no version, because it set values that the config already had. */
  readonly before: string | null;
  readonly after: string | null;
  /** A JSON list of the paths that the write set, even to the same value. */
  readonly paths: string;
}

export interface OutdatedReason {
  readonly message: string;
  /** Set if the item's patch no longer applies, so that rebasing cannot help. */
  readonly isConflict?: true;
}

const updateHint = 'Update it before publishing.';

/**
 * Decides whether an item (one config's change in a change request) is outdated. That depends on the kind of item:
 * - Whole content is outdated by any change to its config.
 * - A patch is outdated if its config was deleted or has another schema, or if the values at its paths differ from
 *   the recorded ones (its guards). A patch of `/timeout` survives a change to `/retries`.
 * - A scheduled patch may overwrite changed values, but only near its time, and never those of an emergency change.
 */
@Injectable()
export class OutdatedItems {
  constructor(
    private readonly consensus: ConsensusService,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxDepth'>,
  ) {}

  async findReason(
    transaction: EntityManager,
    changeRequest: ChangeRequestEntity,
    item: RequestItemEntity,
  ): Promise<OutdatedReason | undefined> {
    const { state, now } = this.consensus;
    const { projectId, key, patch, guards } = item;
    // The item was checked when the rollout started, and any write since then would have halted it.
    if (activeRolloutOf(state, changeRequest.id)) return undefined;
    const isUnchanged = isUnchangedSince(state, item, item.expectedVersion);
    const isWholeContent = !patch || !guards;
    if (isWholeContent && isUnchanged) return undefined;
    if (isWholeContent) return { message: `A config has changed since this change request was written. ${updateHint}` };
    if (hasMissedSchedule(changeRequest, now))
      return { message: 'Its scheduled time passed more than 15 minutes ago. It needs a new time and a new approval.' };
    // A scheduled patch is checked even if the config is unchanged, because an emergency write may create no version.
    if (isUnchanged && changeRequest.publishAt === null) return undefined;
    const reason = await this.findInvalidatingWrite(transaction, changeRequest, item);
    if (reason) return reason;
    const current = state.of(configs).get(projectId, key);
    if (!current || isUnchanged) return undefined;
    const options = { maxDepth: this.settings.maxDepth, guards: guardsOf(item, changeRequest) };
    const result = await contentJobs.patchContent({ content: current.content, patch, ...options });
    if (!('error' in result)) return undefined;
    const message = `${key}: ${result.error.message}. Edit the change request to resolve the conflict.`;
    return { message, isConflict: true };
  }

  /** Finds a write that guards miss: a deletion, a switch of schema, or an emergency write to a scheduled path. */
  async findInvalidatingWrite(
    transaction: EntityManager,
    { publishAt }: ChangeRequestEntity,
    { index, projectId, key, schemaId, patch, guards }: RequestItemEntity,
  ): Promise<OutdatedReason | undefined> {
    if (!patch) return undefined;
    const current = this.consensus.state.of(configs).get(projectId, key);
    if (!current || (await transaction.query<unknown[]>(deletionSql, [projectId, key, index])).length > 0)
      return { message: `${key} was deleted after this change request was written. ${updateHint}` };
    if (current.schemaId !== schemaId) return { message: `${key} has another schema now. ${updateHint}` };
    if (publishAt === null) return undefined;
    // Load one write at a time, because the contents can be large.
    for (let offset = 0; ; offset++) {
      const [write] = await transaction.query<EmergencyWrite[]>(emergencyWritesSql, [projectId, key, index, offset]);
      if (!write) return undefined;
      const [path] = await contentJobs.findOverlaps({
        before: write.before ?? 'null',
        after: write.after ?? 'null',
        namedPaths: JSON.parse(write.paths) as readonly string[],
        patches: [{ patch, guards }],
      });
      // The path is null if the write and the patch do not overlap, and empty for the whole content.
      if (typeof path === 'string')
        return { message: `${key}: ${path || 'The content'} was set in an emergency. ${updateHint}` };
    }
  }
}

/** Returns the guards of a stored patch, which make it fail if someone else has changed the values at its paths. */
export const guardsOf = (
  { guards }: Pick<RequestItemEntity, 'guards'>,
  { publishAt }: Pick<ChangeRequestEntity, 'publishAt'>,
): PatchInput['guards'] => (guards ? { isScheduled: publishAt !== null, expected: guards } : undefined);

export const hasMissedSchedule = ({ publishAt }: ChangeRequestEntity, now: number): boolean =>
  publishAt !== null && now - Date.parse(publishAt) > maxPublishDelayMs;
