// Finds the configs and overrides that the caller of a promotion asked for, but that do not reach the target.
import { isAtOrBelow } from '../json/json-pointer';

interface Path {
  readonly key: string;
  readonly pointer: string;
}

interface KeptOverride extends Path {
  readonly value?: unknown;
  readonly parentValue?: unknown;
}

/** The fields of a promotion's response that say what it leaves out. */
export interface PromotionOmissions {
  readonly kept: readonly KeptOverride[];
  readonly skipped?: readonly { readonly key: string }[];
  readonly unmerged?: readonly { readonly key: string; readonly reason: string }[];
}

export type SkipReason = 'deleted-in-base' | 'temporary-in-source' | 'text-edited';

export const isMissingInBase = ({ pointer, value, parentValue }: Omit<KeptOverride, 'key'>): boolean =>
  pointer === '' && value !== undefined && parentValue === undefined;

/**
 * Returns the configs that a promotion skips. Two omissions count only for named keys, because the caller has chosen
 * them: a deletion that the environment's overrides block, and a text whose merge the request turns off.
 */
export function findSkippedKeys(
  { kept, skipped = [], unmerged = [] }: PromotionOmissions,
  namedKeys: readonly string[],
): readonly { readonly key: string; readonly reason: SkipReason }[] {
  const named = new Set(namedKeys);
  const reasons = new Map<string, SkipReason>();
  for (const { key } of kept.filter(isMissingInBase)) if (named.has(key)) reasons.set(key, 'deleted-in-base');
  for (const { key } of skipped) reasons.set(key, 'temporary-in-source');
  for (const { key, reason } of unmerged)
    if (reason !== 'not-requested' || named.has(key)) reasons.set(key, 'text-edited');
  return Array.from(reasons, ([key, reason]) => ({ key, reason }));
}

/** Returns the target's overrides that keep an included override of the source out. */
export function findBlockedIncludes(
  { kept }: PromotionOmissions,
  include: readonly Path[],
  keepsConflicts: boolean,
): readonly Path[] {
  const overlaps = (one: Path, other: Path): boolean =>
    one.key === other.key && (isAtOrBelow(one.pointer, other.pointer) || isAtOrBelow(other.pointer, one.pointer));
  return kept
    .filter(({ pointer }) => !(keepsConflicts && pointer === ''))
    .filter((override) => include.some((included) => overlaps(included, override)));
}
