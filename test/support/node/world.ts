import { mkdtempSync, rmSync } from 'node:fs';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { NestExpressApplication } from '@nestjs/platform-express';
import { parseSettings } from '../../../apps/server/src/common/settings/settings';
import type { AppOptions } from '../../../apps/server/src/node/app/app.module';
import { ConsensusNode } from '../../../apps/server/src/storage/consensus/consensus-node';
import { ApiKeyUsageRecorder } from '../../../apps/server/src/delivery/read/api-key-usage-recorder';
import { createApp } from '../../../apps/server/src/node/app/create-app';
import { secretsKeys } from '../content/secret-services';
import { migratedTemplate } from '../postgres/migrated-template';
import { createTestDatabase } from '../postgres/postgres';
import { fastDirectory } from '../postgres/postgres-directory';
import { adminEmail, adminPassword, logIn, RemoteWorld, type Session } from './remote-world';

export type { Method, Session, TestProject, TestSchema } from './remote-world';
export { adminEmail, adminPassword, portSchema, unique } from './remote-world';

/** Longer than any suite takes, even on a busy machine. */
export const accessTokenMs = 2 * 60 * 60_000;

export interface WorldOptions {
  /** Overrides the log's disk or its queue limits. */
  readonly log?: AppOptions['log'];
  /** Maps the database URL to the one that the node connects to, such as a proxy that the test can close. */
  readonly mapDatabaseUrl?: (databaseUrl: string) => Promise<string>;
}

/** The whole application on a real PostgreSQL database and a real log, with fixture factories. */
export class World extends RemoteWorld {
  private constructor(
    readonly app: NestExpressApplication,
    url: string,
    admin: Session,
    readonly databaseUrl: string,
    readonly fatal: readonly Error[],
    private readonly dispose: () => Promise<void>,
  ) {
    super(url, admin);
  }

  static async create(
    variables: Readonly<Record<string, string>> = {},
    { log, mapDatabaseUrl }: WorldOptions = {},
  ): Promise<World> {
    const database = await createTestDatabase(await migratedTemplate());
    const directory = mkdtempSync(join(fastDirectory(), 'config-guardian-'));
    const settings = parseSettings({
      DATA_DIR: directory,
      DATABASE_URL: (await mapDatabaseUrl?.(database.url)) ?? database.url,
      ADMIN_EMAIL: adminEmail,
      ADMIN_PASSWORD: adminPassword,
      LOG_LEVEL: process.env['TEST_LOG_LEVEL'] ?? 'silent',
      ACCESS_TOKEN_TTL: `${accessTokenMs / 1000}s`,
      // Tests move log time by weeks, and an access token ends with its session.
      REFRESH_TOKEN_TTL: '365d',
      // On a busy machine, a request can exceed the default of ten seconds.
      REQUEST_TIMEOUT: '1m',
      SECRETS_KEYS: secretsKeys,
      ...variables,
    });
    const fatal: Error[] = [];
    const app = await createApp({ settings, onFatal: (error) => fatal.push(error), log });
    const close = async (): Promise<void> => {
      await app.close();
      await database.drop();
      rmSync(directory, { recursive: true, force: true });
    };
    try {
      // Match `startNode`. With Node's default of five seconds, a request could race with its connection being closed.
      (app.getHttpServer() as Server).keepAliveTimeout = settings.keepAliveMs;
      await app.listen(0, '127.0.0.1');
      await app.get(ConsensusNode).started;
      // Many tests compare log indexes, which this timer would advance at any moment. Those that need it call `store`.
      app.get(ApiKeyUsageRecorder).onModuleDestroy();
    } catch (error) {
      await close();
      throw error;
    }
    const url = `http://127.0.0.1:${((app.getHttpServer() as Server).address() as AddressInfo).port}`;
    const admin = await logIn(url, settings.adminEmail, settings.adminPassword ?? adminPassword);
    return new World(app, url, admin, database.url, fatal, close);
  }

  close(): Promise<void> {
    return this.dispose();
  }
}

export const aWorld = (variables?: Readonly<Record<string, string>>, options?: WorldOptions): Promise<World> =>
  World.create(variables, options);
