import { Inject, Injectable } from '@nestjs/common';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { linearizable, type RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { rateLimited } from '../limits/rate-limited';
import type { RequestLimit } from '../limits/request-limit';
import { RequestLimits } from '../limits/request-limits';
import type { RefreshFamilyEntity } from '../users/refresh-family.entity';
import { refreshFamilies } from '../users/refresh-families.table';
import { SecurityNotices } from '../users/security-notices';
import { suspendedDetail } from '../users/suspension.rules';
import { normalizeEmail, publicUser } from '../users/user.rules';
import { requireActor } from '../users/users.permissions';
import type { UserEntity } from '../users/user.entity';
import { users } from '../users/users.table';
import { AccessTokens } from './access-tokens';
import type { LoggedInDto, LoginDto, TokenPairDto } from './auth.dto';
import { beginSessionV2 } from './commands/begin-session.command';
import { endSession } from './commands/end-session.command';
import { renewSession } from './commands/renew-session.command';
import { CredentialCheck } from '../users/credential-check';
import { requireOwnCertificate } from './own-certificate';
import { mintRefreshToken, parseRefreshToken, type RefreshToken } from './refresh-token';
import type { SessionClient } from './session-client.rules';

/** A refresh token sent by a client, and the stored session (token family) that it belongs to. */
interface PresentedToken {
  readonly token: RefreshToken;
  readonly family: RefreshFamilyEntity;
}

export interface ResumedSession extends TokenPairDto {
  /** Whether the last renewal, which counts as the last use, is older than the lifetime of an access token. */
  readonly isRenewalDue: boolean;
}

/**
 * Starts, renews and ends sessions. The access guard runs no read barrier for public routes, so these methods run
 * their own. Otherwise a user or session just created on another node might be missing.
 */
@Injectable()
export class AuthService {
  readonly #loginLimit: RequestLimit | undefined;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly credentials: CredentialCheck,
    private readonly accessTokens: AccessTokens,
    private readonly notices: SecurityNotices,
    limits: RequestLimits,
    @Inject(SETTINGS)
    private readonly settings: Pick<
      Settings,
      'refreshTokenTtlMs' | 'authRules' | 'rateLimitAdmin' | 'passwordLogin' | 'oidcName'
    >,
  ) {
    this.#loginLimit = limits.perMinute('login', settings.rateLimitAdmin);
  }

  async login(
    { email, password }: LoginDto,
    context: RequestContext,
    client: SessionClient = { kind: 'api', machine: null },
  ): Promise<LoggedInDto> {
    await this.consensus.barrier(linearizable, context.deadline);
    // Checked first, so that another user's certificate cannot be used to guess the password.
    requireOwnCertificate(context, normalizeEmail(email));
    const user = await this.credentials.check(email, password, context);
    if (user.suspendedAt) reject('forbidden', suspendedDetail);
    this.#requirePasswordLogin(user, context);
    await this.#consumeRateLimit(user.id);
    const token = mintRefreshToken();
    const { familyId, tokenHash } = token;
    const ttlMs = sessionTtlMs(this.settings);
    const payload = { familyId, userId: user.id, tokenHash, checkedPasswordHash: user.passwordHash, ttlMs };
    await this.consensus.execute(beginSessionV2, { ...payload, client }, context);
    // Record the user for the access log.
    context.actorId = user.id;
    return { ...this.#issueTokens(user.id, token, ttlMs), user: publicUser(user) };
  }

  /** With SSO, password login can be restricted to administrators as a fallback for provider outages. */
  #requirePasswordLogin(user: UserEntity, { requestId }: RequestContext): void {
    const { passwordLogin, oidcName } = this.settings;
    if (passwordLogin === 'everybody') return;
    if (!user.isAdmin) reject('forbidden', `Password login is restricted to administrators. Sign in with ${oidcName}.`);
    this.notices.send({ kind: 'password-used', userId: user.id, email: user.email, actorId: user.id, requestId });
  }

  /** Builds the login response for a session that another command started. */
  toLoginResponse(userId: string, token: RefreshToken, context: RequestContext): LoggedInDto {
    context.actorId = userId;
    return {
      ...this.#issueTokens(userId, token, sessionTtlMs(this.settings)),
      user: publicUser(requireActor(this.consensus.state, context)),
    };
  }

  refresh(refreshToken: string, context: RequestContext): Promise<TokenPairDto> {
    return this.#renew(refreshToken, ({ family }) => mintRefreshToken(family), context);
  }

  /**
   * Extends a browser session without rotating its refresh token. All tabs share the token, so rotating it would sign
   * the other tabs out.
   */
  extend(refreshToken: string, context: RequestContext): Promise<TokenPairDto> {
    return this.#renew(refreshToken, (token) => token, context);
  }

  /**
   * Issues an access token for a browser without extending its session. Returns undefined if the session does not
   * exist.
   */
  async resume(refreshToken: string, context: RequestContext): Promise<ResumedSession | undefined> {
    const token = parseRefreshToken(refreshToken);
    if (!token) return undefined;
    const find = () => this.consensus.state.of(refreshFamilies).get(token.familyId);
    // Skip the barrier if this node knows the session, so that reads work without a leader.
    if (!find()) await this.consensus.barrier(linearizable, context.deadline);
    const family = find();
    const remainingMs = family?.tokenHash === token.tokenHash ? Date.parse(family.expiresAt) - this.consensus.now : 0;
    if (!family || remainingMs <= 0) return undefined;
    requireOwnCertificate(context, this.consensus.state.of(users).get(family.userId)?.email ?? '');
    context.actorId = family.userId;
    const tokens = this.#issueTokens(family.userId, token, remainingMs);
    return { ...tokens, isRenewalDue: sessionTtlMs(this.settings) - remainingMs >= tokens.expiresIn * 1000 };
  }

  async #renew(
    refreshToken: string,
    nextToken: (token: RefreshToken) => RefreshToken,
    context: RequestContext,
  ): Promise<TokenPairDto> {
    const presented = await this.#findPresented(refreshToken, context);
    if (!presented)
      return reject('unauthenticated', 'The refresh token is invalid or its session has ended. Log in again.');
    const { token, family } = presented;
    requireOwnCertificate(context, this.consensus.state.of(users).get(family.userId)?.email ?? '');
    await this.#consumeRateLimit(family.userId);
    const next = nextToken(token);
    const ttlMs = sessionTtlMs(this.settings, { createdAt: family.createdAt, now: this.consensus.now });
    const { familyId, tokenHash: presentedHash } = token;
    const payload = { familyId, presentedHash, nextHash: next.tokenHash, ttlMs };
    const { userId, reused } = (await this.consensus.execute(renewSession, payload, context)).result;
    if (reused) return this.#rejectReuse(userId, context);
    context.actorId = userId;
    return this.#issueTokens(userId, next, ttlMs);
  }

  /** Logins are rate limited here, because each one writes a log entry and no guard limits public routes. */
  async #consumeRateLimit(userId: string): Promise<void> {
    const allowance = await this.#loginLimit?.consume(userId);
    if (allowance && !allowance.isAllowed) throw rateLimited(allowance.resetMs);
  }

  #rejectReuse(userId: string, { requestId }: RequestContext): never {
    const email = this.consensus.state.of(users).get(userId)?.email;
    // The token was used twice, perhaps by its owner and a thief.
    if (email !== undefined)
      this.notices.send({ kind: 'refresh-token-reused', userId, email, actorId: null, requestId });
    return reject('token-reused');
  }

  async logout(refreshToken: string, context: RequestContext): Promise<void> {
    const presented = await this.#findPresented(refreshToken, context);
    if (presented) await this.consensus.execute(endSession, { familyId: presented.family.id }, context);
  }

  /**
   * Returns the token only if its session (token family) exists. Without this check, anyone could fill the Raft log by
   * sending made-up tokens.
   */
  async #findPresented(refreshToken: string, { deadline }: RequestContext): Promise<PresentedToken | undefined> {
    const token = parseRefreshToken(refreshToken);
    if (!token) return undefined;
    await this.consensus.barrier(linearizable, deadline);
    const family = this.consensus.state.of(refreshFamilies).get(token.familyId);
    return family && { token, family };
  }

  #issueTokens(userId: string, { text, familyId }: RefreshToken, ttlMs: number): TokenPairDto {
    const { accessToken, expiresIn } = this.accessTokens.issue(userId, { familyId, ttlMs });
    return { accessToken, refreshToken: text, tokenType: 'Bearer', expiresIn };
  }
}

const minuteMs = 60_000;
const strictIdleMs = 30 * minuteMs;
const strictLifetimeMs = 12 * 60 * minuteMs;

type SessionSettings = Pick<Settings, 'refreshTokenTtlMs' | 'authRules'>;

/**
 * Returns how long a session that starts or is renewed now stays valid without another renewal. Rejects with
 * `token-expired`.
 */
export function sessionTtlMs(
  { refreshTokenTtlMs, authRules }: SessionSettings,
  renewal?: { readonly createdAt: string; readonly now: number },
): number {
  if (authRules === 'standard') return refreshTokenTtlMs;
  const ttlMs = Math.min(refreshTokenTtlMs, strictIdleMs);
  if (!renewal) return ttlMs;
  const remainingMs = Date.parse(renewal.createdAt) + strictLifetimeMs - renewal.now;
  return remainingMs > 0
    ? Math.min(ttlMs, remainingMs)
    : reject('token-expired', 'This session has reached its maximum lifetime. Log in again.');
}
