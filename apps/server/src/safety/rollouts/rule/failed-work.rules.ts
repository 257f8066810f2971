// Turns the failed work of an app's holders (the processes that have the change) into findings for the user, and into
// the summary that the log keeps. A finding is evidence against the change.
//
// A scorecard (../../judging/scorecard.rules.ts) tracks one signal, such as failed responses, in the whole app or in
// one group of its instances, such as a zone. It is suspicious while so much of the holders' work has failed that the
// stage must wait. Its `episode` has the counts of that time, and `before` those from before the change. `judgeFailure`
// decides when that is conclusive.
import { isSuspicious, judgeFailure } from '../../judging/failures.rules';
import { describeScope, wholeApp } from '../../judging/groups.rules';
import type { Scorecard, SuspiciousScorecard } from '../../judging/scorecard.rules';
import { describeCounts, kindOf } from '../../judging/signals.rules';
import type { Finding } from '../../judging/trial.rules';
import { newApp } from './cuts.rules';
import type { RolloutAppView } from './evidence.rules';
import { showSignal } from './hidden-outcomes.rules';
import type { AppProgress, Progress } from './progress.rules';

/** Returns a finding for each scorecard, the most informative first. A conclusive finding halts the rollout. */
export const judgeFailedWork = (view: RolloutAppView, scorecards: readonly SuspiciousScorecard[]): readonly Finding[] =>
  withNarrowestScopeFirst(scorecards).map((scorecard) => {
    const { app, group, signal, before, episode } = scorecard;
    // `showSignal` gives a job whose name is hidden a number instead, as in `job 1`.
    const counts = describeCounts(showSignal(signal, view.app), { ...episode, before });
    const kind = kindOf(signal);
    // `--ignore` accepts every kind of signal except failed responses.
    const canBeIgnored = kind !== 'responses';
    return {
      ...judgeFailure(view, scorecard),
      text: `${describeScope(app, group)}: ${counts}.`,
      advice: canBeIgnored ? `If that is intended, repeat the change with --ignore ${kind}.` : undefined,
    };
  });

/** If only one group is affected, it comes first, because it locates the problem more precisely than the app does. */
function withNarrowestScopeFirst(scorecards: readonly SuspiciousScorecard[]): readonly SuspiciousScorecard[] {
  const ofApp = scorecards.filter(({ group }) => group === wholeApp);
  const ofGroups = scorecards.filter(({ group }) => group !== wholeApp);
  const isOneGroup = new Set(ofGroups.map(({ group }) => group)).size === 1;
  return isOneGroup ? [...ofGroups, ...ofApp] : [...ofApp, ...ofGroups];
}

/**
 * Returns, for each signal, when its oldest failure began (in milliseconds since the epoch) and in which group. The log
 * keeps them for the next leader.
 */
export function summarizeFailures(
  scorecards: readonly SuspiciousScorecard[],
): Pick<AppProgress, 'failingSince' | 'failingGroups'> {
  const failingSince: Record<string, number> = {};
  const failingGroups: Record<string, string> = {};
  for (const { signal, group, episode } of scorecards) {
    const earliestSoFar = failingSince[signal] ?? Infinity;
    if (episode.failingSince === undefined || episode.failingSince >= earliestSoFar) continue;
    failingSince[signal] = episode.failingSince;
    failingGroups[signal] = group;
  }
  return { failingSince, failingGroups };
}

/** Takes the scorecards of any of the rollout's apps, and returns those that delay the stage. */
export const findSuspicious = (scorecards: readonly Scorecard[], rollout: Progress): readonly SuspiciousScorecard[] =>
  scorecards.filter((scorecard): scorecard is SuspiciousScorecard => {
    // An app that the rollout has not stored yet is judged with the defaults.
    const app = rollout.apps.find((other) => other.app === scorecard.app) ?? newApp(scorecard.app);
    // The shared rules also judge published changes, and call either case a trial.
    return isSuspicious(scorecard, { trial: rollout, app });
  });
