// Invariant 8: clean stops and scaling raise no alarm, and instance counts are exact. At most 1% of harmless changes
// are blamed.
import { formatTime, takesTurns } from '../history';
import type { Announcement } from '../world';
import type { Finding } from './finding';
import { findBlames, hasAlarm } from './outages';
import {
  countAwaitedRemoved,
  followsStopWhileStarting,
  listRemovals,
  removalWaitMs,
  removedInTurn,
  stoppedWhileStarting,
} from './restart-times';
import { findArrival } from './suspects';
import {
  hasLoaded,
  type Period,
  type Rollout,
  type Run,
  type TimedStatements,
  type Timeline,
  within,
} from './timeline';

const operations = ['stop-app', 'start-app', 'scale-in', 'scale-out', 'deploy', 'restart'] as const;
const alarmTypes = ['health.worsened', 'rollout.halted', 'restarts.stopped'];
/** The longest that the product waits before it calls a failure or an exit, with a margin. */
const maxVerdictDelayMs = 240_000;
/** A start or an end may take this long to show in a count. */
const countingMs = 10_000;
const maxColdStartMs = 15_000;
/** This much good work separates two failures. */
const minCalmMs = 15_000;
const maxExitDelayMs = 62_000;
export const coldOutage = 'cold starts in a row failed requests for over 15 s';
const stopAfterChange = 'an app without an agent was stopped within a minute of getting a change, and stayed down';

export function checkOperations(day: Timeline): readonly Finding[] {
  const check = '8 clean stops raise no alarm';
  return day.stepsOf(operations).flatMap(({ at, action }): Finding | [] => {
    const nextAt = day.stepsOf(operations, at + 1)[0]?.at ?? Infinity;
    const alarms = within(day.announcements, at, Math.min(nextAt, at + maxVerdictDelayMs));
    const alarm = alarms.find((it) => alarmTypes.includes(it.type) && !announcesOverwrite(day, it));
    if (hasReason(day, alarm?.at ?? at)) return [];
    if (alarm && followsRemoval(day, alarm)) return { check, at, exemption: removedInTurn };
    if (alarm && followsStopWhileStarting(day, alarm.at)) return { check, at, exemption: stoppedWhileStarting };
    if (alarm && hadColdOutage(day, alarm.at)) return { check, at, exemption: coldOutage };
    if (alarm && wasStoppedAfterChange(day, alarm.at)) return { check, at, exemption: stopAfterChange };
    return { check, at, violation: alarm && `${alarm.type} at ${formatTime(alarm.at)} followed ${action.kind}` };
  });
}

/** Whether trouble that is recent, that no good work has followed, or whose alarm has not ended, can explain an alarm. */
function hasReason(day: Timeline, at: number): boolean {
  const hadAlarm = within(day.statements, at - 5_000, at - 2_000).some(hasAlarm);
  const from = Math.min(at - (hadAlarm ? maxVerdictDelayMs : 60_000), day.findStartOfGoodWork(at, minCalmMs));
  return day.hasTrouble(from, at + 1);
}

const followsRemoval = (day: Timeline, { type, at }: Announcement): boolean =>
  type === 'restarts.stopped' &&
  listRemovals(day).some((removedAt) => at - maxVerdictDelayMs < removedAt && removedAt < at);

/** One cold start is over before a verdict. Several without a pause of good work between them are a real outage. */
export function hadColdOutage(day: Timeline, at: number): boolean {
  const from = day.findStartOfGoodWork(at, minCalmMs);
  const cold = within(day.failures, from, at).filter(({ failure }) => failure === 'cold-start');
  const seconds = new Set(cold.map((request) => Math.floor(request.at / 1_000)));
  return seconds.size * 1_000 > maxColdStartMs;
}

/** An SDK's goodbye has no reason, so the change may have made every instance exit. */
function wasStoppedAfterChange(day: Timeline, alarmAt: number): boolean {
  const stop = day.stepsOf(['stop-app', 'start-app'], 0, alarmAt).at(-1);
  if (takesTurns(day.plan.setup) || stop?.action.kind !== 'stop-app') return false;
  const stageStarts = day.rollouts.flatMap(({ from, statements }) =>
    statements.flatMap(({ stage }, position) => {
      const previous = statements[position - 1];
      return stage === previous?.stage ? [] : (previous?.at ?? from);
    }),
  );
  const candidates = day.rollouts.filter(({ to }) => to > stop.at).map(({ publish }) => publish.edit);
  const holderStarts = day.runs
    .filter((run) => candidates.some((edit) => hasLoaded(run, edit)))
    .map(({ from }) => from);
  const offerTimes = [...day.changes.map(({ at }) => at), ...stageStarts, ...holderStarts];
  return offerTimes.some((at) => at <= stop.at && stop.at - at <= maxExitDelayMs);
}

