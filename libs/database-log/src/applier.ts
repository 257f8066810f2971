import { type CommittedEntry, type LogConsumer, Watermark } from '@config-guardian/raft-node';
import type { Batch } from './batch';

/** The limit on commands waiting to be applied. Fetching pauses above it and resumes at half of it. */
const maxQueuedBytes = 32 * 1024 ** 2;
/** The maximum number of entries per step, so that the event loop is never blocked for long. */
const maxEntriesPerStep = 256;
/**
 * The indexes that a failover skips fit into one step, so the applied index never stops among them. A client that has
 * seen such an index therefore got it from an entry that the failover lost.
 */
const maxSkippedPerStep = 8_192;
/** A command of at least this size starts a new step, and is prepared one event loop turn earlier. */
const largeCommandBytes = 512 * 1024;

export interface ApplierOptions<Result> {
  readonly consumer: LogConsumer<Result>;
  /** Called after entries of `batch` were applied. `results[0]` is the result of the entry at index `from`. */
  onApplied(batch: Batch, from: number, results: readonly Result[]): void;
  fail(error: unknown): void;
}

/**
 * Passes committed entries to the consumer as fast as it can apply them. A step is one call of `consumer.apply`. Each
 * runs in its own event loop turn, so the state cannot change between a read barrier and the response.
 */
export class Applier<Result> {
  readonly applied: Watermark;
  /** `from` is the batch's first index that has not been applied yet. */
  #queue: { readonly batch: Batch; readonly bytes: number; from: number }[] = [];
  #queuedBytes = 0;
  #capacityWaiters: (() => void)[] = [];
  // oxlint-disable-next-line no-unused-private-class-members -- `??=` reads it to prevent concurrent runs.
  #running: Promise<void> | undefined;
  #isStopped = false;

  constructor(private readonly options: ApplierOptions<Result>) {
    this.applied = new Watermark(options.consumer.appliedIndex);
  }

  /** Queues the entries of `batch`, starting at index `from`. */
  add(batch: Batch, from: number): void {
    const bytes = batch.commands?.reduce((sum, { byteLength }) => sum + byteLength, 0) ?? 0;
    this.#queuedBytes += bytes;
    this.#queue.push({ batch, bytes, from });
    this.#start();
  }

  /** Resolves when more commands may be added, which is immediately unless the queue is full. */
  async waitForCapacity(): Promise<void> {
    if (this.#queuedBytes > maxQueuedBytes && !this.#isStopped)
      await new Promise<void>((resolve) => this.#capacityWaiters.push(resolve));
  }

  /** Stops applying entries. Resolves when the current step has finished. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#queue = [];
    this.#notifyCapacityWaiters();
    // Do not wait for the consumer: it may be blocked on backpressure, which is released only after the log has
    // stopped.
    await nextTurn();
  }

  #notifyCapacityWaiters(): void {
    for (const resolve of this.#capacityWaiters.splice(0)) resolve();
  }

  #start(): void {
    if (this.#queue.length === 0 || this.#isStopped) return;
    this.#running ??= this.#run().finally(() => {
      this.#running = undefined;
      this.#start();
    });
  }

  async #run(): Promise<void> {
    try {
      while (this.#queue.length > 0 && !this.#isStopped) {
        await nextTurn();
        await this.#prepareLargeCommand();
        await this.options.consumer.ready();
        if (!this.#isStopped) this.#apply(this.#nextEntries());
      }
    } catch (error) {
      this.#isStopped = true;
      this.options.fail(error);
    }
  }

  async #prepareLargeCommand(): Promise<void> {
    const [next] = this.#queue;
    if (next === undefined || !isLarge(next.batch, next.from)) return;
    for (const entry of entriesOf(next.batch, next.from, next.from)) this.options.consumer.prepare?.(entry);
    await nextTurn();
  }

  /** Returns the entries of the next step, which may span batches. They stay queued until they are applied. */
  #nextEntries(): readonly CommittedEntry[] {
    const entries: CommittedEntry[] = [];
    let remaining = maxEntriesPerStep;
    for (const { batch, from } of this.#queue) {
      if (entries.length > 0 && isLarge(batch, from)) break;
      let upTo = from;
      // A batch without commands stands for skipped indexes.
      const maxCount = batch.commands === null ? maxSkippedPerStep : remaining;
      while (upTo < Math.min(batch.last, from + maxCount - 1) && !isLarge(batch, upTo + 1)) upTo += 1;
      entries.push(...entriesOf(batch, from, upTo));
      remaining -= upTo - from + 1;
      if (upTo < batch.last || remaining <= 0) break;
    }
    return entries;
  }

  #apply(entries: readonly CommittedEntry[]): void {
    const { consumer, onApplied } = this.options;
    const results = consumer.apply(entries);
    const last = consumer.appliedIndex;
    if (last !== entries[results.length - 1]?.index)
      throw new Error(`the consumer applied ${results.length} of ${entries.length} entries, but is at index ${last}`);
    // The consumer may have stopped early. Hand each batch its share of the results, and dequeue the finished ones.
    for (let offset = 0; offset < results.length && this.#queue[0];) {
      const [next] = this.#queue;
      const count = Math.min(next.batch.last, last) - next.from + 1;
      onApplied(next.batch, next.from, results.slice(offset, offset + count));
      offset += count;
      next.from += count;
      if (next.from > next.batch.last) this.#queuedBytes -= this.#queue.shift()?.bytes ?? 0;
    }
    if (this.#queuedBytes <= maxQueuedBytes / 2) this.#notifyCapacityWaiters();
    this.applied.raise(last);
  }
}

const isLarge = ({ first, commands }: Batch, index: number): boolean =>
  (commands?.[index - first]?.byteLength ?? 0) >= largeCommandBytes;

function entriesOf({ first, term, at, commands }: Batch, from: number, upTo: number): readonly CommittedEntry[] {
  const entries: CommittedEntry[] = [];
  for (let index = from; index <= upTo; index += 1) {
    const data = commands?.[index - first] ?? null;
    entries.push({ index, term, at: data === null ? 0 : at, data, membership: null });
  }
  return entries;
}

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
