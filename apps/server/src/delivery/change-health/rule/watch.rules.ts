// Opens, steps, rolls over and closes the window of one project or environment. The leader keeps the current state in
// its ledger, and writes it to the log only at an opening, a verdict, a closing and a coarse checkpoint.
import { groupBy } from '../../../common/group-by';
import { newLeaderWatchMs } from '../../judging/failures.rules';
import { carryOver, openApp } from './baseline.rules';
import { clockToleranceMs, followedUntil, followsAny } from './evidence.rules';
import type { WatchedProcess, WindowEvidence } from './evidence.rules';
import { changesOf, exceedsOffer, offeredKeysOf } from './noted-changes';
import { selectUntried, withRestarts, withTriedRestarts } from './restarts.rules';
import { judgeApp, newAppLedger, signsSinceOf } from './verdict.rules';
import type { AppLedger } from './verdict.rules';
import { stepKey, toKeyUse } from './watched-keys.rules';
import {
  closeWindow,
  maxApps,
  maxOpeningDelayMs,
  maxOvertimeMs,
  reportMs,
  transitionsOf,
  watchMs,
  worseAppsOf,
} from './window.rules';
import type { HealthWindow, NotedChange, Period, Restart, Transition, WatchedKey } from './window.rules';

export interface WindowLedger {
  /** The current state, which is newer than the logged one. */
  readonly window: HealthWindow;
  readonly watchedSince: number;
  readonly apps: ReadonlyMap<string, AppLedger>;
}

export interface WatchInput {
  /** The newest window in the log, open or closed. */
  readonly window: HealthWindow | undefined;
  /** Undefined on a new leader. */
  readonly ledger: WindowLedger | undefined;
  readonly changes: readonly NotedChange[];
  /** The recent starts of apps with pending changes. */
  readonly restarts: readonly Restart[];
  /** The index of the last log entry. It identifies a window that begins without a change. */
  readonly appliedIndex: number;
  readonly evidence: WindowEvidence;
}

export interface WatchStep {
  /** It replaces the previous ledger only once `writes` are in the log. Undefined if no window is open. */
  readonly ledger: WindowLedger | undefined;
  /** The windows to store atomically. A roll-over has two. */
  readonly writes: readonly HealthWindow[];
  readonly transitions: readonly Transition[];
}

const rollOverMs = 1_800_000;
const maxOpenMs = 86_400_000;
const checkpointMs = 120_000;
/** A new leader knows only the last checkpoint, so a shorter interruption cannot be told from none. */
const minGapMs = checkpointMs + maxOpeningDelayMs;
const maxGaps = 10;
const maxKeys = 500;

export const isStepDue = ({ window }: WindowLedger, now: number): boolean => now - window.observedUntil >= reportMs;

export function stepWatch(input: WatchInput): WatchStep {
  const { window: logged, ledger: known, changes, restarts, evidence } = input;
  const { now } = evidence;
  if (logged?.closedAt !== null) return openIfFollowed(input);
  const ledger = known?.window.id === logged.id ? known : undefined;
  if (evidence.hasGap || (ledger && !isStepDue(ledger, now))) return { ledger, writes: [], transitions: [] };
  if (!ledger) return { ledger: openLedger(observeUntil(logged, now)), writes: [], transitions: [] };

  const next = stepLedger({ ...ledger, window: withRestarts(ledger.window, restarts) }, changes, evidence);
  const { window } = next;
  const transitions = transitionsOf(logged, window);
  switch (decideEnd(next)) {
    case 'close':
      return { ledger: undefined, writes: [closeWindow(window, now)], transitions };
    case 'roll-over': {
      const successor = rollOver(window, input);
      return { ledger: { ...next, window: successor }, writes: [closeWindow(window, now), successor], transitions };
    }
    case 'continue': {
      const isWritten = verdictsOf(window) !== verdictsOf(logged) || now - logged.observedUntil >= checkpointMs;
      return { ledger: next, writes: isWritten ? [window] : [], transitions };
    }
  }
}

function verdictsOf({ apps, keys, restarts = [] }: HealthWindow): string {
  const failureTimes = apps.flatMap(({ failures }) => failures.flatMap((it) => [it.onsetAt, it.recoveredAt]));
  const replacedKeys = keys.flatMap(({ key, replacedDuringSigns, replacedUntried }) =>
    replacedDuringSigns || replacedUntried ? key : [],
  );
  const restartStates = restarts.map(({ isTried }) => (isTried ? 'tried' : 'untried'));
  return [...failureTimes, ...replacedKeys.sort(), ...restartStates].join();
}

