import { createDataSource } from '../../../apps/server/src/storage/database/data-source';
import { runMigrations } from '../../../apps/server/src/storage/database/run-migrations';
import { ensureTemplate } from './postgres';

/** Creates a migrated template database, which can be copied in milliseconds. */
export async function migratedTemplate(): Promise<string> {
  return ensureTemplate('migrated', async (url) => {
    const limits = { poolMax: 2, connectTimeoutMs: 10_000, statementTimeoutMs: 60_000 };
    const dataSource = await createDataSource({ url, ...limits }, []).initialize();
    await runMigrations(dataSource);
    await dataSource.destroy();
  });
}
