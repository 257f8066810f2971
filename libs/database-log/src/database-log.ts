import type {
  Leadership,
  LogConsumer,
  LogIdentity,
  LogStatus,
  PeerIdentity,
  Proposed,
  ReplicatedLog,
  WaitOptions,
} from '@config-guardian/raft-node';
import { LogError, memberId, PeerError } from '@config-guardian/raft-node';
import { Applying } from './applying';
import { Confirming } from './confirming';
import { Connections } from './connections';
import type { Use } from './connections';
import { Feed, LogBehind } from './feed';
import { defaultWaitMs } from './options';
import type { DatabaseLogLimits, DatabaseLogOptions, DatabaseLogTiming } from './options';
import { Pace } from './pace';
import { Proposing } from './proposing';
import { ReplicaMessages } from './replica-messages';
import { Replicas } from './replicas';
import type { Session } from './session';
import { forget, trim } from './statements';
import { statusOf } from './status';
import { textArray } from './text-array';

export interface DatabaseLogParts {
  readonly options: DatabaseLogOptions;
  readonly timing: DatabaseLogTiming;
  readonly limits: DatabaseLogLimits;
  readonly identity: LogIdentity;
}

/** The components that exist between `start` and `stop`. */
interface Running<Result> {
  readonly feed: Feed;
  readonly applier: Applying<Result>;
  readonly confirmer: Confirming;
  readonly proposer: Proposing<Result>;
}

const tickMs = 50;
const trimEveryMs = 5_000;

/** A replicated log that is stored in a PostgreSQL database shared by all replicas. See DESIGN.md. */
export class DatabaseLog<Result> implements ReplicatedLog<Result> {
  readonly identity: LogIdentity;
  readonly member: string;
  readonly #connections: Connections;
  readonly #replicas: Replicas;
  readonly #messages: ReplicaMessages;
  readonly #paces: { readonly reads: Pace; readonly proposals: Pace };
  #running: Running<Result> | undefined;
  #phase: 'opened' | 'serving' | 'stopping' | 'ended' = 'opened';
  #ticks: NodeJS.Timeout | undefined;
  #stopped: Promise<void> | undefined;
  /** Indexes up to which the tables contain the state, each with the time at which that was reached. */
  #released: { readonly index: number; readonly at: number }[] = [];
  #trimmedAt = 0;

