// Opens, steps, rolls over and closes the window of one project or environment. A window is the record of how its apps
// do after changes. window.rules.ts defines it and the other terms, and evidence.rules.ts describes the processes. A
// process follows the configs that it has subscribed to. Times are in milliseconds since the epoch.
//
// The leader calls `stepWindow` every five seconds. It keeps the current state in memory, in a ledger, and writes the
// window to the log only when it opens or closes, when a verdict changes, and at a checkpoint every two minutes.
import { groupBy } from '../../../common/group-by';
import { joinAgents } from '../../judging/agents.rules';
import { newLeaderWatchMs } from '../../judging/failures.rules';
import type { AppContext } from './app-context.rules';
import { carryOverBaselines, openApp } from './baseline.rules';
import { clockToleranceMs, earliestOf, followsAny, type WatchedProcess, type WindowEvidence } from './evidence.rules';
import { followApp } from './followed-app.rules';
import { carryOverLastGood, findUntested, lastGoodOf } from './last-good.rules';
import { windowChangesOf, exceedsOffer, offeredKeysOf } from './noted-changes';
import { followTurns, withRestarts } from './restarts.rules';
import { indexesOf } from './suspects.rules';
import { type AppLedger, judgeApp, type JudgedApp, newAppLedger, signsSinceOf } from './verdict.rules';
import { type KeyUse, stepKey, toKeyUse } from './watched-keys.rules';
import {
  closeWindow,
  type HealthWindow,
  isOngoing,
  maxApps,
  maxOpeningDelayMs,
  maxOvertimeMs,
  type NotedChange,
  type Period,
  reportMs,
  type Restart,
  type Transition,
  transitionsOf,
  type WatchedApp,
  type WatchedKey,
  watchMs,
  worseAppsOf,
} from './window.rules';

export interface WindowLedger {
  /** The current state, which is newer than the logged one. */
  readonly window: HealthWindow;
  /** When this leader began to observe the project. */
  readonly watchedSince: number;
  /** The working data of each app, such as its last reports. It is never logged, so a new leader starts without it. */
  readonly apps: ReadonlyMap<string, AppLedger>;
}

export interface StepInput {
  /** The newest window in the log, open or closed. */
  readonly window: HealthWindow | undefined;
  /** Undefined on a new leader. */
  readonly ledger: WindowLedger | undefined;
  /** The project's recent changes, oldest first. Some may precede the window. */
  readonly changes: readonly NotedChange[];
  /** The index of the last log entry. It identifies a window that begins without a change. */
  readonly appliedIndex: number;
  readonly evidence: WindowEvidence;
}

export interface StepResult {
  /** It replaces the previous ledger only once `writes` are in the log. Undefined if no window is open. */
  readonly ledger: WindowLedger | undefined;
  /** The windows to store atomically. A roll-over has two. */
  readonly writes: readonly HealthWindow[];
  readonly transitions: readonly Transition[];
}

const rollOverMs = 1_800_000;
/** A window that waits for a recovery closes or rolls over after a day at the latest. */
const maxOpenMs = 86_400_000;
const checkpointMs = 120_000;
/** Applies if an app's last good values have changed. It bounds the writes if changes are frequent. */
const lastGoodCheckpointMs = 15_000;
/**
 * A shorter time without a step is not recorded as a gap. A new leader knows only the last checkpoint, which can be
 * `checkpointMs` old without any interruption. `maxOpeningDelayMs` is the time that may go unobserved on top of that.
 */
const minGapMs = checkpointMs + maxOpeningDelayMs;
const maxGaps = 10;
const maxKeys = 500;
const showRecoveryMs = 15_000;

export const isStepDue = ({ window }: WindowLedger, now: number): boolean => now - window.observedUntil >= reportMs;

const withoutWrites = (ledger: WindowLedger | undefined): StepResult => ({ ledger, writes: [], transitions: [] });

export function stepWindow(observed: StepInput): StepResult {
  const evidence = { ...observed.evidence, processes: joinAgents(observed.evidence.processes) };
  const input = { ...observed, evidence };
  const { window: logged, changes } = input;
  const { now } = evidence;
  const isOpen = logged?.closedAt === null;
  if (!isOpen) return openIfFollowed(input);

  const ledger = input.ledger?.window.id === logged.id ? input.ledger : undefined;
  // Missing reports would look like lost processes. Counters are cumulative, so a later step includes the work.
  if (evidence.hasGap) return withoutWrites(ledger);
  // A new leader continues from the last checkpoint.
  if (!ledger) return withoutWrites(openLedger(observeUntil(logged, now)));
  if (!isStepDue(ledger, now)) return withoutWrites(ledger);

  const next = stepLedger(ledger, changes, evidence);
  const { window } = next;
  const transitions = transitionsOf(logged, window);
  switch (decideEnd(next)) {
    case 'close':
      return { ledger: undefined, writes: [closeWindow(window, now)], transitions };
    case 'roll-over': {
      const successor = rollOver(window, input);
      return { ledger: { ...next, window: successor }, writes: [closeWindow(window, now), successor], transitions };
    }
    case 'continue':
      return { ledger: next, writes: isWriteDue(window, logged, now) ? [window] : [], transitions };
  }
}

