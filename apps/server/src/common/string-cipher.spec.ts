import { StringCipher } from './string-cipher';

const createKey = (kid: string) => ({ kid, secret: `${kid} secret of at least 32 characters` });
const [old, next] = [createKey('old'), createKey('next')];

describe('StringCipher', () => {
  it('decrypts with an old key after rotation', () => {
    const encrypted = new StringCipher([old]).encrypt('a token Ω', 'test');
    expect(encrypted).not.toContain('token');
    expect(new StringCipher([next, old]).decrypt(encrypted, 'test')).toBe('a token Ω');
    expect(new StringCipher([next, old]).encrypt('x', 'test')).toMatch(/^next~/);
  });

  it('decrypts when two keys have the same ID', () => {
    const encrypted = new StringCipher([old]).encrypt('a token', 'test');
    expect(new StringCipher([{ ...next, kid: 'old' }, old]).decrypt(encrypted, 'test')).toBe('a token');
  });

  it('fails to decrypt with the wrong key, the wrong purpose or modified data', () => {
    const cipher = new StringCipher([old]);
    const encrypted = cipher.encrypt('a token', 'test');
    expect(new StringCipher([next]).decrypt(encrypted, 'test')).toBeUndefined();
    expect(cipher.decrypt(encrypted, 'another')).toBeUndefined();
    const index = encrypted.length - 6;
    const other = encrypted[index] === 'A' ? 'B' : 'A';
    for (const corrupted of [
      `${encrypted.slice(0, index)}${other}${encrypted.slice(index + 1)}`,
      'old~',
      'old',
      '',
      'old~AAAA',
    ])
      expect(cipher.decrypt(corrupted, 'test')).toBeUndefined();
  });
});