export function checkCounts(day: Timeline): readonly Finding[] {
  const check = '8 instance counts are exact';
  /** An instance that the product or its supervisor restarts may be counted in between. */
  const mayCountUntil = (run: Run): number =>
    countingMs + (run.endedBy === 'stop' ? run.to : (run.next?.from ?? Math.max(run.to + 60_000, run.stoppedAt)));
  const removals = listRemovals(day);
  const describeMiscount = (statements: TimedStatements): string | undefined => {
    const { at, instanceCount, restarts } = statements;
    if (day.isAfterLeaderChange(at)) return undefined;
    const min = day.runs.filter(({ readyAt, to }) => readyAt <= at - countingMs && at < to).length;
    if (instanceCount === min && !restarts) return undefined;
    const max = new Set(
      day.runs.filter((run) => run.from <= at + countingMs && at <= mayCountUntil(run)).map((run) => run.instance),
    ).size;
    const truth = min === max ? `${min}` : `${min} to ${max}`;
    if (instanceCount < min || instanceCount > max) return `${instanceCount} were connected, of ${truth} instances`;
    // The restarts still wait for an instance that was removed in its turn, and a stop does so indefinitely.
    const recent = removals.filter((removedAt) => removedAt <= at && at < removedAt + removalWaitMs + countingMs);
    const awaitedCount = Math.max(recent.length, countAwaitedRemoved(day, statements));
    return restarts && restarts.totalCount > max + awaitedCount
      ? `"${restarts.text}", of ${truth} instances`
      : undefined;
  };
  const wrong = day.statements.find((statements) => describeMiscount(statements) !== undefined);
  return [{ check, at: wrong?.at ?? 0, violation: wrong && describeMiscount(wrong) }, ...checkShortLived(day)];
}

/** The product's own restarts do not make an app short-lived. */
function checkShortLived(day: Timeline): readonly Finding[] {
  return day.rollouts.flatMap(({ from, to, result: { state, notes = [] } }): Finding | [] => {
    const hasOtherEnds = day.runs.some((run) => run.endedBy !== 'turn' && run.to > from - 600_000 && run.to < to);
    if (state !== 'finished' || hasOtherEnds) return [];
    return { check: '8 instance counts are exact', at: to, violation: notes.find((note) => /too often/.test(note)) };
  });
}

export function checkHarmlessChanges(day: Timeline): readonly Finding[] {
  const blames = findBlames(day);
  const published = day.changes
    .filter(({ edits }) => day.badEditsIn(edits).length === 0)
    .map((change) => {
      const blamedAt = blames.get(change.index);
      const provenAt = day.provenAt(change);
      const wasProven = blamedAt !== undefined && provenAt <= findArrival(day, change, blamedAt);
      const untested = { from: change.offeredAt, to: wasProven ? provenAt : Infinity };
      return judgeBlame(day, `#${change.index} was called worse`, untested, blamedAt);
    });
  const staged = day.rollouts
    .filter(({ publish }) => publish.effect === 'harmless' && day.runs.some((run) => hasLoaded(run, publish.edit)))
    .filter((rollout) => rollout.result.state === 'halted' && !wasOverwritten(rollout))
    .map(({ publish, from, to, result }) =>
      judgeBlame(day, `${publish.edit} halted: ${result.reason}`, { from, to }, to),
    );
  return [...published, ...staged];
}

/** A write to one of its configs halts a rollout immediately, which blames nothing. */
const wasOverwritten = ({ result }: Rollout): boolean => / was changed by /.test(result.reason ?? '');

const announcesOverwrite = (day: Timeline, { type, at }: Announcement): boolean =>
  type === 'rollout.halted' &&
  day.rollouts.some((rollout) => wasOverwritten(rollout) && Math.abs(rollout.to - at) < 5_000);

/** Until a change has proved itself, nothing but timing tells it from another cause of a failure. */
function judgeBlame(day: Timeline, blame: string, untested: Period, blamedAt: number | undefined): Finding {
  const check = '8 harmless changes are not blamed';
  if (blamedAt === undefined) return { check, at: untested.from };
  if (day.hasTrouble(untested.from, Math.min(untested.to, blamedAt)))
    return { check, at: blamedAt, exemption: 'something else failed before the change was proven' };
  if (followsStopWhileStarting(day, blamedAt)) return { check, at: blamedAt, exemption: stoppedWhileStarting };
  if (hadColdOutage(day, blamedAt)) return { check, at: blamedAt, exemption: coldOutage };
  return { check, at: blamedAt, violation: blame };
}
