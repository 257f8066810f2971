import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import {
  binariesIn,
  debianFolder,
} from '../../../apps/server/src/storage/database/embedded-postgres/postgres-binaries';
import { majorVersion } from '../../../apps/server/src/storage/database/embedded-postgres/postgres-cluster';
import type { SkipReason } from '../runner/skip-reasons';

/** The first version with `pg_backup_start`, which `PairServer` uses. */
const minVersion = 15;

/** The newest system PostgreSQL that is older than the embedded one. */
export function olderPostgres(): { readonly version: string; readonly directory: string } | undefined {
  const versions = existsSync(debianFolder) ? readdirSync(debianFolder) : [];
  return versions
    .filter((version) => Number(version) >= minVersion && Number(version) < Number(majorVersion))
    .map((version) => ({ version, directory: join(debianFolder, version) }))
    .filter(({ directory }) => {
      const { postgres, initdb } = binariesIn(directory);
      return existsSync(postgres) && existsSync(initdb);
    })
    .sort((one, other) => Number(one.version) - Number(other.version))
    .at(-1);
}

export const withoutOlderPostgres: SkipReason =
  olderPostgres() === undefined ? 'no system PostgreSQL older than the embedded one is installed' : undefined;
