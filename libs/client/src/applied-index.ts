import type { LiveValues } from './live-values';

/**
 * The log index up to which the service has applied every change. By default this is the index of the values, because
 * listeners run synchronously. With the `saysApplied` option (`isManual`), it is the index that the service has
 * confirmed by calling `sayApplied`.
 */
export class AppliedIndex {
  #confirmedIndex = 0;
  #confirmedGeneration = 0;

  constructor(
    private readonly values: LiveValues,
    readonly isManual: boolean,
  ) {}

  get value(): number {
    const { index, lastChangeIndex, generation } = this.values;
    if (!this.isManual) return index;
    const confirmed = this.#confirmedGeneration === generation ? this.#confirmedIndex : 0;
    // If no value has changed since the confirmed index, later indexes need no confirmation.
    return confirmed >= lastChangeIndex ? index : confirmed;
  }

  /**
   * Records a confirmed index. An index that is ahead of the values is ignored: it dates from before a backup was
   * restored.
   */
  confirm(index: number): void {
    if (index > this.values.index) return;
    this.#confirmedIndex = index;
    this.#confirmedGeneration = this.values.generation;
  }
}
