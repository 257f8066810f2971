import { LogError, type ProposalResult } from '@config-guardian/raft-node';
import { type Batch, packCommands } from './batch';
import { formatServer } from './connections';
import { type Feed, StateReloadRequired } from './feed';
import type { DatabaseLogLimits } from './options';
import type { Throttle } from './throttle';
import type { Row } from './prepared-query';
import { randomBatchId } from './random-batch-id';
import type { Session } from './session';
import { appendBatch, skipIndexes } from './statements';

interface Proposal<Result> {
  readonly data: Uint8Array;
  readonly deadlineMs: number;
  readonly resolve: (proposed: ProposalResult<Result>) => void;
  readonly reject: (error: LogError) => void;
  /** True if the proposal was sent and the database did not reject it, so it may be in the log. */
  mayBeLogged: boolean;
  isSettled: boolean;
}

export interface ProposerOptions {
  readonly feed: Feed;
  readonly clusterId: string;
  readonly limits: DatabaseLogLimits;
  readonly throttle: Throttle;
  /** Fetches the entries that other replicas appended before one of this replica's batches. */
  readonly fetch: (session: Session, upTo: number) => Promise<void>;
  readonly onAppend: (error?: unknown) => void;
  readonly describeProblem: () => string;
  readonly fail: (error: unknown) => void;
}

/**
 * Appends this replica's proposals, batching all waiting ones into one statement. If a response is lost, the batch may
 * still be in the log. Its proposals are sent again, and whichever attempt is applied first provides the result. The
 * consumer deduplicates commands by ID.
 */
export class Proposer<Result> {
  #queue: Proposal<Result>[] = [];
  /** The proposals of each sent batch, by batch ID. */
  readonly #sentBatches = new Map<number, readonly Proposal<Result>[]>();
  readonly #pending = new Set<Proposal<Result>>();
  #pendingBytes = 0;
  #isSending = false;
  #lastSendEndedAt = -Infinity;
  #timer: NodeJS.Timeout | undefined;
  #session: Session | undefined;

  constructor(private readonly options: ProposerOptions) {}

  get size(): number {
    return this.#pending.size;
  }

  propose(data: Uint8Array, deadlineMs: number): Promise<ProposalResult<Result>> {
    const error = this.#checkLimits(data.byteLength);
    if (error !== undefined) return Promise.reject(error);
    return new Promise((resolve, reject) => {
      const proposal = { data, deadlineMs, resolve, reject, mayBeLogged: false, isSettled: false };
      this.#pending.add(proposal);
      this.#pendingBytes += data.byteLength;
      this.#queue.push(proposal);
      this.#start();
    });
  }

  setSession(session: Session): void {
    this.#session = session;
    // Skip indexes first: if the primary has changed, the database rejects every append until that is done.
    this.#skipIndexesAfterFailover(session).catch(() => undefined);
    this.#start();
  }

