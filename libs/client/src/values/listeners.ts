import type { StoredChange, StoredChanges } from './config-store';
import type { ConfigValue } from '../common/config-value';

/** A config that was created, changed or deleted. */
export interface ConfigChange<Value = unknown> {
  readonly key: string;
  /** The previous result of `get`; undefined if there was none. */
  readonly before: Value | undefined;
  /** The new result of `get`; undefined if the config was deleted and has no default. */
  readonly after: Value | undefined;
  /** The config's version; null if it was deleted. A candidate has the version of the value beneath it. */
  readonly version: number | null;
  /** The log index of the change. Changes with the same index were made atomically. */
  readonly index: number;
}

export type Listener = (change: ConfigChange) => unknown;
export type GlobalListener = (changes: readonly ConfigChange[]) => unknown;

/** The current state of the configs, as far as listeners need it. */
export interface ListenedValues {
  /** The value that `get` returns. */
  current(key: string): ConfigValue | undefined;
  /** Called when a listener has failed on this value, which may no longer be current. */
  onFailed(key: string, value: ConfigValue | undefined, error: unknown): void;
}

/** Notifies listeners of changes. An exception in one listener affects neither the others nor the process. */
export class Listeners {
  readonly #byKey = new Map<string, Set<Listener>>();
  readonly #global = new Map<GlobalListener, { readonly isPassive: boolean }>();
  /** The changes made while the process was not running: the difference between the cache file and the first read. */
  #missedChanges: StoredChanges | undefined;

  constructor(
    private readonly values: ListenedValues,
    private readonly warn: (message: string) => void,
  ) {}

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
      const { index } = this.#missedChanges;
      queueMicrotask(() => {
        const change = this.#upToDate(missed);
        if (listeners.has(listener)) this.#call(key, [change], () => listener(toChange(change, index)));
      });
    }
    return () => {
      listeners.delete(listener);
      if (listeners.size === 0 && this.#byKey.get(key) === listeners) this.#byKey.delete(key);
    };
  }

  addGlobal(listener: GlobalListener, isPassive: boolean): () => void {
    this.#global.set(listener, { isPassive });
    if (this.#missedChanges) {
      const { changes: missed, index } = this.#missedChanges;
      queueMicrotask(() => {
        const changes = missed.map((change) => this.#upToDate(change));
        const all = changes.map((change) => toChange(change, index));
        if (this.#global.has(listener)) this.#call('all configs', changes, () => listener(all));
      });
    }
    return () => void this.#global.delete(listener);
  }

  /** Whether any listener is called when this config changes. */
  isNotifiedOf(key: string): boolean {
    return this.#byKey.has(key) || this.#global.size > 0;
  }

  /** Whether a listener counts as a use of this config. */
  uses(key: string): boolean {
    return this.#byKey.has(key) || [...this.#global.values()].some(({ isPassive }) => !isPassive);
  }

  notify({ index, changes }: StoredChanges): void {
    if (changes.length === 0) return;
    // Values are parsed only if there is a listener.
    for (const change of changes) {
      const listeners = this.#byKey.get(change.key);
      if (!listeners) continue;
      const configChange = toChange(change, index);
      for (const listener of [...listeners]) this.#call(change.key, [change], () => listener(configChange));
    }
    if (this.#global.size === 0) return;
    const all = changes.map((change) => toChange(change, index));
    for (const listener of [...this.#global.keys()]) this.#call('all configs', changes, () => listener(all));
  }

  clear(): void {
    this.#byKey.clear();
    this.#global.clear();
    this.#missedChanges = undefined;
  }

  /** A replayed change must end at the value that `get` returns now, which may be a candidate. */
  #upToDate(change: StoredChange): StoredChange {
    return { ...change, after: this.values.current(change.key) };
  }

  #call(subject: string, changes: readonly StoredChange[], listener: () => unknown): void {
    const onError = (error: unknown): void => {
      this.warn(
        `A listener for ${subject} failed: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`,
      );
      for (const { key, after } of changes) this.values.onFailed(key, after, error);
    };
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
