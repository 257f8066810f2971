import { policyFieldsOf } from '../write-gate/change-intent.rules';
import type { IntentFields } from '../write-gate/change-intent.rules';
import { enforceProtection } from '../write-gate/enforce-protection.rules';
import type { AuthorizedContext } from '../write-gate/enforce-protection.rules';
import type { OwnershipFields } from '../write-gate/temporary-values.rules';
import type { UndoFields } from '../write-gate/write-policy.rules';
import { checkPrecondition } from '../../common/http/precondition';
import type { Precondition } from '../../common/http/precondition';
import { reject } from '../../common/problems/rejected';
import type { ApplyContext } from '../../storage/consensus/command';
import { noteOf } from '../../storage/consensus/command-note';
import { stampChange } from '../../storage/consensus/stamp';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { requireSchema, requireUnchanged } from '../schemas/schema.rules';
import type { SchemaVersionRef } from '../schemas/schema.rules';
import { requireCurrentSecrets, templatesField } from '../secret-values/secret.rules';
import { baseVersionOf, storeBaseVersion } from './config-base.rules';
import type { BaseVersionField } from './config-base.rules';
import type { ConfigRevisionEntity } from './tables/config-revision.entity';
import type { ConfigEntity } from './tables/config.entity';
import { configRevisions, configs, configTombstones } from './tables/configs.table';
import { requireKeptSources } from './removed-versions.rules';

/** A config without its content. Command results use this type, because they must not include the content. */
export type ConfigSummary = Omit<ConfigEntity, 'content' | 'secrets' | 'sameSince'> & { readonly hasTemplates?: true };

/** The optional fields of every command that writes a config. */
export interface WriteOptions extends IntentFields, BaseVersionField, OwnershipFields, UndoFields {}

/** Content that was validated before proposing, with the schema versions used. */
export interface ValidatedContent extends WriteOptions {
  readonly content: string;
  readonly schemaId: string;
  /** The versions of the schema, and of all schemas it references, that were used for validation. */
  readonly closure: readonly SchemaVersionRef[];
  /** The referenced secrets and the versions used for validation. See `requireCurrentSecrets`. */
  readonly secrets?: string;
}

export const keyPattern = /^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$/;

export function requireConfig(state: StateView, projectId: string, key: string): ConfigEntity {
  return state.of(configs).get(projectId, key) ?? reject('config-not-found');
}

/** Returns the log index of a config's latest change, even if the config was deleted. */
export function lastChangeIndexOf(state: StateView, projectId: string, key: string): number {
  const row = state.of(configs).get(projectId, key) ?? state.of(configTombstones).get(projectId, key);
  return row?.modIndex ?? reject('config-not-found');
}

/** A recreated key continues from the version of its deletion. */
export function firstVersionOf(state: StateView, projectId: string, key: string): number {
  return (state.of(configTombstones).get(projectId, key)?.lastVersion ?? 0) + 1;
}

/**
 * Rejects if a schema or secret has changed since validation. Otherwise returns the config's schema and secret columns.
 */
export function requireStillValid(
  state: StateView,
  projectId: string,
  validated: ValidatedContent,
): Pick<ConfigEntity, 'schemaVersion' | 'secrets'> {
  const { schemaId, closure, secrets } = validated;
  requireUnchanged(state, closure);
  requireCurrentSecrets(state, projectId, validated);
  const { version: schemaVersion } = requireSchema(state, schemaId);
  return { schemaVersion, secrets: secrets === undefined || secrets === '{}' ? null : secrets };
}

/**
 * Returns whether the config still has the content of `knownVersion`, meaning that any later versions are only secret
 * rotations.
 */
export const hasSameContentAs = (
  { version, sameSince }: Pick<ConfigEntity, 'version' | 'sameSince'>,
  knownVersion: number,
): boolean =>
  knownVersion === version || (typeof sameSince === 'number' && knownVersion >= sameSince && knownVersion < version);

/**
 * Checks the caller's expected version or ETag. Versions that were created only by a secret rotation do not cause a
 * conflict.
 */
export const requireConfigPrecondition = (config: ConfigEntity, precondition: Precondition): void =>
  checkPrecondition(config, precondition, (knownVersion) => hasSameContentAs(config, knownVersion));

/** Stores validated content as the next version of an existing config. */
export function putNextVersion(
  state: WritableState,
  config: ConfigEntity,
  validated: ValidatedContent,
  context: ApplyContext,
): ConfigEntity {
  const validation = requireStillValid(state, config.projectId, validated);
  const { content, schemaId } = validated;
  const version = config.version + 1;
  const row = { ...config, content, schemaId, ...validation, version, sameSince: null };
  return state.of(configs).put({ ...row, ...stampChange(context) });
}

/**
 * Appends the revision for a config change, including a deletion. Every change passes through here, so this is also
 * where project protection is enforced. `before` is the config being replaced.
 */
export function appendRevision(
  state: WritableState,
  config: Pick<ConfigEntity, 'projectId' | 'key' | 'version' | 'schemaId' | 'schemaVersion' | 'secrets'>,
  change: Pick<ConfigRevisionEntity, 'operation' | 'content'> &
    WriteOptions & { readonly before: ConfigEntity | undefined; readonly targetVersion?: number },
  context: AuthorizedContext,
): void {
  const { index, at, actorId } = context;
  const { projectId, key, version, schemaId, schemaVersion } = config;
  const { operation, content, before, writtenPaths, releases, restores, isExactUndo, targetVersion = null } = change;
  const after = content === null ? undefined : { schemaId, content };
  const baseBefore = baseVersionOf(state, config);
  const baseVersions = {
    before: baseBefore,
    after: change.baseVersion === undefined ? baseBefore : change.baseVersion,
  };
  const newBaseVersion = baseVersions.after === baseBefore ? null : baseVersions.after;
  requireKeptSources(state, config, { targetVersion, baseVersion: newBaseVersion });
  const write = {
    projectId,
    key,
    version,
    before,
    after,
    baseVersions,
    writtenPaths,
    releases,
    restores,
    isExactUndo,
    isUndoPreview: change.isUndoPreview,
    ...policyFieldsOf(change),
  };
  enforceProtection(state, write, context);
  const stamp = { modIndex: index, createdAt: at, createdBy: actorId };
  state.append(configRevisions, {
    projectId,
    key,
    version,
    operation,
    content,
    schemaId,
    schemaVersion,
    targetVersion,
    ...stamp,
    ...noteOf(change),
    ...(content !== null && templatesField(config)),
    ...storeBaseVersion(state, config, change, index),
  });
}

/** Removes the internal columns. */
export function toPublicConfig({
  secrets,
  sameSince: _since,
  ...config
}: ConfigEntity): ConfigSummary & { readonly content: string } {
  return { ...config, ...templatesField({ secrets: secrets ?? null }) };
}

export function configSummary(row: ConfigEntity): ConfigSummary {
  const { content: _content, ...config } = toPublicConfig(row);
  return config;
}

export const configSubject = ({ projectId, key }: { readonly projectId: string; readonly key: string }) => ({
  type: 'config',
  id: key,
  projectId,
});
