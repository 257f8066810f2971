// Decides whether the failed work of an app's holders delays the stage or halts the rollout.
// DESIGN.md has the reason for every constant.
//
// The input is one scorecard for each signal of the app, and of each group of its instances, such as a zone.
// - A scorecard has a debt for the holders and one for the controls. A debt is a leaky bucket of lost work, in seconds:
//   it rises by one each second in a total outage, and drains while the work succeeds.
// - An episode lasts while the holders have a debt. It counts the events `with` the change and `without` it.
//
// A small debt makes a scorecard suspicious, which only delays the stage.
// A large one sets `failingSince`, and halts the rollout after a wait.
// One exception covers an instance that fails for its own reasons, such as a broken machine:
// 1. The worst holder of an episode is its suspect.
// 2. If the suspect worked at first and the other holders still do, it is an isolated failure, and cannot halt.
// 3. Once another holder has run the change for longer, it becomes the app's outlier, whose work no longer counts.
import type { Scorecard, Episode } from './scorecard.rules';
import { describeScope, scaleToStage, wholeApp } from './comparison.rules';
import type { Finding } from './comparison.rules';
import { suspiciousDebt } from './debt.rules';
import { isLive } from './evidence.rules';
import type { ObservedProcess } from './evidence.rules';
import type { AppView } from './losses.rules';
import type { AppProgress, Progress } from './progress.rules';
import { describeCounts, kindOf, signalRules } from './signals.rules';

const minute = 60_000;

/**
 * How long the holders must be failing before a halt. The wait is longer if the failure began well after the change,
 * if the controls do not confirm that the change is the cause, or if the signal is noisy. For example, latency is noisy,
 * because it also rises during a warm-up. Failed responses are reliable.
 * A failure that began under an earlier leader (`inherited`) counts as `later`, because its onset is unknown.
 */
const waitsMs = {
  early: {
    attributable: { reliable: 0, noisy: 3 * minute },
    ambiguous: { reliable: 5 * minute, noisy: 5 * minute },
  },
  later: {
    attributable: { reliable: 2 * minute, noisy: 10 * minute },
    ambiguous: { reliable: 10 * minute, noisy: 10 * minute },
  },
} as const;

/** An outage is an episode with at least this share and number of failures. */
const outageShare = 0.8;
const minOutageCount = 10;
const minPartialWaitMs = 30_000;
/** The controls' debt is not in the log, so a new leader needs this long to see whether they are failing too. */
export const newLeaderWatchMs = minute;
/** The controls are healthy if their debt has stayed below this share of the holders' debt. */
const maxControlDebtShare = 0.25;
/** How long a holder must work with the change before a failure can be its own fault. */
const goodStartMs = 3 * minute;
/** How much longer than that holder another one must work, to rule out a delayed failure. */
const peerMarginMs = goodStartMs;
/** The number of events, such as responses, that a suspect's peers (the other holders) need to count as healthy. */
const minPeerCount = 30;

export type SuspiciousScorecard = Scorecard & { readonly episode: Episode };

const isOutage = (episode: Episode): boolean =>
  episode.with.bad >= Math.max(minOutageCount, outageShare * episode.with.all);

/** Returns whether a scorecard holds the stage back. */
export function isSuspicious(scorecard: Scorecard, rollout: Progress): scorecard is SuspiciousScorecard {
  const { episode, holders, signal } = scorecard;
  if (!episode || rollout.ignore.some((ignored) => ignored === kindOf(signal))) return false;
  // Short-lived processes are always warming up, and have almost no baseline, so only an outage counts.
  const isShortLived = rollout.apps.some((app) => app.app === scorecard.app && app.isShortLived);
  if (isShortLived && !isOutage(episode)) return false;
  // `scaleToStage` shortens a duration for short stages, and rounds it to whole milliseconds.
  const debtMs = holders.debt * 1_000;
  return debtMs >= scaleToStage(suspiciousDebt * 1_000, rollout);
}

/** Returns a finding for each scorecard, the most informative first. A conclusive finding halts the rollout. */
export const judgeDebts = (view: AppView, scorecards: readonly SuspiciousScorecard[]): readonly Finding[] =>
  withNarrowestScopeFirst(scorecards).map((scorecard) => {
    const { app, group, signal, before, episode } = scorecard;
    const haltsAt = findHaltTime(view, scorecard);
    const kind = kindOf(signal);
    const isWaitOver = haltsAt !== undefined && haltsAt <= view.now;
    return {
      // Holders that are idle or recovering still have a debt, but must not cause a halt.
      isConclusive: isWaitOver && episode.isWorsening,
      text: `${describeScope(app, group)}: ${describeCounts(signal, { ...episode, before })}.`,
      advice: kind === 'responses' ? undefined : `If that is intended, repeat the change with --ignore ${kind}.`,
      haltsAt,
    };
  });

