import { LogError } from '@config-guardian/raft-node';
import { parseBatch } from './batch';
import type { Batch } from './batch';
import { formatServer } from './connections';
import { LogBehind } from './feed';
import type { Feed } from './feed';
import type { DatabaseLogLimits, DatabaseLogTiming } from './options';
import type { Row } from './prepared-query';
import { randomId } from './random-id';
import type { Session } from './session';
import { confirm, confirmHead, fetchEntries, skip } from './statements';

interface Reader {
  readonly deadlineMs: number;
  readonly resolve: (index: number) => void;
  readonly reject: (error: LogError) => void;
}

export interface ReadConfirmerOptions {
  readonly feed: Feed;
  readonly clusterId: string;
  readonly exposedIndex: number;
  readonly timing: DatabaseLogTiming;
  readonly limits: Pick<DatabaseLogLimits, 'skippedIndexes'>;
  /** Resolves when the consumer has caught up enough to fetch more. */
  readonly waitForRoom: () => Promise<void>;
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
const headColumns = 6;

/**
 * Confirms the state for all waiting reads with one statement, which also returns new entries. A round serves only the
 * reads that arrived before it was sent.
 */
export class ReadConfirmer {
  #waiting: Reader[] = [];
  #isBusy = false;
  #startedAt = -Infinity;
  #rows = initialFetchRows;
  /** True if the last round returned no new entries. */
  #isIdle = false;
  #session: Session | undefined;
  #confirmedAt = -Infinity;

  constructor(private readonly parts: ReadConfirmerOptions) {}

  /** When the latest successful round was sent, from `performance.now()`. */
  get confirmedAt(): number {
    return this.#confirmedAt;
  }

  /** Resolves with an index that covers every write acknowledged before this call. */
  readIndex(deadlineMs: number): Promise<number> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ deadlineMs, resolve, reject });
      this.#start();
    });
  }

  use(session: Session): void {
    this.#session = session;
    this.#start();
  }

  /**
   * Called periodically. Rejects reads whose deadline has passed, and polls for new entries if no read has done so
   * recently.
   */
  tick(now: number): void {
    const expired = this.#waiting.filter(({ deadlineMs }) => deadlineMs <= now);
    if (expired.length > 0) {
      this.#waiting = this.#waiting.filter(({ deadlineMs }) => deadlineMs > now);
      const error = new LogError(
        'no-leader',
        `The database did not confirm the read in time${this.parts.describeProblem()}.`,
      );
      for (const { reject } of expired) reject(error);
    }
    if (now - this.#startedAt >= this.parts.timing.pollIntervalMs) this.#start(true);
  }

  end(error: LogError): void {
    this.#session = undefined;
    for (const { reject } of this.#waiting.splice(0)) reject(error);
  }

  #start(isPoll = false): void {
    const session = this.#session;
    if (this.#isBusy || session === undefined || session.lost || (this.#waiting.length === 0 && !isPoll)) return;
    this.#isBusy = true;
    void this.#round(session).finally(() => {
      this.#isBusy = false;
      this.#start();
    });
  }

  async #round(session: Session): Promise<void> {
    const startedAt = (this.#startedAt = performance.now());
    const readers = this.#waiting.splice(0);
    try {
      const index = await this.#confirm(session);
      this.#confirmedAt = startedAt;
      for (const { resolve } of readers) resolve(index);
    } catch (error) {
      // These reads still have time, so the next connection can serve them.
      this.#waiting.unshift(...readers);
      if (session.lost === undefined || error instanceof LogBehind) this.parts.fail(error);
    }
  }

  async #confirm(session: Session): Promise<number> {
    const { feed, limits, exposedIndex } = this.parts;
    for (;;) {
      const known = feed.tail;
      const rows = this.#isIdle
        ? await session.ask(confirmHead, [known.index, known.batch])
        : await session.ask(confirm, [known.index, known.batch, this.#rows]);
      const head = this.#headOf(rows[0], session);
      if (head.server !== formatServer(session.server) || head.index < exposedIndex) {
        await session.ask(skip, [limits.skippedIndexes, randomId(), formatServer(session.server), exposedIndex]);
        continue;
      }
      const hasDiverged = head.index === known.index && known.batch !== null && known.batch !== head.batch;
      if (head.index < known.index || hasDiverged)
        throw new LogBehind(`the log has lost entries that this replica applied, up to index ${known.index}`);
      this.#isIdle = head.index === known.index;
      feed.learn(head);
      this.#receiveRows(
        rows
          .filter((row) => row.length > headColumns && row[headColumns] !== null)
          .map((row) => row.slice(headColumns)),
      );
      while (feed.tail.index < head.index) await this.fetch(session, head.index);
      return head.index;
    }
  }

  /** Fetches one response's worth of committed entries, up to this index. */
  async fetch(session: Session, upTo: number): Promise<void> {
    const { feed, waitForRoom } = this.parts;
    await waitForRoom();
    const from = feed.tail.index;
    // Another round or proposal may have fetched them in the meantime. The empty response would then look like a
    // trimmed log.
    if (from >= upTo) return;
    const rows = await session.ask(fetchEntries, [from, upTo, this.#rows]);
    if (rows.length === 0 && feed.tail.index === from)
      throw new LogBehind(`the log no longer contains the entries after index ${from}`);
    this.#receiveRows(rows);
  }

  #receiveRows(rows: readonly Row[]): void {
    const batches: readonly Batch[] = rows.map(parseBatch);
    const bytes = rows.reduce((sum, row) => sum + (row[6]?.length ?? 0) / 2, 0);
    const fitting = Math.floor((targetResponseBytes * rows.length) / Math.max(1, bytes));
    if (rows.length > 0) this.#rows = Math.max(1, Math.min(fitting, 2 * this.#rows, maxFetchRows));
    this.parts.feed.addFetched(batches);
  }

  #headOf(row: Row | undefined, session: Session) {
    const [index, batch, server, clusterId, pid] = row ?? [];
    if (clusterId !== this.parts.clusterId)
      throw new LogBehind(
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
