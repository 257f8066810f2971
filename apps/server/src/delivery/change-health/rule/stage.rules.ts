// Presents an app to the rules in ../../judging. A published change has a trial of one stage: every reporter is a
// holder, and there are no controls.
import { joinWorkers } from '../../judging/pools.rules';
import type { ObservedProcess } from '../../judging/process.rules';
import type { AppView, Trial } from '../../judging/trial.rules';
import { clockToleranceMs, followsAny } from './evidence.rules';
import type { FailedRestart, WatchedProcess, WindowEvidence } from './evidence.rules';
import { reportMs, watchMs } from './window.rules';
import type { Failure, HealthWindow, NotedChange, Restart, WatchedApp } from './window.rules';

/** One app in one step. */
export interface AppContext {
  readonly window: HealthWindow;
  readonly app: WatchedApp;
  readonly processes: readonly WatchedProcess[];
  /** The changes of the window, oldest first. */
  readonly changes: readonly NotedChange[];
  /** The changes of the configs that the app uses. */
  readonly readChanges: readonly NotedChange[];
  /** The app's restarts whose changes have not been tried yet. */
  readonly restarts: readonly Restart[];
  readonly failedRestarts: readonly FailedRestart[];
  /** When this leader began to watch the project. */
  readonly watchedSince: number;
  readonly now: number;
}

/** Evidence of a failure. Unless it is conclusive, it is only a suspicion. */
export interface Symptom {
  readonly failure: Omit<Failure, 'suspects' | 'recoveredAt'>;
  readonly isConclusive: boolean;
  /** The changes that can have reached the failing processes, oldest first. */
  readonly changes: readonly NotedChange[];
}

/**
 * Adds the changes of restarts, dated at the first and the last start. Returns all by time. Restarts have every change of
 * their configs that they first used, so this leaves out the other earlier ones, such as a change and its undo.
 */
export function withRestartChanges(
  changes: readonly NotedChange[],
  restarts: readonly Restart[],
): readonly NotedChange[] {
  if (restarts.length === 0) return changes;
  const dated = restarts.flatMap(({ change, at: firstAt, lastAt }) =>
    [firstAt, lastAt].map((at): NotedChange => ({ ...change, at, isRestart: true })),
  );
  const isRestartChange = ({ index }: NotedChange): boolean => restarts.some(({ change }) => change.index === index);
  // A turn names only the newest change of each config.
  const complete = restarts.filter(({ isInTurns }) => !isInTurns);
  const precedesRestart = ({ at, keys }: NotedChange): boolean =>
    keys.every((key) => complete.some((restart) => at < restart.at && restart.change.keys.includes(key)));
  const published = changes.filter((change) => isRestartChange(change) || !precedesRestart(change));
  return [...published, ...dated].sort((a, b) => a.at - b.at || a.index - b.index);
}

/** A request that hangs counts as failed after 30 s, and so may outlast the candidate that it began with. */
const candidateAftermathMs = 35_000;

/** A start can take this long to fail, for example while a connection pool waits for its database. */
const maxStartMs = 180_000;

/** A process that started with a halted candidate has dropped it only if it outlives its start, and is not pending. */
function mayKeepCandidate({ haltedKeys, unreadKeys = [], startedAt }: WatchedProcess, at: number): boolean {
  if (!haltedKeys) return false;
  return at - startedAt < maxStartMs || unreadKeys.some((key) => haltedKeys.includes(key));
}

export function findAppsWithHaltedCandidate({ processes, now }: WindowEvidence): ReadonlySet<string> {
  const keepers = processes.filter((process) => process.isConnected && mayKeepCandidate(process, now));
  return new Set(keepers.map(({ app }) => app));
}

/** A rollout judges its own holders, so their failures are no evidence against a published change. */
export function isInRollout(process: WatchedProcess, at: number): boolean {
  const { heldCandidateAt } = process;
  const hasJustHeldCandidate = heldCandidateAt !== null && at - heldCandidateAt < candidateAftermathMs;
  return hasJustHeldCandidate || mayKeepCandidate(process, at);
}

/** An agent says goodbye even if its service has crashed. */
export const hasLeftCleanly = ({ hasLeft, failures }: WatchedProcess): boolean =>
  hasLeft && !failures.some(({ kind }) => kind === 'crash');

