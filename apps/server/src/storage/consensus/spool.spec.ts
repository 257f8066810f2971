import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDirectory } from '../../../../../test/support/postgres/postgres-directory';
import type { ConsensusNode } from './consensus-node';
import { Spool } from './spool';

describe('Spool', () => {
  const parent = temporaryDirectory();
  const dataDir = join(parent.path, 'data');
  const started = new Promise<never>(() => undefined);

  afterAll(() => parent.remove());

  it('is emptied once, retrying after a failure, and keeps files written afterwards', async () => {
    const spool = new Spool({ dataDir }, { started } as unknown as ConsensusNode);
    writeFileSync(dataDir, 'where a directory should be');
    await expect(spool.directory()).rejects.toMatchObject({ code: 'ENOTDIR' });
    rmSync(dataDir);
    mkdirSync(join(dataDir, 'spool'), { recursive: true });
    const leftover = join(dataDir, 'spool', 'left');
    writeFileSync(leftover, '');
    const path = await spool.directory();
    expect(existsSync(leftover)).toBe(false);
    writeFileSync(join(path, 'backup'), '');
    expect(await spool.directory()).toBe(path);
    expect(existsSync(join(path, 'backup'))).toBe(true);
  });
});
