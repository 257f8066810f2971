import { countBetween, type Counters, type Sample, type SignalHistory } from './signal-history';

/**
 * Counts the service's work since a rollout or a change began, for the reports by which the cluster judges it. `start`
 * is the sample of the running totals at that time. The period omits the warm-up, the time just after the client's
 * start, in which a service is often slow or failing. The counts never decrease.
 */
export class OpenPeriod {
  /** `start`, or else the first sample after the warm-up. It is cached, because the history keeps only ten minutes. */
  #firstCountedSample: Sample | undefined;

  constructor(
    private readonly history: SignalHistory,
    private readonly start: Sample,
  ) {}

  /** Returns the work up to `latest`. `warmUpEndsAt` is on the samples' clock, the monotonic `Clock.now()`. */
  count(warmUpEndsAt: number, latest: Sample): Counters {
    this.#firstCountedSample ??= this.start.at >= warmUpEndsAt ? this.start : this.history.findSample(warmUpEndsAt);
    // During the warm-up, there is no such sample yet, and the period is empty.
    return countBetween(this.#firstCountedSample ?? latest, latest);
  }
}
