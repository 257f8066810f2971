import { DataSource } from 'typeorm';
import { eventually } from '../../../../../test/support/common/eventually';
import { createTestDatabase } from '../../../../../test/support/postgres/postgres';
import { isTransient } from './transient-error';

describe('isTransient', () => {
  it('is true if the connection was lost between two queries', async () => {
    const database = await createTestDatabase();
    const source = await new DataSource({ type: 'postgres', url: database.url }).initialize();
    try {
      const runner = source.createQueryRunner();
      const { manager } = runner;
      const [backend] = await manager.query<{ pid: number }[]>('SELECT pg_backend_pid() AS pid');
      await source.query('SELECT pg_terminate_backend($1)', [backend!.pid]);
      await eventually('the driver has noticed the lost connection', () => runner.isReleased);

      const viaSql = await manager.query('SELECT 1').catch(isTransient);
      const viaBuilder = await manager.createQueryBuilder().select('1').fromDummy().getRawOne().catch(isTransient);

      expect({ viaSql, viaBuilder }).toEqual({ viaSql: true, viaBuilder: true });
    } finally {
      await source.destroy();
      await database.drop();
    }
  });
});
