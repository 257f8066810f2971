import type { ConfigName } from '../../common/config-name';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { configBases } from './tables/configs.table';

/**
 * The version of the base project's config that the content is based on. Null clears the base version, and undefined
 * keeps it. The field is set only for environments, so it never reaches a node of a release without environments.
 */
export interface BaseVersionField {
  readonly baseVersion?: number | null;
}

export const baseVersionOf = (state: StateView, { projectId, key }: ConfigName): number | null =>
  state.of(configBases).get(projectId, key)?.baseVersion ?? null;

/**
 * Stores the base version and returns the fields to add to the revision: `{ baseVersion }`, or `{}` if there is none.
 */
export function storeBaseVersion(
  state: WritableState,
  { projectId, key }: ConfigName,
  { baseVersion: requested }: BaseVersionField,
  index: number,
): { readonly baseVersion?: number } {
  const current = baseVersionOf(state, { projectId, key });
  const baseVersion = requested === undefined ? current : requested;
  if (baseVersion === null) {
    if (current !== null) state.of(configBases).delete(projectId, key);
    return {};
  }
  if (baseVersion !== current) state.of(configBases).put({ projectId, key, baseVersion, modIndex: index });
  return { baseVersion };
}
