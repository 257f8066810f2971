import type { ConfigEntity } from '../config.entity';

/** Describes how complete the list of keys is. */
interface Completeness {
  /** The list covers deletions up to this log index. */
  readonly index: number;
  /** False if the list was truncated. */
  readonly isAll: boolean;
}

/**
 * The sorted keys of a project that were deleted after a point in time. Only these keys can have belonged to an
 * earlier, since deleted config. For all other keys, the creation time in the state is enough.
 */
export class DeletedKeys {
  readonly #keys: ReadonlySet<string>;
  /** Set if the list was truncated: later keys may also have been deleted. */
  readonly #last: string | undefined;

  constructor(
    keys: readonly string[],
    private readonly known: Completeness,
  ) {
    this.#keys = new Set(keys);
    this.#last = known.isAll ? undefined : keys.at(-1);
  }

  /** A config that changed after the list was read may have been deleted and recreated in the meantime. */
  mayInclude({ key, modIndex }: Pick<ConfigEntity, 'key' | 'modIndex'>): boolean {
    return this.#keys.has(key) || modIndex > this.known.index || (this.#last !== undefined && key > this.#last);
  }
}