/** A window that stays open is written when a verdict changes, and otherwise at checkpoints. */
function isWriteDue(window: HealthWindow, logged: HealthWindow, now: number): boolean {
  const hasNewVerdict = fingerprintVerdicts(window) !== fingerprintVerdicts(logged);
  if (hasNewVerdict || hasOutdatedSuspicion(logged, window)) return true;
  const intervalMs = hasNewLastGood(window, logged) ? lastGoodCheckpointMs : checkpointMs;
  return now - logged.observedUntil >= intervalMs;
}

/** Summarizes the facts that a new leader could not find again. The window is written as soon as one changes. */
function fingerprintVerdicts({ apps, keys, restarts = [], lastGood = [] }: HealthWindow): string {
  const failureStates = apps.flatMap(({ failures }) =>
    failures.map(({ onsetAt, recoveringSince, recoveredAt }) => [onsetAt, recoveringSince !== undefined, recoveredAt]),
  );
  const replacedKeys = keys
    .filter(({ replacedDuringSigns, replacedUntried }) => replacedDuringSigns ?? replacedUntried)
    .map(({ key }) => key);
  const gates = apps.flatMap(({ gate }) => gate ?? []);
  const waitingApps = lastGood.filter(({ untested }) => untested.some(({ isPending }) => isPending));
  return JSON.stringify([failureStates, replacedKeys.sort(), gates, restarts.length, waitingApps.length]);
}

/** A new leader would date the next failure by a suspicion that has ended. */
const hasOutdatedSuspicion = (logged: HealthWindow, { apps }: HealthWindow): boolean =>
  logged.apps.some(
    ({ suspectedSince }, position) => suspectedSince !== undefined && apps[position]?.suspectedSince === undefined,
  );

/** Restore reads the last good values from the log during a failure. A new leader needs them once they have settled. */
function hasNewLastGood({ apps, lastGood = [] }: HealthWindow, logged: HealthWindow): boolean {
  const isFailing = apps.some(({ failures }) => failures.some(isOngoing));
  return lastGood.some(({ app, index, untested }) => {
    const known = lastGoodOf(logged, app);
    const haveChanged = known.index !== index || indexesOf(known.untested).join() !== indexesOf(untested).join();
    return haveChanged && (isFailing || untested.every(({ isPending }) => isPending));
  });
}

const openLedger = (window: HealthWindow): WindowLedger => ({
  window,
  watchedSince: window.observedUntil,
  apps: new Map(),
});

/**
 * Returns whether the process followed the configs at the time of the change, or in the minutes before it. Its app can be
 * between two starts then, and the change can crash every instance before the window opens. During a gap, a process
 * that looks newer than the change may only have moved here from a failed node.
 */
const hasFollowed = (process: WatchedProcess, { at, keys }: NotedChange, { hasGap }: WindowEvidence): boolean =>
  (hasGap || process.startedAt <= at + clockToleranceMs) && followsAny(process, keys);

/**
 * A window that a restart opens has no first change. It gets one without keys, dated just before the restart, because
 * clients count their work before and since the start of the window.
 */
function placeholderFor(restarts: readonly Restart[], index: number): NotedChange | undefined {
  if (restarts.length === 0) return undefined;
  return { index, at: Math.min(...restarts.map(({ at }) => at)) - clockToleranceMs, keys: [] };
}

