import { Inject, Injectable } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { randomBytes, randomUUID } from 'node:crypto';
import type { LoggedInDto } from '../auth/auth.dto';
import { AuthService, sessionTtlMs } from '../auth/auth.service';
import { mintRefreshToken } from '../auth/refresh-token';
import type { SessionClient } from '../auth/session-client.rules';
import { linearizable, type RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { StringCipher } from '../../common/string-cipher';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { sharedSecrets } from '../../common/settings/shared-secrets';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { Keyring } from '../../storage/encryption/keyring';
import { CredentialCheck } from '../users/credential-check';
import { PasswordHasher } from '../users/password-hasher';
import { isSuspended } from '../users/suspension.rules';
import type { UserEntity } from '../users/user.entity';
import { users } from '../users/users.table';
import type { GroupsProblem } from '../users/account.entity';
import { accounts, groupsProblemOf, hasSsoAccount } from '../users/accounts.table';
import { linkAccount } from './commands/link-account.command';
import { setAccountName } from './commands/set-account-name.command';
import { setGroupsProblem } from './commands/set-groups-problem.command';
import { resumeAccount } from './commands/resume-account.command';
import { signInV2 } from './commands/sign-in.command';
import { tokenPurpose } from './encrypted-tokens';
import type { SsoIdentity } from './identity-provider';
import type { ProviderSessionEntity } from './provider-session.entity';
import { providerSessions } from './provider-sessions.table';

/** An SSO account that is not linked yet, but whose email address belongs to an existing user. */
export type UnlinkedAccount = Pick<SsoIdentity, 'issuer' | 'subject' | 'email'>;

/** Describes SSO sessions that are short-lived because the identity provider issued no refresh token. */
export interface ShortSessions {
  /** Seconds until the console should renew the session through the identity provider. */
  readonly renewIn?: number;
  /** The number of active users without a refresh token. */
  readonly shortSessions?: number;
}

const renewAfterMs = 5 * 60_000;
const noNewUsersDetail =
  'Only existing users can sign in, because OIDC_REQUIRE is not set. Ask an administrator to create your user, or to ' +
  'set OIDC_REQUIRE to a claim of your organization, or to none if every account of the identity provider may sign in.';

/** Signs users in with an identity that the provider has verified, links accounts, and encrypts refresh tokens. */
@Injectable()
export class SsoService {
  readonly cipher: Pick<StringCipher, 'encrypt' | 'decrypt'>;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly auth: AuthService,
    private readonly credentials: CredentialCheck,
    private readonly passwords: PasswordHasher,
    private readonly logger: PinoLogger,
    @Inject(SETTINGS) private readonly settings: Settings,
    keyring: Keyring,
  ) {
    // The fallback decrypts tokens that were stored before SECRETS_KEYS was set.
    this.cipher = keyring.withFallback(new StringCipher(sharedSecrets(settings)));
  }

  /** Starts a browser session. Rejects with `account-not-linked` if the email address belongs to a password user. */
  async signIn(identity: SsoIdentity, context: RequestContext, client: SessionClient): Promise<LoggedInDto> {
    await this.consensus.barrier(linearizable, context.deadline);
    const { issuer, subject, email, name, groups, refreshToken } = identity;
    const { state } = this.consensus;
    const isKnown = state.withDeleted(accounts).get(issuer, subject) !== undefined;
    if (!isKnown && state.of(users).find('email', email)) return reject('account-not-linked');
    if (!isKnown && this.settings.oidcRequire === null) return reject('sign-in-refused', noNewUsersDetail);
    const token = mintRefreshToken();
    const { familyId, tokenHash } = token;
    const payload = {
      issuer,
      subject,
      email,
      name,
      familyId,
      tokenHash,
      ttlMs: sessionTtlMs(this.settings),
      groups: groups ?? [],
      adminGroup: this.settings.oidcAdminGroup,
      token: refreshToken === null ? this.#storedToken(issuer, subject) : this.encryptToken(refreshToken),
      newUserId: randomUUID(),
      newPasswordHash: isKnown ? null : await this.#randomPasswordHash(context),
    };
    const { userId } = (await this.consensus.execute(signInV2, { ...payload, client }, context)).result;
    if (isSuspended(this.consensus.state, userId)) await this.consensus.executeAsSystem(resumeAccount, { userId });
    await this.#updateName(identity);
    await this.noteGroupsProblem(userId, groups === null ? 'too-many' : null);
    if (payload.token === '')
      this.logger.warn(
        { userId },
        'the identity provider issued no refresh token, so the sessions and API tokens of this user work only for 15 minutes after each sign-in. Allow the refresh_token grant and the offline_access scope for this client',
      );
    return this.auth.toLoginResponse(userId, token, context);
  }

  /**
   * Returns the encrypted refresh token from an earlier sign-in, or an empty string if there is none or its checks
   * have failed.
   */
  #storedToken(issuer: string, subject: string): string {
    const { state } = this.consensus;
    const session = state.of(providerSessions).get(state.of(accounts).get(issuer, subject)?.userId ?? '');
    return session?.refusedAt === null ? session.token : '';
  }

  /** Tells the console when to sign in again if there is no refresh token, and tells admins how many users have none. */
  describeShortSessions({ id, isAdmin }: Pick<UserEntity, 'id' | 'isAdmin'>): ShortSessions {
    const { state, now } = this.consensus;
    const lacksRefreshToken = ({ userId, token }: ProviderSessionEntity): boolean =>
      token === '' && hasSsoAccount(state, userId) && !isSuspended(state, userId);
    const session = state.of(providerSessions).get(id);
    const count = isAdmin ? [...state.of(providerSessions).all()].filter(lacksRefreshToken).length : 0;
    return {
      ...(session &&
        lacksRefreshToken(session) && {
          renewIn: Math.max(0, Date.parse(session.askedAt) + renewAfterMs - now) / 1000,
        }),
      ...(count > 0 && { shortSessions: count }),
    };
  }

  /** Links the SSO account to the existing user with the same email address, after verifying that user's password. */
  async link({ issuer, subject, email }: UnlinkedAccount, password: string, context: RequestContext): Promise<void> {
    await this.consensus.barrier(linearizable, context.deadline);
    const user = await this.credentials.check(email, password, context);
    const nextPasswordHash = await this.#randomPasswordHash(context);
    const payload = { issuer, subject, userId: user.id, checkedPasswordHash: user.passwordHash, nextPasswordHash };
    await this.consensus.execute(linkAccount, payload, context);
  }

  /** Records why the user's groups grant nothing, or with null that they can be read again. */
  async noteGroupsProblem(userId: string, problem: GroupsProblem | null): Promise<void> {
    const { state } = this.consensus;
    if (groupsProblemOf(state, userId) === problem) return;
    if (problem !== null)
      this.logger.warn({ userId, problem }, "the user's groups cannot be read, so they grant nothing");
    // During a rolling upgrade, only the log explains the missing groups.
    if (state.clusterVersion >= (setGroupsProblem.since ?? 1))
      await this.consensus.executeAsSystem(setGroupsProblem, { userId, problem });
  }

  async #updateName({ issuer, subject, name }: SsoIdentity): Promise<void> {
    const account = this.consensus.state.of(accounts).get(issuer, subject);
    if (!account || (account.name ?? null) === name) return;
    await this.consensus.executeAsSystem(setAccountName, { issuer, subject, name });
  }

  /** Encrypts a provider refresh token before it is written to the Raft log. */
  encryptToken(refreshToken: string): string {
    return this.cipher.encrypt(refreshToken, tokenPurpose);
  }

  /** Returns undefined if the token's encryption key is no longer configured. */
  decryptToken(ciphertext: string): string | undefined {
    return this.cipher.decrypt(ciphertext, tokenPurpose);
  }

  #randomPasswordHash({ deadline }: RequestContext): Promise<string> {
    return this.passwords.hash(randomBytes(32).toString('base64url'), deadline);
  }
}
