import { minuteOf, momentOf } from './audit-search';

describe('the span of time of the audit trail', () => {
  it('goes from the beginning of one minute to the end of another, where one looks from', () => {
    const at = (time: string) => new Date(time).toISOString();
    expect(momentOf('2026-01-31T22:30', 'from')).toBe(at('2026-01-31T22:30:00.000'));
    expect(momentOf('2026-01-31T22:30', 'to')).toBe(at('2026-01-31T22:30:59.999'));
  });

  it('takes a day as a whole, and what is no time as none', () => {
    expect([minuteOf('2026-01-31', 'from'), minuteOf('2026-01-31', 'to')]).toEqual([
      '2026-01-31T00:00',
      '2026-01-31T23:59',
    ]);
    expect([momentOf(undefined, 'from'), momentOf('last night', 'to')]).toEqual([undefined, undefined]);
    expect(momentOf('2026-02-30', 'from')).toBeUndefined();
  });
});
