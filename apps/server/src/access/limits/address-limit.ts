import { Inject, Injectable } from '@nestjs/common';
import type { RequestHandler } from 'express';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { createPseudonymizer } from '../../common/settings/shared-secrets';
import { createClientAddressResolver } from '../../common/http/server/trusted-proxy';
import { sendProblem } from '../../common/http/problem-details.filter';
import { networkOf } from './network-of';
import { rateLimited, setRateLimitHeaders } from './rate-limited';
import type { Allowance, RequestLimit } from './request-limit';
import { RequestLimits } from './request-limits';

type Handler = (request: IncomingMessage, response: ServerResponse) => void;

/**
 * Exempt, because monitoring calls these every few seconds, possibly through a proxy whose address all clients share.
 * A throttled health report could halt a good rollout.
 */
const exemptPaths = /^\/(?:health|ready|metrics|v1\/watch\/health)(?:\?|$)/;

/** Limits the requests per minute from each address, on all routes. */
@Injectable()
export class AddressLimit {
  readonly #limit: RequestLimit | undefined;
  readonly #addressOf: (request: IncomingMessage) => string;
  /** IP addresses are personal data, so Redis only sees pseudonyms. */
  readonly #pseudonymize: (network: string) => string;
  readonly #rejectedRequests = new WeakMap<IncomingMessage, Allowance>();

  constructor(limits: RequestLimits, @Inject(SETTINGS) settings: Settings) {
    const { rateLimitAddress, trustProxy } = settings;
    this.#pseudonymize = createPseudonymizer(settings);
    this.#limit = limits.perMinute('address', rateLimitAddress);
    this.#addressOf = createClientAddressResolver(trustProxy);
  }

  /**
   * Wraps the outermost handler. Requests over the limit go to `routes`, where `rejectionMiddleware` responds to them.
   */
  before(handler: Handler, routes: Handler): Handler {
    const limit = this.#limit;
    if (!limit) return handler;
    return (request, response) => {
      if (exemptPaths.test(request.url ?? '')) return handler(request, response);
      const proceed = (allowance: Allowance): void => {
        if (allowance.isAllowed) return handler(request, response);
        this.#rejectedRequests.set(request, allowance);
        routes(request, response);
      };
      const allowance = limit.consume(this.#pseudonymize(networkOf(this.#addressOf(request))));
      if (allowance instanceof Promise) void allowance.then(proceed);
      else proceed(allowance);
    };
  }

  /** Rejects requests over the limit. Must run after CORS, so that cross-origin pages can read the error. */
  rejectionMiddleware(): RequestHandler {
    return (request, response, next) => {
      const allowance = this.#rejectedRequests.get(request);
      if (!allowance) return next();
      setRateLimitHeaders(response, allowance);
      sendProblem(request, response, rateLimited(allowance.resetMs));
    };
  }
}
