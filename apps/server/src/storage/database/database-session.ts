import type { Client, ClientBase, ClientConfig, QueryResult } from 'pg';
import type { DataSource } from 'typeorm';
import { withSettings } from './session-settings';

interface DriverPool {
  readonly Client: typeof Client;
  readonly options: ClientConfig & { onConnect?(client: ClientBase): Promise<void> };
}

export interface Statement {
  readonly text: string;
  readonly values?: readonly unknown[];
}

/**
 * A dedicated connection outside the pool, with the same settings. Its owner never waits behind other queries, and can
 * drop it in the middle of one.
 */
export class DatabaseSession {
  #connectionError: Error | undefined;

  private constructor(
    private readonly client: Client,
    private readonly onLost: () => void,
  ) {
    client.on('error', (error) => this.#markLost(error));
    client.on('end', () => this.#markLost(new Error('Connection terminated')));
  }

  static async open(
    dataSource: DataSource,
    applicationName: string,
    onLost: () => void = () => undefined,
    /** Overrides for the pool's settings. */
    settings: Pick<ClientConfig, 'query_timeout'> = {},
  ): Promise<DatabaseSession> {
    const { master: pool } = dataSource.driver as unknown as { readonly master: DriverPool };
    const session = new DatabaseSession(
      new pool.Client({
        ...pool.options,
        application_name: applicationName,
        pipeline: true,
        ...settings,
      }),
      onLost,
    );
    try {
      await session.client.connect();
      await pool.options.onConnect?.(session.client);
    } catch (error) {
      session.close();
      throw error;
    }
    return session;
  }

  /** The error that made the connection unusable, or undefined while it works. */
  get connectionError(): Error | undefined {
    return this.#connectionError;
  }

  async query<Row extends object = Record<string, unknown>>(
    text: string,
    values?: readonly unknown[],
  ): Promise<QueryResult<Row>> {
    if (this.#connectionError) throw this.#connectionError;
    return this.client.query<Row>(withSettings(this.client, text), values as unknown[] | undefined);
  }

  /** Pipelines the statements, and resolves with each one's outcome. */
  queryAll(statements: readonly Statement[]): Promise<readonly PromiseSettledResult<QueryResult>[]> {
    return Promise.allSettled(statements.map(({ text, values }) => this.query(text, values)));
  }

  /**
   * Closes the connection, and the server rolls back anything uncommitted. Never throws: an unresponsive connection is
   * destroyed.
   */
  close(): void {
    this.#connectionError ??= new Error('Connection terminated');
    this.client.end().catch(() => undefined);
  }

  #markLost(error: Error): void {
    if (this.#connectionError) return;
    this.#connectionError = error;
    this.onLost();
  }
}
