import 'reflect-metadata';
import type { PinoLogger } from 'nestjs-pino';
import { createTestDatabase } from '../../../../../test/support/postgres/postgres';
import { parseSettings } from '../../common/settings/settings';
import { NodeDatabase } from './node-database';

describe('NodeDatabase', () => {
  it('applies the configured limits to its pool and to every session', async () => {
    const database = await createTestDatabase();
    const settings = parseSettings({
      DATABASE_URL: database.url,
      DATABASE_POOL_MAX: '8',
      DATABASE_CONNECT_TIMEOUT: '7s',
      DATABASE_STATEMENT_TIMEOUT: '11s',
    });
    const node = new NodeDatabase(settings, { warn: () => undefined } as unknown as PinoLogger);
    try {
      const { driver, manager } = await node.start([]);
      const { options } = (driver as unknown as { readonly master: { readonly options: object } }).master;
      // The node reserves two connections.
      expect(options).toMatchObject({ max: 6, connectionTimeoutMillis: 7_000, query_timeout: 16_000 });
      const timeouts = await manager.query(
        "SELECT current_setting('statement_timeout') AS statement, current_setting('idle_in_transaction_session_timeout') AS idle",
      );
      expect(timeouts).toEqual([{ statement: '11s', idle: '11s' }]);
    } finally {
      await node.stop();
      await database.drop();
    }
  });
});
