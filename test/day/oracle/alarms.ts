// Invariant 1: a total outage with new values is called worse, or halted, within 35 s of its first failure.
import { formatSeconds } from '../history';
import { type EditName, requestIntervalMs } from '../world';
import type { Finding } from './finding';
import { failsWithoutEdit, findValueOutages, isWorse, othersFailed, wasAlreadyFailing } from './outages';
import { hasLoaded, type Period, type Rollout, type Timeline, within } from './timeline';

export const alarmMs = 35_000;
const baselineMs = 600_000;
const minControlRequests = 20;

export function checkAlarms(day: Timeline): readonly Finding[] {
  return day.steps.flatMap(({ action }) => {
    if (action.kind !== 'publish' || action.effect !== 'fails-requests') return [];
    const [outage] = findValueOutages(day, action.edit);
    return (outage && checkOutage(day, action.edit, outage)) ?? [];
  });
}

function checkOutage(day: Timeline, edit: EditName, { from, to: lastFailureAt }: Period): Finding | undefined {
  const to = lastFailureAt + requestIntervalMs;
  const rollout = day.rollouts.find(({ publish, to: endedAt }) => publish.edit === edit && from < endedAt);
  const check = rollout ? '1 an outage halts its rollout' : '1 an outage is called worse';
  if (wasAlreadyFailing(day, from)) return { check, at: from, exemption: 'the app was already failing' };

  const eventType = rollout ? 'rollout.halted' : 'health.worsened';
  const announcedAt = within(day.announcements, from, Infinity).find(({ type }) => type === eventType)?.at ?? Infinity;
  const deadline = day.deadline(from, alarmMs);
  const hasEndedInTime = to < deadline && announcedAt > to;
  if (hasEndedInTime) return undefined;

  // A statement is seen only at the next observation.
  const next = within(day.statements, deadline, Infinity)[0]?.at ?? Infinity;
  const isShown = rollout
    ? rollout.result.state === 'halted' && rollout.to <= next
    : within(day.statements, from, next + 1).some(isWorse);
  const delay = announcedAt > to ? `not in its ${formatSeconds(to - from)}` : formatSeconds(announcedAt - from);
  const isInTime = isShown && announcedAt <= deadline;
  if (!isInTime && failsWithoutEdit(day, edit, { from, to: deadline }))
    return { check, at: from, exemption: othersFailed };
  const restartedAt = day.runs.find((run) => hasLoaded(run, edit) && from <= run.to && run.to < deadline)?.to;
  if (!isInTime && restartedAt !== undefined && announcedAt <= day.deadline(restartedAt, alarmMs))
    return { check, at: from, exemption: 'a failing instance was stopped before the verdict' };
  if (rollout && !isInTime && followsUnwatchedOutage(day, rollout, from))
    return { check, at: from, exemption: 'nothing showed that an earlier outage had ended' };
  const isMeasured = announcedAt <= to && deadline === from + alarmMs;
  return {
    check,
    at: from,
    violation: isInTime ? undefined : `${edit} failed every request; ${eventType}: ${delay}; shown in time: ${isShown}`,
    measurement: isMeasured ? { name: `first failure to ${eventType}`, ms: announcedAt - from } : undefined,
  };
}

/** Clients report their work before a rollout as one total, which does not show when the failures happened. */
function followsUnwatchedOutage(day: Timeline, { publish, from }: Rollout, failedAt: number): boolean {
  const runs = day.runsAt(from);
  const before = within(day.requests, from - baselineMs, from).filter(({ instance, at }) =>
    runs.some((run) => run.instance === instance && run.from <= at),
  );
  const hasMostlyFailed = before.filter(({ failure }) => failure).length >= before.length / 2;
  const wasAnnounced = within(day.announcements, from - baselineMs, from).some(
    ({ type }) => type === 'health.recovered',
  );
  const withoutCandidate = within(day.requests, from, failedAt + 15_000).filter(
    ({ edits }) => !edits.includes(publish.edit),
  );
  return before.length > 0 && hasMostlyFailed && !wasAnnounced && withoutCandidate.length < minControlRequests;
}
