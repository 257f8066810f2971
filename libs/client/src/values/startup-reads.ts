import type { ConfigValue } from '../common/config-value';

/** The last read of a config. The values are undefined for a missing config. */
interface LastRead {
  readonly value: ConfigValue | undefined;
  /** Serializing a large config is slow, so each new value is compared only once. */
  comparison?: { readonly value: ConfigValue | undefined; readonly differs: boolean };
}

/** The current state of the configs, as far as `StartupReads` needs it. */
interface CurrentValues {
  /** The value that a read would return now, without local overrides. */
  current(key: string): ConfigValue | undefined;
  hasListener(key: string): boolean;
}

/**
 * Finds the startup configs: those that the service read only while it started, and does not listen to. Such a config
 * is pending once it differs from the text that was read, because only a restart will apply it.
 *
 * A read skips `record` if its value has `wasRead` set. The flag is therefore cleared whenever the next read of that
 * value would change the record.
 */
export class StartupReads {
  readonly #lastReads = new Map<string, LastRead>();
  #hasStartupEnded = false;

  constructor(private readonly values: CurrentValues) {}

  get hasStartupEnded(): boolean {
    return this.#hasStartupEnded;
  }

  /** The keys of all pending configs, sorted. */
  get pendingKeys(): readonly string[] {
    return [...this.#lastReads.keys()].filter((key) => this.isPending(key)).sort();
  }

  record(key: string, value: ConfigValue | undefined): void {
    // The previous value can return, when a candidate is withdrawn or a config falls back to its default.
    const previous = this.#lastReads.get(key)?.value;
    if (previous) previous.wasRead = false;
    if (value) value.wasRead = true;
    if (this.#hasStartupEnded) this.#lastReads.delete(key);
    else this.#lastReads.set(key, { value });
  }

  /** From now on, a read shows that the service follows the config. */
  endStartup(): void {
    this.#hasStartupEnded = true;
    for (const { value } of this.#lastReads.values()) if (value) value.wasRead = false;
  }

  wasMissing(key: string): boolean {
    const lastRead = this.#lastReads.get(key);
    return lastRead !== undefined && lastRead.value === undefined;
  }

  isStartupConfig(key: string): boolean {
    return this.#lastReads.has(key) && !this.values.hasListener(key);
  }

  isPending(key: string): boolean {
    const lastRead = this.#lastReads.get(key);
    const value = this.values.current(key);
    if (!lastRead || lastRead.value === value || this.values.hasListener(key)) return false;
    if (!lastRead.comparison || lastRead.comparison.value !== value)
      lastRead.comparison = { value, differs: lastRead.value?.text !== value?.text };
    return lastRead.comparison.differs;
  }
}
