import {
  membersOf,
  nodeOf,
  RawNode,
  votersOf,
  type Entry,
  type MemberId,
  type Message,
  type Ready,
  type Snapshot,
} from '@config-guardian/raft';
import type { Clock } from '../clock';
import type { DurableLog } from '../durable-log';
import { type LogConsumer, LogError } from '../replicated-log';
import type { Transport } from '../transport/transport';
import { Watermark } from '../watermark';
import { ApplyQueue } from './apply-queue';
import { BatchGate } from './batch-gate';
import { ClockGuard } from './clock-guard';
import { CommitNotifier } from './commit-notifier';
import { CoreLoop } from './core-loop';
import type { LeaderRequest } from './leader-requests';
import type { LeaderView } from './leader-view';
import { LeadershipTransfers } from './leadership-transfers';
import type { LogLimits } from './limits';
import type { LogCache } from './log-cache';
import { inLogMemory } from './log-memory';
import { LogWriter, type ObserveWrite } from './log-writer';
import { MembershipChanges } from './membership-changes';
import { Proposer } from './proposer';
import { Reads } from './reads';
import { SnapshotTransfers } from './snapshots/snapshot-transfers';
import { Ticker, TICK_MS } from './ticker';

/** Records when each member was last heard from. */
class Contacts {
  private readonly heardAt = new Map<MemberId, number>();

  constructor(private readonly clock: Clock) {}

  record(member: MemberId): void {
    this.heardAt.set(member, this.clock.monotonic());
  }

  /** Returns the milliseconds since the last contact, or null if there has been none. */
  msSinceContact(member: MemberId): number | null {
    const at = this.heardAt.get(member);
    return at === undefined ? null : Math.max(0, this.clock.monotonic() - at);
  }
}

export interface Timing {
  readonly heartbeatMs: number;
  readonly electionMs: number;
}

export interface MemberOptions<Result> {
  readonly member: MemberId;
  readonly log: DurableLog;
  readonly cache: LogCache;
  readonly consumer: LogConsumer<Result>;
  readonly view: LeaderView;
  readonly limits: LogLimits;
  readonly timing: Timing;
  readonly clock: Clock;
  readonly random: () => number;
  readonly link: Pick<Transport, 'send' | 'request'> | undefined;
  /** The directory for snapshots that are being sent or received. */
  readonly snapshotsDirectory: string | undefined;
  readonly observeWrite: ObserveWrite | undefined;
  /** Throws if another process has taken over the data directory. */
  readonly assertHeld: (() => void) | undefined;
  readonly warn: (message: string) => void;
  readonly fail: (error: unknown) => void;
}

/** A failed election is retried after 150 to 300 ms. */
const CANDIDACY_TICKS = 15;
/**
 * The limit on unacknowledged data per member. It is half of the connection's send queue, so that no append is dropped
 * there.
 */
const INFLIGHT_BYTES = 8 << 20;
/** The maximum amount of data encoded and sent in one message to a member that is far behind. */
const MESSAGE_BYTES = 256 << 10;

/** A running Raft member: the core, plus the components that carry out its decisions. */
export class RunningMember<Result> {
  readonly node: RawNode;
  readonly loop: CoreLoop;
  readonly proposer: Proposer<Result>;
  readonly reads: Reads;
  readonly changes: MembershipChanges;
  readonly transfers: LeadershipTransfers;
  readonly appliedIndex: Watermark;
  readonly contacts: Contacts;
  readonly snapshotTransfers: SnapshotTransfers;
  private readonly writer: LogWriter;
  private readonly commitNotifier: CommitNotifier;
  private readonly gate: BatchGate;
  private readonly queue: ApplyQueue<Result>;
  private readonly ticker: Ticker;
  private readonly guard: ClockGuard;
  private released = 0;
  private readonly bootIndex: number;

