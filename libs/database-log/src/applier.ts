import type { CommittedEntry, LogConsumer } from '@config-guardian/raft-node';
import { Watermark } from '@config-guardian/raft-node';
import type { Batch } from './batch';

/** The limit on commands waiting to be applied. Fetching pauses above it and resumes at half of it. */
const maxQueuedBytes = 32 * 1024 ** 2;
/** The maximum number of entries per step, so that the event loop is never blocked for long. */
const maxEntriesPerStep = 256;
/** A failover's skipped indexes fit into one step, so that a client knows one of them only from a lost entry. */
const maxSkippedPerStep = 8_192;
/** A command of at least this size starts a new step, and is prepared one event loop turn earlier. */
const largeCommandBytes = 512 * 1024;

/** The part of a batch that is applied in one step. */
interface BatchSlice {
  readonly batch: Batch;
  readonly from: number;
  readonly entries: readonly CommittedEntry[];
}

export interface ApplierOptions<Result> {
  readonly consumer: LogConsumer<Result>;
  /** Called after entries of `batch` were applied. `results[0]` is the result of the entry at index `from`. */
  onApplied(batch: Batch, from: number, results: readonly Result[]): void;
  fail(error: unknown): void;
}

/**
 * Passes committed entries to the consumer as fast as it can apply them. Each step runs in its own event loop turn, so
 * the state cannot change between a read barrier and the response.
 */
export class Applier<Result> {
  readonly applied: Watermark;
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
        if (!this.#isStopped) this.#apply(this.#takeNextSlices());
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

  #takeNextSlices(): readonly BatchSlice[] {
    const slices: BatchSlice[] = [];
    for (let remaining = maxEntriesPerStep; remaining > 0 && this.#queue[0];) {
      const [next] = this.#queue;
      const { batch, from } = next;
      if (slices.length > 0 && isLarge(batch, from)) break;
      let upTo = from;
      const count = batch.commands === null ? maxSkippedPerStep : remaining;
      while (upTo < Math.min(batch.last, from + count - 1) && !isLarge(batch, upTo + 1)) upTo += 1;
      slices.push({ batch, from, entries: entriesOf(batch, from, upTo) });
      remaining -= upTo - from + 1;
      next.from = upTo + 1;
      if (upTo < batch.last) break;
      this.#queue.shift();
      this.#queuedBytes -= next.bytes;
    }
    if (this.#queuedBytes <= maxQueuedBytes / 2) this.#notifyCapacityWaiters();
    return slices;
  }

  #apply(slices: readonly BatchSlice[]): void {
    const { consumer, onApplied } = this.options;
    const entries = slices.length === 1 && slices[0] ? slices[0].entries : slices.flatMap((slice) => slice.entries);
    const results = consumer.apply(entries);
    const last = entries.at(-1)?.index ?? consumer.appliedIndex;
    if (results.length !== entries.length || consumer.appliedIndex !== last)
      throw new Error(
        `the consumer applied ${results.length} of ${entries.length} entries and is at index ` +
          `${consumer.appliedIndex} instead of ${last}`,
      );
    let offset = 0;
    for (const slice of slices) {
      onApplied(slice.batch, slice.from, results.slice(offset, offset + slice.entries.length));
      offset += slice.entries.length;
    }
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