const openLedger = (window: HealthWindow): WindowLedger => ({
  window,
  watchedSince: window.observedUntil,
  apps: new Map(),
});

/** The process may have ended since, because the change can crash every instance before the window opens. */
const hasReceived = (process: WatchedProcess, { at, keys }: NotedChange): boolean =>
  process.startedAt <= at + clockToleranceMs &&
  at <= followedUntil(process) + clockToleranceMs &&
  followsAny(process, keys);

/** Clients split their history at a change. The window's processes must have started after it. */
function placeholderFor(restarts: readonly Restart[], index: number): NotedChange | undefined {
  if (restarts.length === 0) return undefined;
  return { index, at: Math.min(...restarts.map(({ at }) => at)) - clockToleranceMs, keys: [] };
}

function openIfFollowed({ window: previous, changes, restarts, appliedIndex, evidence }: WatchInput): WatchStep {
  const { processes, now } = evidence;
  const followed = changes
    .filter(({ index, at }) => index > (previous?.lastChange.index ?? -Infinity) && now - at <= maxOpeningDelayMs)
    .filter((change) => processes.some((process) => hasReceived(process, change)));
  const first = followed[0] ?? placeholderFor(selectUntried(restarts, previous), appliedIndex);
  if (!first) return { ledger: undefined, writes: [], transitions: [] };
  const empty: HealthWindow = {
    id: first.index,
    startedAt: first.at,
    openedAt: now,
    watchesFrom: first.index,
    observedUntil: now,
    closedAt: null,
    lastChange: first,
    keys: [],
    apps: previous ? carryOver(previous, first.at) : [],
    gaps: [],
    restartMarks: previous?.restartMarks,
  };
  const window = withFollowers(withRestarts(empty, restarts), followed, processes);
  return { ledger: openLedger(window), writes: [window], transitions: [] };
}

/** The successor takes new baselines. It keeps the ledger, and the changes whose ten minutes are still running. */
function rollOver(window: HealthWindow, { changes: noted, appliedIndex, evidence }: WatchInput): HealthWindow {
  const { processes, now } = evidence;
  const apps = carryOver(window, now);
  const restarts = window.restarts?.filter(({ lastAt }) => now - lastAt < watchMs);
  const id = window.lastChange.index > window.id ? window.lastChange.index : appliedIndex;
  const empty = { ...window, id, startedAt: now, openedAt: now, keys: [], apps, gaps: [], restarts };
  return withFollowers(empty, changesOf(window, noted), processes);
}

/** Adds the changed keys that some process follows, the apps of those processes, and which keys they use. */
function withFollowers(
  window: HealthWindow,
  changes: readonly NotedChange[],
  processes: readonly WatchedProcess[],
): HealthWindow {
  const { restarts = [] } = window;
  const offered = offeredKeysOf([...restarts.map(({ change }) => change), ...changes]);
  const processesByApp = groupBy(processes, ({ app }) => app);
  const added = [...processesByApp]
    .filter(([name]) => !window.apps.some(({ app }) => app === name))
    .filter(([, own]) => own.some((process) => followsAny(process, offered)))
    .map(([name, own]) => openApp(name, own, window));
  const apps = [...window.apps, ...added].slice(0, maxApps);

  const usedByApp = apps.map(({ app }) => {
    const restartKeys = restarts.flatMap((restart) => (restart.app === app ? restart.change.keys : []));
    return new Set([...(processesByApp.get(app)?.flatMap(usedKeysOf) ?? []), ...restartKeys]);
  });
  const knownKeys = new Map(window.keys.map((watched) => [watched.key, watched]));
  const followed = new Set(
    offered.filter((key) => knownKeys.has(key) || processes.some((it) => followsAny(it, [key]))),
  );
  const current = [...followed].map((key): WatchedKey => {
    const readers = usedByApp.flatMap((used, position) => (used.has(key) ? position : []));
    const known = knownKeys.get(key);
    return { ...known, key, readers: [...new Set([...(known?.readers ?? []), ...readers])] };
  });
  const keys = [...current, ...window.keys.filter(({ key }) => !followed.has(key))].slice(0, maxKeys);
  const lastChange = changes.findLast((change) => change.keys.some((key) => followed.has(key))) ?? window.lastChange;
  return { ...window, apps, keys, lastChange };
}

