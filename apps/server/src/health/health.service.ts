import { Inject, Injectable } from '@nestjs/common';
import { statfs } from 'node:fs/promises';
import { Readiness } from '../common/readiness';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { ConsensusNode } from '../consensus/consensus-node';
import { NodeDatabase } from '../database/node-database';
import { lackOfConnections } from '../database/pool-share';
import { commitsWaitForStandby } from '../database/standby-wait';
import { KeyComparison } from '../encryption/key-comparison';
import { RedisConnections } from '../redis/redis-connections';
import { users } from '../users/users.table';
import type { ReadinessDto, CheckDto } from './health.dto';
import { Deadline, beforeDeadline } from '../common/deadline';

/** Shorter than the default time-outs of orchestrators. */
const checkTimeoutMs = 800;
/**
 * A node confirms its state many times a second. One that has not done so for this long is behind, and other nodes answer
 * better.
 */
const mostBehindMs = 10_000;
/** For the reason why a shared database confirms nothing: half of the time of a check, which tells the rest without it. */
const reasonTimeoutMs = checkTimeoutMs / 2;
/** The log and PostgreSQL take 16 MiB at a time, and PostgreSQL may take several. */
const leastRoomBytes = 64 * 1024 ** 2;

@Injectable()
export class HealthService {
  #query: Promise<unknown> | undefined;
  #reason: Promise<boolean> | undefined;
  #ping: Promise<unknown> | undefined;

  constructor(
    private readonly node: ConsensusNode,
    private readonly database: NodeDatabase,
    private readonly serving: Readiness,
    private readonly redis: RedisConnections,
    @Inject(ENVIRONMENT) private readonly environment: Pick<Environment, 'dataDir'>,
    @Inject(KeyComparison) private readonly keys: Pick<KeyComparison, 'own'>,
  ) {}

  async readiness(): Promise<ReadinessDto> {
    const [database, raft, applied, redis] = await Promise.all([
      runCheck(checkTimeoutMs, () => this.#database()),
      runCheck(checkTimeoutMs, () => this.#raft()),
      runCheck(checkTimeoutMs, () => this.#checkApplied()),
      this.redis.limits && runCheck(checkTimeoutMs, () => this.#redis()),
    ]);
    const checks = { database, raft, applied };
    const { status: keyStatus, detail, isExcluded } = this.keys.own;
    const encryption: CheckDto = { status: keyStatus === 'ok' ? 'ok' : 'unavailable', detail };
    // A key problem only counts if other nodes serve better. Otherwise a lost key would take down every config.
    const hasUsableKeys = keyStatus !== 'unknown' && !isExcluded;
    const isReady = hasUsableKeys && Object.values(checks).every(({ status }) => status === 'ok');
    // Redis does not count, because no answer needs it.
    return { status: isReady ? 'ok' : 'unavailable', checks: { ...checks, encryption, ...(redis && { redis }) } };
  }

  async #database(): Promise<string> {
    if (this.node.isStarted && this.node.sharesDatabase) return this.#requireConfirmed();
    const full = await this.#describeFullDisk();
    if (!this.node.isStarted) throw new Unavailable(`The node is starting.${full}`);
    // Shared, so that probes of a database that hangs do not take one connection each.
    this.#query ??= this.database.dataSource.query('SELECT 1').finally(() => (this.#query = undefined));
    try {
      await this.#query;
    } catch (error) {
      throw new Unavailable(`${lackOfConnections(error) ?? 'PostgreSQL does not answer.'}${full}`);
    }
    return `PostgreSQL answers${this.#shortage}.${full}`;
  }

  /** PostgreSQL goes on answering from a full disk, and the node until it has to write. Empty while there is room. */
  async #describeFullDisk(): Promise<string> {
    const found = await statfs(this.environment.dataDir).catch(() => undefined);
    const free = found ? found.bavail * found.bsize : Infinity;
    return free < leastRoomBytes
      ? ` DATA_DIR has only ${Math.floor(free / 1024 ** 2)} MiB left: make room, because the node ends when it cannot write its log.`
      : '';
  }

  /** Other nodes would get no more connections either, so this one stays ready. */
  get #shortage(): string {
    return this.database.lacksConnections ? ', but has no further connection for this node, so history is slow' : '';
  }

  async #redis(): Promise<string> {
    // Shared too: anybody may call this, and many pings would compete with the request limits for the connection.
    this.#ping ??= this.redis.limits?.run((client) => client.ping()).finally(() => (this.#ping = undefined));
    try {
      await this.#ping;
    } catch {
      // The error may contain the address, and anybody may read this.
      throw new Unavailable('Redis is away, the log says why: limits of requests are those of this node alone.');
    }
    return 'Redis answers.';
  }

