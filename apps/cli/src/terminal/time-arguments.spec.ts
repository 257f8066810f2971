import { formatTime, parseFutureTime, parsePastTime, parseRangeEnd } from './time-arguments';

/** The name of a function, followed by its arguments. */
type Call = readonly (string | undefined)[];

const now = new Date('2026-03-27T14:30:20Z');

function runCall([name, text = '', extra]: Call): string {
  if (name === 'format') return formatTime(text, extra);
  if (name === 'end') return parseRangeEnd(text, { option: '--until', now }).toISOString();
  if (name === 'past') return parsePastTime(text, { option: '--as-of', now }).toISOString();
  return parseFutureTime(text, { option: '--at', now, start: extra ? new Date(extra) : now }).toISOString();
}

/** Runs the calls with this `TZ`, on Friday 2026-03-27. Any warnings precede the result of their call. */
function inZone(TZ: string, calls: readonly Call[]): readonly string[] {
  jest.replaceProperty(process, 'env', { ...process.env, TZ });
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  return calls.map((call) => {
    write.mockClear();
    try {
      const result = runCall(call);
      return write.mock.calls.map(([text]) => String(text)).join('') + result;
    } catch (error) {
      return (error as Error).message;
    }
  });
}

const inBerlin = (calls: readonly Call[]): readonly string[] => inZone('Europe/Berlin', calls);

afterEach(() => jest.restoreAllMocks());

it('includes the whole day or minute at the end of a range', () => {
  const cases = {
    today: '2026-03-27T22:59:59.999Z',
    // This day has 25 hours.
    '2025-10-26': '2025-10-26T22:59:59.999Z',
    'yesterday 18:00': '2026-03-26T17:00:59.999Z',
    '2026-03-01T18:00:30+01:00': '2026-03-01T17:00:30.000Z',
    '2h': '2026-03-27T12:30:20.000Z',
  };
  expect(inBerlin(Object.keys(cases).map((text) => ['end', text]))).toEqual(Object.values(cases));
});

it('parses absolute and relative times in the local time zone', () => {
  const cases = {
    '2026-12-24T18:00': '2026-12-24T17:00:00.000Z',
    '2026-12-24 18:00': '2026-12-24T17:00:00.000Z',
    '2026-12-24T18:00Z': '2026-12-24T18:00:00.000Z',
    '2026-12-24T18:00:30+05:30': '2026-12-24T12:30:30.000Z',
    'tomorrow 9:00': '2026-03-28T08:00:00.000Z',
    'Tomorrow at 09:00': '2026-03-28T08:00:00.000Z',
    '18:00': '2026-03-27T17:00:00.000Z',
    '+2h': '2026-03-27T16:30:20.000Z',
    '+90s': '2026-03-27T14:31:50.000Z',
    // Clocks go forward on March 29.
    '+3d': '2026-03-30T13:30:20.000Z',
    '+1w': '2026-04-03T13:30:20.000Z',
  };
  expect(inBerlin(Object.keys(cases).map((text) => ['future', text]))).toEqual(Object.values(cases));
});

it('rejects invalid times and shows valid examples', () => {
  const days = ['', 'soon', 'monday', 'mo 9:00', '2026-12-24', '2026-02-30T10:00', '2026-13-01T10:00'];
  for (const message of inBerlin([...days, '25:00', '9:60', '+2', '2h'].map((text) => ['future', text])))
    expect(message).toMatch(/^--at ".*" is not a valid time. Use one such as 2026-12-24T18:00, /);
});

it('rejects a time that is skipped when the clocks go forward', () => {
  const [, ...skipped] = inBerlin([
    ['future', '2026-03-29T01:59'],
    ...['02:00', '02:59'].map((time) => ['future', `2026-03-29 ${time}`]),
  ]);
  expect(skipped).toEqual(
    ['00', '59'].map(
      (minute) =>
        `--at "2026-03-29 02:${minute}" does not exist: the clocks go forward then. Did you mean Sun 2026-03-29 03:${minute} Europe/Berlin?`,
    ),
  );
});

it('rejects past times, and counts a duration from the start time', () => {
  const start = '2026-12-24T17:00:00Z';
  expect(
    inBerlin([
      ['future', '9:00'],
      ['future', '+2h', start],
      ['future', 'tomorrow 9:00', start],
    ]),
  ).toEqual([
    '--at 9:00 is Fri 2026-03-27 09:00 Europe/Berlin, which is in the past.',
    '2026-12-24T19:00:00.000Z',
    '--at tomorrow 9:00 is Sat 2026-03-28 09:00 Europe/Berlin, which is not after --at.',
  ]);
});

