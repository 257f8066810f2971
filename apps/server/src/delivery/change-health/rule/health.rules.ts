// Derives the health of one change from the windows that cover its ten minutes. A change is `no-harm-seen` only on
// evidence: an app that uses it has worked well, and nothing is missing or suspicious.
import { listNames } from '../../../common/problems/list-names';
import { minSampleSize } from '../../rollouts/rule/baseline.rules';
import type { Count } from '../../instances/counters.rules';
import { groupBy } from '../../rollouts/rule/evidence.rules';
import { affectsWholeApp } from './failed-processes.rules';
import { describeFailure, describePriorFailure } from './messages.rules';
import { exceedsOffer } from './noted-changes';
import { isOngoing, maxApps, maxOvertimeMs, maxSuspects, reportMs, wasFailingAt, watchMs } from './window.rules';
import type { Failure, HealthWindow, NotedChange, Period, WatchedApp, WorkPeriod } from './window.rules';

/** In order of precedence: a change has the first state that one of its apps has. */
export const healthStates = ['worse', 'recovered', 'failing-before', 'watching', 'unknown', 'no-harm-seen'] as const;
export type HealthState = (typeof healthStates)[number];

/** A project or environment in which the change took effect. */
export interface HealthScope {
  readonly projectId: string;
  readonly keys: readonly string[];
  /** The logged windows that overlap the ten minutes after the change, oldest first. */
  readonly windows: readonly HealthWindow[];
  /** The leader's state of the open window, unless it is unavailable or reports may be missing. */
  readonly live?: HealthWindow | undefined;
  /** Whether an instance that can report follows the keys now. */
  readonly isFollowed: boolean;
}

export interface AppHealth {
  readonly app: string;
  readonly projectId: string;
  readonly state: HealthState;
  readonly signal?: string | undefined;
  readonly failedAt?: string | undefined;
  readonly before?: Count | undefined;
  readonly after?: Count | undefined;
  readonly healthyMs: number;
  readonly message: string;
}

export interface ChangeHealth {
  readonly state: HealthState;
  readonly until: number;
  readonly suspects: readonly number[];
  readonly apps: readonly AppHealth[];
  /** How long the apps that use the change have worked well after it. Zero during a failure, a suspicion or a gap. */
  readonly healthyMs: number;
  readonly message: string;
}

interface Assessment {
  readonly state: HealthState;
  readonly message: string;
  readonly healthyMs: number;
  readonly failure?: Failure;
  /** Set if little or no work is to be expected, so that the result counts only if there is no other. */
  readonly isOptional?: boolean;
  readonly source?: Pick<AppHealth, 'app' | 'projectId'>;
}

/** One change in one scope. */
interface Watch extends NotedChange {
  readonly until: number;
  /** Whether a window may still add evidence. */
  readonly isOpen: boolean;
  /** Whether the ten minutes are still being watched. */
  readonly isRunning: boolean;
  /** Whether the leader's current state is missing from a running watch. */
  readonly isStale: boolean;
  readonly windows: readonly HealthWindow[];
}

const minHealthyMs = watchMs / 2;
/** An app that had this many responses a second in each process is expected to keep working. */
const busyRate = 0.2;
const maxLiveAgeMs = 3 * reportMs;

const byPrecedence = (a: Assessment, b: Assessment): number =>
  healthStates.indexOf(a.state) - healthStates.indexOf(b.state) || a.healthyMs - b.healthyMs;

/** Returns undefined if no instance that can report followed the configs. */
export function healthOf(
  { index, at }: Pick<NotedChange, 'index' | 'at'>,
  scopes: readonly HealthScope[],
  now: number,
): ChangeHealth | undefined {
  const all = scopes.flatMap((scope) => assessScope({ index, at, keys: scope.keys }, scope, now)).sort(byPrecedence);
  const required = all.filter(({ isOptional }) => !isOptional);
  const deciding = required.length > 0 ? required : all.toSorted((a, b) => b.healthyMs - a.healthyMs).slice(0, 1);
  const [first] = deciding;
  if (!first) return undefined;
  const suspects = all.flatMap(({ failure }) => (failure?.suspects.includes(index) ? failure.suspects : []));
  return {
    state: first.state,
    until: at + watchMs,
    suspects: [...new Set(suspects)].slice(0, maxSuspects),
    apps: all.flatMap(toAppHealth),
    healthyMs: Math.min(...deciding.map(({ healthyMs }) => healthyMs)),
    message: first.message + (first.healthyMs > 0 ? describeUnmeasured(all) : ''),
  };
}

