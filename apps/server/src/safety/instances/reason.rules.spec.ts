import { createShortTextCheck, quotesSecret, toBoundedText } from './reason.rules';

describe("an instance's reason", () => {
  const secret = 'p@ss "word"\nsecond line';

  it.each([
    ['as it is', `bad ${secret}!`],
    ['as JSON', `bad ${JSON.stringify(secret).slice(1, -1)}!`],
    ['in a URL', `bad ${encodeURIComponent(secret)}!`],
    ['in XML', 'bad p@ss &quot;word&quot;&#10;second line!'],
    ['in Base64', `bad ${Buffer.from(secret).toString('base64')}!`],
  ])('is found to quote a secret %s', (_form, reason) => {
    expect(quotesSecret(reason, [secret])).toBe(true);
  });

  it('is found to quote a secret without its final newline, unless that is all of it', () => {
    expect(quotesSecret('token', ['token\n'])).toBe(true);
    expect(quotesSecret('token', ['\n'])).toBe(false);
  });

  it.each(['huntea hunter', 'a second line!'])('does not confirm a guess at a part of a secret in "%s"', (reason) => {
    expect(quotesSecret(reason, ['hunter2', secret])).toBe(false);
  });

  it('gets the same result from the check for short texts', () => {
    const secrets = [secret, 'hunter2', 'token\n', '\n', 'x'.repeat(64), 'y'.repeat(65)];
    const quoting = ['hunter2', 'a hunter2', 'token!', encodeURIComponent(secret), 'x'.repeat(64)];
    const harmless = ['', 'hunter', 'second line', 'y'.repeat(64)];
    expect([...quoting, ...harmless].filter(createShortTextCheck(secrets, 64))).toEqual(quoting);
    expect([...quoting, ...harmless].filter((text) => quotesSecret(text, secrets))).toEqual(quoting);
  });

  it('is bounded plain text', () => {
    expect(toBoundedText('a\0\u001b[2J\u202eb\n')).toBe('a [2J b');
    expect(toBoundedText('😀'.repeat(1_000))).toMatch(/^(😀){249} …$/u);
  });
});
