// A rotation is a change request that replaces the value of one secret, instead of changing configs. Until it is
// published, the new value waits in the table `pendingSecrets`.
import type { Caller } from '../../../common/caller';
import { reject, Rejected } from '../../../common/problems/rejected';
import { findReferencingConfigs } from '../../../content/configs/secret-usage';
import type { ConfigEntity } from '../../../content/configs/tables/config.entity';
import type { PendingSecretEntity } from '../../../content/secret-values/pending-secret.entity';
import { secrets, pendingSecrets } from '../../../content/secret-values/secrets.table';
import type { SecretName } from '../../../content/secrets/commands/put-secret.command';
import { findStagesRejection, type Rotation, rotationOf } from '../../../content/secrets/secret-protection.rules';
import { requireChangeRequest, requireRoles, requiredRolesOf } from '../../../content/write-gate/change-request.rules';
import { activeRolloutOf } from '../../../content/write-gate/rollout.rules';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import type { StateView } from '../../../storage/consensus/state/state';
import { requireAuthorAndApprovals } from '../../changesets/publication.rules';

/**
 * A rollout has a candidate for each config that uses the secret. Other change requests have the same limit on configs.
 */
const maxCandidates = 200;

const retryAdvice = 'Open a new change request for the secret.';

export function requireNoRotation({ rotation }: ChangeRequestEntity): void {
  if (rotation) reject('request-not-ready', `A rotation cannot be edited, updated or reopened. ${retryAdvice}`);
}

/**
 * Returns a rejection if the rotation is outdated: its secret has changed, or it lacks stages that are now required.
 */
export function findRotationConflict(state: StateView, changeRequest: ChangeRequestEntity): Rejected | undefined {
  const rotation = rotationOf(changeRequest);
  if (!rotation || changeRequest.state === 'published') return undefined;
  // A running rollout was checked when it started, and any write of the secret since then would have halted it.
  if (activeRolloutOf(state, changeRequest.id)) return undefined;

  const { name, replacedVersion } = rotation;
  const currentVersion = state.of(secrets).get(changeRequest.projectId, name)?.version;
  if (currentVersion === replacedVersion) return findStagesRejection(state, changeRequest, name);
  return new Rejected('version-conflict', {
    detail: `The secret ${name} has changed since this change request was opened. ${retryAdvice}`,
  });
}

export interface PendingRotation {
  readonly changeRequest: ChangeRequestEntity;
  readonly rotation: Rotation;
  readonly pending: PendingSecretEntity;
}

export function requirePendingRotation(state: StateView, requestId: string): PendingRotation {
  const changeRequest = state.of(changeRequests).get(requestId) ?? reject('request-not-found');
  const rotation = rotationOf(changeRequest) ?? reject('request-changed');
  if (changeRequest.state === 'published') reject('request-closed', 'The change request is already published.');
  const pending =
    state.of(pendingSecrets).get(requestId) ??
    reject('request-not-ready', `The rotation was rejected, which deleted its value. ${retryAdvice}`);
  return { changeRequest, rotation, pending };
}

/** Rejects unless the rotation is approved and up to date, and the caller may publish it. */
export function requirePublishableRotation(state: StateView, caller: Caller, requestId: string): PendingRotation {
  const changeRequest = requireChangeRequest(state, caller, requestId);
  requireRoles(state, caller, requiredRolesOf(state, changeRequest));
  const pendingRotation = requirePendingRotation(state, requestId);
  const conflict = findRotationConflict(state, changeRequest);
  if (conflict) throw conflict;
  requireAuthorAndApprovals(state, changeRequest);
  return pendingRotation;
}

/** Returns the configs in which a rollout tries the new value. */
export function requireStageableConfigs(state: StateView, { projectId, name }: SecretName): readonly ConfigEntity[] {
  const referencing = findReferencingConfigs(state, projectId, name);
  if (referencing.length === 0)
    reject(
      'request-not-ready',
      `No config uses the secret ${name}, so there is nothing to roll out. Rotate it without stages.`,
    );
  if (referencing.length > maxCandidates)
    reject(
      'too-many-secrets',
      `${referencing.length} configs use the secret ${name}, but a rollout covers at most ${maxCandidates}. Move some of them to another secret first.`,
    );
  return referencing;
}

/** Only its rollout can publish a rotation that has stages. */
export function requireNoStages({ stages }: ChangeRequestEntity): void {
  if (stages)
    reject('request-not-ready', 'It has stages. Start its rollout with POST /v1/rollouts (cg rollout start).');
}
