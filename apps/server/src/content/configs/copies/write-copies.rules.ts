// The only code that writes copies. It bypasses the consumer's write gate, because the source's rules govern.
import type { ConfigName } from '../../../common/config-name';
import type { ApplyContext } from '../../../storage/consensus/command';
import { noteOf, type OptionalNote } from '../../../storage/consensus/command-note';
import { stampChange, stampCreation } from '../../../storage/consensus/stamp';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { templatesField } from '../../secret-values/secret.rules';
import { configCreated, configDeleted, configUpdated, copyDetached } from '../config.events';
import type { ConfigRevisionEntity } from '../tables/config-revision.entity';
import type { ConfigEntity } from '../tables/config.entity';
import { configRevisions, configs, configShares, configTombstones } from '../tables/configs.table';

/** The parts of a config's version that its copies take over. */
export type SourceVersion = Pick<
  ConfigEntity,
  'projectId' | 'key' | 'version' | 'schemaId' | 'schemaVersion' | 'content' | 'secrets'
>;

export interface CopyChange extends OptionalNote {
  /** Whether only a secret of the source has changed. */
  readonly isRotation?: boolean;
}

/** Writes the next version of the consumer's config as a copy of the source. The consumer may be deleted. */
export function putCopy(
  state: WritableState,
  source: SourceVersion,
  consumerId: string,
  change: CopyChange,
  context: ApplyContext,
): void {
  const { key, schemaId, schemaVersion, content, secrets = null } = source;
  const before = state.withDeleted(configs).get(consumerId, key);
  const tombstone = state.withDeleted(configTombstones).get(consumerId, key);
  if (tombstone) state.of(configTombstones).delete(consumerId, key);
  const config = state.of(configs).put({
    ...(before ? { ...before, ...stampChange(context) } : stampCreation(context)),
    projectId: consumerId,
    key,
    version: (before?.version ?? tombstone?.lastVersion ?? 0) + 1,
    schemaId,
    schemaVersion,
    content,
    secrets,
    sameSince: before && change.isRotation ? (before.sameSince ?? before.version) : null,
    sourceProjectId: source.projectId,
    sourceVersion: source.version,
  });
  const revision = toRevision(config, before ? 'update' : 'create', change, context);
  state.append(configRevisions, { ...revision, content, ...templatesField(config) });
  state.emit(before ? configUpdated({ config }) : configCreated({ config }));
}

export function deleteCopy(state: WritableState, copy: ConfigEntity, change: CopyChange, context: ApplyContext): void {
  const { projectId, key } = copy;
  const version = copy.version + 1;
  state.of(configs).delete(projectId, key);
  state.of(configTombstones).put({ projectId, key, lastVersion: version, modIndex: context.index });
  state.append(configRevisions, { ...toRevision(copy, 'delete', change, context), version, content: null });
  state.emit(configDeleted({ config: copy, version }));
}

/** Writes a copy's content as the next version of the consumer's own config, with the consumer's schema and secrets. */
export function detachCopy(
  state: WritableState,
  copy: ConfigEntity,
  own: Pick<ConfigEntity, 'schemaId' | 'schemaVersion' | 'secrets'>,
  change: CopyChange,
  context: ApplyContext,
): void {
  const config = state.of(configs).put({
    ...copy,
    ...own,
    ...stampChange(context),
    version: copy.version + 1,
    sameSince: null,
    sourceProjectId: null,
    sourceVersion: null,
  });
  const revision = toRevision(config, 'update', change, context);
  state.append(configRevisions, { ...revision, content: config.content, ...templatesField(config) });
  state.emit(configUpdated({ config }));
  state.emit(copyDetached({ projectId: config.projectId }));
}

/** A config that is created under the same key later must not inherit the shares. */
export function deleteShares(state: WritableState, { projectId, key }: ConfigName): void {
  for (const { consumerId } of [...state.withDeleted(configShares).list('byConfig', [projectId, key])])
    state.of(configShares).delete(projectId, key, consumerId);
}

function toRevision(
  { projectId, key, version, schemaId, schemaVersion, sourceProjectId = null, sourceVersion = null }: ConfigEntity,
  operation: ConfigRevisionEntity['operation'],
  change: CopyChange,
  { index, at, actorId }: ApplyContext,
): Omit<ConfigRevisionEntity, 'content'> {
  return {
    projectId,
    key,
    version,
    operation,
    schemaId,
    schemaVersion,
    targetVersion: null,
    modIndex: index,
    createdAt: at,
    createdBy: actorId,
    sourceProjectId,
    sourceVersion,
    ...noteOf(change),
  };
}
