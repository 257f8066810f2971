import { IndexWaiters } from '@config-guardian/raft-node';
import type { DataSource } from 'typeorm';
import { DatabaseSession } from '../../database/database-session';
import { errorText, isDiskFull } from '../../database/transient-error';
import { ForeignWriteError, writeBatch, forceDurable } from './batch';
import { PendingRows } from './pending';
import { readAppliedIndex } from './meta';
import { persisterDefaults, type PersisterOptions, type PersisterStatus } from './options';
import { PersisterQueue } from './queue';
import { PersisterRetries } from './retries';
import { StallTimer } from './stall-timer';
import { Alarm, ConditionVariable, orTimeout } from './waiters';
import type { AppliedEntry, StatePosition } from '../state-machine';
import type { RowChange } from '../state/transaction';
import type { TableDefinition } from '../state/table-definition';

const stoppedError = (): Error => new Error('the persister has stopped');
type RequiredOptions = 'windowLength' | 'onFatal' | 'onDurable' | 'log';

/**
 * Writes the state machine's changes to this node's PostgreSQL database: in order, in batches, and exactly once.
 * Commits are asynchronous, so a PostgreSQL crash loses the most recent ones. Rows therefore stay in memory until a
 * synchronous commit covers them, and every new connection first reads the database's applied index and resumes from
 * there. Even a commit whose acknowledgement was lost is not written twice, because each transaction advances the
 * applied index only from the value that this node expects.
 *
 * An entry is "sent" or "flushed" once any commit has made it visible, and "durable" once a synchronous commit covers it.
 */
export class Persister {
  readonly #options: PersisterOptions;
  readonly #rows: PendingRows;
  readonly #queue = new PersisterQueue();
  readonly #flushWaiters = new IndexWaiters();
  /** Wakes the write loop while it has nothing to do. */
  readonly #workAlarm: Alarm;
  /** Cuts short the wait for a batch to accumulate. */
  readonly #batchAlarm: Alarm;
  readonly #spaceFreed = new ConditionVariable();
  readonly #stallTimer: StallTimer;
  #session: DatabaseSession | undefined;
  /**
   * True once the session has read the database's position. Other connections then see everything up to `sentIndex`.
   */
  #hasResumed = false;
  #writeLoop: Promise<void> | undefined;
  #durableIndex = 0;
  /** The previous process's asynchronous commits could still be lost, so the first commit is synchronous. */
  #lastSyncMs = -Infinity;
  /** When the current batch of unsent rows started to accumulate. */
  #batchStartedAtMs = -Infinity;
  #lastProgressAtMs = -Infinity;
  #isSyncRequested = false;
  readonly #retries: PersisterRetries;
  #batchRowLimit: number;
  #lastError: string | null = null;
  #isDiskFull = false;
  /** Set when `stop` is called. The write loop then writes the remaining rows. */
  #isStopping = false;
  /** Set when `stop` has finished waiting. The write loop then ends, even with rows left. */
  #isAborted = false;
  #failure: Error | undefined;

  constructor(
    private readonly dataSource: DataSource,
    tables: readonly TableDefinition<object, string>[],
    options: Pick<PersisterOptions, RequiredOptions> & Partial<PersisterOptions>,
  ) {
    this.#options = { ...persisterDefaults, ...options };
    this.#workAlarm = new Alarm(this.#options.clock);
    this.#batchAlarm = new Alarm(this.#options.clock);
    this.#stallTimer = new StallTimer(this.#options.clock);
    this.#rows = new PendingRows(dataSource, tables);
    this.#retries = new PersisterRetries(this.#options);
    this.#batchRowLimit = this.#options.maxBatchRows;
  }

  /** Starts writing from the position at which the state was restored from this database. */
  start(position: StatePosition): void {
    this.#queue.startAt(position.index);
    this.#writeLoop = this.#run();
  }

