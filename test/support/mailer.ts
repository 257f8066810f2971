import { once } from 'node:events';
import { createServer } from 'node:http';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { eventually } from './eventually';

/** A fake mailer endpoint for user notices. It can be told to reject them. */
export class Mailer {
  readonly told: Readonly<Record<string, unknown>>[] = [];
  refusals = 0;
  isWilling = true;
  readonly #server: Server = createServer((request, response) => {
    let text = '';
    request.setEncoding('utf8').on('data', (part: string) => (text += part));
    request.on('end', () => {
      if (this.isWilling) this.told.push(JSON.parse(text) as Readonly<Record<string, unknown>>);
      else this.refusals += 1;
      response.writeHead(this.isWilling ? 204 : 503).end();
    });
  });

  async url(): Promise<string> {
    this.#server.listen(0, '127.0.0.1');
    await once(this.#server, 'listening');
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/notices?token=of-the-mailer`;
  }

  about = (userId: string) => this.told.filter((notice) => notice['userId'] === userId);

  /** Waits for at least `count` notices about the user, and returns them all. */
  heard = (userId: string, count: number) =>
    eventually(`${count} notices have arrived`, async () =>
      this.about(userId).length >= count ? this.about(userId) : undefined,
    );

  close(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }
}
