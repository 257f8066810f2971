import { countBetween } from './signal-history';
import type { Counters, Sample, SignalHistory } from './signal-history';

/** The period from a sample until now, without the client's warm-up. Its counts never decrease. */
export class OpenPeriod {
  /** It is kept here, because the history drops samples after ten minutes. */
  #firstCountedSample: Sample | undefined;

  constructor(
    private readonly history: SignalHistory,
    private readonly start: Sample,
  ) {}

  count(warmAt: number, now: Sample): Counters {
    this.#firstCountedSample ??= this.start.at >= warmAt ? this.start : this.history.findSample(warmAt);
    // During the warm-up, there is no such sample yet, and the period is empty.
    return countBetween(this.#firstCountedSample ?? now, now);
  }
}
