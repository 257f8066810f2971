import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { EmbeddedPostgresError, messageOf } from './embedded-postgres.error';
import { binariesIn } from './postgres-binaries';
import { majorVersion } from './postgres-cluster';

const expectationHint =
  `Expected a PostgreSQL ${majorVersion} installation with bin/postgres and bin/initdb, such as ` +
  `/usr/lib/postgresql/${majorVersion}.`;

/**
 * Checks that `POSTGRES_DIR` holds a working PostgreSQL of the supported major version, and returns its absolute path.
 */
export async function resolveCustomBinaries(path: string): Promise<string> {
  const directory = resolve(path);
  const { postgres, initdb } = binariesIn(directory);
  const missing = [postgres, initdb].find((program) => !existsSync(program));
  if (missing !== undefined)
    throw new EmbeddedPostgresError('missing-binaries', `POSTGRES_DIR: ${missing} does not exist. ${expectationHint}`);
  const { stdout } = await promisify(execFile)(postgres, ['--version']).catch((error: unknown) => {
    throw new EmbeddedPostgresError(
      'cannot-execute',
      `POSTGRES_DIR: ${postgres} failed to run: ${messageOf(error)}. ${expectationHint}`,
      error,
    );
  });
  if (/\(PostgreSQL\) (\d+)/.exec(stdout)?.[1] !== majorVersion)
    throw new EmbeddedPostgresError(
      'missing-binaries',
      `POSTGRES_DIR: ${postgres} is ${stdout.trim()}. ${expectationHint}`,
    );
  return directory;
}
