import { isIdn, isIdnEmail } from '@hyperjump/json-schema-formats';
import fc from 'fast-check';
import { cases } from '../../../../../../test/support/runner/cases';
import { formatCheck } from './formats';

/** Valid and invalid fragments from which host names and email addresses are generated. */
const part = fc.constantFrom(
  'a',
  'xn--',
  'xn--zca',
  'xn--X',
  'bücher',
  'ß',
  '실례',
  '〮',
  '\u302e',
  'a·l',
  'l·l',
  '\u200d',
  'א',
  'é',
  '-',
  '.',
  '。',
  '．',
  '@',
  '"',
  ' ',
  '[',
  ']',
  '127.0.0.1',
  'IPv6:::1',
  'tag:a@b',
  '_',
  '1',
  '\ud800',
  '',
);
const text = fc.array(part, { maxLength: 8 }).map((parts) => parts.join(''));

describe('the idn-hostname and idn-email formats', () => {
  const isHostname = formatCheck('idn-hostname')!;
  const isEmail = formatCheck('idn-email')!;
  let consoleLog: jest.SpyInstance;

  beforeEach(() => (consoleLog = jest.spyOn(console, 'log').mockImplementation(() => undefined)));
  afterEach(() => consoleLog.mockRestore());

  it('agree with the underlying library', () => {
    let accepted = 0;
    fc.assert(
      fc.property(text, text, (local, name) => {
        expect([name, isHostname(name)]).toEqual([name, isIdn(name)]);
        const email = `${local}@${name}`;
        expect([email, isEmail(email)]).toEqual([email, isIdnEmail(email)]);
        if (isIdn(name) || isIdnEmail(email)) accepted += 1;
      }),
      { numRuns: cases(400) },
    );
    expect(accepted).toBeGreaterThan(cases(4));
    for (const address of ['a@[127.0.0.1]', 'a@[tag:a@b]', 'dörte@bücher.example']) expect(isEmail(address)).toBe(true);
  });

  it('do not log rejected values', () => {
    for (const invalid of ['〮a', 'xn--X', 'a@〮', 'a@xn--X', '', '@']) {
      expect([invalid, isHostname(invalid), isEmail(invalid), formatCheck('hostname')!(invalid)]).toEqual([
        invalid,
        false,
        false,
        false,
      ]);
    }
    expect(consoleLog).not.toHaveBeenCalled();
  });
});
