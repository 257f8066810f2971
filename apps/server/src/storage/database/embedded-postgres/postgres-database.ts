import { Client } from 'pg';

export interface ConnectionOptions {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly database: string;
}

export const connectionUrl = ({ host, port, user, database }: ConnectionOptions): string =>
  `postgresql://${user}@/${database}?host=${encodeURIComponent(host)}&port=${port}`;

/** Creates the node's database in a new cluster, and checks that the server accepts connections. */
export async function ensureDatabase(connection: ConnectionOptions): Promise<void> {
  const client = new Client({ ...connection, database: 'postgres', ssl: false });
  client.on('error', () => undefined); // The in-flight query rejects with the same error.
  await client.connect();
  try {
    const result = await client.query('SELECT 1 FROM pg_database WHERE datname = $1', [connection.database]);
    if (result.rowCount === 0) await client.query(`CREATE DATABASE ${client.escapeIdentifier(connection.database)}`);
  } finally {
    await client.end();
  }
}
