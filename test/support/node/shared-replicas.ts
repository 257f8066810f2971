import { join } from 'node:path';
import { ApiClient } from '../http/api-client';
import { setDatabaseClock } from '../postgres/database-clock';
import { NodeProcess } from './node-process';
import { createTestDatabase, type TestDatabase } from '../postgres/postgres';
import { queryOnce, temporaryDirectory } from '../postgres/postgres-directory';
import { adminEmail, adminPassword } from './remote-world';

/** Real replicas that share one database, with a client for each. */
export class SharedReplicas {
  readonly nodes: NodeProcess[] = [];
  readonly clients: ApiClient[] = [];
  readonly #directory = temporaryDirectory();

  private constructor(private readonly database: Pick<TestDatabase, 'url' | 'drop'>) {}

  /** Starts all replicas concurrently on an empty database. */
  static async start(
    count: number,
    variables: Readonly<Record<string, string>> = {},
    database?: Pick<TestDatabase, 'url' | 'drop'>,
  ): Promise<SharedReplicas> {
    const replicas = new SharedReplicas(database ?? (await createTestDatabase()));
    const startsAt = variables['CLOCK_STARTS_AT'];
    if (startsAt !== undefined) await setDatabaseClock(replicas.database.url, startsAt);
    for (let n = 1; n <= count; n += 1) await replicas.#add(`replica-${n}`, variables);
    await Promise.all(replicas.nodes.map((node) => node.start()));
    await Promise.all(replicas.clients.map((client) => client.logIn(adminEmail, adminPassword)));
    return replicas;
  }

  /** Counts the connections to the database, excluding the one that runs this query. */
  async countConnections(): Promise<number> {
    const [row] = await queryOnce(
      this.database.url,
      `SELECT count(*)::integer AS count FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()`,
    );
    return Number(row?.['count']);
  }

  async close(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.kill()));
    await this.database.drop();
    this.#directory.remove();
  }

  async #add(nodeId: string, variables: Readonly<Record<string, string>>): Promise<void> {
    const node = await NodeProcess.on(join(this.#directory.path, nodeId), {
      CONSENSUS: 'database',
      DATABASE_URL: this.database.url,
      NODE_ID: nodeId,
      ADMIN_EMAIL: adminEmail,
      ADMIN_PASSWORD: adminPassword,
      JWT_SECRETS: `test:${'x'.repeat(32)}`,
      ...variables,
    });
    this.nodes.push(node);
    this.clients.push(new ApiClient(node.url));
  }
}
