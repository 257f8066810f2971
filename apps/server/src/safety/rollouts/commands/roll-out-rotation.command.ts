// Starts and finishes the rollout of a secret's new (pending) value. Each config that uses the secret gets a candidate
// with the same content, which refers to the pending value instead of the current one.
import { anyUser } from '../../../access/users/users.permissions';
import {
  publishRepeatedRotation,
  type PublishRotation,
  publishRotation,
} from '../../../changes/change-requests/commands/publish-rotation.command';
import {
  requirePublishableRotation,
  requireStageableConfigs,
  requirePendingRotation,
} from '../../../changes/change-requests/rules/rotation.rules';
import { recordPublished } from '../../../changes/changesets/publication.rules';
import { requireConfigsUnchangedSince } from '../../../content/configs/secret-usage';
import { withSecretVersion, pendingVersion } from '../../../content/secret-values/secret.rules';
import { writeSecret, type WrittenSecret } from '../../../content/secrets/commands/put-secret.command';
import { keepCurrentValue, type Repeatable, toRotation } from '../../../content/secrets/commands/repeat-secret.command';
import { rolloutOfConfig, rolloutRunningError, saveRollout } from '../../../content/write-gate/rollout.rules';
import { candidates } from '../../../content/pending-changes/rollouts.table';
import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { type JudgedState, requireUnchanged, rolloutAuditNote, type RolloutResult } from './rollout-access.rules';
import { recordStart, requireStartable, type StartRollout } from './start-rollout.command';

export interface StartRotation extends Pick<StartRollout, 'apps'> {
  readonly requestId: string;
  /** True if the rollout starts automatically after the last approval, and false if a user starts it. */
  readonly isDue: boolean;
  /** The log index at which the configs were validated with the pending value. */
  readonly checkedIndex: number;
}

/** Other candidates keep the changeset item that will publish them, but a rotation has no changeset. */
const noChangesetItem = '{}';

/** Version 1 of `rollout.start` starts the rollout of a changeset, and this version that of a rotation. */
export const startRotation = defineCommand<StartRotation, RolloutResult>({
  type: 'rollout.start',
  version: 2,
  since: 6,
  requires: anyUser,
  allowsApiTokens: true,
  isExemptFromBudget: () => true,
  apply(state, { requestId, isDue, checkedIndex, apps }, context) {
    const { changeRequest, pending } = requirePublishableRotation(state, context, requestId);
    const { projectId, name } = pending;
    const stages = requireStartable(state, changeRequest, { isDue });
    const configsUsingSecret = requireStageableConfigs(state, pending);
    requireConfigsUnchangedSince(state, configsUsingSecret, checkedIndex);

    for (const config of configsUsingSecret) {
      const { key, schemaId, content } = config;
      const conflictingRollout = rolloutOfConfig(state, projectId, key);
      if (conflictingRollout) throw rolloutRunningError(conflictingRollout, key);
      state.of(candidates).put({
        projectId,
        key,
        requestId,
        schemaId,
        content,
        secrets: withSecretVersion(config, name, pendingVersion),
        item: noChangesetItem,
        modIndex: context.index,
      });
    }
    const keys = configsUsingSecret.map(({ key }) => key);
    return recordStart(state, changeRequest, { stages, keys, apps, changeset: null }, context);
  },
  audit({ requestId, apps }, result) {
    // If no instance can take part, the rotation is published without stages.
    const isUnstaged = apps.length === 0;
    return rolloutAuditNote(isUnstaged ? 'start unstaged' : 'start', requestId, result);
  },
});

/**
 * Publishes the pending value on behalf of the change request's author. Roles and approvals were checked at the start.
 * Its type is `secret.put`, so webhooks report it like any other rotation.
 */
export const finishRotation = defineCommand<PublishRotation & JudgedState, WrittenSecret>({
  type: 'secret.put',
  version: 5,
  since: 6,
  requires: theSystem,
  apply(state, payload, context) {
    // A halt or pause since the leader decided to finish takes precedence, and rejects this command.
    const rollout = requireUnchanged(state, payload);
    const { changeRequest, rotation } = requirePendingRotation(state, payload.requestId);
    saveRollout(state, { ...rollout, state: 'finished' }, 'finished', context);
    recordPublished(state, changeRequest, [], context);
    const asAuthor = { ...context, actorId: changeRequest.createdBy };
    return writeSecret(state, { ...payload, keepPrevious: rotation.keepPrevious }, asAuthor);
  },
  audit(payload, result) {
    const record = publishRotation.audit(payload, result);
    return { ...record, summary: `finish rollout: ${record.summary}` };
  },
});

/** Finishes the rollout of a value that the secret already has, so no config gets a new version. */
export const finishRepeatedRotation = defineCommand<PublishRotation & Repeatable & JudgedState, WrittenSecret>({
  type: publishRepeatedRotation.type,
  version: 3,
  since: 10,
  before: { command: finishRotation, payload: toRotation },
  requires: theSystem,
  apply(state, payload, context) {
    const rollout = requireUnchanged(state, payload);
    const { changeRequest } = requirePendingRotation(state, payload.requestId);
    saveRollout(state, { ...rollout, state: 'finished' }, 'finished', context);
    recordPublished(state, changeRequest, [], context);
    return keepCurrentValue(state, payload, context);
  },
  audit(payload, result) {
    const record = publishRepeatedRotation.audit(payload, result);
    return { ...record, summary: `finish rollout: ${record.summary}` };
  },
});