function describeUnmeasured(all: readonly Assessment[]): string {
  const unmeasured = all.filter(
    ({ state, healthyMs, isOptional }) => isOptional && (state === 'unknown' || healthyMs === 0),
  );
  const names = unmeasured.flatMap(({ source }) => source?.app ?? []);
  return names.length > 0 ? ` Too little work was measured for ${listNames(names)}.` : '';
}

function toAppHealth({ source, state, healthyMs, message, failure }: Assessment): readonly AppHealth[] {
  if (!source) return [];
  const details = failure && {
    signal: failure.signal,
    failedAt: new Date(failure.onsetAt).toISOString(),
    before: failure.before,
    after: failure.after,
  };
  return [{ ...source, state, ...details, healthyMs, message }];
}

const cannotTell = (isRunning: boolean, message: string): Assessment => ({
  state: isRunning ? 'watching' : 'unknown',
  message,
  healthyMs: 0,
});

const overlapOf = ({ from, to }: Period, { at, until }: Watch): number =>
  Math.max(0, Math.min(to, until) - Math.max(from, at));

function toWatch(change: NotedChange, { windows: logged, live }: HealthScope, now: number): Watch {
  const until = change.at + watchMs;
  const coversChange = ({ watchesFrom, startedAt, closedAt }: HealthWindow): boolean =>
    watchesFrom <= change.index && startedAt <= until && change.at <= (closedAt ?? Infinity);
  const preferLive = (window: HealthWindow): HealthWindow =>
    window.closedAt === null && live?.id === window.id && live.observedUntil > window.observedUntil ? live : window;
  const windows = logged.filter(coversChange).map(preferLive);

  const last = windows.at(-1);
  const isOpen = last?.closedAt === null && now < until + maxOvertimeMs;
  const isRunning = isOpen && last.observedUntil < until;
  const isStale = isRunning && (!live || now - last.observedUntil > maxLiveAgeMs);
  return { ...change, until, isOpen, isRunning, isStale, windows };
}

/** Returns whether the leader has yet to take its first step after the change. */
function isAwaited({ windows, isOpen, at }: Watch, now: number): boolean {
  const last = windows.at(-1);
  return last ? isOpen && last.observedUntil < at + reportMs : now - at < maxLiveAgeMs;
}

function assessScope(change: NotedChange, scope: HealthScope, now: number): readonly Assessment[] {
  const watch = toWatch(change, scope, now);
  const apps = Array.from(historiesOf(watch), ([app, history]) => ({
    ...assessApp(history, watch),
    source: { app, projectId: scope.projectId },
  }));
  const wasFollowed = watch.windows.some(({ keys }) => keys.some(({ key }) => change.keys.includes(key)));
  if (apps.length === 0 && !wasFollowed)
    return scope.isFollowed && isAwaited(watch, now) ? [cannotTell(true, 'Waiting for the first reports.')] : [];

  const blindSpot = findBlindSpot(watch);
  if (blindSpot) {
    const unproven = cannotTell(watch.isRunning, blindSpot);
    return [unproven, ...apps.map((app) => (app.state === 'no-harm-seen' ? { ...app, ...unproven } : app))];
  }
  if (apps.length > 0) return apps;
  return [{ ...cannotTell(watch.isRunning, 'No instance has reported that it uses this change.'), isOptional: true }];
}

