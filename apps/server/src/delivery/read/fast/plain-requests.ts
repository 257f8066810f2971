import type { IncomingMessage } from 'node:http';
import type { Settings } from '../../../common/settings/settings';
import { corsHeadersByOrigin, variesByOrigin } from '../../../common/http/server/cors';
import { hasValidHost } from '../../../common/http/server/host-header';
import { createClientAddressResolver, createSecureRequestCheck } from '../../../common/http/server/trusted-proxy';
import { headersOverTls, plainHeaders } from '../../../common/http/middleware/security-headers.middleware';

/** The settings that determine which requests can be served before Express. */
export type FastReadSettings = Pick<Settings, 'trustProxy' | 'corsOrigins' | 'requireHttps'> & {
  /** Whether this process terminates TLS. */
  readonly isTls: boolean;
};

export const fastReadSettings = ({
  trustProxy,
  corsOrigins,
  requireHttps,
  tlsCert,
}: Pick<Settings, 'trustProxy' | 'corsOrigins' | 'requireHttps' | 'tlsCert'>): FastReadSettings => ({
  trustProxy,
  corsOrigins,
  requireHttps,
  isTls: tlsCert !== null,
});

type Headers = typeof plainHeaders;

/** Recognizes requests that need no middleware, and provides their response headers. */
export class PlainRequests {
  /** The Vary header of the read API. */
  readonly vary: string;
  /** Whether the client sent the request over TLS. */
  readonly isSecure: (request: IncomingMessage) => boolean;
  readonly #resolveAddress: (request: IncomingMessage) => string;
  /** Keyed by the request's Origin. The key undefined stands for a missing or disallowed origin. */
  readonly #headers: ReadonlyMap<string | undefined, Readonly<Record<'secure' | 'plain', Headers>>>;

  constructor(private readonly settings: FastReadSettings) {
    const { trustProxy, corsOrigins, isTls } = settings;
    this.isSecure = createSecureRequestCheck(trustProxy, isTls);
    this.#resolveAddress = createClientAddressResolver(trustProxy);
    this.vary = variesByOrigin(corsOrigins) ? 'Origin, X-API-Key' : 'X-API-Key';
    this.#headers = new Map(
      [...corsHeadersByOrigin(corsOrigins)].map(([origin, headers]) => [
        origin,
        { secure: [...headersOverTls, ...headers], plain: [...plainHeaders, ...headers] },
      ]),
    );
  }

  /** Whether the request needs no middleware: it has no body, has a valid Host header, and uses HTTPS if required. */
  isPlain(request: IncomingMessage): boolean {
    const { headers } = request;
    if (headers['transfer-encoding'] !== undefined || headers['content-length'] !== undefined) return false;
    return hasValidHost(request) && (!this.settings.requireHttps || this.isSecure(request));
  }

  /** Returns the client's address, according to TRUST_PROXY. */
  addressOf(request: IncomingMessage): string {
    return this.#resolveAddress(request);
  }

  /** Returns the constant response headers for the request. Requests of the same kind share one array. */
  headersFor(request: IncomingMessage): Headers {
    const headers = this.#headers.get(request.headers.origin) ?? this.#headers.get(undefined);
    return headers?.[this.isSecure(request) ? 'secure' : 'plain'] ?? plainHeaders;
  }
}
