// When a rollout picks this instance as a holder or a control, the instance receives an offer. From then on, it reports
// its signals for two periods, which the server compares: `before` the offer, and `since` the offer. The client's first
// moments (the warm-up) belong to neither, because a service that has just started is often slow or failing.
//
// The offer gives the lengths of these periods. A cluster of release 0.5.0 asks for other periods, and gets a legacy
// report. An older one asks for none.
//
// A `Sample` has the signals' running totals at one time, and `SignalHistory` keeps those of the last ten minutes.
// Times are milliseconds on the client's monotonic clock.
import type { RolloutOffer } from './rollout-offer';
import { OpenPeriod } from '../signals/open-period';
import { isMeasured } from '../signals/signal-history';
import type { Counters, Sample, SignalHistory } from '../signals/signal-history';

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
  readonly #sampleAtOffer: Sample;
  /** Counts from the offer until now. */
  readonly #since: OpenPeriod;

  constructor(
    private readonly history: SignalHistory,
    private readonly clientStartedAt: number,
    { counters: periods, signals: legacyPeriods }: RolloutOffer,
    lastCandidate: LastCandidate | undefined,
  ) {
    this.#sampleAtOffer = history.sampleNow();
    this.#since = new OpenPeriod(history, this.#sampleAtOffer);
    // If the cluster asks for no periods, `before` covers the whole history, in case an upgrade asks for it later.
    const warmUpMs = (periods ?? legacyPeriods)?.warmUpMs ?? 0;
    const beforeMs = periods?.beforeMs ?? legacyPeriods?.totalMs ?? Infinity;
    const beforeStartsAt = Math.max(clientStartedAt + warmUpMs, this.#sampleAtOffer.at - beforeMs);
    // Failures that an earlier candidate caused must not look normal now, so the counts from before it are reused.
    const overlapsEarlierCandidate = lastCandidate !== undefined && lastCandidate.at > beforeStartsAt;
    this.before = overlapsEarlierCandidate ? lastCandidate.before : history.countSince(beforeStartsAt);
  }

  /**
   * Returns the fields with counts for the trial's next report, or none if the service measures no signal. Pass the
   * latest offer, because a cluster upgrade changes the format mid-rollout.
   */
  describe({ counters: periods, signals: legacyPeriods }: RolloutOffer): {
    readonly counters?: object;
    readonly signals?: object;
  } {
    const now = this.history.sampleNow();
    if (!isMeasured(now)) return {};
    if (periods) {
      const since = this.#since.count(this.clientStartedAt + periods.warmUpMs, now);
      return { counters: { before: this.before, since } };
    }
    return legacyPeriods ? { signals: this.#describeLegacy(legacyPeriods, now) } : {};
  }

  /** A legacy report has a long and a short sliding window instead of `since`. Their warm-up starts at the offer. */
  #describeLegacy({ warmUpMs, totalMs, recentMs }: NonNullable<RolloutOffer['signals']>, now: Sample): object {
    const warmUpEndsAt = this.#sampleAtOffer.at + warmUpMs;
    const countLast = (ms: number): Counters => this.history.countSince(Math.max(warmUpEndsAt, now.at - ms));
    return {
      before: toLegacyCounts(this.before),
      total: toLegacyCounts(countLast(totalMs)),
      recent: toLegacyCounts(countLast(recentMs)),
    };
  }
}

function toLegacyCounts({ seconds, responses, stalls }: Counters): object {
  return {
    responses: responses?.all ?? 0,
    failedResponses: responses?.bad ?? 0,
    seconds,
    // `stalls.bad` is the number of seconds in which the event loop was blocked.
    stalledSeconds: Math.min(seconds, stalls?.bad ?? 0),
  };
}
