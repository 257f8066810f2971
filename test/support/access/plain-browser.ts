interface Page {
  readonly url: string;
  readonly status: number;
  readonly text: string;
}

/** A minimal browser: follows redirects, submits forms and keeps cookies, but runs no scripts. */
export class PlainBrowser {
  readonly #cookies = new Map<string, Map<string, string>>();

  /** `mapUrl` redirects requests for a host that only the node can reach. */
  constructor(private readonly mapUrl: (url: string) => string = (url) => url) {}

  /** The Cookie header for this URL. */
  cookiesAt(url: string): string {
    const { host } = new URL(url);
    return [...(this.#cookies.get(host) ?? [])].map(([name, value]) => `${name}=${value}`).join('; ');
  }

  /** Deletes the site's cookies, as if the user signed out there. */
  clearCookies(url: string): void {
    this.#cookies.delete(new URL(url).host);
  }

  /** Follows redirects until there are no more, or until `until` matches the URL. */
  async open(
    address: string,
    { body, until = () => false }: { readonly body?: URLSearchParams; readonly until?: (url: string) => boolean } = {},
  ): Promise<Page> {
    let [url, form] = [address, body];
    for (let steps = 0; steps < 20; steps++) {
      if (until(url)) return { url, status: 0, text: '' };
      const response = await fetch(url, {
        method: form ? 'POST' : 'GET',
        headers: {
          // Close the connection, so that each request can reach a different node.
          accept: 'text/html,*/*;q=0.8',
          cookie: this.cookiesAt(url),
          connection: 'close',
          ...(form && { 'content-type': 'application/x-www-form-urlencoded' }),
        },
        redirect: 'manual',
        ...(form && { body: form.toString() }),
      });
      this.#storeCookies(url, response.headers.getSetCookie());
      const next = response.headers.get('location');
      const text = await response.text();
      if (next === null) return { url, status: response.status, text };
      [url, form] = [this.mapUrl(new URL(next, url).href), undefined];
    }
    throw new Error(`too many redirects, the last one to ${url}`);
  }

  /** Submits the page's only form. */
  submit(
    { url, text }: Page,
    fields: Readonly<Record<string, string>>,
    until?: (url: string) => boolean,
  ): Promise<Page> {
    const action = /<form[^>]*action="([^"]+)"/.exec(text)?.[1]?.replaceAll('&amp;', '&') ?? url;
    const body = new URLSearchParams(fields);
    for (const [, name = '', value = ''] of text.matchAll(/<input type="hidden" name="([^"]+)" value="([^"]*)"/g))
      body.set(name, value);
    return this.open(new URL(action, url).href, { body, ...(until && { until }) });
  }

  #storeCookies(url: string, lines: readonly string[]): void {
    const { host } = new URL(url);
    const jar = this.#cookies.get(host) ?? new Map<string, string>();
    this.#cookies.set(host, jar);
    for (const line of lines) {
      const [pair = '', ...attributes] = line.split(';');
      const equals = pair.indexOf('=');
      const [name, value] = [pair.slice(0, equals).trim(), pair.slice(equals + 1)];
      const isExpired = value === '' || attributes.some((term) => /^\s*max-age=0$/i.test(term));
      if (isExpired) jar.delete(name);
      else jar.set(name, value);
    }
  }
}
