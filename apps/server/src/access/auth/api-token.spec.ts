import { hashApiToken, isApiToken, mintApiToken } from './api-token';

describe('an API token', () => {
  it('has a recognizable format and is unique', () => {
    const [first, second] = [mintApiToken(), mintApiToken()];
    expect([first, second].every(isApiToken)).toBe(true);
    expect(hashApiToken(first)).toMatch(/^[0-9a-f]{64}$/);
    expect(hashApiToken(first)).not.toBe(hashApiToken(second));
  });

  it.each(['', 'cgt_', 'cfg_'.padEnd(47, 'x'), `${mintApiToken()}x`, `${mintApiToken()}\n`])(
    'does not match %j',
    (text) => expect(isApiToken(text)).toBe(false),
  );
});
