import type { ConfigName } from '../../common/config-name';
import type { IntentFields } from '../write-gate/change-intent.rules';
import { type AuthorizedContext, enforceProtection } from '../write-gate/enforce-protection.rules';
import type { OwnershipFields } from '../write-gate/value-ownership.rules';
import type { UndoFields } from '../write-gate/write-policy.rules';
import { checkPrecondition, type Precondition } from '../../common/http/precondition';
import { reject } from '../../common/problems/rejected';
import type { ApplyContext } from '../../storage/consensus/command';
import { noteOf } from '../../storage/consensus/command-note';
import { stampChange } from '../../storage/consensus/stamp';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { requireSchema, requireUnchanged, type SchemaVersionRef } from '../schemas/schema.rules';
import { requireCurrentSecrets, templatesField } from '../secret-values/secret.rules';
import { type BaseVersionField, baseVersionOf, storeBaseVersion } from './config-base.rules';
import { enforceCopyLimits } from './copies/copy-limits.rules';
import { allCopiesOf, requireNoCopies, requireNotCopy, requirePermanent } from './copies/copy.rules';
import { deleteShares, putCopy } from './copies/write-copies.rules';
import type { ConfigRevisionEntity } from './tables/config-revision.entity';
import type { ConfigEntity } from './tables/config.entity';
import { configRevisions, configs, configTombstones } from './tables/configs.table';
import { requireVersionsNotRemoved } from './removed-versions.rules';

/** A config without its content. Command results use this type, because they must not include the content. */
export type ConfigSummary = Omit<ConfigEntity, 'content' | 'secrets' | 'sameSince'> & { readonly hasTemplates?: true };

/** The optional fields of every command that writes a config. */
export interface WriteOptions extends IntentFields, BaseVersionField, OwnershipFields, UndoFields {}

/** Validation runs before a command is proposed. This records its inputs, so that `apply` can check them again. */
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

/** Rejects if a schema or secret has changed since validation. Otherwise returns their versions for the row. */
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

/** Returns whether the only versions after `knownVersion` are secret rotations, which keep the content. */
export function hasSameContentAs(config: Pick<ConfigEntity, 'version' | 'sameSince'>, knownVersion: number): boolean {
  const contentWrittenAt = config.sameSince ?? config.version;
  return contentWrittenAt <= knownVersion && knownVersion <= config.version;
}

/** Checks the caller's expected version or ETag. A secret rotation does not cause a conflict. */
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

interface ConfigChange extends WriteOptions, Pick<ConfigRevisionEntity, 'operation' | 'content'> {
  /** The config that is replaced or deleted. */
  readonly before: ConfigEntity | undefined;
  /** The version that a rollback returns to. */
  readonly targetVersion?: number;
}

/**
 * Passes a change through the write gate, which may reject it, adds it to the history, and writes it to the config's
 * copies. Every change comes here, except those that write a copy.
 */
export function appendRevision(
  state: WritableState,
  config: ConfigEntity,
  change: ConfigChange,
  context: AuthorizedContext,
): void {
  const { index, at, actorId } = context;
  const { projectId, key, version, schemaId, schemaVersion } = config;
  requireNotCopy(state, change.before);
  if (change.content === null) requireNoCopies(state, config);
  // In an environment, a config is based on a version in the base project. Most changes keep that base version.
  const currentBase = baseVersionOf(state, config);
  const { operation, content, targetVersion = null, baseVersion = currentBase } = change;
  const newBase = baseVersion === currentBase ? null : baseVersion;
  requireVersionsNotRemoved(state, config, { targetVersion, baseVersion: newBase });

  const after = content === null ? undefined : { schemaId, content };
  const baseVersions = { before: currentBase, after: baseVersion };
  enforceProtection(state, Object.assign({}, change, { projectId, key, version, after, baseVersions }), context);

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
  if (content === null) deleteShares(state, config);
  else updateCopies(state, config, change, context);
}

function updateCopies(
  state: WritableState,
  source: ConfigEntity,
  change: ConfigChange,
  context: AuthorizedContext,
): void {
  const copies = allCopiesOf(state, source);
  if (copies.length === 0) return;
  // Links and other writes keep each secret within the limits, so a rotation needs no check.
  const isRotation = context.authorization === 'secret';
  if (!isRotation) {
    enforceCopyLimits(state, [source]);
    // An undo can return a config to the temporary change that created it.
    requirePermanent(state, source);
  }
  for (const { projectId } of copies) putCopy(state, source, projectId, { ...noteOf(change), isRotation }, context);
}

/** Removes the internal columns. */
export function toPublicConfig(row: ConfigEntity): ConfigSummary & { readonly content: string } {
  const { secrets = null, sameSince: _sameSince, ...config } = row;
  return { ...config, ...templatesField({ secrets }) };
}

export function configSummary(row: ConfigEntity): ConfigSummary {
  const { content: _content, ...config } = toPublicConfig(row);
  return config;
}

/** Identifies a config in the audit log. */
export const configSubject = ({ projectId, key }: ConfigName) => ({ type: 'config', id: key, projectId });
