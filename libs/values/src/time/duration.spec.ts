import { parseDuration } from './duration';

it.each([
  ['500ms', 500],
  ['0s', 0],
  ['15m', 900_000],
  ['168h', 604_800_000],
  ['2 h', 7_200_000],
  ['30d', 2_592_000_000],
  ['1w', 604_800_000],
])('parses %s', (text, expectedMs) => {
  expect(parseDuration(text)).toBe(expectedMs);
});

it.each(['', '60', '-5s', '1.5h', '1M', '1h30m', '1y', '999999999999w'])('rejects %j', (text) => {
  expect(parseDuration(text)).toBeUndefined();
});
