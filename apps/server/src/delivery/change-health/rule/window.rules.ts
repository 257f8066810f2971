// The state of a window in the log. A window watches the apps of one project or environment after its changes.
// It describes the apps over time instead of each change, so its size does not depend on the number of changes.
// Times are in milliseconds since the epoch.
import type { Count } from '../../instances/counters.rules';
import type { AppProgress } from '../../rollouts/rule/progress.rules';
import { counterPeriodsOf, reportIntervalOf } from '../../rollouts/rule/report-periods.rules';

/** Each change is watched for this long. */
export const watchMs = 600_000;
/** A failure that begins at the end of that time may need this much longer for its verdict. */
export const maxOvertimeMs = 720_000;
export const reportMs = reportIntervalOf({ stageMs: watchMs });
export const counterPeriods = { ...counterPeriodsOf({ stageMs: watchMs }), recentMs: 20_000 } as const;
export const maxApps = 100;
export const maxSuspects = 10;

export interface NotedChange {
  readonly index: number;
  readonly at: number;
  readonly keys: readonly string[];
}

export interface Period {
  readonly from: number;
  readonly to: number;
}

/** A period in which an app handled `count` requests or jobs without a long pause. */
export interface WorkPeriod extends Period {
  readonly count: number;
}

export interface Failure {
  /** A signal such as `responses` or `outcomes:NAME`, or else `losses`, `exits` or the kind of a reported failure. */
  readonly signal: string;
  /** Set if only one group of instances fails, such as a zone. */
  readonly group?: string | undefined;
  /** The config of a reported failure. */
  readonly key?: string | undefined;
  readonly onsetAt: number;
  /** The indexes of up to ten changes, the most likely first. Empty if no change explains the failure. */
  readonly suspects: readonly number[];
  /** Only signals have earlier counts. */
  readonly before?: Count | undefined;
  /** The events of a signal, or else the instances. */
  readonly after: Count;
  readonly recoveredAt?: number | undefined;
}

type Past = Pick<AppProgress, 'earlierShares' | 'earlierRates' | 'earlierLossRate' | 'isShortLived' | 'outlier'>;

export interface WatchedApp extends Past {
  readonly app: string;
  /** The counts from before the window, by signal. */
  readonly before?: Readonly<Partial<Record<string, Count>>> | undefined;
  readonly work: readonly WorkPeriod[];
  readonly failures: readonly Failure[];
  /** The beginning of evidence that is not yet enough for a verdict. */
  readonly suspectedSince?: number | undefined;
  /** The indexes of changes that the app may have read, because it lost processes before they could report. */
  readonly unreported?: readonly number[] | undefined;
  /** When its last recovery was proven. Earlier failed work belongs to that failure. */
  readonly clearedAt?: number | undefined;
  /** The same for a recovery from losses or exits. */
  readonly lossesClearedAt?: number | undefined;
}

export interface WatchedKey {
  readonly key: string;
  /** The positions in `apps` of the apps that use the config. */
  readonly readers: readonly number[];
  /** The first and the last time that its value was replaced while a reader showed signs of a failure. */
  readonly replacedDuringSigns?: Period | undefined;
}

export interface HealthWindow {
  /** The index of a change. It is unique within the project, and grows from window to window. */
  readonly id: number;
  /** Clients split their history here: at the first change, or at the roll-over. */
  readonly startedAt: number;
  readonly openedAt: number;
  /** The index of the first change. A roll-over keeps it, because earlier changes are still being watched. */
  readonly watchesFrom: number;
  /** The time of the last step. */
  readonly observedUntil: number;
  readonly closedAt: number | null;
  /** The newest change as of the last step. */
  readonly lastChange: NotedChange;
  /** The changed configs that some instance follows. */
  readonly keys: readonly WatchedKey[];
  /** Apps are only appended. */
  readonly apps: readonly WatchedApp[];
  /** The periods in which no leader had complete reports. */
  readonly gaps: readonly Period[];
}

export interface Transition {
  readonly kind: 'worsened' | 'recovered';
  readonly app: string;
  readonly failure: Failure;
}

export const isOngoing = ({ recoveredAt }: Failure): boolean => recoveredAt === undefined;
export const isBlamed = ({ suspects }: Failure): boolean => suspects.length > 0;

export const wasFailingAt = ({ onsetAt, recoveredAt = Infinity }: Failure, at: number): boolean =>
  onsetAt < at && at <= recoveredAt;

const currentAppsOf = ({ closedAt, apps }: HealthWindow): readonly WatchedApp[] => (closedAt === null ? apps : []);

/** Returns the apps that are failing now, whether or not a change is blamed. */
export const failingAppsOf = (window: HealthWindow): readonly string[] =>
  currentAppsOf(window).flatMap(({ app, failures }) => (failures.some(isOngoing) ? app : []));

/** Returns the apps that are failing now after a change. */
export const worseAppsOf = (window: HealthWindow): readonly string[] =>
  currentAppsOf(window).flatMap(({ app, failures }) => (failures.filter(isOngoing).some(isBlamed) ? app : []));

/** Returns the indexes of the changes that are suspects of an ongoing failure. */
export function openSuspectsOf(window: HealthWindow): readonly number[] {
  const ongoing = currentAppsOf(window).flatMap(({ failures }) => failures.filter(isOngoing));
  return [...new Set(ongoing.flatMap(({ suspects }) => suspects))];
}

/** Compares two states of one window. Only failures with suspects are announced. */
export function transitionsOf(previous: HealthWindow | undefined, next: HealthWindow): readonly Transition[] {
  return next.apps.flatMap(({ app, failures }, position) =>
    failures.filter(isBlamed).flatMap((failure): readonly Transition[] => {
      const known = previous?.apps[position]?.failures.findLast(
        ({ signal, key, onsetAt }) => signal === failure.signal && key === failure.key && onsetAt === failure.onsetAt,
      );
      if (!known) return [{ kind: 'worsened', app, failure }];
      return isOngoing(known) && !isOngoing(failure) ? [{ kind: 'recovered', app, failure }] : [];
    }),
  );
}

/** If this ends a window early, as after a restore, the changes that it was still watching become `unknown`. */
export const closeWindow = (window: HealthWindow, now: number): HealthWindow => ({ ...window, closedAt: now });
