import { consoleUrl, nodeUrl } from '../address';
import type { components } from './api-types';
import { health } from './node-health';
import { Problem, problemOf, unreachable } from './problem';
import { Subject } from './subject';

export type User = components['schemas']['UserDto'];

export type LoginState =
  | { readonly is: 'starting' }
  /** `lastUser` had a login in this tab, which has ended. */
  | { readonly is: 'out'; readonly lastUser?: User }
  /** The user has signed out in another tab. The drafts of this one wait for the same user. */
  | { readonly is: 'left' }
  | {
      readonly is: 'in';
      readonly user: User;
      readonly accessToken: string;
      readonly validUntil: number;
      /** Whether the user signs in with the company's account, and so may know no password. */
      readonly hasAccount?: boolean;
      /** When to renew the session through the identity provider; set only if that issues no refresh token. */
      readonly renewAt?: number;
      /** For admins: the number of active users without a refresh token. */
      readonly shortSessions?: number;
    }
  /** The browser or the node does not allow a login here. */
  | { readonly is: 'refused'; readonly reason: string };
type LoggedIn = Extract<LoginState, { is: 'in' }>;

/** Where people have the account that they sign in with, unless they use a password. */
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

/** A token is renewed when it is valid for less than this, so that none expires on its way. */
const marginMs = 30_000;

/** The user whose drafts are in this tab. Drafts survive a reload and the end of a login. */
const ownerName = 'owner';

/** Set while somebody signs in at the provider, which this page does not see. Tabs share it. */
const leavingName = `leaving ${consoleUrl.pathname}`;

/** What a tab tells the others: who has signed in, or null after a sign-out. */
type News = Pick<User, 'id'> | null;

/**
 * The login of this browser. The access token is only in memory; the login itself is in a cookie that scripts cannot read,
 * and that all tabs share.
 */
class Login {
  readonly state = new Subject<LoginState>({ is: 'starting' });
  /** Undefined where everybody uses a password. */
  readonly provider = new Subject<Provider | undefined>(undefined);
  #renewing: Promise<void> | undefined;
  /** Whether the user has done something since the last renewal: an open page alone does not extend a login. */
  #hasActed = false;
  /** Counts what other tabs have told. An answer that was asked for before that is outdated. */
  #news = 0;
  /** Nodes below other paths of the same host have logins of their own. */
  readonly #otherTabs = new BroadcastChannel(`login at ${consoleUrl.pathname}`);

  constructor() {
    for (const event of ['pointerdown', 'keydown'])
      addEventListener(event, () => (this.#hasActed = true), { capture: true, passive: true });
    this.#otherTabs.onmessage = ({ data }: MessageEvent<News>) => this.#onNews(data);
  }

  /** Finds out whether this browser is logged in. */
  async start(): Promise<void> {
    const news = this.#news;
    try {
      const answer = await this.#ask('GET');
      if (news !== this.#news) return;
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

  /** Somebody goes to the provider. Whichever tab they come back to tells the others. */
  readonly leave = (): void => localStorage.setItem(leavingName, 'yes');

  /** Lets the company's account sign in as the user who has this password. Returns the path where the browser goes on. */
  async link(password: string): Promise<string> {
    const { next } = await this.#ask<{ readonly next: string }>('POST', { password }, '/link');
    return next;
  }

  async end(): Promise<void> {
    await this.#ask('DELETE');
    this.#notifyOtherTabs(null);
    this.#forget();
  }

  /** Deletes the drafts and the cached data of the last user. */
  #forget(): void {
    this.state.set({ is: 'out' });
    sessionStorage.clear();
    location.assign(consoleUrl);
  }

  #notifyOtherTabs(news: News): void {
    this.#otherTabs.postMessage(news && { id: news.id });
  }

  /** No tab goes on as somebody who has signed out in another, or in whose place somebody else has signed in. */
  #onNews(news: News): void {
    const state = this.state.get();
    if (state.is === 'refused') return;
    this.#news++;
    if (news === null) {
      if (state.is !== 'out' || state.lastUser) this.state.set({ is: 'left' });
    } else if (state.is !== 'in' || state.user.id !== news.id) {
      // Nothing is sent for the former user while this tab finds out who is there. For the same user, the page stays as it is.
      if (state.is !== 'out' || state.lastUser?.id !== news.id) this.state.set({ is: 'left' });
      void this.start().catch(() => undefined);
    }
  }

  /** Waits while nobody is logged in, so that requests continue after the login. */
  async accessToken(): Promise<string> {
    for (;;) {
      const { accessToken, validUntil } = await this.state.until((state): state is LoggedIn => state.is === 'in');
      if (Date.now() < validUntil - marginMs) return accessToken;
      await this.#renew();
    }
  }

  /** The node no longer accepts this token. */
  async refuse(accessToken: string): Promise<void> {
    const state = this.state.get();
    if (state.is === 'in' && state.accessToken === accessToken) await this.#renew();
  }

  #renew(): Promise<void> {
    // A node without a majority cannot extend a login, but accepts those that it knows.
    const mayWrite = this.#hasActed && health.get().is !== 'alone';
    const news = this.#news;
    this.#renewing ??= this.#ask(mayWrite ? 'PUT' : 'GET')
      .then((answer) => void (news === this.#news && this.#applySession(answer)))
      .finally(() => (this.#renewing = undefined));
    return this.#renewing;
  }

  #applySession(answer: SessionAnswer): void {
    const { user, accessToken = '', expiresIn = 0, provider, hasAccount, renewIn, shortSessions } = answer;
    this.provider.set(provider);
    const before = this.state.get();
    this.#hasActed = false;
    if (user) {
      // Another tab may have signed in another user. Requests in progress belong to the previous one.
      const owner = sessionStorage.getItem(ownerName);
      if (owner !== null && owner !== user.id) return this.#forget();
      sessionStorage.setItem(ownerName, user.id);
      // Short-lived tokens are renewed in the last fifth of their time, and not immediately.
      const validUntil = Date.now() + Math.max(expiresIn * 1000, marginMs + expiresIn * 800);
      const renewAt = renewIn === undefined ? undefined : Date.now() + renewIn * 1000;
      this.state.set({ is: 'in', user, accessToken, validUntil, hasAccount, renewAt, shortSessions });
    } else if (before.is !== 'left') {
      const lastUser = before.is === 'in' ? before.user : before.is === 'out' ? before.lastUser : undefined;
      this.state.set({ is: 'out', lastUser });
    }
  }

  async #ask<Answer = SessionAnswer>(
    method: 'GET' | 'POST' | 'PUT' | 'DELETE',
    body?: object,
    path = '',
  ): Promise<Answer> {
    const init = {
      method,
      // Safari keeps another kind of cookie over plain HTTP, which is allowed only on the machine of the node.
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
