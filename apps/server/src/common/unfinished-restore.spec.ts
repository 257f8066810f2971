import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beginRestore, removeRestoreMarker, requireNoUnfinishedRestore } from './unfinished-restore';

describe('a restore that creates a node', () => {
  let dataDir: string;
  beforeEach(() => (dataDir = mkdtempSync(join(tmpdir(), 'unfinished-restore-'))));
  afterEach(() => rmSync(dataDir, { recursive: true }));

  it('blocks startup if it was interrupted, and leaves no marker once it has finished', () => {
    requireNoUnfinishedRestore(dataDir);
    beginRestore(dataDir, '/backups/of today.gz');
    mkdirSync(join(dataDir, 'log'));
    writeFileSync(join(dataDir, 'log', 'lock'), '');
    expect(() => requireNoUnfinishedRestore(dataDir)).toThrow('config-guardian restore /backups/of today.gz\n');
    removeRestoreMarker(dataDir);
    requireNoUnfinishedRestore(dataDir);
    expect(readdirSync(dataDir)).toEqual(['log']);
  });

  it.each(['log', 'log.next'])('leaves the completeness check to the database once %s exists', (name) => {
    beginRestore(dataDir, 'backup.gz');
    mkdirSync(join(dataDir, name));
    writeFileSync(join(dataDir, name, '0000000000000001.wal'), '');
    requireNoUnfinishedRestore(dataDir);
  });
});
