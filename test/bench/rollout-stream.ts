import type { Socket } from 'node:net';
import { connectBare } from './bare-clients';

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
    const { app, instance, client } = identity;
    return new Promise((resolve, reject) => {
      const socket = connectBare(url, (text) => {
        // Resolving a promise again is slow enough to distort the measurement.
        const isOpening = stream.receivedAt === 0;
        if (stream.#read(text) && isOpening) resolve(stream);
      });
      const stream = new RolloutStream(socket, url, identity);
      socket.on('error', reject);
      socket.write(
        `GET /v1/watch?keys=config-0 HTTP/1.1\r\nHost: node\r\nX-API-Key: ${apiKey}\r\nX-Config-Rollouts: 1\r\n` +
          `X-Config-App: ${app}\r\nX-Config-Instance: ${instance}\r\nX-Config-Client: ${client}\r\n\r\n`,
      );
    });
  }

  get isOffered(): boolean {
    return this.candidates.includes('"candidates":[{');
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
