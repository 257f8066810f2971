import type { VersionRange } from '../../content/configs/removed-versions.rules';

export const toRanges = (versions: readonly number[]): readonly VersionRange[] =>
  mergeRanges(versions.map((version) => [version, version]));

/** Sorts the ranges, and joins those that overlap or touch. */
export function mergeRanges(ranges: readonly VersionRange[]): readonly VersionRange[] {
  const merged: [number, number][] = [];
  for (const [first, last] of ranges.toSorted(([a], [b]) => a - b)) {
    const previous = merged.at(-1);
    if (previous && first <= previous[1] + 1) previous[1] = Math.max(previous[1], last);
    else merged.push([first, last]);
  }
  return merged;
}

/** Returns the first run of versions from 1 to `limit` that is in none of the ranges. */
export function firstGap(ranges: readonly VersionRange[], limit: number): VersionRange | undefined {
  // The added version 0 joins any range that starts at 1, so the gap always follows the first range.
  const [leading, next] = mergeRanges([[0, 0], ...ranges]);
  const first = (leading?.[1] ?? 0) + 1;
  const last = next ? Math.min(limit, next[0] - 1) : limit;
  return first <= limit ? [first, last] : undefined;
}
