import { toUpperBound, toLowerBound, expandCommandFilter } from './audit-filter.rules';

describe('expandCommandFilter', () => {
  const commands = [
    { type: 'config.update', version: 1 },
    { type: 'config.update', version: 2 },
    { type: 'config.update-all', version: 1 },
  ];

  it('returns a versioned name unchanged, even if this build does not know it', () => {
    expect(expandCommandFilter('config.update@2', commands)).toEqual(['config.update@2']);
    expect(expandCommandFilter('config.move@7', commands)).toEqual(['config.move@7']);
  });

  it('expands a type to all its versions, without matching partial names', () => {
    expect(expandCommandFilter('config.update', commands)).toEqual(['config.update@1', 'config.update@2']);
    expect(expandCommandFilter('config.up', commands)).toEqual([]);
  });

  it('expands a prefix such as "config" to all its types', () => {
    expect(expandCommandFilter('config', commands)).toEqual([
      'config.update@1',
      'config.update@2',
      'config.update-all@1',
    ]);
    expect(expandCommandFilter('conf', commands)).toEqual([]);
  });
});

describe('time range bounds', () => {
  it('round inward to whole milliseconds', () => {
    const time = { epochMs: 1_000, nanoseconds: 1 };
    expect(toLowerBound(time)).toBe('1970-01-01T00:00:01.001Z');
    expect(toUpperBound(time)).toBe('1970-01-01T00:00:01.000Z');
    expect(toLowerBound({ epochMs: 1_000, nanoseconds: 0 })).toBe('1970-01-01T00:00:01.000Z');
  });

  it('are clamped to the range that PostgreSQL can parse', () => {
    expect(toLowerBound({ epochMs: Date.parse('0000-01-01T00:00:00Z'), nanoseconds: 0 })).toBe(
      '1969-12-31T23:59:59.999Z',
    );
    expect(toUpperBound({ epochMs: 253_402_300_800_000, nanoseconds: 0 })).toBe('9999-12-31T23:59:59.999Z');
  });
});