/** Opens a window if a process has received a recent change, or an app has restarted with a pending one. */
function openIfFollowed({ window: previous, changes, appliedIndex, evidence }: StepInput): StepResult {
  const { processes, now } = evidence;
  const lastGood = previous && carryOverLastGood(previous);
  const restarts = (lastGood ?? []).flatMap((entry) => followApp(entry, changes, evidence, new Map()).restarts);
  const followed = changes
    .filter(({ index }) => !previous || index > previous.lastChange.index)
    .filter(({ at }) => now - at <= maxOpeningDelayMs)
    .filter((change) => processes.some((process) => hasFollowed(process, change, evidence)));
  const first = followed[0] ?? placeholderFor(restarts, appliedIndex);
  if (!first) return withoutWrites(undefined);
  const empty: HealthWindow = {
    id: first.index,
    startedAt: first.at,
    openedAt: now,
    watchesFrom: first.index,
    observedUntil: now,
    closedAt: null,
    lastChange: first,
    keys: [],
    apps: previous ? carryOverBaselines(previous, first.at) : [],
    gaps: [],
    restartMarks: previous?.restartMarks,
    lastGood,
  };
  const window = withFollowers(withRestarts(empty, restarts), followed, processes);
  return { ledger: openLedger(window), writes: [window], transitions: [] };
}

/**
 * Returns the next window, which keeps watching the changes whose ten minutes are still running. It measures the apps'
 * baselines again, except for those that fail, seem to, or have just recovered (`carryOverBaselines`).
 */
function rollOver(window: HealthWindow, { changes, appliedIndex, evidence }: StepInput): HealthWindow {
  const { processes, now } = evidence;
  const apps = carryOverBaselines(window, now);
  const restarts = window.restarts?.filter(({ lastAt }) => now - lastAt < watchMs);
  // The ID must grow. If no change has followed the first one, the current log index serves instead.
  const id = window.lastChange.index > window.id ? window.lastChange.index : appliedIndex;
  const empty = { ...window, id, startedAt: now, openedAt: now, keys: [], apps, gaps: [], restarts };
  const next = withFollowers(empty, windowChangesOf(window, changes), processes);
  const withLatestWork = (app: WatchedApp): WatchedApp => {
    const { workedAt, gate } = window.apps.find((other) => other.app === app.app) ?? {};
    return { ...app, workedAt, gate };
  };
  return { ...next, apps: next.apps.map(withLatestWork) };
}

/** Adds the changed keys that some process follows, the apps of those processes, and which keys they use. */
function withFollowers(
  window: HealthWindow,
  changes: readonly NotedChange[],
  processes: readonly WatchedProcess[],
): HealthWindow {
  const { restarts = [], lastGood = [] } = window;
  const earlier = [...lastGood.flatMap(({ untested }) => untested), ...restarts.map(({ change }) => change)];
  // Clients are asked about only the most recently changed keys, up to a limit (see noted-changes.ts).
  const offered = offeredKeysOf([...earlier, ...changes]);
  const processesByApp = groupBy(processes, ({ app }) => app);
  const apps = [...window.apps, ...openNewApps(window, processesByApp, offered)].slice(0, maxApps);

  const knownKeys = new Map(window.keys.map((watched) => [watched.key, watched]));
  const isFollowed = (key: string): boolean =>
    knownKeys.has(key) || processes.some((process) => followsAny(process, [key]));
  const followed = new Set(offered.filter(isFollowed));
  const usedKeysByApp = apps.map(({ app }) => findUsedKeys(app, processesByApp.get(app) ?? [], restarts));
  const followedKeys = [...followed].map((key) => withReaders(key, knownKeys.get(key), usedKeysByApp));
  const olderKeys = window.keys.filter(({ key }) => !followed.has(key));
  const keys = [...followedKeys, ...olderKeys].slice(0, maxKeys);

  const lastChange = changes.findLast((change) => change.keys.some((key) => followed.has(key))) ?? window.lastChange;
  return { ...window, apps, keys, lastChange };
}

/** Returns an entry for each app that follows one of the keys, and that the window does not have yet. */
function openNewApps(
  window: HealthWindow,
  processesByApp: ReadonlyMap<string, readonly WatchedProcess[]>,
  keys: readonly string[],
): readonly WatchedApp[] {
  return [...processesByApp]
    .filter(([name]) => !window.apps.some(({ app }) => app === name))
    .filter(([, own]) => own.some((process) => followsAny(process, keys)))
    .map(([name, own]) => openApp(name, own, window));
}

/** Adds the apps that use the config to its known readers. `usedKeysByApp` is in the order of the window's apps. */
function withReaders(
  key: string,
  known: WatchedKey | undefined,
  usedKeysByApp: readonly ReadonlySet<string>[],
): WatchedKey {
  const appPositions = usedKeysByApp.flatMap((used, position) => (used.has(key) ? [position] : []));
  return { ...known, key, readers: [...new Set([...(known?.readers ?? []), ...appPositions])] };
}

