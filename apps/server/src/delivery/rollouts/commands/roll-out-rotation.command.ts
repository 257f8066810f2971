// The rollout of a rotation. Its candidates are the configs that use the secret, unchanged but for the secret's value.
import { extendedProtection } from '../../../access/projects/protection.rules';
import { anyUser } from '../../../access/users/users.permissions';
import type { PublishRotation } from '../../../changes/change-requests/commands/publish-rotation.command';
import { publishRotation } from '../../../changes/change-requests/commands/publish-rotation.command';
import {
  requirePublishableRotation,
  requireStageableConfigs,
  requirePendingRotation,
} from '../../../changes/change-requests/rules/rotation.rules';
import { recordPublished } from '../../../changes/changesets/publication.rules';
import { requireConfigsUnchangedSince } from '../../../content/configs/secret-usage';
import { withSecretVersion, pendingVersion } from '../../../content/secret-values/secret.rules';
import type { WrittenSecret } from '../../../content/secrets/commands/put-secret.command';
import { writeSecret } from '../../../content/secrets/commands/put-secret.command';
import { rolloutOfConfig, rolloutRunningError, saveRollout } from '../../../content/write-gate/rollout.rules';
import { candidates } from '../../../content/write-gate/tables/rollouts.table';
import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { rolloutAuditNote, requireUnchanged } from './rollout-access.rules';
import type { RolloutResult, JudgedState } from './rollout-access.rules';
import type { StartRollout } from './start-rollout.command';
import { requireStartable, recordStart } from './start-rollout.command';

export interface StartRotation extends Pick<StartRollout, 'apps'> {
  readonly requestId: string;
  /** Whether the last approval starts it, not a user. */
  readonly isDue: boolean;
  /** The log index at which the configs were validated with the pending value. */
  readonly checkedIndex: number;
}

/** Other candidates keep the changeset item that will publish them, but a rotation has no changeset. */
const noChangesetItem = '{}';

export const startRotation = defineCommand<StartRotation, RolloutResult>({
  type: 'rollout.start',
  version: 2,
  ...extendedProtection,
  requires: anyUser,
  allowsApiTokens: true,
  apply(state, { requestId, isDue, checkedIndex, apps }, context) {
    const { changeRequest, pending } = requirePublishableRotation(state, context, requestId);
    const { projectId, name } = pending;
    const stages = requireStartable(state, changeRequest, { isDue });
    const referencing = requireStageableConfigs(state, pending);
    requireConfigsUnchangedSince(state, referencing, checkedIndex);
    for (const config of referencing) {
      const { key, schemaId, content } = config;
      const other = rolloutOfConfig(state, projectId, key);
      if (other) throw rolloutRunningError(other, key);
      const secrets = withSecretVersion(config, name, pendingVersion);
      state
        .of(candidates)
        .put({ projectId, key, requestId, schemaId, content, secrets, item: noChangesetItem, modIndex: context.index });
    }
    const keys = referencing.map(({ key }) => key);
    return recordStart(state, changeRequest, { stages, keys, apps, changeset: null }, context);
  },
  audit: ({ requestId, apps }, result) =>
    rolloutAuditNote(apps.length === 0 ? 'start unstaged' : 'start', requestId, result),
});

/** Publishes the pending value as the author. Roles and approvals were checked at the start. */
export const finishRotation = defineCommand<PublishRotation & JudgedState, WrittenSecret>({
  type: 'secret.put',
  version: 5,
  ...extendedProtection,
  requires: theSystem,
  apply(state, payload, context) {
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
