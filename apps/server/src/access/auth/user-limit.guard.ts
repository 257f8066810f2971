import { type ExecutionContext, Injectable } from '@nestjs/common';
import { ThrottlerGuard, type ThrottlerModuleOptions, type ThrottlerStorage } from '@nestjs/throttler';
import type { ThrottlerLimitDetail } from '@nestjs/throttler/dist/throttler.guard.interface';
import type { Response } from 'express';
import type { Settings } from '../../common/settings/settings';
import type { ContextRequest } from '../../common/http/request-context';
import { rateLimited, setRateLimitHeaders } from '../limits/rate-limited';
import type { RequestLimit } from '../limits/request-limit';
import type { RequestLimits } from '../limits/request-limits';

const windowMs = 60_000;

/** Rate limits each user across all routes. Called by the access guard, once the user is known. */
@Injectable()
export class UserLimitGuard extends ThrottlerGuard {
  protected override headerPrefix = 'RateLimit';

  protected override getTracker(request: ContextRequest): Promise<string> {
    return Promise.resolve(String(request.context.actorId));
  }

  protected override generateKey(_: ExecutionContext, userId: string): string {
    return userId;
  }

  protected override throwThrottlingException(
    execution: ExecutionContext,
    { limit, totalHits: used, timeToExpire }: ThrottlerLimitDetail,
  ): Promise<void> {
    const resetMs = 1_000 * timeToExpire;
    setRateLimitHeaders(execution.switchToHttp().getResponse<Response>(), { limit, used, resetMs });
    throw rateLimited(resetMs);
  }
}

/** Backs the throttler with the rate limit that all nodes share. */
class SharedStorage implements ThrottlerStorage {
  constructor(private readonly limit: RequestLimit) {}

  async increment(key: string) {
    const { isAllowed, used, resetMs } = await this.limit.consume(key);
    const timeToExpire = Math.ceil(resetMs / 1_000);
    return { totalHits: used, timeToExpire, isBlocked: !isAllowed, timeToBlockExpire: timeToExpire };
  }
}

export function userThrottling(
  limits: RequestLimits,
  { rateLimitAdmin }: Pick<Settings, 'rateLimitAdmin'>,
): ThrottlerModuleOptions {
  // Without a limit the guard does not run, but the library needs a value.
  const limit = rateLimitAdmin ?? Infinity;
  return { throttlers: [{ limit, ttl: windowMs }], storage: new SharedStorage(limits.perMinute('user', limit)) };
}
