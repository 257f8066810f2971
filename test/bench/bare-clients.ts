import { connect, type Socket } from 'node:net';

/** Shared by all sockets. With a buffer and a stream each, the clients would use as many resources as the servers. */
const readBuffer = Buffer.alloc(64 * 1024);

/** Opens a connection that bypasses Node's streams and HTTP client. An error status becomes a socket error. */
export function connectBare(url: string, onText: (text: string) => void): Socket {
  const { hostname: host, port } = new URL(url);
  const callback = (length: number): boolean => {
    const text = readBuffer.toString('latin1', 0, length);
    if (/^HTTP\/1.1 [^2]/.test(text)) socket.destroy(new Error(`${url} responded: ${text}`));
    else onText(text);
    return true;
  };
  const socket = connect({ host, port: Number(port), onread: { buffer: readBuffer, callback } });
  return socket;
}

/** Opens clients in batches that fit a server's accept queue. */
export async function openClients<Client>(count: number, open: (n: number) => Promise<Client>): Promise<Client[]> {
  const clients: Client[] = [];
  while (clients.length < count) {
    const batch = Array.from({ length: Math.min(100, count - clients.length) }, (_, n) => open(clients.length + n));
    clients.push(...(await Promise.all(batch)));
  }
  return clients;
}

export const rawRequest = (line: string, body = ''): string =>
  `${line} HTTP/1.1\r\nHost: 127.0.0.1\r\n${body && `Content-Length: ${body.length}\r\n`}\r\n${body}`;

/** A client that records when an expected text arrives. It parses nothing, so it costs the same with any protocol. */
export class Watcher {
  readonly socket: Socket;
  receivedAt: number | undefined;
  #expected = '';
  #text = '';

  private constructor(url: string, onResponse: () => void) {
    this.socket = connectBare(url, (text) => {
      if (this.#expected === '') return onResponse();
      this.#text += text;
      if (!this.#text.includes(this.#expected)) return;
      this.#text = '';
      this.receivedAt = performance.now();
    });
  }

  /** Resolves when the response begins. */
  static open(url: string, request: string): Promise<Watcher> {
    return new Promise((resolve, reject) => {
      const watcher: Watcher = new Watcher(url, () => resolve(watcher));
      watcher.socket.on('error', reject).write(request);
    });
  }

  expect(text: string): void {
    this.#expected = text;
    this.receivedAt = undefined;
  }
}
