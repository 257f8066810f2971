// Names the suspects of a failure: the difference between the app's last good values and those that fail, newest first.
// Changes that were made while the app was already failing are left out. Without a suspect, the changes of the last ten
// minutes are less likely causes. window.rules.ts defines the other terms.
import { type AppContext, listArrivals, type Symptom } from './app-context.rules';
import { explainsOtherSignals, isServiceFailure, isServiceOutage } from './failure-kinds.rules';
import {
  type Failure,
  isOngoing,
  maxSuspects,
  type NotedChange,
  type UntestedChange,
  wasFailingAt,
  type WatchedApp,
  watchMs,
} from './window.rules';

/** Returns whether both concern the same config or, if neither names one, the same signal. */
export function isSameKind(known: Failure, { failure }: Symptom): boolean {
  if (known.key !== undefined || failure.key !== undefined) return known.key === failure.key;
  return known.signal === failure.signal;
}

/**
 * Returns whether the symptom may be an effect of a known failure. Failing responses and ended processes (`explainsOtherSignals`)
 * show in many signals, whereas one failing job must not hide a change that breaks every response.
 */
export function covers(known: Failure, symptom: Symptom): boolean {
  // Failed reloads and crashes that agents report on many instances (`isServiceOutage`) explain only more of the same.
  if (isServiceFailure(symptom.failure)) return explainsOtherSignals(known) || isServiceOutage(known);
  // No other failure explains a config that could not be parsed, or a listener that threw.
  if (symptom.failure.key !== undefined) return false;
  return explainsOtherSignals(known) || isSameKind(known, symptom);
}

/** Returns the changes that arrived before the symptom, and before any failure that lasts. The newest comes first. */
function selectEarlier(
  arrivals: readonly NotedChange[],
  symptom: Symptom,
  { failures }: WatchedApp,
): readonly NotedChange[] {
  const related = failures.filter((known) => isOngoing(known) && covers(known, symptom));
  return arrivals
    .filter(({ at }) => at <= symptom.failure.onsetAt && !related.some((known) => wasFailingAt(known, at)))
    .sort((a, b) => b.at - a.at || b.index - a.index)
    .slice(0, maxSuspects);
}

export function findSuspects(symptom: Symptom, app: WatchedApp): readonly NotedChange[] {
  const toArrival = ({ index, at, keys, restartedAt = Infinity }: UntestedChange): NotedChange =>
    restartedAt <= symptom.failure.onsetAt ? { index, at: restartedAt, keys, isRestart: true } : { index, at, keys };
  return selectEarlier(symptom.changes.map(toArrival), symptom, app);
}

export const indexesOf = (changes: readonly NotedChange[]): readonly number[] => changes.map(({ index }) => index);

/** Adds the untested changes that have arrived while the app seemed to recover from the failure. */
export function withLaterSuspects(failure: Failure, { untested }: AppContext): Failure {
  const { recoveringSince = Infinity } = failure;
  const later = untested.filter(({ at, restartedAt = at, isPending }) => !isPending && restartedAt > recoveringSince);
  if (later.length === 0) return failure;
  const suspects = [...new Set([...indexesOf(later).toReversed(), ...failure.suspects])].slice(0, maxSuspects);
  return { ...failure, suspects, lessLikely: undefined };
}

/** Turns a conclusive symptom into a failure with its suspects. */
export function toFailure(symptom: Symptom, context: AppContext): Failure {
  const { app } = context;
  const suspects = findSuspects(symptom, app);
  const recent = listArrivals(context).filter(({ at }) => symptom.failure.onsetAt - at <= watchMs);
  const lessLikely = suspects.length > 0 ? [] : selectEarlier(recent, symptom, app);
  const afterRestart = suspects.filter(({ isRestart }) => isRestart);
  return {
    ...symptom.failure,
    suspects: indexesOf(suspects),
    lessLikely: lessLikely.length > 0 ? indexesOf(lessLikely) : undefined,
    afterRestart: afterRestart.length > 0 ? indexesOf(afterRestart) : undefined,
  };
}
