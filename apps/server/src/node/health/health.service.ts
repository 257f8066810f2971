import { Inject, Injectable } from '@nestjs/common';
import { statfs } from 'node:fs/promises';
import { Readiness } from '../../common/readiness';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { NodeDatabase } from '../../storage/database/node-database';
import { diskFullMessage } from '../../storage/database/database-disk';
import { describeConnectionShortage } from '../../storage/database/adaptive-pool';
import { commitsWaitForStandby } from '../../storage/database/standby-wait';
import { KeyComparison } from '../../storage/encryption/key-comparison';
import { RedisConnections } from '../../storage/redis/redis-connections';
import { users } from '../../access/users/users.table';
import type { ReadinessDto, CheckDto } from './health.dto';
import { Deadline, beforeDeadline } from '../../common/deadline';

/** Shorter than the default probe timeouts of orchestrators. */
const checkTimeoutMs = 800;
/**
 * A node confirms its state many times a second. One that has not done so for this long is lagging, and other nodes
 * should take its traffic.
 */
const maxLagMs = 10_000;
/**
 * The time allowed for diagnosing an unresponsive shared database. It is half of a check's timeout, so that the check
 * can still report its result if the diagnosis times out.
 */
const diagnosisTimeoutMs = checkTimeoutMs / 2;
/** The log and PostgreSQL each allocate 16 MiB at a time, and PostgreSQL may allocate several segments. */
const minFreeBytes = 64 * 1024 ** 2;

/**
 * Runs the readiness checks for `/ready`. Each check returns its detail text, or throws `UnavailableError`.
 *
 * A node's state is confirmed when the leader or the shared database has shown that the state includes every
 * acknowledged write (see `ReadBarrier`).
 */
@Injectable()
export class HealthService {
  #databaseProbe: Promise<unknown> | undefined;
  #standbyQuery: Promise<boolean> | undefined;
  #redisPing: Promise<unknown> | undefined;

  constructor(
    private readonly node: ConsensusNode,
    private readonly database: NodeDatabase,
    private readonly nodeReadiness: Readiness,
    private readonly redis: RedisConnections,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'dataDir'>,
    @Inject(KeyComparison) private readonly keys: Pick<KeyComparison, 'ownStatus'>,
    @Inject(PeerNetwork) private readonly network: Pick<PeerNetwork, 'identity'>,
  ) {}

  async readiness(): Promise<ReadinessDto> {
    const [database, raft, applied, redis] = await Promise.all([
      runCheck(checkTimeoutMs, () => this.#checkDatabase(), 'PostgreSQL'),
      runCheck(checkTimeoutMs, () => this.#checkRaft()),
      runCheck(checkTimeoutMs, () => this.#checkApplied()),
      this.redis.limits && runCheck(checkTimeoutMs, () => this.#checkRedis()),
    ]);
    // A full disk alone does not make the node unready: all nodes fill up together, and they still serve configs.
    const detailPrefix = this.node.isDatabaseDiskFull ? `${diskFullMessage} ` : '';
    const checks = { database: { ...database, detail: `${detailPrefix}${database.detail}` }, raft, applied };
    const { status: keyStatus, detail, isExcluded } = this.keys.ownStatus;
    const encryption: CheckDto = { status: keyStatus === 'ok' ? 'ok' : 'unavailable', detail };
    // A key problem counts only if other nodes have the right keys. Otherwise a lost key would take every config
    // offline.
    const hasUsableKeys = keyStatus !== 'unknown' && !isExcluded;
    const isReady = hasUsableKeys && Object.values(checks).every(({ status }) => status === 'ok');
    return {
      status: isReady ? 'ok' : 'unavailable',
      clusterId: this.network.identity.clusterId ?? undefined,
      clusterVersion: this.node.isStarted ? this.node.machine.state.clusterVersion : undefined,
      // Redis does not affect readiness, because no request depends on it.
      checks: { ...checks, encryption, ...(redis && { redis }) },
    };
  }

  async #checkDatabase(): Promise<string> {
    if (this.node.isStarted && this.node.sharesDatabase) return this.#requireRecentConfirmation();
    const diskWarning = await this.#describeFullDisk();
    if (!this.node.isStarted) throw new UnavailableError(`${this.#notStartedReason}${diskWarning}`);
    // Share the query, so that probes of a hung database do not each take a connection.
    this.#databaseProbe ??= this.database.dataSource.query('SELECT 1').finally(() => (this.#databaseProbe = undefined));
    try {
      await this.#databaseProbe;
    } catch (error) {
      throw new UnavailableError(
        `${describeConnectionShortage(error) ?? 'PostgreSQL is not responding.'}${diskWarning}`,
      );
    }
    return `PostgreSQL is reachable${this.#connectionShortageNote}.${diskWarning}`;
  }

  /**
   * Returns a warning if the disk is nearly full, otherwise an empty string. Both PostgreSQL and the node look healthy
   * on a full disk until they have to write.
   */
  async #describeFullDisk(): Promise<string> {
    const stats = await statfs(this.settings.dataDir).catch(() => undefined);
    const freeBytes = stats ? stats.bavail * stats.bsize : Infinity;
    return freeBytes < minFreeBytes
      ? ` DATA_DIR has only ${Math.floor(freeBytes / 1024 ** 2)} MiB left. Free up space: the node exits when it cannot ` +
          'write its log.'
      : '';
  }

  /**
   * Returns a note if PostgreSQL is out of connections, otherwise an empty string. The node stays ready, because other
   * nodes could not get more connections either.
   */
  get #connectionShortageNote(): string {
    return this.database.lacksConnections ? ', but it is out of connections, so history queries are slow' : '';
  }

  async #checkRedis(): Promise<string> {
    // Share the ping: this endpoint is public, and many pings would compete with rate limiting for the connection.
    this.#redisPing ??= this.redis.limits?.run((client) => client.ping()).finally(() => (this.#redisPing = undefined));
    try {
      await this.#redisPing;
    } catch {
      // Hide the error: it may contain the address, and this endpoint is public.
      throw new UnavailableError('Redis is unavailable (see the log), so this node enforces rate limits on its own.');
    }
    return 'Redis is reachable.';
  }

