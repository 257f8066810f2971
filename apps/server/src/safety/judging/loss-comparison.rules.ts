// Decides whether an app has lost more holders than chance explains. A loss is a process that crashed or hung, and
// losses.rules.ts decides which losses are counted.
// Holders are the processes that have the change, and controls are those that are compared with them.
//
// The expected number of losses comes from the controls, and from the app's crash rate before the change. The whole app
// is one scope of this comparison, and each group of its instances, such as a zone, is another.
// The result is a finding, which blames the change if it is conclusive, and is otherwise a reason to wait.
//
// An `AppView` is one app in a trial, which is the period in which a change is judged. See trial.rules.ts.
// `scaleToStage` shortens a period if the stage lasts under ten minutes.
// A live process is connected and reports. process.rules.ts has the details.
// Times are epoch milliseconds on the leader's clock.
import { listNames } from '../../common/problems/list-names';
import { hourMs } from './earlier-ends.rules';
import { describeScope, groupsOf, isInScope, wholeApp } from './groups.rules';
import { goodbyeAdvice, type Loss, lossMemoryMs, overdueMs } from './losses.rules';
import { heardAtOf, instancesOf, isLive, type ObservedProcess, reportsHealth, youthMs } from './process.rules';
import { type AppView, type Finding, scaleToStage } from './trial.rules';

/** The holders may have this multiple of the usual losses. */
const toleratedFactor = 2;
/** Large apps lose machines all the time, even if no control has been lost yet. */
const toleratedLossesPerHolder = 0.02;
/**
 * Losses are conclusive once `excessOf` reaches this. If the app normally loses no process, the loss of the only holder
 * reaches it, and so do two losses among ten holders, but not one.
 */
const maxExcess = 2.5;

/** Measures how unlikely so many events are by chance: the log-likelihood ratio of a Poisson count. */
function excessOf(count: number, expected: number): number {
  if (count <= expected) return 0;
  return count * Math.log(count / expected) - (count - expected);
}

/** Returns a finding for each scope with too many losses, the most informative first. */
export function judgeLosses(view: AppView, losses: readonly Loss[]): readonly Finding[] {
  const holderLosses = losses.filter(({ isHolder }) => isHolder);
  if (holderLosses.length === 0) return [];
  const groups = groupsOf(view.processes).map(([group]) => group);
  // A group that has all the losses comes first, because it locates the problem more precisely than the app does.
  const hasAllLosses = (group: string): boolean => holderLosses.every((loss) => loss.group === group);
  const scopes = [...groups.filter(hasAllLosses), wholeApp, ...groups.filter((group) => !hasAllLosses(group))];
  return scopes.flatMap((scope) => judgeScope(scope, view, losses) ?? []);
}

function judgeScope(scope: string, view: AppView, losses: readonly Loss[]): Finding | undefined {
  const { trial, now } = view;
  const lost = losses.filter((loss) => loss.isHolder && isInScope(loss, scope));
  const counted = lost.filter(({ isCounted }) => isCounted);
  // A loss in the last ten minutes (`youthMs`) that is not counted yet may turn out to be part of a crash loop: its
  // successor has not had the time to fail.
  const recent = lost.filter(({ at }) => now - at < scaleToStage(youthMs, trial));
  const possibleCount = new Set([...counted, ...recent]).size;
  if (possibleCount === 0) return undefined;

  const live = holdersIn(scope, view).filter((holder) => isLive(holder, now));
  const unreplaced = lost.filter(({ isReplaced }) => !isReplaced);
  // A replaced holder is left out, so that it does not count in addition to its successor. The floor of 1 keeps
  // `expected` above zero, because `excessOf` divides by it.
  const holderCount = Math.max(1, instancesOf([...live, ...unreplaced]).length);
  const expected = toleratedFactor * estimateUsualLosses(scope, view, losses) + toleratedLossesPerHolder * holderCount;

  // One restart can be a coincidence, and the successor is about to show whether it was.
  const isOneRestart = lost.length === 1 && unreplaced.length === 0;
  const isConclusive = !isOneRestart && excessOf(counted.length, expected) >= maxExcess;
  // The finding is a reason to wait if counting the recent losses too would make it conclusive.
  const mayBecomeConclusive = recent.length > 0 && excessOf(possibleCount, expected) >= maxExcess;
  if (!isConclusive && !mayBecomeConclusive) return undefined;
  const advice = lost.some((loss) => loss.mayBeSigterm) ? goodbyeAdvice : undefined;
  return { isConclusive, text: describeLosses(scope, view, losses), advice };
}

