import * as fc from 'fast-check';
import { load, YAML11_SCHEMA } from 'js-yaml';
import { parse } from 'yaml';
import { cases } from '../../../../test/support/runner/cases';
import { jsonTexts } from '../../../../test/support/common/json-texts';
import { jsonText } from '../json/json-text';
import type { JsonValue } from '../json/json-value';
import { parseStored } from '../json/parse-json';
import { readYaml } from './read-yaml';
import { yamlText } from './write-yaml';
import { YamlSyntaxError } from './yaml-syntax-error';

const read = (text: string): string => jsonText(readYaml(text).value);
const errorFor = (text: string): readonly [string, number] => {
  try {
    readYaml(text);
  } catch (error) {
    if (error instanceof YamlSyntaxError) return [error.message, error.line];
    throw error;
  }
  throw new Error(`accepted: ${text}`);
};

/** Strings that some YAML parsers read as another value unless they are quoted. */
const ambiguousStrings = [
  'no',
  'Yes',
  'on',
  'OFF',
  'y',
  'n',
  'true',
  'False',
  'null',
  'Null',
  '~',
  '',
  ' ',
  '  lead',
  'trail ',
  '\ttab',

  '1_000',
  '012',
  '0o17',
  '0x1F',
  '0b1',
  '1:30',
  '1:30:00.5',
  '+1',
  '.5',
  '5.',
  '1e3',
  '1.0',
  '.inf',
  '-.Inf',
  '.NaN',
  '2001-01-01',
  '2001-01-01T00:00:00Z',
  '<<',
  '=',
  '---',
  '...',
  '- x',
  '? x',
  ': x',
  'a: b',
  'a #b',
  '#c',
  '%x',

  '@x',
  '`x',
  '*x',
  '&x',
  '!x',
  '|',
  '>',
  '[x',
  '{x',
  "it's",
  '"x"',
  'a\nb',
  'a\nb\n',
  '\na',
  'a\n\n',
  '\n',
  ' \n x',

  'a\r\nb',
  'a\rb',
  '\u2028',
  '\u0085',
  '\ufeffx',
  '\u0000',
  '\u007f',
  '😀',
  'x'.repeat(2000),
  '\\n',
  'a\\',
  'a \nb',
  'a\n\tb',
  '“x”',
  '‘x’',
  '„x“',
  '«x»',
  '“',
];

