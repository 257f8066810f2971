import { maxLatencyMs, probeFailureMs } from '../../../../../libs/client/src/signals/signal-source';
import type { Count, SignalTotals } from '../../../../../libs/client/src/signals/signal-source';
import type { Family } from './families';
import type { Tally } from './tally';

const plus = (count: Count | undefined, good: number, bad: number): Count => ({
  all: (count?.all ?? 0) + good + bad,
  bad: (count?.bad ?? 0) + bad,
});

/** Accumulates the increases of metric families as the signals of a health report. */
export class RunningTotals {
  readonly #totals: { -readonly [Signal in keyof SignalTotals]: SignalTotals[Signal] } = {};
  #probeFailedAt = -Infinity;

  get snapshot(): SignalTotals {
    return { ...this.#totals };
  }

  add({ subject, counter }: Family, increase: Tally, now: number): void {
    const totals = this.#totals;
    const { good, bad } = increase;
    if (subject === 'outgoing calls') totals.calls = plus(totals.calls, good, bad);
    else if (subject === 'outcomes')
      totals.outcomes = { ...totals.outcomes, [counter]: plus(totals.outcomes?.[counter], good, bad) };
    else this.#addResponses(increase, now);
  }

  /** Probes count in seconds, so that their frequency does not matter. */
  addTime(elapsedMs: number, now: number): void {
    const { probes } = this.#totals;
    if (!probes) return;
    const seconds = Math.min(elapsedMs, probeFailureMs) / 1_000;
    const isFailing = now - this.#probeFailedAt < probeFailureMs;
    this.#totals.probes = isFailing ? plus(probes, 0, seconds) : plus(probes, seconds, 0);
  }

  #addResponses({ good, refused, bad, goodProbes, badProbes, timed, timedMs }: Tally, now: number): void {
    const totals = this.#totals;
    totals.responses = plus(totals.responses, good + refused, bad);
    totals.refusals = plus(totals.refusals, good, refused);
    if (timed > 0) {
      const { all = 0, totalMs = 0 } = totals.latency ?? {};
      totals.latency = { all: all + timed, totalMs: totalMs + Math.min(timedMs, timed * maxLatencyMs) };
    }
    if (goodProbes + badProbes > 0) totals.probes ??= { all: 0, bad: 0 };
    if (badProbes > 0) this.#probeFailedAt = now;
  }
}
