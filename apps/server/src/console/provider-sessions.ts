import { Inject, Injectable } from '@nestjs/common';
import type { Response } from 'express';
import type { UnlinkedAccount } from '../accounts/accounts.service';
import { AccountsService } from '../accounts/accounts.service';
import type { Attempt } from '../accounts/provider';
import { Provider } from '../accounts/provider';
import { problemDocument } from '../common/http/problem-details.filter';
import type { ContextRequest } from '../common/http/request-context';
import { rememberProblem } from '../common/http/sent-problem';
import { reject, Rejected } from '../common/problems/rejected';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { requireOwnPage } from './own-page';
import { PageSessions } from './page-sessions';

const consolePath = '/console/';
/** Long enough to sign in at the provider, including a second factor. */
const attemptSeconds = 15 * 60;
const attemptPurpose = 'attempt to sign in';
const linkPurpose = 'account to link';
const linkCookie = 'config-guardian-link';
/** Set when a consent prompt yielded no refresh token, so that renewals in this browser are not interrupted by another. */
const consentCookie = 'config-guardian-consent';
const consentSeconds = 24 * 60 * 60;
const consentPurpose = 'consent without a refresh token';
/** Each attempt gets its own cookie, so that two tabs can sign in at the same time. */
const attemptCookie = (state: string): string =>
  `config-guardian-attempt-${state.slice(-8).replace(/[^A-Za-z0-9]/g, '_')}`;

interface KeptAttempt extends Attempt {
  /**
   * The refresh token of the browser's previous session. Stored here because the SameSite=Strict session cookie is not
   * sent on the redirect back from the provider.
   */
  readonly former: string | null;
  /** Set for the second attempt, which prompts for consent to get a refresh token. */
  readonly asksConsent?: boolean;
}

interface Kept<Value> {
  readonly value: Value;
  readonly endsAt: number;
}

/**
 * Implements the SSO sign-in flow. An attempt's state is stored in a cookie that every node can decrypt, so any node
 * can complete it. The cookie is `SameSite=Lax`, because the callback is a cross-site redirect from the provider.
 */
@Injectable()
export class ProviderSessions {
  constructor(
    private readonly provider: Provider,
    private readonly accounts: AccountsService,
    private readonly pages: PageSessions,
    @Inject(ENVIRONMENT) private readonly environment: Pick<Environment, 'publicUrl'>,
  ) {}

