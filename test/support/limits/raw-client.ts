export interface RawRequest {
  readonly method: string;
  readonly path: string;
  /**
   * JSON text, because large bodies are cheaper to write than to build, and may contain numbers that JavaScript cannot
   * represent.
   */
  readonly body?: string | Uint8Array<ArrayBuffer>;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface RawResponse {
  readonly status: number;
  readonly bytes: number;
  /** At most the first 32 MiB. */
  readonly text: string;
}

const maxKeptBytes = 32 * 1024 ** 2;

/** Sends requests as an admin, and counts the bytes of responses that may be too large to buffer. */
export class RawClient {
  private constructor(
    readonly url: string,
    readonly token: string,
  ) {}

  static async logIn(url: string, password: string): Promise<RawClient> {
    const body = JSON.stringify({ email: 'admin@example.com', password });
    const login = await new RawClient(url, '').ok<{ accessToken: string }>('POST', '/v1/auth/login', body);
    return new RawClient(url, login.accessToken);
  }

  /** Reads an event stream only up to the end of its first event. */
  async send({ method, path, body, headers }: RawRequest): Promise<RawResponse> {
    const response = await fetch(`${this.url}${path}`, {
      method,
      headers: {
        ...(this.token !== '' && { authorization: `Bearer ${this.token}` }),
        ...(body !== undefined && { 'content-type': 'application/json' }),
        'accept-encoding': 'identity',
        ...headers,
      },
      ...(body !== undefined && { body }),
    });
    const isStream = response.headers.get('content-type')?.startsWith('text/event-stream') ?? false;
    const chunks: Buffer[] = [];
    let [bytes, hasEvent] = [0, false];
    for await (const part of response.body ?? []) {
      const chunk = Buffer.from(part as Uint8Array);
      bytes += chunk.length;
      if (bytes <= maxKeptBytes) chunks.push(chunk);
      hasEvent ||= isStream && chunk.includes('\ndata: ');
      if (hasEvent && /[}\]]\n\n|: still here/.test(chunk.toString('latin1'))) break;
    }
    return { status: response.status, bytes, text: Buffer.concat(chunks).toString() };
  }

  /** Retries while the node is overloaded, which is safe because nothing was written. */
  async sendUntilServed(request: RawRequest, retryForMs = 600_000): Promise<RawResponse> {
    const deadline = performance.now() + retryForMs;
    for (;;) {
      const response = await this.send(request);
      const isOverloaded = response.status === 503 && response.text.includes('"overloaded"');
      if (!isOverloaded || performance.now() > deadline) return response;
    }
  }

  /** Throws unless the request succeeds. */
  async ok<Body = { readonly id: string }>(method: string, path: string, body?: string | object): Promise<Body> {
    const sent = typeof body === 'object' ? JSON.stringify(body) : body;
    const { status, text } = await this.sendUntilServed({ method, path, ...(sent !== undefined && { body: sent }) });
    if (status >= 300) throw new Error(`${method} ${path}: ${status} ${text.slice(0, 1_000)}`);
    return JSON.parse(text || '{}') as Body;
  }
}
