import type { RolloutOffer } from './rollout-offer';
import { countBetween } from '../signals/signal-history';
import type { Counters, Sample, SignalHistory } from '../signals/signal-history';

/** When this client last held an unpublished candidate, and its counters from before that. */
export interface LastHeld {
  readonly at: number;
  readonly before: Counters;
}

/** Counts the work before and since the offer of one attempt. Create it when the offer arrives. */
export class TrialCounters {
  readonly before: Counters;
  readonly #offer: Sample;
  /** The start of `since`. It is kept here, because an attempt can outlast the history. */
  #first: Sample | undefined;

  constructor(
    private readonly history: SignalHistory,
    private readonly clientStartedAt: number,
    { counters, signals }: RolloutOffer,
    lastHeld: LastHeld | undefined,
  ) {
    this.#offer = history.sampleNow();
    const warmUpMs = (counters ?? signals)?.warmUpMs ?? 0;
    const beforeMs = counters?.beforeMs ?? signals?.totalMs ?? Infinity;
    const from = Math.max(clientStartedAt + warmUpMs, this.#offer.at - beforeMs);
    // The failures that halted one rollout must not make failures look normal in the next.
    this.before = lastHeld && lastHeld.at > from ? lastHeld.before : history.countSince(from);
  }

  /** Returns the report fields that the latest offer asks for. An upgrade can change them during an attempt. */
  describe({ counters, signals }: RolloutOffer): { readonly counters?: object; readonly signals?: object } {
    const now = this.history.sampleNow();
    if (Object.keys(now.measured).length === 0) return {};
    if (counters) return { counters: { before: this.before, since: this.#countSinceOffer(counters.warmUpMs, now) } };
    if (!signals) return {};
    const countLast = (ms: number): Counters =>
      this.history.countSince(Math.max(this.#offer.at + signals.warmUpMs, now.at - ms));
    return {
      signals: {
        before: toSignalCounts(this.before),
        total: toSignalCounts(countLast(signals.totalMs)),
        recent: toSignalCounts(countLast(signals.recentMs)),
      },
    };
  }

  #countSinceOffer(warmUpMs: number, now: Sample): Counters {
    const warmAt = this.clientStartedAt + warmUpMs;
    this.#first ??= this.#offer.at >= warmAt ? this.#offer : this.history.findSample(warmAt);
    return countBetween(this.#first ?? now, now);
  }
}

/** The format of cluster version 5. */
function toSignalCounts({ seconds, responses, stalls }: Counters): object {
  return {
    responses: responses?.all ?? 0,
    failedResponses: responses?.bad ?? 0,
    seconds,
    stalledSeconds: Math.min(seconds, stalls?.bad ?? 0),
  };
}
