import { randomUUID } from 'node:crypto';
import { Client } from 'pg';

/** The variable in which the global setup passes the server's URL to the workers. */
export const serverUrlVariable = 'TEST_POSTGRES_URL';

/** The variable in which the end-to-end global setup passes the name of the migrated template database. */
export const migratedTemplateVariable = 'TEST_MIGRATED_TEMPLATE';

export interface TestDatabase {
  readonly name: string;
  readonly url: string;
  /** Terminates any remaining sessions and drops the database. */
  drop(): Promise<void>;
}

/** Creates a database for one suite. Copying a template takes about 10 ms. */
export async function createTestDatabase(template = 'template0'): Promise<TestDatabase> {
  const name = `test_${randomUUID().replaceAll('-', '')}`;
  await onServer((admin) =>
    admin.query(`CREATE DATABASE ${name} TEMPLATE ${admin.escapeIdentifier(template)} STRATEGY file_copy`),
  );
  const drop = async (): Promise<void> => {
    await onServer((admin) => admin.query(`DROP DATABASE IF EXISTS ${name} WITH (FORCE)`));
  };
  return { name, url: urlOf(name), drop };
}

/** Creates a migrated database for a node. */
export const createNodeDatabase = (): Promise<TestDatabase> =>
  createTestDatabase(process.env[migratedTemplateVariable]);

/**
 * Returns the name of a template database. The first worker to ask creates it while the others wait: `prepare` gets the
 * URL of an empty database, and must close its connections before it resolves. If `prepare` fails, the next worker
 * tries again.
 */
export async function ensureTemplate(name: string, prepare: (url: string) => Promise<void>): Promise<string> {
  const template = `template_${name}`;
  return onServer(async (admin) => {
    await admin.query('SELECT pg_advisory_lock(hashtextextended($1, 0))', [template]); // released when the session ends
    const found = await admin.query('SELECT 1 FROM pg_database WHERE datname = $1', [template]);
    if (found.rowCount !== 0) return template;
    const draft = `draft_${name}`;
    await admin.query(`DROP DATABASE IF EXISTS ${admin.escapeIdentifier(draft)} WITH (FORCE)`);
    await admin.query(`CREATE DATABASE ${admin.escapeIdentifier(draft)} TEMPLATE template0 STRATEGY file_copy`);
    await prepare(urlOf(draft));
    await admin.query(`ALTER DATABASE ${admin.escapeIdentifier(draft)} RENAME TO ${admin.escapeIdentifier(template)}`);
    return template;
  });
}

function urlOf(database: string): string {
  const url = serverUrl();
  return url.replace(/(@[^/]*\/)[^?]*/, `$1${encodeURIComponent(database)}`);
}

function serverUrl(): string {
  const url = process.env[serverUrlVariable];
  if (url === undefined) {
    throw new Error(
      `${serverUrlVariable} is not set: it is available only in Jest projects that use the PostgreSQL global setup.`,
    );
  }
  return url;
}

async function onServer<T>(work: (admin: Client) => Promise<T>): Promise<T> {
  const admin = new Client({ connectionString: serverUrl() });
  await admin.connect();
  try {
    return await work(admin);
  } finally {
    await admin.end();
  }
}
