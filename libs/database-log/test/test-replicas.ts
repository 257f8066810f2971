import { Client } from 'pg';
import { RecordingConsumer } from '../../raft-node/test/recording-consumer';
import { eventually, waitTimeoutMs } from '../../../test/support/common/eventually';
import { createTestDatabase, type TestDatabase } from '../../../test/support/postgres/postgres';
import { openDatabaseLog } from '../src/open-database-log';
import type { DatabaseLog } from '../src/database-log';
import type { DatabaseLogOptions } from '../src/options';

/** A replica whose state is the list of entries that it has applied. */
export class TestReplica {
  readonly fatalErrors: Error[] = [];
  readonly reloadReasons: string[] = [];
  readonly warnings: string[] = [];
  consumer = new RecordingConsumer();
  log!: DatabaseLog<string>;

  constructor(
    readonly nodeId: string,
    private readonly url: string,
    private readonly options: Partial<DatabaseLogOptions> = {},
  ) {}

  async open(): Promise<void> {
    this.log = await openDatabaseLog<string>({
      connection: { connectionString: this.url },
      replica: { nodeId: this.nodeId, apiAddress: `http://${this.nodeId}:8080`, version: '1.0.0', clusterVersion: 1 },
      onFatal: (error) => this.fatalErrors.push(error),
      onBehind: (reason) => this.reloadReasons.push(reason),
      onWarning: (message) => this.warnings.push(message),
      ...this.options,
    });
  }

  /** `index` is the applied index to start from. By default the replica receives the whole log. */
  async start(index?: number): Promise<void> {
    await this.open();
    this.consumer = new RecordingConsumer(index ?? (await firstIndex(this.url)) - 1);
    await this.log.start(this.consumer);
  }

  propose(text: string) {
    return this.log.propose(Buffer.from(text), { deadlineMs: performance.now() + waitTimeoutMs });
  }
}

/** A test database with any number of replicas. */
export class ReplicaCluster {
  readonly replicas: TestReplica[] = [];

  private constructor(readonly database: TestDatabase) {}

  static async create(count: number, options: Partial<DatabaseLogOptions> = {}): Promise<ReplicaCluster> {
    const cluster = new ReplicaCluster(await createTestDatabase());
    // Unusual defaults that an administrator might set. The log must work regardless.
    for (const setting of ['client_min_messages = error', 'bytea_output = escape'])
      await cluster.query(`ALTER DATABASE ${cluster.database.name} SET ${setting}`);
    for (let n = 1; n <= count; n += 1) await cluster.add(`replica-${n}`, options);
    return cluster;
  }

  async add(nodeId: string, options: Partial<DatabaseLogOptions> = {}): Promise<TestReplica> {
    const replica = new TestReplica(nodeId, this.database.url, options);
    this.replicas.push(replica);
    await replica.start();
    return replica;
  }

  async query(text: string, values: unknown[] = []): Promise<Record<string, unknown>[]> {
    const client = new Client({ connectionString: this.database.url });
    await client.connect();
    try {
      return (await client.query<Record<string, unknown>>(text, values)).rows;
    } finally {
      await client.end();
    }
  }

  until(description: string, condition: () => boolean): Promise<unknown> {
    return eventually(description, () => condition());
  }

  async close(): Promise<void> {
    await Promise.all(this.replicas.map(({ log }) => log.stop()));
    await this.database.drop();
  }
}

async function firstIndex(url: string): Promise<number> {
  const client = new Client({ connectionString: url });
  await client.connect();
  try {
    const { rows } = await client.query<{ first: string }>(
      `SELECT coalesce((SELECT min(first_index) FROM log_entries), (SELECT last_index + 1 FROM log_head)) AS first`,
    );
    return Number(rows[0]?.first);
  } finally {
    await client.end();
  }
}
