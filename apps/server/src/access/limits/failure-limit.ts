import { type RateLimiterAbstract, RateLimiterMemory, RateLimiterRedis, RateLimiterRes } from 'rate-limiter-flexible';
import { reject } from '../../common/problems/rejected';
import { describeWait, toRetrySeconds } from './rate-limited';
import type { RedisConnections } from '../../storage/redis/redis-connections';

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
    private readonly local: RateLimiterAbstract,
    private readonly shared?: SharedFailures,
    /** The number of nodes to divide the limit among while the shared counter is unavailable. */
    private readonly nodeCount: () => number = () => 1,
  ) {}

  /** Throws `rate-limited` if the key has reached its limit. Does not count a failure. */
  async requireNotExhausted(key: string): Promise<void> {
    const { points } = this.local;
    for (const result of [await this.local.get(key), await this.#callShared(key, (counter, name) => counter.get(name))])
      if (result && result.consumedPoints >= points && result.msBeforeNext > 0) rejectRateLimited(result);
  }

  /** Counts a failure, and throws `rate-limited` if it exceeds the limit. */
  async count(key: string): Promise<void> {
    const localResult = await resultOf(this.local.consume(key));
    if (localResult.consumedPoints > this.local.points) rejectRateLimited(localResult);
    const sharedResult = await this.#callShared(key, (counter, name) => resultOf(counter.consume(name)));
    if (sharedResult && sharedResult.consumedPoints > this.local.points) rejectRateLimited(sharedResult);
    // Without the shared counter, count each failure once per node, so that all nodes together stay within the limit.
    const otherNodeCount = this.nodeCount() - 1;
    if (sharedResult || otherNodeCount < 1) return;
    const weightedResult = await this.local.penalty(key, otherNodeCount);
    if (weightedResult.consumedPoints > this.local.points) rejectRateLimited(weightedResult);
  }

  /** Removes one failure. */
  async forgive(key: string): Promise<void> {
    const sharedResult = await this.#callShared(key, (counter, name) => counter.reward(name));
    await this.local.reward(key, sharedResult ? 1 : this.nodeCount());
  }

  /** Removes all failures. */
  async clear(key: string): Promise<void> {
    await this.local.delete(key);
    await this.#callShared(key, (counter, name) => counter.delete(name));
  }

  /** Calls the shared counter. Returns undefined if it is unavailable, in which case this node decides alone. */
  async #callShared<Result>(
    key: string,
    operation: (counter: RateLimiterAbstract, name: string) => Promise<Result>,
  ): Promise<Result | undefined> {
    if (!this.shared) return undefined;
    const { counter, nameOf, run } = this.shared;
    return run(() => operation(counter, nameOf(key))).catch(() => undefined);
  }
}

/** When the limit is exceeded, the library rejects with the result instead of an error. */
const resultOf = (consumed: Promise<RateLimiterRes>): Promise<RateLimiterRes> =>
  consumed.catch((error: unknown) => {
    if (error instanceof RateLimiterRes) return error;
    throw error;
  });

function rejectRateLimited({ msBeforeNext }: RateLimiterRes): never {
  return reject('rate-limited', {
    detail: `Too many failed attempts. ${describeWait(msBeforeNext)}`,
    retryAfterSeconds: toRetrySeconds(msBeforeNext),
  });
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
  readonly nodeCount?: () => number;
}

/** Creates failure limits, shared among the nodes if Redis is configured. */
export class FailureLimits {
  constructor(
    private readonly redis: Pick<RedisConnections, 'limits'> = { limits: undefined },
    private readonly nameOf: SharedFailures['nameOf'] = (key) => key,
  ) {}

  create({ name, failures, windowSeconds, nodeCount }: FailureLimitOptions): FailureLimit {
    const options = { points: failures, duration: windowSeconds };
    const local = new RateLimiterMemory(options);
    const { limits } = this.redis;
    if (!limits) return new FailureLimit(local, undefined, nodeCount);
    const counter = new RateLimiterRedis({ ...options, storeClient: limits.client, keyPrefix: `limit:${name}` });
    return new FailureLimit(local, { counter, nameOf: this.nameOf, run: (call) => limits.run(call) }, nodeCount);
  }
}
