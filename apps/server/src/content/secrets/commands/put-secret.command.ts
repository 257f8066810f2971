import { protectionOf } from '../../../access/projects/protection.rules';
import { reject } from '../../../common/problems/rejected';
import type { ConfigEntity } from '../../configs/tables/config.entity';
import { bundleConfigEvents } from '../../configs/bundle-events.rules';
import { configUpdated } from '../../configs/config.events';
import { appendRevision } from '../../configs/config.rules';
import { configs } from '../../configs/tables/configs.table';
import {
  requireConfigsUnchangedSince,
  enforceRotationLimits,
  findReferencingCandidates,
  findReferencingConfigs,
} from '../../configs/secret-usage';
import { type ApplyContext, defineCommand } from '../../../storage/consensus/command';
import { stampChange, stampCreation } from '../../../storage/consensus/stamp';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { projectRole } from '../../../access/roles/roles.permissions';
import type { SecretEntity } from '../../secret-values/secret.entity';
import { type Emergency, withIntent } from '../../write-gate/change-intent.rules';
import { rolloutChanged } from '../../write-gate/rollout.events';
import { haltRollout } from '../../write-gate/rollout.rules';
import { candidates } from '../../pending-changes/rollouts.table';
import { secretPut } from '../../secret-values/secret.events';
import { withSecretVersion } from '../../secret-values/secret.rules';
import { keptSecrets, secrets, pendingSecrets } from '../../secret-values/secrets.table';
import { enforceSecretProtection, minVersionForUndoWindows } from '../secret-protection.rules';

export interface SecretName {
  readonly projectId: string;
  readonly name: string;
}

export interface PutSecret extends SecretName {
  /** The version that the value was encrypted for. */
  readonly version: number;
  /** The encrypted value. */
  readonly sealed: string;
  /** The version to replace: 0 if the secret must not exist, null to skip the check. */
  readonly expectedVersion: number | null;
  /** The log index at which the referencing configs were validated. */
  readonly checkedIndex: number;
}

/** The limit per project, including the names of deleted secrets. */
const maxSecretNames = 1_000;

const keepForMs = 7 * 24 * 60 * 60 * 1000;

export interface WrittenSecret {
  readonly name: string;
  readonly version: number;
  /** Set if the secret already had the value. */
  readonly isUnchanged?: true;
}

export interface SecretWrite extends PutSecret {
  /** Keeps the replaced value for an undo. */
  readonly keepPrevious?: boolean;
}

/** Stores an authorized value, and bumps the version of every config that references it so that watchers are notified. */
export function writeSecret(state: WritableState, write: SecretWrite, context: ApplyContext): WrittenSecret {
  const { projectId, name, version, sealed, expectedVersion, checkedIndex, keepPrevious } = write;
  const current = state.of(secrets).get(projectId, name);
  requireVersion(current, expectedVersion);
  // `schema-changed` makes the proposer retry, and encrypt the value for the next version.
  if (version !== (current?.version ?? 0) + 1) reject('schema-changed');
  if (!current && [...state.of(secrets).list('byProject', [projectId])].length >= maxSecretNames)
    reject('too-many-secrets', `A project has at most ${maxSecretNames} names of secrets, deleted ones included.`);
  const referencingConfigs = findReferencingConfigs(state, projectId, name);
  enforceRotationLimits(name, referencingConfigs);
  // Halting removes the candidates of a rotation, which would otherwise go on to try this value in place of theirs.
  haltRotations(state, write, `The secret ${name} was changed.`, context);
  const referencingCandidates = findReferencingCandidates(state, projectId, name);
  requireConfigsUnchangedSince(state, [...referencingConfigs, ...referencingCandidates], checkedIndex);
  const stamp = current && current.sealed !== null ? { ...current, ...stampChange(context) } : stampCreation(context);
  const secret = state.of(secrets).put({ ...stamp, projectId, name, version, sealed });
  // Emit this before the config events, whose listeners need the new value.
  state.emit(secretPut({ secret, before: current }));
  bundleConfigEvents(state, (bundling) => {
    for (const config of referencingConfigs) bumpConfigVersion(bundling, config, name, version, context);
  });
  for (const candidate of referencingCandidates) {
    const secretVersions = withSecretVersion(candidate, name, version);
    state.of(candidates).put({ ...candidate, secrets: secretVersions, modIndex: context.index });
  }
  if (referencingCandidates.length > 0) state.emit(rolloutChanged({ projectId }));
  if (keepPrevious && current) keepValue(state, current, context);
  return { name, version };
}

