import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  type EmbeddedPostgres,
  startEmbeddedPostgres,
} from '../../../apps/server/src/storage/database/embedded-postgres/embedded-postgres';
import { serverUrlVariable } from './postgres';
import { fastDirectory, removeAbandoned } from './postgres-directory';

interface TestServer {
  readonly server: EmbeddedPostgres;
  readonly directory: string;
  referenceCount: number;
}

/** A global, because setup and teardown are loaded separately and run once for each project that lists them. */
const shared = globalThis as { configGuardianTestServer?: Promise<TestServer> };

const prefix = 'config-guardian-tests-';

/** No syncing, because these databases need not survive a machine crash. */
const settings = { fsync: 'off', full_page_writes: 'off', synchronous_commit: 'off', max_connections: '300' };

export async function useTestServer(): Promise<void> {
  shared.configGuardianTestServer ??= startTestServer();
  const running = await shared.configGuardianTestServer;
  running.referenceCount += 1;
  process.env[serverUrlVariable] = running.server.connectionUrl;
}

export async function releaseTestServer(): Promise<void> {
  const running = await shared.configGuardianTestServer;
  if (running === undefined || --running.referenceCount > 0) return;
  shared.configGuardianTestServer = undefined;
  await running.server.stop();
  await rm(running.directory, { recursive: true, force: true });
}

async function startTestServer(): Promise<TestServer> {
  const parent = fastDirectory();
  await removeAbandoned(parent, prefix);
  const directory = join(parent, `${prefix}${process.pid}`);
  await rm(directory, { recursive: true, force: true }); // left by an earlier process with this PID
  await mkdir(directory, { mode: 0o711 });
  const log = (level: string, message: string): void => {
    if (level !== 'info') console.error(message);
  };
  const server = await startEmbeddedPostgres({ dataDirectory: join(directory, 'postgres'), settings, log });
  return { server, directory, referenceCount: 0 };
}
