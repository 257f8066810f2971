import {
  type Leadership,
  type LogConsumer,
  LogError,
  type LogIdentity,
  type LogStatus,
  memberId,
  PeerError,
  type PeerIdentity,
  type ProposalResult,
  type ReplicatedLog,
  type WaitOptions,
} from '@config-guardian/raft-node';
import { Applier } from './applier';
import { ReadConfirmer } from './read-confirmer';
import { Connections, type Purpose } from './connections';
import { Feed, StateReloadRequired } from './feed';
import { type DatabaseLogLimits, type DatabaseLogOptions, type DatabaseLogTiming, defaultTimeoutMs } from './options';
import { Throttle } from './throttle';
import { Proposer } from './proposer';
import { ReplicaMessages } from './replica-messages';
import { Replicas } from './replicas';
import type { Session } from './session';
import { findLostBatch, removeReplicas, trimEntries } from './statements';
import { statusOf } from './status';
import { textArray } from './text-array';

export interface DatabaseLogConfig {
  readonly options: DatabaseLogOptions;
  readonly timing: DatabaseLogTiming;
  readonly limits: DatabaseLogLimits;
  readonly identity: LogIdentity;
}

/** The components that exist between `start` and `stop`. */
interface Running<Result> {
  readonly feed: Feed;
  readonly applier: Applier<Result>;
  readonly confirmer: ReadConfirmer;
  readonly proposer: Proposer<Result>;
}

const tickMs = 50;
const trimIntervalMs = 5_000;

/**
 * A replicated log that is stored in a PostgreSQL database shared by all replicas. See DESIGN.md.
 *
 * `Proposer` appends batches, and `ReadConfirmer` runs read barriers and fetches the batches of other replicas. Both
 * pass them to `Feed`, which orders them for `Applier`, which calls the consumer. `Replicas` tracks the lease, whose
 * holder is the leader. Only the leader trims the log.
 */
export class DatabaseLog<Result> implements ReplicatedLog<Result> {
  readonly identity: LogIdentity;
  readonly member: string;
  readonly #connections: Connections;
  readonly #replicas: Replicas;
  readonly #messages: ReplicaMessages;
  readonly #throttles: { readonly reads: Throttle; readonly proposals: Throttle };
  #running: Running<Result> | undefined;
  #phase: 'opened' | 'serving' | 'stopping' | 'ended' = 'opened';
  #tickTimer: NodeJS.Timeout | undefined;
  #stopped: Promise<void> | undefined;
  /** The indexes passed to `release`, with the time of each call. The state tables include everything up to them. */
  #releasedIndexes: { readonly index: number; readonly at: number }[] = [];
  #trimmedAt = 0;
  #trimmedIndex = 0;
  #lastReleasedIndex = 0;

