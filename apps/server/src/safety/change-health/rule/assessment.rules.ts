// Decides the health of one app after one change.
// - The change's watch is the ten minutes after its publication, or after the restart that first used it. A `Watch` has
//   the change's log `index` and configs (`keys`), and lasts from `at` to `until`. See change-watch.rules.ts.
// - A window is the stored record of how a project's apps worked in some period. One or more cover the watch.
// - A failure is proven harm, and its suspects are the log indexes of the changes that may have caused it. A suspicion
//   (`suspectedSince`) is evidence that is not yet enough for a failure.
// window.rules.ts describes the fields of windows and failures. Times are on the cluster's clock, `consensus.now`.
import { groupBy } from '../../../common/group-by';
import { listNames } from '../../../common/problems/list-names';
import { minSampleSize } from '../../judging/baseline.rules';
import { type Doubt, findReplacement, maxLiveAgeMs, type Watch, watchedKeysOf } from './change-watch.rules';
import { sumCountedWork } from './counted-work.rules';
import { affectsWholeApp } from './failure-kinds.rules';
import { adviseOn, describeFailure, describeLessLikely, describePriorFailure } from './messages.rules';
import { startupMs } from '../../instances/process-kinds.rules';
import {
  type Failure,
  isOngoing,
  minHealthyMs,
  wasFailingAt,
  type WatchedApp,
  type WatchedKey,
  watchMs,
} from './window.rules';

/**
 * In order of precedence: a change has the first state that one of its apps has.
 * - `worse`: the change is a suspect of an ongoing failure.
 * - `recovered`: it is a suspect of a failure that has ended.
 * - `failing-before`: the app was already failing at the change.
 * - `watching`: there is no result yet.
 * - `unknown`: the watch has ended without enough evidence.
 * - `no-harm-seen`: the app has worked well with the change for long enough.
 */
export const healthStates = ['worse', 'recovered', 'failing-before', 'watching', 'unknown', 'no-harm-seen'] as const;
export type HealthState = (typeof healthStates)[number];

export interface Assessment {
  readonly state: HealthState;
  /** Why the app has not shown the change to be harmless. */
  readonly reason?: Doubt['reason'] | undefined;
  readonly message: string;
  /** For how long the app has worked well with the change. */
  readonly healthyMs: number;
  readonly failure?: Failure;
  /** Set if the app was failing before the change, and recovered after it. */
  readonly endedFailure?: true | undefined;
  /** Set if the app is expected to be idle. Such apps decide the change's health only if there are no others. */
  readonly isOptional?: boolean;
}

/** The states of one app in successive windows, oldest first. */
type AppHistory = readonly [WatchedApp, ...WatchedApp[]];

/** An app that had this many responses a second in each process is expected to keep working. */
const busyRate = 0.2;

type UndecidedState = Extract<HealthState, 'watching' | 'unknown'>;

/** A watch is running until its ten minutes are over, or its window closes. */
export const undecidedStateOf = ({ isRunning }: Watch): UndecidedState => (isRunning ? 'watching' : 'unknown');

export const cannotTell = (state: UndecidedState, doubt: Doubt): Assessment => ({ state, ...doubt, healthyMs: 0 });

/**
 * Returns the history of each app that reads a changed config, has failed with the change as a suspect, or may have
 * crashed on it before it could report (`unreported`).
 */
export function historiesOf(watch: Watch): ReadonlyMap<string, AppHistory> {
  const { index, windows } = watch;
  const affected = windows.flatMap((window) => {
    const appPositions = watchedKeysOf(window, watch).flatMap((watched) => watched.readers);
    return window.apps.filter(
      ({ failures, unreported }, position) =>
        appPositions.includes(position) ||
        unreported?.includes(index) ||
        failures.some(({ suspects }) => suspects.includes(index)),
    );
  });
  const names = new Set(affected.map(({ app }) => app));
  const states = windows.flatMap(({ apps }) => apps.filter(({ app }) => names.has(app)));
  return groupBy(states, ({ app }) => app);
}

