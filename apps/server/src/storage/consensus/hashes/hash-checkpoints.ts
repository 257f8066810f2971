/** State hashes by index. */
export type CheckpointHashes = ReadonlyMap<number, string>;

/** Every node records its hash at each index that is a multiple of this, and keeps the most recent hashes. */
const checkpointInterval = 64;
const maxCheckpoints = 64;

/** This node's state hashes at the checkpoint indexes that all nodes share. */
export class HashCheckpoints {
  readonly #hashes = new Map<number, string>();

  /** Call this after each applied entry. The hash is computed only at checkpoint indexes. */
  record(index: number, hash: () => string): void {
    if (index % checkpointInterval !== 0) return;
    this.#hashes.set(index, hash());
    if (this.#hashes.size <= maxCheckpoints) return;
    const [oldest] = this.#hashes.keys();
    if (oldest !== undefined) this.#hashes.delete(oldest);
  }

  get hashes(): CheckpointHashes {
    return this.#hashes;
  }

  /** Discards all hashes. Call this when the state is replaced. */
  clear(): void {
    this.#hashes.clear();
  }
}