  constructor(private readonly config: DatabaseLogConfig) {
    const { options, timing, identity } = config;
    const { onPeer = noop, onWarning = noop, handleRequest = rejectUnknownMethod } = options;
    this.identity = identity;
    this.member = memberId(identity.nodeId, identity.incarnation);
    this.#throttles = {
      // The threshold is low because several processes may share a machine, whose cores can all be busy while each
      // event loop is mostly idle.
      reads: new Throttle(timing.gatherMs, 0.1),
      // A proposal also waits for disks and locks, so at a lower threshold the pause would cost more time than it
      // saves.
      proposals: new Throttle(timing.paceMs, 0.5),
    };
    this.#connections = new Connections({
      connection: options.connection,
      timing,
      onOpen: (purpose, session) => this.#assignSession(purpose, session),
      onPrimaryChanged: options.onPrimaryChanged ?? noop,
      onWarning,
    });
    this.#replicas = new Replicas({
      clusterId: identity.clusterId,
      member: this.member,
      replica: options.replica,
      timing,
      // 0 while the state is loading, so that the log is not trimmed.
      appliedIndex: () => this.#running?.applier.applied.value ?? 0,
      canLead: () => this.#phase === 'serving',
      durableSession: () => this.#connections.get('propose'),
      onPeer,
    });
    this.#messages = new ReplicaMessages({
      member: this.member,
      handleRequest,
      peerOf: (member) => this.#peerOf(member),
    });
    this.#connections.start();
  }

  async start(consumer: LogConsumer<Result>): Promise<void> {
    if (this.#phase !== 'opened' || this.#running !== undefined)
      throw stoppedError('The log has already been started.');
    const { timing, limits, identity, options } = this.config;
    const fail = (error: unknown): void => this.#fail(error);
    const describeProblem = (): string => this.#describeProblem();
    const applier = new Applier<Result>({
      consumer,
      // `proposer` is created below, before anything can be applied.
      onApplied: (batch, from, results) => proposer.settle(batch, from, results),
      fail,
    });
    const feed = new Feed(consumer.appliedIndex, (batch, from) => applier.add(batch, from));
    const sharedOptions = { feed, clusterId: identity.clusterId, timing, limits, describeProblem, fail };
    const confirmer = new ReadConfirmer({
      ...sharedOptions,
      waitForCapacity: () => applier.waitForCapacity(),
      exposedIndex: options.exposedIndex ?? 0,
    });
    const proposer = new Proposer<Result>({
      ...sharedOptions,
      throttle: this.#throttles.proposals,
      onAppend: options.onAppend ?? noop,
      fetch: (session, upTo) => confirmer.fetch(session, upTo),
    });
    this.#running = { feed, applier, confirmer, proposer };
    for (const purpose of ['propose', 'confirm'] as const) {
      const session = this.#connections.get(purpose);
      if (session) this.#assignSession(purpose, session);
    }
    this.#tickTimer = setInterval(() => this.#tick(), tickMs);
    this.#tickTimer.unref();
    await applier.applied.untilReached(await confirmer.readIndex(Infinity));
    await this.#replicas.requireUniqueNodeId();
    if (this.#phase !== 'opened') throw stoppedError('The log was stopped during startup.');
    this.#phase = 'serving';
    // A lone replica holds the lease after its second heartbeat, so it is the leader from the start.
    await this.#replicas.heartbeat();
    await this.#replicas.heartbeat();
  }

  propose(data: Uint8Array, { deadlineMs }: WaitOptions = {}): Promise<ProposalResult<Result>> {
    return this.#whenServing(({ proposer }) =>
      proposer.propose(data, deadlineMs ?? performance.now() + defaultTimeoutMs),
    );
  }

  readIndex({ deadlineMs }: WaitOptions = {}): Promise<number> {
    return this.#whenServing(({ confirmer }) =>
      confirmer.readIndex(deadlineMs ?? performance.now() + defaultTimeoutMs),
    );
  }

  /** Whether the server behind this connection lacks entries that this replica has received. */
  async hasLostEntries(connection: {
    query(text: string, values: readonly unknown[]): Promise<{ readonly rows: readonly unknown[] }>;
  }): Promise<boolean> {
    const tail = this.#running?.feed.tail;
    if (!tail || tail.batch === null) return false;
    return (await connection.query(findLostBatch, [tail.index, tail.batch])).rows.length > 0;
  }

  get gatherMs(): number {
    return this.#throttles.reads.pauseMs;
  }

  changeMembership(): Promise<void> {
    const reason = 'Membership cannot be changed: replicas that share a database are members for as long as they run.';
    return Promise.reject(new LogError('refused', reason, 'no-change'));
  }

  /** Transfers the lease. */
  transferLeadership(to: string | null, { deadlineMs }: WaitOptions = {}): Promise<void> {
    return this.#whenServing(() => this.#replicas.transfer(to, deadlineMs ?? performance.now() + defaultTimeoutMs));
  }

  onLeadership(listener: (leadership: Leadership) => void): void {
    this.#replicas.onLeadership(listener);
  }

  release(index: number): void {
    this.#lastReleasedIndex = index;
    const last = this.#releasedIndexes.at(-1);
    const now = performance.now();
    if (last !== undefined && now - last.at < trimIntervalMs) return;
    // Keep only the newest index that is old enough to trim. A replica without the lease never trims, so
    // its list would otherwise keep growing.
    while (this.#releasedIndexes[1] && now - this.#releasedIndexes[1].at >= this.config.timing.retentionMs)
      this.#releasedIndexes.shift();
    this.#releasedIndexes.push({ index, at: now });
  }

  /** Sends a request to another replica. Rejects with a PeerError. */
  request(nodeId: string, method: string, body: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    const other = this.#replicas.others.find(({ identity }) => identity.nodeId === nodeId);
    if (other === undefined) return Promise.reject(new PeerError('unreachable', `replica ${nodeId} is not running`));
    return this.#messages.request(other.member, method, body, timeoutMs);
  }

  /** The other live replicas. */
  get peers(): readonly PeerIdentity[] {
    return this.#replicas.others.map((replica) => this.#replicas.peerOf(replica));
  }

  status(): LogStatus {
    const { feed, applier, proposer } = this.#running ?? {};
    return statusOf(this.identity, this.#replicas, {
      lastIndex: feed?.tail.index ?? 0,
      appliedIndex: applier?.applied.value ?? 0,
      pendingProposals: proposer?.size ?? 0,
    });
  }

  stop(): Promise<void> {
    return (this.#stopped ??= this.#stopGracefully());
  }

  #peerOf(member: string): PeerIdentity | undefined {
    const other = this.#replicas.others.find((replica) => replica.member === member);
    return other && this.#replicas.peerOf(other);
  }

  #assignSession(purpose: Purpose, session: Session): void {
    if (purpose === 'propose') {
      this.#running?.proposer.setSession(session);
      // A write needs both the proposer and the confirmer. After a failover the `propose` connection opens well before
      // the `confirm` connection, so the confirmer borrows it until then.
      if (!this.#connections.get('confirm')) this.#running?.confirmer.setSession(session);
    } else if (purpose === 'confirm') this.#running?.confirmer.setSession(session);
    else {
      // Heartbeats and messages need not survive a crash, so their commits are asynchronous.
      session.run('SET synchronous_commit = off').catch(noop);
      this.#replicas.setSession(session);
      void this.#messages.setSession(session);
    }
  }

  #tick(): void {
    const now = performance.now();
    for (const throttle of Object.values(this.#throttles)) throttle.tick();
    this.#running?.proposer.tick(now);
    this.#running?.confirmer.tick(now);
    if (now - this.#trimmedAt > trimIntervalMs) void this.#trim(now);
  }

  /** Deletes entries that every live replica has applied and that have been in the state tables for `retentionMs`. */
  async #trim(now: number): Promise<void> {
    this.#trimmedAt = now;
    // `release` skips indexes that follow each other closely. The last one must not wait for another write, because
    // its entries may hold values that were erased.
    if (this.#lastReleasedIndex > (this.#releasedIndexes.at(-1)?.index ?? this.#trimmedIndex))
      this.release(this.#lastReleasedIndex);
    const trimmable = this.#releasedIndexes.filter(({ at }) => now - at >= this.config.timing.retentionMs);
    const session = this.#connections.get('live');
    // With an empty list, this statement only deletes old undelivered messages.
    if (this.#replicas.leads) void session?.query(removeReplicas, [textArray([])]).catch(noop);
    const index = Math.min(
      trimmable.at(-1)?.index ?? 0,
      ...this.#replicas.others.map(({ appliedIndex }) => appliedIndex),
    );
    if (!this.#replicas.leads || session === undefined || index === 0) return;
    this.#releasedIndexes = this.#releasedIndexes.slice(trimmable.length);
    await session.query(trimEntries, [index]).then(() => (this.#trimmedIndex = index), noop);
  }

  #describeProblem(): string {
    const { lastError } = this.#connections;
    return lastError === '' ? '' : `: ${lastError}`;
  }

  #whenServing<T>(work: (running: Running<Result>) => Promise<T>): Promise<T> {
    if (this.#phase === 'opened') return Promise.reject(new LogError('no-leader', 'The log is still being replayed.'));
    if (this.#phase !== 'serving' || this.#running === undefined)
      return Promise.reject(stoppedError('The log is stopped.'));
    return work(this.#running);
  }

  async #stopGracefully(): Promise<void> {
    if (this.#phase !== 'ended') {
      const wasServing = this.#phase === 'serving';
      this.#phase = 'stopping';
      const deadlineMs = performance.now() + this.config.limits.stopMs;
      while (wasServing && (this.#running?.proposer.size ?? 0) > 0 && performance.now() < deadlineMs) await sleep();
      await Promise.race([this.#replicas.leave(), sleep(deadlineMs - performance.now())]);
    }
    this.#end(stoppedError('The log is stopped.'));
    await this.#running?.applier.stop();
  }

  #end(error: LogError): void {
    this.#phase = 'ended';
    clearInterval(this.#tickTimer);
    this.#running?.proposer.end(error);
    this.#running?.confirmer.end(error);
    this.#replicas.end();
    this.#messages.end();
    this.#connections.stop();
  }

  #fail(error: unknown): void {
    if (this.#phase === 'ended') return;
    const { onBehind, onFatal } = this.config.options;
    if (error instanceof StateReloadRequired) {
      this.#end(new LogError('no-leader', 'This replica is reloading its state.'));
      onBehind(error.message);
    } else {
      this.#end(stoppedError('The log has failed and the process is exiting.'));
      onFatal(error instanceof Error ? error : new Error(String(error)));
    }
    void this.#running?.applier.stop();
  }
}

const noop = (): void => undefined;

const sleep = (ms = 5): Promise<void> =>
  new Promise((resolve) => {
    setTimeout(resolve, Math.max(0, ms)).unref();
  });

const rejectUnknownMethod = (method: string): Promise<Uint8Array> =>
  Promise.reject(new PeerError('unknown-method', `no handler for ${method}`));

const stoppedError = (message: string): LogError => new LogError('stopped', message);