function heardAtOf({ report, placedAt, lastSeenAt }: WatchedProcess, window: HealthWindow): number {
  if (placedAt === null) return lastSeenAt;
  return Math.min(lastSeenAt, Math.max(report?.at ?? -Infinity, placedAt, window.startedAt));
}

/** Returns the latest time at which a process can still have worked. A hung process stays connected. */
export const workedUntil = (process: WatchedProcess, window: HealthWindow): number =>
  Math.min(process.lastSeenAt, heardAtOf(process, window) + reportMs) + clockToleranceMs;

/** Nodes hand out the places within this time of the opening. */
const placementMs = 2_000;

function toObserved(process: WatchedProcess, { window, changes, readChanges }: AppContext): ObservedProcess {
  const { app, instance, client, group, pool, startedAt, lastSeenAt, isConnected, placedAt, report } = process;
  const until = workedUntil(process, window);
  // A config that the process has reported as unused does not make its end sudden.
  const lastRead = readChanges.findLast(({ at }) => at <= until);
  const lastFollowed = changes.findLast(({ at, keys }) => at <= until && followsAny(process, keys));
  const lastChange = lastFollowed && lastFollowed.index > (report?.change ?? -Infinity) ? lastFollowed : lastRead;
  const roleSince = Math.max(startedAt, lastChange?.at ?? window.startedAt);

  const hasEndedBeforePlacement = !isConnected && lastSeenAt < Math.max(window.openedAt, startedAt) + placementMs;
  const isJudged = (placedAt !== null || hasEndedBeforePlacement) && !isInRollout(process, until);
  const role = isJudged ? 'holder' : 'none';
  const at = heardAtOf(process, window);
  return {
    app,
    instance,
    client,
    group,
    pool,
    startedAt,
    lastSeenAt,
    isConnected,
    hasLeft: hasLeftCleanly(process),
    role,
    roleSince,
    triesOtherChange: false,
    report: { role, status: 'healthy', isUsed: true, reason: null, at, healthySince: roleSince },
  };
}

/** When the first known worker of each pool started. Nodes forget a recycled worker after a minute. */
export type PoolStarts = ReadonlyMap<string, number>;

export function updatePoolStarts(previous: PoolStarts, processes: readonly WatchedProcess[]): PoolStarts {
  const starts = new Map<string, number>();
  for (const { pool, startedAt } of processes)
    if (pool) starts.set(pool, Math.min(startedAt, starts.get(pool) ?? previous.get(pool) ?? Infinity));
  return starts;
}

/** A worker is as old as its pool, unless it follows a crash. Otherwise, killing a pool would look like a crash loop. */
function withPoolAges(processes: readonly ObservedProcess[], starts: PoolStarts): readonly ObservedProcess[] {
  const crashed = processes.filter(({ isConnected, hasLeft }) => !isConnected && !hasLeft);
  return processes.map((process) => {
    const { pool, startedAt } = process;
    if (!pool || crashed.some((other) => other.pool === pool && other.lastSeenAt <= startedAt)) return process;
    return { ...process, startedAt: starts.get(pool) ?? startedAt };
  });
}

/** Spares each process the search through a busy project's other changes. */
function followedChangesOf({ changes, processes }: AppContext): readonly NotedChange[] {
  if (processes.some(({ keys }) => keys === null)) return changes;
  const followed = new Set(processes.flatMap(({ keys }) => keys ?? []));
  return changes.filter(({ keys }) => keys.some((key) => followed.has(key)));
}

/** The stage begins again after a recovery from losses, so that they do not count towards the next failure. */
export function toAppView(context: AppContext, poolStarts: PoolStarts): AppView {
  const { window, app, now } = context;
  const startedAt = Math.max(window.startedAt, app.lossesClearedAt ?? -Infinity);
  const trial: Trial = { startedAt, stageMs: watchMs, ignore: [], isPublished: true };
  const followed = { ...context, changes: followedChangesOf(context) };
  const processes = context.processes
    .filter((process) => workedUntil(process, window) >= startedAt)
    .map((process) => toObserved(process, followed));
  return { trial, app, processes: withPoolAges(joinWorkers(processes), poolStarts), now };
}
