// Finds the signals of an app that are failing, such as its responses, and when each began to fail. That onset
// separates the changes that may have caused a failure from those that were made during it. window.rules.ts defines
// window, step and suspect, and app-context.rules.ts the input.
// Times are epoch milliseconds on the leader's clock (`consensus.now`).
//
// Each signal has a scorecard, as in a rollout: see ../../judging/scorecard.rules.ts. Its `holders` are the processes
// with the newest running values, or all processes if their work looks worse. Their debt, in seconds of lost work,
// grows while work fails, and the scorecard's episode lasts until good work has repaid the debt. That takes minutes, so
// an episode can span several failures and cannot date them. This file therefore tracks runs: a run begins with failed
// work, and ends after a few seconds of good work. Work is cold if its service may only just have started.
//
// In each step, `judgeApp` in verdict.rules.ts calls `findPriorFailures`, `stepTracks` and `findFailedWork`, in this
// order. Its `view` is the same app in the form that the rules in ../../judging take.
import { addCounts, type Count, noCount } from '../../instances/counters.rules';
import { stepAppScorecards } from '../../judging/app-scorecards.rules';
import { failingDebt, scoreSamples } from '../../judging/debt.rules';
import { isSuspicious, judgeFailure, newLeaderWatchMs } from '../../judging/failures.rules';
import { isInScope, wholeApp } from '../../judging/groups.rules';
import type { Scorecard } from '../../judging/scorecard.rules';
import { isFailureSignal } from '../../judging/signals.rules';
import type { AppView } from '../../judging/trial.rules';
import { signalsIn, sumWork } from '../../judging/work.rules';
import { type AppContext, isLeaderNew, listArrivals, type Symptom } from './app-context.rules';
import { sumCountedWork } from './counted-work.rules';
import { isInRollout } from './rollout-holders.rules';
import { mayBeCold, mayHaveChange } from './running-values.rules';
import { type NewWork, samplesIn, scoreWork, type StepWork } from './samples.rules';
import { counterPeriods, type NotedChange, recentWorkMs, reportMs, type UntestedChange } from './window.rules';

/** A stretch of failed work in one signal. */
interface FailureRun {
  /** The latest time at which it can have begun. */
  readonly onsetAt: number;
  readonly lastBadAt: number;
  readonly badCount: number;
  /** The events since `lastBadAt`. */
  readonly goodCount: number;
  /** Whether only services that had just started have failed. */
  readonly isCold: boolean;
  /** For the log index of each untested change, the work of the processes with it and without it. */
  readonly workByChange: ReadonlyMap<number, Readonly<Record<'with' | 'without', Count>>>;
}

/** The state of one signal, for the whole app or for one group of its instances, such as a zone. */
export interface Track {
  readonly scorecard: Scorecard;
  readonly run?: FailureRun | undefined;
  /** The `lastBadAt` of the last run that has ended. */
  readonly endedAt?: number | undefined;
}

/** A signal that was already failing in the seconds before a change. */
export interface PriorFailure {
  readonly signal: string;
  readonly onsetAt: number;
  /** The events in those seconds: `all` of them, and the `bad` ones. */
  readonly count: Count;
}

export interface TrackStep extends StepWork {
  readonly priorFailures: readonly PriorFailure[];
  readonly hasNewChange: boolean;
}

const { recentMs } = counterPeriods;
/** A signal was failing before a change if this share of its events failed, and at least `minPriorFailures`. */
export const priorFailureShare = 0.2;
const minPriorFailures = 3;
/** A smaller debt is everyday noise, and must not date a later failure. */
const minRunDebt = 0.5;
/** A run ends only after this long without failed work. */
const minCalmMs = 2 * reportMs;
const minCalmCount = 10;

/**
 * The app's baseline covers the ten minutes before the window, which hides a fresh incident. So clients also report
 * their `recent` work: the 20 s (`recentMs`) before the newest change.
 */
export function findPriorFailures(context: AppContext): readonly PriorFailure[] {
  const { app, processes, changes } = context;
  const reportedIndexes = new Set(processes.map(({ report }) => report?.change));
  // If the app recovered (`clearedAt`) during or after the 20 s before a change, the counts of those seconds belong to
  // a failure that is over.
  const followsRecovery = ({ at }: NotedChange): boolean =>
    app.clearedAt !== undefined && at - recentMs < app.clearedAt;
  // A failure is also over if good work has followed it, as after a short incident. It must not date a later one.
  const hasWorkedSince = ({ index, at }: NotedChange): boolean =>
    sumCountedWork(app.work, { index, keys: [] }, { from: at, to: Infinity }).healthyMs >= recentMs;
  return changes
    .filter((change) => reportedIndexes.has(change.index) && !followsRecovery(change) && !hasWorkedSince(change))
    .flatMap((change) => findFailuresBefore(change, context));
}

