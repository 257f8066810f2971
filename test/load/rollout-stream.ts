import { connect } from 'node:net';
import type { Socket } from 'node:net';

/** Shared by all streams. With a buffer each, the clients would use as many resources as the nodes. */
const readBuffer = Buffer.alloc(64 * 1024);

/** The watch stream of an instance that supports rollouts. It records only its latest `candidates` event. */
export class RolloutStream {
  /** The event's JSON text. */
  candidates = '';
  receivedAt = 0;
  #rest = '';

  private constructor(
    readonly socket: Socket,
    readonly url: string,
    readonly identity: { readonly app: string; readonly instance: string; readonly client: string },
  ) {}

  /** Resolves once the node has stated the candidates. */
  static open(url: string, apiKey: string, identity: RolloutStream['identity']): Promise<RolloutStream> {
    const { hostname: host, port } = new URL(url);
    const { app, instance, client } = identity;
    return new Promise((resolve, reject) => {
      const callback = (length: number): boolean => {
        const text = readBuffer.toString('latin1', 0, length);
        if (stream.receivedAt === 0 && /^HTTP\/1.1 [^2]/.test(text)) reject(new Error(`the node responded: ${text}`));
        if (stream.#read(text)) resolve(stream);
        return true;
      };
      const socket = connect({ host, port: Number(port), onread: { buffer: readBuffer, callback } });
      const stream = new RolloutStream(socket, url, identity);
      socket.on('error', reject);
      socket.write(
        `GET /v1/watch?keys=config-0 HTTP/1.1\r\nHost: node\r\nX-API-Key: ${apiKey}\r\nX-Config-Rollouts: 1\r\n` +
          `X-Config-App: ${app}\r\nX-Config-Instance: ${instance}\r\nX-Config-Client: ${client}\r\n\r\n`,
      );
    });
  }

  get isOffered(): boolean {
    return !this.candidates.endsWith('"rollouts":[]}');
  }

  /** Returns whether the text completes a `candidates` event. */
  #read(text: string): boolean {
    const blocks = (this.#rest + text).split('\n\n');
    this.#rest = blocks.pop() ?? '';
    const event = blocks.findLast((block) => block.includes('event: candidates\n'));
    if (event === undefined) return false;
    this.candidates = event.slice(event.indexOf('{'));
    this.receivedAt = performance.now();
    return true;
  }
}
