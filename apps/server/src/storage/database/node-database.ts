import { Inject, Injectable } from '@nestjs/common';
import { join } from 'node:path';
import { PinoLogger } from 'nestjs-pino';
import type { Pool } from 'pg';
import type { DataSource } from 'typeorm';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { copyDatabase } from './copy-database';
import { createDataSource } from './data-source';
import { DatabaseDisk } from './database-disk';
import { openDatabase } from './open-database';
import { resolveCustomBinaries } from './embedded-postgres/custom-binaries';
import { type EmbeddedPostgres, startEmbeddedPostgres } from './embedded-postgres/embedded-postgres';
import { AdaptivePool } from './adaptive-pool';
import { runMigrations } from './run-migrations';
import { errorText } from './transient-error';

/** How long to wait for a database that is starting at the same time as the node. */
const startupWaitMs = 60_000;
/**
 * Connections outside the pool. With Raft: one for the persister and one for snapshots. With a shared database: three
 * for the log, one for the tables, and one spare for reconnecting.
 */
const reservedConnections = { raft: 2, database: 5 } as const;
const minPoolSize = 2;
const poolStopTimeoutMs = 500;
const defaultServerStopTimeoutMs = 10_000;

/** Resolves to false on timeout. A later rejection is ignored, because nothing awaits it any more. */
async function finishesWithin(milliseconds: number, work: Promise<unknown>): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined;
  const timedOut = new Promise<false>((resolve) => (timer = setTimeout(() => resolve(false), milliseconds)));
  try {
    return await Promise.race([work.then(() => true), timedOut]);
  } finally {
    clearTimeout(timer);
    work.catch(() => undefined);
  }
}

type EntityList = Parameters<typeof createDataSource>[1];

/** This node's own PostgreSQL: the one in DATABASE_URL, or an embedded one in DATA_DIR. */
@Injectable()
export class NodeDatabase {
  readonly disk: DatabaseDisk;
  #embedded: Promise<EmbeddedPostgres> | undefined;
  #dataSource: DataSource | undefined;
  #adaptivePool: AdaptivePool | undefined;
  #stopDeadline: number | undefined;
  readonly #stopping = new AbortController();

  constructor(
    @Inject(SETTINGS) private readonly settings: Settings,
    private readonly logger: PinoLogger,
  ) {
    const { databaseVolumePath, databaseUrl, dataDir } = settings;
    this.disk = new DatabaseDisk(databaseVolumePath ?? (databaseUrl === null ? join(dataDir, 'postgres') : null));
  }

  /** Used by the persister, history queries and backups. Requests read current data from the in-memory state instead. */
  get dataSource(): DataSource {
    if (!this.#dataSource) throw new Error('the database has not started');
    return this.#dataSource;
  }

  /** Whether PostgreSQL recently refused this node a connection, so that queries are queuing. */
  get lacksConnections(): boolean {
    return this.#adaptivePool?.isConstrained ?? false;
  }

  /** Connects and runs pending migrations. */
  async start(entities: EntityList): Promise<DataSource> {
    const dataSource = await this.connect(entities);
    await runMigrations(dataSource);
    return dataSource;
  }

  /** Connects without migrating. */
  async connect(entities: EntityList): Promise<DataSource> {
    const { databaseUrl, consensus, databasePoolMax, databaseConnectTimeoutMs, databaseStatementTimeoutMs } =
      this.settings;
    void this.disk.watch(this.#stopping.signal);
    if (databaseUrl === null) this.#embedded = this.#startServer();
    const url = databaseUrl ?? (await this.#embedded)?.connectionUrl ?? '';
    const limits = {
      poolMax: Math.max(minPoolSize, databasePoolMax - reservedConnections[consensus]),
      connectTimeoutMs: databaseConnectTimeoutMs,
      statementTimeoutMs: databaseStatementTimeoutMs,
    };
    const onIdleConnectionLost = (error: Error) => {
      // Log only the message, because the error object includes the whole client. Lost connections are expected during
      // shutdown.
      if (!this.#stopping.signal.aborted) this.logger.warn(`lost an idle database connection: ${errorText(error)}`);
    };
    this.#dataSource = createDataSource({ url, ...limits, onIdleConnectionLost }, entities);
    const onRetry = (reason: string) => this.logger.warn(`waiting for the database: ${reason}`);
    await openDatabase(this.#dataSource, { waitMs: startupWaitMs, onRetry });
    const { master: pool } = this.#dataSource.driver as unknown as { readonly master: Pool };
    this.#adaptivePool = new AdaptivePool(pool, databaseConnectTimeoutMs, (message) => this.logger.warn(message));
    return this.#dataSource;
  }

  async #startServer(): Promise<EmbeddedPostgres> {
    const { dataDir, postgresDir } = this.settings;
    return startEmbeddedPostgres({
      dataDirectory: join(dataDir, 'postgres'),
      binariesDirectory: postgresDir === null ? undefined : await resolveCustomBinaries(postgresDir),
      log: (level, message) => this.logger[level](message),
      copyDatabase,
      signal: this.#stopping.signal,
    });
  }

  async #stopServer(): Promise<void> {
    // A failed or cancelled start leaves nothing to close.
    const embedded = await this.#embedded?.catch(() => undefined);
    await embedded?.stop();
  }

  /** Sets the time, on the clock of `performance.now()`, until which `stop` waits for the embedded server. */
  setStopDeadline(deadline: number): void {
    this.#stopDeadline = deadline;
  }

  /** Gives up on a hung query or server, because everything that the node acknowledged is in its log. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    if (this.#dataSource?.isInitialized && !(await finishesWithin(poolStopTimeoutMs, this.#dataSource.destroy())))
      this.logger.warn(`database connections did not close within ${poolStopTimeoutMs} ms; abandoning them`);
    const deadline = this.#stopDeadline ?? performance.now() + defaultServerStopTimeoutMs;
    const serverStopTimeoutMs = Math.max(0, Math.round(deadline - performance.now()));
    if (!(await finishesWithin(serverStopTimeoutMs, this.#stopServer())))
      this.logger.warn(
        `embedded PostgreSQL did not stop within ${serverStopTimeoutMs} ms; exiting without it, and any ` +
          'missing writes will be replayed from the log at the next start',
      );
  }
}