function findBlindSpot(watch: Watch): string | undefined {
  const { windows, keys, isStale } = watch;
  if (isStale) return 'Reports may be missing, because a node is unavailable or the leader is new.';
  if (exceedsOffer(keys)) return 'This change has too many configs to watch them all. Publish fewer at a time.';
  const hasEndedEarly = !watch.isRunning && windows.every(({ observedUntil }) => observedUntil < watch.until);
  const hasGap = windows.some(({ gaps }) => gaps.some((gap) => overlapOf(gap, watch) > 0));
  if (hasEndedEarly || hasGap) return 'The cluster could not watch all ten minutes after this change.';
  if (wasReplacedDuringSigns(watch)) return 'A later change replaced this one while an app showed signs of a failure.';
  const isFull = windows.some(({ apps }) => apps.length >= maxApps);
  return isFull ? `Only the first ${maxApps} apps of a project are watched.` : undefined;
}

/** A quick undo ends a failure before its verdict, and the good work that follows says nothing about this change. */
const wasReplacedDuringSigns = ({ windows, keys, at, until }: Watch): boolean =>
  windows
    .flatMap((window) => window.keys.filter(({ key }) => keys.includes(key)))
    .some(({ replacedDuringSigns: times }) => times !== undefined && at < times.to && times.from <= until);

/** Returns the states in successive windows of each app that uses the change, or may have crashed on it. */
function historiesOf({ index, keys, windows }: Watch): ReadonlyMap<string, readonly [WatchedApp, ...WatchedApp[]]> {
  const affected = windows.flatMap((window) => {
    const readers = window.keys.flatMap((watched) => (keys.includes(watched.key) ? watched.readers : []));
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

function assessApp(history: readonly [WatchedApp, ...WatchedApp[]], watch: Watch): Assessment {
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
    const message = withRecovery(describeFailure(app, failure), failure);
    return { state: isOngoing(failure) ? 'worse' : 'recovered', message, healthyMs: 0, failure };
  }

  const measured = assessWork(history, watch);
  const isSuspected = (history.at(-1)?.suspectedSince ?? Infinity) <= until;
  const hasFailedLater = failures.some(({ onsetAt }) => at <= onsetAt && onsetAt <= until);
  const prior = failures.findLast((known) => wasFailingAt(known, at));
  if (prior) {
    const healthyMs = isOngoing(prior) || isSuspected || hasFailedLater ? 0 : measured.healthyMs;
    const message = withRecovery(describePriorFailure(app, prior), prior);
    return { state: 'failing-before', message, healthyMs, failure: prior };
  }
  if (hasFailedLater)
    return cannotTell(watch.isRunning, `${app} began to fail later, but this change is not a suspect.`);
  if (isSuspected) return cannotTell(watch.isOpen, `${app} shows signs of a failure, but too few for a verdict.`);
  return measured;
}

const withRecovery = (message: string, failure: Failure): string =>
  isOngoing(failure) ? message : `${message} It has recovered since.`;

function assessWork(history: readonly [WatchedApp, ...WatchedApp[]], watch: Watch): Assessment {
  const [{ app, before, earlierRates }] = history;
  const periods = history.flatMap(({ work }) => work);
  const shareOf = (period: WorkPeriod): number => overlapOf(period, watch) / Math.max(1, period.to - period.from);
  const count = periods.reduce((sum, period) => sum + period.count * shareOf(period), 0);
  const healthyMs = Math.round(periods.reduce((sum, period) => sum + overlapOf(period, watch), 0));
  const isOptional = (earlierRates?.responses ?? 0) < busyRate;

  if (!before && periods.length === 0) {
    const message = `${app} has reported no requests or jobs. Counting starts 30 s after a process does, and an agent needs --metrics.`;
    return { ...cannotTell(watch.isRunning, message), isOptional };
  }
  if (count < minSampleSize)
    return { ...cannotTell(watch.isRunning, `${app} has handled too few requests or jobs to tell.`), isOptional };
  const message = `${app} has worked normally for ${Math.floor(healthyMs / 1_000)} s of the ten minutes.`;
  if (watch.isRunning || healthyMs < minHealthyMs)
    return { ...cannotTell(watch.isRunning, message), healthyMs, isOptional };
  return {
    state: 'no-harm-seen',
    message: `${app} had no lasting failure after the change.`,
    // The last reports may arrive after the window has closed.
    healthyMs: watchMs - healthyMs <= maxLiveAgeMs ? watchMs : healthyMs,
    isOptional,
  };
}
