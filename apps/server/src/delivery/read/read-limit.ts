import { Inject, Injectable } from '@nestjs/common';
import type { ServerResponse } from 'node:http';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { rateLimitHeaders, rateLimited, setRateLimitHeaders } from '../../access/limits/rate-limited';
import type { RequestLimit } from '../../access/limits/request-limit';
import { RequestLimits } from '../../access/limits/request-limits';
import { hashApiKey } from '../../access/projects/api-key';

type Header = readonly [name: string, value: string];

const noHeaders: readonly Header[] = [];

/** Limits reads per minute for each API key, on both the fast path and the routes. */
@Injectable()
export class ReadLimit {
  readonly #limit: RequestLimit | undefined;

  constructor(limits: RequestLimits, @Inject(SETTINGS) { rateLimitRead }: Pick<Settings, 'rateLimitRead'>) {
    this.#limit = limits.perMinute('key', rateLimitRead);
  }

  /** Counts the read and sets the rate limit headers. Rejects with `rate-limited` if the limit is exceeded. */
  async count(apiKey: string, response: Pick<ServerResponse, 'setHeader'> | undefined): Promise<void> {
    if (!this.#limit) return;
    const allowance = await this.#limit.consume(hashApiKey(apiKey));
    if (response) setRateLimitHeaders(response, allowance);
    if (!allowance.isAllowed) throw rateLimited(allowance.resetMs);
  }

  /**
   * Counts the read and returns the rate limit headers. Returns undefined, without counting, if the limit might be
   * exceeded.
   */
  tryCount(apiKey: string): readonly Header[] | undefined {
    if (!this.#limit) return noHeaders;
    const allowance = this.#limit.consumeNow(hashApiKey(apiKey));
    return allowance && rateLimitHeaders(allowance);
  }
}
