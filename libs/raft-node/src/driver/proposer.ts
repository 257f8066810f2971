import {
  type Entry,
  nodeOf,
  type Position,
  type Proposal,
  type RawNode,
  type RefusalReason,
} from '@config-guardian/raft';
import { backoffMs } from '../backoff';
import type { Clock } from '../clock';
import { LogError, type ProposalResult } from '../replicated-log';
import { PeerError, type Transport } from '../transport/transport';
import { MAX_BATCH_WAIT_MS } from './batch-gate';
import { HEADER_BYTES, writeTimestamp } from './command-header';
import { decodeForwarded, decodePosition, encodeForwarded, encodePosition } from './forwarded-proposals';
import type { LeaderView } from './leader-view';
import { DEFAULT_TIMEOUT_MS, type LogLimits } from './limits';
import type { LogCache } from './log-cache';
import { mayBeWritten, type PendingProposal, PendingProposals } from './pending-proposals';

export interface ProposerOptions {
  readonly node: RawNode;
  readonly cache: LogCache;
  readonly view: LeaderView;
  readonly limits: LogLimits;
  readonly clock: Clock;
  readonly random: () => number;
  /** Undefined in a single-node cluster. */
  readonly transport: Pick<Transport, 'request'> | undefined;
  /** False while this leader's wall clock is unreliable. */
  readonly canTimestampEntries: () => boolean;
  readonly scheduleTurn: () => void;
}

/** A follower's request to append its proposals. */
interface ForwardedRequest {
  readonly commands: readonly Buffer[];
  readonly resolve: (position: Uint8Array) => void;
  readonly reject: (error: PeerError) => void;
}

/**
 * A leader responds as soon as it has appended, so no response within this time means that the leader or the
 * connection is down.
 */
const FORWARD_TIMEOUT_MS = 2_000;
const MAX_FORWARD_BYTES = 1 << 20;
const INITIAL_BACKOFF_MS = 10;
const MAX_BACKOFF_MS = 200;

/** Rejections after which the entry was definitely not appended. */
const definiteRejections = new Set<string>([
  'unreachable',
  'not-leader',
  'transferring',
  'removed',
  'overloaded',
  'not-a-member',
]);

/**
 * Gets this node's proposals into the leader's log, locally or over the network, and retries until one attempt is
 * applied here or the deadline passes. On the leader, it also accepts proposals forwarded by followers.
 *
 * `pending` holds each proposal until it has a result, and `queue` holds those that wait for their next `Attempt`. A
 * proposal's `mayBeLogged` is set once an attempt has an unknown outcome. It then cannot fail with an error that
 * promises that nothing was written.
 */
export class Proposer<Result> {
  readonly pending: PendingProposals<Result>;
  private queue: PendingProposal<Result>[] = [];
  private forwardedRequests: ForwardedRequest[] = [];
  private lastTimestamp = 0;
  /** The requests that forward proposals from this node to the leader. `forwardedRequests` are the incoming ones. */
  private requests = { inFlight: 0, lastSentAt: 0 };
  private appliedTerm = 0;

  constructor(private readonly options: ProposerOptions) {
    this.pending = new PendingProposals(options.limits, options.random);
  }

  propose(
    data: Uint8Array,
    deadlineMs = this.options.clock.monotonic() + DEFAULT_TIMEOUT_MS,
  ): Promise<ProposalResult<Result>> {
    const error = this.pending.checkLimits(data.byteLength);
    if (error !== undefined) return Promise.reject(error);
    return new Promise((resolve, reject) => {
      this.queue.push(this.pending.add(data, deadlineMs, { resolve, reject }));
      this.options.scheduleTurn();
    });
  }

  /**
   * Accepts another node's proposals. Resolves with the position of the first one once all are in this leader's log.
   */
  acceptForwarded(body: Uint8Array): Promise<Uint8Array> {
    const commands = decodeForwarded(body, HEADER_BYTES, HEADER_BYTES + this.options.limits.maxEntryBytes);
    return new Promise((resolve, reject) => {
      this.forwardedRequests.push({ commands, resolve, reject });
      this.options.scheduleTurn();
    });
  }

  get hasQueuedProposals(): boolean {
    return this.queue.length > 0 || this.forwardedRequests.length > 0;
  }