const usedKeysOf = ({ report, failures, unreadKeys = [] }: WatchedProcess): readonly string[] => [
  ...unreadKeys,
  ...(report?.used ?? []),
  ...failures.map(({ key }) => key),
];

function stepLedger(ledger: WindowLedger, noted: readonly NotedChange[], evidence: WindowEvidence): WindowLedger {
  const { watchedSince } = ledger;
  const { now } = evidence;
  const changes = changesOf(ledger.window, noted);
  const window = withFollowers(ledger.window, changes, evidence.processes);
  const processesByApp = groupBy(evidence.processes, ({ app }) => app);
  const judged = window.apps.map((app, position) => {
    const used = new Set(window.keys.flatMap(({ key, readers }) => (readers.includes(position) ? key : [])));
    const processes = processesByApp.get(app.app) ?? [];
    // An app that loads the whole project may use the configs that it was not asked about.
    const followsAll = processes.some(({ keys }) => keys === null);
    const readChanges = changes.filter(
      ({ keys }) => keys.some((key) => used.has(key)) || (followsAll && exceedsOffer(keys)),
    );
    const restarts = window.restarts?.filter((restart) => restart.app === app.app && !restart.isTried) ?? [];
    const failedRestarts = evidence.failedRestarts?.filter((failed) => failed.app === app.app) ?? [];
    const context = { window, app, processes, changes, readChanges, restarts, failedRestarts, watchedSince, now };
    const result = judgeApp(context, ledger.apps.get(app.app) ?? newAppLedger);
    // An undo can end a suspicion between two steps.
    const signsSince = Math.min(app.suspectedSince ?? Infinity, signsSinceOf(result.app, result.ledger));
    return { ...result, use: toKeyUse(processes, signsSince) };
  });
  const uses = judged.map(({ use }) => use);
  const allChanges = withEarlierChanges(changes, window);
  const keys = window.keys.map((watched) => stepKey(watched, uses, allChanges, now));
  return {
    window: withTriedRestarts({ ...observeUntil(window, now), keys, apps: judged.map(({ app }) => app) }),
    watchedSince,
    apps: new Map(judged.map((result) => [result.app.app, result.ledger])),
  };
}

/** Adds the changes from before the window that its restarts have first used. */
function withEarlierChanges(changes: readonly NotedChange[], { restarts }: HealthWindow): readonly NotedChange[] {
  if (!restarts) return changes;
  const published = changes.filter(({ keys }) => keys.length > 0);
  const byIndex = new Map(
    [...restarts.map(({ change }) => change), ...published].map((change) => [change.index, change]),
  );
  return [...byIndex.values()].sort((a, b) => a.index - b.index);
}

function observeUntil(window: HealthWindow, now: number): HealthWindow {
  const { observedUntil: from, gaps } = window;
  return { ...window, observedUntil: now, gaps: now - from < minGapMs ? gaps : addGap(gaps, { from, to: now }) };
}

/** A full list extends its last gap, so that none is forgotten. */
function addGap(gaps: readonly Period[], gap: Period): readonly Period[] {
  const last = gaps[maxGaps - 1];
  return last ? gaps.with(-1, { from: last.from, to: gap.to }) : [...gaps, gap];
}

function decideEnd({ window, watchedSince }: WindowLedger): 'continue' | 'roll-over' | 'close' {
  const { observedUntil: now, startedAt, lastChange, apps, restarts = [] } = window;
  const awaitsRecovery = worseAppsOf(window).length > 0 && now - startedAt < maxOpenMs;
  if (awaitsRecovery || now - watchedSince < newLeaderWatchMs) return 'continue';

  const suspectedSince = Math.min(...apps.map((app) => app.suspectedSince ?? Infinity));
  const closesAt = Math.max(lastChange.at, ...restarts.map(({ lastAt }) => lastAt)) + watchMs;
  if (now >= closesAt) return suspectedSince <= closesAt && now < closesAt + maxOvertimeMs ? 'continue' : 'close';
  // The successor would not count the losses that a suspicion rests on.
  const rollsOverAt = startedAt + rollOverMs + (suspectedSince === Infinity ? 0 : maxOvertimeMs);
  return now >= rollsOverAt ? 'roll-over' : 'continue';
}
