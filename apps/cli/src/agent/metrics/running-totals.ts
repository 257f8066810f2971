import {
  type Count,
  maxLatencyMs,
  probeFailureMs,
  type SignalTotals,
} from '../../../../../libs/client/src/signals/signal-source';
import type { Family } from './families';
import type { Tally } from './tally';

const plus = (count: Count | undefined, { good = 0, bad = 0 }): Count => ({
  all: (count?.all ?? 0) + good + bad,
  bad: (count?.bad ?? 0) + bad,
});

/** Adds up how much a service's Prometheus counters grow between scrapes, as the signals that rollouts judge. */
export class RunningTotals {
  readonly #totals: { -readonly [Signal in keyof SignalTotals]: SignalTotals[Signal] } = {};
  #probeFailedAt: number | undefined;

  get snapshot(): SignalTotals {
    return { ...this.#totals };
  }

  add({ subject, counter }: Family, increase: Tally, now: number): void {
    const totals = this.#totals;
    const { good, bad } = increase;
    if (subject === 'outgoing calls') totals.calls = plus(totals.calls, { good, bad });
    else if (subject === 'outcomes')
      totals.outcomes = { ...totals.outcomes, [counter]: plus(totals.outcomes?.[counter], { good, bad }) };
    else this.#addResponses(increase, now);
  }

  /**
   * Adds the time since the previous scrape to the `probes` signal: as bad if a health probe failed recently, and
   * otherwise as good. The signal counts seconds instead of probes, so that it does not depend on how often the service
   * is probed.
   */
  addProbeSeconds(elapsedMs: number, now: number): void {
    const { probes } = this.#totals;
    if (!probes) return;
    // A probe's result is valid only for `probeFailureMs`, so a longer gap between scrapes does not count in full.
    const seconds = Math.min(elapsedMs, probeFailureMs) / 1_000;
    const hasFailedRecently = this.#probeFailedAt !== undefined && now - this.#probeFailedAt < probeFailureMs;
    this.#totals.probes = plus(probes, hasFailedRecently ? { bad: seconds } : { good: seconds });
  }

  #addResponses({ good, refused, bad, goodProbes, badProbes, timed: timedCount, timedMs }: Tally, now: number): void {
    const totals = this.#totals;
    // A refused request, such as a 404, is not a failed response. It is bad only in the separate `refusals` signal.
    totals.responses = plus(totals.responses, { good: good + refused, bad });
    totals.refusals = plus(totals.refusals, { good, bad: refused });
    if (timedCount > 0) {
      const { all = 0, totalMs = 0 } = totals.latency ?? {};
      const cappedMs = Math.min(timedMs, timedCount * maxLatencyMs);
      totals.latency = { all: all + timedCount, totalMs: totalMs + cappedMs };
    }
    // The `probes` signal stays absent until the service gets its first probe.
    if (goodProbes + badProbes > 0) totals.probes ??= { all: 0, bad: 0 };
    if (badProbes > 0) this.#probeFailedAt = now;
  }
}
