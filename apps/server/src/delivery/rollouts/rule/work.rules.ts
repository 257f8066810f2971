// Adds up the counters of several processes or periods.
import type { Counters } from './counters.rules';
import { builtInSignals, kindOf, maxOutcomes } from './signals.rules';
import type { Work } from './signals.rules';

export const noWork: Work = { all: 0, bad: 0, seconds: 0 };

/** Adds up one signal over the processes that measure it. */
export function sumWork(signal: string, periods: readonly Counters[]): Work {
  const sum = { all: 0, bad: 0, seconds: 0 };
  for (const { counts, seconds } of periods) {
    const count = counts[signal];
    if (!count) continue;
    sum.all += count.all;
    sum.bad += count.bad;
    sum.seconds += seconds;
  }
  return sum;
}

/**
 * Lists the `known` signals and those in the counters. Outcomes are capped, because each process can add its own names.
 */
export function signalsIn(periods: readonly Counters[], known: readonly string[] = []): readonly string[] {
  const signals = new Set(known);
  for (const { counts } of periods) for (const signal in counts) signals.add(signal);
  const outcomes = [...signals].filter((signal) => kindOf(signal) === 'outcomes');
  return [...builtInSignals.filter((signal) => signals.has(signal)), ...outcomes.slice(0, maxOutcomes)];
}
