import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chosenBinaries } from './chosen-binaries';

describe('POSTGRES_DIR', () => {
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'chosen-'));
    mkdirSync(join(folder, 'bin'));
    writeFileSync(join(folder, 'bin', 'initdb'), '');
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  const postgres = (script: string): void =>
    writeFileSync(join(folder, 'bin', 'postgres'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });

  it('is accepted if it has the supported major version', async () => {
    postgres('echo "postgres (PostgreSQL) 18.6 (Debian 18.6-1)"');
    expect(await chosenBinaries(folder)).toBe(folder);
  });

  it.each([
    ['has no server', undefined, /\/bin\/postgres does not exist\. Expected a PostgreSQL 18/],
    [
      'has a different major version',
      'echo "postgres (PostgreSQL) 17.9"',
      /is postgres \(PostgreSQL\) 17\.9\. Expected/,
    ],
    ['does not run', 'echo "no libpq" >&2; exit 127', /failed to run: no libpq\. Expected/],
  ])('is rejected with an explanation if it %s', async (_what, script, words) => {
    if (script !== undefined) postgres(script);
    await expect(chosenBinaries(folder)).rejects.toThrow(words);
  });
});
