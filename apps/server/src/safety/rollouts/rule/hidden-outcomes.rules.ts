// An outcome is a kind of job whose results a program counts under a name of its choice, such as `send-mail`. Its
// signal is then called `outcomes:send-mail`.
// A rollout of a shared config also runs in other projects (consumers). The project that owns the config must not see
// the names of their outcomes, so the rollout replaces each with a hash: `outcomes:#1a2b3c`. The owner could test
// guesses of the name against that hash, so users see only a number: `outcomes:job 2`.
import { hash } from 'node:crypto';
import { outcomePrefix } from '../../instances/counters.rules';
import type { ObservedProcess } from '../../judging/process.rules';
import { signalsIn } from '../../judging/work.rules';
import type { AppProgress } from './progress.rules';

/** Each name gets its own hash. If outcomes were merged, a busy one would dilute the failures of a rare one. */
export const hideOutcomeName = (name: string): string => `#${hash('sha256', name, 'hex').slice(0, 6)}`;

const hiddenSignalPattern = new RegExp(`^${outcomePrefix}#[0-9a-f]{6}$`);

const isHidden = (signal: string): boolean => hiddenSignalPattern.test(signal);

/**
 * Returns the app's next `hiddenOutcomes`: its hashed signals, whose positions are the numbers that users see. Newly
 * reported ones are appended, so that the known ones keep their numbers.
 */
export function listHiddenOutcomes(
  { hiddenOutcomes = [] }: AppProgress,
  processes: readonly ObservedProcess[],
): AppProgress['hiddenOutcomes'] {
  // `since` has the counts of each signal since the process joined the rollout.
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
