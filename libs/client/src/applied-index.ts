import type { LiveValues } from './live-values';

/**
 * The log index up to which the service has applied every change. By default this is the index of the values, because
 * listeners run synchronously. With `saysApplied`, it is the index that the service has confirmed.
 */
export class AppliedIndex {
  #confirmed = 0;
  #history = 0;

  constructor(
    private readonly values: LiveValues,
    readonly isManual: boolean,
  ) {}

  get value(): number {
    const { index, changedAt, history } = this.values;
    if (!this.isManual) return index;
    const confirmed = this.#history === history ? this.#confirmed : 0;
    // If no value has changed since the confirmed index, later indexes need no confirmation.
    return confirmed >= changedAt ? index : confirmed;
  }

  /** Ignores an index that is ahead of the values: it belongs to the history from before a backup was restored. */
  confirm(index: number): void {
    if (index > this.values.index) return;
    this.#confirmed = index;
    this.#history = this.values.history;
  }
}
