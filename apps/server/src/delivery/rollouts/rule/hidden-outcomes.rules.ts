// The owner of a shared config must not see the names that a consumer gives its outcomes. The rules know such an outcome
// by a hash of its name. That could be guessed, so users see only its position in the app, as in "job 2".
import { hash } from 'node:crypto';
import { outcomePrefix } from '../../instances/counters.rules';
import type { ObservedProcess } from '../../judging/process.rules';
import { signalsIn } from '../../judging/work.rules';
import type { AppProgress } from './progress.rules';

/** Outcomes must stay apart, because a busy one would dilute the failures of a rare one. */
export const hideOutcomeName = (name: string): string => `#${hash('sha256', name, 'hex').slice(0, 6)}`;

const hiddenSignalPattern = new RegExp(`^${outcomePrefix}#[0-9a-f]{6}$`);

/** Appends the hidden outcomes that are new, so that the known ones keep their numbers. */
export function listHiddenOutcomes(
  { hiddenOutcomes = [] }: AppProgress,
  processes: readonly ObservedProcess[],
): AppProgress['hiddenOutcomes'] {
  const counters = processes.flatMap(({ report }) => report?.counters?.since ?? []);
  const hidden = signalsIn(counters, hiddenOutcomes).filter((signal) => hiddenSignalPattern.test(signal));
  return hidden.length > 0 ? hidden : undefined;
}

/** Returns the name of a signal for users. `others` numbers the outcomes that the log lacks, as in a rollout of 0.8.0. */
export function showSignal(signal: string, app: AppProgress | undefined, others: readonly string[] = []): string {
  if (!hiddenSignalPattern.test(signal)) return signal;
  const hidden = new Set([
    ...(app?.hiddenOutcomes ?? []),
    ...others.filter((it) => hiddenSignalPattern.test(it)),
    signal,
  ]);
  return `${outcomePrefix}job ${[...hidden].indexOf(signal) + 1}`;
}
