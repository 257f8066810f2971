import type { FlagResult } from './common/flag-rule';
import { ConfigError } from './common/config-error';
import type { ConfigValue } from './common/config-value';
import type { ConfigChange, Listener, GlobalListener } from './values/listeners';
import type { LiveValues, Source } from './values/live-values';
import { type AnyConfigs, rejectOption } from './options/options';
import type { Outcomes } from './signals/outcomes';
import type { Trials, Validator } from './rollouts/trials';

/** The result of `get` is deeply frozen. */
export type Frozen<Value> = Value extends (...parameters: never[]) => unknown
  ? Value
  : Value extends object
    ? { readonly [Member in keyof Value]: Frozen<Value[Member]> }
    : Value;

export interface Status {
  /** `live`: from a node. `cache`: from the cache or fallback file. `defaults`: no node has been reached yet. */
  readonly source: Source;
  /** The log index up to which the values are complete; 0 for defaults and a fallback. */
  readonly index: number;
  /** The maximum age of the values, in milliseconds. Infinity for defaults and a fallback. */
  readonly ageMs: number;
  /**
   * Present only while the nodes cannot decrypt these configs. They keep their last values, and all others stay up to
   * date.
   */
  readonly unavailable?: readonly string[];
}

export interface GetOptions {
  /**
   * Throws `too-old` if the values may be older than this. Must be at least 15,000, because nodes confirm the values
   * every ten seconds.
   */
  readonly maxAgeMs?: number;
}

export interface ListenOptions {
  /** If true, the listener does not count as using the configs or their candidates. Set it for a listener that only logs. */
  readonly passive?: boolean;
}

type Key<Configs> = keyof Configs & string;

/** The connection behind a `LiveConfigs`. */
export interface ConfigSession {
  readonly trials: Trials;
  readonly outcomes: Outcomes;
  /** Resolves once the values are as recent as those of a quorum. */
  confirm(key: string): Promise<void>;
  reportApplied(index: number): void;
  reportFailed(reason: string): void;
  close(): Promise<void>;
}

/** The lowest value allowed for the `maxAgeMs` option. */
const lowestAllowedMaxAgeMs = 15_000;

/** A project's configs, kept up to date. */
export class LiveConfigs<Configs extends object = AnyConfigs> {
  readonly #values: LiveValues;
  readonly #session: ConfigSession;
  #closing: Promise<void> | undefined;

  /** Use `connect` in services and `fromValues` in tests instead of this constructor. */
  constructor(values: LiveValues, session: ConfigSession) {
    this.#values = values;
    this.#session = session;
  }

  /** The source and maximum age of the values. */
  get status(): Status {
    const { source, index, ageMs, unavailable } = this.#values;
    return { source, index, ageMs, ...(unavailable.length > 0 && { unavailable }) };
  }

  /**
   * Returns a config's content, or its default. Throws `no-config` if there is neither. During a rollout, it may
   * return the candidate. It is the same frozen object until the config changes, so calls are cheap.
   */
  get<K extends Key<Configs>>(key: K, options?: GetOptions): Frozen<Configs[K]> {
    if (options?.maxAgeMs !== undefined) this.#requireAge(options.maxAgeMs);
    const config = this.#values.read(key) ?? this.#throwMissing(key);
    return config.value as Frozen<Configs[K]>;
  }

  /**
   * Whether a flag, such as `flags/new-checkout`, is on for a user or customer. Without an ID, only a flag at 100% is
   * on. A missing or malformed flag is off, and is logged once. It counts as a read of the config.
   */
  isEnabled(path: string, id?: string | number | null): boolean {
    return this.evaluateFlag(path, id).isOn;
  }

  /** Like `isEnabled`, with the reason for the result. */
  evaluateFlag(path: string, id?: string | number | null): FlagResult {
    return this.#values.flags.evaluate(path, String(id ?? ''));
  }

  /** Whether `get` has a value for the key. */
  has(key: Key<Configs>): boolean {
    return this.#values.has(key);
  }

  /** The keys of all configs and defaults. */
  keys(): readonly Key<Configs>[] {
    return this.#values.keys as readonly Key<Configs>[];
  }

