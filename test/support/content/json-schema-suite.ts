import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SkipReason } from '../runner/skip-reasons';

/** Where Debian's package installs the official test suite, which is not part of this repository. */
const debianFolder = '/usr/share/perl5/auto/share/dist/Test-JSON-Schema-Acceptance';

/** The folder that contains the suite's `tests` and `remotes`. */
export const suiteFolder = process.env['JSON_SCHEMA_TEST_SUITE'] ?? debianFolder;

export const withoutSuite: SkipReason = existsSync(join(suiteFolder, 'tests'))
  ? undefined
  : `the suite is not in ${suiteFolder}: install it (apt-get install --no-install-recommends ` +
    'libtest-json-schema-acceptance-perl) or set JSON_SCHEMA_TEST_SUITE to a checkout of JSON-Schema-Test-Suite';

/** The contents of all JSON files in a folder of the suite, by relative path. */
export function suiteFiles(folder: string): ReadonlyMap<string, string> {
  const root = join(suiteFolder, folder);
  const paths = readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.json'))
    .sort();
  return new Map(paths.map((path) => [path, readFileSync(join(root, path), 'utf8')]));
}
