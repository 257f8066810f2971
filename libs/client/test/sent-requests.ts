import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { ClientRequest, IncomingMessage } from 'node:http';

const channel = 'http.client.request.start';

/** Tracks this process's outgoing HTTP requests. A request is open until it fails or its response ends. */
export class SentRequests {
  count = 0;
  /** The peak number of concurrent requests. */
  maxOpen = 0;
  readonly #open = new Set<ClientRequest>();

  constructor(private readonly isCounted: (request: ClientRequest) => boolean) {
    subscribe(channel, this.#onRequest);
  }

  get open(): number {
    return this.#open.size;
  }

  stop(): void {
    unsubscribe(channel, this.#onRequest);
  }

  readonly #onRequest = (message: unknown): void => {
    const { request } = message as { readonly request: ClientRequest };
    if (!this.isCounted(request)) return;
    this.count += 1;
    this.#open.add(request);
    this.maxOpen = Math.max(this.maxOpen, this.#open.size);
    const end = (): void => void this.#open.delete(request);
    request.once('error', end);
    request.once('response', (response: IncomingMessage) => response.once('close', end));
  };
}
