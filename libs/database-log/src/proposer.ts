import type { Proposed } from '@config-guardian/raft-node';
import { LogError } from '@config-guardian/raft-node';
import { packCommands } from './batch';
import type { Batch } from './batch';
import { formatServer } from './connections';
import { LogBehind } from './feed';
import type { Feed } from './feed';
import type { DatabaseLogLimits } from './options';
import type { Throttle } from './throttle';
import type { Row } from './prepared-query';
import { randomId } from './random-id';
import type { Session } from './session';
import { append, skip } from './statements';

interface Proposal<Result> {
  readonly data: Uint8Array;
  readonly deadlineMs: number;
  readonly resolve: (proposed: Proposed<Result>) => void;
  readonly reject: (error: LogError) => void;
  /** True if an attempt was sent and not rejected, so the proposal may be in the log. */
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
  readonly describeProblem: () => string;
  readonly fail: (error: unknown) => void;
}

/**
 * Appends this replica's proposals, batching all waiting ones into one statement. If a response is lost, the batch may
 * still be in the log. Its proposals are sent again, and whichever attempt is applied first provides the result. The
 * consumer deduplicates commands by ID.
 */
export class Proposer<Result> {
  #waiting: Proposal<Result>[] = [];
  /** The proposals of each sent batch, by batch ID. */
  readonly #sent = new Map<number, readonly Proposal<Result>[]>();
  readonly #pending = new Set<Proposal<Result>>();
  #bytes = 0;
  #isBusy = false;
  #endedAt = -Infinity;
  #timer: NodeJS.Timeout | undefined;
  #session: Session | undefined;

  constructor(private readonly parts: ProposerOptions) {}

  get size(): number {
    return this.#pending.size;
  }

  propose(data: Uint8Array, deadlineMs: number): Promise<Proposed<Result>> {
    const error = this.#checkLimits(data.byteLength);
    if (error !== undefined) return Promise.reject(error);
    return new Promise((resolve, reject) => {
      const proposal = { data, deadlineMs, resolve, reject, mayBeLogged: false, isSettled: false };
      this.#pending.add(proposal);
      this.#bytes += data.byteLength;
      this.#waiting.push(proposal);
      this.#start();
    });
  }

  use(session: Session): void {
    this.#session = session;
    // This must precede the first batch, which would be rejected if the primary has changed.
    this.#skip(session).catch(() => undefined);
    this.#start();
  }

