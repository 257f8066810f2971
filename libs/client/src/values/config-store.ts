import { ConfigValue } from '../common/config-value';
import type { ReceivedConfig } from './received-config';

export interface StoredChange {
  readonly key: string;
  readonly before: ConfigValue | undefined;
  readonly after: ConfigValue | undefined;
}

/** All changes at one log index. */
export interface StoredChanges {
  readonly index: number;
  readonly changes: readonly StoredChange[];
}

/** Holds the values and the log index that they reflect. Falls back to defaults for missing configs. */
export class ConfigStore {
  #configs = new Map<string, ConfigValue>();
  #index = 0;

  constructor(private readonly defaults: ReadonlyMap<string, ConfigValue> = new Map()) {}

  /** The log index up to which all changes are included; initially 0. */
  get index(): number {
    return this.#index;
  }

  get(key: string): ConfigValue | undefined {
    return this.#configs.get(key) ?? this.defaults.get(key);
  }

  get keys(): readonly string[] {
    return [...new Set([...this.#configs.keys(), ...this.defaults.keys()])];
  }

  /** The configs without the defaults. */
  get configs(): ReadonlyMap<string, ConfigValue> {
    return this.#configs;
  }

  /**
   * Replaces the whole state. The new index may be lower, because the state may come from another cluster. Unchanged
   * values keep their identity.
   */
  replace(index: number, configs: readonly ReceivedConfig[]): StoredChanges {
    const previous = this.#configs;
    const next = new Map<string, ConfigValue>();
    for (const { key, version, text, hasSecrets } of configs) {
      if (text === null) continue;
      const value = new ConfigValue(text, version, hasSecrets);
      const existing = previous.get(key);
      const current = existing && value.equals(existing) ? existing : value;
      // A cache file need not record this.
      current.hasSecrets = value.hasSecrets;
      next.set(key, current);
    }
    const keys = new Set([...previous.keys(), ...next.keys()]);
    const changedKeys = [...keys].filter((key) => previous.get(key) !== next.get(key));
    return this.#switchTo(index, next, changedKeys);
  }

  /** Applies one log entry. Returns undefined if it was already applied. */
  apply(index: number, configs: readonly ReceivedConfig[]): StoredChanges | undefined {
    if (index <= this.#index) return undefined;
    const before = new Map(configs.map(({ key }) => [key, this.get(key)]));
    for (const { key, version, text, hasSecrets } of configs) {
      if (text === null) this.#configs.delete(key);
      else this.#configs.set(key, new ConfigValue(text, version, hasSecrets));
    }
    this.#index = index;
    return {
      index,
      changes: [...before].map(([key, previousValue]) => ({ key, before: previousValue, after: this.get(key) })),
    };
  }

  /** Advances the index without changing any value. */
  advanceTo(index: number): void {
    this.#index = Math.max(this.#index, index);
  }

  #switchTo(index: number, configs: Map<string, ConfigValue>, changedKeys: readonly string[]): StoredChanges {
    const before = changedKeys.map((key) => this.get(key));
    this.#configs = configs;
    this.#index = index;
    return { index, changes: changedKeys.map((key, n) => ({ key, before: before[n], after: this.get(key) })) };
  }
}
