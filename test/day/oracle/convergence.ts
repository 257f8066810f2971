// Invariant D: with good values, no further events and fewer sick instances than the limit, all instances converge
// after at most one manual start.
import { formatSeconds, formatTime, type Step } from '../history';
import { maxManualStartDelayMs } from '../world';
import type { Finding } from './finding';
import { toLimit } from './limits';
import { recoveryMs } from './outages';
import { allowForTurns, findRestartDeadline, listRemovals, removalWaitMs } from './restart-times';
import { areEqual, editsAt, type Period, type TimedStatements, type Timeline, within } from './timeline';

const check = 'D the restarts converge';

const isManualStart = ({ action }: Step): boolean => action.kind === 'restart' && action.isAdvised === true;

export function checkConvergence(day: Timeline): readonly Finding[] {
  return listQuietPeriods(day).flatMap((period) => checkPeriod(day, period) ?? []);
}

/** Returns the times between events. The beginning and the end of a fault or a rollout are events too. */
function listQuietPeriods(day: Timeline): readonly Period[] {
  const faults = day.steps.flatMap(({ at, action }) =>
    'durationMs' in action ? { from: at, to: at + action.durationMs, action } : [],
  );
  const times = [
    ...day.steps.filter((step) => !isManualStart(step)).map(({ at }) => at),
    ...[...faults, ...day.rollouts].map(({ to }) => to),
    ...day.changes.map(({ at }) => at),
  ].sort((a, b) => a - b);
  // The instance of any other fault keeps getting requests, whose failures hold the turns.
  const outages = faults.filter(({ action }) => action.kind === 'incident' || !action.failedProbe);
  return times
    .map((from, position) => ({ from, to: Math.min(times[position + 1] ?? Infinity, day.endsAt) }))
    .filter(({ from }) => ![...outages, ...day.rollouts].some((busy) => busy.from <= from && from < busy.to))
    .filter(({ from, to }) => from < to && day.badEditsIn(day.publishedAt(from)).length === 0);
}

function checkPeriod(day: Timeline, { from, to }: Period): Finding | undefined {
  const published = day.publishedAt(from);
  const sick = day.probeFaults.filter((fault) => fault.from <= from && from < fault.to).map(({ instance }) => instance);
  const listBehind = (at: number): readonly string[] =>
    day
      .wantedRunsAt(at)
      .filter((run) => at < run.readyAt || run.to <= at || !areEqual(editsAt(run, at), published))
      .map(({ instance }) => instance)
      .filter((instance) => !sick.includes(instance));
  // A stop that outlasts its cause would block the next change. A sick instance's own start may have caused one.
  const hasConverged = ({ at, restarts }: TimedStatements): boolean =>
    listBehind(at).length === 0 && (restarts === undefined || sick.length > 0);

  const statements = within(day.statements, from, to);
  const instanceCount = day.wantedRunsAt(from).length;
  if (!statements[0] || hasConverged(statements[0]) || instanceCount === 0) return undefined;
  const convergedAt = statements.find(hasConverged)?.at ?? Infinity;
  const hasManualStart = within(day.steps, from, Math.min(to, convergedAt)).some(isManualStart);
  const deadline = findDeadline(day, from, instanceCount, hasManualStart);
  if (convergedAt <= deadline)
    return { check, at: from, measurement: { name: 'quiet to converged', ms: convergedAt - from } };
  const late = within(statements, deadline, to)[0];
  if (!late) return undefined;

  const sickCount = sick.filter((instance) => day.isWanted(instance, from)).length;
  if (sickCount >= toLimit(day.plan.maxUnavailable, instanceCount))
    return { check, at: from, exemption: 'sick instances fill the limit' };
  const state = `behind: ${listBehind(late.at).join(', ') || 'none'}; "${late.restarts?.text ?? 'no restarts'}"`;
  return { check, at: late.at, violation: `${formatSeconds(late.at - from)} after ${formatTime(from)}, ${state}` };
}

function findDeadline(day: Timeline, from: number, instanceCount: number, hasManualStart: boolean): number {
  const manualMs = hasManualStart ? maxManualStartDelayMs + allowForTurns(day, 0) : 0;
  const limitMs = allowForTurns(day, instanceCount) + recoveryMs + manualMs;
  // A deployment or a restart that began earlier can remove an instance within the period.
  const removals = listRemovals(day).filter((at) => at <= from + limitMs);
  const waitMs = Math.max(0, ...removals.map((at) => at + removalWaitMs - from));
  return findRestartDeadline(day, from, waitMs + limitMs);
}
