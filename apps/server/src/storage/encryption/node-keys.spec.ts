import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { kidOf } from '../../common/string-cipher';
import { parseSettings } from '../../common/settings/settings';
import { Keyring } from './keyring';
import { generatedKeyPath, generateMissingKey, type KeySettings } from './node-keys';

const configured = `a:${'k'.repeat(32)}`;
let dataDir: string;
beforeEach(() => void (dataDir = mkdtempSync(join(tmpdir(), 'node-keys-'))));
afterEach(() => rmSync(dataDir, { recursive: true }));

const settings = (variables: Record<string, string> = {}): KeySettings =>
  parseSettings({ DATA_DIR: dataDir, ...variables });

function encryptWithGeneratedKey(): string {
  generateMissingKey(settings());
  return new Keyring(settings()).encrypt('value', 'test');
}

describe('the generated key', () => {
  it('is created once and is readable only by its owner', () => {
    expect(generateMissingKey(settings())).toBe(generatedKeyPath(dataDir));
    expect(statSync(generatedKeyPath(dataDir)).mode & 0o777).toBe(0o600);
    expect(generateMissingKey(settings())).toBeUndefined();
  });

  it('is not created if SECRETS_KEYS is set or the node is part of a cluster', () => {
    const others = [
      settings({ SECRETS_KEYS: configured }),
      settings({ CLUSTER_SECRET: 'a cluster secret of the test' }),
      { ...settings(), consensus: 'database' as const },
    ];
    expect(others.map(generateMissingKey)).toEqual([undefined, undefined, undefined]);
  });

  it('still decrypts after SECRETS_KEYS is set, which becomes the rotation target', () => {
    const ciphertext = encryptWithGeneratedKey();
    const keyring = new Keyring(settings({ SECRETS_KEYS: configured }));
    expect(keyring.decrypt(ciphertext, 'test')).toBe('value');
    expect([keyring.rotationTarget, kidOf(keyring.encrypt('value', 'test'))]).toEqual(['a', 'a']);
  });

  it('works as SECRETS_KEYS_FILE, on this node and on another', () => {
    const ciphertext = encryptWithGeneratedKey();
    const copy = { SECRETS_KEYS_FILE: generatedKeyPath(dataDir) };
    expect(new Keyring(settings(copy)).keyIds).toHaveLength(1);
    const elsewhere = settings({ ...copy, DATA_DIR: join(dataDir, 'other') });
    expect(new Keyring(elsewhere).decrypt(ciphertext, 'test')).toBe('value');
  });

  it.each([0, 30])('fails startup, and is not regenerated, if its file was truncated to %i characters', (length) => {
    encryptWithGeneratedKey();
    const path = generatedKeyPath(dataDir);
    writeFileSync(path, readFileSync(path, 'utf8').slice(0, length));
    expect(() => generateMissingKey(settings())).toThrow('restore the file from your backup');
  });
});
