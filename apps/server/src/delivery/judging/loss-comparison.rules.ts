// Compares the losses of an app's holders with those of its controls.
import { listNames } from '../../common/problems/list-names';
import { describeScope, groupsOf } from './groups.rules';
import { goodbyeAdvice, lossMemoryMs, overdueMs } from './losses.rules';
import type { Loss } from './losses.rules';
import { heardAtOf, instancesOf, isLive, reportsHealth, youthMs } from './process.rules';
import type { ObservedProcess } from './process.rules';
import { scaleToStage } from './trial.rules';
import type { AppView, Finding } from './trial.rules';

const toleratedFactor = 2;
const toleratedLossesPerHolder = 0.02;
const maxExcess = 2.5;

/** Measures how unlikely so many events are by chance: the log-likelihood ratio of a Poisson count. */
const excessOf = (count: number, expected: number): number =>
  count > expected ? count * Math.log(count / expected) - (count - expected) : 0;

/** Judges the whole app, and each of its groups. */
export function judgeLosses(view: AppView, losses: readonly Loss[]): readonly Finding[] {
  const { trial, app, processes, now } = view;
  if (!losses.some(({ isHolder }) => isHolder)) return [];
  const controlLosses = losses.filter(({ isHolder, isCounted }) => !isHolder && isCounted);
  const groups = groupsOf(processes);
  // The first finding is reported, so a group that has all the losses goes before its app.
  const only = groups.filter(([group]) => losses.every((loss) => !loss.isHolder || loss.group === group));
  return [...new Set([...only, ['', processes] as const, ...groups])].flatMap(([group, members]) => {
    const isInScope = (loss: Loss): boolean => group === '' || loss.group === group;
    const lost = losses.filter((loss) => loss.isHolder && isInScope(loss));
    const counted = lost.filter(({ isCounted }) => isCounted);
    // The successor of a recent loss has not had the time to fail in the same way.
    const recent = lost.filter(({ at }) => now - at < scaleToStage(youthMs, trial));
    const possibleCount = new Set([...counted, ...recent]).size;
    if (possibleCount === 0) return [];

    const holders = members.filter(({ role }) => role === 'holder');
    const live = holders.filter((holder) => isLive(holder, now));
    const unreplaced = lost.filter(({ isReplaced }) => !isReplaced);
    const holderCount = Math.max(1, instancesOf([...live, ...unreplaced]).length);
    const usual = Math.max(
      ((app.earlierLossRate ?? 0) * totalMs(holders.map(holderPeriodOf), view)) / 3_600_000,
      expectFromControls(view, holders, processes, controlLosses),
      group === '' ? 0 : expectFromControls(view, holders, members, controlLosses.filter(isInScope)),
    );
    const expected = toleratedFactor * usual + toleratedLossesPerHolder * holderCount;
    // One restart can be a coincidence, and the successor is about to show whether it was.
    const isOneRestart = lost.length === 1 && unreplaced.length === 0;
    const isConclusive = !isOneRestart && excessOf(counted.length, expected) >= maxExcess;
    const isUndecided = recent.length > 0 && excessOf(possibleCount, expected) >= maxExcess;
    if (!isConclusive && !isUndecided) return [];

    const others = losses.filter((loss) => !loss.isHolder && isInScope(loss)).length;
    const controlCount = members.filter(({ role }) => role === 'control').length;
    const comparison = controlCount > 0 ? `, ${others} of ${Math.max(others, controlCount)} without` : '';
    const evidence = `${lost.length} of ${holders.length} processes crashed or went silent with the change${comparison}`;
    return {
      isConclusive,
      text: `${describeScope(app.app, group)}: ${evidence}: ${listNames(instancesOf(lost))}.`,
      advice: lost.some((loss) => loss.mayBeSigterm) ? goodbyeAdvice : undefined,
    };
  });
}

type Period = readonly [from: number, to: number];

/** A hung process is no longer at risk. */
const endOf = (process: ObservedProcess): number => Math.min(process.lastSeenAt, heardAtOf(process) + overdueMs / 2);
const holderPeriodOf = (holder: ObservedProcess): Period => [holder.roleSince, endOf(holder)];

/** Adds up the parts of the periods from which losses are still known. */
function totalMs(periods: readonly Period[], { trial, now }: AppView): number {
  const earliest = Math.max(trial.startedAt, now - lossMemoryMs);
  return periods.reduce((sum, [from, to]) => sum + Math.max(0, to - Math.max(from, earliest)), 0);
}

/** Returns the losses that the holders would have if they fared as the controls among `peers` did. */
function expectFromControls(
  view: AppView,
  holders: readonly ObservedProcess[],
  peers: readonly ObservedProcess[],
  controlLosses: readonly Loss[],
): number {
  if (controlLosses.length === 0) return 0;
  const withChange = holders.map(holderPeriodOf);
  const without = peers
    .filter(({ role }) => reportsHealth(role))
    .map((peer): Period => [peer.startedAt, peer.role === 'holder' ? peer.roleSince : endOf(peer)]);
  const countAt = (periods: readonly Period[], at: number): number =>
    periods.reduce((count, [from, to]) => count + Number(from <= at && at <= to + overdueMs), 0);
  // A burst hits both sides in proportion to their sizes at that time. A steady rate outlasts the last control.
  const inBursts = controlLosses.reduce(
    (sum, { at }) => sum + countAt(withChange, at) / (countAt(without, at) || 1),
    0,
  );
  const atSteadyRate = (controlLosses.length * totalMs(withChange, view)) / Math.max(overdueMs, totalMs(without, view));
  return Math.max(inBursts, atSteadyRate);
}
