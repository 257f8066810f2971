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
import { copyToLogMemory } from './log-memory';
import { LogPurger } from './log-purger';
import { LogWriter, type LogWriterOptions, type ObserveWrite } from './log-writer';
import { MembershipChanges } from './membership-changes';
import { Proposer } from './proposer';
import { ReadIndexRequests } from './read-index-requests';
import { SnapshotTransfers } from './snapshots/snapshot-transfers';
import { Ticker, TICK_MS } from './ticker';

/** Records when each member was last heard from. */
class ContactTracker {
  private readonly lastContactAt = new Map<MemberId, number>();

  constructor(private readonly clock: Clock) {}

  record(member: MemberId): void {
    this.lastContactAt.set(member, this.clock.monotonic());
  }

  /** Returns the milliseconds since the last contact, or null if there has been none. */
  msSinceContact(member: MemberId): number | null {
    const contactAt = this.lastContactAt.get(member);
    return contactAt === undefined ? null : Math.max(0, this.clock.monotonic() - contactAt);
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
  readonly transport: Pick<Transport, 'send' | 'request'> | undefined;
  /** The directory for snapshots that are being sent or received. */
  readonly snapshotsDirectory: string | undefined;
  readonly observeWrite: ObserveWrite | undefined;
  /** Throws if another process has taken over the data directory. */
  readonly assertLockHeld: (() => void) | undefined;
  readonly warn: (message: string) => void;
  readonly fail: (error: unknown) => void;
}

/** A failed election is retried after 150 to 300 ms. */
const CANDIDACY_TICKS = 15;
/**
 * The limit on unacknowledged data per member. It is half of the connection's send queue, so that no append is dropped
 * there.
 */
const MAX_INFLIGHT_BYTES = 8 << 20;
/** The maximum amount of data encoded and sent in one message to a member that is far behind. */
const MAX_MESSAGE_BYTES = 256 << 10;

/**
 * A running Raft member: the core (`node`), which does no I/O, plus the components that carry out its decisions.
 *
 * Messages, ticks and proposals change the core and schedule a turn of `CoreLoop`. A turn calls `flushInput`, and then
 * `process` for each `Ready`, which is the core's output. `process` hands writes to `LogWriter`, messages to the
 * transport, and committed entries to `ApplyQueue`, which calls the consumer (the state machine). On a leader,
 * `BatchGate` holds proposals back while a batch is in flight, so that they share the next one.
 */
export class RunningMember<Result> {
  readonly node: RawNode;
  readonly loop: CoreLoop;
  readonly proposer: Proposer<Result>;
  readonly reads: ReadIndexRequests;
  readonly membershipChanges: MembershipChanges;
  readonly leadershipTransfers: LeadershipTransfers;
  readonly appliedIndex: Watermark;
  readonly contacts: ContactTracker;
  readonly snapshotTransfers: SnapshotTransfers;
  readonly purger: LogPurger;
  private readonly writer: LogWriter;
  private readonly commitNotifier: CommitNotifier;
  private readonly batchGate: BatchGate;
  private readonly applyQueue: ApplyQueue<Result>;
  private readonly ticker: Ticker;
  private readonly clockGuard: ClockGuard;
  /** The index up to which the database is durable. See `release`. */
  private releasedIndex = 0;
  /** The consumer's applied index at startup. It was loaded from the database, so it is durable too. */
  private readonly bootIndex: number;

