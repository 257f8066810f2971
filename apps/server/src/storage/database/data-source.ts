import type { ClientBase } from 'pg';
import { DataSource, DefaultNamingStrategy, Table } from 'typeorm';
import type { PostgresDataSourceOptions } from 'typeorm/driver/postgres/PostgresDataSourceOptions.js';
import { migrations } from './migrations';
import { configureSession } from './session-settings';

/**
 * Gives primary keys readable names for error messages, instead of TypeORM's hashes. Other constraints are named in the
 * entities.
 */
export class NamingStrategy extends DefaultNamingStrategy {
  override primaryKeyName(tableOrName: Table | string): string {
    return `${tableOrName instanceof Table ? tableOrName.name : tableOrName}_pkey`.replace(/^.*\./, '');
  }
}

export interface DatabaseOptions {
  /** A `postgres://` URL. Its `host` parameter may be a socket directory. */
  readonly url: string;
  readonly poolMax: number;
  readonly connectTimeoutMs: number;
  /** 0 disables the timeout. */
  readonly statementTimeoutMs: number;
  /** Shown in pg_stat_activity. */
  readonly applicationName?: string;
  /** Losing an idle connection only needs to be logged: the next query opens a new one. */
  readonly onIdleConnectionLost?: (error: Error) => void;
}

/** How long after the statement timeout the server is considered unresponsive. */
const responseGraceMs = 5_000;

/** The entities are passed in, because this folder must not depend on the features. */
export function createDataSource(options: DatabaseOptions, entities: readonly (new () => object)[]): DataSource {
  return new DataSource(dataSourceOptions(options, entities));
}

export function dataSourceOptions(
  options: DatabaseOptions,
  entities: readonly (string | (new () => object))[],
): PostgresDataSourceOptions {
  const { url, poolMax, connectTimeoutMs, statementTimeoutMs, applicationName = 'config-guardian' } = options;
  return {
    type: 'postgres',
    url: withVerifiedTls(url),
    applicationName,
    entities: [...entities],
    migrations: [...migrations],
    migrationsTableName: 'migrations',
    namingStrategy: new NamingStrategy(),
    synchronize: false,
    logging: false,
    // No extension is needed, because the database generates no column values.
    uuidExtension: 'pgcrypto',
    installExtensions: false,
    poolSize: poolMax,
    connectTimeoutMS: connectTimeoutMs,
    poolErrorHandler: options.onIdleConnectionLost ?? (() => undefined),
    extra: {
      keepAlive: true,
      // Allows sending several statements without waiting for the results in between.
      pipeline: true,
      onConnect: (client: ClientBase) => configureSession(client, statementTimeoutMs),
      query_timeout: statementTimeoutMs === 0 ? 0 : statementTimeoutMs + responseGraceMs,
    },
  };
}

/**
 * The driver treats these modes as `verify-full`, but warns that this will change. Making it explicit ensures that a
 * driver upgrade cannot silently stop verifying certificates. `uselibpqcompat=true` opts into libpq's behaviour.
 */
function withVerifiedTls(url: string): string {
  return url.includes('uselibpqcompat=true')
    ? url
    : url.replace(/([?&]sslmode=)(?:prefer|require|verify-ca)(?=&|$)/, '$1verify-full');
}
