// Change health tells whether apps got worse after a change was published. This file defines the state that it stores
// in the cluster's log, and the terms of this folder. Times are milliseconds since the epoch, on the leader's clock
// (`ConsensusService.now`).
// - A watch is the ten minutes for which one change is judged.
// - A window observes the apps of one project or environment, for all watches that overlap. A change opens it, and it
//   closes ten minutes after the last one. It describes the apps over time instead of each change, so its size does not
//   depend on the number of changes.
// - A roll-over replaces a window that has been open for 30 minutes with a new one.
// - A step is one evaluation of the window by the leader, every five seconds.
// - A process follows a config if it subscribes to its changes, whether or not it reads the value.
// - A reporter is a process that is asked to report its work. Only a limited number of processes are.
// - Work is the requests and jobs that an app handles. A signal is one measure of it, such as failed responses.
// - A failure is proven harm to an app. Its onset is the time at which it began, and its suspects are the changes that
//   may have caused it. A suspicion is evidence that is not yet enough for a failure, and a sign is any evidence,
//   however slight.
// - A config is pending in a process that read it only at startup, if its value has changed since. Reports list such
//   configs as `unreadKeys`. A restart is a start by which an app first uses a change of such a config, and begins a
//   new watch of it.
// - An app's last good values are the published ones without its untested changes. See last-good.rules.ts.
import type { Count } from '../../instances/counters.rules';
import { countedPeriods, reportIntervalOf } from '../../judging/report-periods.rules';
import type { AppFacts } from '../../judging/trial.rules';

export const watchMs = 600_000;
/** A failure that begins at the end of a watch may need this much longer for its verdict. */
export const maxOvertimeMs = 720_000;
/** A change is harmless after this much good work. */
export const minHealthyMs = watchMs / 2;
/** An older change or start opens no window, because the window would have missed its first effects. */
export const maxOpeningDelayMs = 90_000;
/** The time between two reports of a process, and between two steps. */
export const reportMs = reportIntervalOf({ stageMs: watchMs });
/**
 * The periods over which clients count their work (see ../../judging/report-periods.rules.ts). `recentMs` is the length
 * of the one right before the newest change.
 */
export const counterPeriods = { ...countedPeriods, recentMs: 20_000 } as const;
/** Good work keeps an app green for this long, and failed work keeps it suspected. */
export const recentWorkMs = 3 * reportMs;
/** New values do not cause an outage if they have done good work for this long. */
export const minProofMs = 10_000;
/** A longer time without work ends a `WorkPeriod`. */
export const maxPauseMs = 60_000;
/** Per window. */
export const maxApps = 100;
/** Per failure. */
export const maxSuspects = 10;

/** A published change: its log index, its time and the configs that it wrote. */
export interface NotedChange {
  readonly index: number;
  readonly at: number;
  readonly keys: readonly string[];
  /** Set if `at` is the time of a restart that first used the change. */
  readonly isRestart?: true;
  /** If a rollout has published it after all stages, the apps that it has tested the change in. */
  readonly testedIn?: readonly string[] | undefined;
}

/** The starts by which one app began to use a change that had been pending in it. */
export interface Restart {
  readonly app: string;
  /** Its `at` is the time of the publication, and its `keys` are only the configs that the app uses. */
  readonly change: NotedChange;
  /** The times of the first and the last of those starts. */
  readonly at: number;
  readonly lastAt: number;
}

/** The record of a restart that outlives its window. */
export interface RestartMark extends Pick<Restart, 'app'> {
  /** The log index of the change. */
  readonly index: number;
  /** The window in which the change's latest restart in this app began to be watched. */
  readonly windowId: number;
}

/** A change that an app uses, and that has not done enough good work yet. `keys` has only the configs that it uses. */
export interface UntestedChange extends NotedChange {
  /** Set while the app needs a restart to use the change, and none of its processes has had one. */
  readonly isPending?: true | undefined;
  /** When such a restart first used it. */
  readonly restartedAt?: number | undefined;
  /** For a suspect, the last time that a rollout's candidate replaced it. That time does not count in its favor. */
  readonly hiddenUntil?: number | undefined;
}

/** The last good values of an app: the published values up to a log index, without the untested changes. */
export interface LastGood {
  readonly app: string;
  readonly index: number;
  /** Oldest first. It also has the app's changes after `index`, as of the last step. */
  readonly untested: readonly UntestedChange[];
}

