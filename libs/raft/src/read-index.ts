import type { Configuration } from './configuration';
import type { MemberId } from './identity';
import { refuse, type Refused } from './membership-change';
import type { HeartbeatResponse, Message, ReadIndexMessage, ReadIndexResponse } from './messages';
import { jointIndex } from './quorum';
import type { ReadState, Role } from './ready';

/** The member state that `ReadIndex` needs. */
interface MemberState {
  readonly id: MemberId;
  readonly term: number;
  readonly role: Role;
  readonly leader: MemberId | null;
  /** The index of this leader's no-op. */
  readonly noOpIndex: number;
  readonly log: { readonly committed: number };
  readonly configuration: Configuration;
  send(message: Message): void;
}

/** Where a read's result goes: to a caller on this member, or back to a follower's batch. */
type Origin = { readonly id: number } | { readonly from: MemberId; readonly batchId: number };

interface WaitingRead {
  readonly origin: Origin;
  /** The commit index when the read arrived. The read must see everything up to it. */
  readonly index: number;
  readonly round: number;
}

interface Batch {
  readonly batchId: number;
  readonly ids: readonly number[];
  readonly sentAt: number;
}

/** The random part and the counter of a batch ID get 26 bits each, so that the ID is a safe integer (53 bits). */
const batchCounterRange = 2 ** 26;

/**
 * Linearizable reads that write nothing to the log (thesis 6.4). A leader answers a read with its commit index once a
 * quorum has acknowledged a heartbeat sent *after* the read arrived, which proves that no later leader had committed
 * anything the read could miss. Heartbeats carry a round number, a counter that never repeats on this leader.
 * A follower sends its reads to the leader in batches. A batch ID combines a random number chosen at boot with a
 * counter, so that a late response from before a restart cannot be mistaken for a current one.
 *
 * Messages carry both numbers in a field named `context`: the round in a heartbeat and its response (0 for none), and
 * the batch ID in a `read-index` message and its response.
 */
export class ReadIndex {
  private lastId = 0;
  private readStates: ReadState[] = [];
  private abortedReads: number[] = [];

  /** Reads that arrived at the leader before its no-op was committed. */
  private readsBeforeNoOp: Origin[] = [];
  private readsAwaitingRound: WaitingRead[] = [];
  private ackedRounds = new Map<MemberId, number>();
  /** The round that the next broadcast starts. A read that arrives now waits for it. */
  private nextRound = 1;
  private confirmedRound = 0;

  /** A follower's reads that will go out with the next batch, and its unanswered batches. */
  private unsentReadIds: number[] = [];
  private batches: Batch[] = [];
  /** The ID of the last batch that was sent. */
  private context: number;

  constructor(
    private readonly member: MemberState,
    random: () => number,
  ) {
    this.context = Math.floor(random() * batchCounterRange) * batchCounterRange;
  }

  /** Starts a read on this member. */
  request(): { readonly ok: true; readonly id: number } | Refused {
    if (this.member.leader === null) return refuse('no-leader');
    const id = ++this.lastId;
    if (this.member.role === 'leader') this.accept({ id });
    else this.unsentReadIds.push(id);
    return { ok: true, id };
  }

  /** Handles a follower's batch. A member that is not the leader ignores it, and the follower retries. */
  onRequest({ from, context: batchId }: ReadIndexMessage): void {
    if (this.member.role === 'leader') this.accept({ from, batchId });
  }

  onResponse({ context: batchId, index }: ReadIndexResponse): void {
    const position = this.batches.findIndex((batch) => batch.batchId === batchId);
    if (position < 0) return;
    for (const id of this.batches.splice(position, 1)[0]!.ids) this.readStates.push({ id, index });
  }

  /** Called when the leader's no-op is committed. Reads that were waiting for that now wait for a round. */
  onNoOpCommitted(): void {
    for (const origin of this.readsBeforeNoOp.splice(0)) this.accept(origin);
  }

  /** Returns true if a read is waiting for a round that no heartbeat has carried yet. */
  needsRound(): boolean {
    return this.readsAwaitingRound.length > 0 && this.readsAwaitingRound.at(-1)!.round === this.nextRound;
  }

