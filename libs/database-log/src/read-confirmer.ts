import { LogError } from '@config-guardian/raft-node';
import { type Batch, parseBatch } from './batch';
import { formatServer } from './connections';
import { type Feed, StateReloadRequired } from './feed';
import type { DatabaseLogLimits, DatabaseLogTiming } from './options';
import type { Row } from './prepared-query';
import { randomBatchId } from './random-batch-id';
import type { Session } from './session';
import { confirm, confirmHead, fetchEntries, skipIndexes } from './statements';

interface PendingRead {
  readonly deadlineMs: number;
  readonly resolve: (index: number) => void;
  readonly reject: (error: LogError) => void;
}

export interface ReadConfirmerOptions {
  readonly feed: Feed;
  readonly clusterId: string;
  /** The highest index that clients have seen from this process. The log must never issue it again. */
  readonly exposedIndex: number;
  readonly timing: DatabaseLogTiming;
  readonly limits: Pick<DatabaseLogLimits, 'skippedIndexes'>;
  /** Resolves when the consumer has caught up enough to fetch more. */
  readonly waitForCapacity: () => Promise<void>;
  /** Describes the current connection problem, for error messages. */
  readonly describeProblem: () => string;
  readonly fail: (error: unknown) => void;
}

/**
 * The target size of one response: large enough to be worth a round trip, but small enough for memory and the event
 * loop.
 */
const targetResponseBytes = 4 * 1024 ** 2;
const [initialFetchRows, maxFetchRows] = [16, 256];
/** The columns of a `confirm` row before those of its batch: five of the head, and one for `relaxedCommit`. */
const headColumnCount = 6;

/**
 * Implements read barriers. Each round sends one statement that confirms the end of the log for all waiting reads and
 * also returns any new entries. A round serves only the reads that arrived before it was sent.
 *
 * The head is the end of the log in the database. The tail (`feed.tail`) is the last entry that this replica has
 * received. A head that is behind the tail means that the log has lost entries, and the state must be reloaded.
 */
export class ReadConfirmer {
  #pendingReads: PendingRead[] = [];
  #isRoundRunning = false;
  #lastRoundStartedAt = -Infinity;
  #fetchRowLimit = initialFetchRows;
  /** True if the last round returned no new entries. */
  #isIdle = false;
  #session: Session | undefined;

  constructor(private readonly options: ReadConfirmerOptions) {}

  /** Resolves with an index that covers every write acknowledged before this call. */
  readIndex(deadlineMs: number): Promise<number> {
    return new Promise((resolve, reject) => {
      this.#pendingReads.push({ deadlineMs, resolve, reject });
      this.#start();
    });
  }

  setSession(session: Session): void {
    this.#session = session;
    this.#start();
  }

  /**
   * Called periodically. Rejects reads whose deadline has passed, and polls for new entries if no read has done so
   * recently.
   */
  tick(now: number): void {
    const expired = this.#pendingReads.filter(({ deadlineMs }) => deadlineMs <= now);
    if (expired.length > 0) {
      this.#pendingReads = this.#pendingReads.filter(({ deadlineMs }) => deadlineMs > now);
      const error = new LogError(
        'no-leader',
        `The database did not confirm the read in time${this.options.describeProblem()}.`,
      );
      for (const { reject } of expired) reject(error);
    }
    if (now - this.#lastRoundStartedAt >= this.options.timing.pollIntervalMs) this.#start(true);
  }

  end(error: LogError): void {
    this.#session = undefined;
    for (const { reject } of this.#pendingReads.splice(0)) reject(error);
  }

  #start(isPoll = false): void {
    const session = this.#session;
    if (
      this.#isRoundRunning ||
      session === undefined ||
      session.closeReason ||
      (this.#pendingReads.length === 0 && !isPoll)
    )
      return;
    this.#isRoundRunning = true;
    void this.#runRound(session).finally(() => {
      this.#isRoundRunning = false;
      this.#start();
    });
  }

