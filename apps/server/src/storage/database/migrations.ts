import { readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const folder = join(__dirname, '../../../../../migrations');
const load = createRequire(__filename);

/** The classes exported by the files in `migrations/`, ordered by file name, which starts with a timestamp. */
export const migrations: readonly (new () => object)[] = readdirSync(folder)
  .filter((name) => /^\d+-.*\.[jt]s$/.test(name))
  .sort()
  .flatMap((name) => Object.values(load(join(folder, name)) as Readonly<Record<string, new () => object>>));