  /**
   * Returns the round for the heartbeats being sent now: a new one if a read needs it, otherwise the latest one without
   * a quorum (its heartbeats may have been lost), otherwise 0.
   */
  roundToSend(): number {
    if (!this.needsRound())
      return this.readsAwaitingRound.length > 0 && this.nextRound - 1 > this.confirmedRound ? this.nextRound - 1 : 0;
    const round = this.nextRound++;
    this.acknowledge(this.member.id, round);
    return round;
  }

  onHeartbeatResponse({ from, context: round }: HeartbeatResponse): void {
    if (round === 0) return;
    this.acknowledge(from, round);
    this.confirm();
  }

  /** Answers the reads whose round has been acknowledged by a quorum of the current configuration. */
  confirm(): void {
    const round = jointIndex(this.member.configuration, (member) => this.ackedRounds.get(member) ?? 0);
    if (round <= this.confirmedRound) return;
    // A round that has not been sent is never confirmed, whatever the responses claim. Otherwise the reads that wait
    // for it would be answered without a heartbeat that was sent after they arrived.
    this.confirmedRound = Math.min(round, this.nextRound - 1);
    const end = this.readsAwaitingRound.findIndex((read) => read.round > this.confirmedRound);
    for (const { origin, index } of this.readsAwaitingRound.splice(0, end < 0 ? this.readsAwaitingRound.length : end))
      this.respond(origin, index);
  }

  hasUnsent(): boolean {
    return this.unsentReadIds.length > 0;
  }

  /** Sends all unsent reads to the leader as one batch. */
  sendBatch(to: MemberId, now: number): void {
    const { id: from, term } = this.member;
    this.context++;
    this.batches.push({ batchId: this.context, ids: this.unsentReadIds, sentAt: now });
    this.unsentReadIds = [];
    this.member.send({ type: 'read-index', from, to, term, context: this.context });
  }

  /** Aborts batches sent at or before this tick, because the request or the response was lost. */
  expire(sentAtOrBefore: number): void {
    const end = this.batches.findIndex((batch) => batch.sentAt > sentAtOrBefore);
    for (const { ids } of this.batches.splice(0, end < 0 ? this.batches.length : end)) this.abortedReads.push(...ids);
  }

  /** Aborts all pending reads, because the previous leader will no longer answer them. */
  onLeaderChange(): void {
    this.expire(Infinity);
    this.abortedReads.push(...this.unsentReadIds.splice(0));
  }

  /**
   * Called when this leader's term ends. Round numbers keep increasing, so that late responses cannot confirm rounds of
   * a later term.
   */
  onTermEnd(): void {
    for (const origin of [
      ...this.readsAwaitingRound.splice(0).map((read) => read.origin),
      ...this.readsBeforeNoOp.splice(0),
    ])
      if ('id' in origin) this.abortedReads.push(origin.id);
    this.ackedRounds.clear();
    this.confirmedRound = this.nextRound - 1;
  }

  hasResults(): boolean {
    return this.readStates.length > 0 || this.abortedReads.length > 0;
  }

  takeResults(): { readonly readStates: readonly ReadState[]; readonly abortedReads: readonly number[] } {
    const { readStates, abortedReads } = this;
    this.readStates = [];
    this.abortedReads = [];
    return { readStates, abortedReads };
  }

  private accept(origin: Origin): void {
    const { log, noOpIndex } = this.member;
    // Until its no-op is committed, a leader does not know the latest commit index (thesis 6.4, step 1).
    if (log.committed < noOpIndex) this.readsBeforeNoOp.push(origin);
    else this.readsAwaitingRound.push({ origin, index: log.committed, round: this.nextRound });
  }

  private respond(origin: Origin, index: number): void {
    if ('id' in origin) this.readStates.push({ id: origin.id, index });
    else {
      const { id: from, term } = this.member;
      this.member.send({ type: 'read-index-response', from, to: origin.from, term, context: origin.batchId, index });
    }
  }

  /** Responses may arrive out of order, so only the highest round counts. */
  private acknowledge(member: MemberId, round: number): void {
    if (round > (this.ackedRounds.get(member) ?? 0)) this.ackedRounds.set(member, round);
  }
}
