import { type OffsetAt, offsetsOfZone } from '@config-guardian/values';
import { endPresets, formatElapsed, startPresets } from './schedule-presets';

describe('schedule presets in Berlin', () => {
  const berlin = offsetsOfZone('Europe/Berlin') as OffsetAt;

  it.each([
    ['Tomorrow 9:00', '2027-03-27T23:30+01:00', '2027-03-28T09:00+02:00'],
    ['Tomorrow 9:00', '2027-10-31T00:30+02:00', '2027-11-01T09:00+01:00'],
    ['Monday 9:00', '2027-03-22T08:00+01:00', '2027-03-29T09:00+02:00'],
    ['Monday 9:00', '2027-03-28T12:00+02:00', '2027-03-29T09:00+02:00'],
    ['In 1 hour', '2027-03-28T01:30+01:00', '2027-03-28T03:30+02:00'],
    ['1 hour', '2027-10-31T02:30+02:00', '2027-10-31T02:30+01:00'],
    ['1 day', '2027-03-27T02:30+01:00', '2027-03-28T03:30+02:00'],
    ['1 week', '2027-10-30T09:00+02:00', '2027-11-06T09:00+01:00'],
  ] as const)('"%s" from %s is %s', (name, from, expected) => {
    expect({ ...startPresets, ...endPresets }[name](Date.parse(from), berlin)).toBe(Date.parse(expected));
  });

  it('reports the real length of a day on which the clocks change', () => {
    const starts = ['2027-03-27T09:00Z', '2027-10-30T09:00Z'].map(Date.parse);
    const lengths = starts.map((start) => formatElapsed(endPresets['1 day'](start, berlin) - start));
    expect(lengths).toEqual(['23 hours', '1 day 1 hour']);
  });
});
