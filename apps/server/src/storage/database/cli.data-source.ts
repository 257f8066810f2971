import 'reflect-metadata';
import { DataSource } from 'typeorm';
import { dataSourceOptions } from './data-source';
import { entityFiles } from './entity-files';

const url = process.env.DATABASE_URL;
if (!url) throw new Error('Set DATABASE_URL to the database whose schema you want to inspect or change.');

/** Used only by the TypeORM CLI, from the compiled build. The server uses the entities that the features register. */
export default new DataSource(
  dataSourceOptions({ url, poolMax: 2, connectTimeoutMs: 10_000, statementTimeoutMs: 0 }, [entityFiles]),
);
