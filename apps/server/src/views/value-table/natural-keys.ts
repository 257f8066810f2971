import { inBatches } from '../../common/batches';
import { mapInSlices } from '../../common/time-slicer';

const runLimits = { items: 1_000, size: Infinity };

/**
 * Maps a key to a string that sorts in natural order. Each number is prefixed with its length. Ties such as `a` and `A`
 * are broken per segment, so that the keys of a folder stay adjacent.
 */
const sortKeyOf = (key: string): string =>
  key
    .split('.')
    .map((segment) => {
      const natural = segment
        .toLowerCase()
        .replace(/0*(\d+)/g, (_match, digits: string) => `0${String.fromCharCode(digits.length)}${digits}`);
      return `${natural} ${segment}`;
    })
    .join(' ');

/**
 * Sorts the keys that follow `after`, pinned ones first. Short runs are sorted in time slices, and merged only as far
 * as they are read.
 */
export async function sortNaturally(
  keys: Iterable<string>,
  after?: string,
  isPinned?: (key: string) => boolean,
): Promise<Iterable<string>> {
  const rankedKeyOf = (key: string): string => `${isPinned?.(key) ? 0 : 1}${sortKeyOf(key)}`;
  const start = after === undefined ? '' : rankedKeyOf(after);
  const runs = await mapInSlices([...inBatches(keys, runLimits, () => 0)], (run) =>
    run
      .map((key) => ({ key, sortKey: rankedKeyOf(key) }))
      .filter(({ sortKey }) => sortKey > start)
      .sort((a, b) => (a.sortKey < b.sortKey ? 1 : -1)),
  );
  return mergeRuns(runs);
}

type DescendingRun = { readonly key: string; readonly sortKey: string }[];

function* mergeRuns(runs: readonly DescendingRun[]): Generator<string> {
  const headOf = (run: DescendingRun): string => run.at(-1)?.sortKey ?? '\uffff';
  for (;;) {
    const next = runs.reduce((least, run) => (headOf(run) < headOf(least) ? run : least), []).pop();
    if (!next) return;
    yield next.key;
  }
}
