import { notAfter, notBefore, recordedNames } from './audit-filter.rules';

describe('recordedNames', () => {
  const commands = [
    { type: 'config.update', version: 1 },
    { type: 'config.update', version: 2 },
    { type: 'config.update-all', version: 1 },
  ];

  it('returns a versioned name unchanged, even if this build does not know it', () => {
    expect(recordedNames('config.update@2', commands)).toEqual(['config.update@2']);
    expect(recordedNames('config.move@7', commands)).toEqual(['config.move@7']);
  });

  it('expands a type to all its versions, without matching partial names', () => {
    expect(recordedNames('config.update', commands)).toEqual(['config.update@1', 'config.update@2']);
    expect(recordedNames('config.up', commands)).toEqual([]);
  });

  it('expands a prefix such as "config" to all its types', () => {
    expect(recordedNames('config', commands)).toEqual(['config.update@1', 'config.update@2', 'config.update-all@1']);
    expect(recordedNames('conf', commands)).toEqual([]);
  });
});

describe('time range bounds', () => {
  it('round inward to whole milliseconds', () => {
    const time = { epochMs: 1_000, nanoseconds: 1 };
    expect(notBefore(time)).toBe('1970-01-01T00:00:01.001Z');
    expect(notAfter(time)).toBe('1970-01-01T00:00:01.000Z');
    expect(notBefore({ epochMs: 1_000, nanoseconds: 0 })).toBe('1970-01-01T00:00:01.000Z');
  });

  it('are clamped to the range that PostgreSQL can parse', () => {
    expect(notBefore({ epochMs: Date.parse('0000-01-01T00:00:00Z'), nanoseconds: 0 })).toBe('1969-12-31T23:59:59.999Z');
    expect(notAfter({ epochMs: 253_402_300_800_000, nanoseconds: 0 })).toBe('9999-12-31T23:59:59.999Z');
  });
});
