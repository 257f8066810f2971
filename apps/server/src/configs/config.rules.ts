import type { AgreedContext, MayBeUrgent } from '../approvals/agreed-changes.rules';
import { requireAgreed } from '../approvals/agreed-changes.rules';
import type { Precondition } from '../common/http/precondition';
import { checkPrecondition } from '../common/http/precondition';
import { reject } from '../common/problems/rejected';
import type { ApplyContext } from '../consensus/command';
import type { MayHaveNote } from '../consensus/command-note';
import { noteOf } from '../consensus/command-note';
import type { WritableState } from '../consensus/state/transaction';
import type { StateView } from '../consensus/state/state';
import { stampChange } from '../consensus/stamp';
import type { SchemaVersionRef } from '../schemas/schema.rules';
import { requireSchema, requireUnchanged } from '../schemas/schema.rules';
import { requireCurrentSecrets } from '../secrets/secret.rules';
import type { MayHaveBase } from './config-base.rules';
import { keepBase } from './config-base.rules';
import type { ConfigRevisionEntity } from './config-revision.entity';
import type { ConfigEntity } from './config.entity';
import { configRevisions, configs, configTombstones } from './configs.table';

/** A config without its content, which command results must not include. */
export type ConfigSummary = Omit<ConfigEntity, 'content' | 'secrets' | 'sameSince'>;

/** Content that was validated before proposing, with the schema versions used. */
export interface CheckedContent extends MayHaveNote, MayHaveBase, MayBeUrgent {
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
export function lastChangeOf(state: StateView, projectId: string, key: string): number {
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
export function requireStillChecked(
  state: StateView,
  projectId: string,
  checked: CheckedContent,
): Pick<ConfigEntity, 'schemaVersion' | 'secrets'> {
  const { schemaId, closure, secrets } = checked;
  requireUnchanged(state, closure);
  requireCurrentSecrets(state, projectId, checked);
  const { version: schemaVersion } = requireSchema(state, schemaId);
  return { schemaVersion, secrets: secrets === undefined || secrets === '{}' ? null : secrets };
}

/**
 * Returns whether the config still has the content of version `known`, meaning that any later versions are only secret
 * rotations.
 */
export const isStillVersion = (
  { version, sameSince }: Pick<ConfigEntity, 'version' | 'sameSince'>,
  known: number,
): boolean => known === version || (typeof sameSince === 'number' && known >= sameSince && known < version);

export const requireKnownVersion = (config: ConfigEntity, precondition: Precondition): void =>
  checkPrecondition(config, precondition, (known) => isStillVersion(config, known));

/** Stores validated content as the next version of an existing config. */
export function putNextVersion(
  state: WritableState,
  config: ConfigEntity,
  checked: CheckedContent,
  context: ApplyContext,
): ConfigEntity {
  const found = requireStillChecked(state, config.projectId, checked);
  const { content, schemaId } = checked;
  const version = config.version + 1;
  const row = { ...config, content, schemaId, ...found, version, sameSince: null };
  return state.of(configs).put({ ...row, ...stampChange(context) });
}

/**
 * Appends the revision for a config change, including a deletion. Every change passes through here, so this is also
 * where project protection is enforced. `before` is the config being replaced.
 */
export function appendRevision(
  state: WritableState,
  config: Pick<ConfigEntity, 'projectId' | 'key' | 'version' | 'schemaId' | 'schemaVersion'>,
  change: Pick<ConfigRevisionEntity, 'operation' | 'content'> &
    MayHaveNote &
    MayHaveBase &
    MayBeUrgent & { readonly before: ConfigEntity | undefined; readonly targetVersion?: number },
  context: AgreedContext,
): void {
  const { index, at, actorId } = context;
  const { projectId, key, version, schemaId, schemaVersion } = config;
  const { operation, content, before, emergency, targetVersion = null } = change;
  const after = content === null ? undefined : { schemaId, content };
  requireAgreed(state, { projectId, key, version, before, after, ...(emergency && { emergency }) }, context);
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
    ...keepBase(state, config, change, index),
  });
}

/** Marks an emergency change in its audit summary. */
export const withUrgency = (summary: string, { emergency }: MayBeUrgent): string =>
  emergency ? `${summary} in an emergency (${emergency.reason})` : summary;

/** Removes the internal columns. */
export function shownRow({
  secrets: _secrets,
  sameSince: _since,
  ...config
}: ConfigEntity): ConfigSummary & { readonly content: string } {
  return config;
}

export function configSummary(row: ConfigEntity): ConfigSummary {
  const { content: _content, ...config } = shownRow(row);
  return config;
}

export const configSubject = ({ projectId, key }: { readonly projectId: string; readonly key: string }) => ({
  type: 'config',
  id: key,
  projectId,
});
