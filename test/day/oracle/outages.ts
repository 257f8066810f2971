import { groupBy } from '../../../apps/server/src/common/group-by';
import { countsRequests } from '../history';
import type { EditName, ServedRequest, Statements } from '../world';
import { hasLoaded, type InstancePeriod, maxPauseMs, type Period, type Timeline, within } from './timeline';

/** The product has this long to confirm that a failure has ended. */
export const recoveryMs = 45_000;
const maxVerdictMs = 35_000;
/** The manual calls an app "failing before" a change if it failed within this time. */
const justBeforeMs = 20_000;

/** Returns the periods in which these requests follow each other without a pause. */
export function toSteadyPeriods(requests: readonly ServedRequest[]): readonly Period[] {
  const periods: { from: number; to: number }[] = [];
  for (const { at } of requests) {
    const last = periods.at(-1);
    if (last && at - last.to <= maxPauseMs) last.to = at;
    else periods.push({ from: at, to: at });
  }
  return periods;
}

/** Returns the periods in which one instance failed every request that it answered. */
export function findInstanceOutages(day: Timeline): readonly InstancePeriod[] {
  const answered = day.failures.filter(({ failure }) => failure !== 'down');
  return [...groupBy(answered, ({ instance }) => instance)].flatMap(([instance, failures]) =>
    toSteadyPeriods(failures).map((period) => ({ ...period, instance })),
  );
}

/** Returns the periods in which some instance failed its requests because it ran with the edit. */
export const findValueOutages = (day: Timeline, edit: EditName): readonly Period[] =>
  toSteadyPeriods(day.failures.filter(({ failure, edits }) => failure === 'value' && edits.includes(edit)));

/** Returns the time from the first to the last harm that a bad edit did, if it did any. */
export function findHarm(day: Timeline, edit: EditName): Period | undefined {
  if (day.effectOf(edit) === 'fails-requests') return findValueOutages(day, edit)[0];
  const crashes = day.crashesWithin(0, Infinity).filter((run) => hasLoaded(run, edit));
  return crashes[0] && { from: crashes[0].to, to: crashes.at(-1)!.to };
}

/**
 * An app that is failing anyway shows no difference that a change could be blamed for. Nor does one that has done
 * too little good work since its failure for the product to confirm the recovery.
 */
export function wasAlreadyFailing(day: Timeline, at: number): boolean {
  const leaderChangeMs = day.deadline(at, 0) - at;
  const isUnconfirmed = within(day.statements, at - 5_000, at).some(hasAlarm);
  const from = day.findStartOfGoodWork(at, isUnconfirmed ? recoveryMs + leaderChangeMs : justBeforeMs);
  // Cold starts and restarts raise no alarm, but they prolong one.
  const hasColdStart = within(day.failures, from, at).some(({ failure }) => failure === 'cold-start');
  const hasRestart = day.runs.some(({ to }) => from <= to && to < at);
  return (isUnconfirmed && (hasColdStart || hasRestart)) || day.hasTrouble(from, at);
}

/** Like `wasAlreadyFailing`, but an instance that is down is no outage while the others serve. */
export function wasFailingRequests(day: Timeline, at: number): boolean {
  if (!countsRequests(day.plan.setup)) return false;
  if (within(day.failures, at - recoveryMs, at).some(({ failure }) => failure !== 'down' && failure !== 'cold-start'))
    return true;
  // An outage lasts until the product has seen its end. Invariant 6 limits that time.
  const lastFailure = within(day.failures, 0, at).findLast(({ failure }) => failure !== 'down');
  const statements = lastFailure ? within(day.statements, lastFailure.at + maxVerdictMs, at - 5_000) : [];
  return (
    lastFailure !== undefined && within(day.statements, at - 5_000, at).some(hasAlarm) && statements.every(hasAlarm)
  );
}

export const othersFailed = 'instances without the change began to fail too';

export const failsWithoutEdit = (day: Timeline, edit: EditName, { from, to }: Period): boolean =>
  within(day.failures, from, to).some(
    ({ failure, edits }) => failure !== 'cold-start' && failure !== 'down' && !edits.includes(edit),
  );

export const isWorse = ({ changes }: Statements): boolean => changes.some(({ state }) => state === 'worse');
export const hasAlarm = (statements: Statements): boolean => isWorse(statements) || statements.home.state === 'failing';

/** Returns the instances that the restarts report as failed or gone. */
export const listFailedInstances = ({ restarts }: Statements): readonly string[] =>
  (restarts?.blockers ?? []).filter(({ reason }) => reason === 'failed').map(({ instance }) => instance);

/** Returns the indexes of the changes that the product calls likely causes of an ongoing failure. */
export const likelyChangesOf = ({ changes }: Statements): readonly number[] =>
  changes.flatMap(({ state, index, suspects }) => (state === 'worse' ? [index, ...suspects] : []));

/** Returns the first time that the product called each change a likely cause, by its index. */
export function findBlames(day: Timeline): ReadonlyMap<number, number> {
  const blames = new Map<number, number>();
  for (const statements of within(day.statements, 0, Infinity))
    for (const index of likelyChangesOf(statements)) if (!blames.has(index)) blames.set(index, statements.at);
  return blames;
}