  constructor(private readonly parts: DatabaseLogParts) {
    const { options, timing, identity } = parts;
    const { onPeer = nothing, onWarning = nothing, answer = refuse } = options;
    this.identity = identity;
    this.member = memberId(identity.nodeId, identity.incarnation);
    this.#paces = {
      // The threshold is low because several processes may share a machine, whose cores can all be busy while each
      // event loop is mostly idle.
      reads: new Pace(timing.gatherMs, 0.1),
      // A proposal also waits for disks and locks, so at a lower threshold the pause would cost more than it saves.
      proposals: new Pace(timing.paceMs, 0.5),
    };
    this.#connections = new Connections({
      connection: options.connection,
      timing,
      onOpen: (use, session) => this.#use(use, session),
      onOtherPrimary: options.onOtherPrimary ?? nothing,
      onWarning,
    });
    this.#replicas = new Replicas({
      clusterId: identity.clusterId,
      member: this.member,
      replica: options.replica,
      timing,
      // 0 while the state is loading, so that the log is not trimmed.
      appliedIndex: () => this.#running?.applier.applied.value ?? 0,
      isAble: () => this.#phase === 'serving',
      durable: () => this.#connections.get('propose'),
      onPeer,
    });
    this.#messages = new ReplicaMessages({ member: this.member, answer, peerOf: (member) => this.#peerOf(member) });
    this.#connections.start();
  }

  async start(consumer: LogConsumer<Result>): Promise<void> {
    if (this.#phase !== 'opened' || this.#running !== undefined)
      throw stoppedError('The log has already been started.');
    const { timing, limits, identity, options } = this.parts;
    const fail = (error: unknown): void => this.#fail(error);
    const describeProblem = (): string => this.#trouble();
    const applier = new Applying<Result>({
      consumer,
      onApplied: (batch, from, results) => proposer.settle(batch, from, results),
      fail,
    });
    const feed = new Feed(consumer.appliedIndex, (batch, from) => applier.add(batch, from));
    const shared = { feed, clusterId: identity.clusterId, timing, limits, describeProblem, fail };
    const confirmer = new Confirming({ ...shared, room: () => applier.room(), shownIndex: options.shownIndex ?? 0 });
    const proposer = new Proposing<Result>({
      ...shared,
      pace: this.#paces.proposals,
      fetch: (session, upTo) => confirmer.fetch(session, upTo),
    });
    this.#running = { feed, applier, confirmer, proposer };
    for (const use of ['propose', 'confirm'] as const) {
      const session = this.#connections.get(use);
      if (session) this.#use(use, session);
    }
    this.#ticks = setInterval(() => this.#tick(), tickMs);
    this.#ticks.unref();
    await applier.applied.untilReached(await confirmer.ask(Infinity));
    await this.#replicas.requireOwnName();
    if (this.#phase !== 'opened') throw stoppedError('The log was stopped during startup.');
    this.#phase = 'serving';
    // A lone replica holds the lease after its second heartbeat, so it is the leader from the start.
    await this.#replicas.beat();
    await this.#replicas.beat();
  }

  propose(data: Uint8Array, { deadlineMs }: WaitOptions = {}): Promise<Proposed<Result>> {
    return this.#serving(({ proposer }) => proposer.propose(data, deadlineMs ?? performance.now() + defaultWaitMs));
  }

  readIndex({ deadlineMs }: WaitOptions = {}): Promise<number> {
    return this.#serving(({ confirmer }) => confirmer.ask(deadlineMs ?? performance.now() + defaultWaitMs));
  }

  get gatherMs(): number {
    return this.#paces.reads.ms;
  }

  changeMembership(): Promise<void> {
    const reason = 'Membership cannot be changed: replicas that share a database are members for as long as they run.';
    return Promise.reject(new LogError('refused', reason, 'no-change'));
  }

  /** Transfers the lease. */
  transferLeadership(to: string | null, { deadlineMs }: WaitOptions = {}): Promise<void> {
    return this.#serving(() => this.#replicas.transfer(to, deadlineMs ?? performance.now() + defaultWaitMs));
  }

  onLeadership(listener: (now: Leadership) => void): void {
    this.#replicas.onLeadership(listener);
  }

  release(index: number): void {
    const last = this.#released.at(-1);
    const now = performance.now();
    if (last !== undefined && now - last.at < trimEveryMs) return;
    // Keep only the newest position that is old enough to trim. A replica without the lease never trims, so its list
    // would otherwise keep growing.
    while (this.#released[1] && now - this.#released[1].at >= this.parts.timing.keptMs) this.#released.shift();
    this.#released.push({ index, at: now });
  }

  /** Sends a request to another replica. Rejects with a PeerError. */
  request(nodeId: string, method: string, body: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    const other = this.#replicas.others.find(({ identity }) => identity.nodeId === nodeId);
    if (other === undefined) return Promise.reject(new PeerError('unreachable', `replica ${nodeId} is not running`));
    return this.#messages.ask(other.member, method, body, timeoutMs);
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
    return (this.#stopped ??= this.#finish());
  }

  #peerOf(member: string): PeerIdentity | undefined {
    const other = this.#replicas.others.find((replica) => replica.member === member);
    return other && this.#replicas.peerOf(other);
  }

  #use(use: Use, session: Session): void {
    if (use === 'propose') {
      this.#running?.proposer.use(session);
      // A write needs both connections, and after a failover this one opens well before the other, so use it for both.
      if (!this.#connections.get('confirm')) this.#running?.confirmer.use(session);
    } else if (use === 'confirm') this.#running?.confirmer.use(session);
    else {
      // Heartbeats and messages need not survive a crash, so their commits are asynchronous.
      session.run('SET synchronous_commit = off').catch(nothing);
      this.#replicas.use(session);
      void this.#messages.use(session);
    }
  }

  #tick(): void {
    const now = performance.now();
    for (const pace of Object.values(this.#paces)) pace.tick();
    this.#running?.proposer.tick(now);
    this.#running?.confirmer.tick(now);
    if (now - this.#trimmedAt > trimEveryMs) void this.#trim(now);
  }

  /** Deletes entries that every live replica has applied and that have been in the tables for long enough. */
  async #trim(now: number): Promise<void> {
    this.#trimmedAt = now;
    const old = this.#released.filter(({ at }) => now - at >= this.parts.timing.keptMs);
    const session = this.#connections.get('live');
    if (this.#replicas.leads) void session?.ask(forget, [textArray([])]).catch(nothing);
    const index = Math.min(old.at(-1)?.index ?? 0, ...this.#replicas.others.map(({ appliedIndex }) => appliedIndex));
    if (!this.#replicas.leads || session === undefined || index === 0) return;
    this.#released = this.#released.slice(old.length);
    await session.ask(trim, [index]).catch(nothing);
  }

  #trouble(): string {
    const { lastError } = this.#connections;
    return lastError === '' ? '' : `: ${lastError}`;
  }

  #serving<T>(work: (running: Running<Result>) => Promise<T>): Promise<T> {
    if (this.#phase === 'opened') return Promise.reject(new LogError('no-leader', 'The log is still being replayed.'));
    if (this.#phase !== 'serving' || this.#running === undefined)
      return Promise.reject(stoppedError('The log is stopped.'));
    return work(this.#running);
  }

  async #finish(): Promise<void> {
    if (this.#phase !== 'ended') {
      const wasServing = this.#phase === 'serving';
      this.#phase = 'stopping';
      const endsAt = performance.now() + this.parts.limits.stopMs;
      while (wasServing && (this.#running?.proposer.size ?? 0) > 0 && performance.now() < endsAt) await pause();
      await Promise.race([this.#replicas.leave(), pause(endsAt - performance.now())]);
    }
    this.#end(stoppedError('The log is stopped.'));
    await this.#running?.applier.stop();
  }

  #end(error: LogError): void {
    this.#phase = 'ended';
    clearInterval(this.#ticks);
    this.#running?.proposer.end(error);
    this.#running?.confirmer.end(error);
    this.#replicas.end();
    this.#messages.end();
    this.#connections.stop();
  }

  #fail(error: unknown): void {
    if (this.#phase === 'ended') return;
    const { onBehind, onFatal } = this.parts.options;
    if (error instanceof LogBehind) {
      this.#end(new LogError('no-leader', 'This replica is reloading its state.'));
      onBehind(error.message);
    } else {
      this.#end(stoppedError('The log has failed and the process is exiting.'));
      onFatal(error instanceof Error ? error : new Error(String(error)));
    }
    void this.#running?.applier.stop();
  }
}

const nothing = (): void => undefined;

const pause = (ms = 5): Promise<void> =>
  new Promise((resolve) => {
    setTimeout(resolve, Math.max(0, ms)).unref();
  });

const refuse = (method: string): Promise<Uint8Array> =>
  Promise.reject(new PeerError('unknown-method', `no handler for ${method}`));

const stoppedError = (message: string): LogError => new LogError('stopped', message);
