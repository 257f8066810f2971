import { type Leadership, LogError, memberId, type PeerIdentity } from '@config-guardian/raft-node';
import type { DatabaseLogTiming, ReplicaIdentity } from './options';
import type { Row } from './prepared-query';
import type { Session } from './session';
import { heartbeat, removeReplicas, assignLease } from './statements';
import { textArray } from './text-array';

/** Another replica, as of its last heartbeat. */
export interface Replica {
  /** The member ID: the node ID and an incarnation, which tells apart processes with the same node ID. */
  readonly member: string;
  readonly identity: ReplicaIdentity;
  readonly appliedIndex: number;
  /** When a new heartbeat from the other replica was last seen here, from `performance.now()`. */
  readonly seenAt: number;
}

interface TrackedReplica extends Replica {
  /** The replica's heartbeat counter. */
  readonly heartbeatCount: number;
  /** The number of consecutive checks that found neither a connection nor a new heartbeat. */
  readonly misses: number;
}

export interface ReplicasOptions {
  readonly clusterId: string;
  readonly member: string;
  readonly replica: ReplicaIdentity;
  readonly timing: DatabaseLogTiming;
  readonly appliedIndex: () => number;
  /** Whether this replica is ready to become the leader. */
  readonly canLead: () => boolean;
  /** Returns the connection for statements whose commit a standby must confirm. */
  readonly durableSession: () => Session | undefined;
  readonly onPeer: (peer: PeerIdentity) => void;
}

/** The delay between checks for the first connection. */
const connectionPollMs = 5;
/** A live replica may briefly lose its connection, so it counts as dead only after two consecutive misses. */
const maxMisses = 2;

/**
 * Tracks which replicas are alive and which one holds the lease. The lease holder is the leader: it runs the leader
 * tasks and writes the state tables. No synchronized clocks are needed. A replica counts as dead when the others have
 * seen no new heartbeat for a lease period, or when it no longer has a connection. The holder considers its own lease
 * expired before the others do.
 */
export class Replicas {
  readonly #others = new Map<string, TrackedReplica>();
  #session: Session | undefined;
  #timer: NodeJS.Timeout | undefined;
  #pendingHeartbeat: Promise<void> | undefined;
  #leaseHolder: string | null = null;
  #term = 0;
  /** When the last acknowledged heartbeat was sent. */
  #heartbeatAt = -Infinity;
  #announcedLeadership: Leadership = { leads: false, leaderId: null, term: 0 };
  readonly #listeners: ((leadership: Leadership) => void)[] = [];
  #isStopped = false;
  /** How many times this replica has taken over the lease from a dead holder. */
  takeovers = 0;

  constructor(private readonly options: ReplicasOptions) {}

