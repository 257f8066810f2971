// Invariant 3: the culprit is always a suspect. A change that did 75 s of good work before the culprit arrived is never
// likely.
import { countsRequests, formatTime } from '../history';
import type { Statements } from '../world';
import { alarmMs } from './alarms';
import type { Finding } from './finding';
import {
  failsWithoutEdit,
  findBlames,
  findHarm,
  hasAlarm,
  isWorse,
  likelyChangesOf,
  listFailedInstances,
  othersFailed,
  wasAlreadyFailing,
} from './outages';
import { countAwaitedRemoved, removedInTurn } from './restart-times';
import { type Change, provingMs, type Timeline, within } from './timeline';

/** Home shows a failed start immediately. That is no verdict of change health, which names the suspects. */
const hasVerdict = (statements: Statements): boolean =>
  isWorse(statements) || (hasAlarm(statements) && listFailedInstances(statements).length === 0);

export function checkCulprits(day: Timeline): readonly Finding[] {
  const check = '3 the culprit is a suspect';
  return day.changes.flatMap((change): Finding | [] => {
    const [edit] = day.badEditsIn(change.added);
    const harm = edit === undefined ? undefined : findHarm(day, edit);
    if (edit === undefined || !harm) return [];
    if (day.effectOf(edit) === 'fails-requests' && !countsRequests(day.plan.setup))
      return { check, at: harm.from, exemption: 'nothing counts the failed requests' };
    if (wasAlreadyFailing(day, harm.from)) return { check, at: harm.from, exemption: 'the app was already failing' };

    // An alarm that is older than the harm is about something else, until the product has had time to judge the harm.
    const hadAlarm = within(day.statements, harm.from - 5_000, harm.from).some(hasAlarm);
    const from = Math.max(change.at, hadAlarm ? day.deadline(harm.from, alarmMs) : harm.from);
    const removedAt = day.changes.find(({ removed }) => removed.includes(edit))?.at ?? Infinity;
    const alarms = within(day.statements, from, Math.min(harm.to, removedAt)).filter(hasVerdict);
    if (alarms.length === 0) return [];
    const wrong = alarms.find((statements) => !likelyChangesOf(statements).includes(change.index));
    if (wrong && failsWithoutEdit(day, edit, { from: harm.from, to: wrong.at }))
      return { check, at: wrong.at, exemption: othersFailed };
    const suspects = [...new Set(wrong && likelyChangesOf(wrong))].join(', ') || 'none';
    const violation = wrong && `${edit} (#${change.index}) is the culprit, but the suspects are: ${suspects}`;
    return { check, at: wrong?.at ?? harm.from, violation };
  });
}

export function checkProvenChanges(day: Timeline): readonly Finding[] {
  const check = '3 a proven change is not likely';
  const blames = findBlames(day);
  const alarms = day.announcements.filter(({ type }) => type === 'health.worsened');
  return day.changes.flatMap((change): Finding | [] => {
    const provenAt = day.provenAt(change);
    const isProvenFor = (alarmAt: number): boolean => provenAt <= findArrival(day, change, alarmAt);
    const blamedAt = blames.get(change.index);
    const isWronglyBlamed = blamedAt !== undefined && isProvenFor(blamedAt);
    if (!isWronglyBlamed && !alarms.some(({ at }) => isProvenFor(at))) return [];
    if (isWronglyBlamed && wasProvenDuringRemoval(day, change))
      return { check, at: blamedAt, exemption: removedInTurn };
    return {
      check,
      at: blamedAt ?? provenAt,
      violation: isWronglyBlamed ? `#${change.index} is likely, but was proven at ${formatTime(provenAt)}` : undefined,
    };
  });
}

/** The failure of a removed instance lasts while the product waits for it, and no work counts as good meanwhile. */
export function wasProvenDuringRemoval(day: Timeline, change: Change): boolean {
  const provenAt = day.provenAt(change);
  const statements = within(day.statements, provenAt - provingMs, provenAt);
  return statements.some((it) => hasAlarm(it) && countAwaitedRemoved(day, it) > 0);
}

/** Returns when the first of the culprits that are published at `at` was first used, or `at` if there is none. */
export function findArrival(day: Timeline, proven: Change, at: number): number {
  const badEdits = day.badEditsIn(day.publishedAt(at));
  const culprits = day.changes.filter(({ added }) => added.some((edit) => badEdits.includes(edit)));
  if (culprits.includes(proven)) return -Infinity;
  return Math.min(at, ...culprits.map((culprit) => day.firstUseOf(culprit)));
}
