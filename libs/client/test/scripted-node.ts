import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createSecureServer, type ServerOptions } from 'node:https';
import type { AddressInfo } from 'node:net';
import { eventually } from '../../../test/support/common/eventually';
import type { GatewayResponse } from '../../../test/support/http/gateway';

export type NodeMode =
  /** Behaves like a healthy node. */
  | 'healthy'
  /** Partitioned from the cluster: serves only local reads. */
  | 'partitioned'
  /** Returns 503 for every request. */
  | 'stopping'
  /** Returns 403, as for an API key that is limited to other configs. */
  | 'forbidden'
  /** Closes each connection without a response. */
  | 'resetting'
  /** Accepts requests but never responds. */
  | 'frozen'
  /** Serves reads, but streams are buffered as if by a proxy. */
  | 'buffered'
  /** Serves reads, but closes each stream before its first event. */
  | 'closing';

interface RecordedRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: IncomingMessage['headers'];
  readonly body: string;
}

/**
 * A fake node on loopback that tests control, to simulate rare conditions. Normal behavior is tested against real
 * nodes.
 */
export class ScriptedNode {
  mode: NodeMode = 'healthy';
  /** If set, a gateway returns this for every request. */
  gatewayResponse: (GatewayResponse & { readonly location?: string }) | undefined;
  /** The path under which a reverse proxy serves this node. */
  prefix = '';
  /** The only API key that is accepted, or null to accept any. */
  acceptedKey: string | null = null;
  /** The X-Config-Scope header of streams, or null to omit it. */
  scope: string | null = null;
  index = 10;
  /** The index in ETags, if it differs from `index`. A real node uses the index of the project's last change. */
  etagIndex: number | undefined;
  ageMs = 0;
  readonly configs = new Map<string, { version: number; content: string }>();
  /** The configs whose secrets this node cannot decrypt. */
  readonly undecryptable = new Set<string>();
  /** The configs that a request may not name in `keys`. Snapshots omit them. */
  readonly forbidden = new Set<string>();
  /** The `rollouts` of the `candidates` event as JSON text, or null to act as a node that offers none. */
  rollouts: string | null = null;
  /** The data of the `health` event, or null to act as a node that does not watch changes. */
  health: { readonly window: object | null } | null = null;
  /** Returns the status code for a report. */
  reportStatus: (body: string) => number = () => 204;
  readonly requests: RecordedRequest[] = [];
  /** The number of open requests, excluding reports. */
  openRequestCount = 0;
  readonly streams = new Set<ServerResponse>();
  readonly #log: { readonly index: number; readonly frame: string }[] = [];
  #onStream: (() => void) | undefined;
  #lastWindowId = 0;

  private constructor(
    private readonly server: Server,
    private readonly protocol: 'http' | 'https',
  ) {}

