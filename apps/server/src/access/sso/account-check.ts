import { Inject, Injectable } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { kidOf } from '../../common/string-cipher';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { tokens } from '../tokens/tokens.table';
import type { GroupsProblem } from '../users/account.entity';
import { hasSsoAccount } from '../users/accounts.table';
import { SecurityNotices } from '../users/security-notices';
import { isSuspended } from '../users/suspension.rules';
import { users } from '../users/users.table';
import { hasGroups } from './account.rules';
import { SsoService } from './sso.service';
import { changeGroups } from './commands/change-groups.command';
import { noteFailedCheck } from './commands/note-failed-check.command';
import { renewAccount } from './commands/renew-account.command';
import { resumeAccount } from './commands/resume-account.command';
import { type SuspendAccount, suspendAccount } from './commands/suspend-account.command';
import { IdentityProvider, type Renewal } from './identity-provider';
import type { ProviderFailure } from './provider-errors';
import type { ProviderSessionEntity } from './provider-session.entity';
import { providerSessions } from './provider-sessions.table';

/** A user is suspended once the last confirmation is this old and checks have been failing for `graceMs`. */
const maxUnconfirmedMs = 15 * 60_000;
const graceMs = 5 * 60_000;
/** A suspended user's refresh token is retried for this long, in case the failure was the provider's fault. */
const maxRetryMs = 7 * 24 * 3_600_000;
/** How long the result of an outage probe is reused. Checks of users without a usable refresh token share one probe. */
const outageProbeTtlMs = 30_000;
/** The stored `token` of a provider session that has no refresh token. */
const noToken = '';
const maxStoreAttempts = 10;
const storeRetryMs = 500;

/**
 * Checks one SSO account with the identity provider, and applies the result. If the provider rejects the account, the
 * user is suspended immediately. Any other failure suspends the user after a grace period. An outage of the provider
 * never suspends anyone.
 *
 * A user's provider session holds the encrypted refresh token and two times. `askedAt` is the last confirmation of the
 * account. Commands also use it to ignore a check that a newer sign-in has overtaken. `refusedAt` is when checks began to
 * fail, or null.
 */
