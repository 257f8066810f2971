import { Balancer } from '../http/balancer';
import { IdentityProvider, type ProviderAccount, providerClient } from './identity-provider';
import { PlainBrowser } from './plain-browser';
import { unique } from '../node/remote-world';

/** The session as the console sees it. */
export interface ConsoleSession {
  readonly user: { readonly id: string; readonly email: string; readonly isAdmin: boolean } | null;
  readonly accessToken: string;
}

const isConsole = (url: string): boolean => /^http:[^?]*\/console\/(\?|$|#|projects)/.test(url);
const isCallback = (url: string): boolean => url.includes('/console/session/callback');

export interface TestProvider {
  readonly issuer: string;
  readonly accounts: Map<string, ProviderAccount>;
  close(): Promise<void>;
}

/** An identity provider, plus a load balancer in front of the nodes passed to `serve`. */
export class SsoSetup<Provider extends TestProvider = IdentityProvider> {
  private constructor(
    readonly provider: Provider,
    private readonly balancer: Balancer,
  ) {}

  static start(): Promise<SsoSetup> {
    return SsoSetup.with((publicUrl) => IdentityProvider.start(publicUrl));
  }

  static async with<Provider extends TestProvider>(
    start: (publicUrl: string) => Promise<Provider>,
  ): Promise<SsoSetup<Provider>> {
    const balancer = await Balancer.start();
    return new SsoSetup(await start(balancer.url), balancer);
  }

  async close(): Promise<void> {
    await this.provider.close();
    await this.balancer.close();
  }

  get url(): string {
    return this.balancer.url;
  }

  /** The environment variables for each node. */
  get variables(): Readonly<Record<string, string>> {
    return {
      OIDC_ISSUER: this.provider.issuer,
      OIDC_CLIENT_ID: providerClient.id,
      OIDC_CLIENT_SECRET: providerClient.secret,
      OIDC_NAME: 'Example',
      OIDC_REQUIRE: 'none',
      PUBLIC_URL: this.url,
    };
  }

  /** Routes new connections to these nodes, round-robin. */
  serve(...nodes: readonly { readonly url: string }[]): void {
    this.balancer.urls = nodes.map(({ url }) => url);
  }

  /** Creates an account at the identity provider. */
  anAccount(account: ProviderAccount = {}): { readonly login: string; readonly email: string } {
    const login = unique('person');
    const email = `${login}@example.com`;
    this.provider.accounts.set(login, { email, ...account });
    return { login, email };
  }

  /** Signs in at the identity provider, and returns the URL that it redirects back to. */
  async authenticate(browser: PlainBrowser, login: string, to = '/console/'): Promise<string> {
    const start = `${this.url}/console/session/provider?to=${encodeURIComponent(to)}`;
    return this.#follow(browser, start, login, (url) => isCallback(url) || isConsole(url));
  }

  /** Signs in, and returns the console URL that the browser lands on. */
  async signIn(browser: PlainBrowser, login: string, to?: string): Promise<URL> {
    return this.openCallback(browser, await this.authenticate(browser, login, to), login);
  }

  /** Opens the callback URL, and gives consent if the node sends the browser to the provider again. */
  async openCallback(browser: PlainBrowser, address: string, login = ''): Promise<URL> {
    return new URL(await this.#follow(browser, address, login, isConsole));
  }

  /** Submits the provider's login and consent forms until the browser is redirected to a URL that matches. */
  async #follow(browser: PlainBrowser, url: string, login: string, until: (url: string) => boolean): Promise<string> {
    let page = await browser.open(url, { until });
    for (let forms = 0; page.status !== 0; forms++) {
      if (forms === 4) throw new Error(`sign-in is stuck at ${page.url}: ${page.status} ${page.text}`);
      page = await browser.submit(page, { login, username: login, password: 'any' }, until);
    }
    return page.url;
  }

  /** Signs in with a new browser and returns its session. */
  async newSession(login: string): Promise<ConsoleSession> {
    const browser = new PlainBrowser();
    await this.signIn(browser, login);
    return this.sessionOf(browser);
  }

  async sessionOf(browser: PlainBrowser): Promise<ConsoleSession> {
    const response = await this.#fromPage(browser, '/console/session');
    return response.json() as Promise<ConsoleSession>;
  }

  /** Links the SSO identity to the existing user with the same email address, by entering their password. */
  link(browser: PlainBrowser, password: string): Promise<Response> {
    return this.#fromPage(browser, '/console/session/link', { password });
  }

  #fromPage(browser: PlainBrowser, path: string, body?: object): Promise<Response> {
    return fetch(`${this.url}${path}`, {
      headers: {
        cookie: browser.cookiesAt(this.url),
        'sec-fetch-site': 'same-origin',
        'x-page-protocol': 'http:',
        'content-type': 'application/json',
        connection: 'close',
      },
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    });
  }
}
