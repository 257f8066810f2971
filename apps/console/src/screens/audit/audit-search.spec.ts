import { normalizeToMinute, toTimeBound } from './audit-search';

describe('the time range of the audit log', () => {
  it('runs from the start of one minute to the end of another, in local time', () => {
    const at = (time: string) => new Date(time).toISOString();
    expect(toTimeBound('2026-01-31T22:30', 'from')).toBe(at('2026-01-31T22:30:00.000'));
    expect(toTimeBound('2026-01-31T22:30', 'to')).toBe(at('2026-01-31T22:30:59.999'));
  });

  it('expands a date to the whole day, and ignores invalid input', () => {
    expect([normalizeToMinute('2026-01-31', 'from'), normalizeToMinute('2026-01-31', 'to')]).toEqual([
      '2026-01-31T00:00',
      '2026-01-31T23:59',
    ]);
    expect([toTimeBound(undefined, 'from'), toTimeBound('last night', 'to')]).toEqual([undefined, undefined]);
    expect(toTimeBound('2026-02-30', 'from')).toBeUndefined();
  });
});
