// Steps the scorecards of an app, and finds when each signal began to fail. That onset separates the changes
// that may have caused a failure from those that were made during it. A scorecard's episode cannot serve as the onset,
// because a debt takes minutes to repay.
import type { Count } from '../../instances/counters.rules';
import { stepAppScorecards } from '../../judging/app-scorecards.rules';
import { minSampleSize } from '../../judging/baseline.rules';
import { scoreSamples } from '../../judging/debt.rules';
import { isSuspicious, judgeFailure, newLeaderWatchMs } from '../../judging/failures.rules';
import { restartedGroup, wholeApp } from '../../judging/groups.rules';
import type { Scorecard } from '../../judging/scorecard.rules';
import { isFailureSignal } from '../../judging/signals.rules';
import type { AppView } from '../../judging/trial.rules';
import { signalsIn, sumWork } from '../../judging/work.rules';
import { samplesIn } from './samples.rules';
import type { StepWork } from './samples.rules';
import { isInRollout, withRestartChanges } from './stage.rules';
import type { AppContext, Symptom } from './stage.rules';
import { counterPeriods, reportMs } from './window.rules';
import type { NotedChange } from './window.rules';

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

const { recentMs } = counterPeriods;
export const priorFailureShare = 0.2;
const minPriorFailures = 3;
/** A smaller debt is everyday noise, and must not date a later failure. */
const onsetDebt = 0.5;
const minCalmMs = 2 * reportMs;

/** The baseline of ten minutes hides a fresh incident, so clients also report the 20 s before the newest change. */
export function findPriorFailures(context: AppContext): readonly PriorFailure[] {
  const { app, processes, changes } = context;
  const reported = new Set(processes.map(({ report }) => report?.change));
  const followsRecovery = ({ at }: NotedChange): boolean => at - recentMs < (app.clearedAt ?? -Infinity);
  return changes
    .filter((change) => reported.has(change.index) && !followsRecovery(change))
    .flatMap((change) => findFailuresBefore(change, context));
}

function findFailuresBefore(change: NotedChange, context: AppContext): readonly PriorFailure[] {
  const recent = context.processes
    .filter((process) => process.report?.change === change.index && !isInRollout(process, change.at - recentMs))
    .flatMap(({ report }) => report?.counters?.recent ?? []);
  return signalsIn(recent)
    .filter(isFailureSignal)
    .flatMap((signal) => {
      const { all, bad } = sumWork(signal, recent);
      if (bad < Math.max(minPriorFailures, priorFailureShare * all)) return [];
      const prior = { signal, onsetAt: change.at - 1, count: { all, bad } };
      return precedesWindow(prior, context)
        ? { ...prior, onsetAt: Math.min(change.at, context.window.startedAt) - 1 }
        : prior;
    });
}

/** Of several changes in a window's first seconds, the leader may get the preceding counts of only the last one. */
function precedesWindow({ signal, onsetAt, count }: PriorFailure, { app, window }: AppContext): boolean {
  const minDurationMs = (count.bad / count.all) * recentMs;
  const isInBaseline = (app.before?.[signal]?.bad ?? 0) >= count.bad / 2;
  return isInBaseline && onsetAt - minDurationMs < window.startedAt - reportMs / 2;
}

const hasEnded = ({ lastBadAt, badCount, goodCount }: Onset, now: number): boolean =>
  now - lastBadAt >= minCalmMs && goodCount >= Math.min(minSampleSize, 2 * badCount);

/** A change that follows the end of a run starts without its debt, so that a new failure is early and has its own onset. */
function forgetEndedRun(track: Track, { readChanges, window }: AppContext): Track {
  const { scorecard, onset } = track;
  // An episode of mere noise would make the next failure look late, and dilute its counts.
  if (!onset) return { ...track, scorecard: withoutEpisode(scorecard, scorecard.holders.debt) };
  if (!hasEnded(onset, window.observedUntil)) return track;

  const hasChangedSince = readChanges.some(({ at }) => at > onset.lastBadAt - reportMs);
  const isRepaid = scorecard.holders.debt < onsetDebt;
  return hasChangedSince || isRepaid ? { scorecard: withoutEpisode(scorecard, 0), endedAt: onset.lastBadAt } : track;
}

const withoutEpisode = (scorecard: Scorecard, debt: number): Scorecard =>
  scorecard.episode ? { ...scorecard, holders: { ...scorecard.holders, debt }, episode: undefined } : scorecard;

export function stepTracks(
  previous: readonly Track[],
  context: AppContext,
  view: AppView,
  step: TrackStep,
): readonly Track[] {
  const { window, readChanges, watchedSince, now } = context;
  const tracks = previous.map((track) => forgetEndedRun(track, context));
  const known = tracks.map(({ scorecard }) => scorecard);
  const scorecards = stepAppScorecards(view.app, known, step.samples, {
    now,
    seconds: Math.min(now - window.observedUntil, 2 * reportMs) / 1_000,
    isWidened: step.hasNewChange,
    hasMissedStart: watchedSince - (readChanges.at(-1)?.at ?? window.startedAt) > newLeaderWatchMs,
    // An app that uses none of the changes can fail too. Its failure then has no suspects.
    mayUseChange: true,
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
    ({ signal, onsetAt }) => signal === scorecard.signal && onsetAt - recentMs > endedAt,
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
  { app, readChanges, restarts, now }: AppContext,
  view: AppView,
  { priorFailures }: TrackStep,
): readonly Symptom[] {
  return tracks.flatMap(({ scorecard, onset }): Symptom | readonly Symptom[] => {
    if (!onset || hasEnded(onset, now)) return [];
    const { signal } = scorecard;
    const group = scorecard.group === wholeApp ? undefined : scorecard.group;
    // A group can appear during a failure of its app.
    const ofApp = tracks.find((track) => track.scorecard.signal === signal && track.scorecard.group === wholeApp);
    const onsetAt = Math.min(onset.at, ofApp?.onset?.at ?? Infinity);
    const failure = { signal, group, onsetAt, before: app.before?.[signal] };
    const haveRestartedFailed = tracks.some(
      (track) => track.onset && track.scorecard.signal === signal && track.scorecard.group === restartedGroup,
    );
    const changes = withRestartChanges(readChanges, haveRestartedFailed ? restarts : []);
    // The waits protect changes from blame, so a failure that precedes them all needs none.
    const prior = priorFailures.find((it) => it.signal === signal);
    if (prior && changes.every(({ at }) => at > onsetAt))
      return { failure: { ...failure, after: prior.count }, isConclusive: true, changes };
    if (!isSuspicious(scorecard, view)) return [];
    const { isConclusive } = judgeFailure(view, scorecard);
    return { failure: { ...failure, after: scorecard.episode.with }, isConclusive, changes };
  });
}
