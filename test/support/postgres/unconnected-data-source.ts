import type { DataSource } from 'typeorm';
import { RaftMetaEntity } from '../../../apps/server/src/storage/consensus/tables/raft-meta.entity';
import { createDataSource } from '../../../apps/server/src/storage/database/data-source';
import { createRegistry } from '../node/every-feature';

/** Returns a data source that has the metadata of every table but cannot run queries. */
export async function anUnconnectedDataSource(): Promise<DataSource> {
  const options = { url: 'postgres://nowhere/none', poolMax: 1, connectTimeoutMs: 1, statementTimeoutMs: 1 };
  const entities = [...createRegistry().tables.map(({ entity }) => entity), RaftMetaEntity];
  const dataSource = createDataSource(options, entities);
  // `initialize` calls this after connecting, and there is no public API to call it separately.
  await (dataSource as unknown as { buildMetadatas(): Promise<void> }).buildMetadatas();
  return dataSource;
}
