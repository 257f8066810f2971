// Steps the rollouts' scorecards for an app, and finds when each signal began to fail. That onset separates the changes
// that may have caused a failure from those that were made during it. A scorecard's episode cannot serve as the onset,
// because a debt takes minutes to repay.
import { minSampleSize } from '../../rollouts/rule/baseline.rules';
import { wholeApp } from '../../rollouts/rule/comparison.rules';
import type { Count } from '../../rollouts/rule/counters.rules';
import { scoreSamples } from '../../rollouts/rule/debt.rules';
import { groupBy } from '../../rollouts/rule/evidence.rules';
import { isSuspicious, judgeFailedWork, newLeaderWatchMs } from '../../rollouts/rule/failures.rules';
import { stepApp } from '../../rollouts/rule/ledger.rules';
import type { AppView } from '../../rollouts/rule/losses.rules';
import type { Scorecard } from '../../rollouts/rule/scorecard.rules';
import { isFailureSignal } from '../../rollouts/rule/signals.rules';
import { signalsIn, sumWork } from '../../rollouts/rule/work.rules';
import { samplesIn } from './samples.rules';
import type { StepWork } from './samples.rules';
import { isInRollout } from './stage.rules';
import type { AppContext, Symptom } from './stage.rules';
import { counterPeriods, reportMs } from './window.rules';

/** A run of failed work. */
interface Onset {
  /** The latest time at which it can have begun. */
  readonly at: number;
  readonly lastBadAt: number;
  readonly badCount: number;
  /** The events since `lastBadAt`. */
  readonly goodCount: number;
}

export interface Track {
  readonly scorecard: Scorecard;
  readonly onset?: Onset | undefined;
  /** The end of the last run that good work has followed. */
  readonly endedAt?: number | undefined;
}

/** A signal that was failing in the seconds before a change. */
export interface PriorFailure {
  readonly signal: string;
  readonly onsetAt: number;
  readonly count: Count;
}

export interface TrackStep extends StepWork {
  readonly priorFailures: readonly PriorFailure[];
  readonly hasNewChange: boolean;
}

export const priorFailureShare = 0.2;
const minPriorFailures = 3;
/** A smaller debt is everyday noise, and must not date a later failure. */
const onsetDebt = 0.5;
const minCalmMs = 2 * reportMs;

/** The baseline of ten minutes hides a fresh incident, so clients also report the 20 s before the newest change. */
export function findPriorFailures({ app, window, processes, changes }: AppContext): readonly PriorFailure[] {
  const reporters = processes.filter(({ report }) => report?.counters);
  return [...groupBy(reporters, ({ report }) => String(report?.change)).values()].flatMap((group) => {
    const change = changes.findLast(({ index }) => index === group[0].report?.change);
    if (!change) return [];
    const from = change.at - counterPeriods.recentMs;
    if (from < (app.clearedAt ?? -Infinity)) return [];
    const recent = group.flatMap((it) => (isInRollout(it, from) ? [] : (it.report?.counters?.recent ?? [])));
    return signalsIn(recent).flatMap((signal) => {
      const { all, bad } = sumWork(signal, recent);
      if (!isFailureSignal(signal) || bad < Math.max(minPriorFailures, priorFailureShare * all)) return [];
      // Of several changes in the window's first seconds, clients may hear only of the last one.
      const minDurationMs = (bad / all) * counterPeriods.recentMs;
      const precedesWindow =
        change.at - minDurationMs + reportMs / 2 < window.startedAt && (app.before?.[signal]?.bad ?? 0) >= bad / 2;
      const onsetAt = Math.min(change.at, precedesWindow ? window.startedAt : Infinity) - 1;
      return { signal, onsetAt, count: { all, bad } };
    });
  });
}

const hasEnded = ({ lastBadAt, badCount, goodCount }: Onset, now: number): boolean =>
  now - lastBadAt >= minCalmMs && goodCount >= Math.min(minSampleSize, 2 * badCount);

/** A change that follows the end of a run starts without its debt, so that a new failure is early and has its own onset. */
function forgetEndedRun(track: Track, { readChanges, window }: AppContext): Track {
  const { scorecard, onset } = track;
  if (!onset) return scorecard.episode ? { ...track, scorecard: { ...scorecard, episode: undefined } } : track;
  const hasChangedSince = (readChanges.at(-1)?.at ?? -Infinity) > onset.lastBadAt - reportMs;
  const isRepaid = scorecard.holders.debt < onsetDebt;
  if (!hasEnded(onset, window.observedUntil) || !(hasChangedSince || isRepaid)) return track;
  const holders = { ...scorecard.holders, debt: 0 };
  return { scorecard: { ...scorecard, holders, episode: undefined }, endedAt: onset.lastBadAt };
}

