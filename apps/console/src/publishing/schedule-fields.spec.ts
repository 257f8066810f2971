import { incomplete, toField } from '../ui/local-time';
import { validateTimes, noTimes, toRequest } from './schedule-fields';

describe('the schedule of a change request', () => {
  const now = Date.parse('2026-01-31T12:00');

  it("uses the entered times in the user's time zone", () => {
    const times = { publishAt: '2026-02-01T09:00', until: '2026-07-01T09:30' };
    const { publishAt, until } = toRequest(times);
    expect([publishAt, until].map(toField)).toEqual([times.publishAt, times.until]);
    expect(toRequest(noTimes)).toEqual({ publishAt: null, until: null, timeZone: null });
  });

  it('must be in the future and in order', () => {
    const validate = (publishAt: string, until: string) => validateTimes({ publishAt, until }, undefined, now);
    expect(validate('2026-01-31T11:59', '')).toContain('future');
    expect(validate('2026-02-02T09:00', '2026-02-01T09:00')).toContain('after the publish time');
    expect(validate('', '2026-01-31T11:00')).toContain('after the publish time');
    expect(validate('2026-02-01T09:00', '2026-02-02T09:00')).toBeUndefined();
  });

  it('rejects incomplete or invalid times', () => {
    for (const until of [incomplete, '0020-02-02T09:00', '2026-02-30T09:00'])
      expect(validateTimes({ publishAt: '2026-02-01T09:00', until }, undefined, now)).toBe(
        'Correct or clear “Expires at”',
      );
  });
});