  constructor(private readonly options: MemberOptions<Result>) {
    const { member, log, cache, consumer, view, limits, clock, random, transport, warn, fail } = options;
    const electionTicks = Math.max(2, Math.round(options.timing.electionMs / TICK_MS));
    const node = new RawNode({
      id: member,
      storage: cache,
      random,
      applied: consumer.appliedIndex,
      electionTicks,
      heartbeatTicks: Math.max(1, Math.round(options.timing.heartbeatMs / TICK_MS)),
      candidacyTicks: Math.min(CANDIDACY_TICKS, electionTicks),
      maxInflightBytes: MAX_INFLIGHT_BYTES,
      maxSizePerMsg: MAX_MESSAGE_BYTES,
    });
    this.node = node;
    this.loop = new CoreLoop(node, {
      flushInput: () => this.flushInput(),
      process: (ready) => this.process(ready),
      fail,
    });
    const scheduleTurn = (): void => this.loop.scheduleTurn();
    this.contacts = new ContactTracker(clock);
    this.appliedIndex = new Watermark(consumer.appliedIndex);
    this.clockGuard = new ClockGuard({
      clock,
      view,
      warn,
      transferTimeoutMs: 3 * options.timing.electionMs,
      hasOtherVoters: () => votersOf(node.status().configuration).length > 1,
      transferLeadership: () => void this.leadershipTransfers.begin(null),
    });
    const canTimestampEntries = (): boolean => this.clockGuard.canTimestampEntries();
    this.proposer = new Proposer({
      node,
      cache,
      view,
      limits,
      clock,
      random,
      transport,
      canTimestampEntries,
      scheduleTurn,
    });
    this.reads = new ReadIndexRequests(node, clock, scheduleTurn);
    this.membershipChanges = new MembershipChanges(node, scheduleTurn);
    this.leadershipTransfers = new LeadershipTransfers(node, view, scheduleTurn);
    const { snapshotsDirectory: directory } = options;
    const durableIndex = (): number => Math.max(this.releasedIndex, this.bootIndex);
    this.bootIndex = consumer.appliedIndex;
    this.snapshotTransfers = new SnapshotTransfers({
      node,
      cache,
      consumer,
      clock,
      transport,
      warn,
      directory,
      durableIndex,
      nodeId: nodeOf(member),
      loop: this.loop,
    });
    const onPersisted: LogWriterOptions['onPersisted'] = (receipt) => {
      this.node.markPersisted(receipt);
      this.loop.turn();
      this.snapshotTransfers.onPersisted();
    };
    const { maxWriteBytes } = limits;
    const install = (snapshot: Snapshot): Promise<void> => this.install(snapshot);
    const observeOption = options.observeWrite && { observe: options.observeWrite };
    this.writer = new LogWriter(
      { log, cache, maxWriteBytes, install, onPersisted, fail, ...observeOption },
      log.opened.hardState,
    );
    const compact = (index: number): boolean => {
      const isCompacted = this.compact(index);
      if (isCompacted) this.snapshotTransfers.removeUnusedDownloads();
      return isCompacted;
    };
    this.purger = new LogPurger({ log, delayMs: limits.purgeDelayMs, compact, fail });
    this.batchGate = new BatchGate(clock);
    this.commitNotifier = new CommitNotifier({
      send: (message) => transport?.send(message),
      isAppendComing: () => this.proposer.hasQueuedProposals && this.isWaitingForBatch,
    });
    this.applyQueue = new ApplyQueue({ consumer, fail, onApplied: (...args) => this.onApplied(...args) });
    // Limit the ticks that are caught up at once. After this process was paused, it must read the messages that
    // arrived meanwhile before an election timeout can fire.
    this.ticker = new Ticker(clock, Math.ceil(electionTicks / 4), (count) => this.tick(count));
  }

  /** Whether this member is the only voter. */
  get isOnlyVoter(): boolean {
    const voters = votersOf(this.node.status().configuration);
    return voters.length === 1 && voters[0] === this.options.member;
  }

  get isIdle(): boolean {
    return this.proposer.pending.size === 0 && this.applyQueue.isIdle;
  }

  async start(): Promise<void> {
    await this.snapshotTransfers.begin();
    this.ticker.start();
    this.loop.change(() => {
      if (this.isOnlyVoter) this.node.campaign();
    });
  }

  receive(message: Message): void {
    this.contacts.record(message.from);
    const { cache, limits } = this.options;
    // Drop entries while this member's consumer cannot keep up. The leader sees a slow follower and resends them
    // later.
    const hasEntries = message.type === 'append' && message.entries.length > 0;
    if (hasEntries && cache.unappliedBytes > 2 * limits.maxUnappliedBytes) return;
    if (message.type === 'snapshot') return this.snapshotTransfers.receive(message);
    if (message.type === 'timeout-now') this.options.view.transferTerm = message.term;
    this.loop.change(() => this.node.step(copyToLogMemory(message)));
  }

  /** Executes a request that only the leader can handle. */
  serve(request: LeaderRequest, deadlineMs: number): Promise<void> {
    if (!this.options.view.leads) return Promise.reject(new LogError('no-leader', 'This node is not the leader.'));
    if (request.method === 'change-membership') return this.membershipChanges.change(request.change, deadlineMs);
    return this.leadershipTransfers.transfer(request.to, deadlineMs);
  }

  now(): number {
    return this.options.clock.monotonic();
  }

