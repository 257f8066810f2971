// Invariant 6: a recovery is confirmed within 45 s of steady good work, and never while a former holder fails or is down.
import { formatSeconds, formatTime } from '../history';
import type { Finding } from './finding';
import { findInstanceOutages, hasAlarm, recoveryMs } from './outages';
import { hasLoaded, within } from './timeline';
import type { Rollout, Timeline } from './timeline';

/** A failure or a crash is this old before the product can know of it. */
const reportingMs = 10_000;

export function checkRecoveries(day: Timeline): readonly Finding[] {
  const halted = day.rollouts.filter(({ result }) => result.state === 'halted');
  return [
    ...halted.flatMap((rollout) => [checkConfirmation(day, rollout), checkFormerHolders(day, rollout)]),
    ...checkAlarmsEnd(day),
    ...checkAnnouncedRecoveries(day),
  ].filter((finding) => finding !== undefined);
}

function checkConfirmation(day: Timeline, rollout: Rollout): Finding | undefined {
  const check = '6 a rollout confirms its recovery';
  const holders = day.runs.filter((run) => hasLoaded(run, rollout.publish.edit));
  if (holders.length === 0) return undefined;
  const backTimes = holders.map((run) => {
    const drop = run.loads.find(({ at, edits }) => at > rollout.from && !edits.includes(rollout.publish.edit));
    const next = day.runs.find(({ previous }) => previous === run);
    // An instance that has been removed is down.
    return drop?.at ?? (next ? Math.min(next.readyAt, next.to) : Infinity);
  });
  const backAt = Math.max(rollout.to, ...backTimes);
  const watchedUntil = rollout.statements.at(-1)!.at;
  for (const period of day.goodPeriods) {
    const from = Math.max(period.from, backAt);
    const deadline = day.deadline(from, recoveryMs);
    if (deadline > Math.min(period.to, watchedUntil)) continue;
    if (day.runs.some(({ to }) => rollout.to < to && to < deadline && to > backAt)) return undefined;
    const next = rollout.statements.find(({ at }) => at >= deadline)!;
    const confirmed = rollout.statements.find(({ recovery }) => recovery?.state === 'recovered');
    if (confirmed && confirmed.at <= next.at)
      return {
        check,
        at: from,
        measurement: { name: 'good work to a recovery', ms: Math.max(0, confirmed.at - from) },
      };
    const violation = `the recovery from ${rollout.publish.edit} was "${next.recovery?.state}"`;
    return { check, at: deadline, violation: `${violation} after good work since ${formatTime(from)}` };
  }
  return undefined;
}

function checkFormerHolders(day: Timeline, { publish, statements }: Rollout): Finding | undefined {
  const at = statements.find(({ recovery }) => recovery?.state === 'recovered')?.at;
  if (at === undefined) return undefined;
  const holders = new Set(day.runs.filter((run) => hasLoaded(run, publish.edit)).map(({ instance }) => instance));
  const failing = findInstanceOutages(day).filter(({ from, to }) => from <= at - reportingMs && to >= at);
  const up = day.runs.filter(({ readyAt, to }) => readyAt <= at && to > at - reportingMs);
  const unwell = [...holders].filter(
    (name) => failing.some(({ instance }) => instance === name) || !up.some(({ instance }) => instance === name),
  );
  const violation = `the rollout of ${publish.edit} had recovered while ${unwell.join(', ')} failed or was down`;
  return { check: '6 no recovery while it fails', at, violation: unwell.length > 0 ? violation : undefined };
}

function checkAlarmsEnd(day: Timeline): readonly Finding[] {
  return day.goodPeriods.flatMap((period): Finding | [] => {
    // While a bad value is published, the next start fails again, so the failure has not ended.
    const isClean = (at: number): boolean => day.badEditsIn(day.publishedAt(at)).length === 0;
    const from = [period.from, ...within(day.changes, period.from, period.to).map(({ at }) => at)].find(isClean);
    if (from === undefined) return [];
    const deadline = day.deadline(from, recoveryMs);
    const [atDeadline] = within(day.statements, deadline, period.to);
    if (!atDeadline || !within(day.statements, from, from + 5_000).some(hasAlarm)) return [];
    const endedAt = within(day.statements, from, period.to).find((statements) => !hasAlarm(statements))?.at;
    const duration = formatSeconds((endedAt ?? period.to) - from);
    const isLate = endedAt === undefined || endedAt > atDeadline.at;
    const violation = isLate ? `the alarm stayed for ${duration} of good work` : undefined;
    return { check: '6 an app is called recovered', at: from, violation };
  });
}

function checkAnnouncedRecoveries(day: Timeline): readonly Finding[] {
  return day.announcements
    .filter(({ type }) => type === 'health.recovered')
    .map(({ at }): Finding => {
      const [before, now] = [at - reportingMs, at].map((end) =>
        within(day.failures, end - 2_000, end).filter(
          ({ failure, edits }) => failure === 'value' && day.badEditsIn(edits).some((edit) => !isCandidate(day, edit)),
        ),
      );
      const failing = now?.find(({ instance }) => before?.some((request) => request.instance === instance));
      const violation = failing && `health.recovered was announced while ${failing.instance} failed with a bad value`;
      return { check: '6 no recovery while it fails', at, violation };
    });
}

/** The failure of a candidate belongs to its rollout, and not to the health of a published change. */
const isCandidate = (day: Timeline, edit: string): boolean => !day.changes.some(({ added }) => added.includes(edit));
