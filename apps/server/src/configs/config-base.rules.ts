import type { StateView } from '../consensus/state/state';
import type { WritableState } from '../consensus/state/transaction';
import { configBases } from './configs.table';

interface Place {
  readonly projectId: string;
  readonly key: string;
}

/**
 * The version of the base project's config that the content is based on. Null clears it and undefined keeps it. Only
 * changes to environments set it, so it never reaches a node that does not support it.
 */
export interface MayHaveBase {
  readonly baseVersion?: number | null;
}

export const baseVersionOf = (state: StateView, { projectId, key }: Place): number | null =>
  state.of(configBases).get(projectId, key)?.baseVersion ?? null;

/**
 * Stores the base version and returns the fields to add to the revision: `{ baseVersion }`, or `{}` if there is none.
 */
export function keepBase(
  state: WritableState,
  { projectId, key }: Place,
  { baseVersion: wanted }: MayHaveBase,
  index: number,
): { readonly baseVersion?: number } {
  const present = baseVersionOf(state, { projectId, key });
  const baseVersion = wanted === undefined ? present : wanted;
  if (baseVersion === null) {
    if (present !== null) state.of(configBases).delete(projectId, key);
    return {};
  }
  if (baseVersion !== present) state.of(configBases).put({ projectId, key, baseVersion, modIndex: index });
  return { baseVersion };
}
