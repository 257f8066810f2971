import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { eventually } from '../common/eventually';
import { withoutTools } from '../runner/skip-reasons';
import { freePort } from '../common/free-port';
import { fastDirectory } from '../postgres/postgres-directory';

const missing = withoutTools('redis-server');
export const withoutRedis = missing && `${missing} (apt-get install redis-server)`;

/** Without this, ioredis waits two seconds for an already closed connection to close. */
const disconnectTimeout = 50;

/** A real Redis server for one test. It can be killed, paused and restarted with the same data. */
export class RedisServer {
  readonly url: string;
  #child: ChildProcess | undefined;
  #client: Redis | undefined;
  readonly #clients: Redis[] = [];

  private constructor(
    readonly port: number,
    private readonly directory: string,
    private readonly options: readonly string[],
  ) {
    this.url = `redis://127.0.0.1:${port}/0`;
  }

  static async start(...options: readonly string[]): Promise<RedisServer> {
    const server = new RedisServer(await freePort(), mkdtempSync(join(fastDirectory(), 'redis-')), options);
    await server.start();
    return server;
  }

  /** The connection that the test uses to read and modify data. */
  get client(): Redis {
    this.#client ??= this.open();
    return this.#client;
  }

  /** Opens another connection, which keeps reconnecting until it is closed. */
  open(): Redis {
    const client = new Redis(this.url, { retryStrategy: () => 50, disconnectTimeout }).on('error', () => undefined);
    this.#clients.push(client);
    return client;
  }

  async start(): Promise<void> {
    const args = ['--port', String(this.port), '--bind', '127.0.0.1', '--dir', this.directory, '--save', ''];
    const child = spawn('redis-server', [...args, '--appendfsync', 'always', ...this.options], { stdio: 'ignore' });
    this.#child = child;
    await eventually('redis-server responds', () => {
      if (child.exitCode !== null) throw new Error(`redis-server did not start (exit code ${child.exitCode})`);
      return this.#isResponding();
    });
  }

  async kill(): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    if (!child || child.exitCode !== null || child.signalCode !== null) return;
    const exited = once(child, 'exit');
    child.kill('SIGKILL');
    await exited;
  }

  /** Pauses the server: it still accepts connections but does not respond. */
  pause(): void {
    this.#child?.kill('SIGSTOP');
  }

  resume(): void {
    this.#child?.kill('SIGCONT');
  }

  async close(): Promise<void> {
    for (const client of this.#clients) client.disconnect();
    await this.kill();
    rmSync(this.directory, { recursive: true, force: true });
  }

  async #isResponding(): Promise<boolean> {
    const probe = new Redis(this.url, { lazyConnect: true, retryStrategy: null, disconnectTimeout }).on(
      'error',
      () => undefined,
    );
    try {
      await probe.connect();
      return (await probe.info()).includes('redis_version');
    } catch {
      return false;
    } finally {
      probe.disconnect();
    }
  }
}