  reportUnreachable(nodeId: string): void {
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
   * Called when the database has durably committed everything up to `index`, so the log may be compacted down to its
   * retention limits.
   */
  release(index: number): void {
    const { cache, limits } = this.options;
    const applied = this.appliedIndex.value;
    this.releasedIndex = Math.max(this.releasedIndex, Math.min(index, applied));
    const retainFrom = cache.bytes > limits.snapshotRetainedBytes ? Infinity : this.snapshotTransfers.retainedIndex;
    const compactTo = cache.compactionIndex(limits, Math.min(this.releasedIndex, retainFrom));
    if (compactTo !== undefined) this.compact(compactTo);
  }

  /** Resolves when all writes in progress are on disk. */
  async waitUntilIdle(): Promise<void> {
    await this.writer.waitUntilIdle();
  }

  end(error: LogError): void {
    this.ticker.stop();
    this.loop.end();
    this.writer.end();
    this.commitNotifier.drop();
    this.applyQueue.suspend();
    this.snapshotTransfers.end();
    this.proposer.end(error);
    for (const component of [this.reads, this.membershipChanges, this.leadershipTransfers, this.appliedIndex])
      component.end(error);
  }

  /** `index` must be released. Returns false if the log cannot be compacted now, as while a snapshot is installed. */
  private compact(index: number): boolean {
    const { cache, log, fail } = this.options;
    const applied = this.appliedIndex.value;
    const configuration = this.node.configurationAt(applied);
    const term = cache.term(applied);
    if (configuration === undefined || term === undefined) return false;
    // The files can hold entries that the cache has already dropped.
    if (index >= cache.firstIndex()) cache.compact(index, { index: applied, term, configuration });
    log.compact(index).catch(fail);
    return true;
  }

  private flushInput(): void {
    if (!this.isWaitingForBatch) this.proposer.flush();
    else if (this.batchGate.countPauseTurn()) this.loop.scheduleTurn();
    this.reads.flush();
    this.membershipChanges.flush();
  }

  private get isWaitingForBatch(): boolean {
    return this.options.view.leads && this.batchGate.isClosed;
  }

  private process(ready: Ready): void {
    // A process that lost its directory lock while paused must not send, vote, write or respond.
    this.options.assertLockHeld?.();
    const { softState, receipt, messages, committed, readStates, abortedReads } = ready;
    if (softState !== null || ready.hardState !== null) this.updateView(ready);
    if (ready.snapshot !== null) this.snapshotTransfers.onAccepted();
    if (receipt !== null) this.writer.add(ready);
    this.updateGate(ready);
    for (const message of messages) this.send(message);
    this.applyQueue.add(committed);
    if (readStates.length > 0 || abortedReads.length > 0) this.reads.onResults(readStates, abortedReads);
  }

  private updateGate({ entries, hardState }: Ready): void {
    const last = entries.at(-1);
    if (last !== undefined) this.batchGate.begin(last.index);
    if (hardState === null) return;
    this.batchGate.commit(hardState.commit);
    if (this.proposer.hasQueuedProposals) this.loop.scheduleTurn();
  }

  private updateView({ softState, hardState }: Ready): void {
    const { view } = this.options;
    const currentState = softState ?? { role: view.role, leader: view.leader };
    // The rest is needed only if the leadership has changed.
    if (!view.update(currentState, hardState?.term ?? view.term)) return;
    this.batchGate.open();
    this.proposer.onLeaderChange();
    this.leadershipTransfers.onLeaderChange();
  }

  private send(message: Message): void {
    if (message.type === 'snapshot') this.snapshotTransfers.send(message);
    else this.commitNotifier.send(message);
  }

  private onApplied(entries: readonly Entry[], results: readonly Result[]): void {
    const { index } = entries.at(-1)!;
    this.options.cache.onApplied(entries);
    this.node.markApplied(index);
    this.proposer.onApplied(entries, results);
    this.membershipChanges.onApplied(entries);
    this.appliedIndex.raise(index);
    this.loop.scheduleTurn();
  }

  /**
   * Installs a snapshot. Queued entries are dropped because the snapshot covers them, and nothing is applied until it
   * is durable.
   */
  private async install(snapshot: Snapshot): Promise<void> {
    this.applyQueue.suspend();
    await this.snapshotTransfers.install(snapshot);
    this.releasedIndex = snapshot.index;
    this.appliedIndex.raise(snapshot.index);
    this.proposer.onInstalled(snapshot);
    this.applyQueue.resume();
  }

  private tick(count: number): void {
    this.commitNotifier.flush();
    this.loop.change(() => {
      this.clockGuard.tick();
      for (let ticks = 0; ticks < count; ticks += 1) this.node.tick();
      const now = this.options.clock.monotonic();
      this.snapshotTransfers.tick(now);
      this.purger.tick(now, this.releasedIndex);
      for (const component of [this.proposer, this.reads, this.membershipChanges, this.leadershipTransfers])
        component.expire(now);
    });
  }
}
