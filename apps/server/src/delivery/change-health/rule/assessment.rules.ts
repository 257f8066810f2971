// Assesses one app over the ten minutes of a watch.
import { groupBy } from '../../../common/group-by';
import { listNames } from '../../../common/problems/list-names';
import { minSampleSize } from '../../judging/baseline.rules';
import { findReplacement, maxLiveAgeMs, watchedKeysOf } from './change-watch.rules';
import type { Doubt, Watch } from './change-watch.rules';
import { sumCountedWork } from './counted-work.rules';
import { affectsWholeApp } from './failed-processes.rules';
import { adviseOn, describeFailure, describeLessLikely, describePriorFailure } from './messages.rules';
import { startupMs } from '../../instances/process-kinds.rules';
import { isOngoing, minHealthyMs, wasFailingAt, watchMs } from './window.rules';
import type { Failure, WatchedApp } from './window.rules';

/** In order of precedence: a change has the first state that one of its apps has. */
export const healthStates = ['worse', 'recovered', 'failing-before', 'watching', 'unknown', 'no-harm-seen'] as const;
export type HealthState = (typeof healthStates)[number];

export interface Assessment {
  readonly state: HealthState;
  readonly reason?: Doubt['reason'] | undefined;
  readonly message: string;
  readonly healthyMs: number;
  readonly failure?: Failure;
  /** Set if the app was failing before the change, and recovered after it. */
  readonly endedFailure?: true | undefined;
  /** Set if little or no work is to be expected, so that the result counts only if there is no other. */
  readonly isOptional?: boolean;
}

type AppHistory = readonly [WatchedApp, ...WatchedApp[]];

/** An app that had this many responses a second in each process is expected to keep working. */
const busyRate = 0.2;

export const cannotTell = (isRunning: boolean, doubt: Doubt): Assessment => ({
  state: isRunning ? 'watching' : 'unknown',
  ...doubt,
  healthyMs: 0,
});

/** Returns the states in successive windows of each app that uses the change, or may have crashed on it. */
export function historiesOf(watch: Watch): ReadonlyMap<string, AppHistory> {
  const { index, windows } = watch;
  const affected = windows.flatMap((window) => {
    const readers = watchedKeysOf(window, watch).flatMap((watched) => watched.readers);
    return window.apps.filter(
      ({ failures, unreported }, position) =>
        readers.includes(position) ||
        unreported?.includes(index) ||
        failures.some(({ suspects }) => suspects.includes(index)),
    );
  });
  const names = new Set(affected.map(({ app }) => app));
  const states = windows.flatMap(({ apps }) => apps.filter(({ app }) => names.has(app)));
  return groupBy(states, ({ app }) => app);
}

export function assessApp(history: AppHistory, watch: Watch): Assessment {
  const { index, at, keys, until } = watch;
  const [{ app }] = history;
  const failures = history
    .flatMap((it) => it.failures)
    .filter(
      (known) => affectsWholeApp(known) || known.suspects.includes(index) || keys.some((key) => key === known.key),
    );
  const blamed = failures.filter(({ suspects }) => suspects.includes(index));
  const failure = blamed.find(isOngoing) ?? blamed.at(-1);
  if (failure) {
    const message = describeFailure(app, failure, index) + adviseOn(failure) + describeRecovery(failure);
    return { state: isOngoing(failure) ? 'worse' : 'recovered', message, healthyMs: 0, failure };
  }

  const measured = assessWork(history, watch);
  const isSuspected = (history.at(-1)?.suspectedSince ?? Infinity) <= until;
  const hasFailedLater = failures.some(({ onsetAt }) => at <= onsetAt && onsetAt <= until);
  const prior = failures.findLast((known) => wasFailingAt(known, at));
  if (prior) {
    const healthyMs = isOngoing(prior) || isSuspected || hasFailedLater ? 0 : measured.healthyMs;
    const isUnread = measured.reason === 'not-read';
    const endedFailure = (prior.recoveredAfter === index && !isUnread) || undefined;
    const waiting = isUnread ? ` ${measured.message}` : '';
    const recovery = endedFailure ? ' It recovered after this change.' : describeRecovery(prior);
    const message = describePriorFailure(app, prior) + recovery + waiting;
    const reason = isUnread ? measured.reason : undefined;
    return { state: 'failing-before', reason, message, healthyMs, failure: prior, endedFailure };
  }
  const inconclusive = (isRunning: boolean, message: string): Assessment =>
    cannotTell(isRunning, { reason: 'inconclusive', message });
  const cleared = failures.findLast(({ lessLikely }) => lessLikely?.includes(index));
  if (cleared) return { ...inconclusive(false, describeLessLikely(app)), failure: cleared };
  if (hasFailedLater)
    return inconclusive(watch.isRunning, `${app} began to fail later, but this change is not a suspect.`);
  if (isSuspected) return inconclusive(watch.isOpen, `${app} shows signs of a failure, but too few for a verdict.`);
  return measured;
}

