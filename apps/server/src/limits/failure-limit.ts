import type { RateLimiterAbstract } from 'rate-limiter-flexible';
import { RateLimiterRes, RateLimiterMemory, RateLimiterRedis } from 'rate-limiter-flexible';
import { reject } from '../common/problems/rejected';
import { seconds } from './rate-limited';
import type { RedisConnections } from '../redis/redis-connections';

/** A counter shared by all nodes, and the circuit breaker that guards it. */
export interface SharedFailures {
  readonly counter: RateLimiterAbstract;
  /** Pseudonymizes keys, because accounts and addresses are personal data. */
  readonly nameOf: (key: string) => string;
  readonly run: <Result>(call: () => Promise<Result>) => Promise<Result>;
}

/**
 * Limits the failures per key (an account or a network) within a window. Counts on this node, and across all nodes
 * while the shared counter is available.
 */
export class FailureLimit {
  constructor(
    private readonly own: RateLimiterAbstract,
    private readonly shared?: SharedFailures,
    /** The number of nodes to divide the limit among while the shared counter is unavailable. */
    private readonly nodes: () => number = () => 1,
  ) {}

  /** Throws `rate-limited` if the key has reached its limit. Does not count a failure. */
  async refuseExhausted(key: string): Promise<void> {
    const { points } = this.own;
    for (const now of [await this.own.get(key), await this.#ofAll(key, (counter, name) => counter.get(name))])
      if (now && now.consumedPoints >= points && now.msBeforeNext > 0) refuse(now);
  }

  /** Counts a failure, and throws `rate-limited` if it exceeds the limit. */
  async count(key: string): Promise<void> {
    const here = await outcome(this.own.consume(key));
    if (here.consumedPoints > this.own.points) refuse(here);
    const everywhere = await this.#ofAll(key, (counter, name) => outcome(counter.consume(name)));
    if (everywhere && everywhere.consumedPoints > this.own.points) refuse(everywhere);
    const others = this.nodes() - 1;
    if (everywhere || others < 1) return;
    const weighed = await this.own.penalty(key, others);
    if (weighed.consumedPoints > this.own.points) refuse(weighed);
  }

  /** Removes one failure. */
  async forgive(key: string): Promise<void> {
    const everywhere = await this.#ofAll(key, (counter, name) => counter.reward(name));
    await this.own.reward(key, everywhere ? 1 : this.nodes());
  }

  /** Removes all failures. */
  async clear(key: string): Promise<void> {
    await this.own.delete(key);
    await this.#ofAll(key, (counter, name) => counter.delete(name));
  }

  /** Calls the shared counter. Returns undefined if it is unavailable, in which case this node decides alone. */
  async #ofAll<Result>(
    key: string,
    ask: (counter: RateLimiterAbstract, name: string) => Promise<Result>,
  ): Promise<Result | undefined> {
    if (!this.shared) return undefined;
    const { counter, nameOf, run } = this.shared;
    return run(() => ask(counter, nameOf(key))).catch(() => undefined);
  }
}

/** When the limit is exceeded, the library rejects with the result instead of an error. */
const outcome = (consumed: Promise<RateLimiterRes>): Promise<RateLimiterRes> =>
  consumed.catch((error: unknown) => {
    if (error instanceof RateLimiterRes) return error;
    throw error;
  });

function refuse({ msBeforeNext }: RateLimiterRes): never {
  return reject('rate-limited', { detail: 'Too many failed attempts.', retryAfterSeconds: seconds(msBeforeNext) });
}

export interface FailureLimitOptions {
  /** The limit's name, used in its Redis keys. */
  readonly name: string;
  readonly failures: number;
  readonly windowSeconds: number;
  /**
   * Returns the number of nodes. Set it if the limit must hold cluster-wide even while the shared counter is
   * unavailable.
   */
  readonly nodes?: () => number;
}

/** Creates failure limits, shared among the nodes if Redis is configured. */
export class FailureLimits {
  constructor(
    private readonly redis: Pick<RedisConnections, 'limits'> = { limits: undefined },
    private readonly nameOf: SharedFailures['nameOf'] = (key) => key,
  ) {}

  of({ name, failures, windowSeconds, nodes }: FailureLimitOptions): FailureLimit {
    const options = { points: failures, duration: windowSeconds };
    const own = new RateLimiterMemory(options);
    const { limits } = this.redis;
    if (!limits) return new FailureLimit(own, undefined, nodes);
    const counter = new RateLimiterRedis({ ...options, storeClient: limits.client, keyPrefix: `limit:${name}` });
    return new FailureLimit(own, { counter, nameOf: this.nameOf, run: (call) => limits.run(call) }, nodes);
  }
}
