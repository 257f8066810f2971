// An outcome is a kind of job whose results a program counts under a name of its choice, such as `send-mail`.
// A rollout of a shared config also runs in other projects (consumers), and its owner must not see their outcomes'
// names. So the rules know such an outcome by a hash of its name. The owner could test guesses of the name against that
// hash, so users see only a number: "job 2".
import { hash } from 'node:crypto';
import { outcomePrefix } from '../../instances/counters.rules';
import type { ObservedProcess } from '../../judging/process.rules';
import { signalsIn } from '../../judging/work.rules';
import type { AppProgress } from './progress.rules';

/** Each name gets its own hash. If outcomes were merged, a busy one would dilute the failures of a rare one. */
export const hideOutcomeName = (name: string): string => `#${hash('sha256', name, 'hex').slice(0, 6)}`;

const hiddenSignalPattern = new RegExp(`^${outcomePrefix}#[0-9a-f]{6}$`);

const isHidden = (signal: string): boolean => hiddenSignalPattern.test(signal);

/** Returns the list to store for the app. New outcomes are appended, so that the known ones keep their numbers. */
export function listHiddenOutcomes(
  { hiddenOutcomes = [] }: AppProgress,
  processes: readonly ObservedProcess[],
): AppProgress['hiddenOutcomes'] {
  const counters = processes.flatMap(({ report }) => report?.counters?.since ?? []);
  const hidden = signalsIn(counters, hiddenOutcomes).filter(isHidden);
  return hidden.length > 0 ? hidden : undefined;
}

/**
 * Returns the name of a signal for users. A rollout of release 0.8.0 stored no `hiddenOutcomes`, so the caller can pass
 * the app's other signals to number them by.
 */
export function showSignal(signal: string, app: AppProgress | undefined, otherSignals: readonly string[] = []): string {
  if (!isHidden(signal)) return signal;
  const numbered = new Set([...(app?.hiddenOutcomes ?? []), ...otherSignals.filter(isHidden), signal]);
  const number = [...numbered].indexOf(signal) + 1;
  return `${outcomePrefix}job ${number}`;
}
