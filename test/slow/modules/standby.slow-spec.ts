import 'reflect-metadata';
import { eventually } from '../../support/common/eventually';
import { PostgresPair } from '../../support/postgres/postgres-pair';
import { queryOnce } from '../../support/postgres/postgres-directory';
import { createDataSource } from '../../../apps/server/src/storage/database/data-source';
import { openDatabase } from '../../../apps/server/src/storage/database/open-database';
import { commitsWaitForStandby } from '../../../apps/server/src/storage/database/standby-wait';

describe('a database with a standby', () => {
  let pair: PostgresPair;
  beforeAll(async () => {
    pair = await PostgresPair.start();
  });
  afterAll(() => pair.close());

  const dataSourceOf = (address: string, role = 'guardian') => {
    const url = `postgresql://${role}@${address}/guardian`;
    return createDataSource({ url, poolMax: 2, connectTimeoutMs: 10_000, statementTimeoutMs: 10_000 }, []);
  };

  it.each([
    ['an unprivileged role', 'guardian'],
    ['a role that switches to another, as after a password rotation', 'guardian_b'],
  ])('reports commits blocked on the standby to %s', async (_who, role) => {
    if (role !== 'guardian') {
      await pair.primary.query(`CREATE ROLE ${role} LOGIN IN ROLE guardian`);
      await pair.primary.query(`ALTER ROLE ${role} SET role = guardian`);
    }
    const dataSource = await dataSourceOf(pair.primary.address, role).initialize();
    expect(await commitsWaitForStandby(dataSource)).toBe(false);
    await pair.standby.kill();
    const url = `postgresql://${role}@${pair.primary.address}/guardian`;
    const written = queryOnce(url, `CREATE TABLE of_${role} (id int)`);
    await eventually('the blocked commit is detected', () => commitsWaitForStandby(dataSource));
    await pair.rebuildStandby();
    await written;
    expect(await commitsWaitForStandby(dataSource)).toBe(false);
    await dataSource.destroy();
  });

  it('times out with advice when DATABASE_URL points at the standby', async () => {
    const { address } = pair.standby;
    await expect(openDatabase(dataSourceOf(address), { waitMs: 100 })).rejects.toThrow(
      `After 0.1 s, ${address}/guardian is a read-only standby. Point DATABASE_URL at the primary`,
    );
  });

  it('waits for the standby to be promoted', async () => {
    const dataSource = dataSourceOf(pair.standby.address);
    const reasons: string[] = [];
    let promoted: Promise<unknown> | undefined;
    await openDatabase(dataSource, {
      waitMs: 240_000,
      onRetry: (reason) => {
        reasons.push(reason);
        promoted ??= pair.failOver();
      },
    });
    expect(reasons[0]).toMatch(/is a read-only standby/);
    await expect(dataSource.query('CREATE TABLE taken (id int)')).resolves.toBeDefined();
    await promoted;
    await dataSource.destroy();
  });
});
