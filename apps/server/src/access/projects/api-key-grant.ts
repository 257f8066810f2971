import { listNames } from '../../common/problems/list-names';
import { reject } from '../../common/problems/rejected';
import type { TableView } from '../../storage/consensus/state/table-view';

export const defaultKeyName = 'default';

/** One config key, or all keys that begin with `start`. */
interface PermittedRange {
  readonly start: string;
  readonly isPrefix: boolean;
}

const contains = (range: PermittedRange | undefined, key: string): boolean =>
  range?.isPrefix ? key.startsWith(range.start) : key === range?.start;

/** Sorts the patterns, and drops those that another one covers: `web`, `db.host` and `db*` become `db*` and `web`. */
function toDisjointRanges(patterns: readonly string[]): readonly PermittedRange[] {
  const starts = patterns.map((pattern) => pattern.replace(/\*$/, '')).sort();
  const ranges: PermittedRange[] = [];
  for (const start of starts) {
    // A prefix sorts directly before everything that it covers, so only the last range needs checking.
    const isCovered = contains(ranges.at(-1), start);
    if (!isCovered) ranges.push({ start, isPrefix: patterns.includes(`${start}*`) });
  }
  return ranges;
}

/** The configs that a limited API key can read. A pattern is a config key, or a prefix followed by `*`. */
export class PermittedConfigs {
  /** In key order, and without overlaps. */
  readonly #ranges: readonly PermittedRange[];

  constructor(readonly patterns: readonly string[]) {
    this.#ranges = toDisjointRanges(patterns);
  }

  /**
   * Checks the last range that starts at or before the key. The search is binary, because streams call it for each
   * change.
   */
  has(key: string): boolean {
    let low = 0;
    let high = this.#ranges.length;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.#ranges[middle]!.start <= key) low = middle + 1;
      else high = middle;
    }
    return low > 0 && contains(this.#ranges[low - 1], key);
  }

  /** Yields the project's permitted rows in key order, without visiting any other row. */
  *select<Row extends object>(table: TableView<Row, 'byProject'>, projectId: string): Generator<Row> {
    for (const { start, isPrefix } of this.#ranges) {
      if (isPrefix) {
        yield* table.list('byProject', [projectId], { prefix: start });
      } else {
        const row = table.get(projectId, start);
        if (row) yield row;
      }
    }
  }
}

/** The access that a valid API key gives. It never changes. */
export interface ApiKeyGrant {
  readonly projectId: string;
  readonly apiKeyHash: string;
  readonly name: string;
  /** Null if the key can read every config of the project. */
  readonly permitted: PermittedConfigs | null;
}

export const permitsAny = (permitted: PermittedConfigs | null, keys: readonly string[]): boolean =>
  permitted === null || keys.some((key) => permitted.has(key));

/** Rejects instead of omitting configs, because a client would take a forbidden config for a missing one. */
export function requirePermitted({ name, permitted }: ApiKeyGrant, keys: Iterable<string>): void {
  if (permitted === null) return;
  const forbidden = [...keys].filter((key) => !permitted.has(key));
  if (forbidden.length === 0) return;
  reject(
    'config-not-permitted',
    `The API key "${name}" cannot read ${listNames(forbidden)}. ` +
      `Request only the configs that it permits (${listNames(permitted.patterns)}), or use another key.`,
  );
}
