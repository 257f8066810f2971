import { parseWait } from './wait.rules';

describe('long polling parameters', () => {
  it('do not wait without waitIndex, and default to 30 s', () => {
    expect(parseWait({})).toBeUndefined();
    expect(parseWait({ waitIndex: '7' })).toEqual({ afterIndex: 7, waitMs: 30_000 });
    expect(parseWait({ waitIndex: '7', wait: '0s' })).toEqual({ afterIndex: 7, waitMs: 0 });
    expect(parseWait({ waitIndex: '7', wait: '5m' })).toEqual({ afterIndex: 7, waitMs: 300_000 });
  });

  it.each([{ wait: '1s' }, { waitIndex: '7', wait: '301s' }, { waitIndex: '7', wait: '9999999999999999s' }])(
    'are rejected for %j',
    (query) => expect(() => parseWait(query)).toThrow(expect.objectContaining({ code: 'validation-failed' })),
  );
});
