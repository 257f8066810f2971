// A protected project can extend its protection to secrets. A new value for a secret (a rotation) then needs an
// approved change request. So does creating a deleted secret again. Three writes need none: using a name for the first
// time, undoing a recent rotation, and an emergency change.
import type { ProtectionEntity } from '../../access/projects/protection.entity';
import { protectionOf } from '../../access/projects/protection.rules';
import type { Caller } from '../../common/caller';
import { type Rejected, rejectionWithAdvice } from '../../common/problems/rejected';
import type { ApplyContext } from '../../storage/consensus/command';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { findReferencingConfigs, findReferencingCandidates } from '../configs/secret-usage';
import type { SecretEntity } from '../secret-values/secret.entity';
import { keptSecrets, secrets } from '../secret-values/secrets.table';
import type { Emergency } from '../write-gate/change-intent.rules';
import { recordEmergency } from '../write-gate/enforce-protection.rules';
import { safeguardsOf, allowsStages, stagesRequiredError } from '../write-gate/safeguards.rules';
import type { ChangeRequestEntity } from '../pending-changes/change-request.entity';
import { hourMs, findEmergencyRejection } from '../write-gate/write-policy.rules';

/** The `rotation` column of a change request. The new value is in `pendingSecrets`. */
export interface Rotation {
  readonly name: string;
  /** The secret's version when the change request was opened. The change request is outdated once they differ. */
  readonly replacedVersion: number;
  /** Whether the replaced value is kept for an undo. */
  readonly keepPrevious: boolean;
}

export const rotationOf = ({ rotation }: Pick<ChangeRequestEntity, 'rotation'>): Rotation | undefined =>
  rotation ? (JSON.parse(rotation) as Rotation) : undefined;

const maxTitleLength = 200;

/**
 * Older clients show reviewers only the title of a rotation. It is generated, so that an author cannot mislead them.
 */
export const rotationTitle = (name: string, { isUndo = false } = {}): string =>
  `${isUndo ? 'Undo the rotation of' : 'Rotate'} secret ${name}`.slice(0, maxTitleLength);

export const protectsSecrets = (state: StateView, projectId: string): boolean =>
  protectionOf(state, projectId)?.secrets === true;

/** From this cluster version on, a kept value records the undo window of its rotation. */
export const minVersionForUndoWindows = 7;

/** Returns for how many hours the last rotation of a protected secret can be undone without approval. */
export type UndoWindow = (protection: ProtectionEntity, secret: SecretEntity, state: StateView) => number;

/** As for a config, a later protection can shorten the window, but cannot open or lengthen it. */
export const undoHoursOfRotation: UndoWindow = (protection, secret, state) => {
  const recordedHours = state.of(keptSecrets).get(secret.projectId, secret.name)?.undoHours;
  // Without a record, the protection must be older. The index alone cannot tell, because a re-encryption advances it.
  const isProtectionOlder = protection.modIndex < secret.modIndex && protection.updatedAt <= secret.updatedAt;
  return isProtectionOlder ? protection.undoHours : Math.min(recordedHours ?? 0, protection.undoHours);
};

/** A write of a secret without a change request. */
export interface DirectWrite extends Pick<SecretEntity, 'projectId' | 'name'> {
  /** Set if the write is an undo. */
  readonly undoWindow?: UndoWindow;
  readonly keepPrevious?: boolean;
  readonly emergency?: Emergency | undefined;
}

type Authorization =
  | { readonly kind: 'needs-no-approval' }
  | { readonly kind: 'emergency'; readonly emergency: Emergency };

/** Returns why the write is allowed. Throws if it needs a change request. */
export function authorizeDirectWrite(
  state: StateView,
  { projectId, name, undoWindow, emergency }: DirectWrite,
  caller: Caller,
  atMs: number,
): Authorization {
  const protection = protectionOf(state, projectId);
  // This also finds unused and deleted secrets. They are protected too, because an approved change request or an undo
  // can bring them into use.
  const current = state.of(secrets).get(projectId, name);
  if (!protection?.secrets || !current) return { kind: 'needs-no-approval' };
  if (undoWindow && atMs < Date.parse(current.updatedAt) + undoWindow(protection, current, state) * hourMs)
    return { kind: 'needs-no-approval' };
  if (!emergency) {
    const cause = undoWindow
      ? `The undo window for the secret ${name} has closed.`
      : `Changing the secret ${name} requires approval.`;
    const emergencyHint = protection.emergency === 'nobody' ? '' : ' In an emergency, give the reason in "emergency".';
    throw rejectionWithAdvice(
      'approval-required',
      cause,
      `Open a change request with POST /v1/projects/${projectId}/secrets/${name}/rotations.${emergencyHint}`,
    );
  }
  const rejection = findEmergencyRejection(state, protection, caller);
  if (rejection) throw rejection;
  return { kind: 'emergency', emergency };
}

/**
 * Authorizes a write while its command is applied. An emergency is recorded, so that another editor can acknowledge it.
 */
export function enforceSecretProtection(
  state: WritableState,
  write: DirectWrite & Pick<SecretEntity, 'version'>,
  context: ApplyContext,
): void {
  const authorization = authorizeDirectWrite(state, write, context, context.atMs);
  if (authorization.kind !== 'emergency') return;
  const { projectId, name, version: newVersion, undoWindow, keepPrevious = false } = write;
  const rotation = JSON.stringify({ name, replacedVersion: newVersion - 1, keepPrevious } satisfies Rotation);
  const title = rotationTitle(name, { isUndo: undoWindow !== undefined });
  recordEmergency(state, { ...authorization.emergency, title, rotation, projectIds: [projectId] }, context);
}

/**
 * Returns a rejection if the secret is protected and in use, and these stages are less cautious than the project
 * requires.
 */
export function findStagesRejection(
  state: StateView,
  { projectId, stages }: Pick<ChangeRequestEntity, 'projectId' | 'stages'>,
  name: string,
): Rejected | undefined {
  const safeguards = safeguardsOf(state, projectId);
  if (!safeguards || !protectsSecrets(state, projectId) || allowsStages(safeguards, stages)) return undefined;
  const uses = [
    ...findReferencingConfigs(state, projectId, name),
    ...findReferencingCandidates(state, projectId, name),
  ];
  return uses.length > 0 ? stagesRequiredError(safeguards) : undefined;
}
