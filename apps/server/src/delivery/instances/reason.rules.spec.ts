import { sanitizeReason } from './reason.rules';

describe("an instance's reason", () => {
  const secret = 'p@ss "word"\nsecond line';

  it.each([
    ['as it is', `bad ${secret}!`],
    ['as JSON', `bad ${JSON.stringify(secret).slice(1, -1)}!`],
    ['in a URL', `bad ${encodeURIComponent(secret)}!`],
    ['in XML', 'bad p@ss &quot;word&quot;&#10;second line!'],
    ['in Base64', `bad ${Buffer.from(secret).toString('base64')}!`],
  ])('does not quote a secret %s', (_form, reason) => {
    expect(sanitizeReason(reason, [secret])).toBe('bad ***!');
  });

  it('does not show overlapping secrets, or one without its final newline', () => {
    expect(sanitizeReason('abcdefgh!', ['abcde', 'defgh'])).toBe('***!');
    expect(sanitizeReason('token', ['token\n', '\n'])).toBe('***');
  });

  it.each(['huntea hunter', 'a second line!'])('does not confirm a guess at a part of a secret in "%s"', (reason) => {
    expect(sanitizeReason(reason, ['hunter2', secret])).toBe(reason);
  });

  it('is bounded plain text', () => {
    expect(sanitizeReason('a\0\u001b[2J\u202eb\n', [])).toBe('a [2J b');
    expect(sanitizeReason('😀'.repeat(1_000), [])).toMatch(/^(😀){249} …$/u);
  });
});
