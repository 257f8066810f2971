import { Inject, Injectable } from '@nestjs/common';
import type { Response } from 'express';
import { describeBrowser } from '../../auth/session-client';
import { SsoService, type UnlinkedAccount } from '../../sso/sso.service';
import { IdentityProvider, type SignInAttempt } from '../../sso/identity-provider';
import { problemDocument } from '../../../common/http/problem-details.filter';
import type { ContextRequest } from '../../../common/http/request-context';
import { rememberProblem } from '../../../common/http/sent-problem';
import { reject, Rejected } from '../../../common/problems/rejected';
import { inCurrentWording } from '../../../common/problems/released-messages';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import { requireSameOrigin } from '../same-origin';
import { ConsoleSessionService } from '../console-session.service';

const consolePath = '/console/';
/** Long enough to sign in at the provider, including a second factor. */
const attemptTtlSeconds = 15 * 60;
// Each purpose string is authenticated with its encrypted cookie, so changing one invalidates existing cookies.
const attemptPurpose = 'attempt to sign in';
const linkPurpose = 'account to link';
const linkCookie = 'config-guardian-link';
/** Set when a consent prompt yielded no refresh token, so that later sign-ins in this browser do not prompt again. */
const consentCookie = 'config-guardian-consent';
const consentTtlSeconds = 24 * 60 * 60;
const consentPurpose = 'consent without a refresh token';
/** Each attempt gets its own cookie, so that two tabs can sign in at the same time. */
const attemptCookie = (state: string): string =>
  `config-guardian-attempt-${state.slice(-8).replace(/[^A-Za-z0-9]/g, '_')}`;

interface StoredAttempt extends SignInAttempt {
  /**
   * The refresh token of the browser's previous session. Stored here because the SameSite=Strict session cookie is not
   * sent on the redirect back from the provider.
   */
  readonly former: string | null;
  /** Set for the second attempt, which prompts for consent to get a refresh token. */
  readonly asksConsent?: boolean;
}

interface ExpiringValue<Value> {
  readonly value: Value;
  readonly endsAt: number;
}

/**
 * Implements the SSO sign-in flow. An attempt's state is stored in a cookie that every node can decrypt, so any node
 * can complete it. The cookie is `SameSite=Lax`, because the callback is a cross-site redirect from the provider.
 *
 * 1. `start` redirects the browser to the provider.
 * 2. `handleCallback` starts a session, and returns the browser to the console path `to`.
 * 3. If the email address belongs to a user with a password, the console asks for that password instead. `link` checks
 *    it and links the account, and the browser then starts again.
 */
@Injectable()
export class SsoSignInService {
  constructor(
    private readonly provider: IdentityProvider,
    private readonly ssoService: SsoService,
    private readonly consoleSessions: ConsoleSessionService,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'publicUrl'>,
  ) {}

  async start(to: unknown, request: ContextRequest, response: Response): Promise<void> {
    const publicUrl = this.#requireProvider();
    const path = this.#safeReturnPath(to);
    // The provider redirects back to PUBLIC_URL, so the cookie must be set on that host. `moved` marks a request that
    // was already redirected there. This prevents a loop, because a proxy may report a different host than the browser
    // uses.
    if (request.query['moved'] === undefined && request.host !== publicUrl.host)
      return response.redirect(
        303,
        this.#toPublicUrl(`/console/session/provider?moved=1&to=${encodeURIComponent(path)}`),
      );
    // Another site must not be able to start a sign-in. Show the sign-in page instead, so that the user has to click.
    if (request.headers['sec-fetch-site'] === 'cross-site')
      return response.redirect(303, this.#toPublicUrl(`${consolePath}?to=${encodeURIComponent(path)}`));
    const previousToken = this.consoleSessions.refreshTokenOf(this.#withPageProtocol(request)) ?? null;
    await this.#redirectOrReport(request, path, () => this.#begin(response, { to: path, former: previousToken }));
  }

  /** Stores a new attempt in the browser, and returns the authorization URL. */
  async #begin(
    response: Response,
    { to, former }: Pick<StoredAttempt, 'to' | 'former'>,
    consentEmail?: string,
  ): Promise<string> {
    const { url, attempt } = await this.provider.begin(to, consentEmail);
    const stored: StoredAttempt = { ...attempt, former, asksConsent: consentEmail !== undefined };
    this.#storeCookie(response, attemptCookie(attempt.state), stored, attemptPurpose);
    return url.href;
  }

  async handleCallback(request: ContextRequest, response: Response): Promise<void> {
    const publicUrl = this.#requireProvider();
    // Only the query is parsed, because the request target may be an absolute URL.
    const { search: query, searchParams } = new URL(request.originalUrl.replace(/^[^?]*/, ''), publicUrl);
    const state = searchParams.get('state') ?? '';
    const attempt = this.#readCookie<StoredAttempt>(request, attemptCookie(state), attemptPurpose);
    await this.#redirectOrReport(request, attempt?.to ?? consolePath, async () => {
      if (attempt?.state !== state)
        return reject(
          'sign-in-refused',
          'This sign-in attempt has expired or was started in another browser. Try again.',
        );
      this.#clearCookie(response, attemptCookie(state));
      const identity = await this.provider.finish(query, attempt);
      // Without a refresh token, retry once with a consent prompt, unless that has already failed in this browser.
      if (identity.refreshToken === null) {
        const { subject, email } = identity;
        if (attempt.asksConsent) this.#rememberFailedConsent(response, subject);
        else if (!this.#hasConsentFailed(request, subject)) return this.#begin(response, attempt, email);
      }
      try {
        const tokens = await this.ssoService.signIn(identity, request.context, describeBrowser('sso', request.headers));
        await this.consoleSessions.replace(attempt.former, tokens, this.#withPageProtocol(request), response);
        return this.#toPublicUrl(attempt.to);
      } catch (error) {
        if (!(error instanceof Rejected) || error.code !== 'account-not-linked') throw error;
        const { issuer, subject, email } = identity;
        this.#storeCookie(response, linkCookie, { issuer, subject, email } satisfies UnlinkedAccount, linkPurpose);
        return this.#toPublicUrl(
          `${consolePath}?link=${encodeURIComponent(email)}&to=${encodeURIComponent(attempt.to)}`,
        );
      }
    });
  }