  /**
   * Fails if the shared database has not confirmed this replica's state recently. The limit is generous: all replicas
   * lose the database at the same moment, so no other replica could serve better during a short failover.
   */
  async #requireRecentConfirmation(): Promise<string> {
    const { ageMs } = this.node.barrier;
    if (ageMs <= maxLagMs)
      return `PostgreSQL confirmed the state ${Math.round(ageMs)} ms ago${this.#connectionShortageNote}.`;
    throw new UnavailableError(
      (await this.#isWaitingForStandby())
        ? 'PostgreSQL is reachable, but commits have been waiting for a synchronous standby for more than 10 s.'
        : 'PostgreSQL has not confirmed the state for more than 10 s.',
    );
  }

  /** Whether commits are blocked waiting for a synchronous standby. Returns false if PostgreSQL does not respond. */
  async #isWaitingForStandby(): Promise<boolean> {
    // Concurrent probes share one query, so that they do not each take a connection.
    this.#standbyQuery ??= commitsWaitForStandby(this.database.dataSource).finally(
      () => (this.#standbyQuery = undefined),
    );
    const onTimeout = (): never => {
      throw new UnavailableError('PostgreSQL is not responding.');
    };
    return beforeDeadline(Deadline.after(diagnosisTimeoutMs), this.#standbyQuery, onTimeout).catch(() => false);
  }

  async #checkRaft(): Promise<string> {
    if (this.nodeReadiness.reason !== null) throw new UnavailableError(this.nodeReadiness.reason);
    if (this.nodeReadiness.isDraining) throw new UnavailableError('The node is draining, and will then be removed.');
    const { leaderId, role, term } = this.node.log.status();
    if (this.node.sharesDatabase) {
      // Replicas coordinate through the database. Without it, each is isolated, like a node without a quorum.
      await this.#requireRecentConfirmation();
      return `${leaderId ?? 'No replica'} runs the leader's tasks in term ${term}; this replica is a ${role}.`;
    }
    if (leaderId === null) throw new UnavailableError(`No leader is known in term ${term}.`);
    return `${leaderId} is the leader in term ${term}; this node is a ${role}.`;
  }

  #checkApplied(): string {
    this.#requireStarted();
    const { leaderId, commitIndex } = this.node.log.status();
    const { wasConfirmed, ageMs } = this.node.barrier;
    const appliedIndex = this.node.applied.value;
    // The first confirmation after startup covers everything that this node missed.
    if (!wasConfirmed && leaderId === null)
      throw new UnavailableError('The commit index is not known yet, because there is no leader.');
    if (!wasConfirmed)
      throw new UnavailableError(`Applied up to index ${appliedIndex}; still catching up after startup.`);
    // Replicas that share a database do not replicate from a leader.
    if (leaderId !== null && !this.node.sharesDatabase && ageMs > maxLagMs)
      throw new UnavailableError(
        `Applied up to index ${appliedIndex}, ${Math.round(ageMs / 1000)} s behind ${leaderId}.`,
      );
    if (this.node.machine.state.of(users).size === 0)
      throw new UnavailableError('The first administrator has not been created yet.');
    return `Applied up to index ${appliedIndex}; committed up to index ${commitIndex}.`;
  }

  #requireStarted(): void {
    if (!this.node.isStarted) throw new UnavailableError(this.#notStartedReason);
  }

  /** A node whose cluster was replaced never completes its startup. */
  get #notStartedReason(): string {
    return this.nodeReadiness.closedReason ?? 'The node is starting.';
  }
}

/** A failed check whose message is safe to show to any caller. */
export class UnavailableError extends Error {}

/** Runs a check with a timeout. Never throws, so one check cannot break the response. */
export async function runCheck(
  timeoutMs: number,
  check: () => string | Promise<string>,
  source?: string,
): Promise<CheckDto> {
  const onTimeout = (): never => {
    throw new UnavailableError(`No response${source ? ` from ${source}` : ''} within ${timeoutMs} ms.`);
  };
  try {
    // Run it inside a promise, so that a synchronous exception also becomes a result.
    const detail = await beforeDeadline(Deadline.after(timeoutMs), Promise.resolve().then(check), onTimeout);
    return { status: 'ok', detail };
  } catch (error) {
    return { status: 'unavailable', detail: error instanceof UnavailableError ? error.message : 'The check failed.' };
  }
}
