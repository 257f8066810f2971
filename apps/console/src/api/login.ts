import { consoleUrl, nodeUrl } from '../address';
import type { components } from './api-types';
import { health } from './node-health';
import { Problem, problemOf, unreachable } from './problem';
import { Subject } from './subject';

export type User = components['schemas']['UserDto'];

export type LoginState =
  | { readonly is: 'starting' }
  /** `lastUser` is the user whose session in this tab has expired. */
  | { readonly is: 'signedOut'; readonly lastUser?: User }
  /** The user signed out in another tab. This tab keeps its drafts in case the same user signs in again. */
  | { readonly is: 'signedOutElsewhere' }
  | {
      readonly is: 'signedIn';
      readonly user: User;
      readonly accessToken: string;
      readonly validUntil: number;
      /** Whether the user signs in with SSO, and so may have no password. */
      readonly hasAccount?: boolean;
      /** When to renew the session through the identity provider; set only if that issues no refresh token. */
      readonly renewAt?: number;
      /** For admins: the number of active users without a refresh token. */
      readonly shortSessions?: number;
    }
  /** The browser or the node does not allow signing in at this URL. */
  | { readonly is: 'refused'; readonly reason: string };
type LoggedIn = Extract<LoginState, { is: 'signedIn' }>;

/** The identity provider for SSO. */
export interface Provider {
  readonly name: string;
  readonly passwords: 'everybody' | 'administrators';
}

interface SessionAnswer {
  readonly user: User | null;
  readonly provider?: Provider;
  readonly hasAccount?: boolean;
  readonly accessToken?: string;
  readonly expiresIn?: number;
  readonly renewIn?: number;
  readonly shortSessions?: number;
}

/** Renew a token this long before it expires, so that it cannot expire in flight. */
const marginMs = 30_000;

/** Storage key for the user who owns this tab's drafts. Drafts survive a reload and session expiry. */
const ownerName = 'owner';

/** Storage key, shared by all tabs, that is set while the user is signing in at the identity provider. */
const leavingName = `leaving ${consoleUrl.pathname}`;

/** Broadcast to the other tabs: the user who signed in, or null after a sign-out. */
type News = Pick<User, 'id'> | null;

/**
 * The browser's session. The access token is kept in memory only; the session is in an HttpOnly cookie shared by all
 * tabs.
 */
class Login {
  readonly state = new Subject<LoginState>({ is: 'starting' });
  /** Undefined if SSO is not configured. */
  readonly provider = new Subject<Provider | undefined>(undefined);
  #renewing: Promise<void> | undefined;
  /** Whether the user has been active since the last renewal. An idle page does not extend the session. */
  #hasActed = false;
  /** Counts messages from other tabs. A response to a request sent before the latest message is stale. */
  #news = 0;
  /** Scoped by path, because nodes under other path prefixes on the same host have separate sessions. */
  readonly #otherTabs = new BroadcastChannel(`login at ${consoleUrl.pathname}`);

  constructor() {
    for (const event of ['pointerdown', 'keydown'])
      addEventListener(event, () => (this.#hasActed = true), { capture: true, passive: true });
    this.#otherTabs.onmessage = ({ data }: MessageEvent<News>) => this.#onNews(data);
  }

  /** Checks whether this browser has a session. */
  async start(): Promise<void> {
    const seen = this.#news;
    try {
      const answer = await this.#ask('GET');
      if (seen !== this.#news) return;
      if (answer.user && localStorage.getItem(leavingName) !== null) {
        localStorage.removeItem(leavingName);
        this.#notifyOtherTabs(answer.user);
      }
      this.#applySession(answer);
    } catch (error) {
      const isRefused = error instanceof Problem && !error.isTemporary;
      if (!isRefused) throw error;
      this.state.set({ is: 'refused', reason: error.message });
    }
  }

  async begin(email: string, password: string): Promise<void> {
    const answer = await this.#ask('POST', { email, password });
    this.#notifyOtherTabs(answer.user);
    this.#applySession(answer);
  }

  /** Call before redirecting to the identity provider. The tab that the user returns to notifies the others. */
  readonly leave = (): void => localStorage.setItem(leavingName, 'yes');

  /** Links the SSO identity to the user with this password. Returns the path to redirect to. */
  async link(password: string): Promise<string> {
    const { next } = await this.#ask<{ readonly next: string }>('POST', { password }, '/link');
    return next;
  }

  async end(): Promise<void> {
    await this.#ask('DELETE');
    this.#notifyOtherTabs(null);
    this.#forget();
  }

  /** Clears the previous user's drafts and cached data. */
  #forget(): void {
    this.state.set({ is: 'signedOut' });
    sessionStorage.clear();
    location.assign(consoleUrl);
  }

  #notifyOtherTabs(news: News): void {
    this.#otherTabs.postMessage(news && { id: news.id });
  }

  /** Stops this tab from acting as a user who signed out, or was replaced by another user, in a different tab. */
  #onNews(news: News): void {
    const state = this.state.get();
    if (state.is === 'refused') return;
    this.#news++;
    if (news === null) {
      if (state.is !== 'signedOut' || state.lastUser) this.state.set({ is: 'signedOutElsewhere' });
    } else if (state.is !== 'signedIn' || state.user.id !== news.id) {
      // Pause the previous user's requests until the session has been reloaded. If the user is the same, leave the page
      // as it is.
      if (state.is !== 'signedOut' || state.lastUser?.id !== news.id) this.state.set({ is: 'signedOutElsewhere' });
      void this.start().catch(() => undefined);
    }
  }

