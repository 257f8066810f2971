import { setTimeout as delay } from 'node:timers/promises';
import { DataSource } from 'typeorm';
import { backoffMs } from '@config-guardian/values';
import { errorText, isTransient } from './transient-error';

/** This node cannot use its database. The message tells the operator what to do. */
export class DatabaseError extends Error {
  constructor(message: string, cause?: unknown) {
    super(message, { cause });
    this.name = 'DatabaseError';
  }
}

export interface OpenOptions {
  /** How long to wait for a server that is not available yet. */
  readonly waitMs: number;
  readonly onRetry?: (reason: string) => void;
}

const initialBackoffMs = 100;
const maxBackoffMs = 2_000;

/** After a failover, the address may still point to the former primary for a while. */
class StandbyError extends Error {}

/** Connects, retrying for up to `waitMs` in case the database is starting at the same time as this node. */
export async function openDatabase(dataSource: DataSource, { waitMs, onRetry }: OpenOptions): Promise<void> {
  const deadline = Date.now() + waitMs;
  for (let retry = 0; ; retry++) {
    try {
      if (!dataSource.isInitialized) await dataSource.initialize();
      return await requireCompatible(dataSource);
    } catch (error) {
      const isRetryable = error instanceof StandbyError || (isTransient(error) && !isStatementPooling(error));
      if (!isRetryable) throw unusableError(dataSource, error);
      const delayMs = backoffMs(retry, initialBackoffMs, maxBackoffMs);
      if (Date.now() + delayMs >= deadline) throw unreachableError(dataSource, waitMs, error);
      onRetry?.(errorText(error));
      await delay(delayMs);
    }
  }
}

/**
 * The database needs UTF-8 to store every string in the state machine. The query runs in a transaction to detect a
 * pooler that does not allow them.
 */
async function requireCompatible(dataSource: DataSource): Promise<void> {
  const [info] = await dataSource.transaction((manager) =>
    manager.query<(ServerInfo & { isStandby: boolean })[]>(
      `SELECT current_setting('server_encoding') AS encoding, current_setting('server_version_num') AS version,
        version() AS product, pg_is_in_recovery() AS "isStandby"`,
    ),
  );
  const reason = info && findIncompatibility(info, formatLocation(dataSource));
  if (reason !== undefined) {
    await dataSource.destroy();
    throw new DatabaseError(reason);
  }
  if (info?.isStandby) {
    // The next attempt opens new connections, which may reach the primary.
    await dataSource.destroy();
    throw new StandbyError(`${formatLocation(dataSource)} is a read-only standby`);
  }
}

export interface ServerInfo {
  readonly encoding: string;
  readonly version: string;
  /** The server's `version()` string. */
  readonly product: string;
}

export function findIncompatibility({ encoding, version, product }: ServerInfo, location: string): string | undefined {
  // These databases speak the PostgreSQL protocol but are not compatible enough.
  const [otherProduct] = /CockroachDB|(?<=-)YB(?=-)/.exec(product) ?? [];
  if (otherProduct !== undefined)
    return (
      `${location} is ${otherProduct === 'YB' ? 'YugabyteDB' : otherProduct}, which does not support deferred constraints. Point ` +
      'DATABASE_URL at a PostgreSQL server.'
    );
  if (encoding !== 'UTF8')
    return (
      `The database ${location} has the encoding ${encoding}; it must be UTF8. Create a new one with "CREATE ` +
      "DATABASE ... ENCODING 'UTF8' TEMPLATE template0\" and point DATABASE_URL at it."
    );
  return Number(version) < 130_000
    ? `${location} runs PostgreSQL older than 13. Upgrade it to version 13 or later.`
    : undefined;
}

/** PgBouncer's response to BEGIN in statement mode, which does not allow transactions. */
const isStatementPooling = (error: unknown): boolean => errorText(error).includes('statement pooling');

/** Matches Node's error codes for certificates that OpenSSL rejects. */
const isCertificateError = (error: unknown): boolean =>
  /^(SELF_SIGNED|DEPTH_ZERO|UNABLE_TO|CERT_|ERR_TLS_CERT)/.test(String((error as NodeJS.ErrnoException).code));

function unreachableError(dataSource: DataSource, waitMs: number, error: unknown): DatabaseError {
  if (error instanceof StandbyError)
    return new DatabaseError(
      `After ${waitMs / 1000} s, ${error.message}. Point DATABASE_URL at the primary, or at an address that ` +
        'follows it after a failover.',
      error,
    );
  return new DatabaseError(
    `PostgreSQL at ${formatLocation(dataSource)} could not be reached within ${waitMs / 1000} s: ${errorText(error)}. ` +
      "Start it or correct DATABASE_URL, then restart this node. Acknowledged writes are safe in the node's log.",
    error,
  );
}

/** Explains a database outage between connecting and serving. Returns any other error unchanged. */
export function explainStartupOutage(error: unknown): unknown {
  // The log's files can fail with the same codes as a socket.
  if (!isTransient(error) || (error as NodeJS.ErrnoException).path !== undefined) return error;
  return new DatabaseError(
    `PostgreSQL became unavailable during startup: ${errorText(error)}. Check the database, then restart this node.`,
    error,
  );
}

function unusableError(dataSource: DataSource, error: unknown): DatabaseError {
  if (error instanceof DatabaseError) return error;
  if (isStatementPooling(error))
    return new DatabaseError(
      `The pooler at ${formatLocation(dataSource)} does not allow transactions, which a node needs: set pool_mode to ` +
        'transaction or session in PgBouncer, or point DATABASE_URL directly at PostgreSQL.',
      error,
    );
  if (isCertificateError(error))
    return new DatabaseError(
      `The certificate of PostgreSQL at ${formatLocation(dataSource)} is not trusted: ${errorText(error)}. In ` +
        'DATABASE_URL, set its CA with sslrootcert=FILE and use a host name that the certificate covers. ' +
        'sslmode=require and verify-ca check the host name too, unless you add uselibpqcompat=true.',
      error,
    );
  return new DatabaseError(
    `PostgreSQL at ${formatLocation(dataSource)} rejected the connection: ${errorText(error)}. Correct DATABASE_URL or ` +
      "its user's privileges.",
    error,
  );
}

/** Formats the host, port and database, never the password. */
function formatLocation(dataSource: DataSource): string {
  const { url } = dataSource.options as { readonly url?: string };
  try {
    const { host, pathname, searchParams } = new URL(url ?? '');
    return `${host || searchParams.get('host') || 'localhost'}${pathname}`;
  } catch {
    return 'DATABASE_URL';
  }
}
