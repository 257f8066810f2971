import { get, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { Haproxy } from '../../support/processes/haproxy';
import { type FailureCause, requestIntervalMs } from '../world';
import type { Address, Setup } from './setups';
import { parseEdits, type TruthLog } from './truth-log';

/** HAProxy in front of the instances, and the caller that sends it requests and records what happens to them. */
export class Balancer {
  /** The number of instances that were ready at the last response. */
  #readyCount = 0;
  #timer: NodeJS.Timeout | undefined;

  private constructor(
    private readonly haproxy: Haproxy,
    private readonly readiness: Setup['readiness'],
    private readonly truth: TruthLog,
  ) {
    this.#sendRequests();
  }

  static async start(directory: string, { readiness }: Setup, truth: TruthLog): Promise<Balancer> {
    const haproxy = await Haproxy.start({
      probePath: readiness.path,
      probeHeaders: { Host: '127.0.0.1', 'User-Agent': 'HealthCheck/1' },
      probesQuickly: true,
      settings: [
        ...['connect', 'client', 'server', 'check'].map((kind) => `timeout ${kind} 20s`),
        // These also apply to the responses that HAProxy itself sends for an instance that is down.
        'http-after-response set-header x-instance %s',
        'http-after-response set-header x-ready-count %[nbsrv(web)]',
      ],
      logFile: join(directory, 'haproxy.log'),
    });
    return new Balancer(haproxy, readiness, truth);
  }

  add(address: Address): Promise<void> {
    return this.haproxy.add({ ...address, readyPort: address[this.readiness.port] });
  }

  remove({ name }: Address): Promise<void> {
    return this.haproxy.remove(name);
  }

  async close(): Promise<void> {
    clearTimeout(this.#timer);
    await this.haproxy.stop();
  }

  #sendRequests(): void {
    this.#timer = setTimeout(() => this.#sendRequests(), requestIntervalMs / Math.max(1, this.#readyCount));
    get({ host: '127.0.0.1', port: this.haproxy.port, agent: false }, (response) => this.#record(response.resume()))
      // HAProxy responds for an instance that does not, so this happens only while it starts or ends.
      .on('error', () => undefined);
  }

  #record({ headers }: IncomingMessage): void {
    const header = (name: string): string | undefined => headers[name]?.toString();
    this.#readyCount = Number(header('x-ready-count'));
    const instance = header('x-instance');
    if (instance === undefined || instance === '<NOSRV>') return;
    const failure = (header('x-failure') ?? 'down') as FailureCause | '';
    this.truth.addRequest({ instance, edits: parseEdits(header('x-edits')), ...(failure !== '' && { failure }) });
  }
}