  /**
   * All replicas lose a shared database in the same moment, and none answers better than this one. So a failover makes
   * none unready, unless it takes long.
   */
  async #requireConfirmed(): Promise<string> {
    const { ageMs } = this.node.barrier;
    if (ageMs <= mostBehindMs) return `PostgreSQL confirmed the state ${Math.round(ageMs)} ms ago${this.#shortage}.`;
    throw new Unavailable(
      (await this.#waitsForStandby())
        ? 'PostgreSQL answers, but its commits have waited for a synchronous standby for more than 10 s.'
        : 'PostgreSQL has confirmed nothing for more than 10 s.',
    );
  }

  /** False too when PostgreSQL does not answer. */
  async #waitsForStandby(): Promise<boolean> {
    // Shared, as the query above.
    this.#reason ??= commitsWaitForStandby(this.database.dataSource).finally(() => (this.#reason = undefined));
    const late = (): never => {
      throw new Unavailable('PostgreSQL does not answer.');
    };
    return beforeDeadline(Deadline.after(reasonTimeoutMs), this.#reason, late).catch(() => false);
  }

  async #raft(): Promise<string> {
    if (this.serving.reason !== null) throw new Unavailable(this.serving.reason);
    const { leaderId, role, term } = this.node.log.status();
    if (this.node.sharesDatabase) {
      // Replicas agree by their database: without it each is alone, as a node without a majority is.
      await this.#requireConfirmed();
      return `${leaderId ?? 'Nobody'} does the leader's duties in term ${term}; this replica is a ${role}.`;
    }
    if (leaderId === null) throw new Unavailable(`No leader is known in term ${term}.`);
    return `${leaderId} leads in term ${term}; this node is a ${role}.`;
  }

  #checkApplied(): string {
    this.#requireStarted();
    const { leaderId, commitIndex } = this.node.log.status();
    const { wasConfirmed, ageMs } = this.node.barrier;
    const appliedIndex = this.node.applied.value;
    // The first confirmation after a start covers what this node has missed.
    if (!wasConfirmed && leaderId === null) throw new Unavailable('No leader has told the commit index yet.');
    if (!wasConfirmed) throw new Unavailable(`Applied up to ${appliedIndex}; more was committed before the start.`);
    // Replicas that share a database have no leader to be behind of.
    if (leaderId !== null && !this.node.sharesDatabase && ageMs > mostBehindMs)
      throw new Unavailable(`Applied up to ${appliedIndex}, ${Math.round(ageMs / 1000)} s behind ${leaderId}.`);
    if (this.node.machine.state.of(users).size === 0)
      throw new Unavailable('The first administrator is not there yet.');
    return `Applied up to ${appliedIndex}, committed up to ${commitIndex}.`;
  }

  #requireStarted(): void {
    if (!this.node.isStarted) throw new Unavailable('The node is starting.');
  }
}

/** Why something is not available, in words that may be shown to anybody. */
export class Unavailable extends Error {}

/**
 * Returns the result of a check, or why there was none in time. Checks run independently, and none can break the response.
 */
export async function runCheck(timeoutMs: number, check: () => string | Promise<string>): Promise<CheckDto> {
  const late = (): never => {
    throw new Unavailable(`No answer within ${timeoutMs} ms.`);
  };
  try {
    // In a promise, so that a synchronous exception is a result of the check too.
    const detail = await beforeDeadline(Deadline.after(timeoutMs), Promise.resolve().then(check), late);
    return { status: 'ok', detail };
  } catch (error) {
    return { status: 'unavailable', detail: error instanceof Unavailable ? error.message : 'The check failed.' };
  }
}
