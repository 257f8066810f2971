import type { Request, Response } from 'express';

/** Sent by the console: `http:` or `https:`, as seen by the browser. */
export const pageProtocolHeader = 'x-page-protocol';

/**
 * Stores a browser's refresh token in an HttpOnly cookie. Cookies ignore ports, so the name includes the cluster ID.
 * The `__Host-` prefix makes the browser enforce Secure, Path=/ and an exact host match.
 * Browsers trust plain HTTP only on localhost, and Safari drops Secure cookies even there. Over HTTP the cookie
 * therefore has no prefix and is not Secure.
 */
export class SessionCookie {
  readonly #secureName: string;
  readonly #plainName: string;
  readonly #isPlainHttp: boolean;

  constructor(
    clusterId: string | null,
    private readonly request: Pick<Request, 'headers'>,
  ) {
    this.#plainName = `config-guardian-${clusterId ?? 'new'}`;
    this.#secureName = `__Host-${this.#plainName}`;
    this.#isPlainHttp = request.headers[pageProtocolHeader] === 'http:';
  }

  read(): string | undefined {
    // Ignore the unprefixed cookie over HTTPS, because another host in the domain may have set it.
    return (this.#isPlainHttp ? this.#find(this.#plainName) : undefined) ?? this.#find(this.#secureName);
  }

  write(response: Response, refreshToken: string, ttlMs: number): void {
    this.#set(response, refreshToken, Math.floor(ttlMs / 1000));
  }

  clear(response: Response): void {
    this.#set(response, '', 0);
  }

  #find(name: string): string | undefined {
    const { cookie = '' } = this.request.headers;
    const matchingPair = cookie.split(';').find((pair) => pair.trimStart().startsWith(`${name}=`));
    return matchingPair?.trim().slice(name.length + 1);
  }

  #set(response: Response, value: string, maxAgeSeconds: number): void {
    const [name, security] = this.#isPlainHttp ? [this.#plainName, ''] : [this.#secureName, ' Secure;'];
    response.append(
      'Set-Cookie',
      `${name}=${value}; Path=/; Max-Age=${maxAgeSeconds};${security} HttpOnly; SameSite=Strict`,
    );
  }
}
