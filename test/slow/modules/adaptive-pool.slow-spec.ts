import type { PinoLogger } from 'nestjs-pino';
import { createTestDatabase, type TestDatabase } from '../../support/postgres/postgres';
import { queryOnce } from '../../support/postgres/postgres-directory';
import { parseSettings } from '../../../apps/server/src/common/settings/settings';
import { describeDatabaseFailure } from '../../../apps/server/src/storage/database/database-fault';
import { NodeDatabase } from '../../../apps/server/src/storage/database/node-database';

/** The role's total connection limit. */
const limit = 4;

describe('nodes whose PostgreSQL is short of connections', () => {
  let database: TestDatabase;
  let role: string;
  const nodes: NodeDatabase[] = [];
  const warnings: string[] = [];

  async function connectNode(variables: Readonly<Record<string, string>> = {}): Promise<NodeDatabase> {
    const url = database.url.replace(/\/\/[^@]*@/, `//${role}:password@`);
    const logger = { warn: (text: string) => warnings.push(text) } as unknown as PinoLogger;
    const node = new NodeDatabase(parseSettings({ DATABASE_URL: url, ...variables }), logger);
    nodes.push(node);
    await node.connect([]);
    return node;
  }

  beforeEach(async () => {
    database = await createTestDatabase();
    role = `${database.name}_few`;
    await queryOnce(database.url, `CREATE ROLE ${role} LOGIN PASSWORD 'password' CONNECTION LIMIT ${limit}`);
  });
  afterEach(async () => {
    await Promise.all(nodes.splice(0).map((node) => node.stop()));
    await database.drop();
    await queryOnce(database.url.replace(database.name, 'postgres'), `DROP ROLE ${role}`);
    warnings.splice(0);
  });

  it('share the available connections, complete all queries and log a warning', async () => {
    const both = [await connectNode(), await connectNode()];
    const queries = both.flatMap((node) =>
      Array.from({ length: 60 }, () => node.dataSource.query<unknown[]>('SELECT pg_sleep(0.005)')),
    );
    expect(await Promise.allSettled(queries)).toEqual(
      queries.map(() => expect.objectContaining({ status: 'fulfilled' })),
    );
    expect(both.some(({ lacksConnections }) => lacksConnections)).toBe(true);
    expect(warnings[0]).toMatch(/^PostgreSQL refused a new connection \(too many connections for role/);
  });

  it('keep their last connection while attempts to open more are pending', async () => {
    const node = await connectNode();
    // Existing connections stay open, but a closed one cannot be replaced, as if another node had taken its slot.
    await queryOnce(database.url, `ALTER ROLE ${role} CONNECTION LIMIT 0`);
    const queries = Array.from({ length: 60 }, () => node.dataSource.query<unknown[]>('SELECT pg_sleep(0.005)'));
    await expect(Promise.all(queries)).resolves.toHaveLength(60);
  });

  it('report the cause when no connection becomes free in time', async () => {
    const node = await connectNode({ DATABASE_CONNECT_TIMEOUT: '300ms', DATABASE_POOL_MAX: '2' });
    const slow = [1, 2].map(() => node.dataSource.query('SELECT pg_sleep(2)'));
    const fault = await node.dataSource.query('SELECT 1').then(() => undefined, describeDatabaseFailure);
    expect(fault).toBe("All of this node's PostgreSQL connections are busy.");
    await Promise.all(slow);
  });
});
