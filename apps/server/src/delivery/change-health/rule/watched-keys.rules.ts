// Notes the facts about a changed config that keep its changes from being `no-harm-seen`.
import { doesWork } from '../../instances/process-kinds.rules';
import type { WatchedProcess } from './evidence.rules';
import { knownCountersOf, waitingKeysOf } from './pending.rules';
import { reportMs } from './window.rules';
import type { NotedChange, WatchedKey } from './window.rules';

/** One app in one step. */
export interface KeyUse {
  /** When the app began to show signs of a failure, or Infinity. */
  readonly signsSince: number;
  readonly waitingKeys: ReadonlySet<string>;
  readonly startupKeys: ReadonlySet<string>;
}

export function toKeyUse(processes: readonly WatchedProcess[], signsSince: number): KeyUse {
  const waitingKeys = waitingKeysOf(processes);
  // A supervisor reads at startup even if its workers do not.
  const reported = processes
    .filter((process) => doesWork(knownCountersOf(process)))
    .flatMap(({ report }) => report?.startupKeys ?? []);
  return { signsSince, waitingKeys, startupKeys: new Set(reported) };
}

/** `uses` has the same order as the window's apps. `changes` includes those of restarts, by ascending index. */
export function stepKey(
  watched: WatchedKey,
  uses: readonly KeyUse[],
  changes: readonly NotedChange[],
  now: number,
): WatchedKey {
  const { key, readers } = watched;
  const signsSince = Math.min(...readers.map((position) => uses[position]?.signsSince ?? Infinity));
  const isReadAtStartup = watched.isReadAtStartup ?? uses.some(({ startupKeys }) => startupKeys.has(key));
  const waitingApps = uses.flatMap(({ waitingKeys }, position) => (waitingKeys.has(key) ? position : []));
  const waiting = stepWaiting(watched, waitingApps, now);
  if (signsSince === Infinity && !isReadAtStartup) return { ...watched, waiting };

  const replacements = changes.filter(({ keys }) => keys.includes(key)).slice(1);
  return {
    ...watched,
    isReadAtStartup: isReadAtStartup || undefined,
    waiting,
    replacedDuringSigns: findReplacedDuringSigns(watched, replacements, signsSince),
    replacedUntried: isReadAtStartup ? findReplacedUntried(watched, replacements) : undefined,
  };
}

function stepWaiting({ waiting }: WatchedKey, apps: readonly number[], now: number): WatchedKey['waiting'] {
  if (apps.length > 0) return { from: waiting?.from ?? now, apps };
  return waiting && { endedAt: now, ...waiting };
}

/** The signs can have begun up to one report before `signsSince`. */
function findReplacedDuringSigns(
  { replacedDuringSigns: known }: WatchedKey,
  replacements: readonly NotedChange[],
  signsSince: number,
): WatchedKey['replacedDuringSigns'] {
  const replacedAt = replacements.at(-1)?.at ?? -Infinity;
  return replacedAt <= signsSince - reportMs ? known : { from: known?.from ?? replacedAt, to: replacedAt };
}

function findReplacedUntried(
  { replacedUntried: known }: WatchedKey,
  replacements: readonly NotedChange[],
): WatchedKey['replacedUntried'] {
  const [first] = replacements;
  const last = replacements.at(-1);
  if (!first || !last) return known;
  return { from: known?.from ?? first.at, belowIndex: Math.max(last.index, known?.belowIndex ?? 0) };
}