/** Summarizes the work of an app for its restart turns. */
export interface Gate {
  /** The published values up to this log index have worked in the first instance that restarted with them. */
  readonly provenIndex: number;
  /** Set while its work is failing, whether or not that has lasted long enough for a verdict. */
  readonly isSuspected?: true | undefined;
  /** The connected instances whose latest work mostly failed. Set while the app fails, or has unproven values. */
  readonly failingInstances?: readonly string[] | undefined;
  /** If the app fails although no instance mostly does, the instances that fail most. */
  readonly affectedInstances?: readonly string[] | undefined;
}

export interface Period {
  readonly from: number;
  readonly to: number;
}

/** The changes that a process lacks: those of the configs `unreadKeys` after the log `index`. Empty if it lacks none. */
export interface MissingChanges {
  readonly unreadKeys?: readonly string[] | undefined;
  /** Windows of release 0.9.0 and earlier have none, which means that all changes of these configs are missing. */
  readonly index?: number | undefined;
}

/**
 * A period in which an app handled `count` requests or jobs without a long pause. Refusals (redirects and client
 * errors) do not count.
 */
export interface WorkPeriod extends Period, MissingChanges {
  readonly count: number;
}

export interface Failure {
  /**
   * - A signal of the app's work, such as `responses` or `outcomes:NAME`.
   * - `losses` if processes crashed or went silent, or `exits` if they all shut down cleanly.
   * - The kind of a reported failure, which is a value that a process could not apply, such as `parse`.
   */
  readonly signal: string;
  /** Set if only one group of instances fails, such as a zone. */
  readonly group?: string | undefined;
  /** The config of a reported failure. */
  readonly key?: string | undefined;
  /** Set if the lost processes may have been stopped by an ordinary SIGTERM, and not crashed. */
  readonly mayBeSigterm?: true | undefined;
  readonly onsetAt: number;
  /** The indexes of up to ten untested changes that the failing processes ran, the newest first. It can be empty. */
  readonly suspects: readonly number[];
  /** Without suspects, the changes that reached the app in the ten minutes before the onset. */
  readonly lessLikely?: readonly number[] | undefined;
  /** The suspects that a restart first used. */
  readonly afterRestart?: readonly number[] | undefined;
  /** The counts from before the failure. Only a failure of work has them. */
  readonly before?: Count | undefined;
  /** All events and the bad ones, for a failure of work. Otherwise, all instances and the affected ones. */
  readonly after: Count;
  /** Set while the latest work is good again, but not yet enough to prove a recovery. */
  readonly recoveringSince?: number | undefined;
  readonly recoveredAt?: number | undefined;
  /** The index of the last change that the app began to use during the failure. */
  readonly recoveredAfter?: number | undefined;
}

/** How the app behaved before the window, and its outlier. ../../judging/trial.rules.ts describes the fields. */
type EarlierBehavior = Pick<
  AppFacts,
  'earlierShares' | 'earlierRates' | 'earlierLossRate' | 'isShortLived' | 'outlier'
>;

export interface WatchedApp extends EarlierBehavior {
  readonly app: string;
  /** The counts from before the window, by signal. */
  readonly before?: Readonly<Partial<Record<string, Count>>> | undefined;
  readonly work: readonly WorkPeriod[];
  readonly failures: readonly Failure[];
  /** The beginning of evidence that is not yet enough for a verdict. */
  readonly suspectedSince?: number | undefined;
  /** The indexes of changes that the app may have read, because it lost processes before they could report. */
  readonly unreported?: readonly number[] | undefined;
  /** When its last recovery was proven. Work that failed before then does not count towards a new failure. */
  readonly clearedAt?: number | undefined;
  /** The same for a recovery from losses or exits. */
  readonly lossesClearedAt?: number | undefined;
  /** When its newest running values last did good work. Undefined while one of its instances fails. */
  readonly workedAt?: number | undefined;
  /** Set if the app restarts in turns. */
  readonly gate?: Gate | undefined;
}

export interface WatchedKey {
  readonly key: string;
  /** The positions in the window's `apps` of the apps that use the config. */
  readonly readers: readonly number[];
  /** The first and the last time that its value was replaced while such an app showed signs of a failure. */
  readonly replacedDuringSigns?: Period | undefined;
  /** Set if an app does its work with the value that it read at startup. */
  readonly isReadAtStartup?: true | undefined;
  /**
   * Set once a config that is read at startup has changed twice, which leaves it unknown which value an app works with.
   * `from` is the time of the second change. Changes whose log index is below `belowIndex` have been replaced.
   */
  readonly replacedUntried?: { readonly from: number; readonly belowIndex: number } | undefined;
  /**
   * The period in which the config was pending in some apps. It has no `endedAt` while it still is. `apps`
   * has their positions in the window's `apps`, as of the last step of that period.
   */
  readonly waiting?: { readonly from: number; readonly endedAt?: number; readonly apps: readonly number[] } | undefined;
}