  constructor(private readonly parts: MemberOptions<Result>) {
    const { member, log, cache, consumer, view, limits, clock, random, link, warn, fail } = parts;
    const electionTicks = Math.max(2, Math.round(parts.timing.electionMs / TICK_MS));
    const node = new RawNode({
      id: member,
      storage: cache,
      random,
      applied: consumer.appliedIndex,
      electionTicks,
      heartbeatTicks: Math.max(1, Math.round(parts.timing.heartbeatMs / TICK_MS)),
      candidacyTicks: Math.min(CANDIDACY_TICKS, electionTicks),
      maxInflightBytes: INFLIGHT_BYTES,
      maxSizePerMsg: MESSAGE_BYTES,
    });
    this.node = node;
    this.loop = new CoreLoop(node, { gather: () => this.gather(), process: (ready) => this.process(ready), fail });
    const wake = (): void => this.loop.wake();
    this.contacts = new Contacts(clock);
    this.appliedIndex = new Watermark(consumer.appliedIndex);
    this.guard = new ClockGuard({
      clock,
      view,
      warn,
      transferTimeoutMs: 3 * parts.timing.electionMs,
      hasOtherVoters: () => votersOf(node.status().configuration).length > 1,
      transferLeadership: () => void this.transfers.begin(null),
    });
    const mayStamp = (): boolean => this.guard.mayStamp();
    this.proposer = new Proposer({ node, cache, view, limits, clock, random, link, mayStamp, wake });
    this.reads = new Reads(node, clock, wake);
    this.changes = new MembershipChanges(node, wake);
    this.transfers = new LeadershipTransfers(node, view, wake);
    const { snapshotsDirectory: directory } = parts;
    const durableIndex = (): number => Math.max(this.released, this.bootIndex);
    const shared = { node, cache, consumer, clock, link, warn };
    this.bootIndex = consumer.appliedIndex;
    this.snapshotTransfers = new SnapshotTransfers({
      ...shared,
      directory,
      durableIndex,
      nodeId: nodeOf(member),
      loop: this.loop,
    });
    const onPersisted: LogWriter['parts']['onPersisted'] = (receipt) => {
      this.node.markPersisted(receipt);
      this.loop.turn();
      this.snapshotTransfers.onPersisted();
    };
    const { maxWriteBytes } = limits;
    const install = (snapshot: Snapshot): Promise<void> => this.install(snapshot);
    const observed = parts.observeWrite && { observe: parts.observeWrite };
    this.writer = new LogWriter(
      { log, cache, maxWriteBytes, install, onPersisted, fail, ...observed },
      log.opened.hardState,
    );
    this.gate = new BatchGate(clock);
    this.commitNotifier = new CommitNotifier({
      send: (message) => link?.send(message),
      isAppendComing: () => this.proposer.isWaiting && this.isWaitingForBatch,
    });
    this.queue = new ApplyQueue({ consumer, fail, onApplied: (...done) => this.onApplied(...done) });
    // After a process pause, received messages must be read before a timeout can fire, because the peers may not have
    // been silent.
    this.ticker = new Ticker(clock, Math.ceil(electionTicks / 4), (count) => this.tick(count));
  }

  /** Whether this member is the only voter. */
  get isAlone(): boolean {
    const voters = votersOf(this.node.status().configuration);
    return voters.length === 1 && voters[0] === this.parts.member;
  }

  get isIdle(): boolean {
    return this.proposer.pending.size === 0 && this.queue.isIdle;
  }

  async start(): Promise<void> {
    await this.snapshotTransfers.begin();
    this.ticker.start();
    this.loop.change(() => {
      if (this.isAlone) this.node.campaign();
    });
  }

  receive(message: Message): void {
    this.contacts.record(message.from);
    const { cache, limits } = this.parts;
    // This member's consumer cannot keep up. The leader sees a slow follower and resends the entries later.
    const hasEntries = message.type === 'append' && message.entries.length > 0;
    if (hasEntries && cache.unappliedBytes > 2 * limits.maxUnappliedBytes) return;
    if (message.type === 'snapshot') return this.snapshotTransfers.receive(message);
    if (message.type === 'timeout-now') this.parts.view.transferTerm = message.term;
    this.loop.change(() => this.node.step(inLogMemory(message)));
  }

  /** Executes a request to the leader. */
  serve(request: LeaderRequest, deadlineMs: number): Promise<void> {
    if (!this.parts.view.leads) return Promise.reject(new LogError('no-leader', 'This node is not the leader.'));
    if (request.method === 'change-membership') return this.changes.change(request.change, deadlineMs);
    return this.transfers.transfer(request.to, deadlineMs);
  }

  now(): number {
    return this.parts.clock.monotonic();
  }

  unreachable(nodeId: string): void {
    this.loop.change(() => {
      for (const member of membersOf(this.node.status().configuration)) {
        if (nodeOf(member) === nodeId) this.node.reportUnreachable(member);
      }
    });
  }

