import { LogError, type ProposalResult } from '../replicated-log';
import type { Entry } from '@config-guardian/raft';
import { sequenceOf, HEADER_BYTES, originOf, withHeader } from './command-header';
import type { LogLimits } from './limits';

/**
 * The state of a proposal's current attempt: `waiting` to be sent, `sent` to the leader (which may or may not have
 * appended it), or `appended` to the leader's log.
 */
export type Attempt =
  | { readonly state: 'waiting'; readonly notBefore: number }
  | { readonly state: 'sent'; readonly to: string }
  | { readonly state: 'appended'; readonly index: number; readonly term: number };

export interface PendingProposal<Result> {
  readonly sequence: number;
  readonly command: Buffer;
  readonly deadlineMs: number;
  readonly resolve: (proposed: ProposalResult<Result>) => void;
  readonly reject: (error: LogError) => void;
  attempt: Attempt;
  attemptCount: number;
  /** Whether an earlier attempt may be in a log. */
  mayBeLogged: boolean;
}

/** This node's proposals that have no result yet, identified by their command header. */
export class PendingProposals<Result> {
  // `origin` is a random ID of this process, which tells its proposals apart from those of other processes.
  private readonly bySequence = new Map<number, PendingProposal<Result>>();
  private readonly origin: number;
  private lastSequence = 0;
  private pendingBytes = 0;
  private nextDeadline = Infinity;

  constructor(
    private readonly limits: LogLimits,
    random: () => number,
  ) {
    this.origin = Math.floor(random() * 2 ** 48);
  }

  get size(): number {
    return this.bySequence.size;
  }

  values(): Iterable<PendingProposal<Result>> {
    return this.bySequence.values();
  }

  has(pending: PendingProposal<Result>): boolean {
    return this.bySequence.has(pending.sequence);
  }

  /** Returns the error with which to reject a proposal of this size, or undefined if it is within the limits. */
  checkLimits(bytes: number): LogError | undefined {
    const { maxEntryBytes, maxPending, maxPendingBytes } = this.limits;
    if (bytes > maxEntryBytes)
      return new LogError('too-large', `A proposal of ${bytes} bytes exceeds the limit of ${maxEntryBytes}.`);
    if (this.size >= maxPending || (this.size > 0 && this.pendingBytes + bytes > maxPendingBytes)) {
      return new LogError('overloaded', `${this.size} proposals are already pending. Try again later.`);
    }
    return undefined;
  }

  add(
    data: Uint8Array,
    deadlineMs: number,
    settle: Pick<PendingProposal<Result>, 'resolve' | 'reject'>,
  ): PendingProposal<Result> {
    const sequence = (this.lastSequence += 1);
    const command = withHeader(this.origin, sequence, data);
    const attempt: Attempt = { state: 'waiting', notBefore: 0 };
    const pending: PendingProposal<Result> = {
      sequence,
      command,
      deadlineMs,
      resolve: settle.resolve,
      reject: settle.reject,
      attempt,
      attemptCount: 0,
      mayBeLogged: false,
    };
    this.bySequence.set(sequence, pending);
    this.pendingBytes += data.byteLength;
    this.nextDeadline = Math.min(this.nextDeadline, deadlineMs);
    return pending;
  }

  /** Called for each applied entry. If it is a pending proposal, resolves it, whichever attempt the entry came from. */
  settle(entry: Entry, result: Result): void {
    if (entry.type !== 'command') return;
    if (this.bySequence.size === 0 || originOf(entry.data) !== this.origin) return;
    const pending = this.bySequence.get(sequenceOf(entry.data));
    if (pending === undefined) return;
    this.remove(pending);
    pending.resolve({ index: entry.index, term: entry.term, result });
  }

  reject(pending: PendingProposal<Result>, error: LogError): void {
    if (!this.has(pending)) return;
    this.remove(pending);
    pending.reject(error);
  }

  /** Rejects each proposal whose deadline has passed, with the error that `errorFor` returns. */
  expire(now: number, errorFor: (pending: PendingProposal<Result>) => LogError): void {
    if (now < this.nextDeadline) return;
    this.nextDeadline = Infinity;
    for (const pending of this.values()) {
      if (pending.deadlineMs <= now) this.reject(pending, errorFor(pending));
      else this.nextDeadline = Math.min(this.nextDeadline, pending.deadlineMs);
    }
  }

  rejectAll(errorFor: (pending: PendingProposal<Result>) => LogError): void {
    for (const pending of this.values()) this.reject(pending, errorFor(pending));
  }

  private remove(pending: PendingProposal<Result>): void {
    this.bySequence.delete(pending.sequence);
    this.pendingBytes -= pending.command.byteLength - HEADER_BYTES;
  }
}

/** Whether the proposal may have been written to a log. */
export function mayBeWritten({
  attempt,
  mayBeLogged,
}: Pick<PendingProposal<never>, 'attempt' | 'mayBeLogged'>): boolean {
  return mayBeLogged || attempt.state !== 'waiting';
}
