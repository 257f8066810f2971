import { Client, type ClientConfig } from 'pg';
import { PreparedQuery, type Row, type Statement } from './prepared-query';

/** Identifies a primary. A promoted standby keeps the system ID and starts a new timeline. */
export interface Server {
  readonly systemId: string;
  readonly timeline: number;
}

/**
 * Settings that the log's guarantees depend on, overriding the role's and the database's defaults. There is no
 * statement timeout, because it would cancel the wait for the standby and PostgreSQL would respond as if the commit
 * were safe. Keepalives make the server close a dead client's connection, which releases its row lock.
 */
const settings: Readonly<Record<string, string>> = {
  statement_timeout: '0',
  lock_timeout: '0',
  transaction_timeout: '0',
  idle_session_timeout: '0',
  idle_in_transaction_session_timeout: '10000',
  default_transaction_isolation: 'read committed',
  default_transaction_read_only: 'off',
  // A warning is the only sign that the wait for a standby was cancelled.
  client_min_messages: 'warning',
  // `parseBatch` expects binary columns in this format.
  bytea_output: 'hex',
  plan_cache_mode: 'force_generic_plan',
  jit: 'off',
  tcp_keepalives_idle: '5',
  tcp_keepalives_interval: '1',
  tcp_keepalives_count: '5',
  tcp_user_timeout: '10000',
};

/**
 * Applies the settings that this server knows, and turns on synchronous commits unless they are already stricter. The
 * last statement returns whether the server is a standby, the PID, the system ID, and the timeline, which is the first
 * eight hexadecimal digits of the WAL file's name.
 */
const setupSql = `SELECT set_config(name, value, false) FROM (VALUES ${Object.entries(settings)
  .map(([name, value]) => `('${name}', '${value}')`)
  .join(', ')}) AS required (name, value) WHERE current_setting(name, true) IS NOT NULL;
  SELECT set_config('synchronous_commit', 'on', false) WHERE current_setting('synchronous_commit') <> 'remote_apply';
  SELECT pg_is_in_recovery(), pg_backend_pid(), (SELECT system_identifier FROM pg_control_system()),
    CASE WHEN pg_is_in_recovery() THEN '0' ELSE substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8) END`;

/**
 * Returns true if a notice means that the response cannot be trusted. The main case is "canceling wait for synchronous
 * replication": the commit is then visible but could be lost in a failover. This checks the code, because the message
 * is localized: class 01 is a warning, and class 57 an operator's intervention. `GetNewTransactionId` only warns that
 * transaction IDs are running out.
 */
export const invalidatesResponse = ({
  code = '',
  routine,
}: {
  readonly code?: string;
  readonly routine?: string;
}): boolean => /^(01|57)/.test(code) && routine !== 'GetNewTransactionId';

/** Amazon Aurora reports its WAL position only if logical replication is enabled. */
function rethrowWithHint(error: Error): never {
  if (!error.message.includes('wal_level')) throw error;
  throw new Error(
    `${error.message}: Amazon Aurora needs rds.logical_replication = 1 in the cluster's parameter group, ` +
      'followed by a restart',
    { cause: error },
  );
}

/** A database connection for one purpose. It is closed after any error. */
export class Session {
  #closeReason: Error | undefined;
  /** The send time of each statement that is still awaiting a response. */
  readonly #sentAt: number[] = [];
  #server: Server = { systemId: '', timeline: 0 };
  #pid = 0;
  #isStandby = false;
  /** Warnings during connection setup, such as those about outdated collations, are ignored. */
  #isConfigured = false;
  readonly #prepared = new Set<string>();
  #onClose: (error: Error) => void = () => undefined;
  #onNotification: (payload: string) => void = () => undefined;

  private constructor(private readonly client: Client) {
    client.on('error', (error) => this.close(error));
    client.on('end', () => this.close(new Error('the connection was closed')));
    client.on('notification', ({ payload = '' }) => this.#onNotification(payload));
    client.on('notice', (notice) => {
      if (this.#isConfigured && invalidatesResponse(notice))
        this.close(new Error(`the database warned: ${notice.message}`));
    });
  }

  /** Connects to the database. There is no timeout, so use `signal` to abort. */
  static async open(connection: ClientConfig, signal?: AbortSignal): Promise<Session> {
    const session = new Session(
      new Client({
        ...connection,
        connectionTimeoutMillis: 0,
        keepAlive: true,
        pipeline: true,
        query_timeout: 0,
        statement_timeout: 0,
      }),
    );
    const abort = (): void => session.close(new Error('the database did not respond'));
    signal?.addEventListener('abort', abort, { once: true });
    try {
      await session.client.connect();
      await session.#configure();
      if (session.#closeReason) throw session.#closeReason;
      return session;
    } catch (error) {
      session.close(error instanceof Error ? error : new Error(String(error)));
      throw error;
    } finally {
      signal?.removeEventListener('abort', abort);
    }
  }

  get server(): Server {
    return this.#server;
  }

  /** The PID of this connection's server process. */
  get pid(): number {
    return this.#pid;
  }

  get isStandby(): boolean {
    return this.#isStandby;
  }

  /** The error that closed this connection, or undefined while it is open. */
  get closeReason(): Error | undefined {
    return this.#closeReason;
  }

  /** How long the oldest pending statement has been waiting for a response. */
  get oldestPendingMs(): number {
    return this.#sentAt[0] === undefined ? 0 : performance.now() - this.#sentAt[0];
  }

  onClose(listener: (error: Error) => void): void {
    this.#onClose = listener;
  }

  onNotification(listener: (payload: string) => void): void {
    this.#onNotification = listener;
  }

  /**
   * Sends the statement without waiting for earlier responses. Resolves when its transaction has committed, including
   * on a synchronous standby.
   */
  async query(statement: Statement, values: readonly (string | number | Buffer | null)[]): Promise<readonly Row[]> {
    if (this.#closeReason) throw this.#closeReason;
    this.#sentAt.push(performance.now());
    const needsParse = !this.#prepared.has(statement.name);
    this.#prepared.add(statement.name);
    try {
      const rows = await new Promise<readonly Row[]>((resolve, reject) => {
        this.client.query(new PreparedQuery(statement, values, needsParse, { resolve, reject }));
      });
      // A response that came with a warning cannot be trusted.
      if (this.#closeReason) throw this.#closeReason;
      return rows;
    } catch (error) {
      this.close(error instanceof Error ? error : new Error(String(error)));
      throw error;
    } finally {
      this.#sentAt.shift();
    }
  }

  /** Runs several statements, in one transaction unless the SQL says otherwise. */
  async run(text: string): Promise<void> {
    if (this.#closeReason) throw this.#closeReason;
    await this.client.query(text);
    if (this.#closeReason) throw this.#closeReason;
  }

  /** Closes the connection. The server may still execute statements that were already sent. */
  close(reason: Error = new Error('the connection was abandoned')): void {
    if (this.#closeReason) return;
    this.#closeReason = reason;
    this.client.connection.stream.destroy();
    this.#onClose(reason);
  }

  async #configure(): Promise<void> {
    const results = (await this.client
      .query({ text: setupSql, rowMode: 'array' })
      .catch(rethrowWithHint)) as unknown as readonly {
      readonly rows: readonly (readonly unknown[])[];
    }[];
    const [isStandby, pid, systemId, timeline] = results.at(-1)?.rows[0] ?? [];
    this.#isStandby = isStandby === true;
    this.#pid = Number(pid);
    this.#server = { systemId: String(systemId), timeline: Number.parseInt(String(timeline), 16) };
    this.#isConfigured = true;
  }
}
