import { ConfigError } from './config-error';
import type { HeldValue } from './held-value';
import type { ConfigChange, Listener, ListenerToAll } from './listeners';
import type { LiveValues, Source } from './live-values';
import type { AnyConfigs } from './options';
import { refuse } from './options';

/** The result of `get` is deeply frozen. */
export type Frozen<Value> = Value extends (...parameters: never[]) => unknown
  ? Value
  : Value extends object
    ? { readonly [Member in keyof Value]: Frozen<Value[Member]> }
    : Value;

export interface Status {
  /** `live`: from a node. `cache`: from the cache file. `defaults`: no node was reached yet. */
  readonly source: Source;
  /** The log index up to which the values are complete; 0 if they are defaults. */
  readonly index: number;
  /** How old the values may be, in milliseconds. Infinity for defaults. */
  readonly ageMs: number;
  /** Only present while the nodes cannot decrypt these configs. They keep their last values; the others stay current. */
  readonly unavailable?: readonly string[];
}

export interface GetOptions {
  /** Throws `too-old` when the values may be older. At least 15,000: nodes confirm them every ten seconds. */
  readonly maxAgeMs?: number;
}

type Key<Configs> = keyof Configs & string;

/** Keeps the values current, and can confirm one. */
export interface Upkeep {
  /** Resolves when the values are as new as those of a majority of the nodes. */
  confirm(key: string): Promise<void>;
  sayApplied(index: number): void;
  close(): Promise<void>;
}

const leastMaxAgeMs = 15_000;

/** The current configs of a project. */
export class LiveConfigs<Configs extends object = AnyConfigs> {
  readonly #values: LiveValues;
  readonly #upkeep: Upkeep;
  #closing: Promise<void> | undefined;

  /** Services call `connect`, tests `fromValues`. */
  constructor(values: LiveValues, upkeep: Upkeep) {
    this.#values = values;
    this.#upkeep = upkeep;
  }

  /** The source of the values, and their greatest age. */
  get status(): Status {
    const { source, index, ageMs, unavailable } = this.#values;
    return { source, index, ageMs, ...(unavailable.length > 0 && { unavailable }) };
  }

  /**
   * The content of a config, or its default. The same frozen object until it changes, so this costs next to nothing. Throws
   * `no-config` if there is neither.
   */
  get<K extends Key<Configs>>(key: K, options?: GetOptions): Frozen<Configs[K]> {
    if (options?.maxAgeMs !== undefined) this.#requireAge(options.maxAgeMs);
    const held = this.#values.find(key) ?? this.#missing(key);
    return held.value as Frozen<Configs[K]>;
  }

  /** Whether `get` has a value for the key. */
  has(key: Key<Configs>): boolean {
    return this.#values.find(key) !== undefined;
  }

  /** The keys of all configs and defaults. */
  keys(): readonly Key<Configs>[] {
    return this.#values.keys as readonly Key<Configs>[];
  }

  /** The content as JSON text, with every digit of numbers that JavaScript would round. */
  text(key: Key<Configs>): string {
    return (this.#values.find(key) ?? this.#missing(key)).text;
  }

  /** The version of a config; undefined if there is none, also when it has a default. */
  version(key: Key<Configs>): number | undefined {
    return this.#values.find(key)?.version ?? undefined;
  }

  /** Calls the listener after each change of a config. Returns a function that removes it. */
  on<K extends Key<Configs>>(key: K, listener: (change: ConfigChange<Frozen<Configs[K]>>) => unknown): () => void;
  /** Calls the listener after each change, with all configs that changed together. */
  on(listener: (changes: readonly ConfigChange[]) => unknown): () => void;
  on(first: string | ListenerToAll, listener?: unknown): () => void {
    const { listeners } = this.#values;
    if (typeof first === 'function') return listeners.addToAll(first);
    if (typeof listener !== 'function') refuse('on', listener, 'a function to call after each change');
    return listeners.add(first, listener as Listener);
  }

  /**
   * The content as a majority of the nodes has it now, for the moment before a step that cannot be taken back. Rejects with
   * `unconfirmed` if no majority answers.
   */
  async confirm<K extends Key<Configs>>(key: K): Promise<Frozen<Configs[K]>> {
    if (this.#closing) throw new ConfigError('closed', 'The client was closed, so it asks no node any more.');
    await this.#upkeep.confirm(key);
    return this.get(key);
  }

  /**
   * Says that everything up to this log index is applied: the `index` of a change, or of `status` for all values. For clients
   * with the option `saysApplied`.
   */
  sayApplied(index: number): void {
    this.#upkeep.sayApplied(index);
  }

  /** Frees everything. The values stay readable as they are. */
  close(): Promise<void> {
    this.#values.listeners.clear();
    return (this.#closing ??= this.#upkeep.close());
  }

  #requireAge(maxAgeMs: number): void {
    if (!(maxAgeMs >= leastMaxAgeMs))
      refuse('maxAgeMs', maxAgeMs, `at least ${leastMaxAgeMs}, because nodes confirm the values every ten seconds`);
    const { ageMs, source } = this.#values;
    if (ageMs <= maxAgeMs) return;
    const age = Number.isFinite(ageMs) ? `may be ${Math.ceil(ageMs)} ms old` : 'were never confirmed';
    throw new ConfigError('too-old', `The values (${source}) ${age}; ${maxAgeMs} ms are accepted.`);
  }

  #missing(key: string): HeldValue {
    if (this.#values.unavailable.includes(key))
      throw new ConfigError(
        'unavailable',
        `No node can decrypt the secrets of ${key}. Correct SECRETS_KEYS on the nodes.`,
      );
    const others = [...this.#values.configs.keys()].slice(0, 5).join(', ');
    const there = others === '' ? 'This client knows no configs' : `This client knows ${others}`;
    throw new ConfigError('no-config', `There is no config ${JSON.stringify(key)} and no default for it. ${there}.`);
  }
}