/** An app uses the configs that its processes have read, even at startup, or failed on, and those it restarted for. */
function findUsedKeys(
  app: string,
  processes: readonly WatchedProcess[],
  restarts: readonly Restart[],
): ReadonlySet<string> {
  const reported = processes.flatMap(({ report, failures, unreadKeys = [] }) => [
    ...unreadKeys,
    ...(report?.used ?? []),
    ...failures.map(({ key }) => key),
  ]);
  const restartedFor = restarts.filter((restart) => restart.app === app).flatMap(({ change }) => change.keys);
  return new Set([...reported, ...restartedFor]);
}

/** Returns the changes of the configs that the app at this position of the window uses, each with only those configs. */
function selectReadChanges(
  changes: readonly NotedChange[],
  window: HealthWindow,
  appPosition: number,
  processes: readonly WatchedProcess[],
): readonly NotedChange[] {
  const usedKeys = new Set(window.keys.filter(({ readers }) => readers.includes(appPosition)).map(({ key }) => key));
  // Clients are asked about only some keys of a large change (`exceedsOffer`). An app that loads the whole project
  // (`keys === null`) may use the others.
  const followsAll = processes.some(({ keys }) => keys === null);
  return changes.flatMap((change) => {
    if (followsAll && exceedsOffer(change.keys)) return change;
    const keys = change.keys.filter((key) => usedKeys.has(key));
    if (keys.length === 0) return [];
    return keys.length === change.keys.length ? change : { ...change, keys };
  });
}

/** The inputs that all apps share in one step. */
interface WindowStep {
  /** The ledger after the previous step. */
  readonly ledger: WindowLedger;
  /** The window's changes, oldest first. */
  readonly changes: readonly NotedChange[];
  readonly evidence: WindowEvidence;
}

/** One app before it is judged. */
interface PreparedApp extends Pick<
  AppContext,
  'app' | 'processes' | 'readChanges' | 'untested' | 'failedRestarts' | 'awaitedInstances'
> {
  /** The restarts that this step has found or extended, which the window does not have yet. */
  readonly restarts: readonly Restart[];
  readonly previous: AppLedger;
  readonly poolStarts: AppLedger['poolStarts'];
}

/**
 * Takes three steps:
 * 1. It prepares each app, and adds the restarts of all apps to the window.
 * 2. It judges each app.
 * 3. It updates what is known about each changed config.
 */
function stepLedger(ledger: WindowLedger, recent: readonly NotedChange[], evidence: WindowEvidence): WindowLedger {
  const { watchedSince } = ledger;
  const { now } = evidence;
  // This drops the project's recent changes that precede the window, and adds the window's last one if it is missing.
  const changes = windowChangesOf(ledger.window, recent);
  const step = { ledger, changes, evidence };
  const followed = withFollowers(ledger.window, changes, evidence.processes);
  const prepared = prepareApps(followed, step);
  const foundRestarts = prepared.flatMap(({ restarts }) => restarts);
  const window = withRestarts(followed, foundRestarts);

  const judged = prepared.map((app) => judgePreparedApp(app, window, step));

  const uses = judged.map(({ use }) => use);
  const changesWithEarlier = withEarlierChanges(changes, window);
  const keys = window.keys.map((watched) => stepKey(watched, uses, changesWithEarlier, now));
  // An app that has no process now may still restart with a pending change.
  const absent = window.lastGood?.filter((entry) => !window.apps.some(({ app }) => app === entry.app)) ?? [];
  const lastGood = [...absent, ...judged.map((result) => result.lastGood)].slice(-maxApps);
  return {
    window: { ...observeUntil(window, now), keys, apps: judged.map(({ app }) => app), lastGood },
    watchedSince,
    apps: new Map(judged.map((result) => [result.app.app, result.ledger])),
  };
}

/** Finds the changes that each app uses, the values that its processes run, and its restarts. */
function prepareApps(window: HealthWindow, { ledger, changes, evidence }: WindowStep): readonly PreparedApp[] {
  const processesByApp = groupBy(evidence.processes, ({ app }) => app);
  return window.apps.map((app, position) => {
    const processes = processesByApp.get(app.app) ?? [];
    const previous = ledger.apps.get(app.app) ?? newAppLedger;
    const readChanges = selectReadChanges(changes, window, position, processes);
    const lastGood = lastGoodOf(window, app.app);
    const untested = findUntested(lastGood, readChanges);
    const state = followApp({ ...lastGood, untested }, changes, { ...evidence, processes }, previous.poolStarts, app);
    const watched = window.restarts?.filter((restart) => restart.app === app.app) ?? [];
    const restarts = [...state.restarts, ...followTurns(watched, state.processes, evidence.now)];
    return { ...state, app, readChanges, restarts, previous };
  });
}

