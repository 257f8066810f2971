// Version checks, no-op detection and audit hashes for the items of a changeset.
// In an environment, an item's `baseVersion` is the version of the base project's config that its content derives from.
// The same changeset may create that version: a "base item" takes `app` in the base project from version 3 to 4, and
// the environment's item for `app` has `baseVersion` 4.
import { hash } from 'node:crypto';
import { minVersionForValueChanges } from '../../content/write-gate/temporary-values.rules';
import { reject } from '../../common/problems/rejected';
import type { Caller } from '../../common/caller';
import type { ConfigName } from '../../common/config-name';
import { createConfig, type CreateConfig } from '../../content/configs/commands/create-config.command';
import { deleteConfig, type DeleteConfig } from '../../content/configs/commands/delete-config.command';
import { rollbackConfig, type RollbackConfig } from '../../content/configs/commands/rollback-config.command';
import { updateConfig, type UpdateConfig } from '../../content/configs/commands/update-config.command';
import { type BaseVersionField, baseVersionOf } from '../../content/configs/config-base.rules';
import { type ConfigCreation, requireMayCreate, roleToCreate } from '../../content/configs/config-creation.rules';
import { hasSameContentAs } from '../../content/configs/config.rules';
import { configs, configTombstones } from '../../content/configs/tables/configs.table';
import type { StateView } from '../../storage/consensus/state/state';
import { environmentOf } from '../../access/projects/environment.rules';
import { checkProjectRole } from '../../access/projects/projects.permissions';
import type { RoleName } from '../../access/roles/role.entity';
import { hasTemplates } from '../../content/secret-values/secret.rules';
import type { ChangesetItemEntity } from './tables/changeset-item.entity';
import type { ChangesetEntity } from './tables/changeset.entity';
import { changesOwnership } from '../../content/write-gate/value-ownership.rules';
import { enforceCopyLimits } from '../../content/configs/copies/copy-limits.rules';
import { allCopiesOf, isCopy } from '../../content/configs/copies/copy.rules';

/**
 * A change to one config, carrying the payload of the matching single-config command. For `create`, `expectedVersion`
 * is the version of the preceding deletion.
 */
export type ChangesetItem =
  | (CreateConfig & { readonly operation: 'create'; readonly expectedVersion: number | null })
  | (UpdateConfig & PatchFields & { readonly operation: 'update' })
  | (RollbackConfig & { readonly operation: 'rollback' })
  | (DeleteConfig & { readonly operation: 'delete' });

/** Present on an update whose content is the result of a patch. */
export interface PatchFields {
  readonly isPatch?: true;
  /** A change request's approval covers the patch and its guards (hashes of the replaced values), as JSON text. */
  readonly patch?: string;
  readonly guards?: string;
}

/** Maps each operation to the command whose rules and permission apply to it. */
export const commandByOperation = {
  create: createConfig,
  update: updateConfig,
  rollback: rollbackConfig,
  delete: deleteConfig,
} as const;

/** The parts of a change that decide which role it needs. */
export interface PlannedOperation extends ConfigCreation {
  readonly operation: keyof typeof commandByOperation;
  readonly changesSchema?: boolean | undefined;
}

/** Returns the role that is needed to make, request or approve the change. */
export function roleForOperation(state: StateView, change: PlannedOperation): RoleName {
  if (change.operation === 'create') return roleToCreate(state, change);
  return change.operation === 'update' && !change.changesSchema ? 'editor' : 'admin';
}

export function requireRoleForOperation(state: StateView, caller: Caller, change: PlannedOperation): void {
  if (change.operation === 'create') requireMayCreate(state, caller, change);
  else checkProjectRole(state, caller, { projectId: change.projectId }, roleForOperation(state, change));
}

export const qualifiedKeyOf = ({ projectId, key }: ConfigName): string => `${projectId} ${key}`;

/** Returns the key's latest version, counting deletions, or 0 if the key never existed. */
export const lastVersionOf = (state: StateView, { projectId, key }: ConfigName): number =>
  state.of(configs).get(projectId, key)?.version ?? state.of(configTombstones).get(projectId, key)?.lastVersion ?? 0;

/** Returns whether the item would change nothing, and so needs no new version. */
export function isNoOpItem(state: StateView, item: ChangesetItem): boolean {
  if (item.operation !== 'update' && item.operation !== 'rollback') return false;
  const current = state.of(configs).get(item.projectId, item.key);
  if (current?.content !== item.content || current.schemaId !== item.schemaId) return false;
  // The write gate must see the item, to reject it.
  if (isCopy(current)) return false;
  const changesBaseVersion = item.baseVersion !== undefined && item.baseVersion !== baseVersionOf(state, item);
  // Equal content is still a change if a `$secret` or `$template` that was stored as plain data now gets resolved.
  const activatesSecretRefs = item.secrets !== undefined && item.secrets !== '{}' && !current.secrets;
  if (changesBaseVersion || activatesSecretRefs || hasTemplates(item) !== hasTemplates(current)) return false;
  // Writing the same value can still cancel or restore the expiry of a temporary change.
  return !changesOwnership(state, item);
}

/** Rejects if the items would write too many copies of shared configs together. */
export function enforceItemCopyLimits(state: StateView, items: readonly ChangesetItem[]): void {
  const copiedItems = items.filter((item) => allCopiesOf(state, item).length > 0 && !isNoOpItem(state, item));
  enforceCopyLimits(state, copiedItems);
}

