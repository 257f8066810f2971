import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../../support/common/free-port';
import type { SkipReason } from '../../support/runner/skip-reasons';
import { withoutTools } from '../../support/runner/skip-reasons';
import { Program, tryGet } from '../tools/program';
import type { SupervisedShop } from './supervised-shop';

/** Debian installs it outside an ordinary user's PATH. */
const debianPath = '/usr/sbin/haproxy';
const haproxy = existsSync(debianPath) ? debianPath : 'haproxy';

export const withoutHaproxy: SkipReason = haproxy === debianPath ? undefined : withoutTools(haproxy);

/** HAProxy with a readiness probe and without retries, and a caller that sends it ten requests a second. */
export class Balancer {
  readonly #results: Promise<boolean>[] = [];
  readonly #timer: NodeJS.Timeout;

  private constructor(
    private readonly program: Program,
    url: string,
  ) {
    this.#timer = setInterval(() => this.#results.push(tryGet(url).then((body) => body !== undefined)), 100);
  }

  static async start(directory: string, shops: readonly SupervisedShop[]): Promise<Balancer> {
    const port = await freePort();
    const file = join(directory, 'haproxy.cfg');
    const lines = [
      'global',
      'maxconn 500',
      'listen shop',
      'mode http',
      `bind 127.0.0.1:${port}`,
      'balance roundrobin',
      'retries 0',
      ...['connect', 'client', 'server', 'check'].map((kind) => `timeout ${kind} 60s`),
      'option httpchk GET /actuator/health/readiness',
      ...shops.map((shop) => `server ${shop.name} 127.0.0.1:${shop.port} check inter 1s fall 2 rise 1`),
    ];
    writeFileSync(file, `${lines.join('\n')}\n`);
    const program = new Program(haproxy, ['-db', '-f', file]);
    const url = `http://127.0.0.1:${port}`;
    await program.until('it responds', () => tryGet(url));
    return new Balancer(program, url);
  }

  /** Counts the requests that were sent since the last call, once they have ended. */
  async takeCounts(): Promise<Readonly<Record<'sent' | 'failed', number>>> {
    const results = await Promise.all(this.#results.splice(0));
    return { sent: results.length, failed: results.filter((isGood) => !isGood).length };
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await this.program.stop();
  }
}