/** If only one group is affected, it tells the reader more than its app does. */
function withNarrowestScopeFirst(scorecards: readonly SuspiciousScorecard[]): readonly SuspiciousScorecard[] {
  const ofApp = scorecards.filter(({ group }) => group === wholeApp);
  const ofGroups = scorecards.filter(({ group }) => group !== wholeApp);
  const isOneGroup = new Set(ofGroups.map(({ group }) => group)).size === 1;
  return isOneGroup ? [...ofGroups, ...ofApp] : [...ofApp, ...ofGroups];
}

function findHaltTime(view: AppView, scorecard: SuspiciousScorecard): number | undefined {
  const { failingSince, onset } = scorecard.episode;
  if (failingSince === undefined || findIsolatedFailure(view, scorecard)) return undefined;
  const haltsAt = failingSince + waitMsOf(view, scorecard);
  if (onset !== 'inherited') return haltsAt;
  // The failure began under an earlier leader.
  const remainingWatchMs = newLeaderWatchMs - scorecard.watchedSeconds * 1_000;
  return Math.max(haltsAt, view.now + remainingWatchMs);
}

function waitMsOf({ rollout, app }: AppView, scorecard: SuspiciousScorecard): number {
  const { signal, episode } = scorecard;
  const isEarly = episode.onset === 'early';
  // An app with one instance has no controls, so the timing alone has to show the cause.
  const isAttributable = areControlsHealthy(scorecard) || (isEarly && app.size === 1);
  const waitsForOnset = isEarly ? waitsMs.early : waitsMs.later;
  const { reliable, noisy } = isAttributable ? waitsForOnset.attributable : waitsForOnset.ambiguous;
  // The wait of a noisy signal must outlast a warm-up, so it does not shrink with the stage.
  if (signalRules[kindOf(signal)].isNoisy) return noisy;
  // A partial failure always gets a wait, because a cold cache or connection pool can cause one.
  const waitMs = isOutage(episode) ? reliable : Math.max(reliable, minPartialWaitMs);
  return scaleToStage(waitMs, rollout);
}

const areControlsHealthy = ({ holders, episode }: SuspiciousScorecard): boolean =>
  episode.without.all > 0 && episode.peakControlDebt < holders.debt * maxControlDebtShare;

const liveHoldersOf = ({ processes, now }: AppView, { group }: Scorecard): readonly ObservedProcess[] =>
  processes.filter((it) => it.role === 'holder' && isLive(it, now) && (group === wholeApp || it.group === group));

/**
 * Returns the suspect if it is an isolated failure. An app can have only one, because a second suggests that the change
 * is at fault.
 */
function findIsolatedFailure(view: AppView, scorecard: SuspiciousScorecard): ObservedProcess | undefined {
  const { suspect } = scorecard.episode;
  if (!suspect) return undefined;
  const hasOtherOutlier = view.app.outlier !== undefined && view.app.outlier !== suspect.instance;
  const arePeersHealthy = suspect.peers.total.all >= minPeerCount && suspect.peers.debt < suspiciousDebt;
  if (hasOtherOutlier || !arePeersHealthy) return undefined;
  // `roleSince` is when the process became a holder. `suspect.since` is when it first stood out, while the debt
  // was still small.
  const hasWorkedAtFirst = ({ roleSince }: ObservedProcess): boolean =>
    suspect.since - roleSince > scaleToStage(goodStartMs, view.rollout);
  return liveHoldersOf(view, scorecard).find(
    (holder) => holder.instance === suspect.instance && hasWorkedAtFirst(holder),
  );
}

/**
 * Returns the name of the app's outlier. A change can fail after a delay, as a leak does, so the isolated failure may
 * only be the first of many. It qualifies once a peer has outlasted the same delay by `peerMarginMs`.
 */
export function findOutlier(view: AppView, scorecards: readonly SuspiciousScorecard[]): string | undefined {
  for (const scorecard of scorecards) {
    const { failingSince } = scorecard.episode;
    const isolated = findIsolatedFailure(view, scorecard);
    if (!isolated || failingSince === undefined) continue;
    const hasOutlasted = (peer: ObservedProcess): boolean => {
      // If the change is at fault, a peer that received it a minute later should fail a minute later.
      const lagMs = Math.max(0, peer.roleSince - isolated.roleSince);
      const expectedFailureAt = failingSince + lagMs;
      return view.now - expectedFailureAt >= scaleToStage(peerMarginMs, view.rollout);
    };
    const peers = liveHoldersOf(view, scorecard).filter(({ instance }) => instance !== isolated.instance);
    if (peers.some(hasOutlasted)) return isolated.instance;
  }
  return view.app.outlier;
}

/** Returns the longest failure of each signal, which the log keeps for the next leader. */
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