/** Returns whether the config is unchanged since the given version. Version 0 means that the key never existed. */
export function isUnchangedSince(state: StateView, item: ConfigName, version: number): boolean {
  const current = state.of(configs).get(item.projectId, item.key);
  return current ? hasSameContentAs(current, version) : lastVersionOf(state, item) === version;
}

/** Another item of the same changeset. It is expected to create version `expectedVersion + 1`. */
export type SiblingItem = ConfigName & { readonly operation: string; readonly expectedVersion?: number | null };

/** Returns the base item that creates the `baseVersion` of an environment's item, if there is one. */
export function findBaseItem<Item extends SiblingItem>(
  state: StateView,
  { projectId, key, baseVersion }: ConfigName & BaseVersionField,
  items: readonly Item[],
): Item | undefined {
  const baseProjectId = baseVersion ? environmentOf(state, projectId)?.parentId : undefined;
  if (baseProjectId === undefined) return undefined;
  return items.find(
    (other) =>
      other.projectId === baseProjectId &&
      other.key === key &&
      (other.operation === 'update' || other.operation === 'create') &&
      (other.expectedVersion ?? 0) + 1 === baseVersion,
  );
}

/**
 * Rejects a `baseVersion` that neither exists in the base project nor is created by one of the changeset's `items`,
 * because a later promotion would try to load it.
 */
export function requireValidBaseVersion(
  state: StateView,
  item: ConfigName & BaseVersionField,
  items: readonly SiblingItem[],
): void {
  const { projectId, key, baseVersion } = item;
  if (baseVersion === undefined || baseVersion === null) return;
  const baseProjectId = environmentOf(state, projectId)?.parentId;
  const fail = (message: string): never =>
    reject('validation-failed', { errors: [{ pointer: '/baseVersion', message }] });
  if (baseProjectId === undefined) return fail('is only taken in an environment');
  const lastVersion = lastVersionOf(state, { projectId: baseProjectId, key });
  const maxBaseVersion = findBaseItem(state, item, items) ? lastVersion + 1 : lastVersion;
  if (baseVersion > maxBaseVersion) fail("is no version of the parent's config");
}

/** Rejects an environment's item if its base item (see `findBaseItem`) would not write the version that it needs. */
export function requireBaseItemWrites(state: StateView, item: ChangesetItem, items: readonly ChangesetItem[]): void {
  const baseItem = findBaseItem(state, item, items);
  if (baseItem?.operation !== 'update') return;
  // A secret rotation may have taken the planned version number. Older clusters lack `renumberBaseVersion` to fix that.
  const needsRenumbering = lastVersionOf(state, baseItem) !== baseItem.expectedVersion;
  const canRenumber = state.clusterVersion >= minVersionForValueChanges;
  if ((needsRenumbering && !canRenumber) || isNoOpItem(state, baseItem))
    reject(
      'version-conflict',
      `This change would not create version ${item.baseVersion} of ${item.key} in the base project. Prepare it again.`,
    );
}

/** Corrects `baseVersion` if a secret rotation has since taken the version number planned for the base item. */
export function renumberBaseVersion(
  state: StateView,
  item: ChangesetItem,
  items: readonly ChangesetItem[],
): ChangesetItem {
  const baseItem = findBaseItem(state, item, items);
  return baseItem?.operation === 'update' ? { ...item, baseVersion: lastVersionOf(state, baseItem) + 1 } : item;
}

/** Rejects unless the key's latest version, counting deletions, is the expected one. */
export function requireExpectedVersion(
  state: StateView,
  item: ConfigName & { readonly operation: string; readonly expectedVersion: number | null } & PatchFields,
): void {
  const { expectedVersion, operation, key } = item;
  if (expectedVersion === null || isUnchangedSince(state, item, expectedVersion)) return;
  // `schema-changed` is the general retry signal: the proposing node then applies the patch to the new content.
  if (item.isPatch) reject('schema-changed');
  const currentVersion = lastVersionOf(state, item);
  // The key never existed, which is reported later as `config-not-found`.
  if (currentVersion === 0 && operation !== 'create') return;
  const detail = `Expected version ${expectedVersion} of ${key}, but the current version is ${currentVersion}.`;
  reject('version-conflict', { detail, currentVersion });
}

/** Hashes a changeset and its items for the audit record. */
export function hashChangeset(
  { id, title, note, reverts }: Pick<ChangesetEntity, 'id' | 'title' | 'note' | 'reverts'>,
  items: readonly Omit<ChangesetItemEntity, 'index' | 'place'>[],
): string {
  const rows = items.map((item) => [item.projectId, item.key, item.operation, item.version, item.previousVersion]);
  return hash('sha256', JSON.stringify([id, title, note, reverts, rows]), 'hex');
}

/** Returns the distinct project IDs, sorted so that the order of the items does not matter. */
export const projectsOf = (items: readonly Pick<ConfigName, 'projectId'>[]): readonly string[] =>
  [...new Set(items.map(({ projectId }) => projectId))].sort();

/** The hash stored in the audit record of a rejected changeset. */
export const hashProjectIds = (projectIds: readonly string[]): string =>
  hash('sha256', JSON.stringify(projectIds), 'hex');

/** Appends the hash to an audit summary, so that the audit log's hash chain also covers the items. */
export const appendSummaryHash = (summary: string, digest: string): string => `${summary} (sha256 ${digest})`;