/** A failure for which the change is a suspect decides first, then one that preceded the change, and then the work. */
export function assessApp(history: AppHistory, watch: Watch): Assessment {
  const { index, at } = watch;
  const [{ app }] = history;
  const failures = listRelevantFailures(history, watch);
  const blamed = failures.filter(({ suspects }) => suspects.includes(index));
  const failure = blamed.find(isOngoing) ?? blamed.at(-1);
  if (failure) return assessBlamedFailure(app, failure, index);

  const work = assessWork(history, watch);
  const prior = failures.findLast((known) => wasFailingAt(known, at));
  if (!prior) return assessOtherTrouble(history, failures, watch) ?? work;
  // The work counts as healthy only if the earlier failure is over, and no other has followed or is suspected.
  const worksWell = !isOngoing(prior) && !hasSuspicion(history, watch) && !hasFailedDuring(failures, watch);
  return { ...assessPriorFailure(app, prior, index, work), healthyMs: worksWell ? work.healthyMs : 0 };
}

function listRelevantFailures(history: AppHistory, { index, keys }: Watch): readonly Failure[] {
  // A failure to apply another config is irrelevant, unless this change is one of its suspects.
  const isRelevant = (failure: Failure): boolean =>
    affectsWholeApp(failure) || failure.suspects.includes(index) || keys.some((key) => key === failure.key);
  return history.flatMap((state) => state.failures).filter(isRelevant);
}

/** Returns whether the app's latest state has a suspicion that began before the end of the watch. */
function hasSuspicion(history: AppHistory, { until }: Watch): boolean {
  const suspectedSince = history.at(-1)?.suspectedSince;
  return suspectedSince !== undefined && suspectedSince <= until;
}

const hasFailedDuring = (failures: readonly Failure[], { at, until }: Watch): boolean =>
  failures.some(({ onsetAt }) => at <= onsetAt && onsetAt <= until);

function assessBlamedFailure(app: string, failure: Failure, index: number): Assessment {
  const message = describeFailure(app, failure, index) + adviseOn(failure) + describeRecovery(failure);
  return { state: isOngoing(failure) ? 'worse' : 'recovered', message, healthyMs: 0, failure };
}

/**
 * Returns an inconclusive result if the app has shown trouble since the change, although the change is not a suspect.
 * Its good work then does not show that the change is harmless.
 */
function assessOtherTrouble(history: AppHistory, failures: readonly Failure[], watch: Watch): Assessment | undefined {
  const [{ app }] = history;
  // A change is a less likely cause of a failure if the app worked well with it first.
  const lessLikelyFor = failures.findLast(({ lessLikely }) => lessLikely?.includes(watch.index));
  if (lessLikelyFor) return { ...inconclusive('unknown', describeLessLikely(app)), failure: lessLikelyFor };
  if (hasFailedDuring(failures, watch))
    return inconclusive(undecidedStateOf(watch), `${app} began to fail later, but this change is not a suspect.`);
  if (hasSuspicion(history, watch)) {
    // A suspicion can still get its verdict after the ten minutes, for as long as the watch is open.
    const state = watch.isOpen ? 'watching' : 'unknown';
    return inconclusive(state, `${app} shows signs of a failure, but too few for a verdict.`);
  }
  return undefined;
}

const inconclusive = (state: UndecidedState, message: string): Assessment =>
  cannotTell(state, { reason: 'inconclusive', message });

/** Describes a failure that began before the change with this index, and whether the change has ended it. */
function assessPriorFailure(
  app: string,
  failure: Failure,
  index: number,
  work: Assessment,
): Omit<Assessment, 'healthyMs'> {
  const state = 'failing-before';
  const description = describePriorFailure(app, failure);
  // An app that has not read the change cannot have recovered because of it.
  if (work.reason === 'not-read')
    return {
      state,
      reason: 'not-read',
      message: `${description}${describeRecovery(failure)} ${work.message}`,
      failure,
    };
  if (failure.recoveredAfter === index)
    return { state, message: `${description} It recovered after this change.`, failure, endedFailure: true };
  return { state, message: description + describeRecovery(failure), failure };
}

const describeRecovery = (failure: Failure): string => (isOngoing(failure) ? '' : ' It has recovered since.');

