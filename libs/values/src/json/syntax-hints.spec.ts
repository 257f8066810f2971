import { canonicalText } from './canonical-text';
import { MalformedJson } from './json-scanner';
import { parseJson } from './parse-json';

const errorFor = (text: string): string | undefined => {
  try {
    parseJson(text, { maxDepth: 100 });
  } catch (error) {
    if (error instanceof MalformedJson) return error.message;
    throw error;
  }
  return undefined;
};

/** Text that users paste as config content, and the error they get. */
const pasted: readonly (readonly [content: string, expectedMessage: string])[] = [
  ['"C:\\Users"', '\\U is not a valid JSON escape: write a backslash as \\\\, at line 1, column 15 (offset 14).'],
  ['"\\d+"', '\\d is not a valid JSON escape: write a backslash as \\\\'],
  ['"\\x41"', '\\x is not a valid JSON escape'],
  ['"\\u12"', 'The escape \\u needs four hexadecimal digits'],
  ['"a\tb"', 'A tab in a string must be written as \\t, at line 1, column 14 (offset 13).'],
  ['"a\nb"', 'A line break in a string must be written as \\n, or the closing quote is missing'],
  ['"a\u0001b"', 'The control character U+0001 in a string must be written as \\u0001'],
  ['"a', 'The string that begins here has no closing quote, at line 1, column 12 (offset 11).'],
  ['{\n  // the port\n  "port": 1\n}', 'Comments are not JSON: remove them, at line 2, column 3'],
  ['{"port": 1 /* the port */}', 'Comments are not JSON'],
  ['{"port": 1 # the port\n}', 'Comments are not JSON'],
  ['{"port": 1,\n}', 'Trailing comma before }: remove it, at line 2, column 1'],
  ['[1, 2, ]', 'Trailing comma before ]: remove it'],
  ['port: 8080\nhost: x', 'This looks like YAML; in JSON it is {"name": "value"}'],
  ['---\nport: 8080', 'This looks like YAML, not JSON'],
  ['- one\n- two', 'This looks like a list in YAML'],
  ['port=8080', 'This looks like a properties or TOML file; in JSON it is {"name": "value"}'],
  ['[server]\nport = 8080', 'Strings need double quotes, at'],
  ['```json\n{}\n```', 'A Markdown fence (```) is not JSON'],
  ['NaN', 'NaN is not a JSON number: use null or a string'],
  ['-Infinity', '-Infinity is not a JSON number'],
  ['[True, None]', 'True must be written as true in JSON'],
  ['undefined', 'undefined must be written as null in JSON'],
  ["{'port': 1}", 'Single quotes are not JSON: strings and names need double quotes'],
  ['{“port”: 1}', 'The typographic quote “ is not JSON: use "'],
  ['{port: 1}', 'Field names need double quotes, at'],
  ['{"level": debug}', 'Strings need double quotes, at'],
  ['{"url": https://example.com}', 'Strings need double quotes, at'],
  ['{"a": 1 "b": 2}', 'A comma is missing before the next value'],
  ['"{""port"": 80}"', 'Quotes are doubled here, as in a spreadsheet export'],
  ['{""port"": 80}', 'Quotes are doubled here'],
  ['["a""b"]', 'or a comma is missing between two strings'],
  ['"{\r\n  ""port"": 80\r\n}"', 'Quotes are doubled here, as in a spreadsheet export, at line 1, column 12'],
  ['config\r\n"{""port"": 80}"', 'This looks like CSV from a spreadsheet: send the JSON of one cell'],
  ['gmail.com,"{""port"": 80}"', 'This looks like CSV from a spreadsheet'],
  ['host;port\r\na;80\r\n', 'This looks like CSV; in JSON it is [{"name": "value"}]'],
  ['host\tport\na\t80\n', 'This looks like CSV'],
  ['sep=;\r\nhost;port\r\n', 'This looks like CSV'],
  ['{"a": debug, "b": 1}\n', 'Strings need double quotes, at'],
  ['{"a": 1}\n{"a": 2}', 'A comma is missing before the next value'],
  ['{&quot;port&quot;: 80}', '&quot; is an HTML-escaped quote: use "'],
  ['{\\"port\\": 80}', 'must not be escaped: use " without a backslash'],
  ['{"port": 80, ...}', '... is not JSON: replace it with the omitted content'],
  ['{\0"\0a\0"\0:\0', 'Found U+0000, so the text is probably UTF-16 or UTF-32: save it as UTF-8'],
  ['{}\u001a', 'Found the control character U+001A between values: remove it'],
  ['', 'A value is missing after the colon'],
  ['{"a": "${PORT}", "b": ${PORT}}', '${ starts a template placeholder that was not substituted'],
  ['{{ .Values.port }}', '{{ starts a template placeholder that was not substituted'],
  ['<config port="1"/>', 'This looks like XML or HTML, not JSON'],
  ['{\n<<<<<<< HEAD\n"a": 1\n=======\n', 'This is a merge conflict marker: resolve the conflict, at line 2'],
  ['{"a": 1\n=======\n', 'This is a merge conflict marker'],
  ['{"timeout": 30s}', 'a string such as "30s", "1.2.3" or "2026-12-31" needs double quotes, at line 1, column 26'],
  ['{"share": 50%}', 'needs double quotes'],
  ['{"version": 1.2.3}', 'Unexpected text after a number'],
  ['{"address": 10.0.0.1:80}', 'Unexpected text after a number'],
  ['{"day": 2026-12-31}', 'Unexpected text after a number'],
  ['{"share": 0,5}', 'JSON numbers use a decimal point: 0.5, not 0,5'],
  ['−5', 'The dash − is not a minus sign in JSON: use -'],
  ['007', 'JSON numbers cannot have leading zeros'],
  ['0x1F', 'JSON has decimal numbers only'],
  ['1_000', 'JSON numbers cannot contain underscores'],
  ['+1', 'JSON numbers cannot start with a plus sign'],
  ['.5', 'JSON numbers must start with a digit: 0.5, not .5'],
  ['5.', 'JSON numbers cannot end with a decimal point'],
  ['{\u00a0"a": 1}', 'Found the special space U+00A0 between values'],
  ['{"a": ', 'The text seems to be truncated: it ends where a value is expected'],
];

describe('hints for text that is not JSON', () => {
  it.each(pasted)('%j: %s', (content, expected) => {
    const isTruncated = expected.includes('truncated') || expected.includes('begins here');
    expect(errorFor(`{"content":${content}${isTruncated ? '' : '}'}`)).toContain(expected);
  });

  it('ignores byte-order marks between values, and keeps one inside a string', () => {
    expect(parseJson('{"content":\ufeff{"a":"\ufeff\\""}}', { maxDepth: 9 })).toEqual({ content: { a: '\ufeff"' } });
    expect(errorFor('\ufeff{"content":nul}')).toContain('Strings need double quotes');
    expect(errorFor('[1\ufeff2]')).toBe("Expected ',' or ']' but found \"2\", at line 1, column 4 (offset 3).");
    const long = JSON.stringify(['x'.repeat(9 * 1024 ** 2)]);
    expect(canonicalText(parseJson(`\ufeff${long}`, { maxDepth: 9 }))).toBe(long);
  });

  it.each([
    ['{} {}', 'Found a second value after the first'],
    ['{"a": 1};', 'A semicolon at the end is not JSON'],
  ])('%j: %s', (text, expected) => expect(errorFor(text)).toContain(expected));
});
