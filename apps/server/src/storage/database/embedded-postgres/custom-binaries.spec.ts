import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { resolveCustomBinaries } from './custom-binaries';

describe('POSTGRES_DIR', () => {
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'chosen-'));
    mkdirSync(join(folder, 'bin'));
    writeFileSync(join(folder, 'bin', 'initdb'), '');
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  const writeFakePostgres = (script: string): void =>
    writeFileSync(join(folder, 'bin', 'postgres'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });

  it('is accepted if it has the supported major version', async () => {
    writeFakePostgres('echo "postgres (PostgreSQL) 18.6 (Debian 18.6-1)"');
    expect(await resolveCustomBinaries(folder)).toBe(folder);
  });

  it.each([
    ['has no server', undefined, /\/bin\/postgres does not exist\. Expected a PostgreSQL 18/],
    [
      'has a different major version',
      'echo "postgres (PostgreSQL) 17.9"',
      /is postgres \(PostgreSQL\) 17\.9\. Expected/,
    ],
    ['does not run', 'echo "no libpq" >&2; exit 127', /failed to run: no libpq\. Expected/],
  ])('is rejected with an explanation if it %s', async (_what, script, message) => {
    if (script !== undefined) writeFakePostgres(script);
    await expect(resolveCustomBinaries(folder)).rejects.toThrow(message);
  });
});
