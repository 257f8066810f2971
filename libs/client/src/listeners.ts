import type { StoredChange, StoredChanges } from './config-store';
import type { ConfigValue } from './config-value';

/** A config that was created, changed or deleted. */
export interface ConfigChange<Value = unknown> {
  readonly key: string;
  /** The previous result of `get`; undefined if there was none. */
  readonly before: Value | undefined;
  /** The new result of `get`; undefined if the config was deleted and has no default. */
  readonly after: Value | undefined;
  /** The config's version; null if it was deleted. */
  readonly version: number | null;
  /** The log index of the change. Changes with the same index were made atomically. */
  readonly index: number;
}

export type Listener = (change: ConfigChange) => unknown;
export type GlobalListener = (changes: readonly ConfigChange[]) => unknown;

/** Notifies listeners of changes. An exception in one listener affects neither the others nor the process. */
export class Listeners {
  readonly #byKey = new Map<string, Set<Listener>>();
  readonly #global = new Set<GlobalListener>();
  /** The changes made while the process was not running: the difference between the cache file and the first read. */
  #missedChanges: StoredChanges | undefined;

  constructor(private readonly warn: (message: string) => void) {}

  /** Stores changes to replay to new listeners. Pass undefined to discard them. */
  setMissedChanges(changes: StoredChanges | undefined): void {
    this.#missedChanges = changes;
  }

  /** Returns a function that removes the listener. */
  add(key: string, listener: Listener): () => void {
    const listeners = this.#byKey.get(key) ?? new Set();
    this.#byKey.set(key, listeners.add(listener));
    const missed = this.#missedChanges?.changes.find((change) => change.key === key);
    if (missed && this.#missedChanges) {
      const change = toChange(missed, this.#missedChanges.index);
      queueMicrotask(() => listeners.has(listener) && this.#call(key, () => listener(change)));
    }
    return () => {
      listeners.delete(listener);
      if (listeners.size === 0 && this.#byKey.get(key) === listeners) this.#byKey.delete(key);
    };
  }

  addGlobal(listener: GlobalListener): () => void {
    this.#global.add(listener);
    if (this.#missedChanges) {
      const { changes, index } = this.#missedChanges;
      const all = changes.map((change) => toChange(change, index));
      queueMicrotask(() => this.#global.has(listener) && this.#call('all configs', () => listener(all)));
    }
    return () => void this.#global.delete(listener);
  }

  notify({ index, changes }: StoredChanges): void {
    if (changes.length === 0) return;
    // Values are parsed only if there is a listener.
    for (const change of changes) {
      const listeners = this.#byKey.get(change.key);
      if (!listeners) continue;
      const configChange = toChange(change, index);
      for (const listener of [...listeners]) this.#call(change.key, () => listener(configChange));
    }
    if (this.#global.size === 0) return;
    const all = changes.map((change) => toChange(change, index));
    for (const listener of [...this.#global]) this.#call('all configs', () => listener(all));
  }

  clear(): void {
    this.#byKey.clear();
    this.#global.clear();
    this.#missedChanges = undefined;
  }

  #call(subject: string, listener: () => unknown): void {
    const onError = (error: unknown): void =>
      this.warn(
        `A listener for ${subject} failed: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`,
      );
    try {
      const result = listener();
      if (result instanceof Promise) result.catch(onError);
    } catch (error) {
      onError(error);
    }
  }
}

const valueOf = (stored: ConfigValue | undefined): unknown => stored?.value;

const toChange = ({ key, before, after }: StoredChange, index: number): ConfigChange => ({
  key,
  index,
  before: valueOf(before),
  after: valueOf(after),
  version: after?.version ?? null,
});
