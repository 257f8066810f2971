// Invariant 6: a recovery is confirmed within 45 s of steady good work, and never while a former holder fails or is down.
import { formatSeconds, formatTime } from '../history';
import type { Edits } from '../world';
import type { Finding } from './finding';
import { findInstanceOutages, hasAlarm, recoveryMs } from './outages';
import { countAwaitedRemoved, followsStopWhileStarting, removedInTurn, stoppedWhileStarting } from './restart-times';
import {
  editsAt,
  findEndOfStart,
  hasLoaded,
  maxPauseMs,
  type Rollout,
  type Run,
  type Timeline,
  within,
} from './timeline';

/** A failure or a crash is this old before the product can know of it. */
const reportingMs = 10_000;
/** After a partial failure, the manual requires up to 80 good requests of each instance. */
const partialRecoveryMs = 100_000;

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
    // An instance that has been removed is down.
    return drop?.at ?? (run.next ? findEndOfStart(run.next) : Infinity);
  });
  const backAt = Math.max(rollout.to, ...backTimes);
  const confirmed = rollout.statements.find(({ recovery }) => recovery?.state === 'recovered');
  // The product watches a recovery for two minutes.
  const watchedUntil = confirmed ? day.endsAt : rollout.statements.at(-1)!.at;
  for (const period of day.goodPeriods) {
    const from = Math.max(period.from, backAt);
    const deadline = day.deadline(from, recoveryMs);
    if (deadline > Math.min(period.to, watchedUntil)) continue;
    if (day.runs.some(({ to }) => rollout.to < to && to < deadline && to > backAt)) return undefined;
    const nextAt = within(day.statements, deadline, Infinity)[0]?.at ?? Infinity;
    if (confirmed && confirmed.at <= nextAt)
      return {
        check,
        at: from,
        measurement: { name: 'good work to a recovery', ms: Math.max(0, confirmed.at - from) },
      };
    if (awaitsRemovedInstance(day, rollout, nextAt))
      return { check, at: deadline, exemption: 'a picked instance was removed or replaced under another name' };
    const isConfirmedLater =
      (confirmed?.at ?? Math.min(period.to, watchedUntil)) <= day.deadline(from, partialRecoveryMs);
    if (isConfirmedLater && hasFailedPartly(day, rollout))
      return { check, at: deadline, exemption: "only a part of the holders' work had failed" };
    const violation = `the recovery from ${rollout.publish.edit} was not confirmed`;
    return { check, at: deadline, violation: `${violation} after good work since ${formatTime(from)}` };
  }
  return undefined;
}

function hasFailedPartly(day: Timeline, { publish, from, to }: Rollout): boolean {
  const requests = within(day.requests, from, to).filter(({ edits }) => edits.includes(publish.edit));
  const failedCount = requests.filter(({ failure }) => failure).length;
  return failedCount > 0 && failedCount < requests.length / 2;
}

/** Only the product knows its picks, because an instance that reads at startup does not show that it was one. */
function awaitsRemovedInstance(day: Timeline, { statements }: Rollout, at: number): boolean {
  const gone = statements.findLast((statement) => statement.at <= at)?.recovery?.gone ?? [];
  return gone.some((name) => wasRemoved(day, name.slice(name.indexOf('/') + 1), at));
}

/** Whether the operator had stopped the instance permanently by that time. */
function wasRemoved(day: Timeline, instance: string, at: number): boolean {
  const last = day.runs.findLast((run) => run.instance === instance);
  return last !== undefined && last.stoppedAt <= at;
}

function checkFormerHolders(day: Timeline, { publish, statements, to: haltedAt }: Rollout): Finding | undefined {
  const at = statements.find(({ recovery }) => recovery?.state === 'recovered')?.at;
  if (at === undefined) return undefined;
  const holders = new Set(day.runs.filter((run) => hasLoaded(run, publish.edit)).map(({ instance }) => instance));
  const failing = findInstanceOutages(day).filter(({ from, to }) => from <= at - reportingMs && to >= at);
  const up = day.runs.filter(({ readyAt, to }) => readyAt <= at && to > at - reportingMs);
  const unwell = [...holders]
    .filter((name) => !wasRemoved(day, name, haltedAt))
    .filter(
      (name) => failing.some(({ instance }) => instance === name) || !up.some(({ instance }) => instance === name),
    );
  const violation = `the rollout of ${publish.edit} had recovered while ${unwell.join(', ')} failed or was down`;
  return { check: '6 no recovery while it fails', at, violation: unwell.length > 0 ? violation : undefined };
}

