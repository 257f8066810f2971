// Decides whether the failed work of an app is a reason to wait, and when it is conclusive evidence against the change.
// Holders are the processes that have the change, and controls are those that are compared with them.
// DESIGN.md has the reason for every constant.
//
// The input is a scorecard, which tracks one signal in the app or in a group of its instances, such as a zone.
// - A scorecard has a debt for the holders and one for the controls. A debt is a leaky bucket of lost work, in seconds:
//   it rises by one each second in a total outage, and drains while the work succeeds.
// - An episode lasts while the holders have a debt. It counts the events `with` the change and `without` it.
//
// A debt of 5 s makes a scorecard suspicious. One of 20 s sets `failingSince`, and becomes conclusive after a wait: it
// then halts a rollout, or counts as harm by a published change. scorecard.rules.ts describes the fields.
// A single broken machine is an exception, which outlier.rules.ts decides.
//
// An `AppView` is one app in a trial, which is the period in which a change is judged. See trial.rules.ts.
// `scaleToStage` shortens a period if the stage lasts under ten minutes.
// Times are epoch milliseconds on the leader's clock.
import { type Count, noCount } from '../instances/counters.rules';
import {
  earlierShareOf,
  failingShare,
  healthyShare,
  outageShare,
  wasAppHealthy,
  wasFailingBefore,
} from './baseline.rules';
import { failingDebt, suspiciousDebt } from './debt.rules';
import { findIsolatedFailure } from './outlier.rules';
import { isCurrentHolder, isPending, reportOf } from './process.rules';
import type { Episode, Scorecard, SuspiciousScorecard } from './scorecard.rules';
import { kindOf, signalRules } from './signals.rules';
import { type AppBaseline, type AppView, type Finding, scaleToStage } from './trial.rules';
import { sumWork } from './work.rules';

const minute = 60_000;

/**
 * How long the holders must be failing before that is conclusive. The wait is longer:
 * - if the holders first worked well with the change for over 30 s (`later`). A failure that began under an earlier
 *   leader (`inherited`) also counts as `later`, because its onset is unknown;
 * - if an unrelated incident could be the cause (`ambiguous`);
 * - if the signal is `noisy`, as latency is, which also rises during a warm-up. Failed responses are `reliable`.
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

/** An outage needs this many failures. */
export const minOutageCount = 10;
/** The shortest wait for a failure that is not an outage. */
const minPartialWaitMs = 30_000;
/** The controls' debt is not in the log, so a new leader needs this long to see whether they are failing too. */
export const newLeaderWatchMs = minute;
/** The controls are healthy if their debt has stayed below this share of the holders' debt. */
const maxControlDebtShare = 0.25;

export const isOutage = ({ all, bad }: Count): boolean => bad >= Math.max(minOutageCount, outageShare * all);

/** An outage counts if it makes up the episode, or if it has lasted long enough to make the holders fail by itself. */
const hasOutage = (episode: Episode): boolean =>
  isOutage(episode.with) || (episode.outageSeconds >= failingDebt && episode.with.bad >= minOutageCount);

/** Returns whether the holders have lost so much work that the change cannot be called harmless. */
export function isSuspicious(
  scorecard: Scorecard,
  { trial, app }: Pick<AppView, 'trial' | 'app'>,
): scorecard is SuspiciousScorecard {
  const { episode, holders, signal } = scorecard;
  // Without an episode, the holders have no debt. `ignore` has the kinds of signals that the user chose not to judge.
  if (!episode || trial.ignore.some((ignored) => ignored === kindOf(signal))) return false;
  // Short-lived processes are always warming up, and have almost no baseline, so only an outage counts.
  if (app.isShortLived && !hasOutage(episode)) return false;
  // A short stage has a lower threshold. Debts are in seconds, but `scaleToStage` takes milliseconds.
  const thresholdMs = scaleToStage(suspiciousDebt * 1_000, trial);
  return holders.debt * 1_000 >= thresholdMs;
}

/** Good work repays this much debt in about 15 s. */
const recentRepayment = 0.75;

/** Returns whether the holders have a suspicious debt that rose in the last seconds. */
export const isFailingLately = ({ holders, episode }: Scorecard): boolean =>
  episode !== undefined && holders.debt >= Math.max(suspiciousDebt, episode.peakDebt - recentRepayment);

