import { Inject, Injectable } from '@nestjs/common';
import type { ServerResponse } from 'node:http';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { allowanceHeaders, rateLimited, tellAllowance } from '../limits/rate-limited';
import type { RequestLimit } from '../limits/request-limit';
import { RequestLimits } from '../limits/request-limits';
import { hashApiKey } from '../projects/api-key';

type Header = readonly [name: string, value: string];

const unlimited: readonly Header[] = [];

/** Limits reads per minute for each API key, on both the fast path and the routes. */
@Injectable()
export class ReadLimit {
  readonly #limit: RequestLimit | undefined;

  constructor(limits: RequestLimits, @Inject(ENVIRONMENT) { rateLimitRead }: Pick<Environment, 'rateLimitRead'>) {
    this.#limit = limits.aMinute('key', rateLimitRead);
  }

  /** Counts the read and sets the rate limit headers. Rejects with `rate-limited` if the limit is exceeded. */
  async count(apiKey: string, response: Pick<ServerResponse, 'setHeader'> | undefined): Promise<void> {
    if (!this.#limit) return;
    const allowance = await this.#limit.consume(hashApiKey(apiKey));
    if (response) tellAllowance(response, allowance);
    if (!allowance.isAllowed) throw rateLimited(allowance.resetMs);
  }

  /**
   * Counts the read and returns the rate limit headers. Returns undefined, without counting, if the limit might be
   * exceeded.
   */
  countNow(apiKey: string): readonly Header[] | undefined {
    if (!this.#limit) return unlimited;
    const allowance = this.#limit.consumeNow(hashApiKey(apiKey));
    return allowance && allowanceHeaders(allowance);
  }
}