const holdersIn = (scope: string, { processes }: AppView): readonly ObservedProcess[] =>
  processes.filter((process) => process.role === 'holder' && isInScope(process, scope));

function describeLosses(scope: string, view: AppView, losses: readonly Loss[]): string {
  const lossesInScope = losses.filter((loss) => isInScope(loss, scope));
  const lostHolders = lossesInScope.filter(({ isHolder }) => isHolder);
  const holderCount = holdersIn(scope, view).length;
  const withChange = `${lostHolders.length} of ${holderCount} processes crashed or went silent with the change`;

  const lostControlCount = lossesInScope.length - lostHolders.length;
  const controlCount = view.processes.filter((it) => it.role === 'control' && isInScope(it, scope)).length;
  // A lost control may since have been made a holder, so there can be more lost controls than controls.
  const without =
    controlCount > 0 ? `, ${lostControlCount} of ${Math.max(lostControlCount, controlCount)} without` : '';
  return `${describeScope(view.app.app, scope)}: ${withChange}${without}: ${listNames(instancesOf(lostHolders))}.`;
}

/** A time in which one process was running, and so could be lost. */
interface Period {
  readonly from: number;
  readonly to: number;
}

/**
 * A period ends when the process was last connected (`lastSeenAt`). A hung process stays connected, so its period ends
 * when its next report was due: one report interval (half of `overdueMs`) after the last one (`heardAtOf`).
 */
const endOf = (process: ObservedProcess): number => Math.min(process.lastSeenAt, heardAtOf(process) + overdueMs / 2);

/** `roleSince` is when a holder received the change. */
const periodWithChange = (holder: ObservedProcess): Period => ({ from: holder.roleSince, to: endOf(holder) });

/** The time before a holder received the change counts as time without it. */
const periodWithoutChange = (process: ObservedProcess): Period => ({
  from: process.startedAt,
  to: process.role === 'holder' ? process.roleSince : endOf(process),
});

/** Returns how many losses the holders in a scope would have without the change: the highest of three estimates. */
function estimateUsualLosses(scope: string, view: AppView, losses: readonly Loss[]): number {
  const withChange = holdersIn(scope, view).map(periodWithChange);
  const lossesPerHour = view.app.earlierLossRate ?? 0;
  return Math.max(
    (lossesPerHour * totalMs(withChange, view)) / hourMs,
    estimateFromControls(wholeApp, withChange, view, losses),
    // The group's own controls. For the whole app, this would repeat the previous estimate.
    scope === wholeApp ? 0 : estimateFromControls(scope, withChange, view, losses),
  );
}

/** Returns the losses that the holders would have in their periods if they fared like the controls in `scope`. */
function estimateFromControls(
  scope: string,
  withChange: readonly Period[],
  view: AppView,
  losses: readonly Loss[],
): number {
  const controlLosses = losses.filter((loss) => !loss.isHolder && loss.isCounted && isInScope(loss, scope));
  if (controlLosses.length === 0) return 0;
  const withoutChange = view.processes
    .filter((process) => reportsHealth(process.role) && isInScope(process, scope))
    .map(periodWithoutChange);

  // A burst, such as the failure of a machine, hits both sides in proportion to their sizes at that time. So with two
  // holders per control, each lost control predicts two lost holders.
  const holdersPerControlAt = (at: number): number =>
    countRunningAt(at, withChange) / Math.max(1, countRunningAt(at, withoutChange));
  const inBursts = controlLosses.reduce((sum, { at }) => sum + holdersPerControlAt(at), 0);
  // The controls' losses per running time give a steady rate, which also applies in the last stage, when no control is
  // left. The floor keeps that rate finite if the controls have barely run.
  const controlMs = Math.max(overdueMs, totalMs(withoutChange, view));
  const atSteadyRate = (controlLosses.length * totalMs(withChange, view)) / controlMs;
  return Math.max(inBursts, atSteadyRate);
}

/** A process that ended up to `overdueMs` earlier counts too, because it may have been lost in the same burst. */
const countRunningAt = (at: number, periods: readonly Period[]): number =>
  periods.filter(({ from, to }) => from <= at && at <= to + overdueMs).length;

/** Adds up the parts of the periods that lie within the trial, and in which a loss would still be remembered. */
function totalMs(periods: readonly Period[], { trial, now }: AppView): number {
  const earliest = Math.max(trial.startedAt, now - lossMemoryMs);
  const lengthOf = ({ from, to }: Period): number => Math.max(0, to - Math.max(from, earliest));
  return periods.reduce((sum, period) => sum + lengthOf(period), 0);
}
