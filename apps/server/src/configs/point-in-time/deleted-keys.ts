import type { ConfigEntity } from '../config.entity';

/** Describes how complete the list of keys is. */
interface Completeness {
  /** The list covers deletions up to this log index. */
  readonly index: number;
  /** False if the list was truncated. */
  readonly isComplete: boolean;
}

/**
 * The sorted keys of a project that were deleted after a point in time. Only these keys can have belonged to an
 * earlier, since deleted config. For all other keys, the creation time in the state is enough.
 */
export class DeletedKeys {
  readonly #keys: ReadonlySet<string>;
  /** Set if the list was truncated: later keys may also have been deleted. */
  readonly #lastListedKey: string | undefined;

  constructor(
    keys: readonly string[],
    private readonly coverage: Completeness,
  ) {
    this.#keys = new Set(keys);
    this.#lastListedKey = coverage.isComplete ? undefined : keys.at(-1);
  }

  /** A config that changed after the list was read may have been deleted and recreated in the meantime. */
  mayInclude({ key, modIndex }: Pick<ConfigEntity, 'key' | 'modIndex'>): boolean {
    return (
      this.#keys.has(key) ||
      modIndex > this.coverage.index ||
      (this.#lastListedKey !== undefined && key > this.#lastListedKey)
    );
  }
}
