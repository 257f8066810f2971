// Invariant 4: Restore ends the outage within the time of the restarts plus 15 s, and keeps every change in the last
// good values.
import { countsRequests, formatSeconds, type Step, takesTurns } from '../history';
import { type Edits, supervisorDelayMs } from '../world';
import type { Finding } from './finding';
import { findHarm, wasAlreadyFailing } from './outages';
import { awaitsRemoval, findRestartDeadline, removedInTurn } from './restart-times';
import { findArrival, wasProvenDuringRemoval } from './suspects';
import { type Change, editsAt, hasLoaded, type Timeline, within } from './timeline';

const marginMs = 15_000;

export function checkRestores(day: Timeline): readonly Finding[] {
  return day.stepsOf(['restore'], 0, day.endsAt).flatMap((step) => {
    const restore = day.changes.find(({ index }) => index === step.outcome.index);
    return [...checkEnd(day, step, restore), ...(restore ? [checkKept(day, restore)] : [])];
  });
}

function checkEnd(day: Timeline, { at, outcome }: Step, restore: Change | undefined): readonly Finding[] {
  const check = '4 Restore ends the outage';
  // A bad value that no service has used yet is no part of the outage.
  const harms = day.badEditsIn(day.publishedAt(at - 1)).flatMap((edit) => {
    const harm = findHarm(day, edit);
    return harm && harm.from < at ? { edit, from: harm.from } : [];
  });
  if (harms.length === 0) return [];
  const visible = harms.filter(({ edit }) => countsRequests(day.plan.setup) || day.effectOf(edit) === 'breaks-start');
  if (visible.length === 0) return [{ check, at, exemption: 'nothing counts the failed requests' }];
  if (visible.every(({ from }) => wasAlreadyFailing(day, from)))
    return [{ check, at, exemption: 'the app was already failing' }];
  if (!restore) return [{ check, at, violation: `Restore published nothing: ${outcome.refusal ?? 'it has stages'}` }];

  const culprits = visible.map(({ edit }) => edit);
  const kept = culprits.filter((edit) => restore.edits.includes(edit));
  if (kept.length > 0) return [{ check, at, violation: `Restore kept ${kept.join(', ')}` }];
  // The operator restarts such an app, so the product does not decide how long that takes.
  if (day.plan.setup === 'startup-sdk') return [{ check, at }];

  const deadline = findRestartDeadline(day, at, restartMsOf(day, culprits, at) + marginMs);
  if (deadline > day.endsAt) return [];
  const endedAt = findEnd(day, culprits, at);
  // An instance that is starting begins again with each new change.
  if (endedAt > deadline && day.stepsOf(['publish', 'undo'], at + 1, deadline).length > 0) return [];
  if (endedAt > deadline && awaitsRemoval(day, { from: at, to: deadline }))
    return [{ check, at, exemption: removedInTurn }];
  const violation = endedAt > deadline ? `the outage lasted ${formatSeconds(endedAt - at)} after Restore` : undefined;
  return [{ check, at, violation, measurement: { name: 'Restore to the end of the outage', ms: endedAt - at } }];
}

/** The instances with a culprit restart one after another. A start that is under way has to end first. */
function restartMsOf(day: Timeline, culprits: Edits, at: number): number {
  const { setup, startMs } = day.plan;
  if (!takesTurns(setup)) return 0;
  const wanted = day.wantedRunsAt(at - 1);
  const affected = day.runs
    .filter((run) => run.to > at - 2 * supervisorDelayMs || wanted.includes(run))
    .filter((run) => culprits.some((edit) => hasLoaded(run, edit)));
  const isStarting = affected.some(({ readyAt, to }) => readyAt > at && to > at);
  return (
    new Set(affected.map(({ instance }) => instance)).size * (startMs + supervisorDelayMs) + (isStarting ? startMs : 0)
  );
}

/** Returns when the last request failed with a culprit, or the last instance that it crashed was ready again. */
function findEnd(day: Timeline, culprits: Edits, at: number): number {
  const hasCulprit = (edits: Edits): boolean => culprits.some((edit) => edits.includes(edit));
  const lastFailure = within(day.failures, at, Infinity).findLast(({ edits }) => hasCulprit(edits));
  const crashes = day.crashesWithin(0, Infinity).filter((run) => hasCulprit(editsAt(run, run.from)));
  const returns = crashes.map((crash) => Math.min(day.returnOf(crash), day.endsAt));
  return Math.max(at, lastFailure?.at ?? at, ...returns);
}

function checkKept(day: Timeline, restore: Change): Finding {
  const lost = day.changes.filter(
    (change) =>
      change.added.some((edit) => restore.removed.includes(edit)) &&
      day.provenAt(change) <= findArrival(day, change, restore.at - 1),
  );
  const check = '4 Restore keeps proven changes';
  if (lost.length > 0 && lost.every((change) => wasProvenDuringRemoval(day, change)))
    return { check, at: restore.at, exemption: removedInTurn };
  const names = lost.flatMap(({ added }) => added).join(', ');
  const violation = lost.length > 0 ? `Restore removed ${names}, which had done 75 s of good work` : undefined;
  return { check, at: restore.at, violation };
}
