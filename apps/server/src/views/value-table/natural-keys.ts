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

/** Yields the sorted keys that follow `after`, which need not be one of them. */
export type SortedKeys = (after?: string) => Iterable<string>;

type Run = readonly { readonly key: string; readonly sortKey: string }[];

/** Sorts the keys, pinned ones first. Short runs are sorted in time slices, and merged only as far as they are read. */
export async function sortNaturally(keys: Iterable<string>, isPinned?: (key: string) => boolean): Promise<SortedKeys> {
  const rankedKeyOf = (key: string): string => `${isPinned?.(key) ? 0 : 1}${sortKeyOf(key)}`;
  const runs = await mapInSlices([...inBatches(keys, runLimits, () => 0)], (run) =>
    run.map((key) => ({ key, sortKey: rankedKeyOf(key) })).sort((a, b) => (a.sortKey < b.sortKey ? -1 : 1)),
  );
  return (after) => mergeRuns(runs, after === undefined ? '' : rankedKeyOf(after));
}

interface Reader {
  readonly run: Run;
  /** -1 if no key of the run follows the start. */
  position: number;
}

function* mergeRuns(runs: readonly Run[], start: string): Generator<string> {
  const readers = runs.map((run): Reader => ({ run, position: run.findIndex(({ sortKey }) => sortKey > start) }));
  const headOf = ({ run, position }: Reader): string => run[position]?.sortKey ?? '\uffff';
  const exhausted: Reader = { run: [], position: 0 };
  for (;;) {
    const reader = readers.reduce((least, other) => (headOf(other) < headOf(least) ? other : least), exhausted);
    const next = reader.run[reader.position];
    if (!next) return;
    reader.position += 1;
    yield next.key;
  }
}
