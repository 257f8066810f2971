// Names the suspects of a failure: the changes that may have caused it. These are the changes in the ten minutes before
// its onset, except those that were made while the app was already failing. window.rules.ts defines the other terms.
//
// If the failure closely follows the last change, an older change with which the app has worked well is only less
// likely.
import type { Symptom } from './app-context.rules';
import { sumCountedWork } from './counted-work.rules';
import { hasEndedProcesses, isServiceFailure, isServiceOutage } from './failure-kinds.rules';
import { isBlamed, maxSuspects, wasFailingAt, watchMs } from './window.rules';
import type { Failure, NotedChange, WatchedApp } from './window.rules';

/** A failure closely follows a change if the app did at most this much good work in between. */
const closeToOnsetMs = 15_000;
/** An older change is then less likely if at least this much good work has followed it. */
const clearingWorkMs = 60_000;

/** Returns whether both concern the same config or, if neither names one, the same signal. */
export function isSameKind(known: Failure, { failure }: Symptom): boolean {
  if (known.key !== undefined || failure.key !== undefined) return known.key === failure.key;
  return known.signal === failure.signal;
}

/**
 * Returns whether the symptom may be an effect of a known failure. Failing responses and ended processes (`isOutage`)
 * show in many signals, whereas one failing job must not hide a change that breaks every response.
 */
export function covers(known: Failure, symptom: Symptom): boolean {
  const isOutage = known.signal === 'responses' || hasEndedProcesses(known);
  // Failed reloads and crashes that agents report on many instances (`isServiceOutage`) explain only more of the same.
  if (isServiceFailure(symptom.failure)) return isOutage || isServiceOutage(known);
  // No other failure explains a config that could not be parsed, or a listener that threw.
  if (symptom.failure.key !== undefined) return false;
  return isOutage || isSameKind(known, symptom);
}

/** Returns the changes in the ten minutes before the onset, the last one first. */
export function findSuspects(symptom: Symptom, { failures }: WatchedApp): readonly NotedChange[] {
  const { onsetAt } = symptom.failure;
  const related = failures.filter((known) => covers(known, symptom));
  const possible = symptom.changes
    .filter(({ at }) => at <= onsetAt && onsetAt - at <= watchMs)
    .filter(({ at }) => !related.some((known) => wasFailingAt(known, at)));
  // The changes before a recovery from any blamed failure, related or not, are suspects only if there is no newer one.
  const recoveryTimes = failures.filter(isBlamed).flatMap(({ recoveredAt }) => recoveredAt ?? []);
  const sinceRecovery = possible.filter(({ at }) => recoveryTimes.every((recoveredAt) => at > recoveredAt));
  const suspects = sinceRecovery.length > 0 ? sinceRecovery : possible;
  return withoutRepeats(suspects.toReversed()).slice(0, maxSuspects);
}

/** A change can appear both at its publication and at a restart. This keeps its first entry. */
function withoutRepeats(changes: readonly NotedChange[]): readonly NotedChange[] {
  const byIndex = new Map<number, NotedChange>();
  for (const change of changes) if (!byIndex.has(change.index)) byIndex.set(change.index, change);
  return [...byIndex.values()];
}

export const indexesOf = (changes: readonly NotedChange[]): readonly number[] => changes.map(({ index }) => index);

/** Turns a conclusive symptom into a failure with its suspects. */
export function toFailure(symptom: Symptom, app: WatchedApp): Failure {
  const { onsetAt } = symptom.failure;
  const possible = findSuspects(symptom, app);
  const [last] = possible;
  // This measures work instead of time, because nothing is counted while a service restarts and warms up.
  const goodWorkMsSince = (at: number, keys: readonly string[]): number =>
    sumCountedWork(app.work, keys, { from: at, to: onsetAt }).healthyMs;
  // For the last change, any good work counts, even that of processes which have not read it.
  const hasCloseSuspect = last !== undefined && goodWorkMsSince(last.at, []) <= closeToOnsetMs;
  const isLessLikely = ({ at, keys }: NotedChange): boolean =>
    hasCloseSuspect && goodWorkMsSince(at, keys) >= clearingWorkMs;
  const suspects = possible.filter((change) => !isLessLikely(change));
  const lessLikely = possible.filter(isLessLikely);
  const afterRestart = suspects.filter(({ isRestart }) => isRestart);
  return {
    ...symptom.failure,
    suspects: indexesOf(suspects),
    lessLikely: lessLikely.length > 0 ? indexesOf(lessLikely) : undefined,
    afterRestart: afterRestart.length > 0 ? indexesOf(afterRestart) : undefined,
  };
}
