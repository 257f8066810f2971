import { Inject, Injectable } from '@nestjs/common';
import type { Response } from 'express';
import { randomUUID } from 'node:crypto';
import { type ShortSessions, SsoService } from '../sso/sso.service';
import type { LoginDto, TokenPairDto } from '../auth/auth.dto';
import { AuthService, sessionTtlMs } from '../auth/auth.service';
import { describeBrowser } from '../auth/session-client';
import type { ContextRequest } from '../../common/http/request-context';
import { Rejected } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import type { PasswordLogin } from '../../common/settings/sso-settings';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { UserDto } from '../users/users.dto';
import { hasSsoAccount } from '../users/accounts.table';
import { publicUser } from '../users/user.rules';
import { requireActor } from '../users/users.permissions';
import { requireSameOrigin } from './same-origin';
import { SessionCookie } from './session-cookie';

/** The session details sent to the console. They never include the refresh token. */
export interface ConsoleSession extends ShortSessions {
  readonly user: UserDto | null;
  /** The label of the SSO button, and who may sign in with a password. Absent if SSO is not configured. */
  readonly provider?: { readonly name: string; readonly passwords: PasswordLogin };
  /** Whether the user signs in with SSO and so may not have a password. */
  readonly hasAccount?: boolean;
  readonly accessToken?: string;
  /** Lifetime of the access token in seconds. */
  readonly expiresIn?: number;
  /** Set if a page that has just been opened should renew the session. */
  readonly isRenewalDue?: true;
}

/** Manages cookie-based browser sessions. */
@Injectable()
export class ConsoleSessionService {
  constructor(
    private readonly auth: AuthService,
    private readonly ssoService: SsoService,
    private readonly consensus: ConsensusService,
    @Inject(SETTINGS) private readonly settings: Pick<
      Settings,
      'refreshTokenTtlMs' | 'authRules' | 'oidcIssuer' | 'oidcName' | 'passwordLogin'
    >,
  ) {}

  async show(request: ContextRequest): Promise<ConsoleSession> {
    requireSameOrigin(request);
    const refreshToken = this.#cookie(request).read();
    const tokens = refreshToken && (await this.auth.resume(refreshToken, request.context));
    if (!tokens) return this.#signedOutSession;
    return { ...this.#toSession(tokens, request), ...(tokens.isRenewalDue && { isRenewalDue: true }) };
  }

  async begin(dto: LoginDto, request: ContextRequest, response: Response): Promise<ConsoleSession> {
    requireSameOrigin(request);
    const previousToken = this.refreshTokenOf(request);
    const tokens = await this.auth.login(dto, request.context, describeBrowser('browser', request.headers));
    await this.replace(previousToken ?? null, tokens, request, response);
    return this.#toSession(tokens, request);
  }

  /** Stores the new session in the cookie and ends the browser's previous session. */
  async replace(
    previousToken: string | null,
    tokens: TokenPairDto,
    request: ContextRequest,
    response: Response,
  ): Promise<void> {
    // Other tabs must not keep using the previous session, which may belong to a different user.
    if (previousToken !== null) await this.auth.logout(previousToken, { ...request.context, commandId: randomUUID() });
    this.#writeCookie(tokens, request, response);
  }

  refreshTokenOf(request: ContextRequest): string | undefined {
    return this.#cookie(request).read();
  }

  /** Extends the session. An expired session is not an error: the console shows the sign-in form again. */
  async renew(request: ContextRequest, response: Response): Promise<ConsoleSession> {
    requireSameOrigin(request);
    const refreshToken = this.#cookie(request).read();
    if (refreshToken === undefined) return this.#signedOutSession;
    try {
      const tokens = await this.auth.extend(refreshToken, request.context);
      this.#writeCookie(tokens, request, response);
      return this.#toSession(tokens, request);
    } catch (error) {
      if (!(error instanceof Rejected) || !sessionEndedCodes.has(error.code)) throw error;
      this.#cookie(request).clear(response);
      return this.#signedOutSession;
    }
  }

  async end(request: ContextRequest, response: Response): Promise<void> {
    requireSameOrigin(request);
    const refreshToken = this.#cookie(request).read();
    if (refreshToken !== undefined) await this.auth.logout(refreshToken, request.context);
    this.#cookie(request).clear(response);
  }

  #writeCookie({ refreshToken }: TokenPairDto, request: ContextRequest, response: Response): void {
    this.#cookie(request).write(response, refreshToken, sessionTtlMs(this.settings));
  }

  get #signedOutSession(): ConsoleSession {
    return { user: null, ...this.#providerFields };
  }

  get #providerFields(): Pick<ConsoleSession, 'provider'> {
    const { oidcIssuer, oidcName: name, passwordLogin: passwords } = this.settings;
    return oidcIssuer === null ? {} : { provider: { name, passwords } };
  }

  #toSession({ accessToken, expiresIn }: TokenPairDto, { context }: ContextRequest): ConsoleSession {
    const { state } = this.consensus;
    const user = publicUser(requireActor(state, context));
    const sso = this.settings.oidcIssuer !== null && this.ssoService.describeShortSessions(user);
    return { user, accessToken, expiresIn, hasAccount: hasSsoAccount(state, user.id), ...this.#providerFields, ...sso };
  }

  /** Created per request, because restoring a backup can change the cluster ID. */
  #cookie(request: ContextRequest): SessionCookie {
    return new SessionCookie(this.consensus.status().clusterId, request);
  }
}

const sessionEndedCodes: ReadonlySet<string> = new Set(['unauthenticated', 'token-expired', 'token-reused']);