it('parses past times, including timestamps printed by other commands', () => {
  const cases = {
    '2h': '2026-03-27T12:30:20.000Z',
    '90s ago': '2026-03-27T14:28:50.000Z',
    '-1d': '2026-03-26T14:30:20.000Z',
    '3w': '2026-03-06T14:30:20.000Z',
    'yesterday 18:00': '2026-03-26T17:00:00.000Z',
    '9:00': '2026-03-27T08:00:00.000Z',
    yesterday: '2026-03-25T23:00:00.000Z',
    '2026-03-01': '2026-02-28T23:00:00.000Z',
    '2026-03-01T10:00:00.123Z': '2026-03-01T10:00:00.123Z',
  };
  expect(inBerlin(Object.keys(cases).map((text) => ['past', text]))).toEqual(Object.values(cases));
  expect(inBerlin(['soon', 'tomorrow 9:00'].map((text) => ['past', text]))).toEqual([
    '--as-of "soon" is not a valid time. Use one such as 2h (ago), "yesterday 18:00", monday or 2026-12-24T18:00.',
    '--as-of tomorrow 9:00 is Sat 2026-03-28 09:00 Europe/Berlin, which is in the future.',
  ]);
});

it("formats a time in the author's zone, followed by the local time", () => {
  const time = '2026-12-24T17:00:00Z';
  expect(
    inBerlin([
      ['format', time],
      ['format', time, 'Asia/Tokyo'],
    ]),
  ).toEqual(['Thu 2026-12-24 18:00 Europe/Berlin', 'Fri 2026-12-25 02:00 Asia/Tokyo (Thu 2026-12-24 18:00 here)']);
});

it('rejects an impossible date that has an offset', () => {
  const calls = [
    ['future', '2031-02-30T09:00Z'],
    ['future', '2031-04-31 09:00:00+02:00'],
    ['past', '2025-02-29T09:00Z'],
  ];
  expect(inBerlin(calls)).toEqual(calls.map(() => expect.stringContaining('is not a valid time') as string));
});

it('resolves a weekday to its next occurrence, or to its last one for a past time', () => {
  const cases = [
    ['future', 'monday 9:00', '2026-03-30T07:00:00.000Z'],
    ['future', 'Sat at 9:00', '2026-03-28T08:00:00.000Z'],
    ['future', 'friday 18:00', '2026-03-27T17:00:00.000Z'],
    ['future', 'friday 9:00', '2026-04-03T07:00:00.000Z'],
    ['past', 'monday', '2026-03-22T23:00:00.000Z'],
    ['past', 'friday 9:00', '2026-03-27T08:00:00.000Z'],
    ['past', 'friday 18:00', '2026-03-20T17:00:00.000Z'],
  ];
  expect(inBerlin(cases.map((testCase) => testCase.slice(0, 2)))).toEqual(cases.map(([, , expected]) => expected));
});

it('counts a time of day or a weekday in --until from --at', () => {
  const thursdayNine = '2026-12-24T08:00:00Z';
  expect(inBerlin(['17:00', '6:00', 'monday 9:00'].map((text) => ['future', text, thursdayNine]))).toEqual([
    '2026-12-24T16:00:00.000Z',
    '2026-12-25T05:00:00.000Z',
    '2026-12-28T08:00:00.000Z',
  ]);
});

it('names both occurrences of a time that the clocks repeat', () => {
  expect(
    inBerlin([
      ['future', '2026-10-25 2:30'],
      ['future', '2:15', '2026-10-25T00:30:00Z'],
      ['format', '2026-10-25T00:30:00Z'],
      ['format', '2026-10-25T01:30:00Z'],
    ]),
  ).toEqual([
    '--at "2026-10-25 2:30" occurs twice: the clocks go back then. Using the first, 2026-10-25T02:30+02:00. ' +
      'For the second, write 2026-10-25T02:30+01:00.\n2026-10-25T00:30:00.000Z',
    '2026-10-25T01:15:00.000Z',
    'Sun 2026-10-25 02:30 Europe/Berlin UTC+02:00',
    'Sun 2026-10-25 02:30 Europe/Berlin UTC+01:00',
  ]);
});

it.each(['Europe/Berlin', ':Europe/Berlin', 'europe/berlin'])('observes daylight saving time with TZ=%s', (TZ) => {
  const calls = [
    ['future', '2031-07-01 9:00'],
    ['future', '2031-01-01 9:00'],
    ['format', '2031-07-01T07:00Z'],
  ];
  expect(inZone(TZ, calls)).toEqual([
    '2031-07-01T07:00:00.000Z',
    '2031-01-01T08:00:00.000Z',
    'Tue 2031-07-01 09:00 Europe/Berlin',
  ]);
});

it.each(['Europe/Berln', '+03:00', ':/etc/localtime', 'CET-1CEST,M3.5.0,M10.5.0/3'])(
  'rejects local times with TZ=%s, and still accepts times that need no zone',
  (TZ) => {
    const calls = ['tomorrow 9:00', '+2d', '+2h', '2031-07-01T09:00Z'].map((text) => ['future', text]);
    const refusal = expect.stringContaining(`TZ=${TZ} is not a known time zone. Set TZ to a name`);
    expect(inZone(TZ, [...calls, ['format', '2031-07-01T09:00Z']])).toEqual([
      refusal,
      refusal,
      '2026-03-27T16:30:20.000Z',
      '2031-07-01T09:00:00.000Z',
      'Tue 2031-07-01 09:00 UTC',
    ]);
  },
);
