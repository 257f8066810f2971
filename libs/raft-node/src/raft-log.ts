import { CommitLost, EntriesLost, memberId, type MemberId, type MembershipChange } from '@config-guardian/raft';
import type { Clock } from './clock';
import { readLog } from './driver/boot';
import { type LeaderRequest, sendToLeader } from './driver/leader-requests';
import { LeaderView } from './driver/leader-view';
import type { ObserveWrite } from './driver/log-writer';
import { DEFAULT_TIMEOUT_MS, type LogLimits } from './driver/limits';
import { PeerHandlers } from './driver/peer-handlers';
import { RunningMember, type Timing } from './driver/running-member';
import { DatabaseRebuild } from './driver/snapshots/database-rebuild';
import { openedStatus, runningStatus } from './driver/status';
import type { Unlock } from './disk/file-system';
import type { DurableLog, OpenedLog } from './durable-log';
import { LogMismatch } from './log-mismatch';
import {
  type Leadership,
  type LogConsumer,
  LogError,
  type LogStatus,
  type ProposalResult,
  type ReplicatedLog,
  type WaitOptions,
} from './replicated-log';
import type { Transport, TransportHandlers } from './transport/transport';
import type { LogIdentity } from './wal/record';

export interface RaftLogDependencies {
  readonly log: DurableLog;
  readonly unlock: Unlock;
  readonly limits: LogLimits;
  readonly timing: Timing;
  readonly clock: Clock;
  readonly random: () => number;
  readonly transport: Pick<Transport, 'send' | 'request'> | undefined;
  readonly snapshotsDirectory: string | undefined;
  readonly observeWrite: ObserveWrite | undefined;
  readonly onFatal: (error: Error) => void;
  readonly onWarning: (message: string) => void;
}

/** One member of a Raft group of any size, including a single node. */
export class RaftLog<Result> implements ReplicatedLog<Result> {
  readonly identity: LogIdentity;
  readonly member: MemberId;
  /** Handlers for messages and requests from the other members. */
  readonly handlers: TransportHandlers;
  private readonly view = new LeaderView();
  private phase: 'opened' | 'serving' | 'stopping' | 'ended' = 'opened';
  private running: RunningMember<Result> | undefined;
  private rebuild: DatabaseRebuild | undefined;
  /** The consumer can call `release` and `purge` before the log has started, and may never call them again. */
  private readonly beforeStart = { releasedIndex: 0, purgedIndex: 0 };
  private stopPromise: Promise<void> | undefined;
  private closePromise: Promise<void> | undefined;
  private fatalError: Error | undefined;

  constructor(private readonly dependencies: RaftLogDependencies) {
    this.identity = dependencies.log.opened.identity;
    this.member = memberId(this.identity.nodeId, this.identity.incarnation);
    this.handlers = new PeerHandlers(
      this.identity.clusterId,
      () => this.running,
      (nodeId) => this.rebuild?.onContact(nodeId),
    );
  }

  async start(consumer: LogConsumer<Result>): Promise<void> {
    if (this.phase !== 'opened' || this.running !== undefined) throw stoppedError('The log has already been started.');
    const { view, member, dependencies } = this;
    const {
      log,
      limits,
      timing,
      clock,
      random,
      transport,
      snapshotsDirectory,
      observeWrite,
      onWarning: warn,
    } = dependencies;
    const fail = (error: unknown): void => this.fail(error);
    const cache = await readLog(log, await this.rebuildIfBehind(consumer), consumer);
    const running = new RunningMember<Result>({
      log,
      cache,
      consumer,
      view,
      limits,
      timing,
      clock,
      random,
      transport,
      snapshotsDirectory,
      observeWrite,
      member,
      warn,
      fail,
      assertLockHeld: dependencies.unlock.assertLockHeld,
    });
    this.running = running;
    running.release(this.beforeStart.releasedIndex);
    running.purger.request(this.beforeStart.purgedIndex);
    await running.start();
    if (running.isOnlyVoter) await this.waitForReplay(running);
    if (this.phase === 'opened') this.phase = 'serving';
  }

  propose(data: Uint8Array, { deadlineMs }: WaitOptions = {}): Promise<ProposalResult<Result>> {
    return this.whenServing((running) => running.proposer.propose(data, deadlineMs));
  }

  readIndex({ deadlineMs }: WaitOptions = {}): Promise<number> {
    return this.whenServing((running) => running.reads.readIndex(deadlineMs));
  }

  changeMembership(change: MembershipChange, options: WaitOptions = {}): Promise<void> {
    return this.requestFromLeader({ method: 'change-membership', change }, options);
  }

  transferLeadership(to: string | null, options: WaitOptions = {}): Promise<void> {
    return this.requestFromLeader({ method: 'transfer-leadership', to }, options);
  }

  onLeadership(listener: (leadership: Leadership) => void): void {
    this.view.onChange(listener);
  }

  release(index: number): void {
    if (this.running === undefined) this.beforeStart.releasedIndex = index;
    else if (this.phase !== 'ended') this.running.release(index);
  }

  purge(index: number): void {
    if (this.running === undefined) this.beforeStart.purgedIndex = index;
    else this.running.purger.request(index);
  }

