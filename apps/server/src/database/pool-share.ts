import type { Pool, PoolClient } from 'pg';
import { isNativeError } from 'node:util/types';

type Release = (destroy?: Error | boolean) => void;
type OnClient = (error: Error | undefined, client: PoolClient | undefined, release: Release) => void;

/** Members of a pool that its types do not show, or only as constants. */
interface OpenPool {
  readonly options: { max: number };
  connect(callback: OnClient): void;
}

/** The pause before another attempt where this node has no connection at all. */
const pauseMs = 100;
/** How long the pool stays smaller before it asks for one more connection. */
const smallerMs = 10_000;
const toldEveryMs = 600_000;

/** Whether the server, this role or this database has as many connections as it may have. */
const isRefused = (error: unknown): boolean => isNativeError(error) && 'code' in error && error.code === '53300';

/** Whether no connection of the pool became free in time. */
const isBusy = (error: unknown): boolean =>
  isNativeError(error) && error.message.startsWith('timeout exceeded when trying to connect');

/** Why a query got no connection, in words that anybody may read; undefined if it failed for another reason. */
export const lackOfConnections = (error: unknown): string | undefined => {
  if (isRefused(error)) return 'PostgreSQL has no free connection for this node.';
  return isBusy(error) ? 'All connections of this node to PostgreSQL are busy.' : undefined;
};

/**
 * The connections that PostgreSQL leaves to this pool. When it refuses one, queries wait for those that the pool has, and
 * it gives one back, so that each of several nodes on one server gets its share.
 */
export class PoolShare {
  readonly #most: number;
  readonly #pool: Pool & OpenPool;
  #refusedAt = -Infinity;
  #toldAt = -Infinity;
  #growing: NodeJS.Timeout | undefined;

  constructor(
    pool: Pool,
    private readonly patienceMs: number,
    private readonly warn: (message: string) => void,
  ) {
    this.#pool = pool as Pool & OpenPool;
    this.#most = this.#pool.options.max;
    const connect = this.#pool.connect.bind(this.#pool) as OpenPool['connect'];
    this.#pool.connect = ((callback?: OnClient) => {
      const deadline = performance.now() + this.patienceMs;
      if (callback) return this.#connect(connect, deadline, callback);
      return new Promise((resolve, reject) =>
        this.#connect(connect, deadline, (error, client) => (client ? resolve(client) : reject(error))),
      );
    }) as Pool['connect'];
  }

  /** Whether PostgreSQL has refused a connection lately. */
  get isShort(): boolean {
    return performance.now() - this.#refusedAt < smallerMs;
  }

  #connect(connect: OpenPool['connect'], deadline: number, callback: OnClient): void {
    connect((error, client, release) => {
      if (client) return callback(undefined, client, this.#trimming(release));
      if (isBusy(error))
        this.#warnOfShortage(`all ${this.#pool.totalCount} connections to PostgreSQL were busy for too long`);
      if (!isRefused(error)) return callback(error, undefined, release);
      this.#shrink(error as Error);
      if (performance.now() >= deadline) return callback(error, undefined, release);
      const again = (): void => this.#connect(connect, deadline, callback);
      // With others in use, the pool lets it wait for one of them.
      if (this.#pool.totalCount > 0) again();
      else setTimeout(again, pauseMs);
    });
  }

  /** Gives connections back to the server while there are more than the pool may have now. */
  #trimming(release: Release): Release {
    return (destroy) => release(destroy ?? (this.#pool.totalCount > this.#pool.options.max || undefined));
  }

  #shrink(error: Error): void {
    const { options, totalCount } = this.#pool;
    options.max = Math.max(1, Math.min(options.max, totalCount - 1));
    this.#refusedAt = performance.now();
    clearTimeout(this.#growing);
    this.#growing = setTimeout(() => this.#grow(), smallerMs).unref();
    this.#warnOfShortage(
      `PostgreSQL has no further connection for this node (${error.message}), so queries of history wait`,
    );
  }

  #warnOfShortage(what: string): void {
    if (performance.now() - this.#toldAt < toldEveryMs) return;
    this.#toldAt = performance.now();
    this.warn(
      `${what}: raise max_connections of PostgreSQL or DATABASE_POOL_MAX, whichever is too low for all its nodes`,
    );
  }

  #grow(): void {
    this.#pool.options.max += 1;
    if (this.#pool.options.max < this.#most) this.#growing = setTimeout(() => this.#grow(), smallerMs).unref();
  }
}
