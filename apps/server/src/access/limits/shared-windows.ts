import type { ClientContext, Result } from 'ioredis';
import { randomBytes } from 'node:crypto';
import type { RedisConnection } from '../../storage/redis/redis-connection';

/** A key's cluster-wide count, and the time until its window resets. */
export interface SharedWindow {
  readonly total: number;
  readonly resetMs: number;
}

/**
 * The requests that one node has counted since the last reply from Redis. If no reply arrives, the next report
 * includes them again.
 */
export interface NewRequests {
  readonly count: number;
  /** A sequence number that changes after each reply. */
  readonly sequence: number;
}

/** Counters that several nodes add to. */
export interface SharedWindows {
  /** Whether Redis is likely to respond. */
  readonly isUsable: boolean;
  /**
   * Adds to the counters, starting a window where there is none. Counts that were already received, but whose reply was
   * late, are not added again.
   */
  add(counts: ReadonlyMap<string, NewRequests>, windowMs: number): Promise<ReadonlyMap<string, SharedWindow>>;
}

/**
 * Adds one node's count to a shared counter. As a script it runs atomically, so that no counter is left without an
 * expiry, and it uses Redis's clock for all nodes. KEYS: the counter, and a hash with each node's last report. ARGV:
 * count, sequence number, window in milliseconds, process ID.
 */
const addScript = `
local ttl = redis.call('pttl', KEYS[1])
if ttl < 0 then redis.call('del', KEYS[2]) end
local sequence, received = string.match(redis.call('hget', KEYS[2], ARGV[4]) or '', '^(%d+) (%d+)$')
received = sequence == ARGV[2] and tonumber(received) or 0
local count = math.max(received, tonumber(ARGV[1]))
local total = redis.call('incrby', KEYS[1], count - received)
redis.call('hset', KEYS[2], ARGV[4], ARGV[2] .. ' ' .. count)
if ttl < 0 then
  ttl = tonumber(ARGV[3])
  redis.call('pexpire', KEYS[1], ttl)
end
redis.call('pexpire', KEYS[2], ttl)
return { total, ttl }`;

declare module 'ioredis' {
  interface RedisCommander<Context extends ClientContext> {
    countInWindow(
      ...keysAndArguments: readonly [string, string, count: number, sequence: number, windowMs: number, node: string]
    ): Result<[number, number], Context>;
  }
}

export class RedisWindows implements SharedWindows {
  /** A random ID for this process. The node ID would not do, because a restarted process counts from zero again. */
  readonly #processId = randomBytes(6).toString('base64url');

  /** `name` identifies the limit in its Redis keys. */
  constructor(
    private readonly redis: RedisConnection,
    private readonly name: string,
  ) {
    redis.client.defineCommand('countInWindow', { numberOfKeys: 2, lua: addScript });
  }

  get isUsable(): boolean {
    return this.redis.isHealthy;
  }

  async add(counts: ReadonlyMap<string, NewRequests>, windowMs: number): Promise<ReadonlyMap<string, SharedWindow>> {
    const replies = await this.redis.runAll((pipeline) => {
      for (const [key, { count, sequence }] of counts) {
        const limitKey = `${this.name}:${key}`;
        pipeline.countInWindow(
          `limit:${limitKey}`,
          `limit:told:${limitKey}`,
          count,
          sequence,
          windowMs,
          this.#processId,
        );
      }
    });
    const windows = (replies as readonly [number, number][]).map(([total, resetMs]) => ({ total, resetMs }));
    return new Map([...counts.keys()].map((key, index) => [key, windows[index] ?? { total: 0, resetMs: windowMs }]));
  }
}
