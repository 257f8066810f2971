// A project (the "consumer") can link a config (the "source") that another project (the "owner") has shared with it.
// The link is a "copy": a row of `configs` in the consumer, which only changes of the source write.
import { findDeletedProject } from '../../../access/projects/deleted-project.rules';
import { environmentsOf } from '../../../access/projects/environment.rules';
import { findProjectLabel } from '../../../access/projects/project.rules';
import type { ConfigName } from '../../../common/config-name';
import { listNames } from '../../../common/problems/list-names';
import { reject } from '../../../common/problems/rejected';
import type { StateView } from '../../../storage/consensus/state/state';
import type { TableView } from '../../../storage/consensus/state/table-view';
import { temporaryChanges } from '../../pending-changes/change-request.table';
import { isCreation, temporaryValuesOf } from '../../write-gate/temporary-values.rules';
import type { ConfigShareEntity } from '../tables/config-share.entity';
import type { ConfigEntity } from '../tables/config.entity';
import { configs, configShares } from '../tables/configs.table';
import type { ConfigSourceDto, ProjectLabelDto } from './config-source.dto';

/** The columns that mark a config or a revision as a copy. */
export type SourceColumns = Pick<ConfigEntity, 'sourceProjectId' | 'sourceVersion'>;

export const isCopy = (row: SourceColumns | null | undefined): boolean => Boolean(row?.sourceProjectId);

export function findCopy(state: StateView, { projectId, key }: ConfigName): ConfigEntity | undefined {
  const config = state.of(configs).get(projectId, key);
  return isCopy(config) ? config : undefined;
}

export const sourceConfigOf = (state: StateView, { sourceProjectId, key }: ConfigEntity): ConfigEntity | undefined =>
  sourceProjectId ? state.of(configs).get(sourceProjectId, key) : undefined;

function copiesOfShares(table: TableView<ConfigEntity>, shares: Iterable<ConfigShareEntity>): readonly ConfigEntity[] {
  const copies: ConfigEntity[] = [];
  for (const { projectId, key, consumerId } of shares) {
    const config = table.get(consumerId, key);
    if (config?.sourceProjectId === projectId) copies.push(config);
  }
  return copies;
}

/** Returns the copy that was linked through the share, even if its project is deleted. */
export const copyOfShare = (state: StateView, share: ConfigShareEntity): ConfigEntity | undefined =>
  copiesOfShares(state.withDeleted(configs), [share])[0];

/** Returns the copies of a config, sorted by project ID. */
export const copiesOf = (state: StateView, { projectId, key }: ConfigName): readonly ConfigEntity[] =>
  copiesOfShares(state.of(configs), state.of(configShares).list('byConfig', [projectId, key]));

/** Like `copiesOf`, but includes deleted projects. Their copies stay current, because the projects can be restored. */
export const allCopiesOf = (state: StateView, { projectId, key }: ConfigName): readonly ConfigEntity[] =>
  copiesOfShares(state.withDeleted(configs), state.withDeleted(configShares).list('byConfig', [projectId, key]));

/** Returns the copies that a consumer holds. */
export const copiesIn = (state: StateView, consumerId: string): readonly ConfigEntity[] =>
  copiesOfShares(state.of(configs), state.of(configShares).list('byConsumer', [consumerId]));

/** Returns the copies of all configs of an owner. */
export const copiesFrom = (state: StateView, ownerId: string): readonly ConfigEntity[] =>
  copiesOfShares(state.of(configs), state.of(configShares).list('byProject', [ownerId]));

/** Like `copiesFrom`, but includes deleted consumers. */
export const allCopiesFrom = (state: StateView, ownerId: string): readonly ConfigEntity[] =>
  copiesOfShares(state.withDeleted(configs), state.withDeleted(configShares).list('byProject', [ownerId]));

export function labelProject(state: StateView, projectId: string): ProjectLabelDto {
  const { projectName = null, environment = null } = findProjectLabel(state, projectId) ?? {};
  return { projectId, projectName, environment };
}

/** Names a project in a message, for example `checkout/production`. */
export function describeProject(state: StateView, projectId: string): string {
  const { projectName, environment } = labelProject(state, projectId);
  if (projectName !== null) return environment === null ? projectName : `${projectName}/${environment}`;
  return `the deleted project ${findDeletedProject(state, projectId)?.name ?? projectId}`;
}

/** Returns `{ source }` for a copy and otherwise `{}`, for spreading into a response. */
export const sourceFieldOf = (
  state: StateView,
  { sourceProjectId, sourceVersion }: SourceColumns,
): { readonly source?: ConfigSourceDto } =>
  sourceProjectId && sourceVersion
    ? { source: { ...labelProject(state, sourceProjectId), version: sourceVersion } }
    : {};

/** Rejects a write to a copy. */
export function requireNotCopy(state: StateView, config: ConfigEntity | undefined): void {
  if (!config?.sourceProjectId) return;
  const owner = describeProject(state, config.sourceProjectId);
  reject('config-linked', `${config.key} is a read-only copy from ${owner}. Change it there, or unlink it.`);
}

function describeConsumers(state: StateView, copies: readonly ConfigEntity[]): string {
  const consumerIds = new Set(copies.map(({ projectId }) => projectId));
  return listNames(Array.from(consumerIds, (id) => describeProject(state, id)));
}

/** Rejects the deletion of a config that has copies. */
export function requireNoCopies(state: StateView, source: ConfigName): void {
  const copies = allCopiesOf(state, source);
  if (copies.length === 0) return;
  reject(
    'config-linked',
    `${source.key} cannot be deleted, because it is linked in ${describeConsumers(state, copies)}. Unshare it first.`,
  );
}

/** Rejects the deletion of a project if it, or one of its environments, owns a config that has copies. */
export function requireNoLinkedSources(state: StateView, projectId: string): void {
  const environmentIds = Array.from(environmentsOf(state, projectId), (environment) => environment.projectId);
  for (const ownerId of [projectId, ...environmentIds]) {
    const copies = allCopiesFrom(state, ownerId);
    if (copies.length === 0) continue;
    reject(
      'config-linked',
      `${describeProject(state, ownerId)} cannot be deleted, because its configs are linked in ` +
        `${describeConsumers(state, copies)}. Unshare them first.`,
    );
  }
}

/** Rejects if an expiry may delete the config. For a change from before cluster version 4, the state cannot tell. */
export function requirePermanent(state: StateView, config: ConfigName): void {
  const creation =
    state.of(temporaryChanges).get(config.projectId, config.key) ?? temporaryValuesOf(state, config).find(isCreation);
  if (!creation) return;
  reject(
    'link-conflict',
    `${config.key} would be deleted when the temporary change ${creation.requestId} expires. ` +
      'Only a permanent config can be shared and linked.',
  );
}
