import type { ConfigName } from '../../common/config-name';
import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import type { RemovalReason } from '../../storage/database/columns';
import { environmentOf } from '../../access/projects/environment.rules';
import { removedVersions } from './tables/configs.table';

export type VersionRange = readonly [first: number, last: number];

export interface Removable {
  readonly contentRemoved?: RemovalReason | null | undefined;
}

export const removedRangesOf = (state: StateView, { projectId, key }: ConfigName): readonly VersionRange[] =>
  JSON.parse(state.of(removedVersions).get(projectId, key)?.ranges ?? '[]') as VersionRange[];

export const includesVersion = (ranges: readonly VersionRange[], version: number): boolean =>
  ranges.some(([first, last]) => first <= version && version <= last);

/** Returns the field that marks an item in a response, if it needs a content that was removed. */
export function removalMarkOf(...rows: readonly (Removable | null | undefined)[]): {
  readonly contentRemoved?: RemovalReason;
} {
  const contentRemoved = rows.map((row) => row?.contentRemoved).find(Boolean);
  return contentRemoved ? { contentRemoved } : {};
}

/** A removed content is stored as null, which would otherwise be mistaken for a deletion. */
export function requireNotRemoved(
  revision: (Removable & { readonly key: string; readonly version: number }) | null,
): void {
  if (!revision?.contentRemoved) return;
  const cause = revision.contentRemoved === 'erased' ? 'erased' : 'pruned by the retention policy';
  reject('version-gone', `The content of version ${revision.version} of ${revision.key} was ${cause}.`);
}

/**
 * Rejects a write that would restore a removed version, or base an environment on one. No later promotion could tell
 * the overrides from the values of such a base.
 */
export function requireVersionsNotRemoved(
  state: StateView,
  { projectId, key }: ConfigName,
  { targetVersion, baseVersion }: { readonly targetVersion: number | null; readonly baseVersion: number | null },
): void {
  if (targetVersion !== null && includesVersion(removedRangesOf(state, { projectId, key }), targetVersion))
    reject('version-gone', `The content of version ${targetVersion} of ${key} was pruned or erased.`);
  if (baseVersion === null) return;
  const parentId = environmentOf(state, projectId)?.parentId;
  if (parentId !== undefined && includesVersion(removedRangesOf(state, { projectId: parentId, key }), baseVersion))
    reject(
      'version-gone',
      `This would base ${key} on version ${baseVersion} of the base project, whose content was pruned or erased. ` +
        'Write the values as an ordinary update instead.',
    );
}