const describeRecovery = (failure: Failure): string => (isOngoing(failure) ? '' : ' It has recovered since.');

/** Returns the configs for which the app waits for a restart now or, if the watch is over, did so at its end. */
function findWaitingKeys(app: string, watch: Watch): readonly string[] {
  const window = watch.windows.at(-1);
  if (!window) return [];
  return watchedKeysOf(window, watch).flatMap(({ key, waiting }) => {
    if (!waiting?.apps.some((position) => window.apps[position]?.app === app)) return [];
    return waiting.from <= watch.until && watch.until <= (waiting.endedAt ?? Infinity) ? key : [];
  });
}

function assessWork(history: AppHistory, watch: Watch): Assessment {
  const [{ app, before, earlierRates }] = history;
  const { isRunning, keys, at, until } = watch;
  const periods = history.flatMap(({ work }) => work);
  const { count, healthyMs } = sumCountedWork(periods, keys, { from: at, to: until });
  const waitingKeys = findWaitingKeys(app, watch);
  // A process can report some work before it is asked about the change.
  if (waitingKeys.length > 0 && (count < minSampleSize || healthyMs <= maxLiveAgeMs)) {
    const message = `${app} read ${listNames(waitingKeys)} only at startup, and has not tried this change. Restart it.`;
    // The app then waits for the later change, and may well have tried this one.
    return cannotTell(isRunning, findReplacement(watch) ?? { reason: 'not-read', message });
  }

  // Even an idle app must outlive its start.
  const isStarting = watch.isRestart && (watch.windows.at(-1)?.observedUntil ?? at) - at < startupMs;
  const isOptional = !isStarting && (earlierRates?.responses ?? 0) < busyRate;
  const tooLittleWork = (message: string): Assessment => ({
    ...cannotTell(isRunning, { reason: 'too-little-work', message }),
    isOptional,
  });
  if (!before && periods.length === 0)
    return tooLittleWork(
      `${app} has reported no requests or jobs. Counting starts 30 s after a process does, and an agent needs a --metrics page with a request metric.`,
    );
  if (count < minSampleSize)
    return tooLittleWork(`${app} has handled too few requests or jobs to tell. Refusals do not count.`);
  const event = watch.isRestart ? 'the restart that first used this change' : 'the change';
  const period = watch.isRestart ? `since ${event}` : 'of the ten minutes';
  const message = `${app} has worked normally for ${Math.floor(healthyMs / 1_000)} s ${period}.`;
  if (isRunning) return { state: 'watching', message, healthyMs, isOptional };
  if (healthyMs < minHealthyMs) return { ...tooLittleWork(message), healthyMs };
  return {
    state: 'no-harm-seen',
    message: `${app} had no lasting failure after ${event}.`,
    // The last reports may arrive after the window has closed.
    healthyMs: watchMs - healthyMs <= maxLiveAgeMs ? watchMs : healthyMs,
    isOptional,
  };
}
