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
  const [[, end] = [0, 0], next] = mergeRanges([[0, 0], ...ranges]);
  return end < limit ? [end + 1, Math.min(limit, (next?.[0] ?? Infinity) - 1)] : undefined;
}
