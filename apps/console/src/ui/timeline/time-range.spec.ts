import { latestDayOf, parseClockTime, toTimeBounds } from './time-range';

const local = (time: string) => new Date(`2026-01-31T${time}`).toISOString();

describe('a time range', () => {
  it.each([
    [{ from: '2026-01-31T22:30', to: '2026-01-31T22:30' }, '22:30', '22:30'],
    [{ from: '2026-01-31', to: '2026-01-31' }, '00:00', '23:59'],
    [{ around: local('14:05') }, '13:35', '14:35'],
    [{ around: local('14:05'), within: '5' }, '14:00', '14:10'],
  ])('%j covers the minutes from %s to %s', (search, first, last) => {
    expect(toTimeBounds(search)).toEqual({ since: local(first), until: local(`${last}:59.999`) });
  });

  it('counts a preset back from now', () => {
    expect(toTimeBounds({ last: 'hour' }, Date.parse(local('14:05')))).toEqual({ since: local('13:05') });
  });

  it('ignores invalid input', () => {
    expect(toTimeBounds({ last: 'constructor', from: '2026-02-30', to: 'last night' })).toEqual({});
  });
});

describe('a clock time', () => {
  it('is accepted only when it is complete', () => {
    expect(['9:05', '14.05', '1405'].map(parseClockTime)).toEqual(['09:05', '14:05', '14:05']);
    expect(['140', '14:0', '24:00', 'noon'].filter(parseClockTime)).toEqual([]);
  });

  it('means its latest occurrence', () => {
    const now = Date.parse(local('00:10'));
    expect([latestDayOf('00:10', now), latestDayOf('23:50', now)]).toEqual(['2026-01-31', '2026-01-30']);
  });
});