/** An onset one millisecond before a change keeps that change from being a suspect. */
const justBefore = (at: number): number => at - 1;

function findFailuresBefore(change: NotedChange, context: AppContext): readonly PriorFailure[] {
  const period = { from: change.at - recentMs, to: change.at };
  // Neither a cold start nor a rollout's candidate shows that the published values were failing.
  const recent = context.processes
    .filter(({ report }) => report?.change === change.index)
    .filter((process) => !isInRollout(process, period.from) && !mayBeCold(process, period))
    .flatMap(({ report }) => report?.counters?.recent ?? []);
  return signalsIn(recent)
    .filter(isFailureSignal)
    .flatMap((signal) => {
      const { all, bad } = sumWork(signal, recent);
      if (bad < Math.max(minPriorFailures, priorFailureShare * all)) return [];
      const prior = { signal, onsetAt: justBefore(change.at), count: { all, bad } };
      if (!precedesWindow(prior, context)) return [prior];
      return [{ ...prior, onsetAt: justBefore(Math.min(change.at, context.window.startedAt)) }];
    });
}

/**
 * Returns whether the failure probably began before the window. If a window begins with several quick changes, clients
 * report only the seconds before the last one, and the earlier ones must not get the blame.
 */
function precedesWindow({ signal, onsetAt, count }: PriorFailure, { app, window }: AppContext): boolean {
  // Even a total outage needs this long to fail that share of the recent events.
  const minDurationMs = (count.bad / count.all) * recentMs;
  // The baseline (`app.before`) ends at the start of the window. If it has at least half as many failures as the recent
  // seconds, they probably began before the window.
  const isInBaseline = (app.before?.[signal]?.bad ?? 0) >= count.bad / 2;
  const latestBeginning = onsetAt - minDurationMs;
  // The estimate must precede the window clearly, because clients count their work only at intervals.
  const toleranceMs = reportMs / 2;
  return isInBaseline && latestBeginning < window.startedAt - toleranceMs;
}

/** A run has ended after some calm seconds with twice as many good events as have failed, or with `minCalmCount`. */
function hasEnded({ lastBadAt, badCount, goodCount }: FailureRun, now: number): boolean {
  const minGoodCount = Math.min(minCalmCount, 2 * badCount);
  return now - lastBadAt >= minCalmMs && goodCount >= minGoodCount;
}

/**
 * Clears a run that has ended, and its debt, once the debt is nearly repaid or a change or start follows. A failure
 * after that then gets its own onset and episode. That matters because the verdict comes sooner for an episode that
 * begins right after a change: see ../../judging/failures.rules.ts.
 */
function forgetEndedRun(track: Track, { readChanges, processes, window }: AppContext): Track {
  const { scorecard, run } = track;
  // Without a run, the episode is mere noise. If it stayed, the next failure would continue it, with diluted counts and
  // the longer wait for a verdict.
  if (!run) return { ...track, scorecard: withoutEpisode(scorecard, scorecard.holders.debt) };
  // The work of this step is not counted yet, so the run is judged at the time of the previous step.
  if (!hasEnded(run, window.observedUntil)) return track;

  // `lastBadAt` is the time of a report, so the failed work can have ended up to one interval earlier.
  const followsRun = (at: number): boolean => at > run.lastBadAt - reportMs;
  // The cold starts of one instance after another must not add up. A pool replaces its workers all the time.
  const hasStartedSince = processes.some(({ loads, pool, startedAt }) =>
    loads ? loads.some(({ at }) => followsRun(at)) : !pool && followsRun(startedAt),
  );
  const hasChangedSince = hasStartedSince || readChanges.some(({ at }) => followsRun(at));
  const isRepaid = scorecard.holders.debt < minRunDebt;
  return hasChangedSince || isRepaid ? { scorecard: withoutEpisode(scorecard, 0), endedAt: run.lastBadAt } : track;
}

/**
 * Begins a run of cold starts again when new values arrive. A cold start must not date or dilute a failure of those
 * values, or suffice for a verdict on them. So the run keeps at most half of `failingDebt`, and no debt after good
 * work.
 */
