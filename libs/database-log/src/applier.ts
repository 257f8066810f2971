import type { CommittedEntry, LogConsumer } from '@config-guardian/raft-node';
import { Watermark } from '@config-guardian/raft-node';
import type { Batch } from './batch';

/** The limit on commands waiting to be applied. Fetching pauses above it and resumes at half of it. */
const maxQueuedBytes = 32 * 1024 ** 2;
/** The maximum number of entries per step, so that the event loop is never blocked for long. */
const maxEntriesPerStep = 256;
/** A command of at least this size starts a new step, and is prepared one event loop turn earlier. */
const largeCommandBytes = 512 * 1024;

interface Part {
  readonly batch: Batch;
  readonly from: number;
  readonly entries: readonly CommittedEntry[];
}

export interface ApplierOptions<Result> {
  readonly consumer: LogConsumer<Result>;
  /** `results` belong to the entries starting at index `from`. */
  onApplied(batch: Batch, from: number, results: readonly Result[]): void;
  fail(error: unknown): void;
}

/**
 * Passes committed entries to the consumer as fast as it can apply them. Each step runs in its own event loop turn, so
 * the state cannot change between a read barrier and the response.
 */
export class Applier<Result> {
  readonly applied: Watermark;
  #waiting: { readonly batch: Batch; readonly bytes: number; from: number }[] = [];
  #bytes = 0;
  #waitingForRoom: (() => void)[] = [];
  // oxlint-disable-next-line no-unused-private-class-members -- `??=` reads it to prevent concurrent runs.
  #running: Promise<void> | undefined;
  #isStopped = false;

  constructor(private readonly parts: ApplierOptions<Result>) {
    this.applied = new Watermark(parts.consumer.appliedIndex);
  }

  add(batch: Batch, from: number): void {
    const bytes = batch.commands?.reduce((sum, { byteLength }) => sum + byteLength, 0) ?? 0;
    this.#bytes += bytes;
    this.#waiting.push({ batch, bytes, from });
    this.#start();
  }

  /** Resolves when more commands may be added, which is immediately unless the queue is full. */
  async waitForRoom(): Promise<void> {
    if (this.#bytes > maxQueuedBytes && !this.#isStopped)
      await new Promise<void>((resolve) => this.#waitingForRoom.push(resolve));
  }

  /** Stops applying entries. Resolves when the current step has finished. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#waiting = [];
    this.#notifyRoom();
    // Do not wait for the consumer: it may be blocked on backpressure, which is released only after the log has
    // stopped.
    await nextTurn();
  }

  #notifyRoom(): void {
    for (const resolve of this.#waitingForRoom.splice(0)) resolve();
  }

  #start(): void {
    if (this.#waiting.length === 0 || this.#isStopped) return;
    this.#running ??= this.#run().finally(() => {
      this.#running = undefined;
      this.#start();
    });
  }

  async #run(): Promise<void> {
    try {
      while (this.#waiting.length > 0 && !this.#isStopped) {
        await nextTurn();
        await this.#prepare();
        await this.parts.consumer.ready();
        if (!this.#isStopped) this.#apply(this.#next());
      }
    } catch (error) {
      this.#isStopped = true;
      this.parts.fail(error);
    }
  }

  async #prepare(): Promise<void> {
    const [next] = this.#waiting;
    if (next === undefined || !isLarge(next.batch, next.from)) return;
    for (const entry of entriesOf(next.batch, next.from, next.from)) this.parts.consumer.prepare?.(entry);
    await nextTurn();
  }

  #next(): readonly Part[] {
    const parts: Part[] = [];
    for (let remaining = maxEntriesPerStep; remaining > 0 && this.#waiting[0];) {
      const [next] = this.#waiting;
      const { batch, from } = next;
      if (parts.length > 0 && isLarge(batch, from)) break;
      let upTo = from;
      while (upTo < Math.min(batch.last, from + remaining - 1) && !isLarge(batch, upTo + 1)) upTo += 1;
      parts.push({ batch, from, entries: entriesOf(batch, from, upTo) });
      remaining -= upTo - from + 1;
      next.from = upTo + 1;
      if (upTo < batch.last) break;
      this.#waiting.shift();
      this.#bytes -= next.bytes;
    }
    if (this.#bytes <= maxQueuedBytes / 2) this.#notifyRoom();
    return parts;
  }

  #apply(parts: readonly Part[]): void {
    const { consumer, onApplied } = this.parts;
    const entries = parts.length === 1 && parts[0] ? parts[0].entries : parts.flatMap((part) => part.entries);
    const results = consumer.apply(entries);
    const last = entries.at(-1)?.index ?? consumer.appliedIndex;
    if (results.length !== entries.length || consumer.appliedIndex !== last)
      throw new Error(
        `the consumer applied ${results.length} of ${entries.length} entries and is at index ` +
          `${consumer.appliedIndex} instead of ${last}`,
      );
    let at = 0;
    for (const part of parts) {
      onApplied(part.batch, part.from, results.slice(at, at + part.entries.length));
      at += part.entries.length;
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