export function haltRotations(state: WritableState, secret: SecretName, reason: string, context: ApplyContext): void {
  for (const pending of state.of(pendingSecrets).list('byProject', [secret.projectId]))
    if (pending.name === secret.name) haltRollout(state, pending.requestId, reason, context);
}

function keepValue(
  state: WritableState,
  { projectId, name, version, sealed }: SecretEntity,
  context: ApplyContext,
): void {
  if (!sealed) return;
  const expiresAt = new Date(context.atMs + keepForMs).toISOString();
  const kept = { projectId, name, version, sealed, expiresAt, modIndex: context.index };
  const protection = protectionOf(state, projectId);
  const recordsWindow = protection?.secrets && state.clusterVersion >= minVersionForUndoWindows;
  state.of(keptSecrets).put(recordsWindow ? { ...kept, undoHours: protection.undoHours } : kept);
}

export interface DirectSecretWrite extends SecretWrite {
  readonly emergency?: Emergency;
}

/** Creates or rotates a secret without a change request. Versions 4 and 5 publish one. */
export const putSecret = defineCommand<DirectSecretWrite, WrittenSecret>({
  type: 'secret.put',
  version: 1,
  since: 3,
  requires: projectRole('editor'),
  allowsApiTokens: true,
  apply(state, payload, context) {
    enforceSecretProtection(state, payload, context);
    return writeSecret(state, payload, context);
  },
  audit: ({ projectId, name, emergency }, result) => ({
    subject: { type: 'secret', id: name, projectId },
    summary: withIntent(`put secret ${name}`, { emergency }),
    versionBefore: result && result.version > 1 ? result.version - 1 : undefined,
    versionAfter: result?.version,
  }),
});

/** Also keeps the replaced value for an undo. */
export const putSecretKeepingPrevious: typeof putSecret = defineCommand({
  ...putSecret,
  version: 2,
  since: 5,
  apply: (state, payload, context) => putSecret.apply(state, { ...payload, keepPrevious: true }, context),
});

/** Like version 1, but only this version's payload may have `emergency` and `keepPrevious`. */
export const putSecretV3: typeof putSecret = defineCommand({
  ...putSecret,
  version: 3,
  since: 6,
});

/** Rejects unless the current version is the expected one. A deleted secret counts as version 0. */
export function requireVersion(
  current: { readonly version: number; readonly sealed: string | null } | undefined,
  expectedVersion: number | null,
): void {
  const currentVersion = current?.sealed ? current.version : 0;
  if (expectedVersion === null || expectedVersion === currentVersion) return;
  const detail = `Expected version ${expectedVersion}, but the current version is ${currentVersion}.`;
  reject('version-conflict', { detail, currentVersion });
}

function bumpConfigVersion(
  state: WritableState,
  before: ConfigEntity,
  name: string,
  version: number,
  context: ApplyContext,
): void {
  const secretVersions = withSecretVersion(before, name, version);
  const sameSince = before.sameSince ?? before.version;
  const row = { ...before, secrets: secretVersions, sameSince, version: before.version + 1, ...stampChange(context) };
  const config = state.of(configs).put(row);
  const note = `The secret ${name} has a new value.`;
  const change = { operation: 'update', content: config.content, before, note } as const;
  appendRevision(state, config, change, { ...context, authorization: 'secret' });
  state.emit(configUpdated({ config }));
}