/** Returns the configs that are pending in the app now or, if the watch is over, were at its end. */
function findPendingKeys(app: string, watch: Watch): readonly string[] {
  const window = watch.windows.at(-1);
  if (!window) return [];
  const isPending = ({ waiting }: WatchedKey): boolean => {
    if (!waiting?.apps.some((position) => window.apps[position]?.app === app)) return false;
    const hasEndedEarlier = waiting.endedAt !== undefined && waiting.endedAt < watch.until;
    return waiting.from <= watch.until && !hasEndedEarlier;
  };
  return watchedKeysOf(window, watch)
    .filter(isPending)
    .map(({ key }) => key);
}

/** Decides whether the app has done enough good work with the change, regardless of its failures. */
function assessWork(history: AppHistory, watch: Watch): Assessment {
  // `before` has the app's work before the first window.
  const [{ app, before }] = history;
  const periods = history.flatMap(({ work }) => work);
  const { count, healthyMs } = sumCountedWork(periods, watch, { from: watch.at, to: watch.until });
  const pendingKeys = findPendingKeys(app, watch);
  // A process can report a little work before a node has told it which configs have changed, and so before it reports
  // one as pending. Work of up to three report intervals (`maxLiveAgeMs`) does not show that it has tried the change.
  const hasHardlyWorked = count < minSampleSize || healthyMs <= maxLiveAgeMs;
  if (pendingKeys.length > 0 && hasHardlyWorked) return assessPendingApp(history, pendingKeys, watch);

  const isOptional = mayBeIdle(history, watch);
  if (!before && periods.length === 0) {
    const message = `${app} has reported no requests or jobs. An agent needs --count-requests, or a --metrics page with a request metric.`;
    return { ...tooLittleWork(watch, message), isOptional };
  }
  if (count < minSampleSize) {
    const message = `${app} has handled too few requests or jobs to tell. Refusals do not count.`;
    return { ...tooLittleWork(watch, message), isOptional };
  }
  return { ...assessHealthyTime(app, healthyMs, watch), isOptional };
}

const tooLittleWork = (watch: Watch, message: string): Assessment =>
  cannotTell(undecidedStateOf(watch), { reason: 'too-little-work', message });

/** Describes an app that needs a restart to use the change. */
function assessPendingApp(history: AppHistory, pendingKeys: readonly string[], watch: Watch): Assessment {
  const [{ app }] = history;
  const takesTurns = history.at(-1)?.gate !== undefined;
  const message = takesTurns
    ? `${app} restarts in turns, and has not worked with this change yet.`
    : `${app} read ${listNames(pendingKeys)} only at startup, and has not tried this change. Restart it.`;
  // If the change was replaced, the app waits for the later one, and may well have tried this one.
  return cannotTell(undecidedStateOf(watch), findReplacement(watch) ?? { reason: 'not-read', message });
}

/**
 * An app may be idle if it was not busy before the first window. That does not apply just after its restart: it must
 * first show that it does not crash at startup.
 */
function mayBeIdle([{ earlierRates }]: AppHistory, { isRestart, windows, at }: Watch): boolean {
  const observedMs = (windows.at(-1)?.observedUntil ?? at) - at;
  const isStarting = isRestart && observedMs < startupMs;
  const isBusy = (earlierRates?.responses ?? 0) >= busyRate;
  return !isStarting && !isBusy;
}

/** Decides for an app that has handled enough requests or jobs, by how long it has worked well. */
function assessHealthyTime(app: string, healthyMs: number, watch: Watch): Assessment {
  const event = watch.isRestart ? 'the restart that first used this change' : 'the change';
  const period = watch.isRestart ? `since ${event}` : 'of the ten minutes';
  const message = `${app} has worked normally for ${Math.floor(healthyMs / 1_000)} s ${period}.`;
  if (watch.isRunning) return { state: 'watching', message, healthyMs };
  if (healthyMs < minHealthyMs) return { ...tooLittleWork(watch, message), healthyMs };
  return {
    state: 'no-harm-seen',
    message: `${app} had no lasting failure after ${event}.`,
    // The last reports may arrive after the window has closed, so a nearly complete watch is rounded up.
    healthyMs: watchMs - healthyMs <= maxLiveAgeMs ? watchMs : healthyMs,
  };
}
