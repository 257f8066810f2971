import { Inject, Injectable } from '@nestjs/common';
import type { OnApplicationBootstrap, OnModuleDestroy } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import type { CircuitOptions } from '../common/resilience/circuit';
import { Circuits } from '../common/resilience/circuits';
import { RedisConnection } from './redis-connection';

type Use = Omit<CircuitOptions, 'to'>;
type RedisSettings = Pick<Environment, 'redisUrl' | 'redisTlsCa' | 'redisMirror' | 'nodeId'>;

/**
 * Requests may wait for these commands, so the timeout is short. They are not retried, because the next sync follows
 * soon.
 */
const forLimits: Use = {
  use: 'limits',
  timeoutMs: 50,
  attempts: 1,
  failures: 3,
  restMs: [250, 5_000],
  atOnce: 64,
  waiting: 0,
};
/** These commands may be large, and no request waits for them. */
const forMirror: Use = {
  use: 'mirror',
  timeoutMs: 2_500,
  attempts: 3,
  failures: 3,
  restMs: [250, 5_000],
  atOnce: 1,
  waiting: 8,
};

/** A Redis that rejects writes still answers pings, so it must stay healthy this long to count as recovered. */
const wellForMs = 3_000;

/**
 * This node's Redis connections, if any are configured. Each purpose has its own, so that mirroring a large config
 * delays no request. Logs once when Redis becomes unavailable and once when it recovers.
 */
@Injectable()
export class RedisConnections implements OnApplicationBootstrap, OnModuleDestroy {
  readonly limits: RedisConnection | undefined;
  readonly mirror: RedisConnection | undefined;
  #isAwayTold = false;
  #wellSoon: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(
    @Inject(ENVIRONMENT) settings: RedisSettings,
    circuits: Circuits,
    private readonly logger: PinoLogger,
  ) {
    const { redisUrl: url, redisTlsCa: ca, redisMirror, nodeId } = settings;
    if (url === null) return;
    const open = (options: Use): RedisConnection => {
      const circuit = circuits.add({ to: 'redis', ...options });
      return new RedisConnection({ url, ca, name: `config-guardian:${nodeId}:${options.use}` }, circuit);
    };
    this.limits = open(forLimits);
    if (redisMirror) this.mirror = open(forMirror);
    for (const connection of this.all) connection.onChange(() => this.#logAvailability());
  }

  get all(): readonly RedisConnection[] {
    return [this.limits, this.mirror].filter((connection) => connection !== undefined);
  }

  /** Why Redis is unavailable. */
  get refusal(): string {
    const away = this.all.find(({ isWell }) => !isWell) ?? this.limits;
    return away?.refusal ?? '';
  }

  onApplicationBootstrap(): void {
    for (const connection of this.all) connection.connect();
  }

  onModuleDestroy(): void {
    this.#isStopped = true;
    clearTimeout(this.#wellSoon);
    for (const connection of this.all) connection.end();
  }

  #logAvailability(): void {
    if (this.#isStopped) return;
    if (!this.#isAwayTold && this.all.some(({ isAway }) => isAway)) {
      this.#isAwayTold = true;
      this.logger.warn(
        `Redis is unavailable (${this.refusal}); rate limits are enforced per node and the mirror is paused`,
      );
    }
    clearTimeout(this.#wellSoon);
    if (this.#isAwayTold && this.#areWell) this.#wellSoon = setTimeout(() => this.#tellWell(), wellForMs).unref();
  }

  get #areWell(): boolean {
    return this.all.every(({ isWell }) => isWell);
  }

  #tellWell(): void {
    if (this.#isStopped || !this.#areWell) return;
    this.#isAwayTold = false;
    this.logger.info('Redis is available again');
  }
}
