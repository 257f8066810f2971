import { ConfigError } from './config-error';
import type { ConfigValue } from './config-value';
import type { ConfigChange, Listener, GlobalListener } from './listeners';
import type { LiveValues, Source } from './live-values';
import type { AnyConfigs } from './options';
import { rejectOption } from './options';

/** The result of `get` is deeply frozen. */
export type Frozen<Value> = Value extends (...parameters: never[]) => unknown
  ? Value
  : Value extends object
    ? { readonly [Member in keyof Value]: Frozen<Value[Member]> }
    : Value;

export interface Status {
  /** `live`: from a node. `cache`: from the cache file. `defaults`: no node has been reached yet. */
  readonly source: Source;
  /** The log index up to which the values are complete; 0 for defaults. */
  readonly index: number;
  /** The maximum age of the values, in milliseconds. Infinity for defaults. */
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

type Key<Configs> = keyof Configs & string;

/** The connection behind a `LiveConfigs`. */
export interface ConfigSession {
  /** Resolves once the values are as recent as those of a quorum. */
  confirm(key: string): Promise<void>;
  sayApplied(index: number): void;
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
   * Returns a config's content, or its default. It is the same frozen object until the config changes, so calls are
   * cheap. Throws `no-config` if there is neither.
   */
  get<K extends Key<Configs>>(key: K, options?: GetOptions): Frozen<Configs[K]> {
    if (options?.maxAgeMs !== undefined) this.#requireAge(options.maxAgeMs);
    const config = this.#values.find(key) ?? this.#throwMissing(key);
    return config.value as Frozen<Configs[K]>;
  }

  /** Whether `get` has a value for the key. */
  has(key: Key<Configs>): boolean {
    return this.#values.find(key) !== undefined;
  }

  /** The keys of all configs and defaults. */
  keys(): readonly Key<Configs>[] {
    return this.#values.keys as readonly Key<Configs>[];
  }

  /** Returns the content as JSON text, with full precision for numbers that JavaScript would round. */
  text(key: Key<Configs>): string {
    return (this.#values.find(key) ?? this.#throwMissing(key)).text;
  }

  /** Returns a config's version, or undefined if it does not exist, even if it has a default. */
  version(key: Key<Configs>): number | undefined {
    return this.#values.find(key)?.version ?? undefined;
  }

  /** Calls the listener whenever this config changes. Returns a function that removes the listener. */
  on<K extends Key<Configs>>(key: K, listener: (change: ConfigChange<Frozen<Configs[K]>>) => unknown): () => void;
  /** Calls the listener after every change, with all configs that changed together. */
  on(listener: (changes: readonly ConfigChange[]) => unknown): () => void;
  on(keyOrListener: string | GlobalListener, listener?: unknown): () => void {
    const { listeners } = this.#values;
    if (typeof keyOrListener === 'function') return listeners.addGlobal(keyOrListener);
    if (typeof listener !== 'function') rejectOption('on', listener, 'a function to call after each change');
    return listeners.add(keyOrListener, listener as Listener);
  }

  /**
   * Returns the current content as confirmed by a quorum. Use it right before an irreversible step. Rejects with
   * `unconfirmed` if no quorum responds.
   */
  async confirm<K extends Key<Configs>>(key: K): Promise<Frozen<Configs[K]>> {
    if (this.#closing) throw new ConfigError('closed', 'The client is closed, so it can no longer contact the nodes.');
    await this.#session.confirm(key);
    return this.get(key);
  }

  /**
   * Reports that everything up to this log index has been applied. Pass the `index` of a change, or `status.index` for
   * all values. Requires the `saysApplied` option.
   */
  sayApplied(index: number): void {
    this.#session.sayApplied(index);
  }

  /** Closes the connection and removes all listeners. The last values remain readable. */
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
    throw new ConfigError('no-config', `Config ${JSON.stringify(key)} does not exist and has no default. ${hint}.`);
  }
}
