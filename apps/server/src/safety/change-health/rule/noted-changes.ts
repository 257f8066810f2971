// Keeps the recent published changes of one project in memory, within fixed limits, so that a failure can be traced to
// one of them. Every node does so, which saves writing a record of each change to the log.
// A window is the period after changes in which the project's apps are observed. Its offer is the event that asks the
// clients to report, and lists the changed keys, so that they can say which ones they use. window.rules.ts describes
// the fields of a window. Times are on the cluster's clock, `consensus.now`.
import { type HealthWindow, maxOvertimeMs, type NotedChange, watchMs } from './window.rules';

/** An older change can no longer be blamed: its ten minutes are over, and so is the wait for a late verdict. */
export const changeMemoryMs = watchMs + maxOvertimeMs;
export const maxNotedChanges = 2_000;
export const maxOfferedKeys = 200;
/** A report can list a key three times (as used, pending and read at startup), and must fit into 32 KiB. */
export const maxOfferedKeyBytes = 8 * 1024;

/** Returns whether a change has more keys than an offer holds, so that clients are asked about only some of them. */
export const exceedsOffer = (keys: readonly string[]): boolean =>
  keys.length > maxOfferedKeys || keys.reduce((bytes, key) => bytes + key.length, 0) > maxOfferedKeyBytes;

/** `RecentChanges` has one for each project, and calls `note` whenever the node applies a change. */
export class NotedChanges {
  #changes: NotedChange[] = [];

  /** Changes must arrive in the order of the log, one for each index. */
  note(change: NotedChange): void {
    // The other keys are not needed: one more than an offer holds is enough for `exceedsOffer`.
    this.#changes.push({ ...change, keys: change.keys.slice(0, maxOfferedKeys + 1) });
    if (this.#changes.length > maxNotedChanges) this.#changes = thinOut(this.#changes);
  }

  /** Returns the changes that still matter, oldest first, and forgets the others. */
  list(now: number): readonly NotedChange[] {
    this.#changes = this.#changes.filter(({ at }) => now - at < changeMemoryMs);
    return [...this.#changes];
  }
}

/**
 * Shrinks a full list. Its older half keeps only the last change of each config, so a busy config displaces no other.
 */
function thinOut(changes: readonly NotedChange[]): NotedChange[] {
  const older = changes.slice(0, maxNotedChanges / 2);
  const lastByKey = new Map(older.flatMap((change) => change.keys.map((key) => [key, change] as const)));
  const lastChanges = new Set(lastByKey.values());
  // This frees at least a quarter of the list, even if every change has another config.
  const maxRetained = maxNotedChanges / 4;
  const retained = older.filter((change) => lastChanges.has(change)).slice(-maxRetained);
  return [...retained, ...changes.slice(older.length)];
}

/**
 * Returns the changes of a window, oldest first: those from the log index `watchesFrom` on. The window itself stores
 * `lastChange`, so that one is included even if this node has forgotten it.
 */
export function windowChangesOf(window: HealthWindow, noted: readonly NotedChange[]): readonly NotedChange[] {
  const { lastChange, watchesFrom } = window;
  const earlier = noted.filter(({ index }) => index >= watchesFrom && index < lastChange.index);
  return [...earlier, lastChange, ...noted.filter(({ index }) => index > lastChange.index)];
}

/** Returns the keys that clients are asked about, the most recently changed first. */
export function offeredKeysOf(changes: readonly NotedChange[]): readonly string[] {
  const offered = new Set<string>();
  for (const { keys } of changes.toReversed()) {
    for (const key of keys) offered.add(key);
    if (offered.size >= maxOfferedKeys) break;
  }
  return [...offered].slice(0, maxOfferedKeys);
}