  status(): LogStatus {
    const { running, view, dependencies } = this;
    if (running === undefined) return openedStatus(dependencies.log.opened);
    return runningStatus(running, view, dependencies.log.opened, this.phase === 'ended');
  }

  stop(): Promise<void> {
    return (this.stopPromise ??= this.stopGracefully());
  }

  /** Fetches a snapshot if the log cannot bring the database up to date. Resolves with the log's state after that. */
  private async rebuildIfBehind({ appliedIndex, snapshots }: LogConsumer<Result>): Promise<OpenedLog> {
    const { log, transport, snapshotsDirectory: directory, clock, onWarning: warn } = this.dependencies;
    const isBehind = appliedIndex < log.opened.firstIndex - 1;
    if (!isBehind || snapshots === undefined || transport === undefined || directory === undefined) return log.opened;
    this.rebuild = new DatabaseRebuild({ log, appliedIndex, snapshots, directory, transport, clock, warn });
    const opened = await this.rebuild.run();
    if (this.phase !== 'opened') throw stoppedError('The log was stopped while the database was being rebuilt.');
    return opened;
  }

  /**
   * Waits until all existing entries are applied. The read index covers them, because the new leader's no-op follows
   * them.
   */
  private async waitForReplay(running: RunningMember<Result>): Promise<void> {
    try {
      await running.appliedIndex.untilReached(await running.reads.readIndex(Infinity));
    } catch (error) {
      throw this.fatalError ?? error;
    }
  }

  private whenServing<T>(work: (running: RunningMember<Result>) => Promise<T>): Promise<T> {
    if (this.phase === 'opened') return Promise.reject(new LogError('no-leader', 'The log is still being replayed.'));
    if (this.phase !== 'serving') return Promise.reject(stoppedError('The log is stopped.'));
    return work(this.running!);
  }

  private requestFromLeader(request: LeaderRequest, { deadlineMs }: WaitOptions): Promise<void> {
    const { view, dependencies } = this;
    const { clock, transport } = dependencies;
    return this.whenServing((running) => {
      const serve = running.serve.bind(running);
      return sendToLeader(
        { view, clock, transport, serve },
        request,
        deadlineMs ?? clock.monotonic() + DEFAULT_TIMEOUT_MS,
      );
    });
  }

  private async stopGracefully(): Promise<void> {
    const { running } = this;
    if (this.phase !== 'ended') {
      this.phase = 'stopping';
      if (running !== undefined) await this.drain(running);
    }
    this.end(stoppedError('The log is stopped.'));
    await running?.waitUntilIdle();
    this.closePromise ??= this.dependencies.log.close();
    await this.closePromise.finally(this.dependencies.unlock);
  }

  /**
   * Transfers leadership before this node stops, so that the cluster is not left without a leader, and waits for
   * pending proposals.
   */
  private async drain(running: RunningMember<Result>): Promise<void> {
    const { clock, limits } = this.dependencies;
    const deadlineMs = clock.monotonic() + limits.stopMs;
    if (this.view.leads && !running.isOnlyVoter) {
      await running.leadershipTransfers.transfer(null, deadlineMs).catch(() => undefined);
    }
    while (!this.hasEnded() && !running.isIdle && clock.monotonic() < deadlineMs) {
      await new Promise<void>((resolve) => clock.after(DRAIN_POLL_MS, resolve));
    }
  }

  private hasEnded(): boolean {
    return this.phase === 'ended';
  }

  private end(error: LogError): void {
    this.phase = 'ended';
    this.rebuild?.cancel();
    this.running?.end(error);
  }

  private fail(error: unknown): void {
    if (this.phase === 'ended') return;
    this.fatalError = this.toActionableError(error);
    this.end(stoppedError('The log has failed and the process is exiting.'));
    // Keep the lock until `stop` or process exit, because the failed component may still be writing.
    this.closePromise ??= this.dependencies.log.close().catch(() => undefined);
    this.dependencies.onFatal(this.fatalError);
  }

  private toActionableError(error: unknown): Error {
    const { nodeId } = this.dependencies.log.opened.identity;
    if (error instanceof CommitLost) {
      return new LogMismatch(
        `The other nodes have lost entries that ${nodeId} knows to be committed (${error.message}): at least one ` +
          `of their disks is an old copy or was wiped. Acknowledged writes may exist only on ${nodeId}, so keep ` +
          'its disk. Stop the other nodes and put their latest disks back. If those are gone, run "config-guardian ' +
          `recover" on ${nodeId} (in a checkout: "npm run recover") and let the others rejoin. To discard the ` +
          `writes that only it has, remove ${nodeId} from the cluster instead.`,
      );
    }
    if (!(error instanceof EntriesLost)) return error instanceof Error ? error : new Error(String(error));
    return new LogMismatch(
      `The log of ${nodeId} is missing entries that ${nodeId} has acknowledged (${error.message}): its disk is ` +
        `an old copy. Put the latest disk back. If it is gone, remove ${nodeId} from the cluster, and start the ` +
        'node with an empty DATA_DIR, an empty database, a new NODE_ID and CLUSTER_JOIN.',
    );
  }
}

const DRAIN_POLL_MS = 5;

function stoppedError(message: string): LogError {
  return new LogError('stopped', message);
}
