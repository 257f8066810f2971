// Prepares one app's evidence for a step: the values that each process runs, the restarts that have first used a change,
// and which of a rollout's holders are judged here too. window.rules.ts defines the terms.
import { sumCountedWork } from './counted-work.rules';
import { clockToleranceMs, type WindowEvidence } from './evidence.rules';
import { type PoolStarts, updatePoolStarts } from './pool-starts.rules';
import { followRestarts } from './restarts.rules';
import { findHiddenKeys, withoutCandidate } from './rollout-holders.rules';
import { mayHaveChange, toAppProcesses, valuesOf } from './running-values.rules';
import {
  isOngoing,
  type LastGood,
  minProofMs,
  type NotedChange,
  type Period,
  type UntestedChange,
  type WatchedApp,
  type WorkPeriod,
} from './window.rules';

/** The time within which a change that fails everything is called worse. */
const verdictMs = 35_000;

const hasWorkedIn = (period: Period, change: UntestedChange, work: readonly WorkPeriod[]): boolean =>
  sumCountedWork(work, change, period).healthyMs >= minProofMs;

/** Returns the untested changes that had not been seen to work when the newest rollout began, or came after that. */
function selectUnprovenAtRollout(
  untested: readonly UntestedChange[],
  watched: WatchedApp | undefined,
  rolloutStartedAt = Infinity,
): readonly UntestedChange[] {
  const { work = [], suspectedSince = Infinity } = watched ?? {};
  // A slow start delays the first failure, and so the verdict.
  const wasSuspected = suspectedSince < rolloutStartedAt;
  const awaitedVerdict = ({ at, restartedAt = at }: UntestedChange): boolean =>
    wasSuspected || restartedAt > rolloutStartedAt - verdictMs;
  return untested
    .filter((change) => !change.isPending && awaitedVerdict(change))
    .filter((change) => !hasWorkedIn({ from: change.at, to: rolloutStartedAt }, change, work));
}

/** Returns an app's processes with their values, and what their starts mean for its untested changes. */
export function followApp(
  { app, untested }: LastGood,
  changes: readonly NotedChange[],
  evidence: WindowEvidence,
  knownPoolStarts: PoolStarts,
  watched?: WatchedApp,
) {
  const own = evidence.processes.filter((process) => process.app === app);
  const poolStarts = updatePoolStarts(knownPoolStarts, own);
  const processes = toAppProcesses(own, [...untested, ...changes], poolStarts);
  const failedRestarts = evidence.failedRestarts?.filter((failed) => failed.app === app) ?? [];
  // A start with a candidate is also a start with the published values of all other configs.
  const starters = processes.map((process) => withoutCandidate(process, evidence.rolloutStartedAt));
  const followed = followRestarts(untested, { app, processes: starters, failedRestarts, now: evidence.now });
  const isFailing = watched?.failures.some(isOngoing) ?? false;
  const work = watched?.work ?? [];
  const unproven = selectUnprovenAtRollout(followed.untested, watched, evidence.rolloutStartedAt);
  const judged = processes.map((process) => {
    const values = valuesOf(process, process.lastSeenAt);
    // If a change has worked since a holder ended, its candidate was the cause.
    const mayBeCause = (change: UntestedChange): boolean =>
      change.at <= values.at + clockToleranceMs &&
      mayHaveChange(values, change) &&
      !hasWorkedIn({ from: process.lastSeenAt, to: Infinity }, change, work);
    // Holders also show whether a failure has ended.
    const isJudged = isFailing || unproven.some(mayBeCause);
    const hiddenKeys = findHiddenKeys(process, evidence);
    return { ...(isJudged ? withoutCandidate(process, evidence.rolloutStartedAt) : process), hiddenKeys };
  });
  const awaitedInstances = evidence.awaitedInstances?.filter((awaited) => awaited.app === app) ?? [];
  return { ...followed, processes: judged, failedRestarts, awaitedInstances, poolStarts };
}
