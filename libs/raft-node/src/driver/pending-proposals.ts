import type { Proposed } from '../replicated-log';
import { LogError } from '../replicated-log';
import type { Entry } from '@config-guardian/raft';
import { sequenceOf, HEADER_BYTES, originOf, withHeader } from './command-header';
import type { LogLimits } from './limits';

/** The state of the current attempt. A sent proposal may be in the leader's log, and an appended one is in a log. */
export type Attempt =
  | { readonly state: 'waiting'; readonly notBefore: number }
  | { readonly state: 'sent'; readonly to: string }
  | { readonly state: 'appended'; readonly index: number; readonly term: number };

export interface Pending<Result> {
  readonly count: number;
  readonly command: Buffer;
  readonly deadlineMs: number;
  readonly resolve: (proposed: Proposed<Result>) => void;
  readonly reject: (error: LogError) => void;
  attempt: Attempt;
  attempts: number;
  /** Whether an earlier attempt may be in a log. */
  mayBeLogged: boolean;
}

/** This node's proposals that have no result yet, identified by their command header. */
export class PendingProposals<Result> {
  private readonly bySequence = new Map<number, Pending<Result>>();
  private readonly origin: number;
  private sequence = 0;
  private bytes = 0;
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

  values(): Iterable<Pending<Result>> {
    return this.bySequence.values();
  }

  has(pending: Pending<Result>): boolean {
    return this.bySequence.has(pending.count);
  }

  /** Returns the error with which to reject a proposal of this size, or undefined if it is within the limits. */
  checkLimits(bytes: number): LogError | undefined {
    const { maxEntryBytes, maxPending, maxPendingBytes } = this.limits;
    if (bytes > maxEntryBytes)
      return new LogError('too-large', `A proposal of ${bytes} bytes exceeds the limit of ${maxEntryBytes}.`);
    if (this.size >= maxPending || (this.size > 0 && this.bytes + bytes > maxPendingBytes)) {
      return new LogError('overloaded', `${this.size} proposals are already pending. Try again later.`);
    }
    return undefined;
  }

  add(data: Uint8Array, deadlineMs: number, settle: Pick<Pending<Result>, 'resolve' | 'reject'>): Pending<Result> {
    const sequence = (this.sequence += 1);
    const command = withHeader(this.origin, sequence, data);
    const attempt: Attempt = { state: 'waiting', notBefore: 0 };
    const pending: Pending<Result> = {
      count: sequence,
      command,
      deadlineMs,
      resolve: settle.resolve,
      reject: settle.reject,
      attempt,
      attempts: 0,
      mayBeLogged: false,
    };
    this.bySequence.set(sequence, pending);
    this.bytes += data.byteLength;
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

  reject(pending: Pending<Result>, error: LogError): void {
    if (!this.has(pending)) return;
    this.remove(pending);
    pending.reject(error);
  }

  /** Rejects each proposal whose deadline has passed, using `error` to build its error. */
  expire(now: number, error: (pending: Pending<Result>) => LogError): void {
    if (now < this.nextDeadline) return;
    this.nextDeadline = Infinity;
    for (const pending of this.values()) {
      if (pending.deadlineMs <= now) this.reject(pending, error(pending));
      else this.nextDeadline = Math.min(this.nextDeadline, pending.deadlineMs);
    }
  }

  rejectAll(error: (pending: Pending<Result>) => LogError): void {
    for (const pending of this.values()) this.reject(pending, error(pending));
  }

  private remove(pending: Pending<Result>): void {
    this.bySequence.delete(pending.count);
    this.bytes -= pending.command.byteLength - HEADER_BYTES;
  }
}

/** Whether the proposal may have been written to a log. */
export function mayBeWritten({ attempt, mayBeLogged }: Pick<Pending<never>, 'attempt' | 'mayBeLogged'>): boolean {
  return mayBeLogged || attempt.state !== 'waiting';
}
