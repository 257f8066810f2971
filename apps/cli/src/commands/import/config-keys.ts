import type { ImportNote, ImportResult } from './import-result';

/** Leaves room for the project's name in the schema name `PROJECT.KEY`, and for a file extension. */
const maxKeyLength = 120;

/** The keys of the last import, by their source. */
export type EarlierKeys = ReadonlyMap<string, string>;

/**
 * Keeps the key of every source that still exists, even if a colliding name has appeared or gone. Running agents know
 * configs by key, and would otherwise serve the values of another source.
 */
export function withStableKeys<Result extends ImportResult>(
  earlierKeys: EarlierKeys,
  convert: (earlierKeys: EarlierKeys) => Result,
): Result {
  const result = convert(new Map());
  const remaining = result.configs.map(({ source, key }) => ({ source, key, earlier: earlierKeys.get(source) }));
  if (remaining.every(({ key, earlier = key }) => key === earlier)) return result;
  return convert(new Map(remaining.flatMap(({ source, earlier }) => (earlier ? [[source, earlier] as const] : []))));
}

/** Turns names from another system into valid config keys that are unique, even on a file system that ignores case. */
export class ConfigKeys {
  readonly #sourcesByKey = new Map<string, string>();

  constructor(
    private readonly notes: ImportNote[],
    private readonly earlierKeys: EarlierKeys = new Map(),
  ) {
    for (const [source, key] of earlierKeys) this.#sourcesByKey.set(key.toLowerCase(), source);
  }

  /** Slashes become dots, and other invalid characters become dashes. A key that is taken gets a number. */
  claim(name: string, source: string): string {
    const preferred =
      name
        .replaceAll('/', '.')
        .replace(/[^\w.-]+/g, '-')
        .replace(/^[^A-Za-z0-9]+/, '')
        .slice(0, maxKeyLength)
        .replace(/[.-]+$/, '') || 'config';
    const earlier = this.earlierKeys.get(source) ?? '';
    const keepsKey = earlier.startsWith(preferred) && /^(?:-\d+)?$/.test(earlier.slice(preferred.length));
    let key = keepsKey ? earlier : preferred;
    for (let number = 2; !keepsKey && this.#sourcesByKey.has(key.toLowerCase()); number++)
      key = `${preferred}-${number}`;
    const owner = this.#sourcesByKey.get(preferred.toLowerCase());
    if (owner !== undefined && owner !== source)
      this.notes.push({
        kind: 'warning',
        subject: source,
        message: `Imported as ${key}, because its name collides with that of ${owner}.`,
      });
    this.#sourcesByKey.set(key.toLowerCase(), source);
    return key;
  }
}
