import type { ApiSchemas } from './api-schemas';
import type { Credentials } from './api';
import { ApiError, parseResponse } from './api-error';
import { type ApiResponse, sendRequest, type Server } from './send-request';
import { abortCommand } from '../terminal/command-error';
import type { Session, SessionStore } from './session-store';

/** Refresh a token this long before it expires, so that it does not expire while a request is in flight. */
const refreshMarginMs = 30_000;

export type TokenPair = ApiSchemas['TokenPairDto'];

/** Throws `ApiError` unless the response has tokens, so that a proxy's response never replaces a stored session. */
export function parseTokens<Tokens extends TokenPair>(response: ApiResponse, url: string): Tokens {
  const tokens = parseResponse<Tokens | undefined>(response, url);
  if (typeof tokens?.refreshToken !== 'string') throw new ApiError(response, url);
  return tokens;
}

export const toStoredTokens = ({ accessToken, refreshToken, expiresIn }: TokenPair) => ({
  accessToken,
  refreshToken,
  expiresAt: Date.now() + expiresIn * 1_000,
});

/** A shell that has set `CG_URL` for an SDK or the agent may list several nodes there. */
export function requireSingleUrl(url: string): void {
  if (/,\s*https?:/i.test(url))
    abortCommand('failed', 'This command takes one URL, not a list. Set CG_URL to any node, or to a load balancer.');
}

/**
 * Authenticates with `CG_TOKEN` and `CG_URL` if they are set, and otherwise with the profile's stored session. A token
 * is only sent to the server that issued it.
 */
export function resolveAccess(env: NodeJS.ProcessEnv, sessions: SessionStore, profile: string): Credentials {
  const { CG_URL: url, CG_TOKEN: token } = env;
  if (url) requireSingleUrl(url);
  if (url && !/^https?:\/\/[^/]/i.test(url))
    abortCommand('failed', 'CG_URL must start with http:// or https://, for example https://config.example.com.');
  if (token) {
    if (token.trim().startsWith('cfg_'))
      abortCommand(
        'login-needed',
        'CG_TOKEN contains a project API key, which only services can use to read configs. Use an API token ' +
          '(cgt_...) instead.',
      );
    if (!url)
      abortCommand('failed', 'CG_TOKEN requires CG_URL. Set it to the URL of the server that issued the token.');
    return new TokenAccess(resolveServer(env, url), token.trim());
  }
  const stored = sessions.get(profile);
  const profileFlag = profile === 'default' ? '' : ` --profile ${profile}`;
  if (!stored)
    return abortCommand('login-needed', `Log in first: cg login ${url ?? 'https://config.example.com'}${profileFlag}`);
  if (url && new URL(url).href !== new URL(stored.url).href)
    abortCommand(
      'login-needed',
      `CG_URL is ${url}, but you are logged in to ${stored.url}. To use both, run: cg login ${url} --profile NAME`,
    );
  return new SessionAccess(stored, sessions, profile);
}

export function resolveServer(env: NodeJS.ProcessEnv, url: string): Server {
  const { CG_CA: ca, CG_CERT: cert, CG_CERT_KEY: key } = env;
  return { url, ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }) };
}

/** Authenticates with the API token in `CG_TOKEN`, which cannot be renewed. */
class TokenAccess implements Credentials {
  constructor(
    readonly server: Server,
    private readonly token: string,
  ) {}

  async authorization(): Promise<string> {
    return `Bearer ${this.token}`;
  }

  async renew({ message }: ApiError): Promise<boolean> {
    return abortCommand('login-needed', `${this.server.url} rejected CG_TOKEN: ${message}`);
  }
}

/** Authenticates with a stored session, and refreshes its access token when needed. */
class SessionAccess implements Credentials {
  constructor(
    private session: Session,
    private readonly sessions: SessionStore,
    private readonly profile: string,
  ) {}

  get server(): Server {
    return this.session;
  }

  async authorization(): Promise<string> {
    if (this.session.expiresAt - refreshMarginMs < Date.now()) await this.renew();
    return `Bearer ${this.session.accessToken}`;
  }

  async renew(): Promise<boolean> {
    const usedToken = this.session.accessToken;
    const renewed = await this.sessions.update(this.profile, async (stored) => {
      // Another process has already refreshed the session or logged out.
      if (!stored || stored.accessToken !== usedToken) return stored;
      const response = await requestRefresh(stored);
      try {
        return { ...stored, ...toStoredTokens(parseTokens(response, stored.url)) };
      } catch (error) {
        if (!(error instanceof ApiError)) throw error;
        if (error.status === 401) return undefined;
        return abortCommand('failed', `Could not refresh your session: ${error.message}`);
      }
    });
    const profileFlag = this.profile === 'default' ? '' : ` --profile ${this.profile}`;
    if (!renewed)
      abortCommand('login-needed', `Your session has ended. Log in again: cg login ${this.session.url}${profileFlag}`);
    this.session = renewed;
    return true;
  }
}

const requestRefresh = (session: Session): Promise<ApiResponse> =>
  sendRequest(session, {
    method: 'POST',
    path: '/v1/auth/refresh',
    body: JSON.stringify({ refreshToken: session.refreshToken }),
    timeoutMs: 15_000,
  });
