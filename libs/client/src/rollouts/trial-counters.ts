// When a rollout picks this instance as a holder or a control, the instance receives an offer. From then on, it reports
// its signals for two periods, which the server compares: `before` the offer, and `since` the offer. The client's first
// moments (the warm-up) belong to neither, because a service that has just started is often slow or failing.
// The offer gives the lengths of these periods.
//
// A `Sample` has the signals' running totals at one time, and `SignalHistory` keeps those of the last ten minutes.
// Times are milliseconds on the client's monotonic clock.
import type { CounterPeriods, RolloutOffer } from './rollout-offer';
import { OpenPeriod } from '../signals/open-period';
import { type Counters, isMeasured, type SignalHistory } from '../signals/signal-history';

/** Describes the last rollout in which this client held a candidate that has not been published. */
export interface LastCandidate {
  /** The last time at which the client held that candidate. */
  readonly at: number;
  /** The counts from before that rollout. */
  readonly before: Counters;
}

/** Counts the work in one trial, which is this client's part in a rollout. Create it when the offer arrives. */
export class TrialCounters {
  readonly before: Counters;
  /** Counts from the offer until now. */
  readonly #since: OpenPeriod;

  constructor(
    private readonly history: SignalHistory,
    private readonly clientStartedAt: number,
    { warmUpMs, beforeMs }: CounterPeriods,
    lastCandidate: LastCandidate | undefined,
  ) {
    const sampleAtOffer = history.sampleNow();
    this.#since = new OpenPeriod(history, sampleAtOffer);
    const beforeStartsAt = Math.max(clientStartedAt + warmUpMs, sampleAtOffer.at - beforeMs);
    // Failures that an earlier candidate caused must not look normal now, so the counts from before it are reused.
    const overlapsEarlierCandidate = lastCandidate !== undefined && lastCandidate.at > beforeStartsAt;
    this.before = overlapsEarlierCandidate ? lastCandidate.before : history.countSince(beforeStartsAt);
  }

  /**
   * Returns the field with counts for the trial's next report, or none if the service measures no signal. Pass the
   * latest offer, because a halt ends the warm-up.
   */
  describe({ counters: periods }: RolloutOffer): { readonly counters?: object } {
    const now = this.history.sampleNow();
    if (!periods || !isMeasured(now)) return {};
    const since = this.#since.count(this.clientStartedAt + periods.warmUpMs, now);
    return { counters: { before: this.before, since } };
  }
}