  /** Resolves the proposals whose entries were applied. `results` starts with the entry at index `from`. */
  settle({ id, first, term }: Batch, from: number, results: readonly Result[]): void {
    const proposals = this.#sent.get(id);
    if (proposals === undefined) return;
    for (const [at, result] of results.entries()) {
      const proposal = proposals[from - first + at];
      if (proposal && this.#markSettled(proposal)) proposal.resolve({ index: from + at, term, result });
    }
    if (from - first + results.length === proposals.length) this.#sent.delete(id);
  }

  tick(now: number): void {
    for (const proposal of this.#pending) {
      if (proposal.deadlineMs > now) continue;
      this.#markSettled(proposal);
      proposal.reject(this.#timeoutError(proposal));
    }
    for (const [id, proposals] of this.#sent) if (proposals.every(({ isSettled }) => isSettled)) this.#sent.delete(id);
  }

  end(error: LogError): void {
    clearTimeout(this.#timer);
    this.#session = undefined;
    this.#waiting = [];
    for (const proposal of this.#pending) {
      this.#markSettled(proposal);
      proposal.reject(proposal.mayBeLogged ? new LogError('outcome-unknown', error.message) : error);
    }
    this.#sent.clear();
  }

  #checkLimits(bytes: number): LogError | undefined {
    const { maxEntryBytes, maxPending, maxPendingBytes } = this.parts.limits;
    if (bytes > maxEntryBytes)
      return new LogError('too-large', `A proposal of ${bytes} bytes exceeds the limit of ${maxEntryBytes}.`);
    if (this.size >= maxPending || (this.size > 0 && this.#bytes + bytes > maxPendingBytes))
      return new LogError('overloaded', `${this.size} proposals are already pending. Try again later.`);
    return undefined;
  }

  #timeoutError({ mayBeLogged }: Proposal<Result>): LogError {
    if (mayBeLogged)
      return new LogError('outcome-unknown', 'The proposal was not confirmed as committed before the deadline.');
    return new LogError(
      'no-leader',
      `The database did not accept the proposal in time${this.parts.describeProblem()}.`,
    );
  }

  /** Marks the proposal as settled. Returns false if it already was. */
  #markSettled(proposal: Proposal<Result>): boolean {
    if (proposal.isSettled) return false;
    proposal.isSettled = true;
    this.#pending.delete(proposal);
    this.#bytes -= proposal.data.byteLength;
    return true;
  }

  #start(): void {
    const session = this.#session;
    if (this.#isBusy || session === undefined || session.lost || this.#waiting.length === 0) return;
    const pauseMs = this.#endedAt + this.parts.throttle.ms - performance.now();
    if (pauseMs > 0) {
      this.#timer ??= setTimeout(() => {
        this.#timer = undefined;
        this.#start();
      }, pauseMs);
      return;
    }
    const proposals = this.#next();
    if (proposals.length === 0) return;
    this.#isBusy = true;
    void this.#send(session, proposals).finally(() => {
      this.#endedAt = performance.now();
      this.#isBusy = false;
      this.#start();
    });
  }

  #next(): readonly Proposal<Result>[] {
    const { maxBatchEntries, maxBatchBytes } = this.parts.limits;
    this.#waiting = this.#waiting.filter(({ isSettled }) => !isSettled);
    let bytes = 0;
    let count = 0;
    for (const { data } of this.#waiting) {
      bytes += data.byteLength;
      if (count >= maxBatchEntries || (count > 0 && bytes > maxBatchBytes)) break;
      count += 1;
    }
    return this.#waiting.splice(0, count);
  }

  async #send(session: Session, proposals: readonly Proposal<Result>[]): Promise<void> {
    const { feed, clusterId } = this.parts;
    const id = randomId();
    const server = formatServer(session.server);
    const commands = proposals.map(({ data }) => data);
    this.#sent.set(id, proposals);
    const wasLogged = proposals.map(({ mayBeLogged }) => mayBeLogged);
    for (const proposal of proposals) proposal.mayBeLogged = true;
    try {
      const [row] = await session.ask(append, [commands.length, id, packCommands(commands), server, clusterId]);
      if (row === undefined) {
        this.#sent.delete(id);
        for (const [at, proposal] of proposals.entries()) proposal.mayBeLogged = wasLogged[at] ?? true;
        this.#waiting.unshift(...proposals);
        await this.#skip(session);
        return;
      }
      const batch = toBatch(row, id, commands);
      feed.offer(batch);
      if (feed.tail.index < batch.last) void this.#fillGap(session, batch.first - 1);
    } catch {
      this.#waiting.unshift(...proposals);
    }
  }

  async #skip(session: Session): Promise<void> {
    const id = randomId();
    const [row] = await session.ask(skip, [this.parts.limits.skippedIndexes, id, formatServer(session.server), 0]);
    if (row !== undefined) this.parts.feed.offer(toBatch(row, id, null));
  }

  /**
   * Fetches the entries missing before one of this replica's batches. Runs before the next batch, on the connection
   * that just appended it.
   */
  async #fillGap(session: Session, upTo: number): Promise<void> {
    try {
      while (this.parts.feed.tail.index < upTo) await this.parts.fetch(session, upTo);
    } catch (error) {
      if (session.lost === undefined || error instanceof LogBehind) this.parts.fail(error);
    }
  }
}

/** `row` is the result of the `append` or `skip` statement. */
function toBatch(row: Row, id: number, commands: Batch['commands']): Batch {
  const [last, first, previous, term, at] = row.map(Number) as [number, number, number, number, number];
  return { first, last, id, previous, term, at, commands };
}
