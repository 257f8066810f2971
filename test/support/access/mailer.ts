import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { eventually } from '../common/eventually';

/** A fake mailer endpoint for user notices. It can be told to reject them. */
export class Mailer {
  readonly notices: Readonly<Record<string, unknown>>[] = [];
  rejectedCount = 0;
  isAccepting = true;
  readonly #server: Server = createServer((request, response) => {
    let text = '';
    request.setEncoding('utf8').on('data', (part: string) => (text += part));
    request.on('end', () => {
      if (this.isAccepting) this.notices.push(JSON.parse(text) as Readonly<Record<string, unknown>>);
      else this.rejectedCount += 1;
      response.writeHead(this.isAccepting ? 204 : 503).end();
    });
  });

  async url(): Promise<string> {
    this.#server.listen(0, '127.0.0.1');
    await once(this.#server, 'listening');
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/notices?token=of-the-mailer`;
  }

  noticesFor = (userId: string) => this.notices.filter((notice) => notice['userId'] === userId);

  /** Waits for at least `count` notices about the user, and returns them all. */
  waitForNotices = (userId: string, count: number) =>
    eventually(`${count} notices have arrived`, async () =>
      this.noticesFor(userId).length >= count ? this.noticesFor(userId) : undefined,
    );

  close(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }
}
