import { parseRetryAfter } from './retries.rules';

const [second, minute, hour] = [1_000, 60_000, 3_600_000];

describe('parseRetryAfter', () => {
  it.each([
    ['60', minute],
    [' 5 ', 5 * second],
    ['0', second],
    ['999999999', 24 * hour],
    ['Tue, 01 Dec 2026 12:05:00 GMT', 5 * minute],
    ['Tuesday, 01-Dec-26 12:05:00 GMT', 5 * minute],
    ['Tue Dec  1 12:05:00 2026', 5 * minute],
    ['Tue, 01 Dec 2020 12:00:00 GMT', second],
    ['Tue, 01 Dec 2099 12:00:00 GMT', 24 * hour],
    ['soon', undefined],
    ['-5', undefined],
    ['1.5', undefined],
    ['', undefined],
  ])('parses %j as %s ms', (retryAfter, pause) => {
    const headers = { 'retry-after': retryAfter, date: 'Tue, 01 Dec 2026 12:00:00 GMT' };
    for (const statusCode of [429, 503]) expect(parseRetryAfter({ statusCode, headers }, 0)).toBe(pause);
    for (const statusCode of [200, 301, 500]) expect(parseRetryAfter({ statusCode, headers }, 0)).toBeUndefined();
  });

  it('measures from the local clock if the response has no Date header', () => {
    const now = Date.UTC(2026, 11, 1, 12);
    const headers = { 'retry-after': 'Tue, 01 Dec 2026 12:10:00 GMT' };
    expect(parseRetryAfter({ statusCode: 429, headers }, now)).toBe(10 * minute);
  });
});
