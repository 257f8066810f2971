// Decides which value each read returns, records the reads, and tells the listeners about changes.
//
// A read returns the config's candidate, a value that a rollout is trying, if there is one. Otherwise it returns the
// published value or the default, with any local overrides. The nodes judge a change only by the instances that use it,
// so `ReadKeys` records the configs that were ever read, and `StartupReads` those read only at startup.
// `StartupReads` sets a value's `isRecorded` flag when further reads of that value need no such bookkeeping.
import type { Clock } from '../common/clock';
import { ConfigStore, type StoredChanges } from './config-store';
import { ConfigValue } from '../common/config-value';
import { Failures } from './failures';
import { Flags } from './flags';
import { Listeners } from './listeners';
import type { Overrides } from '../options/overrides';
import { ReadKeys } from './read-keys';
import type { ReceivedConfig } from './received-config';
import { StartupReads } from './startup-reads';

/** Where the values come from: a node, the cache or fallback file, or the defaults. */
export type Source = 'live' | 'cache' | 'defaults';

/** A snapshot of all values. */
export interface ProjectValues {
  readonly index: number;
  readonly configs: readonly ReceivedConfig[];
  /** The maximum age of the values, in milliseconds. */
  readonly ageMs: number;
  /** See `ApiKey.project`. */
  readonly project: string;
}

/** The values that a node can serve although it cannot decrypt some configs. */
export interface PartialValues extends ProjectValues {
  readonly unavailable: readonly string[];
}

/** A value that a rollout lays over a config. */
export interface Candidate {
  readonly value: ConfigValue;
  readonly onRead: () => void;
  readonly onListenerFailed: (error: unknown) => void;
}

/** For this long after startup, new listeners are told about the changes made while the process was not running. */
const replayWindowMs = 60_000;

/**
 * The values with their source and age. Every update from a node or the cache file is applied here atomically, and then
 * reported to the listeners.
 */
export class LiveValues {
  readonly #store: ConfigStore;
  readonly listeners: Listeners;
  readonly flags: Flags;
  readonly failures: Failures = new Failures();
  readonly startupReads: StartupReads = new StartupReads({
    current: (key) => this.#candidates?.get(key)?.value ?? this.#store.get(key),
    hasListener: (key) => this.listeners.uses(key),
  });
  readonly #readKeys = new ReadKeys();
  /** The monotonic time at which the values were last known to be current. */
  #confirmedAt = -Infinity;
  #source: Source = 'defaults';
  /** The log index of the latest change to these values. Later indexes only affected other configs. */
  lastChangeIndex = 0;
  /** Incremented whenever the values are replaced by those of a different history, such as a restored backup. */
  generation = 0;
  /** The project that the values belong to; undefined for defaults and a fallback. */
  project: string | undefined;
  /** The keys of configs that exist but that no node can serve. They keep their last values. */
  unavailable: readonly string[] = [];
  /** Undefined while there are none, so that a read then costs no extra lookup. */
  #candidates: ReadonlyMap<string, Candidate> | undefined;
  /** For each config, the last candidate that was published while this instance held it. */
  readonly finishedCandidates: Map<string, ConfigValue> = new Map();
  /** A listener can reject a candidate. The queue makes the other listeners see the candidate before its removal. */
  readonly #queuedCandidateChanges: StoredChanges[] = [];
  /** Caches the result of the local overrides for each stored value, so that reads return the same object. */
  readonly #overridden = new WeakMap<ConfigValue, ConfigValue>();
  #beforeListeners: () => void = () => undefined;
  #onChange: () => void = () => undefined;

  constructor(
    private readonly clock: Clock,
    defaults: ReadonlyMap<string, ConfigValue>,
    warn: (message: string) => void,
    private readonly overrides?: Overrides,
  ) {
    this.#store = new ConfigStore(defaults);
    this.flags = new Flags((key) => this.read(key), warn);
    this.listeners = new Listeners(
      {
        current: (key) => this.#current(key),
        onFailed: (key, value, error) => this.#onListenerFailed(key, value, error),
      },
      warn,
    );
  }

  get source(): Source {
    return this.#source;
  }

  get index(): number {
    return this.#store.index;
  }

  get confirmedAt(): number {
    return this.#confirmedAt;
  }

  get ageMs(): number {
    return this.clock.now() - this.#confirmedAt;
  }

  get configs(): ReadonlyMap<string, ConfigValue> {
    return this.#store.configs;
  }

  get keys(): readonly string[] {
    return this.#store.keys;
  }

  /** Registers a callback that runs after each change, before the listeners are called. */
  beforeListeners(callback: () => void): void {
    this.#beforeListeners = callback;
  }

  /** Registers a callback that runs after each change, once the listeners have been called. */
  onChange(callback: () => void): void {
    this.#onChange = callback;
  }

