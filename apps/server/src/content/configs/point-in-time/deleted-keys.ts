import type { ConfigEntity } from '../tables/config.entity';

/** Describes how complete the list of keys is. */
interface Coverage {
  /** The list covers deletions up to this log index. */
  readonly index: number;
  /** False if the list was truncated. */
  readonly isComplete: boolean;
}

/**
 * The sorted keys of a project that were deleted after a point in time. If a config was created after that time, its
 * key can have belonged to an earlier config only if the key is in this list. For all other keys, no history lookup is
 * needed.
 */
export class DeletedKeys {
  readonly #keys: ReadonlySet<string>;
  /** Set if the list was truncated: later keys may also have been deleted. */
  readonly #lastListedKey: string | undefined;

  constructor(
    keys: readonly string[],
    private readonly coverage: Coverage,
  ) {
    this.#keys = new Set(keys);
    this.#lastListedKey = coverage.isComplete ? undefined : keys.at(-1);
  }

  /**
   * Returns whether the key may have been deleted. A config that changed after the list was read counts too, because
   * it may have been deleted and recreated in the meantime.
   */
  mayInclude({ key, modIndex }: Pick<ConfigEntity, 'key' | 'modIndex'>): boolean {
    return (
      this.#keys.has(key) ||
      modIndex > this.coverage.index ||
      (this.#lastListedKey !== undefined && key > this.#lastListedKey)
    );
  }
}
