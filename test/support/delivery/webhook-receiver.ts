import { createServer, type IncomingHttpHeaders, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Webhook } from 'standardwebhooks';
import { eventually } from '../common/eventually';

export interface ReceivedEvent {
  readonly type: string;
  readonly timestamp: string;
  readonly data: {
    readonly projectId: string;
    readonly index: number;
    readonly actor: string | null;
    readonly webhookId?: string;
    readonly changes?: readonly { readonly key: string; readonly operation: string; readonly version: number }[];
    readonly rollout?: { readonly id: string; readonly reason: string | null };
    readonly request?: { readonly id: string; readonly title: string; readonly state: string };
  };
}

export interface ReceivedDelivery {
  readonly id: string;
  readonly path: string | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
  readonly event: ReceivedEvent;
}

type Responder = (response: ServerResponse, received: ReceivedDelivery) => void;
export const respondWith =
  (status: number): Responder =>
  (response) =>
    void response.writeHead(status).end();
/** A webhook receiver on loopback that records every delivery. */
export class WebhookReceiver {
  readonly received: ReceivedDelivery[] = [];

  private constructor(
    readonly server: Server,
    public respond: Responder,
  ) {}

  static async start(respond: Responder = respondWith(204)): Promise<WebhookReceiver> {
    const server = createServer();
    const receiver = new WebhookReceiver(server, respond);
    server.on('request', (request, response) => {
      const chunks: Buffer[] = [];
      request.on('data', (chunk: Buffer) => chunks.push(chunk));
      request.on('end', () => {
        const body = Buffer.concat(chunks).toString('utf8');
        const event = JSON.parse(body) as ReceivedEvent;
        const received = {
          id: String(request.headers['webhook-id']),
          path: request.url,
          headers: request.headers,
          body,
          event,
        };
        receiver.received.push(received);
        receiver.respond(response, received);
      });
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    return receiver;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}/hook`;
  }

  /** Waits for a delivery that matches the predicate. */
  waitFor(
    description: string,
    predicate: (received: ReceivedDelivery) => boolean,
    timeoutMs?: number,
  ): Promise<ReceivedDelivery> {
    return eventually(`the receiver gets ${description}`, () => this.received.find(predicate), timeoutMs);
  }

  async stop(): Promise<void> {
    this.server.closeAllConnections();
    await new Promise((resolve) => this.server.close(resolve));
  }
}

/**
 * Verifies the delivery with the Standard Webhooks library, as a real receiver would. Throws if the signature is
 * invalid.
 */
export function verifyDelivery(secret: string, { body, headers }: ReceivedDelivery): ReceivedEvent {
  return new Webhook(secret).verify(body, headers as Record<string, string>) as ReceivedEvent;
}