function restartColdRun(track: Track, now: number): Track {
  const { scorecard, run } = track;
  if (!run?.isCold) return track;
  const maxDebt = run.goodCount > 0 ? 0 : failingDebt / 2;
  return {
    ...track,
    scorecard: withoutEpisode(scorecard, Math.min(scorecard.holders.debt, maxDebt)),
    run: { ...run, onsetAt: now, workByChange: new Map() },
  };
}

const withoutEpisode = (scorecard: Scorecard, debt: number): Scorecard =>
  scorecard.episode ? { ...scorecard, holders: { ...scorecard.holders, debt }, episode: undefined } : scorecard;

/** Adds the work of this step to each signal's scorecard and run. */
export function stepTracks(
  previous: readonly Track[],
  context: AppContext,
  view: AppView,
  step: TrackStep,
): readonly Track[] {
  const { window, untested, watchedSince, now } = context;
  const tracks = previous
    .map((track) => forgetEndedRun(track, context))
    .map((track) => (step.hasNewChange ? restartColdRun(track, now) : track));
  const lastChangeAt = listArrivals(context).at(-1)?.at ?? window.startedAt;
  const known = tracks.map(({ scorecard }) => scorecard);
  const scorecards = stepAppScorecards(view.app, known, step.samples, {
    now,
    // The cap keeps a delayed step from adding the debt of a long period that was not observed.
    seconds: Math.min(now - window.observedUntil, 2 * reportMs) / 1_000,
    // A new change is treated like a new stage of a rollout: a failure right after it needs less time for a verdict.
    isWidened: step.hasNewChange,
    // A leader that took over long after the change cannot tell whether a failure began right after it, unless
    // the change is still untested.
    hasMissedStart: watchedSince - lastChangeAt > newLeaderWatchMs && untested.every(({ isPending }) => isPending),
    // An app that uses none of the changes can fail too. Its failure then has no suspects.
    mayUseChange: true,
  });
  return scorecards.map((scorecard) => {
    const track = tracks.find(
      ({ scorecard: { group, signal } }) => group === scorecard.group && signal === scorecard.signal,
    );
    const { run, endedAt } = track ?? {};
    return backdate({ scorecard, run: stepRun(run, scorecard, context, step), endedAt }, step);
  });
}

function stepRun(
  run: FailureRun | undefined,
  scorecard: Scorecard,
  context: AppContext,
  step: TrackStep,
): FailureRun | undefined {
  const { signal, group, holders } = scorecard;
  if (!run && holders.debt < minRunDebt) return undefined;
  const samples = samplesIn(step.samples, group);
  const all = scoreSamples(signal, samples, context.app);
  const newest = samples.filter(({ isPending }) => !isPending);
  // The shortfall is the failed work beyond what the baseline allows.
  const isFailing = all.shortfall > 0 || scoreSamples(signal, newest, context.app).shortfall > 0;
  if (!isFailing) return run && { ...run, goodCount: run.goodCount + countGoodEvents(scorecard, context, step) };
  const isCold = (run?.isCold ?? true) && !hasWarmFailure(signal, context, step);
  // As in `restartColdRun`, a cold start must not date a failure before the new values that have just arrived.
  const latestOnsetAt = isCold && step.hasNewChange ? context.now : step.until;
  return {
    onsetAt: run?.onsetAt ?? inheritedSuspicionOf(context) ?? latestOnsetAt,
    lastBadAt: step.until,
    badCount: (run?.badCount ?? 0) + all.work.bad,
    goodCount: 0,
    isCold,
    workByChange: addWorkByChange(run, scorecard, context, step),
  };
}

/** Also counts the work with a rollout's candidate. Otherwise, a run could not end while all instances have one. */
function countGoodEvents({ signal, group }: Scorecard, { app }: AppContext, { newWork }: TrackStep): number {
  const { shortfall, work } = scoreWork(
    signal,
    newWork.filter(({ process }) => isInScope(process, group)),
    app,
  );
  return shortfall > 0 ? 0 : work.all;
}

const isColdWork = ({ process, from, at }: NewWork): boolean => mayBeCold(process, { from, to: at });

export const hasWarmFailure = (signal: string, { app }: AppContext, { judgedWork }: TrackStep): boolean =>
  scoreWork(
    signal,
    judgedWork.filter((item) => !isColdWork(item)),
    app,
  ).shortfall > 0;