  /** Returns the content as JSON text, with full precision for numbers that JavaScript would round. */
  text(key: Key<Configs>): string {
    return (this.#values.read(key) ?? this.#throwMissing(key)).text;
  }

  /** Like `text`, but ignores candidates and local overrides. It neither causes nor ends a pending restart. */
  publishedText(key: Key<Configs>): string {
    return (this.#values.inspectPublished(key) ?? this.#throwMissing(key)).text;
  }

  /**
   * Returns a config's version, or undefined if it does not exist, even if it has a default. A candidate does not
   * change it.
   */
  version(key: Key<Configs>): number | undefined {
    return this.#values.find(key)?.version ?? undefined;
  }

  /** Whether `get` returns the candidate of a rollout instead of the published value. */
  isCandidate(key: Key<Configs>): boolean {
    return this.#values.isCandidate(key);
  }

  /**
   * Returns the config's last candidate that was published while this instance held it, even if the config has changed
   * since. A finished rollout calls no listener, so this tells it from a halted one afterwards.
   */
  finishedCandidate(key: Key<Configs>): { readonly text: string; readonly version: number | null } | undefined {
    const finished = this.#values.finishedCandidates.get(key);
    return finished && { text: finished.text, version: finished.version };
  }

  /**
   * Rejects the config's candidate: this instance returns to the published values immediately, and the rollout halts.
   * Returns false, and does nothing, if the config has no candidate.
   */
  reject(key: Key<Configs>, reason: string): boolean {
    return this.#session.trials.reject(key, String(reason));
  }

  /**
   * Reports that the service cannot parse the config's published value, until the config changes. Only the key is sent.
   * It does nothing for a candidate: use `reject`.
   */
  reportInvalid(key: Key<Configs>): void {
    if (this.#values.configs.has(key) && !this.isCandidate(key)) this.#values.failures.add(key, 'parse');
  }

  /**
   * Checks each candidate of this config before it is used. The candidate is rejected if the validator throws, returns
   * false or returns a promise that does either. A candidate that arrived with `connect` is checked during this call,
   * so call it before `get`. Published values are not checked. Returns a function that removes the validator.
   */
  validate<K extends Key<Configs>>(key: K, validator: (value: Frozen<Configs[K]>) => unknown): () => void {
    if (typeof validator !== 'function') rejectOption('validate', validator, 'a function that checks a candidate');
    return this.#session.trials.addValidator(key, validator as Validator);
  }

  /**
   * Counts the result of a job, or of other work that HTTP status codes do not show. A rollout halts if the work fails
   * more often with its change, so record successes too, and outside rollouts. A client counts at most 10 names of up
   * to 64 characters. An invalid call causes a warning, and never throws.
   */
  record(name: string, ok: boolean): void {
    this.#session.outcomes.record(name, ok);
  }

  /** Calls the listener whenever this config changes. Returns a function that removes the listener. */
  on<K extends Key<Configs>>(key: K, listener: (change: ConfigChange<Frozen<Configs[K]>>) => unknown): () => void;
  /** Calls the listener after every change, with all configs that changed together. */
  on(listener: (changes: readonly ConfigChange[]) => unknown, options?: ListenOptions): () => void;
  on(keyOrListener: string | GlobalListener, listener?: unknown): () => void {
    const { listeners } = this.#values;
    if (typeof keyOrListener === 'function')
      return listeners.addGlobal(keyOrListener, (listener as ListenOptions | undefined)?.passive === true);
    if (typeof listener !== 'function') rejectOption('on', listener, 'a function to call after each change');
    return listeners.add(keyOrListener, listener as Listener);
  }

  /**
   * Returns the current content as confirmed by a quorum. Use it right before an irreversible step. Rejects with
   * `unconfirmed` if no quorum responds. It ignores local overrides, and candidates, which a halt could withdraw.
   */
  async confirm<K extends Key<Configs>>(key: K): Promise<Frozen<Configs[K]>> {
    if (this.#closing) throw new ConfigError('closed', 'The client is closed, so it can no longer contact the nodes.');
    await this.#session.confirm(key);
    return (this.#values.readPublished(key) ?? this.#throwMissing(key)).value as Frozen<Configs[K]>;
  }

  /**
   * Reports that everything up to this log index has been applied. Pass the `index` of a change, or `status.index` for
   * all values. Requires the `reportsApplied` option.
   */
  reportApplied(index: number): void {
    this.#session.reportApplied(index);
  }

  /**
   * Reports why the latest changes are not applied. `cg wait` and the instance list show the reason to all project
   * members until the next `reportApplied`, so it must not contain secrets. Until then, the instance does not count as
   * healthy in a rollout. Requires the `reportsApplied` option.
   */
  reportFailed(reason: string): void {
    this.#session.reportFailed(String(reason));
  }

  /** Closes the connection and removes all listeners and candidates. The last published values remain readable. */
  close(): Promise<void> {
    this.#values.listeners.clear();
    return (this.#closing ??= this.#session.close());
  }

  #requireAge(maxAgeMs: number): void {
    if (!(maxAgeMs >= lowestAllowedMaxAgeMs))
      rejectOption(
        'maxAgeMs',
        maxAgeMs,
        `at least ${lowestAllowedMaxAgeMs}, because nodes confirm the values every ten seconds`,
      );
    const { ageMs, source } = this.#values;
    if (ageMs <= maxAgeMs) return;
    const age = Number.isFinite(ageMs) ? `may be ${Math.ceil(ageMs)} ms old` : 'were never confirmed';
    throw new ConfigError('too-old', `The values (${source}) ${age}, but maxAgeMs is ${maxAgeMs}.`);
  }

  #throwMissing(key: string): ConfigValue {
    if (this.#values.unavailable.includes(key))
      throw new ConfigError(
        'unavailable',
        `No node can decrypt the secrets of ${key}. Correct SECRETS_KEYS on the nodes.`,
      );
    const knownKeys = [...this.#values.configs.keys()].slice(0, 5).join(', ');
    const hint = knownKeys === '' ? 'This client has no configs' : `Known configs include ${knownKeys}`;
    throw new ConfigError(
      'no-config',
      `Config ${JSON.stringify(key)} does not exist or is not permitted, and has no default. ${hint}.`,
    );
  }
}
