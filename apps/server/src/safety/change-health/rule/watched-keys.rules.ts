// Records, in each step, the facts about a changed config that keep its changes from being called harmless:
// - An app waits for a restart to use the config.
// - The value was replaced while an app showed signs of a failure, as by a quick undo.
// - The value was replaced, and an app reads it only at startup, so it is unknown which value the app has.
// window.rules.ts defines the terms, such as step and sign, and the fields of a `WatchedKey`. Times are on the leader's
// clock.
import { doesWork } from '../../instances/process-kinds.rules';
import { earliestOf, type WatchedProcess } from './evidence.rules';
import { knownCountersOf, pendingKeysOfApp } from './pending.rules';
import { type NotedChange, reportMs, type WatchedKey } from './window.rules';

/** How one app uses the changed configs in one step. */
export interface KeyUse {
  /** When the app began to show signs of a failure, or undefined if it shows none. */
  readonly signsSince: number | undefined;
  readonly pendingKeys: ReadonlySet<string>;
  /** The configs that its working processes read only at startup. */
  readonly startupKeys: ReadonlySet<string>;
}

export function toKeyUse(processes: readonly WatchedProcess[], signsSince: number | undefined): KeyUse {
  const pendingKeys = pendingKeysOfApp(processes);
  // Only processes that do work count, because a supervisor reads at startup even if its workers do not.
  const reported = processes
    .filter((process) => doesWork(knownCountersOf(process)))
    .flatMap(({ report }) => report?.startupKeys ?? []);
  const fromAgents = processes.flatMap(({ isAgent, loads, report }) => (isAgent && loads ? (report?.used ?? []) : []));
  return { signsSince, pendingKeys, startupKeys: new Set([...reported, ...fromAgents]) };
}

/**
 * Returns the config's state after one step. `uses` has the same order as the window's apps, so a position identifies
 * an app in both. `changes` has the window's changes and the older ones that restarts have first used, by ascending
 * index.
 */
export function stepKey(
  watched: WatchedKey,
  uses: readonly KeyUse[],
  changes: readonly NotedChange[],
  now: number,
): WatchedKey {
  const { key, readers: appPositions } = watched;
  const signsSince = earliestOf(appPositions.map((position) => uses[position]?.signsSince));
  const isReadAtStartup = watched.isReadAtStartup ?? uses.some(({ startupKeys }) => startupKeys.has(key));
  const pendingApps = uses.flatMap(({ pendingKeys }, position) => (pendingKeys.has(key) ? [position] : []));
  const waiting = stepPendingPeriod(watched, pendingApps, now);
  if (signsSince === undefined && !isReadAtStartup) return { ...watched, waiting };

  // Each change of the config but the first replaces an earlier one.
  const replacements = changes.filter(({ keys }) => keys.includes(key)).slice(1);
  return {
    ...watched,
    isReadAtStartup: isReadAtStartup || undefined,
    waiting,
    replacedDuringSigns: findReplacedDuringSigns(watched, replacements, signsSince),
    replacedUntried: isReadAtStartup ? findReplacedUntried(watched, replacements) : undefined,
  };
}

/** Begins or continues the period in which `apps` wait for a restart, or ends it if none waits any more. */
function stepPendingPeriod({ waiting }: WatchedKey, apps: readonly number[], now: number): WatchedKey['waiting'] {
  if (apps.length > 0) return { from: waiting?.from ?? now, apps };
  const hasJustEnded = waiting !== undefined && waiting.endedAt === undefined;
  return hasJustEnded ? { endedAt: now, ...waiting } : waiting;
}

function findReplacedDuringSigns(
  { replacedDuringSigns: known }: WatchedKey,
  replacements: readonly NotedChange[],
  signsSince: number | undefined,
): WatchedKey['replacedDuringSigns'] {
  const last = replacements.at(-1);
  if (!last || signsSince === undefined) return known;
  // The signs can have begun up to one report before they were noticed.
  const isDuringSigns = last.at > signsSince - reportMs;
  return isDuringSigns ? { from: known?.from ?? last.at, to: last.at } : known;
}

/**
 * Records when a value that is read at startup was first replaced, and the log index of the newest replacement. No work
 * can prove an older change harmless.
 */
function findReplacedUntried(
  { replacedUntried: known }: WatchedKey,
  replacements: readonly NotedChange[],
): WatchedKey['replacedUntried'] {
  const [first] = replacements;
  const last = replacements.at(-1);
  if (!first || !last) return known;
  return { from: known?.from ?? first.at, belowIndex: Math.max(last.index, known?.belowIndex ?? 0) };
}
