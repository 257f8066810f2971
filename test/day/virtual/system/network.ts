// HTTP between virtual processes. Nothing is lost or reordered, and a connection ends when either process exits.
import { EventEmitter } from 'node:events';
import type { VirtualProcess } from './scheduler';

const latencyMs = 1;

/** The names are in lower case. */
export type Headers = Record<string, string>;

export interface HttpRequest {
  readonly method: string;
  /** Includes the query string. */
  readonly path: string;
  readonly headers: Headers;
  readonly body?: string | undefined;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers: Headers;
  readonly body: string;
}

export interface HttpServer {
  readonly process: VirtualProcess;
  handle(request: HttpRequest, response: ServerResponse): void;
}

/** The client's side of a connection. */
export interface Receiver {
  /** Gets the head of a response whose body is a stream. */
  onStream?(headers: Headers): void;
  onData?(chunk: string): void;
  /** The response is undefined if the connection was refused or broke. */
  onEnd(response: HttpResponse | undefined): void;
}

/** Has the members of Express's response that the server uses. */
export class ServerResponse extends EventEmitter {
  req: unknown;
  statusCode = 200;
  headersSent = false;
  destroyed = false;
  writableEnded = false;
  readonly #headers: Headers = {};

  constructor(
    private readonly client: VirtualProcess,
    private readonly receiver: Receiver,
    private readonly disconnect: () => void,
  ) {
    super();
  }

  status(statusCode: number): this {
    this.statusCode = statusCode;
    return this;
  }

  setHeader(name: string, value: string | number): this {
    this.#headers[name.toLowerCase()] = String(value);
    return this;
  }

  vary(): this {
    return this;
  }

  writeHead(statusCode: number, headers: Headers): this {
    for (const [name, value] of Object.entries(headers)) this.setHeader(name, value);
    return this.status(statusCode);
  }

  flushHeaders(): void {
    this.headersSent = true;
    this.client.after(latencyMs, () => this.receiver.onStream?.(this.#headers));
  }

  write(chunk: Buffer | string): boolean {
    this.client.after(latencyMs, () => this.receiver.onData?.(chunk.toString()));
    return true;
  }

  end(body: Buffer | string = ''): void {
    if (this.writableEnded || this.destroyed) return;
    this.writableEnded = this.headersSent = true;
    const response = { status: this.statusCode, headers: this.#headers, body: body.toString() };
    this.client.after(latencyMs, () => this.receiver.onEnd(response));
    this.disconnect();
  }

  destroy(): void {
    if (!this.writableEnded && !this.destroyed) this.client.after(latencyMs, () => this.receiver.onEnd(undefined));
    this.destroyed = true;
    this.disconnect();
  }
}

/** Sends a request on a new connection. Returns a function that closes it. */
export function sendRequest(
  client: VirtualProcess,
  server: HttpServer | undefined,
  request: HttpRequest,
  receiver: Receiver,
): () => void {
  if (!server || server.process.hasExited) {
    client.after(latencyMs, () => receiver.onEnd(undefined));
    return () => undefined;
  }
  let isOpen = true;
  const response = new ServerResponse(client, receiver, () => {
    if (!isOpen) return;
    isOpen = false;
    forgetClient();
    forgetServer();
    if (response.listenerCount('close') > 0) server.process.after(0, () => response.emit('close'));
  });
  const close = (): void => void server.process.after(latencyMs, () => response.destroy());
  const forgetClient = client.onExit(close);
  const forgetServer = server.process.onExit(() => response.destroy());
  server.process.after(latencyMs, () => server.handle(request, response));
  return close;
}