  async leave(to: unknown, request: ContextRequest, response: Response): Promise<void> {
    const base = this.#requireProvider();
    const path = this.#placeIn(to);
    // The provider redirects back to PUBLIC_URL, so the cookie must be set on that host. Redirect only once, because a
    // proxy may report a different host than the browser uses.
    if (request.query['moved'] === undefined && request.host !== base.host)
      return response.redirect(303, this.#at(`/console/session/provider?moved=1&to=${encodeURIComponent(path)}`));
    // Another site must not be able to start a sign-in. Show the sign-in page instead, so that the user has to click.
    if (request.headers['sec-fetch-site'] === 'cross-site')
      return response.redirect(303, this.#at(`${consolePath}?to=${encodeURIComponent(path)}`));
    const former = this.pages.refreshTokenOf(this.#ownPage(request)) ?? null;
    await this.#orTell(request, path, () => this.#begin(response, { to: path, former }));
  }

  /** Stores a new attempt in the browser, and returns the authorization URL. */
  async #begin(
    response: Response,
    { to, former }: Pick<KeptAttempt, 'to' | 'former'>,
    consentOf?: string,
  ): Promise<string> {
    const { url, attempt } = await this.provider.begin(to, consentOf);
    const kept: KeptAttempt = { ...attempt, former, asksConsent: consentOf !== undefined };
    this.#keep(response, attemptCookie(attempt.state), kept, attemptPurpose);
    return url.href;
  }

  async comeBack(request: ContextRequest, response: Response): Promise<void> {
    this.#requireProvider();
    const { search: query, searchParams } = new URL(this.#at(request.originalUrl));
    const state = searchParams.get('state') ?? '';
    const attempt = this.#read<KeptAttempt>(request, attemptCookie(state), attemptPurpose);
    await this.#orTell(request, attempt?.to ?? consolePath, async () => {
      if (attempt?.state !== state)
        return reject(
          'sign-in-refused',
          'This sign-in attempt has expired or was started in another browser. Try again.',
        );
      this.#clear(response, attemptCookie(state));
      const person = await this.provider.finish(query, attempt);
      if (person.refreshToken === null) {
        const { subject, email } = person;
        if (attempt.asksConsent) this.#keep(response, consentCookie, { subject }, consentPurpose, consentSeconds);
        else if (this.#read<{ subject: string }>(request, consentCookie, consentPurpose)?.subject !== subject)
          return this.#begin(response, attempt, email);
      }
      try {
        const tokens = await this.accounts.signIn(person, request.context);
        await this.pages.replace(attempt.former, tokens, this.#ownPage(request), response);
        return this.#at(attempt.to);
      } catch (error) {
        if (!(error instanceof Rejected) || error.code !== 'account-not-linked') throw error;
        const { issuer, subject, email } = person;
        this.#keep(response, linkCookie, { issuer, subject, email } satisfies UnlinkedAccount, linkPurpose);
        return this.#at(`${consolePath}?link=${encodeURIComponent(email)}&to=${encodeURIComponent(attempt.to)}`);
      }
    });
  }

  async link(password: string, request: ContextRequest, response: Response): Promise<{ readonly next: string }> {
    requireOwnPage(request);
    const account =
      this.#read<UnlinkedAccount>(request, linkCookie, linkPurpose) ??
      reject('sign-in-refused', 'There is no account to link. Sign in with SSO first.');
    await this.accounts.link(account, password, request.context);
    this.#clear(response, linkCookie);
    return { next: `${consolePath}session/provider` };
  }

  /**
   * Redirects to the URL that `act` returns. On a rejection, browsers are redirected to the console to show it, and
   * other clients get the usual error response.
   */
  async #orTell(request: ContextRequest, to: string, act: () => Promise<string>): Promise<void> {
    const response = request.res as Response;
    try {
      response.redirect(303, await act());
    } catch (error) {
      if (!(error instanceof Rejected) || request.accepts(['json', 'html']) !== 'html') throw error;
      // Log and count the rejection like an error response, so that administrators can find it.
      const { path, context } = request;
      rememberProblem(response, problemDocument(error, { path, requestId: context.requestId }));
      const about = new URLSearchParams({ refused: error.code, why: error.detail.detail ?? '', to });
      response.redirect(303, this.#at(`${consolePath}?${about.toString()}`));
    }
  }

  #requireProvider(): URL {
    const { publicUrl } = this.environment;
    if (!this.provider.isOn || publicUrl === null)
      reject('sign-in-refused', 'SSO is not configured on this cluster. Set OIDC_ISSUER to enable it.');
    return new URL(publicUrl);
  }

  /** Accepts only paths within the console, to prevent open redirects. */
  #placeIn(to: unknown): string {
    const { origin } = new URL(this.environment.publicUrl ?? '');
    if (typeof to !== 'string' || !URL.canParse(to, origin)) return consolePath;
    const url = new URL(to, origin);
    return url.origin === origin && url.pathname.startsWith(consolePath)
      ? `${url.pathname}${url.search}${url.hash}`
      : consolePath;
  }

  #at(path: string): string {
    return `${this.environment.publicUrl}${path}`;
  }

  get #isSecure(): boolean {
    return this.environment.publicUrl?.startsWith('https:') ?? false;
  }

  /**
   * Adds the protocol header that the console normally sends. A redirected browser omits it, but is known to be at
   * PUBLIC_URL.
   */
  #ownPage(request: ContextRequest): ContextRequest {
    const headers = { ...request.headers, 'x-page-protocol': this.#isSecure ? 'https:' : 'http:' };
    return Object.create(request, { headers: { value: headers } }) as ContextRequest;
  }

  #keep(response: Response, name: string, value: object, purpose: string, seconds = attemptSeconds): void {
    const kept = { value, endsAt: Date.now() + seconds * 1000 };
    this.#set(response, name, this.accounts.sealing.seal(JSON.stringify(kept), purpose), seconds);
  }

  #clear(response: Response, name: string): void {
    this.#set(response, name, '', 0);
  }

  #set(response: Response, name: string, value: string, seconds: number): void {
    const security = this.#isSecure ? ' Secure;' : '';
    const where = `Path=/console/session; Max-Age=${seconds};`;
    response.append('Set-Cookie', `${this.#prefix}${name}=${value}; ${where}${security} HttpOnly; SameSite=Lax`);
  }

  /** Browsers accept a cookie with this prefix only over HTTPS. */
  get #prefix(): string {
    return this.#isSecure ? '__Secure-' : '';
  }

  #read<Value>(request: ContextRequest, name: string, purpose: string): Value | undefined {
    const pairs = (request.headers.cookie ?? '').split(';').map((pair) => pair.trim());
    const start = `${this.#prefix}${name}=`;
    const sealed = pairs.find((pair) => pair.startsWith(start))?.slice(start.length);
    const text = sealed === undefined ? undefined : this.accounts.sealing.open(sealed, purpose);
    if (text === undefined) return undefined;
    const { value, endsAt } = JSON.parse(text) as Kept<Value>;
    return endsAt > Date.now() ? value : undefined;
  }
}
