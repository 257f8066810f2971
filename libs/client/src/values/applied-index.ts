import type { LiveValues } from './live-values';

/**
 * The log index up to which the service has applied every change. By default this is the index of the values, because
 * listeners run synchronously. With the `reportsApplied` option (`isManual`), it is the index that the service has
 * confirmed by calling `reportApplied`.
 */
export class AppliedIndex {
  #confirmedIndex = 0;
  #confirmedGeneration = 0;
  #wasEverConfirmed = false;
  /** Why the service has not applied the latest changes, if it has reported a reason. */
  problem: string | undefined;

  constructor(
    private readonly values: LiveValues,
    readonly isManual: boolean,
  ) {}

  get value(): number {
    const { index, lastChangeIndex, generation } = this.values;
    if (!this.isManual) return index;
    // The generation changes when a backup is restored, which makes earlier indexes meaningless.
    const confirmed = this.#confirmedGeneration === generation ? this.#confirmedIndex : 0;
    // If no value has changed since the confirmed index, later indexes need no confirmation.
    return confirmed >= lastChangeIndex ? index : confirmed;
  }

  /** Whether the service has confirmed any index. Always true without `reportsApplied`. */
  get hasConfirmedAny(): boolean {
    return this.hasConfirmed(0);
  }

  /** Whether the service has confirmed this index. Always true without `reportsApplied`. */
  hasConfirmed(index: number): boolean {
    return !this.isManual || (this.#wasEverConfirmed && this.#confirmedIndex >= index);
  }

  /**
   * Records a confirmed index. An index that is ahead of the values is ignored: it dates from before a backup was
   * restored.
   */
  confirm(index: number): void {
    if (index > this.values.index) return;
    this.problem = undefined;
    this.#wasEverConfirmed = true;
    this.#confirmedIndex = index;
    this.#confirmedGeneration = this.values.generation;
  }
}