  /** Resolves the proposals whose entries were applied. `results` starts with the entry at index `from`. */
  settle({ id, first, term }: Batch, from: number, results: readonly Result[]): void {
    const proposals = this.#sentBatches.get(id);
    if (proposals === undefined) return;
    for (const [offset, result] of results.entries()) {
      const proposal = proposals[from - first + offset];
      if (proposal && this.#markSettled(proposal)) proposal.resolve({ index: from + offset, term, result });
    }
    if (from - first + results.length === proposals.length) this.#sentBatches.delete(id);
  }

  tick(now: number): void {
    for (const proposal of this.#pending) {
      if (proposal.deadlineMs > now) continue;
      this.#markSettled(proposal);
      proposal.reject(this.#timeoutError(proposal));
    }
    for (const [id, proposals] of this.#sentBatches)
      if (proposals.every(({ isSettled }) => isSettled)) this.#sentBatches.delete(id);
  }

  end(error: LogError): void {
    clearTimeout(this.#timer);
    this.#session = undefined;
    this.#queue = [];
    for (const proposal of this.#pending) {
      this.#markSettled(proposal);
      proposal.reject(proposal.mayBeLogged ? new LogError('outcome-unknown', error.message) : error);
    }
    this.#sentBatches.clear();
  }

  #checkLimits(bytes: number): LogError | undefined {
    const { maxEntryBytes, maxPending, maxPendingBytes } = this.options.limits;
    if (bytes > maxEntryBytes)
      return new LogError('too-large', `A proposal of ${bytes} bytes exceeds the limit of ${maxEntryBytes}.`);
    if (this.size >= maxPending || (this.size > 0 && this.#pendingBytes + bytes > maxPendingBytes))
      return new LogError('overloaded', `${this.size} proposals are already pending. Try again later.`);
    return undefined;
  }

  #timeoutError({ mayBeLogged }: Proposal<Result>): LogError {
    if (mayBeLogged)
      return new LogError('outcome-unknown', 'The proposal was not confirmed as committed before the deadline.');
    return new LogError(
      'no-leader',
      `The database did not accept the proposal in time${this.options.describeProblem()}.`,
    );
  }

  /** Marks the proposal as settled. Returns false if it already was. */
  #markSettled(proposal: Proposal<Result>): boolean {
    if (proposal.isSettled) return false;
    proposal.isSettled = true;
    this.#pending.delete(proposal);
    this.#pendingBytes -= proposal.data.byteLength;
    return true;
  }

  #start(): void {
    const session = this.#session;
    if (this.#isSending || session === undefined || session.closeReason || this.#queue.length === 0) return;
    const pauseMs = this.#lastSendEndedAt + this.options.throttle.pauseMs - performance.now();
    if (pauseMs > 0) {
      this.#timer ??= setTimeout(() => {
        this.#timer = undefined;
        this.#start();
      }, pauseMs);
      return;
    }
    const proposals = this.#takeNextBatch();
    if (proposals.length === 0) return;
    this.#isSending = true;
    void this.#send(session, proposals).finally(() => {
      this.#lastSendEndedAt = performance.now();
      this.#isSending = false;
      this.#start();
    });
  }

  #takeNextBatch(): readonly Proposal<Result>[] {
    const { maxBatchEntries, maxBatchBytes } = this.options.limits;
    this.#queue = this.#queue.filter(({ isSettled }) => !isSettled);
    let bytes = 0;
    let count = 0;
    for (const { data } of this.#queue) {
      bytes += data.byteLength;
      if (count >= maxBatchEntries || (count > 0 && bytes > maxBatchBytes)) break;
      count += 1;
    }
    return this.#queue.splice(0, count);
  }

  async #send(session: Session, proposals: readonly Proposal<Result>[]): Promise<void> {
    const { feed, clusterId } = this.options;
    const id = randomBatchId();
    const server = formatServer(session.server);
    const commands = proposals.map(({ data }) => data);
    this.#sentBatches.set(id, proposals);
    const previousMayBeLogged = proposals.map(({ mayBeLogged }) => mayBeLogged);
    for (const proposal of proposals) proposal.mayBeLogged = true;
    try {
      const [row] = await session.query(appendBatch, [commands.length, id, packCommands(commands), server, clusterId]);
      // No row means that nothing was appended, normally because the primary has changed. Undo the attempt and retry.
      if (row === undefined) {
        this.#sentBatches.delete(id);
        for (const [position, proposal] of proposals.entries())
          proposal.mayBeLogged = previousMayBeLogged[position] ?? true;
        this.#queue.unshift(...proposals);
        await this.#skipIndexesAfterFailover(session);
        return;
      }
      this.options.onAppend();
      const batch = toBatch(row, id, commands);
      feed.addAppended(batch);
      if (feed.tail.index < batch.last) void this.#fillGap(session, batch.first - 1);
    } catch (error) {
      this.options.onAppend(error);
      // The batch may be in the log, so it stays in `#sentBatches` while its proposals are sent again.
      this.#queue.unshift(...proposals);
    }
  }

  /** Does nothing unless the primary has changed. The exposed index is 0 here, because `ReadConfirmer` checks it. */
  async #skipIndexesAfterFailover(session: Session): Promise<void> {
    const id = randomBatchId();
    const [row] = await session.query(skipIndexes, [
      this.options.limits.skippedIndexes,
      id,
      formatServer(session.server),
      0,
    ]);
    if (row !== undefined) this.options.feed.addAppended(toBatch(row, id, null));
  }

  /**
   * Fetches the entries that other replicas appended before this replica's latest batch. Uses the connection that just
   * appended that batch, so the fetch runs before the next append.
   */
  async #fillGap(session: Session, upTo: number): Promise<void> {
    try {
      while (this.options.feed.tail.index < upTo) await this.options.fetch(session, upTo);
    } catch (error) {
      if (session.closeReason === undefined || error instanceof StateReloadRequired) this.options.fail(error);
    }
  }
}

/** `row` is the result of the `append` or `skip` statement. */
function toBatch(row: Row, id: number, commands: Batch['commands']): Batch {
  const [last, first, previous, term, at] = row.map(Number) as [number, number, number, number, number];
  return { first, last, id, previous, term, at, commands };
}