  #rememberFailedConsent(response: Response, subject: string): void {
    this.#storeCookie(response, consentCookie, { subject }, consentPurpose, consentTtlSeconds);
  }

  /** Whether a consent prompt in this browser recently yielded no refresh token for this account. */
  #hasConsentFailed(request: ContextRequest, subject: string): boolean {
    return this.#readCookie<{ subject: string }>(request, consentCookie, consentPurpose)?.subject === subject;
  }

  async link(password: string, request: ContextRequest, response: Response): Promise<{ readonly next: string }> {
    requireSameOrigin(request);
    const account =
      this.#readCookie<UnlinkedAccount>(request, linkCookie, linkPurpose) ??
      reject('sign-in-refused', 'There is no account to link. Sign in with SSO first.');
    await this.ssoService.link(account, password, request.context);
    this.#clearCookie(response, linkCookie);
    return { next: `${consolePath}session/provider` };
  }

  /**
   * Redirects to the URL that `getTargetUrl` returns. On a rejection, browsers are redirected to the console, which
   * shows the problem code (`refused`) and its detail (`why`). Other clients get the usual error response.
   */
  async #redirectOrReport(request: ContextRequest, to: string, getTargetUrl: () => Promise<string>): Promise<void> {
    const response = request.res as Response;
    try {
      response.redirect(303, await getTargetUrl());
    } catch (error) {
      if (!(error instanceof Rejected) || request.accepts(['json', 'html']) !== 'html') throw error;
      // Log and count the rejection like an error response, so that administrators can find it.
      const { path, context } = request;
      rememberProblem(response, problemDocument(error, { path, requestId: context.requestId }));
      const params = new URLSearchParams({ refused: error.code, why: inCurrentWording(error.detail.detail ?? ''), to });
      response.redirect(303, this.#toPublicUrl(`${consolePath}?${params.toString()}`));
    }
  }

  /** Rejects if SSO is not configured. Returns PUBLIC_URL. */
  #requireProvider(): URL {
    const { publicUrl } = this.settings;
    if (!this.provider.isEnabled || publicUrl === null)
      reject('sign-in-refused', 'SSO is not configured on this cluster. Set OIDC_ISSUER to enable it.');
    return new URL(publicUrl);
  }

  /** Accepts only paths within the console, to prevent open redirects. */
  #safeReturnPath(to: unknown): string {
    const { origin } = new URL(this.settings.publicUrl ?? '');
    if (typeof to !== 'string' || !URL.canParse(to, origin)) return consolePath;
    const url = new URL(to, origin);
    return url.origin === origin && url.pathname.startsWith(consolePath)
      ? `${url.pathname}${url.search}${url.hash}`
      : consolePath;
  }

  #toPublicUrl(path: string): string {
    return `${this.settings.publicUrl}${path}`;
  }

  get #isSecure(): boolean {
    return this.settings.publicUrl?.startsWith('https:') ?? false;
  }

  /**
   * Adds the protocol header that the console normally sends. A redirected browser omits it, but is known to be at
   * PUBLIC_URL.
   */
  #withPageProtocol(request: ContextRequest): ContextRequest {
    const headers = { ...request.headers, 'x-page-protocol': this.#isSecure ? 'https:' : 'http:' };
    return Object.create(request, { headers: { value: headers } }) as ContextRequest;
  }

  #storeCookie(response: Response, name: string, value: object, purpose: string, seconds = attemptTtlSeconds): void {
    const stored = { value, endsAt: Date.now() + seconds * 1000 };
    this.#setCookie(response, name, this.ssoService.cipher.encrypt(JSON.stringify(stored), purpose), seconds);
  }

  #clearCookie(response: Response, name: string): void {
    this.#setCookie(response, name, '', 0);
  }

  #setCookie(response: Response, name: string, value: string, seconds: number): void {
    const security = this.#isSecure ? ' Secure;' : '';
    const scope = `Path=/console/session; Max-Age=${seconds};`;
    response.append('Set-Cookie', `${this.#cookiePrefix}${name}=${value}; ${scope}${security} HttpOnly; SameSite=Lax`);
  }

  /** Browsers accept a cookie with this prefix only over HTTPS. */
  get #cookiePrefix(): string {
    return this.#isSecure ? '__Secure-' : '';
  }

  #readCookie<Value>(request: ContextRequest, name: string, purpose: string): Value | undefined {
    const pairs = (request.headers.cookie ?? '').split(';').map((pair) => pair.trim());
    const pairPrefix = `${this.#cookiePrefix}${name}=`;
    const ciphertext = pairs.find((pair) => pair.startsWith(pairPrefix))?.slice(pairPrefix.length);
    const text = ciphertext === undefined ? undefined : this.ssoService.cipher.decrypt(ciphertext, purpose);
    if (text === undefined) return undefined;
    const { value, endsAt } = JSON.parse(text) as ExpiringValue<Value>;
    return endsAt > Date.now() ? value : undefined;
  }
}
