import { formatCheck } from './formats';

describe('the idn-hostname and idn-email formats', () => {
  const isHostname = formatCheck('idn-hostname')!;
  const isEmail = formatCheck('idn-email')!;
  let consoleLog: jest.SpyInstance;

  beforeEach(() => (consoleLog = jest.spyOn(console, 'log').mockImplementation(() => undefined)));
  afterEach(() => consoleLog.mockRestore());

  it.each(['a@[127.0.0.1]', 'dörte@bücher.example'])('accept %s', (address) => expect(isEmail(address)).toBe(true));

  it.each(['email', 'idn-email'])('%s rejects an address literal with an unregistered tag', (format) => {
    expect(formatCheck(format)!('a@[tag:b]')).toBe(false);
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
