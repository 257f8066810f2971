import { describeOuterWhitespace } from './outer-whitespace';

it.each([
  ['word ', 'ends with a space'],
  ['\tword\r\n', 'begins with a tab and ends with a line break'],
  ['word\u00a0', 'ends with the invisible character U+00A0'],
  ['\u200bword', 'begins with the invisible character U+200B'],
  ['BEGIN\nEND \n', 'ends with a space'],
  ['word\n\n', 'ends with a line break'],
])('warns about the whitespace around %j', (value, expected) => {
  expect(describeOuterWhitespace(value)).toContain(`The value ${expected},`);
});

it.each(['', 'two words', 'BEGIN\nEND\n', 'BEGIN\r\nEND\r\n'])('has no warning for %j', (value) => {
  expect(describeOuterWhitespace(value)).toBeUndefined();
});