function addWorkByChange(
  run: FailureRun | undefined,
  { signal, group }: Scorecard,
  { untested }: AppContext,
  { judgedWork }: TrackStep,
): FailureRun['workByChange'] {
  const inScope = judgedWork.filter(({ process }) => isInScope(process, group));
  return new Map(
    untested.map((change) => {
      const totals = { with: noCount, without: noCount, ...run?.workByChange.get(change.index) };
      for (const item of inScope) {
        const count = item.work.counts[signal] ?? noCount;
        if (mayHaveChange(item.values, change)) totals.with = addCounts(totals.with, count);
        // A cold start does not show that the app fails without the change.
        else totals.without = addCounts(totals.without, isColdWork(item) ? { ...count, bad: 0 } : count);
      }
      return [change.index, totals];
    }),
  );
}

/** A change is not part of the failing values if the processes without it do at least half as badly. */
function isInFailingValues({ index, isPending }: UntestedChange, { workByChange }: FailureRun): boolean {
  const work = workByChange.get(index);
  if (!work || work.with.all + work.without.all === 0) return !isPending;
  const badShareOf = ({ all, bad }: Count): number => bad / Math.max(1, all);
  return badShareOf(work.without) < badShareOf(work.with) / 2;
}

/**
 * Returns the onset of a suspicion that an earlier leader stored. Debts are not in the log, so the suspicion stands
 * until this leader has had the time to rebuild them.
 */
export function inheritedSuspicionOf(context: AppContext): number | undefined {
  const { suspectedSince } = context.app;
  const isFromEarlierLeader = suspectedSince !== undefined && suspectedSince < context.watchedSince;
  return isLeaderNew(context) && isFromEarlierLeader ? suspectedSince : undefined;
}

/**
 * Moves the onset before a change at which the signal was already failing, unless that run is known to have ended.
 * Prior failures are summed over the whole app, so every group gets such a run, even one whose own work was good.
 */
function backdate(track: Track, { priorFailures }: TrackStep): Track {
  const { scorecard, run, endedAt } = track;
  const prior = priorFailures
    .filter(({ signal }) => signal === scorecard.signal)
    .find(({ onsetAt }) => endedAt === undefined || onsetAt - recentMs > endedAt);
  if (!prior) return track;
  const { onsetAt, count } = prior;
  if (!run)
    return {
      ...track,
      run: { onsetAt, lastBadAt: onsetAt, badCount: count.bad, goodCount: 0, isCold: false, workByChange: new Map() },
    };
  return onsetAt < run.onsetAt ? { ...track, run: { ...run, onsetAt, isCold: false } } : track;
}

/** Returns whether the debt of a run reached a new peak in the last step, even if it is not suspicious yet. */
export const isDeteriorating = ({ scorecard, run }: Track): boolean =>
  run !== undefined && scorecard.episode?.isWorsening === true;

export const ongoingOnsetOf = ({ run }: Track, now: number): number | undefined =>
  run && !hasEnded(run, now) ? run.onsetAt : undefined;

/** Returns whether a signal has a suspicious debt that rose recently. That holds the app's restarts. */
export const isSuspectedNow = ({ scorecard, run }: Track, view: AppView): boolean =>
  run !== undefined && view.now - run.lastBadAt < recentWorkMs && isSuspicious(scorecard, view);

/** Returns a symptom for each signal that is failing badly enough. */
export function findFailedWork(
  tracks: readonly Track[],
  context: AppContext,
  view: AppView,
  { priorFailures }: TrackStep,
): readonly Symptom[] {
  const { app, untested, now } = context;
  return tracks.flatMap(({ scorecard, run }): Symptom | readonly Symptom[] => {
    if (!run || hasEnded(run, now)) return [];
    const { signal } = scorecard;
    const group = scorecard.group === wholeApp ? undefined : scorecard.group;
    const findRunOf = (otherGroup: string): FailureRun | undefined =>
      tracks.find((track) => track.scorecard.signal === signal && track.scorecard.group === otherGroup)?.run;
    // A group can appear while its app is already failing, and then takes the app's earlier onset.
    const onsetAt = Math.min(run.onsetAt, findRunOf(wholeApp)?.onsetAt ?? run.onsetAt);
    const failure = { signal, group, onsetAt, before: app.before?.[signal] };
    const changes = untested.filter((change) => isInFailingValues(change, run));

    // A verdict normally waits, to protect changes from false blame. A failure that precedes all changes blames none,
    // and so is conclusive immediately.
    const prior = priorFailures.find((it) => it.signal === signal);
    if (prior && [...changes, ...listArrivals(context)].every(({ at }) => at > onsetAt))
      return { failure: { ...failure, after: prior.count }, isConclusive: true, changes };
    if (!isSuspicious(scorecard, view)) return [];
    const { isConclusive } = judgeFailure(view, scorecard);
    return { failure: { ...failure, after: scorecard.episode.with }, isConclusive, changes };
  });
}