export interface HealthWindow {
  /** A log index, normally that of a change. It is unique within the project, and grows from window to window. */
  readonly id: number;
  /** Clients count their work before and since this time: that of the first change or restart, or of the roll-over. */
  readonly startedAt: number;
  /** When the leader opened the window, which can be later than `startedAt`. */
  readonly openedAt: number;
  /** The index of the first change. A roll-over keeps it, because earlier changes are still being watched. */
  readonly watchesFrom: number;
  /** The time of the last step. */
  readonly observedUntil: number;
  readonly closedAt: number | null;
  /** The newest change as of the last step. A restart that opens a window leaves a placeholder without keys here. */
  readonly lastChange: NotedChange;
  /** The changed configs that some instance follows. */
  readonly keys: readonly WatchedKey[];
  /** Apps are only appended. */
  readonly apps: readonly WatchedApp[];
  /** The periods in which no leader had complete reports. */
  readonly gaps: readonly Period[];
  readonly restarts?: readonly Restart[] | undefined;
  /** Each window inherits these from the previous one. Oldest first. */
  readonly restartMarks?: readonly RestartMark[] | undefined;
  /** One entry for each app. The next window inherits those with a pending change. */
  readonly lastGood?: readonly LastGood[] | undefined;
}

/** The beginning or the end of a failure, which webhooks announce. */
export interface Transition {
  readonly kind: 'worsened' | 'recovered';
  readonly app: string;
  readonly failure: Failure;
}

export const isOngoing = ({ recoveredAt }: Failure): boolean => recoveredAt === undefined;
export const isFailingNow = (failure: Failure): boolean => isOngoing(failure) && failure.recoveringSince === undefined;
export const isBlamed = ({ suspects }: Failure): boolean => suspects.length > 0;

/** A failure that follows a change is announced even if no change is a likely cause, because it may be a delayed one. */
export const isAnnounced = (failure: Failure): boolean => isBlamed(failure) || failure.lessLikely !== undefined;

export const wasFailingAt = ({ onsetAt, recoveredAt = Infinity }: Failure, at: number): boolean =>
  onsetAt < at && at <= recoveredAt;

const appsIfOpen = ({ closedAt, apps }: HealthWindow): readonly WatchedApp[] => (closedAt === null ? apps : []);

/** Returns the apps that are failing now, whether or not a change is blamed. */
export const failingAppsOf = (window: HealthWindow): readonly string[] =>
  appsIfOpen(window)
    .filter(({ failures }) => failures.some(isFailingNow))
    .map(({ app }) => app);

/** Returns the apps that have just done good work, and show no sign of a failure. */
export function workingAppsOf(window: HealthWindow, now: number): readonly string[] {
  const isWorking = ({ workedAt = -Infinity, failures, suspectedSince }: WatchedApp): boolean =>
    now - workedAt <= recentWorkMs && suspectedSince === undefined && !failures.some(isOngoing);
  return appsIfOpen(window)
    .filter(isWorking)
    .map(({ app }) => app);
}

/** Returns the apps that are failing now after a change. */
export const worseAppsOf = (window: HealthWindow): readonly string[] =>
  appsIfOpen(window)
    .filter(({ failures }) => failures.filter(isOngoing).some(isAnnounced))
    .map(({ app }) => app);

/** Returns the indexes of the changes that are suspects of an ongoing failure. */
export function openSuspectsOf(window: HealthWindow): readonly number[] {
  const ongoing = appsIfOpen(window).flatMap(({ failures }) => failures.filter(isOngoing));
  return [...new Set(ongoing.flatMap(({ suspects }) => suspects))];
}

/** Compares two states of one window. */
export function transitionsOf(previous: HealthWindow | undefined, next: HealthWindow): readonly Transition[] {
  return next.apps.flatMap(({ app, failures }, position) =>
    failures.filter(isAnnounced).flatMap((failure): readonly Transition[] => {
      const known = previous?.apps[position]?.failures.findLast(
        ({ signal, key, onsetAt }) => signal === failure.signal && key === failure.key && onsetAt === failure.onsetAt,
      );
      // A failure is announced again if a further change has brought it back before its recovery.
      if (!known || known.suspects[0] !== failure.suspects[0]) return [{ kind: 'worsened', app, failure }];
      return isOngoing(known) && !isOngoing(failure) ? [{ kind: 'recovered', app, failure }] : [];
    }),
  );
}

/** If this ends a window early, as after a restore, the health of the changes that it was watching is `unknown`. */
export const closeWindow = (window: HealthWindow, now: number): HealthWindow => ({ ...window, closedAt: now });