/** `window` must already have the restarts of this step. `use` is the app's input for `stepKey`. */
function judgePreparedApp(
  { previous, poolStarts, ...input }: PreparedApp,
  window: HealthWindow,
  { ledger: { watchedSince }, changes, evidence: { candidateKeys, now } }: WindowStep,
): JudgedApp & { readonly use: KeyUse } {
  const { app, processes } = input;
  const restarts = window.restarts?.filter((it) => it.app === app.app && now - it.lastAt < watchMs) ?? [];
  const context = { ...input, window, changes, restarts, candidateKeys, watchedSince, now };
  const result = judgeApp(context, { ...previous, poolStarts });
  // When the app began to show signs of a failure. An undo can end a suspicion between two steps, so the previous
  // step's suspicion counts too.
  const signsSince = earliestOf([app.suspectedSince, signsSinceOf(result.app, result.ledger)]);
  return { ...result, use: toKeyUse(processes, signsSince) };
}

/** Adds the changes from before the window that its restarts have first used. */
function withEarlierChanges(changes: readonly NotedChange[], { restarts }: HealthWindow): readonly NotedChange[] {
  if (!restarts) return changes;
  // This drops the placeholder of a window that a restart has opened.
  const published = changes.filter(({ keys }) => keys.length > 0);
  const byIndex = new Map(
    [...restarts.map(({ change }) => change), ...published].map((change) => [change.index, change]),
  );
  return [...byIndex.values()].sort((a, b) => a.index - b.index);
}

/** Advances the window's time, and records a gap if the last step is too long ago. */
function observeUntil(window: HealthWindow, now: number): HealthWindow {
  const unobserved = { from: window.observedUntil, to: now };
  const isGap = unobserved.to - unobserved.from >= minGapMs;
  return { ...window, observedUntil: now, gaps: isGap ? addGap(window.gaps, unobserved) : window.gaps };
}

/** A full list extends its last gap, so that none is forgotten. */
function addGap(gaps: readonly Period[], gap: Period): readonly Period[] {
  const last = gaps[maxGaps - 1];
  return last ? gaps.with(-1, { from: last.from, to: gap.to }) : [...gaps, gap];
}

/** Returns whether the window must stay open to see a recovery from a failure, or to show one to the restart turns. */
function isNeededForRecovery(window: HealthWindow): boolean {
  const { observedUntil: now, startedAt, apps } = window;
  // A failure that is not announced still stops the turns, until its recovery is seen.
  const stopsTurns = apps.some(({ gate, failures }) => gate !== undefined && failures.some(isOngoing));
  const awaitsRecovery = (worseAppsOf(window).length > 0 || stopsTurns) && now - startedAt < maxOpenMs;
  // The turns read a recovery from the open window, and need a moment to end their stop.
  const showsRecovery = apps.some(
    ({ gate, clearedAt }) => gate && clearedAt !== undefined && now - clearedAt < showRecoveryMs,
  );
  return awaitsRecovery || showsRecovery;
}

function decideEnd({ window, watchedSince, apps: ledgers }: WindowLedger): 'continue' | 'roll-over' | 'close' {
  const { observedUntil: now, startedAt, lastChange, apps, restarts = [], lastGood = [] } = window;
  if (isNeededForRecovery(window)) return 'continue';
  // A new leader needs time to find failures again.
  if (now - watchedSince < newLeaderWatchMs) return 'continue';

  const suspectedSince = earliestOf(apps.map((app) => app.suspectedSince));
  const closesAt = Math.max(lastChange.at, ...restarts.map(({ lastAt }) => lastAt)) + watchMs;
  if (now >= closesAt) {
    // A suspicion that began in time gets up to `maxOvertimeMs` to become a failure or to end.
    const awaitsVerdict = suspectedSince !== undefined && suspectedSince <= closesAt;
    return awaitsVerdict && now < closesAt + maxOvertimeMs ? 'continue' : 'close';
  }
  // Any sign of a failure delays the roll-over, because the successor would miss the crashes so far and the work since
  // the last reports. So does a change that is being tested, whose work would be lost.
  const hasSigns = apps.some((app) => signsSinceOf(app, ledgers.get(app.app) ?? newAppLedger) !== undefined);
  const isTesting = lastGood.some(({ untested }) => untested.some(({ isPending }) => !isPending));
  const delayMs = hasSigns || isTesting ? maxOvertimeMs : 0;
  return now >= startedAt + rollOverMs + delayMs ? 'roll-over' : 'continue';
}
