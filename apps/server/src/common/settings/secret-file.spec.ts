import { chmodSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readOrCreateSecret } from './secret-file';
import { InvalidSettingError } from './setting';

describe('readOrCreateSecret', () => {
  const directory = mkdtempSync(join(tmpdir(), 'secret-file-'));
  const path = join(directory, 'secret');
  afterAll(() => rmSync(directory, { recursive: true }));
  beforeEach(() => rmSync(path, { force: true }));

  const modeOf = (): number => statSync(path).mode & 0o777;

  it('creates the file once, readable only by its owner', () => {
    expect(readOrCreateSecret(path, 4, () => 'first')).toBe('first');
    expect(readOrCreateSecret(path, 4, () => 'second')).toBe('first');
    expect(modeOf()).toBe(0o600);
  });

  it.each(['', '\n', '   \n\n', 'x'.repeat(31)])(
    'rejects an empty or truncated file by name and leaves it unchanged: %j',
    (text) => {
      writeFileSync(path, text, { mode: 0o600 });
      const readSecret = () => readOrCreateSecret(path, 32, () => 'n'.repeat(32));
      expect(readSecret).toThrow(InvalidSettingError);
      expect(readSecret).toThrow(path);
      expect(readSecret).toThrow('at least 32 characters');
      expect(readFileSync(path, 'utf8')).toBe(text);
    },
  );

  it.each([0o644, 0o640, 0o604])('changes mode %o to 600', (mode) => {
    writeFileSync(path, 'kept');
    chmodSync(path, mode);
    expect(readOrCreateSecret(path, 4, () => 'new')).toBe('kept');
    expect(modeOf()).toBe(0o600);
  });
});
