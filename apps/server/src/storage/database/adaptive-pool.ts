import type { Pool, PoolClient } from 'pg';
import { isNativeError } from 'node:util/types';

type Release = (destroy?: Error | boolean) => void;
type OnClient = (error: Error | undefined, client: PoolClient | undefined, release: Release) => void;

/** Pool members that the `pg` types omit or declare as read-only. */
interface PoolInternals {
  readonly options: { max: number };
  connect(callback: OnClient): void;
}

/** The delay before retrying when this node has no connections at all. */
const retryDelayMs = 100;
/** How long a shrunken pool waits before growing by one connection. */
const growDelayMs = 10_000;
const warningIntervalMs = 600_000;

/** Whether the server, role or database has reached its connection limit. */
const isTooManyConnections = (error: unknown): boolean =>
  isNativeError(error) && 'code' in error && error.code === '53300';

/** Whether the wait for a pooled connection timed out. */
const isBusy = (error: unknown): boolean =>
  isNativeError(error) && error.message.startsWith('timeout exceeded when trying to connect');

/**
 * Explains why a query got no connection, in terms that are safe to show any caller. Returns undefined for other
 * errors.
 */
export const describeConnectionShortage = (error: unknown): string | undefined => {
  if (isTooManyConnections(error)) return 'PostgreSQL has no free connection for this node.';
  return isBusy(error) ? "All of this node's PostgreSQL connections are busy." : undefined;
};

/**
 * Adapts the pool size to the connections that PostgreSQL has available. When PostgreSQL refuses a connection, queries
 * wait for an existing connection and the pool shrinks by one, so that several nodes on one server each get a share.
 */
export class AdaptivePool {
  readonly #configuredMax: number;
  readonly #pool: Pool & PoolInternals;
  #checkedOutCount = 0;
  #refusedAt = -Infinity;
  #warnedAt = -Infinity;
  #growTimer: NodeJS.Timeout | undefined;

  constructor(
    pool: Pool,
    private readonly timeoutMs: number,
    private readonly warn: (message: string) => void,
  ) {
    this.#pool = pool as Pool & PoolInternals;
    this.#configuredMax = this.#pool.options.max;
    pool.on('acquire', () => this.#checkedOutCount++);
    pool.on('release', () => this.#checkedOutCount--);
    const connect = this.#pool.connect.bind(this.#pool) as PoolInternals['connect'];
    this.#pool.connect = ((callback?: OnClient) => {
      const deadline = performance.now() + this.timeoutMs;
      if (callback) return this.#connect(connect, deadline, callback);
      return new Promise((resolve, reject) =>
        this.#connect(connect, deadline, (error, client) => (client ? resolve(client) : reject(error))),
      );
    }) as Pool['connect'];
  }

  /** Whether PostgreSQL recently refused a connection. */
  get isConstrained(): boolean {
    return performance.now() - this.#refusedAt < growDelayMs;
  }

  #connect(connect: PoolInternals['connect'], deadline: number, callback: OnClient): void {
    connect((error, client, release) => {
      if (client) return callback(undefined, client, this.#releaseAndTrim(release));
      if (isBusy(error))
        this.#warnOfShortage(`all ${this.#pool.totalCount} connections to PostgreSQL were busy for too long`);
      if (!isTooManyConnections(error)) return callback(error, undefined, release);
      this.#shrink(error as Error);
      if (performance.now() >= deadline) return callback(error, undefined, release);
      const retry = (): void => this.#connect(connect, deadline, callback);
      // If other connections are in use, the pool queues the retry until one is free.
      if (this.#openCount > 0) retry();
      else setTimeout(retry, retryDelayMs);
    });
  }

  /** Unlike the pool's `totalCount`, this excludes connection attempts, which may yet be refused. */
  get #openCount(): number {
    return this.#checkedOutCount + this.#pool.idleCount;
  }

  /** Closes released connections while the pool is above its current maximum. */
  #releaseAndTrim(release: Release): Release {
    return (destroy) => release(destroy ?? (this.#openCount > this.#pool.options.max || undefined));
  }

  #shrink(error: Error): void {
    const { options, totalCount } = this.#pool;
    options.max = Math.max(1, Math.min(options.max, totalCount - 1));
    this.#refusedAt = performance.now();
    clearTimeout(this.#growTimer);
    this.#growTimer = setTimeout(() => this.#grow(), growDelayMs).unref();
    this.#warnOfShortage(`PostgreSQL refused a new connection (${error.message}), so history queries are queuing`);
  }

  #warnOfShortage(problem: string): void {
    if (performance.now() - this.#warnedAt < warningIntervalMs) return;
    this.#warnedAt = performance.now();
    this.warn(`${problem}: raise PostgreSQL's max_connections or DATABASE_POOL_MAX, whichever is too low`);
  }

  #grow(): void {
    this.#pool.options.max += 1;
    if (this.#pool.options.max < this.#configuredMax)
      this.#growTimer = setTimeout(() => this.#grow(), growDelayMs).unref();
  }
}
