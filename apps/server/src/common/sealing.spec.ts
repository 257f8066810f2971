import { Sealing } from './sealing';

const aKey = (kid: string) => ({ kid, secret: `${kid} secret of at least 32 characters` });
const [old, next] = [aKey('old'), aKey('next')];

describe('StringCipher', () => {
  it('decrypts with an old key after rotation', () => {
    const sealed = new Sealing([old]).seal('a token Ω', 'test');
    expect(sealed).not.toContain('token');
    expect(new Sealing([next, old]).open(sealed, 'test')).toBe('a token Ω');
    expect(new Sealing([next, old]).seal('x', 'test')).toMatch(/^next~/);
  });

  it('decrypts when two keys have the same ID', () => {
    const sealed = new Sealing([old]).seal('a token', 'test');
    expect(new Sealing([{ ...next, kid: 'old' }, old]).open(sealed, 'test')).toBe('a token');
  });

  it('fails to decrypt with the wrong key, the wrong purpose or modified data', () => {
    const sealing = new Sealing([old]);
    const sealed = sealing.seal('a token', 'test');
    expect(new Sealing([next]).open(sealed, 'test')).toBeUndefined();
    expect(sealing.open(sealed, 'another')).toBeUndefined();
    const at = sealed.length - 6;
    const other = sealed[at] === 'A' ? 'B' : 'A';
    for (const wrong of [`${sealed.slice(0, at)}${other}${sealed.slice(at + 1)}`, 'old~', 'old', '', 'old~AAAA'])
      expect(sealing.open(wrong, 'test')).toBeUndefined();
  });
});