  /** Passes waiting proposals to the core, or forwards them to the leader. */
  flush(): void {
    if (!this.hasQueuedProposals) return;
    const { view, canTimestampEntries, transport } = this.options;
    if (view.leads && canTimestampEntries()) {
      this.appendLocal(this.takeDue());
      for (const forwarded of this.forwardedRequests.splice(0)) this.appendForwarded(forwarded);
      return;
    }
    for (const { reject } of this.forwardedRequests.splice(0)) reject(toPeerError('not-leader'));
    if (view.leads || view.leader === null || transport === undefined || this.isForwardInFlight()) return;
    for (const batch of splitBySize(this.takeDue())) this.forward(batch, view.leader);
  }

  onApplied(entries: readonly Entry[], results: readonly Result[]): void {
    for (const [position, entry] of entries.entries()) this.pending.settle(entry, results[position]!);
    this.onTermReached(entries.at(-1)!.term);
  }

  /** The snapshot may already include this node's proposals. Proposing them again returns their original outcome. */
  onInstalled({ index, term }: Position): void {
    for (const pending of this.pending.values()) {
      const { attempt } = pending;
      if (attempt.state === 'appended' && attempt.index <= index) this.retry(pending, true);
    }
    this.onTermReached(term);
  }

  /** Resends to the new leader any proposals that the old leader has not acknowledged. */
  onLeaderChange(): void {
    const { view } = this.options;
    for (const pending of this.pending.values()) {
      if (pending.attempt.state === 'sent' && pending.attempt.to !== view.leader) this.retry(pending, true);
    }
    this.options.scheduleTurn();
  }

  expire(now: number): void {
    this.pending.expire(now, (pending) => this.timeoutError(pending));
    if (this.queue.length > 0) this.options.scheduleTurn();
  }

  end(error: LogError): void {
    this.pending.rejectAll((pending) =>
      mayBeWritten(pending) ? new LogError('outcome-unknown', error.message) : error,
    );
    this.queue = [];
    for (const { reject } of this.forwardedRequests.splice(0)) reject(new PeerError('disconnected', error.message));
  }

  /** Proposals that arrive while a request is in flight are sent with the next one. */
  private isForwardInFlight(): boolean {
    const { inFlight, lastSentAt } = this.requests;
    return inFlight > 0 && this.options.clock.monotonic() - lastSentAt <= MAX_BATCH_WAIT_MS;
  }

  private onRequestEnd(): void {
    this.requests.inFlight -= 1;
    if (this.queue.length > 0) this.options.scheduleTurn();
  }

  private timeoutError(pending: PendingProposal<Result>): LogError {
    if (mayBeWritten(pending))
      return new LogError('outcome-unknown', 'The proposal was not confirmed as committed before the deadline.');
    return new LogError('no-leader', 'No leader accepted the proposal in time.');
  }

  /** Terms never decrease in a log, so a proposal from an earlier term that has not been applied by now is lost. */
  private onTermReached(term: number): void {
    if (term <= this.appliedTerm) return;
    this.appliedTerm = term;
    for (const pending of this.pending.values()) {
      if (pending.attempt.state === 'appended' && pending.attempt.term < term) this.retry(pending, pending.mayBeLogged);
    }
  }

  private retry(pending: PendingProposal<Result>, mayBeLogged: boolean): void {
    const delayMs = backoffMs(pending.attemptCount, INITIAL_BACKOFF_MS, MAX_BACKOFF_MS);
    pending.attempt = { state: 'waiting', notBefore: this.options.clock.monotonic() + delayMs };
    pending.mayBeLogged = mayBeLogged;
    this.queue.push(pending);
  }

  private takeDue(): PendingProposal<Result>[] {
    const now = this.options.clock.monotonic();
    const due: PendingProposal<Result>[] = [];
    const later: PendingProposal<Result>[] = [];
    for (const pending of this.queue) {
      if (!this.pending.has(pending) || pending.attempt.state !== 'waiting') continue;
      (pending.attempt.notBefore <= now ? due : later).push(pending);
    }
    this.queue = later;
    return due;
  }

