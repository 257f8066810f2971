// Combines several sets of counters. Each set has the counts of all signals over some time, usually in one process:
//   { seconds: 5, counts: { responses: { all: 100, bad: 2 }, 'outcomes:send-mail': { all: 3, bad: 0 } } }
// `all` counts events, and `bad` the failed ones. An outcome is a kind of job that a service counts under a name of its
// choice, here `send-mail`. signals.rules.ts defines the signals.
import { builtInSignals, type Counters, maxOutcomes } from '../instances/counters.rules';
import { isResponsesOrOutcomes, kindOf, type Work } from './signals.rules';

export const noWork: Work = { all: 0, bad: 0, seconds: 0 };

/** Adds up one signal. Two processes that measured it for 5 s give 10 `seconds`, so rates stay per process. */
export function sumWork(signal: string, counterSets: readonly Counters[]): Work {
  const sum = { all: 0, bad: 0, seconds: 0 };
  for (const { counts, seconds } of counterSets) {
    const count = counts[signal];
    if (!count) continue;
    sum.all += count.all;
    sum.bad += count.bad;
    sum.seconds += seconds;
  }
  return sum;
}

/** Returns whether the counters measure requests or jobs, even if there were none. */
export const hasWorkSignal = (counterSets: readonly (Counters | undefined)[]): boolean =>
  counterSets.some((counters) => Object.keys(counters?.counts ?? {}).some(isResponsesOrOutcomes));

/** Counts the requests that neither failed nor were refused, and the jobs that succeeded. */
export function countSuccesses(counterSets: readonly Counters[]): number {
  const totals = signalsIn(counterSets)
    .filter(isResponsesOrOutcomes)
    .map((signal) => sumWork(signal, counterSets));
  const unfailedCount = totals.reduce((sum, { all, bad }) => sum + all - bad, 0);
  // A refusal (3xx or 4xx) is bad only in the signal `refusals`, so `unfailedCount` still includes it.
  return Math.max(0, unfailedCount - sumWork('refusals', counterSets).bad);
}

/**
 * Lists the signals that appear in the counters, and those that the caller already tracks. The number of outcomes is
 * capped, because services can name any number. Tracked ones come first, so that a new name never displaces them.
 */
export function signalsIn(counterSets: readonly Counters[], tracked: readonly string[] = []): readonly string[] {
  const signals = new Set(tracked);
  for (const { counts } of counterSets) for (const signal in counts) signals.add(signal);
  const outcomes = [...signals].filter((signal) => kindOf(signal) === 'outcomes');
  return [...builtInSignals.filter((signal) => signals.has(signal)), ...outcomes.slice(0, maxOutcomes)];
}

export function addCounters(a: Counters, b: Counters): Counters {
  const entries = signalsIn([a, b]).map((signal) => {
    const { all, bad } = sumWork(signal, [a, b]);
    return [signal, { all, bad }] as const;
  });
  return { seconds: a.seconds + b.seconds, counts: Object.fromEntries(entries) };
}
