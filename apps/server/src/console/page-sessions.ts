import { Inject, Injectable } from '@nestjs/common';
import type { Response } from 'express';
import { randomUUID } from 'node:crypto';
import type { ShortSessions } from '../accounts/accounts.service';
import { AccountsService } from '../accounts/accounts.service';
import type { LoginDto, TokenPairDto } from '../auth/auth.dto';
import { AuthService, sessionTtlMs } from '../auth/auth.service';
import type { ContextRequest } from '../common/http/request-context';
import { Rejected } from '../common/problems/rejected';
import { ENVIRONMENT } from '../common/settings/env';
import type { PasswordLogin } from '../common/settings/provider-settings';
import type { Environment } from '../common/settings/env';
import { ConsensusService } from '../consensus/consensus.service';
import type { UserDto } from '../users/users.dto';
import { hasAccount } from '../users/accounts.table';
import { publicUser } from '../users/user.rules';
import { requireActor } from '../users/users.permissions';
import { requireOwnPage } from './own-page';
import { SessionCookie } from './session-cookie';

/** The session details sent to the console. They never include the refresh token. */
export interface PageSession extends ShortSessions {
  readonly user: UserDto | null;
  /** The label of the SSO button, and who may sign in with a password. Absent if SSO is not configured. */
  readonly provider?: { readonly name: string; readonly passwords: PasswordLogin };
  /** Whether the user signs in with SSO and so may not have a password. */
  readonly hasAccount?: boolean;
  readonly accessToken?: string;
  /** Lifetime of the access token in seconds. */
  readonly expiresIn?: number;
}

/** Manages cookie-based browser sessions. */
@Injectable()
export class PageSessions {
  constructor(
    private readonly auth: AuthService,
    private readonly accounts: AccountsService,
    private readonly consensus: ConsensusService,
    @Inject(ENVIRONMENT) private readonly environment: Pick<
      Environment,
      'refreshTokenTtlMs' | 'authRules' | 'oidcIssuer' | 'oidcName' | 'passwordLogin'
    >,
  ) {}

  async show(request: ContextRequest): Promise<PageSession> {
    requireOwnPage(request);
    const refreshToken = this.#cookie(request).read();
    const tokens = refreshToken && (await this.auth.resume(refreshToken, request.context));
    return tokens ? this.#present(tokens, request) : this.#nobody;
  }

  async begin(dto: LoginDto, request: ContextRequest, response: Response): Promise<PageSession> {
    requireOwnPage(request);
    const former = this.refreshTokenOf(request);
    const tokens = await this.auth.login(dto, request.context, true);
    await this.replace(former ?? null, tokens, request, response);
    return this.#present(tokens, request);
  }

  /** Stores the new session in the cookie and ends the browser's previous session. */
  async replace(
    former: string | null,
    tokens: TokenPairDto,
    request: ContextRequest,
    response: Response,
  ): Promise<void> {
    // Other tabs must not keep using the previous session, which may belong to a different user.
    if (former !== null) await this.auth.logout(former, { ...request.context, commandId: randomUUID() });
    this.#keep(tokens, request, response);
  }

  refreshTokenOf(request: ContextRequest): string | undefined {
    return this.#cookie(request).read();
  }

  /** Extends the session. An expired session is not an error: the console shows the sign-in form again. */
  async renew(request: ContextRequest, response: Response): Promise<PageSession> {
    requireOwnPage(request);
    const refreshToken = this.#cookie(request).read();
    if (refreshToken === undefined) return this.#nobody;
    try {
      const tokens = await this.auth.extend(refreshToken, request.context);
      this.#keep(tokens, request, response);
      return this.#present(tokens, request);
    } catch (error) {
      if (!(error instanceof Rejected) || !isOver.has(error.code)) throw error;
      this.#cookie(request).clear(response);
      return this.#nobody;
    }
  }

  async end(request: ContextRequest, response: Response): Promise<void> {
    requireOwnPage(request);
    const refreshToken = this.#cookie(request).read();
    if (refreshToken !== undefined) await this.auth.logout(refreshToken, request.context);
    this.#cookie(request).clear(response);
  }

  #keep({ refreshToken }: TokenPairDto, request: ContextRequest, response: Response): void {
    this.#cookie(request).write(response, refreshToken, sessionTtlMs(this.environment));
  }

  get #nobody(): PageSession {
    return { user: null, ...this.#provider };
  }

  get #provider(): Pick<PageSession, 'provider'> {
    const { oidcIssuer, oidcName: name, passwordLogin: passwords } = this.environment;
    return oidcIssuer === null ? {} : { provider: { name, passwords } };
  }

  #present({ accessToken, expiresIn }: TokenPairDto, { context }: ContextRequest): PageSession {
    const { state } = this.consensus;
    const user = publicUser(requireActor(state, context));
    const sso = this.environment.oidcIssuer !== null && this.accounts.describeShortSessions(user);
    return { user, accessToken, expiresIn, hasAccount: hasAccount(state, user.id), ...this.#provider, ...sso };
  }

  /** Created per request, because restoring a backup can change the cluster ID. */
  #cookie(request: ContextRequest): SessionCookie {
    return new SessionCookie(this.consensus.status().clusterId, request);
  }
}

const isOver: ReadonlySet<string> = new Set(['unauthenticated', 'token-expired', 'token-reused']);
