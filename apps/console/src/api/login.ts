import { consoleUrl, nodeUrl } from './urls';
import type { components } from './api-types';
import { health } from './node-health';
import { Problem, problemOf, unreachableProblem } from './problem';
import { Subject } from './subject';

export type User = components['schemas']['UserDto'];

export type LoginState =
  | { readonly status: 'starting' }
  /** `lastUser` is the user whose session in this tab has expired. */
  | { readonly status: 'signedOut'; readonly lastUser?: User }
  /** The user signed out in another tab. This tab keeps its drafts in case the same user signs in again. */
  | { readonly status: 'signedOutElsewhere' }
  | {
      readonly status: 'signedIn';
      readonly user: User;
      readonly accessToken: string;
      /** When the access token expires, in epoch milliseconds. */
      readonly validUntil: number;
      /** Whether the user signs in with SSO, and so may have no password. */
      readonly hasAccount?: boolean;
      /** When to renew the session through the identity provider. Set only if the provider issues no refresh token. */
      readonly renewAt?: number;
      /** For admins: the number of active SSO users whose sessions are short because they have no refresh token. */
      readonly shortSessions?: number;
    }
  /** The browser or the node does not allow signing in at this URL. */
  | { readonly status: 'refused'; readonly reason: string };
type SignedInState = Extract<LoginState, { status: 'signedIn' }>;

/** The identity provider for SSO. */
export interface IdentityProvider {
  readonly name: string;
  /** Which users may still sign in with a password. */
  readonly passwords: 'everybody' | 'administrators';
}

interface SessionResponse {
  readonly user: User | null;
  readonly provider?: IdentityProvider;
  readonly hasAccount?: boolean;
  readonly accessToken?: string;
  readonly expiresIn?: number;
  readonly renewIn?: number;
  readonly isRenewalDue?: true;
  readonly shortSessions?: number;
}

/** Renew a token this long before it expires, so that it cannot expire in flight. */
const renewalMarginMs = 30_000;

/** Storage key for the user who owns this tab's drafts. Drafts survive a reload and session expiry. */
const draftOwnerKey = 'owner';

/** Storage key, shared by all tabs, that is set while the user is signing in at the identity provider. */
const ssoPendingKey = `leaving ${consoleUrl.pathname}`;

/** Broadcast to the other tabs: the user who signed in, or null after a sign-out. */
type TabMessage = Pick<User, 'id'> | null;

function lastUserOf(state: LoginState): User | undefined {
  if (state.status === 'signedIn') return state.user;
  return state.status === 'signedOut' ? state.lastUser : undefined;
}

/**
 * The browser's session. The access token is kept in memory only; the session is in an HttpOnly cookie shared by all
 * tabs.
 */
class Login {
  readonly state = new Subject<LoginState>({ status: 'starting' });
  /** Undefined if SSO is not configured. */
  readonly provider = new Subject<IdentityProvider | undefined>(undefined);
  #renewing: Promise<void> | undefined;
  /** Whether the user has been active since the last renewal. An idle page does not extend the session. */
  #wasActive = false;
  /** Counts messages from other tabs. A response to a request sent before the latest message is stale. */
  #messageCount = 0;
  /** Scoped by path, because nodes under other path prefixes on the same host have separate sessions. */
  readonly #otherTabs = new BroadcastChannel(`login at ${consoleUrl.pathname}`);

  constructor() {
    for (const event of ['pointerdown', 'keydown'])
      addEventListener(event, () => (this.#wasActive = true), { capture: true, passive: true });
    this.#otherTabs.onmessage = ({ data }: MessageEvent<TabMessage>) => this.#onTabMessage(data);
  }

  /** Checks whether this browser has a session. */
  async start(): Promise<void> {
    const messageCountAtStart = this.#messageCount;
    try {
      const response = await this.#request('GET');
      if (messageCountAtStart !== this.#messageCount) return;
      if (response.user && localStorage.getItem(ssoPendingKey) !== null) {
        localStorage.removeItem(ssoPendingKey);
        this.#notifyOtherTabs(response.user);
      }
      this.#applySession(response);
      if (!response.isRenewalDue) return;
      // Only a renewal records the session's last use, and a short visit would cause none.
      this.#wasActive = true;
      void this.#renew().catch(() => undefined);
    } catch (error) {
      const isRefused = error instanceof Problem && !error.isTemporary && error.code !== 'proxy-response';
      if (!isRefused) throw error;
      this.state.set({ status: 'refused', reason: error.message });
    }
  }

  async signIn(email: string, password: string): Promise<void> {
    const response = await this.#request('POST', { email, password });
    this.#notifyOtherTabs(response.user);
    this.#applySession(response);
  }

  /** Call before redirecting to the identity provider. The tab that the user returns to notifies the others. */
  readonly beginSso = (): void => localStorage.setItem(ssoPendingKey, 'yes');

  /** Links the SSO identity to the user with this password. Returns the path to redirect to. */
  async link(password: string): Promise<string> {
    const { next } = await this.#request<{ readonly next: string }>('POST', { password }, '/link');
    return next;
  }

  async signOut(): Promise<void> {
    await this.#request('DELETE');
    this.#notifyOtherTabs(null);
    this.#clearUserData();
  }

  /** Clears the previous user's drafts and cached data. */
  #clearUserData(): void {
    this.state.set({ status: 'signedOut' });
    sessionStorage.clear();
    location.assign(consoleUrl);
  }

  #notifyOtherTabs(message: TabMessage): void {
    this.#otherTabs.postMessage(message && { id: message.id });
  }

  /** Stops this tab from acting as a user who signed out, or was replaced by another user, in a different tab. */
  #onTabMessage(message: TabMessage): void {
    const state = this.state.get();
    if (state.status === 'refused') return;
    this.#messageCount++;
    if (message === null) {
      if (state.status !== 'signedOut' || state.lastUser) this.state.set({ status: 'signedOutElsewhere' });
    } else if (state.status !== 'signedIn' || state.user.id !== message.id) {
      // Pause the previous user's requests until the session has been reloaded. If the user is the same, leave the page
      // as it is.
      if (state.status !== 'signedOut' || state.lastUser?.id !== message.id)
        this.state.set({ status: 'signedOutElsewhere' });
      void this.start().catch(() => undefined);
    }
  }

