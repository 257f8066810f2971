import type { RolloutOffer } from '../src/rollouts/rollout-offer';
import { SignalHistory } from '../src/signals/signal-history';
import type { SignalTotals } from '../src/signals/signal-source';
import { TrialCounters } from '../src/rollouts/trial-counters';
import { SimulatedClock } from './simulated-clock';

const periods = { warmUpMs: 30_000, beforeMs: 600_000 };
const offer: RolloutOffer = {
  id: 'r',
  attempt: 1,
  isHalted: false,
  reportMs: 5_000,
  texts: new Map(),
  counters: periods,
};

/** Starts a client whose totals are a function of its age in seconds, and makes an offer at the given age. */
function offerAt(seconds: number, totalsAt: (seconds: number) => SignalTotals) {
  const clock = new SimulatedClock();
  const startedAt = clock.now();
  const history = new SignalHistory({ read: () => totalsAt((clock.now() - startedAt) / 1_000) }, clock);
  clock.advance(seconds * 1_000);
  const counters = new TrialCounters(history, startedAt, periods, undefined);
  return (afterSeconds: number) => {
    clock.advance(afterSeconds * 1_000);
    return counters.describe(offer);
  };
}

const steady = (seconds: number): SignalTotals => ({
  responses: { all: 4 * seconds, bad: seconds },
  latency: { all: 3 * seconds, totalMs: 20 * seconds },
  outcomes: { jobs: { all: 2 * seconds, bad: seconds } },
});
const steadyFor = (seconds: number) => ({ seconds, ...steady(seconds) });

describe('the counters of an attempt', () => {
  it.each([
    { age: 1_000, before: 600, since: 25 },
    { age: 100, before: 70, since: 25 },
    { age: 10, before: 0, since: 5 },
  ])("omit the client's warm-up and outlast the history, for an offer after $age s", ({ age, before, since }) => {
    const reportAfter = offerAt(age, steady);
    expect(reportAfter(0)).toEqual({ counters: { before: steadyFor(before), since: steadyFor(0) } });
    expect(reportAfter(25)).toEqual({ counters: { before: steadyFor(before), since: steadyFor(since) } });
    expect(reportAfter(900)).toEqual({ counters: { before: steadyFor(before), since: steadyFor(since + 900) } });
  });

  it('are omitted while nothing is measured, and do not count the past again afterwards', () => {
    const reportAfter = offerAt(100, (seconds) => (seconds > 98 && seconds < 110 ? {} : steady(seconds)));
    expect(reportAfter(5)).toEqual({});
    expect(reportAfter(5).counters).toHaveProperty('since', { seconds: 10, ...steady(12) });
  });

  it('count a new signal from zero, in whole numbers whose good part never decreases', () => {
    const reportAfter = offerAt(100, (seconds) =>
      seconds > 100 ? { probes: { all: seconds - 100, bad: seconds - 100.4 } } : {},
    );
    expect(reportAfter(1.6).counters).toHaveProperty('since.probes', { all: 1, bad: 1 });
    expect(reportAfter(0.4).counters).toHaveProperty('since.probes', { all: 2, bad: 2 });
  });
});
