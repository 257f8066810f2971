import { hashProgramToken, isProgramToken, mintProgramToken } from './program-token';

describe('an API token', () => {
  it('has a recognizable format and is unique', () => {
    const [one, other] = [mintProgramToken(), mintProgramToken()];
    expect([one, other].every(isProgramToken)).toBe(true);
    expect(hashProgramToken(one)).toMatch(/^[0-9a-f]{64}$/);
    expect(hashProgramToken(one)).not.toBe(hashProgramToken(other));
  });

  it.each(['', 'cgt_', 'cfg_'.padEnd(47, 'x'), `${mintProgramToken()}x`, `${mintProgramToken()}\n`])(
    'does not match %j',
    (text) => expect(isProgramToken(text)).toBe(false),
  );
});