@Injectable()
export class AccountCheck {
  /** When the provider last confirmed any account. */
  #anyAccountConfirmedAt = 0;
  #outageProbe: { readonly at: number; readonly outage: Promise<ProviderFailure | undefined> } | undefined;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly ssoService: SsoService,
    private readonly provider: IdentityProvider,
    private readonly notices: SecurityNotices,
    private readonly logger: PinoLogger,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'oidcAdminGroup'>,
  ) {}

  /**
   * Returns the failure if the check should be retried soon. `previousFailureAt` is when this account's previous check
   * started, if that check failed.
   */
  async run(userId: string, previousFailureAt = Infinity): Promise<ProviderFailure | undefined> {
    const session = this.consensus.state.of(providerSessions).get(userId);
    if (session && this.#isAbandoned(userId)) {
      // Erase the refresh token, which would otherwise keep its encryption key from being retired.
      await this.consensus.executeAsSystem(noteFailedCheck, { userId, askedAt: session.askedAt, token: noToken });
      return undefined;
    }
    // There is no row after a restore from a backup, or if an earlier release got no refresh token.
    if (!session?.token) {
      const outage = await this.#detectOutage();
      if (outage) return outage;
      await this.#recordFailure(userId, session, noToken, { message: 'there is no refresh token', isOutage: false });
      return undefined;
    }
    const refreshToken = this.ssoService.decryptToken(session.token);
    if (refreshToken === undefined) {
      const outage = await this.#detectOutage();
      if (outage) return outage;
      const key = JSON.stringify(kidOf(session.token));
      const message = `cannot decrypt the refresh token: add the key ${key} to SECRETS_KEYS again`;
      return this.#recordFailure(userId, session, session.token, { message, isOutage: false });
    }
    const renewal = await this.provider.renew(refreshToken);
    switch (renewal.outcome) {
      case 'confirmed':
        return this.#confirm(session, renewal);
      case 'rejected':
        if (isSuspended(this.consensus.state, userId))
          await this.#recordFailure(userId, session, noToken, renewal.failure);
        else await this.#suspend(session, 'rejected', renewal.failure);
        return undefined;
      case 'failed': {
        // If the provider has confirmed other accounts since this one last failed, it is not an outage.
        const isProviderDown = renewal.failure.isOutage && this.#anyAccountConfirmedAt < previousFailureAt;
        if (isProviderDown) return renewal.failure;
        // Keep the stored ciphertext unless the token or the encryption key has changed, so that nothing is rewritten.
        const isRotated = renewal.refreshToken !== refreshToken;
        const encrypted = this.ssoService.encryptToken(renewal.refreshToken);
        const token = isRotated || kidOf(encrypted) !== kidOf(session.token) ? encrypted : session.token;
        return this.#recordFailure(userId, session, token, renewal.failure);
      }
    }
  }

  /**
   * Returns the failure if the provider is down. A user with an unusable refresh token must not be suspended during an
   * outage, because only a new sign-in replaces the token, and signing in is impossible then.
   */
  #detectOutage(): Promise<ProviderFailure | undefined> {
    const { now } = this.consensus;
    if (!this.#outageProbe || now - this.#outageProbe.at >= outageProbeTtlMs)
      this.#outageProbe = { at: now, outage: this.provider.detectOutage() };
    return this.#outageProbe.outage;
  }

  /** Whether checks should stop, because the user no longer has an SSO account or has been suspended for too long. */
  #isAbandoned(userId: string): boolean {
    const { state, now } = this.consensus;
    const suspendedAt = state.of(users).get(userId)?.suspendedAt;
    return !hasSsoAccount(state, userId) || (suspendedAt !== undefined && now - Date.parse(suspendedAt) >= maxRetryMs);
  }

  async #confirm(
    { userId, askedAt, refusedAt: failingSince }: ProviderSessionEntity,
    { refreshToken, groups, failure }: Extract<Renewal, { outcome: 'confirmed' }>,
  ): Promise<ProviderFailure | undefined> {
    this.#anyAccountConfirmedAt = this.consensus.now;
    // Re-encrypt even an unchanged token, so that old encryption keys can be retired.
    const renewalPayload = { userId, askedAt, token: this.ssoService.encryptToken(refreshToken) };
    const { result } = await retry(() => this.consensus.executeAsSystem(renewAccount, renewalPayload));
    // The user has signed in since the check started, so its result is outdated.
    if (result.askedAt === null) return failure;
    if (groups === 'unavailable') {
      // The renewal has cleared `refusedAt`. Set it again, because the grace period for the groups runs from that time.
      const failurePayload = {
        ...renewalPayload,
        askedAt: result.askedAt,
        ...(failingSince !== null && { failingSince }),
      };
      await retry(() => this.consensus.executeAsSystem(noteFailedCheck, failurePayload));
    }
    // A short failure of the provider must not take every user's roles away.
    if (groups !== 'unavailable' || this.#isGraceOver(failingSince))
      await this.#updateGroups(userId, result.askedAt, groups);
    if (!failure && isSuspended(this.consensus.state, userId))
      await this.consensus.executeAsSystem(resumeAccount, { userId });
    return failure;
  }

  /** Groups that cannot be read grant nothing. Only a user who loses groups is told, because some providers have none. */
  async #updateGroups(userId: string, askedAt: string, reported: readonly string[] | GroupsProblem): Promise<void> {
    const isReadable = typeof reported !== 'string';
    const providerGroups = { groups: isReadable ? reported : [], adminGroup: this.settings.oidcAdminGroup };
    const isChanged = !hasGroups(this.consensus.state, userId, providerGroups);
    if (isChanged) await this.consensus.executeAsSystem(changeGroups, { userId, askedAt, ...providerGroups });
    if (isReadable) await this.ssoService.noteGroupsProblem(userId, null);
    else if (isChanged) await this.ssoService.noteGroupsProblem(userId, reported);
  }

  #isGraceOver(failingSince: string | null): boolean {
    return failingSince !== null && this.consensus.now - Date.parse(failingSince) >= graceMs;
  }

  /** Stores the failure with the encrypted `token` for the next check, and suspends the user after the grace period. */
  async #recordFailure(
    userId: string,
    session: ProviderSessionEntity | undefined,
    token: string,
    failure: ProviderFailure,
  ): Promise<ProviderFailure> {
    const { now } = this.consensus;
    const isAlreadyRecorded = Boolean(session?.refusedAt) && token === session?.token;
    if (!isAlreadyRecorded) {
      const payload = { userId, askedAt: session?.askedAt ?? null, token };
      await retry(() => this.consensus.executeAsSystem(noteFailedCheck, payload));
    }
    if (!session || isSuspended(this.consensus.state, userId)) return failure;
    const isGraceOver = this.#isGraceOver(session.refusedAt);
    if (isGraceOver && now - Date.parse(session.askedAt) >= maxUnconfirmedMs)
      await this.#suspend(session, 'unconfirmed', failure);
    return failure;
  }

  async #suspend(
    { userId, askedAt }: ProviderSessionEntity,
    reason: SuspendAccount['reason'],
    failure: ProviderFailure,
  ): Promise<void> {
    this.logger.warn(
      { userId, reason, ...failure },
      'suspending user: the identity provider did not confirm the account',
    );
    await this.consensus.executeAsSystem(suspendAccount, { userId, askedAt, reason });
    const { state } = this.consensus;
    const user = state.of(users).get(userId);
    // The user notices that a session has ended, but not that their API tokens have stopped working.
    const [apiToken] = state.of(tokens).list('byUser', [userId]);
    if (user?.suspendedAt && apiToken) {
      const requestId = `system-${randomUUID()}`;
      this.notices.send({ kind: 'account-suspended', userId, email: user.email, actorId: null, requestId });
    }
  }
}

/**
 * Retries a command that stores a refresh token. A rotated token exists only in this node's memory, so the attempts
 * must continue through a leader election.
 */
async function retry<Result>(store: () => Promise<Result>): Promise<Result> {
  for (let attempt = 1; attempt < maxStoreAttempts; attempt++) {
    try {
      return await store();
    } catch {
      await wait(storeRetryMs, undefined, { ref: false });
    }
  }
  return store();
}
