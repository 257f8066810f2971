import { alignTrailingCommas } from './trailing-commas';

const print = (value: unknown): string => JSON.stringify(value, undefined, 2);

/** Returns the lines of one document that the other lacks, after both have been aligned. */
function linesOnlyIn(value: unknown, other: unknown): readonly string[] {
  const [text, otherText] = [print(value), print(other)];
  const otherLines = alignTrailingCommas(otherText, otherText, text).split('\n');
  const lines = alignTrailingCommas(text, text, otherText).split('\n');
  return lines.filter((line) => !otherLines.includes(line)).map((line) => line.trim());
}

it.each([
  ['a field', { a: 1 }, { a: 1, b: 2 }, '"b": 2'],
  ['a field after an object', { a: { x: 1 } }, { a: { x: 1 }, b: 2 }, '"b": 2'],
  ['a nested item', { a: [1], z: 0 }, { a: [1, 2], z: 0 }, '2'],
])('leaves only the new line different if %s is added at the end', (_name, shorter, longer, line) => {
  expect([linesOnlyIn(shorter, longer), linesOnlyIn(longer, shorter)]).toEqual([[], [line]]);
});

it('adds the comma to the masked text, and not within a line', () => {
  expect(alignTrailingCommas('{\n"a": "***"\n}', '{\n"a": "hunter2"\n}', '{"a": 1, "b": 2}')).toBe('{\n"a": "***",\n}');
  expect(alignTrailingCommas('{"a": 1}\n', '{"a": 1}\n', '{"a": 1, "b": 2}')).toBe('{"a": 1}\n');
});