  /** If the batch is rejected as `overloaded`, tries its proposals one by one, because some may still fit. */
  private appendLocal(batch: readonly PendingProposal<Result>[]): void {
    if (batch.length === 0) return;
    const proposal = this.append(batch.map(commandForNextAttempt));
    if (proposal.ok) {
      for (const [position, pending] of batch.entries()) {
        pending.attempt = { state: 'appended', index: proposal.index + position, term: proposal.term };
      }
    } else if (proposal.reason === 'overloaded' && batch.length > 1)
      for (const single of batch) this.appendLocal([single]);
    else for (const pending of batch) this.onRejection(pending, proposal.reason);
  }

  private appendForwarded({ commands, resolve, reject }: ForwardedRequest): void {
    const proposal = this.append(commands);
    if (proposal.ok) resolve(encodePosition(proposal.index, proposal.term));
    else reject(toPeerError(proposal.reason));
  }

  private append(commands: readonly Buffer[]): Proposal {
    const { node, cache, clock, limits } = this.options;
    if (cache.unappliedBytes > limits.maxUnappliedBytes) return { ok: false, reason: 'overloaded' };
    this.lastTimestamp = Math.max(this.lastTimestamp, Math.floor(clock.stamp?.() ?? clock.wall()));
    for (const command of commands) writeTimestamp(command, this.lastTimestamp);
    return node.propose(commands);
  }

  private onRejection(pending: PendingProposal<Result>, reason: RefusalReason | (string & {})): void {
    if (reason === 'overloaded' && !pending.mayBeLogged) {
      this.pending.reject(pending, new LogError('overloaded', 'The leader is overloaded. Try again later.'));
    } else this.retry(pending, pending.mayBeLogged);
  }

  private forward(batch: readonly PendingProposal<Result>[], to: string): void {
    const { transport, clock } = this.options;
    const now = clock.monotonic();
    const attempt = { state: 'sent', to } as const;
    const commands = batch.map(commandForNextAttempt);
    for (const pending of batch) pending.attempt = attempt;
    this.requests = { inFlight: this.requests.inFlight + 1, lastSentAt: now };
    const maxRemainingMs = Math.max(...batch.map(({ deadlineMs }) => deadlineMs - now));
    const timeoutMs = Math.max(1, Math.min(FORWARD_TIMEOUT_MS, maxRemainingMs));
    const isCurrent = (pending: PendingProposal<Result>): boolean =>
      this.pending.has(pending) && pending.attempt === attempt;
    transport!.request(nodeOf(to), 'propose', encodeForwarded(commands), { timeoutMs }).then(
      (body) => {
        this.onRequestEnd();
        const { index, term } = decodePosition(body);
        for (const [position, pending] of batch.entries()) {
          if (!isCurrent(pending)) continue;
          pending.attempt = { state: 'appended', index: index + position, term };
          // A later term was applied while the response was under way, so `onTermReached` has missed this attempt.
          if (term < this.appliedTerm) this.retry(pending, true);
        }
      },
      (error: unknown) => {
        this.onRequestEnd();
        const code = error instanceof PeerError ? error.code : 'disconnected';
        for (const pending of batch) {
          if (!isCurrent(pending)) continue;
          if (definiteRejections.has(code)) this.onRejection(pending, code);
          else this.retry(pending, true);
        }
      },
    );
  }
}

/**
 * Counts an attempt and returns the command for it. A retry gets a copy, because the leader writes a timestamp into
 * the command, and an earlier attempt's entry may still be in the log and must not change.
 */
function commandForNextAttempt<Result>(pending: PendingProposal<Result>): Buffer {
  pending.attemptCount += 1;
  return pending.attemptCount === 1 ? pending.command : Buffer.from(pending.command);
}

function toPeerError(reason: RefusalReason): PeerError {
  return new PeerError(reason, `The proposal was rejected: ${reason}.`);
}

function* splitBySize<Result>(
  batch: readonly PendingProposal<Result>[],
): Generator<readonly PendingProposal<Result>[]> {
  let [from, bytes] = [0, 0];
  for (const [position, { command }] of batch.entries()) {
    if (position > from && bytes + command.byteLength > MAX_FORWARD_BYTES) {
      yield batch.slice(from, position);
      [from, bytes] = [position, 0];
    }
    bytes += command.byteLength;
  }
  if (from < batch.length) yield batch.slice(from);
}
