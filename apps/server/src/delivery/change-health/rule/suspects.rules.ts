// Names the changes that may have caused a failure.
import { sumCountedWork } from './counted-work.rules';
import { hasEndedProcesses, isServiceFailure, isServiceOutage } from './failed-processes.rules';
import type { Symptom } from './stage.rules';
import { isBlamed, maxSuspects, wasFailingAt, watchMs } from './window.rules';
import type { Failure, NotedChange, WatchedApp } from './window.rules';

/** A change with at most this much good work before the onset clears the older ones that were followed by enough. */
const closeToOnsetMs = 15_000;
const clearingWorkMs = 60_000;

export const isSameKind = (known: Failure, { failure }: Symptom): boolean =>
  known.key === failure.key && (known.key !== undefined || known.signal === failure.signal);

/** An outage shows in many signals, whereas one failing job must not hide a change that breaks every response. */
export function covers(known: Failure, symptom: Symptom): boolean {
  const isOutage = known.signal === 'responses' || hasEndedProcesses(known);
  if (isServiceFailure(symptom.failure)) return isOutage || isServiceOutage(known);
  return symptom.failure.key === undefined && (isOutage || isSameKind(known, symptom));
}

/** Returns the changes in the ten minutes before the onset, the last one first. */
export function findSuspects(symptom: Symptom, { failures }: WatchedApp): readonly NotedChange[] {
  const { onsetAt } = symptom.failure;
  const related = failures.filter((known) => covers(known, symptom));
  const possible = symptom.changes
    .filter(({ at }) => at <= onsetAt && onsetAt - at <= watchMs)
    .filter(({ at }) => !related.some((known) => wasFailingAt(known, at)));
  // The changes before a recovery are suspects only of a relapse that no newer change explains.
  const recoveredAt = Math.max(...failures.filter(isBlamed).map((known) => known.recoveredAt ?? -Infinity));
  const newer = possible.filter(({ at }) => at > recoveredAt);
  // A change can appear both at its publication and at a restart. The later one counts.
  const byIndex = new Map<number, NotedChange>();
  for (const change of (newer.length > 0 ? newer : possible).toReversed())
    if (!byIndex.has(change.index)) byIndex.set(change.index, change);
  return [...byIndex.values()].slice(0, maxSuspects);
}

export const indexesOf = (changes: readonly NotedChange[]): readonly number[] => changes.map(({ index }) => index);

export function toFailure(symptom: Symptom, app: WatchedApp): Failure {
  const { onsetAt } = symptom.failure;
  const possible = findSuspects(symptom, app);
  const [last] = possible;
  // This measures work instead of time, because nothing is counted while a service restarts and warms up.
  const hasCloseSuspect =
    last !== undefined && sumCountedWork(app.work, [], { from: last.at, to: onsetAt }).healthyMs <= closeToOnsetMs;
  const isLessLikely = ({ at, keys }: NotedChange): boolean =>
    hasCloseSuspect && sumCountedWork(app.work, keys, { from: at, to: onsetAt }).healthyMs >= clearingWorkMs;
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
