import 'reflect-metadata';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { aCertificateAuthority } from '../../../libs/raft-node/test/test-certificates';
import { describeUnless } from '../../support/runner/skip-reasons';
import { PgBouncer, withoutPgBouncer } from '../../support/postgres/pgbouncer';
import { createTestDatabase, type TestDatabase } from '../../support/postgres/postgres';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';
import { createDataSource } from '../../../apps/server/src/storage/database/data-source';
import { openDatabase } from '../../../apps/server/src/storage/database/open-database';

describeUnless(withoutPgBouncer, 'a database with a certificate from a private CA', () => {
  const directory = temporaryDirectory();
  const certificateAuthority = aCertificateAuthority('database');
  const ca = (): string => join(directory.path, 'ca.crt');
  let database: TestDatabase;
  let server: PgBouncer;

  beforeAll(async () => {
    writeFileSync(ca(), certificateAuthority.ca);
    database = await createTestDatabase();
    server = await PgBouncer.inFrontOf(database.url, 'session', { tls: certificateAuthority.issue('127.0.0.1') });
  });
  afterAll(async () => {
    await server.close();
    await database.drop();
    directory.remove();
  });

  /** Returns the connection error, or undefined on success. */
  async function connectionError(query: string, url = server.url, waitMs = 5_000): Promise<string | undefined> {
    const limits = { poolMax: 2, connectTimeoutMs: 10_000, statementTimeoutMs: 10_000 };
    const dataSource = createDataSource({ url: `${url}?${query}`, ...limits }, []);
    try {
      await openDatabase(dataSource, { waitMs });
      await dataSource.destroy();
      return undefined;
    } catch (error) {
      return (error as Error).message;
    }
  }

  it.each(['require', 'verify-ca', 'verify-full'])('is verified with sslmode=%s, without a warning', async (mode) => {
    const warned = jest.spyOn(process, 'emitWarning');
    expect(await connectionError(`sslmode=${mode}`)).toMatch(/is not trusted: .*sslrootcert=FILE/);
    expect(await connectionError(`sslmode=${mode}&sslrootcert=${encodeURIComponent(ca())}`)).toBeUndefined();
    const wrongHostUrl = server.url.replace('127.0.0.1', 'localhost');
    expect(await connectionError(`sslmode=${mode}&sslrootcert=${ca()}`, wrongHostUrl)).toMatch(
      /is not trusted: .*localhost.*uselibpqcompat=true/,
    );
    expect(warned).not.toHaveBeenCalled();
    warned.mockRestore();
  });

  it('is verified as in libpq with uselibpqcompat=true', async () => {
    expect(await connectionError('sslmode=require&uselibpqcompat=true')).toBeUndefined();
    const wrongHostUrl = server.url.replace('127.0.0.1', 'localhost');
    expect(
      await connectionError(`sslmode=require&uselibpqcompat=true&sslrootcert=${ca()}`, wrongHostUrl),
    ).toBeUndefined();
    expect(
      await connectionError(`sslmode=verify-ca&uselibpqcompat=true&sslrootcert=${ca()}`, wrongHostUrl),
    ).toBeUndefined();
    expect(await connectionError('sslmode=verify-full&uselibpqcompat=true')).toMatch(/is not trusted/);
  });

  it('fails immediately if the CA file is missing', async () => {
    const query = 'sslmode=require&sslrootcert=/nowhere/ca.crt';
    expect(await connectionError(query, server.url, 3_600_000)).toMatch(/no such file.*\/nowhere\/ca.crt/);
  });
});
