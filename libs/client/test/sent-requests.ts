import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { ClientRequest, IncomingMessage } from 'node:http';

const channel = 'http.client.request.start';

/** What this process asks over HTTP, seen from inside: each request lasts until it has failed or its answer has ended. */
export class SentRequests {
  count = 0;
  /** The most at the same time. */
  mostOpen = 0;
  readonly #open = new Set<ClientRequest>();

  constructor(private readonly isCounted: (request: ClientRequest) => boolean) {
    subscribe(channel, this.#noteRequest);
  }

  get open(): number {
    return this.#open.size;
  }

  stop(): void {
    unsubscribe(channel, this.#noteRequest);
  }

  readonly #noteRequest = (message: unknown): void => {
    const { request } = message as { readonly request: ClientRequest };
    if (!this.isCounted(request)) return;
    this.count += 1;
    this.#open.add(request);
    this.mostOpen = Math.max(this.mostOpen, this.#open.size);
    const end = (): void => void this.#open.delete(request);
    request.once('error', end);
    request.once('response', (response: IncomingMessage) => response.once('close', end));
  };
}