const findEndOfRestart = ({ next }: Run): number => (next ? findEndOfStart(next) : -Infinity);

function checkAlarmsEnd(day: Timeline): readonly Finding[] {
  return day.goodPeriods.flatMap((period): Finding | [] => {
    // While a bad value is published, the next start fails again, so the failure has not ended.
    const isClean = (at: number): boolean => day.badEditsIn(day.publishedAt(at)).length === 0;
    const cleanAt = [period.from, ...within(day.changes, period.from, period.to).map(({ at }) => at)].find(isClean);
    if (cleanAt === undefined) return [];
    // The good work of the other instances says nothing about one that has yet to be ready without the bad value.
    const harmed = day.runs.filter(
      (run) => run.from < cleanAt && run.to < Infinity && day.badEditsIn(editsAt(run, run.to)).length > 0,
    );
    const from = Math.max(cleanAt, ...harmed.map((run) => day.returnOf(run)));
    const deadline = day.deadline(from, recoveryMs);
    const [atDeadline] = within(day.statements, deadline, period.to);
    if (!atDeadline || !within(day.statements, from, from + 5_000).some(hasAlarm)) return [];
    const endedAt = within(day.statements, from, period.to).find((statements) => !hasAlarm(statements))?.at;
    const duration = formatSeconds((endedAt ?? period.to) - from);
    const isLate = endedAt === undefined || endedAt > atDeadline.at;
    const awaitsRemoved = within(day.statements, from, atDeadline.at + 1).some(
      (it) => countAwaitedRemoved(day, it) > 0,
    );
    if (isLate && awaitsRemoved) return { check: '6 an app is called recovered', at: from, exemption: removedInTurn };
    if (isLate && followsStopWhileStarting(day, deadline))
      return { check: '6 an app is called recovered', at: from, exemption: stoppedWhileStarting };
    if (isLate && day.runs.some((run) => run.to < deadline && from <= Math.max(run.to, findEndOfRestart(run))))
      return { check: '6 an app is called recovered', at: from, exemption: 'an instance restarted or left meanwhile' };
    const violation = isLate ? `the alarm stayed for ${duration} of good work` : undefined;
    return { check: '6 an app is called recovered', at: from, violation };
  });
}

function checkAnnouncedRecoveries(day: Timeline): readonly Finding[] {
  const recoveries = day.announcements.filter(({ type }) => type === 'health.recovered');
  return recoveries.map(({ at }): Finding => {
    const instance = findFailing(day, at) ?? findDown(day, at);
    const violation = instance && `health.recovered was announced while ${instance} failed or was down`;
    return { check: '6 no recovery while it fails', at, violation };
  });
}

/** Returns an instance that has been failing requests with a bad value that was published. */
function findFailing(day: Timeline, at: number): string | undefined {
  const listFailing = (end: number): readonly string[] =>
    within(day.failures, end - maxPauseMs, end)
      .filter(({ failure, edits }) => failure === 'value' && hasPublishedCulprit(day, edits))
      .map(({ instance }) => instance);
  const earlier = listFailing(at - reportingMs);
  return listFailing(at).find((instance) => earlier.includes(instance));
}

/** Returns an instance that a published value has crashed, and whose supervisor has yet to get it ready. */
function findDown(day: Timeline, at: number): string | undefined {
  const crashes = day
    .crashesWithin(0, at - reportingMs)
    .filter((run) => hasPublishedCulprit(day, editsAt(run, run.from)));
  return crashes.find((crash) => at < day.returnOf(crash))?.instance;
}

/** The failure of a candidate belongs to its rollout, and not to the health of a published change. */
const hasPublishedCulprit = (day: Timeline, edits: Edits): boolean =>
  day.badEditsIn(edits).some((edit) => day.changes.some(({ added }) => added.includes(edit)));
