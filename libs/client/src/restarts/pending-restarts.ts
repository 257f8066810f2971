// Decides what the reports to the cluster say about configs that wait for a restart, and when that needs a new report.
//
// - A startup config is one that the service has read only in its first minute, and has no listener for.
// - It is pending while its current text differs from the one that was read. Reports list these as `unreadKeys`.
// - The baseline is this process's recent work. The cluster compares the process that replaces it with that.
//
// Three reports have such fields: the applied report, the report on a published change's window, and the report on a
// rollout. Everything runs on the service's event loop.
import type { Clock } from '../common/clock';
import { type Counters, isMeasured, type SignalHistory } from '../signals/signal-history';
import type { StartupReads } from '../values/startup-reads';

interface UnreadKeys {
  readonly unreadKeys?: readonly string[];
}

type PendingReads = Pick<
  StartupReads,
  'pendingKeys' | 'isPending' | 'isStartupConfig' | 'hasStartupEnded' | 'endStartup'
>;

/** Describes a service whose reads are unknown, but for which the agent knows the configs that wait for a restart. */
export const toPendingReads = (findPendingKeys: () => readonly string[]): PendingReads => ({
  get pendingKeys() {
    return findPendingKeys();
  },
  isPending: (key) => findPendingKeys().includes(key),
  isStartupConfig: (key) => findPendingKeys().includes(key),
  hasStartupEnded: false,
  endStartup: () => undefined,
});

const startupMs = 60_000;
/** The applied report waits this long, because a service that reads on every request will soon read the new value. */
const minPendingMs = 3_000;
const checkIntervalMs = 1_000;
/** Repeating the report keeps the baseline recent. */
const repeatIntervalMs = 300_000;
const baselineMs = 600_000;
/** The baseline omits this time after the client's start. */
const warmUpMs = 30_000;
const maxKeys = 200;
const maxKeyBytes = 8_192;

export class PendingRestarts {
  readonly #startedAt: number;
  #isStarted = false;
  #history: SignalHistory | undefined;
  /** When a check first found each config pending. */
  #pendingSince: ReadonlyMap<string, number> = new Map();
  /** The list in the latest applied report. */
  #reported: { readonly keys: readonly string[]; readonly at: number } = { keys: [], at: -Infinity };
  #cancelCheck: () => void = () => undefined;

  constructor(
    private readonly reads: PendingReads,
    private readonly clock: Clock,
  ) {
    this.#startedAt = clock.now();
  }

  /** Calls `requestReport` whenever an applied report is due. Until it is started, all fields are omitted. */
  start(requestReport: () => void, signal: AbortSignal): void {
    this.#isStarted = true;
    // The minute begins only now, because the service cannot read its configs while `connect` waits for a node.
    const cancel = this.clock.after(startupMs, () => this.reads.endStartup());
    this.#check(requestReport);
    signal.addEventListener('abort', () => {
      cancel();
      this.#cancelCheck();
    });
  }

  setSignalHistory(history: SignalHistory): void {
    this.#history = history;
  }

  /** Whether the node of a new stream needs a report to learn the list. */
  get hasUnreadKeys(): boolean {
    return this.#findUnreadKeys().length > 0;
  }

  /** Call it only for a report that will be sent, because the next one is due when the list differs from this one. */
  forAppliedReport(): UnreadKeys & { readonly uptimeMs?: number; readonly baseline?: Counters | undefined } {
    const unreadKeys = this.#findUnreadKeys();
    this.#reported = { keys: unreadKeys, at: this.clock.now() };
    if (unreadKeys.length === 0) return {};
    return { unreadKeys, uptimeMs: Math.floor(this.clock.now() - this.#startedAt), baseline: this.#countBaseline() };
  }

  forWindowReport(keys: readonly string[]): UnreadKeys & { readonly startupKeys?: readonly string[] } {
    if (!this.#isStarted) return {};
    const startupKeys = keys.filter((key) => this.reads.isStartupConfig(key)).sort();
    const unreadKeys = startupKeys.filter((key) => this.reads.isPending(key));
    return {
      ...(unreadKeys.length > 0 && { unreadKeys }),
      ...(startupKeys.length > 0 && this.reads.hasStartupEnded && { startupKeys }),
    };
  }

  forRolloutReport(isRelevant: (key: string) => boolean): UnreadKeys {
    if (!this.#isStarted) return {};
    const unreadKeys = limitKeys(this.reads.pendingKeys.filter(isRelevant));
    return unreadKeys.length > 0 ? { unreadKeys } : {};
  }

  /** Polling keeps this work out of reads, and also notices a listener that was removed. */
  #check(requestReport: () => void): void {
    const now = this.clock.now();
    const previous = this.#pendingSince;
    this.#pendingSince = new Map(this.reads.pendingKeys.map((key) => [key, previous.get(key) ?? now]));
    const keys = this.#findUnreadKeys();
    const hasChanged = keys.join() !== this.#reported.keys.join();
    const isRepeatDue = keys.length > 0 && now - this.#reported.at >= repeatIntervalMs;
    if (hasChanged || isRepeatDue) requestReport();
    this.#cancelCheck = this.clock.after(checkIntervalMs, () => this.#check(requestReport));
  }

  #findUnreadKeys(): readonly string[] {
    if (!this.#isStarted) return [];
    const now = this.clock.now();
    const overdue = [...this.#pendingSince].filter(([, since]) => since <= now - minPendingMs);
    // The service may have read one of them since the last check.
    const stillPending = overdue.map(([key]) => key).filter((key) => this.reads.isPending(key));
    return limitKeys(stillPending);
  }

  #countBaseline(): Counters | undefined {
    const now = this.#history?.sampleNow();
    if (!now || !isMeasured(now)) return undefined;
    const baselineStartsAt = Math.max(this.#startedAt + warmUpMs, now.at - baselineMs);
    return this.#history?.countSince(baselineStartsAt, now);
  }
}

/** Returns the first keys that fit into a report. Keys are ASCII, so their length is their size. */
export function limitKeys(keys: readonly string[]): readonly string[] {
  const fitting: string[] = [];
  let bytes = 0;
  for (const key of keys.slice(0, maxKeys)) {
    bytes += key.length;
    if (bytes > maxKeyBytes) break;
    fitting.push(key);
  }
  return fitting;
}