describe('YAML', () => {
  it('reads single letters such as y and N as strings', () => {
    expect(read('axes: [x, y]\nanswer: N')).toBe('{"axes":["x","y"],"answer":"N"}');
  });

  it.each(ambiguousStrings)('round-trips the string %j as a value and as a key', (text) => {
    const value = { value: text, list: [text, { [text]: text }], [text]: 1, last: text };
    for (const each of [value, text, [text]]) {
      const written = yamlText(each);
      expect(readYaml(written).value).toEqual(each);
      // Other parsers must read the same string, including YAML 1.1 parsers.
      expect(load(written, { schema: YAML11_SCHEMA })).toEqual(each);
      for (const version of ['1.1', '1.2'] as const) expect(parse(written, { version })).toEqual(each);
    }
  });

  it('round-trips every JSON text exactly', async () => {
    await fc.assert(
      fc.property(jsonTexts, ({ canonical }) => {
        expect(read(yamlText({ value: parseStored(canonical) } as JsonValue))).toBe(`{"value":${canonical}}`);
      }),
      { numRuns: cases(100) },
    );
  });

  it('writes numbers so that every parser reads them as numbers', () => {
    const numbers = parseStored('[1,1.50,1.5e+10,1e-9,1E5,1.5e3]');
    expect(yamlText(numbers)).toBe('- 1\n- 1.50\n- 1.5e+10\n- !!float 1e-9\n- !!float 1E5\n- !!float 1.5e3\n');
  });

  it('reads common YAML: constants, numbers, dates, comments, anchors and merges', () => {
    const text = `base: &base {port: 80, host: x} # all of them
a: {<<: *base, port: 81}
b: *base
quoted: ["“x”", “x” and y, “x” and “y”, «x y», ‘x’]
c: [~, Null, TRUE, 1.50, -0, 1.0e+400, 12:30, 2024-01-31, 1.2.3, 10.0.0.1, 0bee412, 0x, 10 €]
d:
8080: !!str 5
on: "yes"
e: >-
  folded
  text
`;
    expect(JSON.parse(read(text.replace('1.0e+400, ', '')))).toEqual({
      base: { port: 80, host: 'x' },
      a: { port: 81, host: 'x' },
      b: { port: 80, host: 'x' },
      d: null,
      c: [null, null, true, 1.5, -0, '12:30', '2024-01-31', '1.2.3', '10.0.0.1', '0bee412', '0x', '10 €'],
      quoted: ['“x”', '“x” and y', '“x” and “y”', '«x y»', '‘x’'],
      8080: '5',
      on: 'yes',
      e: 'folded text',
    });
    expect(read(text)).toContain('[null,null,true,1.50,-0,1.0e+400,"12:30"');
  });

  it.each([
    ['a: [1,\t2]', '{"a":[1,2]}'],
    ['a:\t{b: 1,\tc: "d\te"}\nf: 1', '{"a":{"b":1,"c":"d\\te"},"f":1}'],
    ['a: {\n  b: [\n1 # one\n]\n}\nc: 1', '{"a":{"b":[1]},"c":1}'],
    [
      'a:\n  b: "x\n  y"\n  c: it\'s [\n  d: |\n    [ "\n  e: 1',
      '{"a":{"b":"x y","c":"it\'s [","d":"[ \\"\\n","e":1}}',
    ],
    ["a: [it's,\n{'b': 1}, c:d,\n]\n", '{"a":["it\'s",{"b":1},"c:d"]}'],
  ])('reads the flow collections and quoted scalars in %j, regardless of indentation', (text, expected) => {
    expect(read(text)).toBe(expected);
  });

  it.each([
    ['a: 1\nb: no\n', 'no is false in some YAML parsers and a string in others: write false, or "no"', 2],
    ['a: [x, On]', 'On is true in some YAML parsers and a string in others: write true, or "On"', 1],
    ['a:\n  b: [1_000]\n', expect.stringMatching(/^1_000 is a number in some YAML parsers .* or "1_000"$/), 2],
    ['a: 012\n', expect.stringContaining('012 is a number'), 1],
    ['a: 0b11\n', expect.stringContaining('0b11 is a number'), 1],
    ['a: .nan\n', expect.stringContaining('.nan is a number'), 1],
    ['a: 1\ntag: 72044e0', expect.stringContaining('write 72044.0e+0, or "72044e0"'), 2],
    ['a: 1e-9', expect.stringContaining('write 1.0e-9, or "1e-9"'), 1],
    ['a: 1\nname: “Café”\n', expect.stringContaining('Typographic quotes'), 2],
    ['a: 1\n“name”: 2\n', expect.stringContaining('Typographic quotes'), 2],
    ['a: 1\na: 2\n', 'Duplicate key in this mapping', 2],
    ['a: !secret x\n', expect.stringContaining('!secret'), 1],
    ['a: !!int 1.5\n', expect.stringContaining('!!int'), 1],
    ['a: 1\n\tb: 2\n', expect.stringContaining('tab'), 2],
    ['? [a]\n: 1\n', 'A key must be a scalar', 1],
    ['a: &a [*a]\n', 'An alias cannot be inside its own anchor', 1],
    ['a: 1\nb: *c\n', 'The anchor &c is not defined above', 2],
    ['a: {\n}, b: 1\n', expect.any(String), 2],
    ['a: {}\nb: }\n', expect.stringContaining('A value cannot start with }'), 2],
    ['a: {}\n}: 1\n', expect.stringContaining('A value cannot start with }'), 2],
    ['a: 1\n---\nb: 1\n', expect.stringContaining('Another document'), 2],
    ['a: "b\n  \u2028c"\n', expect.stringContaining('write "\\u2028" in double quotes'), 2],
    ['a: {<<: {b: 1}, <<: {b: 2}}', expect.stringContaining('which of two << keys applies to "b"'), 1],
    ['# nothing\n', expect.stringContaining('write null'), 1],
  ])('explains the error in %j', (text, message, line) => expect(errorFor(text)).toEqual([message, line]));

  it.each([
    ['host:\u00a0live', 'U+00A0', 1],
    ['a: 1\nhost:\u00a0live\nb: 1', 'U+00A0', 2],
    ['- a\n- host:\u3000live', 'U+3000', 2],
    ['a: 1\n\u00a0b: 2', 'U+00A0', 2],
    ['a: live\u2003', 'U+2003', 1],
    ['a: live\u00a0# ours', 'U+00A0', 1],
    ['a\u200b: live', 'U+200B', 1],
    ['a: li\u200bve', 'U+200B', 1],
    ['a b\u00a0c: live', 'U+00A0', 1],
  ])('rejects the special space in %j', (text, code, line) => {
    expect(errorFor(text)).toEqual([expect.stringContaining(`Found the special space ${code}`), line]);
  });

  it('keeps an intended special space', () => {
    const value = { price: '10\u00a0€', 'a\u00a0b': '\u3000x', half: 'a:\u200b' };
    expect(readYaml('{price: 10\u00a0€, "a\u00a0b": "\u3000x", half: "a:\u200b"}').value).toEqual(value);
    expect(readYaml(yamlText(value)).value).toEqual(value);
  });

  it('accepts any number of aliases as long as the expanded value is within the limits', () => {
    const tens = (depth: number) =>
      Array.from({ length: depth }, (_, n) => `a${n + 1}: &a${n + 1} [${`*a${n},`.repeat(10)}]\n`).join('');
    expect(Object.keys(readYaml(`a0: &a0 [x]\n${tens(4)}`).value as object)).toHaveLength(5);
    expect(errorFor(`a0: &a0 [x]\n${tens(9)}`)).toEqual([expect.stringContaining('16777216 characters'), 8]);
    const deeper = Array.from({ length: 2000 }, (_, n) => `a${n + 1}: &a${n + 1} [*a${n}]\n`).join('');
    expect(errorFor(`a0: &a0 [x]\n${deeper}`)).toEqual([expect.stringContaining('nested too deeply'), 1000]);
  });

  it('resolves anchors from earlier texts', () => {
    const { anchors } = readYaml('one: &x {port: 1}\ntwo: &y {z: 1}\n');
    expect(readYaml('<<: [*x, *y]\n', anchors).value).toEqual({ port: 1, z: 1 });
    expect(() => readYaml('a: *x\n', new Map([['x', undefined]]))).toThrow('too large to keep &x');
  });
});