  static async start(configs: Readonly<Record<string, unknown>> = {}, tls?: ServerOptions): Promise<ScriptedNode> {
    const server = (tls ? createSecureServer(tls) : createServer()).listen(0, '127.0.0.1');
    await new Promise((resolve) => server.once('listening', resolve));
    const node = new ScriptedNode(server, tls ? 'https' : 'http');
    for (const [key, value] of Object.entries(configs))
      node.configs.set(key, { version: 1, content: JSON.stringify(value) });
    server.on('request', (request: IncomingMessage, response: ServerResponse) => void node.#handle(request, response));
    return node;
  }

  get port(): number {
    return (this.server.address() as AddressInfo).port;
  }

  get url(): string {
    return `${this.protocol}://127.0.0.1:${this.port}`;
  }

  /** Returns the requests to a path, in order. */
  requestsTo(path: string): readonly RecordedRequest[] {
    return this.requests.filter((request) => request.path.replace(/\?.*/, '') === path);
  }

  /** Resolves when the next stream opens. */
  nextStream(): Promise<void> {
    return new Promise((resolve) => (this.#onStream = resolve));
  }

  /** Changes configs atomically. `undefined` deletes a config. */
  change(values: Readonly<Record<string, unknown>>): void {
    this.index += 1;
    this.etagIndex = undefined;
    const changes = Object.entries(values).map(([key, value]) => {
      const version = (this.configs.get(key)?.version ?? 0) + 1;
      if (value === undefined) this.configs.delete(key);
      else this.configs.set(key, { version, content: JSON.stringify(value) });
      return value === undefined
        ? `{"key":"${key}","version":${version},"deleted":true}`
        : `{"key":"${key}","version":${version},"content":${JSON.stringify(value)}}`;
    });
    const isSingle = changes.length === 1;
    const data = isSingle ? changes[0] : `[${changes.join()}]`;
    const frame = `id: ${this.index}\nevent: ${isSingle ? 'change' : 'changes'}\ndata: ${data}\n\n`;
    this.#log.push({ index: this.index, frame });
    this.send(frame);
  }

  resync(): void {
    this.send(`id: ${this.index}\nevent: resync\ndata: ${this.#snapshot()}\n\n`);
  }

  offer(rollouts: readonly object[] | string): void {
    this.rollouts = typeof rollouts === 'string' ? rollouts : JSON.stringify(rollouts);
    this.send(this.#candidates());
  }

  offerWindow(offered: object | null): void {
    this.health = { window: offered };
    this.send(this.#health());
  }

  /** Opens a new window for these configs, and resolves with the first report for it. */
  askForCounters(keys: readonly string[]): Promise<Readonly<Record<string, unknown>>> {
    const id = ++this.#lastWindowId;
    const counters = { warmUpMs: 0, beforeMs: 10_000, recentMs: 2_000 };
    this.offerWindow({ id, ageMs: 0, change: { index: this.index, ageMs: 0 }, keys, reportMs: 5_000, counters });
    return eventually(`a report for window ${id}`, () =>
      this.requestsTo('/v1/watch/counters')
        .map(({ body }) => JSON.parse(body) as Record<string, unknown>)
        .find((report) => report['window'] === id),
    );
  }

  sendHeartbeat(): void {
    this.send(this.#heartbeat());
  }

  send(text: string): void {
    for (const stream of this.streams) stream.write(text);
  }

  endStreams(): void {
    for (const stream of this.streams) stream.end();
    this.streams.clear();
  }

  async close(): Promise<void> {
    const closed = new Promise((resolve) => this.server.close(resolve));
    this.server.closeAllConnections();
    await closed;
  }

  async #handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const chunks: Buffer[] = [];
    // If the client aborts the request, it never ends and is not recorded.
    await new Promise((resolve) => request.on('data', (chunk: Buffer) => chunks.push(chunk)).once('end', resolve));
    if (this.mode === 'resetting') return void response.destroy();
    if (!request.url?.startsWith(this.prefix)) return void response.writeHead(404).end();
    request.url = request.url.slice(this.prefix.length);
    const { method = '', url = '', headers } = request;
    this.requests.push({ method, path: url, headers, body: Buffer.concat(chunks).toString() });
    if (this.gatewayResponse) {
      const { status, type, body, location } = this.gatewayResponse;
      return void response.writeHead(status, { 'Content-Type': type, ...(location && { location }) }).end(body);
    }
    if (method === 'POST') return void response.writeHead(this.reportStatus(Buffer.concat(chunks).toString())).end();
    this.openRequestCount += 1;
    response.once('close', () => (this.openRequestCount -= 1));
    const isStream = url.startsWith('/v1/watch');
    if (this.acceptedKey !== null && headers['x-api-key'] !== this.acceptedKey)
      return this.#sendProblem(response, 401, 'invalid-api-key');
    if (this.undecryptable.size > 0) return this.#handleUndecryptable(request, response);
    switch (this.mode) {
      case 'frozen':
        return;
      case 'forbidden':
        return this.#sendProblem(response, 403, 'config-not-permitted');
      case 'stopping':
        return this.#sendProblem(response, 503, 'not-ready');
      case 'partitioned':
        if (url.includes('consistency=local')) return this.#read(request, response);
        return this.#sendProblem(response, 503, 'no-leader');
      case 'buffered':
        return isStream ? response.flushHeaders() : this.#read(request, response);
      case 'closing':
        return isStream ? void response.end() : this.#read(request, response);
      case 'healthy':
        return isStream ? this.#watch(request, response) : this.#read(request, response);
    }
  }

  #handleUndecryptable({ url = '', headers }: IncomingMessage, response: ServerResponse): void {
    const isPartial = headers['x-config-partial'] === 'true' && url.startsWith('/v1/read');
    if (!isPartial) return this.#sendProblem(response, 503, 'secrets-key-missing');
    const served = [...this.configs].filter(([key]) => !this.undecryptable.has(key));
    const items = served.map(([key, config]) => this.#configJson(key, config));
    const body = `{"index":${this.index},"unavailable":${JSON.stringify([...this.undecryptable])},"items":[${items.join()}]}`;
    response.writeHead(200, { 'X-Config-Index': this.index }).end(body);
  }

  #sendProblem(response: ServerResponse, status: number, code: string): void {
    response.writeHead(status, { 'Content-Type': 'application/problem+json' });
    response.end(JSON.stringify({ type: `/problems/${code}`, code, detail: `scripted ${code}` }));
  }

  #read({ url = '', headers }: IncomingMessage, response: ServerResponse): void {
    const namedKeys = new URL(url, this.url).searchParams.get('keys')?.split(',');
    if (namedKeys?.some((name) => this.forbidden.has(name)))
      return this.#sendProblem(response, 403, 'config-not-permitted');
    const etag = `"${this.etagIndex ?? this.index}"`;
    const key = /^\/v1\/read\/([^?]+)/.exec(url)?.[1];
    const config = key === undefined ? undefined : this.configs.get(key);
    if (key !== undefined && !config) return this.#sendProblem(response, 404, 'config-not-found');
    const common = { 'X-Config-Index': this.index, 'X-Config-Age': this.ageMs, ETag: etag };
    if (headers['if-none-match'] === etag) return void response.writeHead(304, common).end();
    response.writeHead(200, common).end(key !== undefined && config ? this.#configJson(key, config) : this.#snapshot());
  }

  #watch({ headers }: IncomingMessage, response: ServerResponse): void {
    this.streams.add(response);
    response.once('close', () => this.streams.delete(response));
    const scope = this.scope === null ? {} : { 'X-Config-Scope': this.scope };
    response.writeHead(200, { 'Content-Type': 'text/event-stream', ...scope });
    response.write(`: watching\nretry: 1000\nid: ${String(headers['last-event-id'])}\n\n`);
    if (headers['last-event-id'] === '0')
      response.write(`id: ${this.index}\nevent: resync\ndata: ${this.#snapshot()}\n\n`);
    else for (const { index, frame } of this.#log) if (index > Number(headers['last-event-id'])) response.write(frame);
    if (headers['x-config-health'] === '1' && this.health !== null) response.write(this.#health());
    if (headers['x-config-rollouts'] === '1' && this.rollouts !== null) response.write(this.#candidates());
    response.write(this.#heartbeat());
    this.#onStream?.();
    this.#onStream = undefined;
  }

  #health(): string {
    return `event: health\ndata: ${JSON.stringify(this.health)}\n\n`;
  }

  #candidates(): string {
    return `event: candidates\ndata: {"index":${this.index},"rollouts":${this.rollouts}}\n\n`;
  }

  #heartbeat(): string {
    return `: still here\nage: ${this.ageMs}\nid: ${this.index}\n\n`;
  }

  #snapshot(): string {
    const items = [...this.configs]
      .filter(([key]) => !this.forbidden.has(key))
      .map(([key, config]) => this.#configJson(key, config));
    return `{"index":${this.index},"items":[${items.join()}]}`;
  }

  #configJson(key: string, { version, content }: { version: number; content: string }): string {
    return `{"key":"${key}","version":${version},"content":${content}}`;
  }
}