  /** Returns the published value or the default, never a candidate. */
  find(key: string): ConfigValue | undefined {
    return this.#store.get(key);
  }

  /** Like `find`, but counts as using the config. `StartupReads` ignores it, so it does not affect pending restarts. */
  inspectPublished(key: string): ConfigValue | undefined {
    const value = this.#store.get(key);
    if (!value?.isRecorded) this.#readKeys.add(key, value !== undefined);
    return value;
  }

  /**
   * Returns the published value for the service to use. While the config has a candidate, `StartupReads` ignores this
   * read, because the service runs with the candidate.
   */
  readPublished(key: string): ConfigValue | undefined {
    const value = this.inspectPublished(key);
    if (!this.isCandidate(key)) this.#recordRead(key, value);
    return value;
  }

  /** Learning that a config is missing, or no longer missing, counts as reading it. */
  has(key: string): boolean {
    const value = this.inspectPublished(key);
    if (value === undefined || this.startupReads.wasMissing(key)) this.#recordRead(key, value);
    return value !== undefined;
  }

  /** Whether the service has ever read this config, or listens to it. */
  isUsed(key: string): boolean {
    return this.#readKeys.has(key) || this.listeners.uses(key);
  }

  /** Returns the value for the service to use. Reading a candidate counts as using it. */
  read(key: string): ConfigValue | undefined {
    // Services call this on every request, so the usual case makes no further calls.
    const stored = this.#store.get(key);
    const hasOnlyStoredValues = this.#candidates === undefined && this.overrides === undefined;
    return hasOnlyStoredValues && stored?.isRecorded === true ? stored : this.#readAndRecord(key);
  }

