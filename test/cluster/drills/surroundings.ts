import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { createRequire } from 'node:module';
import { type AddressInfo, createServer as createTcpServer, type Server } from 'node:net';
import { join } from 'node:path';
import { freePort } from '../../support/common/free-port';
import { Haproxy } from '../../support/processes/haproxy';
import type { App } from './apps';
import type { Deployment } from './deployment';
import { globalModules, type SupervisedService } from './supervised-service';

/** Covers enough requests to show a client's usual behavior. */
export const baselineMs = 70_000;
export const probeAgent = 'HealthCheck/1.0';

/** The balancer, the callers and the dependencies of one app. */
export class Surroundings {
  /** How often the callers have seen each HTTP or gRPC status. */
  readonly statuses = new Map<number, number>();
  readonly #cleanups: (() => unknown)[] = [];
  #balancerPort = 0;

  constructor(
    private readonly deployment: Deployment,
    private readonly app: App,
  ) {}

  /** With nginx's defaults, an instance gets no requests for 10 s after a timeout or a reset. */
  async startNginx(timeoutSeconds = 60): Promise<void> {
    this.#balancerPort = await freePort();
    const file = this.#writeConfig([
      `daemon off; master_process off; pid ${this.app}.pid; events {}`,
      'http {',
      'access_log off;',
      ...['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path temp;`),
      `proxy_read_timeout ${timeoutSeconds}s;`,
      `upstream app { ${this.#services.map(({ options }) => `server 127.0.0.1:${options.port};`).join(' ')} }`,
      `server { listen 127.0.0.1:${this.#balancerPort}; location / { proxy_pass http://app; } }`,
      '}',
    ]);
    this.#run('nginx', ['-e', 'stderr', '-p', this.deployment.directory, '-c', file]);
    this.sendRequests('/orders');
  }

  /** HAProxy probes every 2 s, and removes an instance after three failures. By default, it sends no User-Agent. */
  async startHaproxy(probeAgent?: string): Promise<void> {
    const haproxy = await Haproxy.start({
      probePath: '/ready',
      probeHeaders: probeAgent ? { 'User-Agent': probeAgent } : {},
      backends: this.#services.map(({ options }) => options),
      settings: ['retries 3'],
    });
    this.#cleanups.push(() => haproxy.stop());
    this.#balancerPort = haproxy.port;
    this.sendRequests('/orders');
  }

  /** Sends requests to the balancer at a fixed rate for each instance, whether or not they get a response. */
  sendRequests(path: string, perSecond = 1): void {
    const url = `http://127.0.0.1:${this.#balancerPort}${path}`;
    this.#repeat(1_000 / perSecond / this.#services.length, () =>
      request(url, { method: 'POST' }, (response) => this.#count(response.resume().statusCode ?? 0))
        .on('error', () => undefined)
        .end('{}'),
    );
  }

  sendGrpcCalls(): void {
    const grpc = createRequire(__filename)(join(globalModules, '@grpc/grpc-js'));
    const onResult = (error: { readonly code: number } | null): void => this.#count(error?.code ?? 0);
    for (const { name } of this.#services) {
      const socket = join(this.deployment.directory, name, 'grpc.sock');
      const client = new grpc.Client(`unix:${socket}`, grpc.credentials.createInsecure());
      this.#repeat(1_000, () => client.makeUnaryRequest('/shop.Orders/Create', Buffer.from, String, 'order', onResult));
      this.#cleanups.push(() => client.close());
    }
  }

  async startRedis(maxClients: number, password = ''): Promise<number> {
    const port = await freePort();
    this.#run('redis-server', [
      '--bind',
      '127.0.0.1',
      '--port',
      `${port}`,
      '--maxclients',
      `${maxClients}`,
      '--requirepass',
      password,
      '--save',
      '',
    ]);
    return port;
  }

  /** Returns the port of a host that accepts connections and never responds. */
  startSilentHost(): Promise<number> {
    return this.#listen(createTcpServer((socket) => socket.on('error', () => undefined)));
  }

  startHttpDependency(): Promise<number> {
    return this.#listen(createServer((_request, response) => response.end('[]')));
  }

  expectStatus(status: number): void {
    assert(this.statuses.has(status), `the callers never saw ${status}, only ${JSON.stringify([...this.statuses])}`);
  }

  close(): void {
    for (const cleanup of this.#cleanups) cleanup();
  }

  get #services(): readonly SupervisedService[] {
    return this.deployment.servicesOf([this.app]);
  }

  #count(status: number): void {
    this.statuses.set(status, (this.statuses.get(status) ?? 0) + 1);
  }

  #writeConfig(lines: readonly string[]): string {
    const file = join(this.deployment.directory, `${this.app}.conf`);
    writeFileSync(file, `${lines.join('\n')}\n`);
    return file;
  }

  #run(command: string, flags: readonly string[]): void {
    const program = this.deployment.startProgram(command, flags);
    this.#cleanups.push(() => program.stop());
  }

  #repeat(intervalMs: number, action: () => unknown): void {
    const timer = setInterval(action, intervalMs);
    this.#cleanups.push(() => clearInterval(timer));
  }

  async #listen(server: Server): Promise<number> {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    this.#cleanups.push(() => server.close());
    return (server.address() as AddressInfo).port;
  }
}