  get others(): readonly Replica[] {
    return [...this.#others.values()].filter((replica) => this.#isAlive(replica));
  }

  get leads(): boolean {
    return (
      this.#leaseHolder === this.options.member && performance.now() - this.#heartbeatAt < this.options.timing.leaseMs
    );
  }

  get leadership(): Leadership {
    const holder = this.others.find(({ member }) => member === this.#leaseHolder);
    const leaderId = this.leads ? this.options.replica.nodeId : (holder?.identity.nodeId ?? null);
    return { leads: this.leads, leaderId, term: this.#term };
  }

  onLeadership(listener: (leadership: Leadership) => void): void {
    this.#listeners.push(listener);
  }

  setSession(session: Session): void {
    this.#session = session;
    // This replica could not see heartbeats while disconnected, so it must not consider the others dead.
    const now = performance.now();
    for (const [member, other] of this.#others) this.#others.set(member, { ...other, seenAt: now, misses: 0 });
    void this.heartbeat();
  }

  /** Sends a heartbeat and reads those of the other replicas. Resolves even if the database is unavailable. */
  heartbeat(): Promise<void> {
    return (this.#pendingHeartbeat ??= this.#sendHeartbeat().finally(() => {
      this.#pendingHeartbeat = undefined;
      clearTimeout(this.#timer);
      if (this.#isStopped) return;
      this.#timer = setTimeout(() => void this.heartbeat(), this.options.timing.heartbeatMs);
      this.#timer.unref();
    }));
  }

  /**
   * Rejects if another live replica has the same node ID. If that replica has just crashed, waits until it counts as
   * dead.
   */
  async requireUniqueNodeId(): Promise<void> {
    const { replica, timing } = this.options;
    const findDuplicate = (): TrackedReplica | undefined =>
      [...this.#others.values()].find((other) => other.identity.nodeId === replica.nodeId && this.#isAlive(other));
    // The first heartbeat response lists the other replicas.
    while (this.#heartbeatAt === -Infinity && !this.#isStopped) {
      await this.heartbeat();
      await new Promise((resolve) => setTimeout(resolve, connectionPollMs));
    }
    const firstDuplicate = findDuplicate();
    for (let duplicate = firstDuplicate; duplicate !== undefined; duplicate = findDuplicate()) {
      // A replica that has sent two more heartbeats since the first check is running, and has not just crashed.
      if (
        firstDuplicate &&
        duplicate.member === firstDuplicate.member &&
        duplicate.heartbeatCount > firstDuplicate.heartbeatCount + 1
      )
        throw new Error(
          `NODE_ID: another replica named ${replica.nodeId} is using this database. Give each replica its own ` +
            'NODE_ID; the default is the host name.',
        );
      await new Promise((resolve) => setTimeout(resolve, timing.heartbeatMs / 5));
      await this.heartbeat();
    }
  }

  /**
   * Transfers the lease to the specified replica, or to the one with the highest applied index. Retries until the
   * deadline, because the replica may have just started or the database may be briefly unavailable.
   */
  async transfer(to: string | null, deadlineMs: number): Promise<void> {
    for (;;) {
      const error = await this.#tryTransfer(to);
      if (error === undefined) return;
      if (this.#isStopped || performance.now() >= deadlineMs) throw error;
      await new Promise((resolve) => setTimeout(resolve, this.options.timing.heartbeatMs / 5));
      await this.heartbeat();
    }
  }

  /** Transfers the lease and deregisters this replica, so that the others need not wait for it to time out. */
  async leave(): Promise<void> {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    if (this.leads && this.others.length > 0) await this.#tryTransfer(null);
    await this.#session?.query(removeReplicas, [textArray([this.options.member])]).catch(() => undefined);
  }

  end(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    this.#session = undefined;
  }

  #isAlive({ seenAt, misses }: TrackedReplica): boolean {
    return misses < maxMisses && performance.now() - seenAt < this.options.timing.leaseMs;
  }

  async #sendHeartbeat(): Promise<void> {
    const session = this.#session;
    if (session === undefined || session.closeReason) return this.#announceLeadership();
    const { member, replica, appliedIndex } = this.options;
    const { nodeId, apiAddress, version, clusterVersion } = replica;
    const sentAt = performance.now();
    try {
      const parameters = [member, nodeId, apiAddress, version, clusterVersion, appliedIndex(), session.pid];
      const rows = await session.query(heartbeat, parameters);
      if (rows[0] === undefined) return;
      this.#heartbeatAt = sentAt;
      // Every row starts with the lease holder and the term.
      this.#leaseHolder = rows[0][0] ?? null;
      this.#term = Number(rows[0][1]);
      this.#updateOthers(rows);
      await this.#takeOver();
      await this.#removeDead(session);
    } catch {
      // The heartbeat is retried on the next connection.
    }
    this.#announceLeadership();
  }

  /** Reads the rows of `heartbeat` after the lease holder and the term. Without other replicas, `member` is null. */
  #updateOthers(rows: readonly Row[]): void {
    const listedMembers = new Set<string>();
    for (const [
      ,
      ,
      member,
      nodeId,
      apiAddress,
      version,
      clusterVersion,
      appliedIndex,
      heartbeatCount,
      isConnected,
    ] of rows) {
      if (typeof member !== 'string') continue;
      listedMembers.add(member);
      const previous = this.#others.get(member);
      const hasNewHeartbeat = previous?.heartbeatCount !== Number(heartbeatCount);
      const updated: TrackedReplica = {
        member,
        identity: {
          nodeId: String(nodeId),
          apiAddress: String(apiAddress),
          version: String(version),
          clusterVersion: Number(clusterVersion),
        },
        appliedIndex: Number(appliedIndex),
        heartbeatCount: Number(heartbeatCount),
        seenAt: hasNewHeartbeat || previous === undefined ? performance.now() : previous.seenAt,
        // A connection (`t` is PostgreSQL's true) or a counter that has advanced since the last check resets the count.
        misses: isConnected === 't' || (hasNewHeartbeat && previous !== undefined) ? 0 : (previous?.misses ?? 0) + 1,
      };
      this.#others.set(member, updated);
      if (previous === undefined) this.options.onPeer(this.peerOf(updated));
    }
    for (const member of this.#others.keys()) if (!listedMembers.has(member)) this.#others.delete(member);
  }

  peerOf({ member, identity }: Replica): PeerIdentity {
    const { clusterId } = this.options;
    const incarnation = member.slice(memberId(identity.nodeId, '').length);
    return { ...identity, incarnation, clusterId, raftAddress: '' };
  }

  /** Takes the lease if its holder is dead. The first replica to notice gets it. */
  async #takeOver(): Promise<void> {
    const { member, canLead } = this.options;
    const isHeld = this.#leaseHolder === member || this.others.some((other) => other.member === this.#leaseHolder);
    if (!isHeld && canLead() && !this.#isStopped && (await this.#assignLease(member))) this.takeovers += 1;
  }

  /** Returns an error if the lease could not be transferred. */
  async #tryTransfer(to: string | null): Promise<LogError | undefined> {
    const { member: ownMember, replica, appliedIndex } = this.options;
    const replicas = [{ member: ownMember, identity: replica, appliedIndex: appliedIndex() }, ...this.others];
    const candidates = replicas
      .filter(({ identity }) => to === null || identity.nodeId === to)
      .sort((one, other) => other.appliedIndex - one.appliedIndex);
    // The requested replica already holds the lease.
    if (to !== null && candidates.some(({ member }) => member === this.#leaseHolder)) return undefined;
    const target = candidates.find(({ member }) => member !== this.#leaseHolder);
    if (target === undefined) {
      const reason = to === null ? 'No other replica is running.' : `${to} is not a running replica.`;
      return new LogError('refused', reason, 'not-a-voter');
    }
    const isAssigned = await this.#assignLease(target.member).catch(() => false);
    return isAssigned ? undefined : new LogError('no-leader', 'The database did not transfer the lease.');
  }

  /** Returns false if another replica got the lease first. */
  async #assignLease(member: string): Promise<boolean> {
    const session = this.options.durableSession();
    if (session === undefined) throw new LogError('no-leader', 'The database is unavailable.');
    const [row] = await session.query(assignLease, [member, this.#term]);
    if (row === undefined) return false;
    this.#leaseHolder = member;
    this.#term = Number(row[0]);
    this.#announceLeadership();
    return true;
  }

  async #removeDead(session: Session): Promise<void> {
    const dead = [...this.#others.values()].filter((other) => !this.#isAlive(other)).map(({ member }) => member);
    if (this.leads && dead.length > 0) await session.query(removeReplicas, [textArray(dead)]);
  }

  #announceLeadership(): void {
    const leadership = this.leadership;
    const { leads, leaderId, term } = this.#announcedLeadership;
    if (leadership.leads === leads && leadership.leaderId === leaderId && leadership.term === term) return;
    this.#announcedLeadership = leadership;
    for (const listener of this.#listeners) listener(leadership);
  }
}