  #readAndRecord(key: string): ConfigValue | undefined {
    const candidate = this.#candidates?.get(key);
    const value = candidate?.value ?? this.#store.get(key);
    this.#recordRead(key, value);
    if (candidate === undefined) return this.#override(key, value);
    candidate.onRead();
    return value;
  }

  /** False once the candidate is published, even if the node has not withdrawn it yet. */
  isCandidate(key: string): boolean {
    const candidate = this.#candidates?.get(key);
    return candidate !== undefined && candidate.value.text !== this.find(key)?.text;
  }

  /** Replaces all candidates. Listeners are called only for contents that differ, so a finished rollout calls none. */
  setCandidates(candidates: ReadonlyMap<string, Candidate>): void {
    const keys = [...new Set([...(this.#candidates?.keys() ?? []), ...candidates.keys()])];
    const previous = keys.map((key) => this.#current(key));
    this.#candidates = candidates.size > 0 ? candidates : undefined;
    const changes = keys
      .map((key, n) => ({ key, before: previous[n], after: this.#current(key) }))
      .filter(({ before, after }) => before !== after && before?.text !== after?.text);
    if (changes.length === 0) return;
    if (changes.some(({ key }) => this.listeners.isNotifiedOf(key))) this.lastChangeIndex = this.index;
    const queue = this.#queuedCandidateChanges;
    const isAlreadyNotifying = queue.length > 0;
    queue.push({ index: this.index, changes });
    // A listener has caused this call. The loop that called the listener delivers these changes next.
    if (isAlreadyNotifying) return;
    for (const queued of queue) this.#notify(queued);
    queue.length = 0;
  }

  /** Loads the cached values, before any listener is registered. */
  loadCached({ index, configs, ageMs, project }: ProjectValues): void {
    this.#store.replace(index, configs);
    this.lastChangeIndex = index;
    this.project = project;
    this.#source = 'cache';
    this.#confirmedAt = this.clock.now() - ageMs;
  }

  /**
   * Loads values of unknown age and origin, before any listener is registered. They have no index and no project, so
   * they are never cached, and the first response of a node replaces them all.
   */
  loadFallback(configs: readonly ReceivedConfig[]): void {
    this.#store.replace(0, configs);
    this.#source = 'cache';
  }

  /** Applies the first snapshot from a node. Returns its differences from the cached values, if there are any. */
  initialize(snapshot: ProjectValues): StoredChanges | undefined {
    const wasCached = this.#source === 'cache';
    const changes = this.#replace(snapshot);
    return wasCached && changes.changes.length > 0 ? changes : undefined;
  }

  /** Replays the changes that were made while the process was not running to listeners that are added from now on. */
  replay(changes: StoredChanges): void {
    this.listeners.setMissedChanges(this.#overrideChanges(changes));
    this.clock.after(replayWindowMs, () => this.listeners.setMissedChanges(undefined));
  }

  /** Replaces the whole state. The new index may be lower, because the state may come from another cluster. */
  replace(snapshot: ProjectValues): void {
    this.#announceChanges(this.#replace(snapshot));
  }

  /**
   * Updates the configs that could be served and keeps the others. The index does not advance, because the values are
   * not complete up to the new one. The age keeps growing while any value may be stale.
   */
  replacePartial({ configs, unavailable, ageMs, project }: PartialValues): void {
    const isSameProject = this.project === project;
    const isFallback = this.project === undefined;
    // Another project's value must not stand in for an unavailable config.
    const retainedKeys = isSameProject || isFallback ? unavailable : [];
    const retainedConfigs = retainedKeys.flatMap((key) => {
      const existing = this.configs.get(key);
      return existing
        ? [{ key, version: existing.version ?? 0, text: existing.text, hasSecrets: existing.hasSecrets }]
        : [];
    });
    const changes = this.#replace({
      index: isSameProject ? this.index : 0,
      configs: [...configs, ...retainedConfigs],
      ageMs: retainedConfigs.length > 0 ? this.ageMs : ageMs,
      project,
    });
    this.unavailable = unavailable;
    if (changes.changes.length > 0) this.#announceChanges(changes);
  }

  /** Applies one log entry. */
  applyChange(index: number, configs: readonly ReceivedConfig[]): void {
    const applied = this.#store.apply(index, configs);
    if (!applied) return;
    const changes = this.#omitChangesUnderCandidates(applied);
    if (changes.changes.length > 0) this.lastChangeIndex = index;
    this.#source = 'live';
    this.#announceChanges(changes);
  }

  /** Advances the index without changing any value. */
  advanceTo(index: number): void {
    this.#store.advanceTo(index);
  }

  /** Records that the node's last message was current `ageMs` ago. */
  markCurrent(ageMs: number): void {
    this.#source = 'live';
    this.#confirmedAt = Math.max(this.#confirmedAt, this.clock.now() - ageMs);
  }

  #replace({ index, configs, ageMs, project }: ProjectValues): StoredChanges {
    const isDifferentHistory = index < this.index || (this.project !== undefined && this.project !== project);
    if (isDifferentHistory) {
      this.generation += 1;
      this.finishedCandidates.clear();
    }
    const changes = this.#omitChangesUnderCandidates(this.#store.replace(index, configs));
    if (changes.changes.length > 0) this.lastChangeIndex = index;
    this.project = project;
    this.unavailable = [];
    this.#source = 'live';
    this.#confirmedAt = this.clock.now() - ageMs;
    return changes;
  }

  #recordRead(key: string, value: ConfigValue | undefined): void {
    if (value?.isRecorded) return;
    this.#readKeys.add(key, value !== undefined);
    // `ReadKeys` ignores missing configs beyond a limit, and the same limit applies here.
    if (this.#readKeys.has(key)) this.startupReads.record(key, value);
  }

  #current(key: string): ConfigValue | undefined {
    return this.#candidates?.get(key)?.value ?? this.#override(key, this.#store.get(key));
  }

  #override(key: string, stored: ConfigValue | undefined): ConfigValue | undefined {
    if (!stored || !this.overrides?.affects(key)) return stored;
    if (!this.#overridden.has(stored))
      this.#overridden.set(stored, new ConfigValue(this.overrides.apply(key, stored.text), stored.version));
    return this.#overridden.get(stored);
  }

  #overrideChanges({ index, changes }: StoredChanges): StoredChanges {
    const overridden = changes.map(({ key, before, after }) => ({
      key,
      before: this.#override(key, before),
      after: this.#override(key, after),
    }));
    return { index, changes: overridden };
  }

  /**
   * Omits the changes to configs that have a candidate, because reads still return the candidate. Listeners learn of
   * them when it is removed. Also records each candidate that such a change has published.
   */
  #omitChangesUnderCandidates({ index, changes }: StoredChanges): StoredChanges {
    for (const { key, after } of changes)
      if (after && after.text === this.#candidates?.get(key)?.value.text) this.finishedCandidates.set(key, after);
    return { index, changes: changes.filter(({ key }) => !this.#candidates?.has(key)) };
  }

  #notify(changes: StoredChanges): void {
    for (const { key } of changes.changes) this.failures.clear(key);
    this.listeners.notify(changes);
  }

  #onListenerFailed(key: string, value: ConfigValue | undefined, error: unknown): void {
    const candidate = this.#candidates?.get(key);
    if (candidate && candidate.value === value) return candidate.onListenerFailed(error);
    // An asynchronous listener may fail after its value has been replaced.
    if (!this.isCandidate(key) && value?.text === this.find(key)?.text) this.failures.add(key, 'listener');
  }

  #announceChanges(changes: StoredChanges): void {
    if (changes.changes.length > 0) this.#beforeListeners();
    this.#notify(this.#overrideChanges(changes));
    this.#onChange();
  }
}
