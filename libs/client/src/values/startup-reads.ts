// Decides which configs need a restart of this process before their new values take effect.
//
// - The startup is the first minute after `connect`.
// - A startup config is one that the service has read during the startup, has not read since, and has no listener for.
// - A startup config is pending while its JSON text at the last read differs from the text that a read would return
//   now.
//
// All methods are synchronous and run on the service's event loop.
import type { ConfigValue } from '../common/config-value';

/** Undefined stands for a config that does not exist. A service can read that too. */
type ValueOrMissing = ConfigValue | undefined;

interface LastRead {
  readonly value: ValueOrMissing;
  /** The latest comparison of `value` with a newer one. It is cached, because serializing a large config is slow. */
  comparison?: { readonly comparedWith: ValueOrMissing; readonly hasDifferentText: boolean };
}

interface CurrentValues {
  /** Returns the value that a read would return now, ignoring any local override file (../options/overrides.ts). */
  current(key: string): ValueOrMissing;
  /** Whether the service has subscribed to the config's changes. */
  hasListener(key: string): boolean;
}

/**
 * `LiveValues` (live-values.ts) calls `record` when the service reads a config. To keep reads fast, it skips the call
 * for a value whose `isRecorded` flag is set. This class sets the flag, and clears it whenever the next read of that
 * value must be recorded.
 */
export class StartupReads {
  /** The last read of each config that has been read only during the startup, by key. */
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

  /** Records that the service has read this value. */
  record(key: string, value: ValueOrMissing): void {
    // The previous value can become current again, for example when a rollout is halted, so its flag is cleared.
    recordNextReadOf(this.#lastReads.get(key)?.value);
    skipFurtherReadsOf(value);
    // A read after the startup shows that the service picks up changes of this config without a restart.
    if (this.#hasStartupEnded) this.#lastReads.delete(key);
    else this.#lastReads.set(key, { value });
  }

  endStartup(): void {
    this.#hasStartupEnded = true;
    // One more read of any of these values shows that its config is not a startup config.
    for (const { value } of this.#lastReads.values()) recordNextReadOf(value);
  }

  /** Whether the config was read only during the startup, and did not exist at its last read. */
  wasMissing(key: string): boolean {
    const lastRead = this.#lastReads.get(key);
    return lastRead !== undefined && lastRead.value === undefined;
  }

  isStartupConfig(key: string): boolean {
    return this.#lastReads.has(key) && !this.values.hasListener(key);
  }

  isPending(key: string): boolean {
    const lastRead = this.#lastReads.get(key);
    if (!lastRead || this.values.hasListener(key)) return false;
    return hasTextChanged(lastRead, this.values.current(key));
  }
}

function recordNextReadOf(value: ValueOrMissing): void {
  if (value) value.isRecorded = false;
}

function skipFurtherReadsOf(value: ValueOrMissing): void {
  if (value) value.isRecorded = true;
}

function hasTextChanged(lastRead: LastRead, current: ValueOrMissing): boolean {
  if (lastRead.value === current) return false;
  const cached = lastRead.comparison;
  if (cached && cached.comparedWith === current) return cached.hasDifferentText;
  const hasDifferentText = lastRead.value?.text !== current?.text;
  lastRead.comparison = { comparedWith: current, hasDifferentText };
  return hasDifferentText;
}