  /** Waits while signed out, so that pending requests resume after sign-in. */
  async accessToken(): Promise<string> {
    for (;;) {
      const { accessToken, validUntil } = await this.state.until((state): state is LoggedIn => state.is === 'signedIn');
      if (Date.now() < validUntil - marginMs) return accessToken;
      await this.#renew();
    }
  }

  /** Renews an access token that the node has rejected. */
  async refuse(accessToken: string): Promise<void> {
    const state = this.state.get();
    if (state.is === 'signedIn' && state.accessToken === accessToken) await this.#renew();
  }

  #renew(): Promise<void> {
    // A node without a quorum cannot extend a session, but still accepts existing ones.
    const mayWrite = this.#hasActed && health.get().is !== 'noQuorum';
    const seen = this.#news;
    this.#renewing ??= this.#ask(mayWrite ? 'PUT' : 'GET')
      .then((answer) => void (seen === this.#news && this.#applySession(answer)))
      .finally(() => (this.#renewing = undefined));
    return this.#renewing;
  }

  #applySession(answer: SessionAnswer): void {
    const { user, accessToken = '', expiresIn = 0, provider, hasAccount, renewIn, shortSessions } = answer;
    this.provider.set(provider);
    const before = this.state.get();
    this.#hasActed = false;
    if (user) {
      // A different user may have signed in from another tab. Pending requests belong to the previous user.
      const owner = sessionStorage.getItem(ownerName);
      if (owner !== null && owner !== user.id) return this.#forget();
      sessionStorage.setItem(ownerName, user.id);
      // Renew short-lived tokens in the last fifth of their lifetime, rather than immediately.
      const validUntil = Date.now() + Math.max(expiresIn * 1000, marginMs + expiresIn * 800);
      const renewAt = renewIn === undefined ? undefined : Date.now() + renewIn * 1000;
      this.state.set({ is: 'signedIn', user, accessToken, validUntil, hasAccount, renewAt, shortSessions });
    } else if (before.is !== 'signedOutElsewhere') {
      const lastUser = before.is === 'signedIn' ? before.user : before.is === 'signedOut' ? before.lastUser : undefined;
      this.state.set({ is: 'signedOut', lastUser });
    }
  }

  async #ask<Answer = SessionAnswer>(
    method: 'GET' | 'POST' | 'PUT' | 'DELETE',
    body?: object,
    path = '',
  ): Promise<Answer> {
    const init = {
      method,
      // Safari needs a different kind of cookie over plain HTTP, which is allowed only on the node's own machine.
      headers: { 'X-Page-Protocol': location.protocol, ...(body && { 'Content-Type': 'application/json' }) },
      ...(body && { body: JSON.stringify(body) }),
    };
    const answer = await fetch(`${nodeUrl}/console/session${path}`, init).catch(() => Promise.reject(unreachable()));
    const text = await answer.text();
    const told: unknown = text.startsWith('{') ? JSON.parse(text) : { user: null };
    if (!answer.ok) throw problemOf(answer, told);
    return told as Answer;
  }
}

export const login = new Login();
