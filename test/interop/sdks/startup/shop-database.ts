import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Client } from 'pg';
import { startEmbeddedPostgres } from '../../../../apps/server/src/storage/database/embedded-postgres/embedded-postgres';
import { django, installFrameworks } from './shop-apps';

export interface ShopDatabase {
  /** The directory of its socket. */
  readonly host: string;
  readonly password: string;
  stop(): Promise<void>;
}

/** Starts a PostgreSQL whose user `shop` needs a password, and creates Django's tables. */
export async function startShopDatabase(parent: string): Promise<ShopDatabase> {
  const directory = join(parent, 'database');
  mkdirSync(directory, { mode: 0o711 });
  const server = await startEmbeddedPostgres({
    dataDirectory: join(directory, 'postgres'),
    settings: { fsync: 'off' },
    log: () => undefined,
  });
  const password = 'the right password';
  const admin = new Client({ connectionString: server.connectionUrl });
  try {
    await admin.connect();
    await admin.query(`CREATE USER shop PASSWORD ${admin.escapeLiteral(password)}`);
    await admin.query('CREATE DATABASE shop OWNER shop');
    const { rows } = await admin.query<{ hba_file: string }>('SHOW hba_file');
    for (const { hba_file: path } of rows)
      writeFileSync(path, `local all shop scram-sha-256\n${readFileSync(path, 'utf8')}`);
    await admin.query('SELECT pg_reload_conf()');
    await admin.end();

    await promisify(execFile)(join(await installFrameworks(), 'venv/bin/python'), ['manage.py', 'migrate'], {
      cwd: await django.write('agent', parent),
      env: { GREETING: '', ALLOWED_HOSTS: '', DB_CLIENT: 'postgresql', DB_HOST: admin.host, DB_PASSWORD: password },
    });
  } catch (error) {
    await server.stop();
    throw error;
  }
  return { host: admin.host, password, stop: () => server.stop() };
}