  isMember(member: MemberId): boolean {
    return membersOf(this.node.status().configuration).includes(member);
  }

  /**
   * Called when a synchronous commit covers everything up to `index`, so the log may be compacted down to its retention
   * limits.
   */
  release(index: number): void {
    const { cache, log, limits, fail } = this.parts;
    const applied = this.appliedIndex.value;
    this.released = Math.max(this.released, Math.min(index, applied));
    const retainFrom = cache.bytes > limits.snapshotRetainedBytes ? Infinity : this.snapshotTransfers.retainedIndex;
    const compactTo = cache.compactionIndex(limits, Math.min(this.released, retainFrom));
    const configuration = this.node.configurationAt(applied);
    const term = cache.term(applied);
    if (compactTo === undefined || configuration === undefined || term === undefined) return;
    cache.compact(compactTo, { index: applied, term, configuration });
    log.cutPrefix(compactTo).catch(fail);
  }

  /** Resolves when all writes in progress are on disk. */
  async idle(): Promise<void> {
    await this.writer.idle();
  }

  end(error: LogError): void {
    this.ticker.stop();
    this.loop.end();
    this.writer.end();
    this.commitNotifier.drop();
    this.queue.suspend();
    this.snapshotTransfers.end();
    this.proposer.end(error);
    for (const part of [this.reads, this.changes, this.transfers, this.appliedIndex]) part.end(error);
  }

  private gather(): void {
    if (!this.isWaitingForBatch) this.proposer.gather();
    else if (this.gate.countPauseTurn()) this.loop.wake();
    this.reads.gather();
    this.changes.gather();
  }

  private get isWaitingForBatch(): boolean {
    return this.parts.view.leads && this.gate.isClosed;
  }

  private process(ready: Ready): void {
    // A process that lost its directory lock while paused must not send, vote, write or respond.
    this.parts.assertHeld?.();
    const { softState, receipt, messages, committed, readStates, abortedReads } = ready;
    if (softState !== null || ready.hardState !== null) this.updateView(ready);
    if (ready.snapshot !== null) this.snapshotTransfers.onAccepted();
    if (receipt !== null) this.writer.add(ready);
    this.updateGate(ready);
    for (const message of messages) this.send(message);
    this.queue.add(committed);
    if (readStates.length > 0 || abortedReads.length > 0) this.reads.onResults(readStates, abortedReads);
  }

  private updateGate({ entries, hardState }: Ready): void {
    const last = entries.at(-1);
    if (last !== undefined) this.gate.begin(last.index);
    if (hardState === null) return;
    this.gate.commit(hardState.commit);
    if (this.proposer.isWaiting) this.loop.wake();
  }

  private updateView({ softState, hardState }: Ready): void {
    const { view } = this.parts;
    const now = softState ?? { role: view.role, leader: view.leader };
    if (!view.update(now, hardState?.term ?? view.term)) return;
    this.gate.open();
    this.proposer.onLeaderChange();
    this.transfers.onLeaderChange();
  }

  private send(message: Message): void {
    if (message.type === 'snapshot') this.snapshotTransfers.send(message);
    else this.commitNotifier.send(message);
  }

  private onApplied(entries: readonly Entry[], results: readonly Result[]): void {
    const { index } = entries.at(-1)!;
    this.parts.cache.onApplied(entries);
    this.node.markApplied(index);
    this.proposer.onApplied(entries, results);
    this.changes.onApplied(entries);
    this.appliedIndex.raise(index);
    this.loop.wake();
  }

  /** Earlier entries are covered by the snapshot, and nothing else is applied until it is durable. */
  private async install(snapshot: Snapshot): Promise<void> {
    this.queue.suspend();
    await this.snapshotTransfers.install(snapshot);
    this.released = snapshot.index;
    this.appliedIndex.raise(snapshot.index);
    this.proposer.onInstalled(snapshot);
    this.queue.resume();
  }

  private tick(count: number): void {
    this.commitNotifier.flush();
    this.loop.change(() => {
      this.guard.tick();
      for (let ticks = 0; ticks < count; ticks += 1) this.node.tick();
      const now = this.parts.clock.monotonic();
      this.snapshotTransfers.tick(now);
      for (const part of [this.proposer, this.reads, this.changes, this.transfers]) part.expire(now);
    });
  }
}
