// Invariant 2: Home is never green once an instance has failed everything for 15 s. While a watch is open, it is green
// after 60 s of good work. Invariant 9: a set-up that counts no requests is never green.
import { formatSeconds, formatTime } from '../history';
import type { Finding } from './finding';
import { findInstanceOutages, hasAlarm, recoveryMs } from './outages';
import {
  countAwaitedRemoved,
  followsStopWhileStarting,
  listBackOffs,
  removedInTurn,
  stoppedWhileStarting,
} from './restart-times';
import {
  areEqual,
  containsChange,
  editsAt,
  type Period,
  type Rollout,
  type Run,
  type TimedStatements,
  type Timeline,
  within,
} from './timeline';

const maxFalseGreenMs = 15_000;
/** Work is this old before the product knows of it. */
const reportingMs = 5_000;
const startupMs = 60_000;
const greenAfterMs = 60_000;
/** A failed probe counts for 10 s, and the suspicion that it raises for another 15 s after its report. */
const warmUpSuspicionMs = 35_000;

const isGreen = ({ home }: TimedStatements): boolean => home.state === 'working';

export function checkFalseGreen(day: Timeline): readonly Finding[] {
  return findInstanceOutages(day).flatMap(({ instance, from, to }): Finding | [] => {
    const statements = within(day.statements, day.deadline(from, maxFalseGreenMs), to);
    if (statements.length === 0) return [];
    const green = statements.findLast(isGreen);
    const violation = green && `Home was green after ${instance} had failed for ${formatSeconds(green.at - from)}`;
    return { check: '2 not green while an instance fails', at: from, violation };
  });
}

export function checkGreen(day: Timeline): readonly Finding[] {
  // Work belongs to the values that did it, so the 60 s begin again with each change, its first use and its first
  // request. A new leader has seen none of the earlier work.
  const candidates = day.rollouts.map(({ from, publish }) => ({ offeredAt: from, added: [publish.edit], removed: [] }));
  const firstUses = [...day.changes, ...candidates].flatMap((change) => {
    const usedAt = day.firstUseOf(change);
    const firstRequest = within(day.requests, usedAt, Infinity).find(({ edits }) => containsChange(edits, change));
    return [usedAt, firstRequest?.at ?? usedAt];
  });
  const newValueTimes = [...[...day.changes, ...day.stepsOf(['change-leader'])].map(({ at }) => at), ...firstUses].sort(
    (a, b) => a - b,
  );
  return day.goodPeriods
    .flatMap((period) => split(period, newValueTimes))
    .flatMap(({ from, to }): Finding | [] => {
      const watched = within(day.statements, day.deadline(from, greenAfterMs), to).filter(
        ({ at, changes }) => changes.some(({ until }) => at < until) && !day.isAfterLeaderChange(at),
      );
      if (watched.length === 0) return [];
      const other = watched.find((statements) => !isGreen(statements));
      const exemption = other && findExemption(day, other);
      if (other && exemption) return { check: '2 green after good work', at: other.at, exemption };
      const violation = other && `Home said "${other.home.text}" after good work since ${formatTime(from)}`;
      return { check: '2 green after good work', at: other?.at ?? from, violation };
    });
}

function split({ from, to }: Period, times: readonly number[]): readonly Period[] {
  const starts = [from, ...times.filter((at) => from < at && at < to)];
  return starts.map((start, position) => ({ from: start, to: starts[position + 1] ?? to }));
}

function findExemption(day: Timeline, statements: TimedStatements): string | undefined {
  const { at } = statements;
  const isBad = day.badEditsIn(day.publishedAt(at)).length > 0;
  if (isBad && hasAlarm(statements)) return 'the published values are still bad';
  if (countAwaitedRemoved(day, statements) > 0) return removedInTurn;
  if (followsStopWhileStarting(day, at)) return stoppedWhileStarting;
  const isBackedOff = listBackOffs(day).some(({ from, to }) => from <= at && at < to + day.plan.startMs + reportingMs);
  if (isBackedOff && hasAlarm(statements)) return 'a back-off keeps a holder down';
  if (mayKeepHaltedCandidate(day, at)) return 'an instance may still run a halted candidate';
  if (areNewestValuesStarting(day, at)) return 'all instances with the newest values are starting';
  const hasJustWarmedUp = day.runs.some(({ readyAt }) => readyAt < at && at < readyAt + warmUpSuspicionMs);
  if (day.plan.warmUpMs > 0 && hasJustWarmedUp && !hasAlarm(statements)) return 'a warm-up has just failed its probes';
  const hasRestarted = day.runs.some(({ to }) => at - recoveryMs < to && to < at);
  return hasAlarm(statements) && hasRestarted ? 'an instance restarted or left meanwhile' : undefined;
}

/** Whether a service has started with values that have done no work in the last seconds. */
function areNewestValuesStarting(day: Timeline, at: number): boolean {
  const requests = within(day.requests, at - 2 * reportingMs, at - reportingMs);
  const hasWorked = (run: Run): boolean => requests.some(({ edits }) => areEqual(edits, editsAt(run, at)));
  return day.runsAt(at).some((run) => run.readyAt > at - maxFalseGreenMs && !hasWorked(run));
}

export function checkNeverGreen(day: Timeline): readonly Finding[] {
  const check = '9 never green without counts';
  const green = day.statements.find(
    (statements) => isGreen(statements) || statements.changes.some(({ state }) => state === 'no-harm-seen'),
  );
  const finished = day.rollouts.filter(({ result }) => result.state === 'finished');
  return [
    { check, at: green?.at ?? 0, violation: green && 'Home or a change was green' },
    ...finished.map(({ publish, to, result: { untested, notes = [] } }): Finding => {
      const saysSo = Boolean(untested) || notes.some((note) => /not measured/i.test(note));
      return { check, at: to, violation: saysSo ? undefined : `the rollout of ${publish.edit} finished as tested` };
    }),
  ];
}

/** The product cannot tell whether a process that was starting during the rollout read its values before the candidate came. */
function mayKeepHaltedCandidate(day: Timeline, at: number): boolean {
  const halted = day.rollouts.filter(({ result, to }) => result.state === 'halted' && to <= at);
  const readsAtStartup = ['startup-sdk', 'starter'].includes(day.plan.setup);
  const mayKeep = (run: Run, { publish, from, to }: Rollout): boolean =>
    editsAt(run, at).includes(publish.edit) || (readsAtStartup && from - startupMs <= run.from && run.from <= to);
  return halted.some((rollout) => day.runsAt(at).some((run) => mayKeep(run, rollout)));
}