export function stepTracks(
  previous: readonly Track[],
  context: AppContext,
  view: AppView,
  step: TrackStep,
): readonly Track[] {
  const { window, readChanges, watchedSince, now } = context;
  const tracks = previous.map((track) => forgetEndedRun(track, context));
  const known = tracks.map(({ scorecard }) => scorecard);
  const scorecards = stepApp(view.app, known, step.samples, {
    now,
    seconds: Math.min(now - window.observedUntil, 2 * reportMs) / 1_000,
    isWidened: step.hasNewChange,
    hasMissedStart: watchedSince - (readChanges.at(-1)?.at ?? window.startedAt) > newLeaderWatchMs,
    // An app that uses none of the changes can fail too. Its failure then has no suspects.
    isRead: true,
  });
  return scorecards.map((scorecard) => {
    const position = known.findIndex(({ group, signal }) => group === scorecard.group && signal === scorecard.signal);
    const { onset, endedAt } = tracks[position] ?? {};
    return backdate({ scorecard, onset: stepOnset(onset, scorecard, context, step), endedAt }, step);
  });
}

function stepOnset(
  onset: Onset | undefined,
  { signal, group, holders }: Scorecard,
  context: AppContext,
  { samples, until }: TrackStep,
): Onset | undefined {
  if (!onset && holders.debt < onsetDebt) return undefined;
  const { shortfall, work } = scoreSamples(signal, samplesIn(samples, group), context.app);
  if (shortfall <= 0) return onset && { ...onset, goodCount: onset.goodCount + work.all };
  const at = onset?.at ?? inheritedSuspicionOf(context) ?? until;
  return { at, lastBadAt: until, badCount: (onset?.badCount ?? 0) + work.bad, goodCount: 0 };
}

/** A suspicion from an earlier leader stands until this one has had the time to rebuild the debts. */
export function inheritedSuspicionOf({ app, window, watchedSince, now }: AppContext): number | undefined {
  const isLeaderNew = watchedSince > window.openedAt && now - watchedSince < newLeaderWatchMs;
  return isLeaderNew && (app.suspectedSince ?? Infinity) < watchedSince ? app.suspectedSince : undefined;
}

/** Moves the onset before a change at which the signal was already failing, unless that run is known to have ended. */
function backdate(track: Track, { priorFailures }: TrackStep): Track {
  const { scorecard, onset, endedAt = -Infinity } = track;
  const prior = priorFailures.find(
    ({ signal, onsetAt }) => signal === scorecard.signal && onsetAt - counterPeriods.recentMs > endedAt,
  );
  if (!prior || prior.onsetAt >= (onset?.at ?? Infinity)) return track;
  const run = onset ?? { lastBadAt: prior.onsetAt, badCount: prior.count.bad, goodCount: 0 };
  return { ...track, onset: { ...run, at: prior.onsetAt } };
}

/** Returns whether the last step added to a debt, however small it still is. */
export const isDeteriorating = ({ scorecard, onset }: Track): boolean =>
  onset !== undefined && scorecard.episode?.isWorsening === true;

export function findFailedWork(
  tracks: readonly Track[],
  { app, readChanges: changes, now }: AppContext,
  view: AppView,
  { priorFailures }: TrackStep,
): readonly Symptom[] {
  return tracks.flatMap(({ scorecard, onset }): Symptom | readonly Symptom[] => {
    if (!onset || hasEnded(onset, now)) return [];
    const { signal } = scorecard;
    const group = scorecard.group === wholeApp ? undefined : scorecard.group;
    const failure = { signal, group, onsetAt: onset.at, before: app.before?.[signal] };
    // The waits protect changes from blame, so a failure that precedes them all needs none.
    const prior = priorFailures.find((it) => it.signal === signal);
    if (prior && changes.every(({ at }) => at > onset.at))
      return { failure: { ...failure, after: prior.count }, isConclusive: true, changes };
    if (!isSuspicious(scorecard, view.rollout)) return [];
    const isConclusive = judgeFailedWork(view, [scorecard]).some((finding) => finding.isConclusive);
    return { failure: { ...failure, after: scorecard.episode.with }, isConclusive, changes };
  });
}
