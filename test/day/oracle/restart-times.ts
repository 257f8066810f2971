// The time that restarts in turns may take.
import { supervisorDelayMs } from '../world';
import { listFailedInstances } from './outages';
import { type Period, type Run, type TimedStatements, type Timeline, within } from './timeline';

/** The default of `--unready-for`. */
export const drainMs = 10_000;
/** The time to end one turn and grant the next. */
const handoverMs = 5_000;
const maxTrialMs = 35_000;
/** The restarts wait this long for an instance that was stopped in its turn, or after a failed start. */
export const removalWaitMs = 360_000;

/** Returns the time for this many harmless restarts in a row, and for one that may be under way. */
export function allowForTurns({ plan: { startMs, coldMs, setup } }: Timeline, count: number): number {
  const turnMs = drainMs + startMs + handoverMs + (setup === 'starter' ? supervisorDelayMs : 0);
  // Each cold start is a suspicion, which holds the next turn until it has passed.
  const coldDelayMs = coldMs > 0 ? count * (coldMs + 20_000) : 0;
  return (count + 1) * turnMs + coldDelayMs + maxTrialMs;
}

/** Like `Timeline.deadline`, but the time in which a supervisor's back-off keeps an instance down does not count. */
export function findRestartDeadline(day: Timeline, from: number, limitMs: number): number {
  let waitedMs = 0;
  for (const wait of listBackOffs(day))
    if (wait.to > from && wait.from < day.deadline(from, limitMs + waitedMs))
      waitedMs += wait.to - Math.max(from, wait.from);
  return day.deadline(from, limitMs + waitedMs);
}

export function listBackOffs(day: Timeline): readonly Period[] {
  if (!day.plan.hasBackOff) return [];
  return day.runs
    .filter(({ to, stoppedAt }) => to < stoppedAt)
    .map(({ to, stoppedAt, next }) => ({ from: to, to: Math.min(stoppedAt, next?.from ?? Infinity) }))
    .sort((a, b) => a.from - b.from);
}

export const removedInTurn = 'an instance was removed in its turn, or after a failed start';

/** Counts the instances that have failed or left, and that the product still waits for although an action has removed them. */
export const countAwaitedRemoved = (day: Timeline, { restarts, at }: TimedStatements): number =>
  (restarts?.blockers ?? []).filter(({ instance, reason }) => reason !== 'unready' && !day.isWanted(instance, at))
    .length;

/** Returns the times at which an action stopped an instance that was in a turn, or had yet to recover from one. */
export const listRemovals = (day: Timeline): readonly number[] =>
  day.runs.filter((run) => run.stoppedAt < Infinity && wasInTurn(day, run)).map(({ stoppedAt }) => stoppedAt);

/** Returns whether the product may still be waiting for such an instance at some time in the period. */
export const awaitsRemoval = (day: Timeline, { from, to }: Period): boolean =>
  listRemovals(day).some((removedAt) => from - removalWaitMs < removedAt && removedAt < to);

function wasInTurn(day: Timeline, { instance, stoppedAt, readyAt, to }: Run): boolean {
  if (to < stoppedAt || stoppedAt < readyAt + handoverMs) return true;
  // The truth does not show a drain that has only just begun, or the turn of an instance that is out of the balancer.
  return within(day.statements, stoppedAt - handoverMs, stoppedAt + handoverMs).some((statements) =>
    [...(statements.restarts?.instances ?? []), ...listFailedInstances(statements)].includes(instance),
  );
}

export const stoppedWhileStarting = 'a starter was stopped before it was ready';

/** It then sends no goodbye, which looks like a crash for six minutes. */
export const followsStopWhileStarting = (day: Timeline, at: number): boolean =>
  day.plan.setup === 'starter' &&
  day.runs.some(
    ({ endedBy, readyAt, to }) => endedBy === 'stop' && to < readyAt && to <= at && at < to + removalWaitMs,
  );
