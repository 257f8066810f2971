import { Inject, Injectable, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import type { CircuitOptions } from '../../common/resilience/circuit';
import { Circuits } from '../../common/resilience/circuits';
import { RedisConnection } from './redis-connection';

type ConnectionPolicy = Omit<CircuitOptions, 'to'>;
type RedisSettings = Pick<Settings, 'redisUrl' | 'redisTlsCa' | 'redisMirror' | 'nodeId'>;

/**
 * The policy for rate limit commands. Requests may wait for these commands, so the timeout is short. They are not
 * retried, because the next sync follows soon.
 */
const limitsPolicy: ConnectionPolicy = {
  use: 'limits',
  timeoutMs: 50,
  attempts: 1,
  failures: 3,
  cooldownMs: [250, 5_000],
  maxConcurrent: 64,
  maxQueued: 0,
};
/** The policy for mirror commands, which may be large. No request waits for them. */
const mirrorPolicy: ConnectionPolicy = {
  use: 'mirror',
  timeoutMs: 2_500,
  attempts: 3,
  failures: 3,
  cooldownMs: [250, 5_000],
  maxConcurrent: 1,
  maxQueued: 8,
};

/** A Redis that rejects writes still responds to pings, so it must stay healthy this long to count as recovered. */
const recoveryDelayMs = 3_000;

/**
 * This node's Redis connections, if any are configured. Each purpose has its own, so that mirroring a large config
 * delays no request. Logs once when Redis becomes unavailable and once when it recovers.
 */
@Injectable()
export class RedisConnections implements OnApplicationBootstrap, OnModuleDestroy {
  readonly limits: RedisConnection | undefined;
  readonly mirror: RedisConnection | undefined;
  #isOutageLogged = false;
  #recoveryTimer: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(
    @Inject(SETTINGS) settings: RedisSettings,
    circuits: Circuits,
    private readonly logger: PinoLogger,
  ) {
    const { redisUrl: url, redisTlsCa: ca, redisMirror, nodeId } = settings;
    if (url === null) return;
    const open = (options: ConnectionPolicy): RedisConnection => {
      const circuit = circuits.add({ to: 'redis', ...options });
      return new RedisConnection({ url, ca, name: `config-guardian:${nodeId}:${options.use}` }, circuit);
    };
    this.limits = open(limitsPolicy);
    if (redisMirror) this.mirror = open(mirrorPolicy);
    for (const connection of this.all) connection.onChange(() => this.#logAvailability());
  }

  get all(): readonly RedisConnection[] {
    return [this.limits, this.mirror].filter((connection) => connection !== undefined);
  }

  /** Why Redis is unavailable. */
  get lastError(): string {
    const unhealthy = this.all.find(({ isHealthy }) => !isHealthy) ?? this.limits;
    return unhealthy?.lastError ?? '';
  }

  onApplicationBootstrap(): void {
    for (const connection of this.all) connection.connect();
  }

  onModuleDestroy(): void {
    this.#isStopped = true;
    clearTimeout(this.#recoveryTimer);
    for (const connection of this.all) connection.end();
  }

  #logAvailability(): void {
    if (this.#isStopped) return;
    if (!this.#isOutageLogged && this.all.some(({ isUnavailable }) => isUnavailable)) {
      this.#isOutageLogged = true;
      this.logger.warn(
        `Redis is unavailable (${this.lastError}); rate limits are enforced per node and the mirror is paused`,
      );
    }
    clearTimeout(this.#recoveryTimer);
    if (this.#isOutageLogged && this.#areHealthy)
      this.#recoveryTimer = setTimeout(() => this.#logRecovery(), recoveryDelayMs).unref();
  }

  get #areHealthy(): boolean {
    return this.all.every(({ isHealthy }) => isHealthy);
  }

  #logRecovery(): void {
    if (this.#isStopped || !this.#areHealthy) return;
    this.#isOutageLogged = false;
    this.logger.info('Redis is available again');
  }
}
