import type { RedisConnections } from '../../storage/redis/redis-connections';
import { RequestLimit } from './request-limit';
import { RedisWindows } from './shared-windows';

/** Creates request limits, shared among the nodes if Redis is configured. */
export class RequestLimits {
  constructor(private readonly redis: Pick<RedisConnections, 'limits'> = { limits: undefined }) {}

  /** `name` identifies the limit. Returns undefined when `requests` is null. */
  perMinute(name: string, requests: number): RequestLimit;
  perMinute(name: string, requests: number | null): RequestLimit | undefined;
  perMinute(name: string, requests: number | null): RequestLimit | undefined {
    if (requests === null) return undefined;
    const { limits } = this.redis;
    return new RequestLimit({ requests, windowMs: 60_000, ...(limits && { shared: new RedisWindows(limits, name) }) });
  }
}