  async #runRound(session: Session): Promise<void> {
    this.#lastRoundStartedAt = performance.now();
    const reads = this.#pendingReads.splice(0);
    try {
      const index = await this.#confirm(session);
      for (const { resolve } of reads) resolve(index);
    } catch (error) {
      // The connection failed. Requeue the reads, so that the next connection can serve them before their deadlines.
      this.#pendingReads.unshift(...reads);
      if (session.closeReason === undefined || error instanceof StateReloadRequired) this.options.fail(error);
    }
  }

  /** Resolves with the index of the head, once the feed has received all entries up to it. */
  async #confirm(session: Session): Promise<number> {
    const { feed, limits, exposedIndex } = this.options;
    for (;;) {
      const tail = feed.tail;
      const rows = this.#isIdle
        ? await session.query(confirmHead, [tail.index, tail.batch])
        : await session.query(confirm, [tail.index, tail.batch, this.#fetchRowLimit]);
      const head = this.#parseHead(rows[0], session);
      // After a failover, or if the log ends before an index that clients have seen, skip indexes and confirm again.
      if (head.server !== formatServer(session.server) || head.index < exposedIndex) {
        await session.query(skipIndexes, [
          limits.skippedIndexes,
          randomBatchId(),
          formatServer(session.server),
          exposedIndex,
        ]);
        continue;
      }
      const hasDiverged = head.index === tail.index && tail.batch !== null && tail.batch !== head.batch;
      if (head.index < tail.index || hasDiverged)
        throw new StateReloadRequired(`the log has lost entries that this replica applied, up to index ${tail.index}`);
      this.#isIdle = head.index === tail.index;
      feed.identifyTailBatch(head);
      // Each row repeats the head, followed by one batch. Without new entries, the batch is null or absent.
      this.#receiveRows(
        rows
          .filter((row) => row.length > headColumnCount && row[headColumnCount] !== null)
          .map((row) => row.slice(headColumnCount)),
      );
      while (feed.tail.index < head.index) await this.fetch(session, head.index);
      return head.index;
    }
  }

  /** Fetches one response's worth of committed entries, up to this index. */
  async fetch(session: Session, upTo: number): Promise<void> {
    const { feed, waitForCapacity } = this.options;
    await waitForCapacity();
    const from = feed.tail.index;
    // Another round or the proposer may have fetched the entries in the meantime. An empty response would then be
    // mistaken for a trimmed log.
    if (from >= upTo) return;
    const rows = await session.query(fetchEntries, [from, upTo, this.#fetchRowLimit]);
    if (rows.length === 0 && feed.tail.index === from)
      throw new StateReloadRequired(`the log no longer contains the entries after index ${from}`);
    this.#receiveRows(rows);
  }

  /** Passes the batches to the feed, and adapts the row limit so that a response has about `targetResponseBytes`. */
  #receiveRows(rows: readonly Row[]): void {
    const batches: readonly Batch[] = rows.map(parseBatch);
    // Column 6 is `data`, with two hexadecimal digits per byte.
    const bytes = rows.reduce((sum, row) => sum + (row[6]?.length ?? 0) / 2, 0);
    const rowsPerResponse = Math.floor((targetResponseBytes * rows.length) / Math.max(1, bytes));
    if (rows.length > 0)
      this.#fetchRowLimit = Math.max(1, Math.min(rowsPerResponse, 2 * this.#fetchRowLimit, maxFetchRows));
    this.options.feed.addFetched(batches);
  }

  #parseHead(row: Row | undefined, session: Session) {
    const [index, batch, server, clusterId, pid] = row ?? [];
    if (clusterId !== this.options.clusterId)
      throw new StateReloadRequired(
        row === undefined ? 'the log is missing from the database' : 'the database now belongs to another cluster',
      );
    if (Number(pid) !== session.pid)
      throw new Error(
        'DATABASE_URL points to a pooler that switches sessions between transactions. A shared-database log ' +
          'needs a direct connection to PostgreSQL, or a pooler in session mode.',
      );
    return { index: Number(index), batch: Number(batch), server };
  }
}
