import { Inject, Injectable } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { randomBytes, randomUUID } from 'node:crypto';
import type { LoggedInDto } from '../auth/auth.dto';
import { AuthService, sessionTtlMs } from '../auth/auth.service';
import { mintRefreshToken } from '../auth/refresh-token';
import type { RequestContext } from '../common/http/request-context';
import { linearizable } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import { Sealing } from '../common/sealing';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { sharedSecrets } from '../common/settings/shared-secrets';
import { ConsensusService } from '../consensus/consensus.service';
import { Keyring } from '../encryption/keyring';
import { CredentialCheck } from '../users/credential-check';
import { PasswordWork } from '../users/password-work';
import { users } from '../users/users.table';
import { accounts } from '../users/accounts.table';
import { linkAccount } from './commands/link-account.command';
import { nameAccount } from './commands/name-account.command';
import { signIn } from './commands/sign-in.command';
import { tokenPurpose } from './encrypted-tokens';
import type { ProvidedPerson } from './provider';

/** An account that somebody has signed in with, and whose address a user here has. */
export type UnlinkedAccount = Pick<ProvidedPerson, 'issuer' | 'subject' | 'email'>;

@Injectable()
export class AccountsService {
  readonly sealing: Pick<Sealing, 'seal' | 'open'>;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly auth: AuthService,
    private readonly credentials: CredentialCheck,
    private readonly passwords: PasswordWork,
    private readonly logger: PinoLogger,
    @Inject(ENVIRONMENT) private readonly environment: Environment,
    keyring: Keyring,
  ) {
    // What was encrypted before there were SECRETS_KEYS stays readable.
    this.sealing = keyring.withFallback(new Sealing(sharedSecrets(environment)));
  }

  /** Begins a login for a browser. Rejects `account-not-linked` if the address belongs to a user with a password. */
  async signIn(person: ProvidedPerson, context: RequestContext): Promise<LoggedInDto> {
    await this.consensus.barrier(linearizable, context.deadline);
    const { issuer, subject, email, name, groups, refreshToken } = person;
    const { state } = this.consensus;
    const isKnown = state.withDeleted(accounts).get(issuer, subject) !== undefined;
    if (!isKnown && state.of(users).find('email', email)) return reject('account-not-linked');
    const token = mintRefreshToken();
    const { familyId, tokenHash } = token;
    const payload = {
      ...{ issuer, subject, email, name, familyId, tokenHash, ttlMs: sessionTtlMs(this.environment) },
      ...{ groups, adminGroup: this.environment.oidcAdminGroup },
      token: refreshToken === null ? null : this.sealToken(refreshToken),
      newUserId: randomUUID(),
      newPasswordHash: isKnown ? null : await this.#unknownPassword(context),
    };
    const { userId } = (await this.consensus.execute(signIn, payload, context)).result;
    await this.#keepName(person);
    if (groups === null) this.logger.warn({ userId }, 'the provider names no groups: they stay as they were');
    return this.auth.begun(userId, token, context, { isBound: true });
  }

  /** Whoever knows the password of the user may sign in with the account from now on. */
  async link({ issuer, subject, email }: UnlinkedAccount, password: string, context: RequestContext): Promise<void> {
    await this.consensus.barrier(linearizable, context.deadline);
    const user = await this.credentials.check(email, password, context);
    const nextPasswordHash = await this.#unknownPassword(context);
    const payload = { issuer, subject, userId: user.id, checkedPasswordHash: user.passwordHash, nextPasswordHash };
    await this.consensus.execute(linkAccount, payload, context);
  }

  async #keepName({ issuer, subject, name }: ProvidedPerson): Promise<void> {
    const account = this.consensus.state.of(accounts).get(issuer, subject);
    if (!account || (account.name ?? null) === name) return;
    await this.consensus.executeAsSystem(nameAccount, { issuer, subject, name });
  }

  /** Encrypts a refresh token of the provider, for the log. */
  sealToken(refreshToken: string): string {
    return this.sealing.seal(refreshToken, tokenPurpose);
  }

  /** Undefined if the key is gone with which the token was encrypted. */
  openToken(sealed: string): string | undefined {
    return this.sealing.open(sealed, tokenPurpose);
  }

  #unknownPassword({ deadline }: RequestContext): Promise<string> {
    return this.passwords.hash(randomBytes(32).toString('base64url'), deadline);
  }
}
