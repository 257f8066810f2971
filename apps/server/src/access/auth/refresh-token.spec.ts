import { mintRefreshToken, parseRefreshToken } from './refresh-token';

describe('a refresh token', () => {
  it('parses to the same value that was minted', () => {
    const token = mintRefreshToken();
    expect(parseRefreshToken(token.text)).toEqual(token);
    expect(token.familyId).toMatch(/^[0-9a-f]{64}$/);
    expect(token.tokenHash).toMatch(/^[0-9a-f]{64}$/);
  });

  it('keeps its family but gets a new secret on rotation', () => {
    const first = mintRefreshToken();
    const second = mintRefreshToken(first.family);
    expect(second.familyId).toBe(first.familyId);
    expect(second.tokenHash).not.toBe(first.tokenHash);
  });

  it('exposes neither half in the hashes written to the log', () => {
    const { text, familyId, tokenHash } = mintRefreshToken();
    for (const half of text.split('.')) expect(`${familyId} ${tokenHash}`).not.toContain(half);
  });

  it.each([
    '',
    'x',
    'a.b',
    `${'a'.repeat(22)}.${'b'.repeat(42)}`,
    `${'a'.repeat(22)}.${'b'.repeat(43)}\n`,
    'a'.repeat(200),
  ])('does not match %j', (text) => expect(parseRefreshToken(text)).toBeUndefined());
});