/** Decides whether the failures of a suspicious scorecard have lasted long enough to blame the change. */
export function judgeFailure(
  view: AppView,
  scorecard: SuspiciousScorecard,
): Pick<Finding, 'isConclusive' | 'conclusiveAt'> {
  const conclusiveAt = findEndOfWait(view, scorecard);
  const isWaitOver = conclusiveAt !== undefined && conclusiveAt <= view.now;
  // Holders that are idle or recovering still have a debt, but that is not conclusive.
  return { isConclusive: isWaitOver && scorecard.episode.isWorsening, conclusiveAt };
}

/** Returns undefined if no wait has begun: the debt is still small, or only one instance fails. */
function findEndOfWait(view: AppView, scorecard: SuspiciousScorecard): number | undefined {
  const { failingSince, onset } = scorecard.episode;
  if (failingSince === undefined || findIsolatedFailure(view, scorecard)) return undefined;
  const waitEndsAt = failingSince + waitMsOf(view, scorecard);
  if (onset !== 'inherited') return waitEndsAt;
  // The failure began under an earlier leader, so this leader must also watch the controls for `newLeaderWatchMs`.
  const remainingWatchMs = newLeaderWatchMs - scorecard.watchedSeconds * 1_000;
  return Math.max(waitEndsAt, view.now + remainingWatchMs);
}

function waitMsOf(view: AppView, scorecard: SuspiciousScorecard): number {
  const { trial, app } = view;
  const { signal, episode } = scorecard;
  const isEarly = episode.onset === 'early';
  // A failure gets the shorter, `attributable` wait in four cases:
  // - The change is published to all instances, so it has no controls. A verdict then undoes nothing, and a false one
  //   costs less than a late one.
  // - The controls are healthy, which rules out an incident that affects the whole app.
  // - The app's only instance failed right after it got the change. It has no controls, so the timing has to suffice.
  // - A new outage began right after the holders got the change. Waiting would cost more than a false halt.
  const isTimingEnough = isEarly && (app.size === 1 || isNewOutage(view, scorecard));
  const isAttributable = trial.isPublished || areControlsHealthy(scorecard) || isTimingEnough;
  const waitsForOnset = isEarly ? waitsMs.early : waitsMs.later;
  const { reliable, noisy } = isAttributable ? waitsForOnset.attributable : waitsForOnset.ambiguous;
  // The wait of a noisy signal must outlast a warm-up, so it does not shrink with the stage.
  if (signalRules[kindOf(signal)].isNoisy) return noisy;
  // A partial failure always gets a wait, because a cold cache or connection pool can cause one.
  const waitMs = hasOutage(episode) ? reliable : Math.max(reliable, minPartialWaitMs);
  return scaleToStage(waitMs, trial);
}

export const hasMostlyFailed = ({ all, bad }: Count): boolean => bad > failingShare * all;

/** Returns whether the app's work also fails without the change: it did so before, or does so in the controls. */
export function failsWithoutChange({ signal, before, episode }: Scorecard, app: AppBaseline): boolean {
  return hasMostlyFailed(episode?.without ?? noCount) || wasFailingBefore(signal, before, app);
}

/** Only a reliable signal shows an outage, because a noisy one can fail completely during a warm-up. */
function isNewOutage(view: AppView, scorecard: SuspiciousScorecard): boolean {
  if (signalRules[kindOf(scorecard.signal)].isNoisy || !hasOutage(scorecard.episode)) return false;
  return !failsWithoutChange(scorecard, view.app) && !mayAwaitFix(view, scorecard);
}

/** Pending holders may still be failing with the old values, if failures were frequent before the change. */
function mayAwaitFix({ app, processes, now }: AppView, { signal, before }: Scorecard): boolean {
  if (wasAppHealthy(signal, app)) return false;
  const pending = processes.filter((process) => isCurrentHolder(process, now) && isPending(process));
  const totals = pending.flatMap((holder) => reportOf(holder)?.counters?.since ?? []);
  return hasMostlyFailed(sumWork(signal, totals)) && earlierShareOf(signal, before, app) >= healthyShare;
}

/** Controls that did no work during the episode have no debt either, but that does not show that they are healthy. */
const areControlsHealthy = ({ holders, episode }: SuspiciousScorecard): boolean =>
  episode.without.all > 0 && episode.peakControlDebt < holders.debt * maxControlDebtShare;
