// The content of an old version is "pruned" by a retention policy or "erased" by an admin, unless something depends on
// it. `state.withDeleted` also reads the rows of deleted projects, which count because they can be restored.
import type { ConfigName } from '../../common/config-name';
import type { ChangeRequestEntity } from '../../content/pending-changes/change-request.entity';
import {
  changeRequestProjects,
  changeRequests,
  temporaryValues,
  undoableChanges,
} from '../../content/pending-changes/change-request.table';
import { lastVersionOf } from '../changesets/changeset.rules';
import { configBases, configs, removedVersions } from '../../content/configs/tables/configs.table';
import type { VersionRange } from '../../content/configs/removed-versions.rules';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import type { RemovalReason } from '../../storage/database/columns';
import { parseProjectName } from '../../access/projects/environment.rules';
import { environments, projects } from '../../access/projects/projects.table';
import { contentRemovals } from './retention.table';
import { mergeRanges } from './version-ranges';

/** A reason to keep the content of a version. */
export interface Dependency {
  readonly version: number;
  readonly kind: 'current' | 'environment' | 'request' | 'rollout' | 'expiry' | 'undo-window';
  /** Completes "Version N ...", and says how to release the version. */
  readonly message: string;
}

/** The results of the history queries that the proposer ran, because `apply` cannot read the history. */
export interface CheckedRemoval extends ConfigName {
  /** The log indexes of the change request items that hold copies of the contents, and are no longer in use. */
  readonly itemIndexes: readonly number[];
  /** The log index at which the proposer checked the dependencies of change requests. */
  readonly checkedIndex: number;
}

export const environmentIdsOf = (state: StateView, projectId: string): readonly string[] =>
  Array.from(state.withDeleted(environments).list('byParent', [projectId]), (environment) => environment.projectId);

/** Returns the change requests that may depend on a config of the project, including those of its environments. */
export function activeRequestsOf(state: StateView, projectId: string): readonly ChangeRequestEntity[] {
  const table = state.withDeleted(changeRequests);
  const requests = [projectId, ...environmentIdsOf(state, projectId)].flatMap((id) => [
    ...table.list('byProject', [id]),
    ...[...state.withDeleted(changeRequestProjects).list('byProject', [id])].flatMap(
      ({ requestId }) => table.get(requestId) ?? [],
    ),
  ]);
  // A change that bypassed approval is listed only under its protected projects, but may have changed this one too.
  for (const request of table.all()) if (request.emergency !== null) requests.push(request);
  return [...new Set(requests)];
}

export const expiryDependency = (version: number, requestId: string): Dependency => ({
  version,
  kind: 'expiry',
  message: `is needed when the temporary change ${requestId} expires; expire it now, or wait until it has expired`,
});

export const undoDependency = (version: number, until: string): Dependency => ({
  version,
  kind: 'undo-window',
  message: `is needed to undo the last change until ${until}; wait until then, or publish another change to the config`,
});

/** Returns the version that the last change of the config created, while that change can be undone without approval. */
export function undoWindowOf(
  state: StateView,
  config: ConfigName,
  at: string,
): { readonly version: number; readonly until: string } | undefined {
  const undoable = state.of(undoableChanges).find('config', config.projectId, config.key);
  if (!undoable || undoable.until <= at || undoable.version !== lastVersionOf(state, config)) return undefined;
  const version = state.of(configs).get(config.projectId, config.key)?.sameSince ?? undoable.version;
  return { version, until: undoable.until };
}

/** Lists the dependencies that the state shows. `searchDependencies` adds those that only the history shows. */
export function dependenciesInState(state: StateView, config: ConfigName, at: string): readonly Dependency[] {
  const { projectId, key } = config;
  const found: Dependency[] = [];
  const current = state.of(configs).get(projectId, key);
  if (current) {
    const remedy = 'write a version without the value, or delete the config';
    found.push({ version: current.version, kind: 'current', message: `is the current version; ${remedy}` });
    // `sameSince` is the version that wrote the content, if later ones only rotated secrets. Promotions refer to it.
    if (current.sameSince)
      found.push({ version: current.sameSince, kind: 'current', message: `wrote the current content; ${remedy}` });
  }
  for (const id of environmentIdsOf(state, projectId)) {
    const base = state.withDeleted(configBases).get(id, key);
    if (base) found.push({ version: base.baseVersion, kind: 'environment', message: describeBase(state, id) });
    // A temporary change in an environment needs the base project's versions from before and after it.
    for (const row of state.withDeleted(temporaryValues).list('byConfig', [id, key]))
      for (const version of [row.baseVersion, row.promotedVersion])
        if (version !== null) found.push(expiryDependency(version, row.requestId));
  }
  // An expiry or an undo compares the version that the change created with the one before it.
  for (const { version, requestId } of state.withDeleted(temporaryValues).list('byConfig', [projectId, key]))
    found.push(expiryDependency(version - 1, requestId), expiryDependency(version, requestId));
  const undo = undoWindowOf(state, config, at);
  if (undo) found.push(undoDependency(undo.version - 1, undo.until), undoDependency(undo.version, undo.until));
  return found;
}

function describeBase(state: StateView, environmentId: string): string {
  const project = state.of(projects).get(environmentId);
  return project
    ? `is the base of the environment ${parseProjectName(project).name}; promote a newer version to it`
    : `is the base of the deleted environment ${environmentId}; restore it and promote a newer version, or wait until it is purged`;
}

/** Returns whether a change request may have gained a dependency since the proposer checked. */
export const isCheckOutdated = (state: StateView, { projectId, checkedIndex }: CheckedRemoval): boolean =>
  activeRequestsOf(state, projectId).some(({ modIndex }) => modIndex > checkedIndex);

export function markVersionsRemoved(
  state: WritableState,
  { projectId, key }: ConfigName,
  ranges: readonly VersionRange[],
  index: number,
): void {
  const current = state.withDeleted(removedVersions).get(projectId, key);
  const merged = mergeRanges([...(JSON.parse(current?.ranges ?? '[]') as VersionRange[]), ...ranges]);
  state.of(removedVersions).put({ projectId, key, ranges: JSON.stringify(merged), modIndex: index });
}

/** Records the removal. Each node clears the contents when it writes these rows to its database. */
export function removeContents(
  state: WritableState,
  { projectId, key, itemIndexes }: CheckedRemoval,
  ranges: readonly VersionRange[],
  reason: RemovalReason,
  index: number,
): void {
  markVersionsRemoved(state, { projectId, key }, ranges, index);
  for (const [position, [firstVersion, lastVersion]] of ranges.entries()) {
    // The change request items need clearing only once, so only the first row lists them.
    const items = position === 0 ? itemIndexes : [];
    // An environment prunes its change requests by its own policy.
    const environmentIds = reason === 'erased' && items.length > 0 ? environmentIdsOf(state, projectId) : [];
    state.append(contentRemovals, {
      index,
      firstVersion,
      lastVersion,
      projectId,
      key,
      reason,
      itemIndexes: JSON.stringify(items),
      environmentIds: JSON.stringify(environmentIds),
    });
  }
}
