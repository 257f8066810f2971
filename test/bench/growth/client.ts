import { json, password } from '../http-target';

export interface Created {
  readonly id: string;
}

/** An administrator's client, which counts its requests and throws unless they succeed. */
export class Client {
  requestCount = 0;

  private constructor(
    readonly url: string,
    readonly token: string,
  ) {}

  static async logIn(url: string, email = 'admin@example.com'): Promise<Client> {
    const credentials = { email, password };
    const { accessToken } = await new Client(url, '').post<{ accessToken: string }>('/v1/auth/login', credentials);
    return new Client(url, accessToken);
  }

  /** Returns the body of the response. */
  async send(method: string, path: string, body?: object, extraHeaders: object = {}): Promise<string> {
    this.requestCount += 1;
    const headers = { ...json, authorization: `Bearer ${this.token}`, ...extraHeaders };
    const response = await fetch(this.url + path, { method, headers, ...(body && { body: JSON.stringify(body) }) });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text.slice(0, 1_000)}`);
    return text;
  }

  async get<Body>(path: string): Promise<Body> {
    return JSON.parse(await this.send('GET', path)) as Body;
  }

  async post<Body = Created>(path: string, body: object = {}): Promise<Body> {
    return JSON.parse(await this.send('POST', path, body)) as Body;
  }

  /** Returns the bodies of all pages. They have the default size, so that even short lists have several. */
  async readPages(path: string): Promise<string> {
    const pages: string[] = [];
    for (let query: string | undefined = ''; query !== undefined;) {
      const page = await this.send('GET', path + query);
      pages.push(page);
      const { nextCursor } = JSON.parse(page) as { nextCursor?: string | null };
      query = nextCursor ? `${path.includes('?') ? '&' : '?'}cursor=${nextCursor}` : undefined;
    }
    return pages.join('\n');
  }
}