  /**
   * Queues the changes of the next entries. `position` is the state's position after the last entry. Throws without
   * queuing anything if a row can never be stored, in which case the node must halt.
   */
  enqueue(applied: readonly AppliedEntry[], position: StatePosition, membership: string): void {
    if (applied.length === 0) return;
    const nextIndex = this.#queue.lastIndex + 1;
    if (applied[0]?.index !== nextIndex || position.index !== nextIndex + applied.length - 1) {
      throw new Error(
        `the persister received indexes ${applied[0]?.index} to ${position.index} instead of ${nextIndex} onward`,
      );
    }
    if (this.#queue.unsentEntries === 0) this.#batchStartedAtMs = this.#options.clock.monotonic();
    this.#queue.push({ position, membership, entries: applied.length, ...this.#rows.of(applied) });
    this.#stallTimer.begin();
    this.#workAlarm.ring();
  }

  /**
   * Returns the reason why the database could not store a command's changes, or undefined. Such a command must not be
   * proposed.
   */
  findUnstorable(changes: readonly RowChange[]): string | undefined {
    return this.#rows.findUnstorable(changes);
  }

  /** Resolves immediately if the queue has room, or otherwise once enough of it has been written. */
  ready(): Promise<void> {
    if (this.#failure) return Promise.reject(this.#failure);
    if (!this.#isFull()) return Promise.resolve();
    this.#isSyncRequested = true;
    this.#workAlarm.ring();
    this.#batchAlarm.ring();
    return this.#spaceFreed.wait();
  }

  /**
   * True if the database is stalled and the queue is half full. Further proposals could then block on the database, and
   * so could the reads behind them. The other half is reserved for entries that are already in the log.
   */
  get isBlocked(): boolean {
    return this.#isFull(0.5) && this.#stallTimer.ms > this.#options.blockedAfterMs;
  }

  /** How long the database has been unavailable or has accepted none of the queued rows. */
  get stalledMs(): number {
    // One command can take seconds to write, which is no stall. Progress in a batch that keeps failing does not count.
    if (this.#lastError !== null) return this.#stallTimer.ms;
    return Math.min(this.#stallTimer.ms, this.#options.clock.monotonic() - this.#lastProgressAtMs);
  }

  /**
   * Resolves when the changes up to `index` are visible to every other connection, or rejects with the signal's reason.
   * While disconnected, it is unknown what survived a crash, so all callers wait for the next connection.
   */
  waitForFlush(index: number, signal?: AbortSignal): Promise<void> {
    if (this.#failure) return Promise.reject(this.#failure);
    if (this.#isAborted) return Promise.reject(stoppedError());
    if (this.#isConnected && index <= this.#queue.sentIndex) return Promise.resolve();
    this.#batchAlarm.ring();
    return this.#flushWaiters.wait(index, signal);
  }

  /** Requests a synchronous commit now, rather than at the end of the interval. */
  sync(): void {
    this.#isSyncRequested = true;
    this.#workAlarm.ring();
    this.#batchAlarm.ring();
  }

  status(): PersisterStatus {
    return {
      flushedIndex: this.#queue.sentIndex,
      durableIndex: this.#durableIndex,
      pendingEntries: this.#queue.entries,
      pendingRows: this.#queue.rows,
      pendingBytes: this.#queue.bytes,
      connected: this.#isConnected,
      lastError: this.#lastError,
      isDiskFull: this.#isDiskFull,
    };
  }

  /**
   * Writes the remaining rows and commits synchronously. Gives up after a timeout, which is safe because the log also
   * contains the changes.
   */
  async stop(): Promise<void> {
    this.#isStopping = true;
    this.#workAlarm.ring();
    this.#batchAlarm.ring();
    this.#retries.skipPause();
    await orTimeout(this.#writeLoop, this.#options.stopTimeoutMs, this.#options.clock);
    this.#isAborted = true;
    this.#session?.close();
    this.#workAlarm.ring();
    this.#retries.skipPause();
    const { lastIndex } = this.#queue;
    if (!this.#failure && this.#durableIndex < lastIndex) {
      this.#options.log.warn(
        `stopped with the database durable up to index ${this.#durableIndex} of ${lastIndex}; the rest is in the log`,
      );
    }
    this.#flushWaiters.fail(stoppedError());
    this.#spaceFreed.notifyAll();
  }

  async #run(): Promise<void> {
    while (!this.#isAborted && !this.#failure) {
      try {
        const session = await this.#connect();
        if (await this.#writeUntilStopped(session)) return;
      } catch (error) {
        await this.#recover(error);
      }
    }
    this.#session?.close();
  }

  /** Resolves with true once the persister is stopping and everything has been written. */
  async #writeUntilStopped(session: DatabaseSession): Promise<boolean> {
    while (!this.#isAborted) {
      if (session.connectionError) throw session.connectionError;
      await this.#waitForBatch();
      const msUntilSync = this.#msUntilSync();
      const groups = this.#queue.next(this.#batchRowLimit, this.#options.maxBatchBytes);
      const from = this.#queue.sentIndex;
      if (groups.length > 0) {
        const durable = msUntilSync === 0;
        const startedAt = performance.now();
        const onProgress = (): void => void (this.#lastProgressAtMs = this.#options.clock.monotonic());
        await writeBatch(session, groups, from, { durable, windowLength: this.#options.windowLength, onProgress });
        this.#queue.markSent(groups);
        this.#onCommit(durable);
        this.#options.onBatch({ from, to: this.#queue.sentIndex, startedAt, durable });
      } else if (msUntilSync === 0) {
        await forceDurable(session, from);
        this.#onCommit(true);
      } else if (this.#isStopping) {
        return true;
      } else {
        await this.#workAlarm.sleep(msUntilSync);
      }
    }
    return false;
  }

  /** Waits for a batch to accumulate, because round trips cost more than rows. */
  async #waitForBatch(): Promise<void> {
    const { batchDelayMs, batchTargetEntries, clock } = this.#options;
    const unsent = this.#queue.unsentEntries;
    const pauseMs = this.#batchStartedAtMs + batchDelayMs - clock.monotonic();
    const isUrgent = this.#flushWaiters.size > 0 || this.#isSyncRequested || this.#isStopping;
    if (pauseMs <= 0 || isUrgent) return;
    if (unsent > 0 && unsent < batchTargetEntries) await this.#batchAlarm.sleep(pauseMs);
  }

  /** Opens a session, and resumes the queue from the database's applied index. Throws if that is impossible. */
  async #connect(): Promise<DatabaseSession> {
    const session = await DatabaseSession.open(this.dataSource, 'config-guardian persister', () =>
      this.#workAlarm.ring(),
    );
    this.#session = session;
    await this.#options.checkSession?.(session);
    const index = await readAppliedIndex(session);
    if (index === undefined || index > this.#queue.lastIndex) throw new ForeignWriteError(this.#queue.sentIndex);
    if (index < this.#queue.baseIndex) {
      throw new Error(
        `the database has rolled back to index ${index}, below ${this.#queue.baseIndex}, the oldest index that this ` +
          'node can rewrite from memory: the state must be loaded again, which a Raft node does on restart',
      );
    }
    const previousIndex = this.#queue.sentIndex;
    if (!this.#queue.resumeAfter(index)) throw new ForeignWriteError(previousIndex);
    if (index < previousIndex)
      this.#options.log.warn(`the database lost entries ${index + 1} to ${previousIndex}; writing them again`);
    this.#hasResumed = true;
    if (this.#queue.entries === 0) this.#stallTimer.end(false);
    this.#flushWaiters.resolveUpTo(index);
    return session;
  }

  #onCommit(durable: boolean): void {
    this.#retries.reset();
    this.#lastError = null;
    this.#isDiskFull = false;
    this.#batchRowLimit = Math.min(this.#options.maxBatchRows, this.#batchRowLimit * 2);
    const index = this.#queue.sentIndex;
    const now = this.#options.clock.monotonic();
    this.#batchStartedAtMs = now;
    if (durable) {
      this.#queue.dropSent();
      this.#durableIndex = index;
      this.#lastSyncMs = now;
      this.#isSyncRequested = false;
      this.#options.onDurable(index);
    }
    this.#stallTimer.end(this.#queue.entries > 0);
    this.#flushWaiters.resolveUpTo(index);
    if (this.#isFull()) this.#isSyncRequested = true;
    else this.#spaceFreed.notifyAll();
  }

  /** Returns the milliseconds until a synchronous commit is due, or undefined if everything is already durable. */
  #msUntilSync(): number | undefined {
    if (this.#queue.unsentEntries === 0 && this.#durableIndex === this.#queue.sentIndex) return undefined;
    if (this.#isSyncRequested || this.#isStopping) return 0;
    return Math.max(0, this.#lastSyncMs + this.#options.syncIntervalMs - this.#options.clock.monotonic());
  }

  get #isConnected(): boolean {
    return this.#hasResumed && this.#session?.connectionError === undefined;
  }

  #isFull(fraction = 1): boolean {
    const { maxPendingRows, maxPendingBytes } = this.#options;
    return this.#queue.rows >= fraction * maxPendingRows || this.#queue.bytes >= fraction * maxPendingBytes;
  }

  async #recover(error: unknown): Promise<void> {
    this.#hasResumed = false;
    this.#stallTimer.begin();
    this.#session?.close();
    this.#session = undefined;
    if (this.#isAborted) return;
    const fatalError = this.#retries.recordFailure(error);
    if (fatalError) return this.#fail(fatalError);
    const text = errorText(error);
    if (this.#lastError !== text)
      this.#options.log.warn(`database is unavailable, buffering applied changes in memory: ${text}`);
    this.#lastError = text;
    // If PostgreSQL shuts down for lack of space, the following errors no longer name the cause.
    this.#isDiskFull ||= isDiskFull(error);
    // After a timeout, a smaller batch may succeed.
    this.#batchRowLimit = Math.max(1, Math.floor(this.#batchRowLimit / 2));
    await this.#retries.pause();
  }

  #fail(error: Error): void {
    this.#failure = error;
    this.#lastError = errorText(error);
    this.#options.log.error(`this node has stopped writing to its database: ${this.#lastError}`);
    this.#flushWaiters.fail(error);
    this.#spaceFreed.notifyAll();
    this.#options.onFatal(error);
  }
}
