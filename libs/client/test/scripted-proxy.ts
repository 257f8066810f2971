import { createServer, type IncomingMessage, request, type Server, type ServerResponse } from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';

/** An HTTP proxy on loopback that forwards every host name to loopback. */
export class ScriptedProxy {
  /** The method and target of each request. */
  readonly requests: string[] = [];
  readonly credentials = new Set<string | undefined>();
  mode: 'healthy' | 'refusing' | 'frozen' = 'healthy';
  readonly #tunnels = new Set<Duplex>();

  private constructor(private readonly server: Server) {}

  static async start(): Promise<ScriptedProxy> {
    const server = createServer().listen(0, '127.0.0.1');
    await new Promise((resolve) => server.once('listening', resolve));
    const proxy = new ScriptedProxy(server);
    server.on('request', (incoming: IncomingMessage, response: ServerResponse) => proxy.#relay(incoming, response));
    server.on('connect', (incoming: IncomingMessage, socket: Socket) => proxy.#tunnel(incoming, socket));
    return proxy;
  }

  get host(): string {
    return `127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  async close(): Promise<void> {
    const closed = new Promise((resolve) => this.server.close(resolve));
    this.server.closeAllConnections();
    for (const socket of this.#tunnels) socket.destroy();
    await closed;
  }

  #relay(incoming: IncomingMessage, response: ServerResponse): void {
    this.#record(incoming);
    if (this.mode === 'frozen') return;
    if (this.mode === 'refusing') return void response.writeHead(403).end('<h1>Forbidden</h1>');
    const { port, pathname, search, host } = new URL(incoming.url ?? '');
    if (incoming.headers.host !== host) return void response.writeHead(400).end();
    const { method, headers } = incoming;
    const upstream = request(
      { host: '127.0.0.1', port, method, headers, path: pathname + search },
      (upstreamResponse) => {
        response.writeHead(upstreamResponse.statusCode ?? 502, upstreamResponse.headers);
        upstreamResponse.pipe(response);
      },
    );
    upstream.on('error', () => response.destroy());
    response.once('close', () => upstream.destroy());
    incoming.pipe(upstream);
  }

  #tunnel(incoming: IncomingMessage, socket: Duplex): void {
    this.#record(incoming);
    this.#tunnels.add(socket.on('error', () => undefined));
    if (this.mode === 'frozen') return;
    if (this.mode === 'refusing') return void socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n');
    const port = Number(incoming.url?.split(':').at(-1));
    const upstream = connect(port, '127.0.0.1', () => socket.write('HTTP/1.1 200 Connection Established\r\n\r\n'));
    this.#tunnels.add(upstream.on('error', () => undefined));
    socket.once('close', () => upstream.destroy());
    socket.pipe(upstream).pipe(socket);
  }

  #record({ method, url, headers }: IncomingMessage): void {
    this.requests.push(`${method} ${url}`);
    this.credentials.add(headers['proxy-authorization']);
  }
}