  /** Waits while signed out, so that pending requests resume after sign-in. */
  async accessToken(): Promise<string> {
    for (;;) {
      const { accessToken, validUntil } = await this.state.until(
        (state): state is SignedInState => state.status === 'signedIn',
      );
      if (Date.now() < validUntil - renewalMarginMs) return accessToken;
      await this.#renew();
    }
  }

  /** Renews an access token that the node has rejected. */
  async renewRejectedToken(accessToken: string): Promise<void> {
    const state = this.state.get();
    if (state.status === 'signedIn' && state.accessToken === accessToken) await this.#renew();
  }

  #renew(): Promise<void> {
    // A node without a quorum cannot extend a session, but still accepts existing ones.
    const canExtend = this.#wasActive && health.get().status !== 'noQuorum';
    const messageCountAtStart = this.#messageCount;
    this.#renewing ??= this.#request(canExtend ? 'PUT' : 'GET')
      .then((response) => void (messageCountAtStart === this.#messageCount && this.#applySession(response)))
      .finally(() => (this.#renewing = undefined));
    return this.#renewing;
  }

  #applySession(response: SessionResponse): void {
    const { user, accessToken = '', expiresIn = 0, provider, hasAccount, renewIn, shortSessions } = response;
    this.provider.set(provider);
    const previous = this.state.get();
    this.#wasActive = false;
    if (user) {
      // A different user may have signed in from another tab. Pending requests belong to the previous user.
      const owner = sessionStorage.getItem(draftOwnerKey);
      if (owner !== null && owner !== user.id) return this.#clearUserData();
      sessionStorage.setItem(draftOwnerKey, user.id);
      // For a short-lived token, extend the time so that the renewal margin triggers after 80% of its lifetime, not
      // immediately.
      const validUntil = Date.now() + Math.max(expiresIn * 1000, renewalMarginMs + expiresIn * 800);
      const renewAt = renewIn === undefined ? undefined : Date.now() + renewIn * 1000;
      this.state.set({ status: 'signedIn', user, accessToken, validUntil, hasAccount, renewAt, shortSessions });
    } else if (previous.status !== 'signedOutElsewhere') {
      this.state.set({ status: 'signedOut', lastUser: lastUserOf(previous) });
    }
  }

  /** GET reads the session, POST signs in, PUT extends the session, and DELETE signs out. */
  async #request<Body = SessionResponse>(
    method: 'GET' | 'POST' | 'PUT' | 'DELETE',
    body?: object,
    path = '',
  ): Promise<Body> {
    const init: RequestInit = {
      method,
      redirect: 'manual',
      // Safari needs a different kind of cookie over plain HTTP, which is allowed only on the node's own machine.
      headers: { 'X-Page-Protocol': location.protocol, ...(body && { 'Content-Type': 'application/json' }) },
      ...(body && { body: JSON.stringify(body) }),
    };
    const response = await fetch(`${nodeUrl}/console/session${path}`, init).catch(() =>
      Promise.reject(unreachableProblem()),
    );
    if (response.status === 204) return undefined as Body;
    const json: unknown = await response.json().catch(() => undefined);
    // A proxy's sign-in page must not be taken for the end of the session.
    const isFromNode = typeof json === 'object' && json !== null && ('user' in json || 'next' in json);
    if (!response.ok || !isFromNode) throw problemOf(response, json);
    return json as Body;
  }
}

export const login = new Login();
