import { incompleteDateTime, toDateTimeField } from '../../ui/local-time';
import { validateTimes, emptyTimes, toScheduleFields } from './schedule-fields';

describe('the schedule of a change request', () => {
  const now = Date.parse('2026-01-31T12:00');

  it("uses the entered times in the user's time zone", () => {
    const times = { publishAt: '2026-02-01T09:00', until: '2026-07-01T09:30' };
    const { publishAt, until } = toScheduleFields(times);
    expect([publishAt, until].map(toDateTimeField)).toEqual([times.publishAt, times.until]);
    expect(toScheduleFields(emptyTimes)).toEqual({ publishAt: null, until: null, timeZone: null });
  });

  it('must be in the future and in order', () => {
    const validate = (publishAt: string, until: string) => validateTimes({ publishAt, until }, undefined, now);
    expect(validate('2026-01-31T11:59', '')).toContain('future');
    expect(validate('2026-02-02T09:00', '2026-02-01T09:00')).toContain('after the publish time');
    expect(validate('', '2026-01-31T11:00')).toContain('after the publish time');
    expect(validate('2026-02-01T09:00', '2026-02-02T09:00')).toBeUndefined();
  });

  it('rejects incomplete or invalid times', () => {
    for (const until of [incompleteDateTime, '0020-02-02T09:00', '2026-02-30T09:00'])
      expect(validateTimes({ publishAt: '2026-02-01T09:00', until }, undefined, now)).toBe(
        'Correct or clear “Expires at”',
      );
  });
});
