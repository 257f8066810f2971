import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { createServer, request } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { connect } from 'node:net';
import type { Duplex } from 'node:stream';

/** An HTTP proxy on loopback that forwards every host name to loopback. */
export class ScriptedProxy {
  /** The method and target of each request. */
  readonly asked: string[] = [];
  readonly credentials = new Set<string | undefined>();
  mood: 'well' | 'refusing' | 'frozen' = 'well';
  readonly #tunnels = new Set<Duplex>();

  private constructor(private readonly server: Server) {}

  static async start(): Promise<ScriptedProxy> {
    const server = createServer().listen(0, '127.0.0.1');
    await new Promise((resolve) => server.once('listening', resolve));
    const proxy = new ScriptedProxy(server);
    server.on('request', (asked: IncomingMessage, response: ServerResponse) => proxy.#relay(asked, response));
    server.on('connect', (asked: IncomingMessage, socket: Socket) => proxy.#tunnel(asked, socket));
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

  #relay(asked: IncomingMessage, response: ServerResponse): void {
    this.#note(asked);
    if (this.mood === 'frozen') return;
    if (this.mood === 'refusing') return void response.writeHead(403).end('<h1>Forbidden</h1>');
    const { port, pathname, search, host } = new URL(asked.url ?? '');
    if (asked.headers.host !== host) return void response.writeHead(400).end();
    const { method, headers } = asked;
    const onwards = request({ host: '127.0.0.1', port, method, headers, path: pathname + search }, (answer) => {
      response.writeHead(answer.statusCode ?? 502, answer.headers);
      answer.pipe(response);
    });
    onwards.on('error', () => response.destroy());
    response.once('close', () => onwards.destroy());
    asked.pipe(onwards);
  }

  #tunnel(asked: IncomingMessage, socket: Duplex): void {
    this.#note(asked);
    this.#tunnels.add(socket.on('error', () => undefined));
    if (this.mood === 'frozen') return;
    if (this.mood === 'refusing') return void socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n');
    const port = Number(asked.url?.split(':').at(-1));
    const onwards = connect(port, '127.0.0.1', () => socket.write('HTTP/1.1 200 Connection Established\r\n\r\n'));
    this.#tunnels.add(onwards.on('error', () => undefined));
    socket.once('close', () => onwards.destroy());
    socket.pipe(onwards).pipe(socket);
  }

  #note({ method, url, headers }: IncomingMessage): void {
    this.asked.push(`${method} ${url}`);
    this.credentials.add(headers['proxy-authorization']);
  }
}
