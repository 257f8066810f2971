/** The token that the scanner expected at the error position. */
export type Expected =
  | 'a value'
  | 'a string'
  | 'a number'
  | 'a member name in double quotes'
  | 'the end of the text'
  | (string & {});

interface Mistake {
  /** Matched at the error position. */
  readonly pattern: RegExp;
  /** Applies only if the scanner expected this token. Undefined means any. */
  readonly where?: Expected;
  readonly says: string | ((found: string) => string);
}

/** Common mistakes, most distinctive first. The messages never quote the text, which may be a secret. */
const mistakes: readonly Mistake[] = [
  { pattern: /\/\/|\/\*|#/y, says: 'Comments are not JSON: remove them' },
  { pattern: /```/y, says: 'A Markdown fence (```) is not JSON: send only the content between the fences' },
  { pattern: /\$\{|<%/y, says: (found) => `${found} starts a template placeholder that was not substituted` },
  { pattern: /<{7}|={7}|>{7}/y, says: 'This is a merge conflict marker: resolve the conflict' },
  { pattern: /</y, says: 'This looks like XML or HTML, not JSON' },
  { pattern: /&(?:quot|#34);/y, says: (found) => `${found} is an HTML-escaped quote: use "` },
  { pattern: /\\"/y, says: 'The quotes around a string must not be escaped: use " without a backslash' },
  { pattern: /\.{3}|…/y, says: (found) => `${found} is not JSON: replace it with the omitted content` },
  {
    pattern: /\p{Cc}/uy,
    says: (found) =>
      found === '\0'
        ? 'Found U+0000, so the text is probably UTF-16 or UTF-32: save it as UTF-8'
        : `Found the control character ${codeOf(found)} between values: remove it`,
  },
  {
    // A header row, or the cells that precede a cell with JSON.
    pattern: /[^\r\n"{}[\]:]{0,200}(?:[,;\t]|\r?\n)"[\s{[]+""/y,
    where: 'a value',
    says: 'This looks like CSV from a spreadsheet: send the JSON of one cell, without doubled quotes',
  },
  {
    pattern: /(?:sep=.|[^\s",;:{}[\]]+(?:[,;\t][^\s",;:{}[\]]+)+)\r?\n/y,
    where: 'a value',
    says: 'This looks like CSV; in JSON it is [{"name": "value"}]',
  },
  { pattern: /---/y, where: 'a value', says: 'This looks like YAML, not JSON' },
  { pattern: /- /y, where: 'a value', says: 'This looks like a list in YAML; in JSON it is ["one", "two"]' },
  {
    pattern: /[\p{L}_][\p{L}\p{N}_.-]*(?=[ \t]*=)/uy,
    says: 'This looks like a properties or TOML file; in JSON it is {"name": "value"}',
  },
  {
    pattern: /[\p{L}_][\p{L}\p{N}_.-]*(?=:(?:\s|$))/uy,
    where: 'a value',
    says: 'This looks like YAML; in JSON it is {"name": "value"}',
  },
  {
    pattern: /[\p{L}_$][\p{L}\p{N}_$-]*/uy,
    where: 'a member name in double quotes',
    says: 'Field names need double quotes',
  },
  {
    pattern: /-?(?:NaN|Infinity|\.inf)\b/y,
    says: (found) => `${found} is not a JSON number: use null or a string`,
  },
  { pattern: /True\b|False\b/y, says: (found) => `${found} must be written as ${found.toLowerCase()} in JSON` },
  { pattern: /None\b|nil\b|NULL\b|Null\b|undefined\b/y, says: (found) => `${found} must be written as null in JSON` },
  { pattern: /'/y, says: 'Single quotes are not JSON: strings and names need double quotes' },
  { pattern: /[“”„‟«»‘’]/y, says: (found) => `The typographic quote ${found} is not JSON: use "` },
  { pattern: /[−–—]/y, where: 'a value', says: (found) => `The dash ${found} is not a minus sign in JSON: use -` },
  { pattern: /`/y, says: 'Backticks are not JSON: strings need double quotes' },
  { pattern: /\+[\d.]/y, says: 'JSON numbers cannot start with a plus sign' },
  { pattern: /-?\.\d/y, says: 'JSON numbers must start with a digit: 0.5, not .5' },
  {
    pattern: /[^\S \t\r\n]|[\u200b\u2060]/uy,
    says: (found) => `Found the special space ${codeOf(found)} between values: use a regular space`,
  },
  {
    pattern: /[\p{L}_][\p{L}\p{N}_./-]*/uy,
    where: 'a value',
    says: 'Strings need double quotes',
  },
];

/** Mistakes that start right after a valid JSON number, as in `0x1f` or `1_000`. */
const afterNumber: readonly Mistake[] = [
  { pattern: /[xXoObB][\da-fA-F]+/y, says: 'JSON has decimal numbers only: no 0x, 0o or 0b' },
  { pattern: /_\d/y, says: 'JSON numbers cannot contain underscores' },
  { pattern: /\.(?!\d)/y, says: 'JSON numbers cannot end with a decimal point: 5.0 or 5, not 5.' },
  { pattern: /n\b/y, says: 'JSON numbers cannot have an n suffix' },
  {
    pattern: /[\p{L}%]|[.:/-]\d/uy,
    says: 'Unexpected text after a number: a string such as "30s", "1.2.3" or "2026-12-31" needs double quotes',
  },
];

/** Explains the syntax error at an offset, as a sentence without a full stop. Undefined if no hint applies. */
export function mistakeAt(text: string, at: number, expected: Expected): string | undefined {
  const char = text[at];
  if (char === undefined)
    return expected === 'the end of the text'
      ? undefined
      : `The text seems to be truncated: it ends where ${expected} is expected`;
  const before = text
    .slice(Math.max(0, at - 1000), at)
    .trimEnd()
    .at(-1);
  if ((char === '}' || char === ']') && before === ',') return `Trailing comma before ${char}: remove it`;
  if (before === ':' && '}],'.includes(char)) return 'A value is missing after the colon';
  if (isBehindDoubledQuote(text, at)) return `${doubledQuotes}, or a comma is missing between two strings`;
  if ('"{['.includes(char) && text[at - 1] !== undefined && expected.startsWith("','"))
    return 'A comma is missing before the next value';
  if (char === '{' && text[at - 1] === '{') return '{{ starts a template placeholder that was not substituted';
  const previous = text[at - 1] ?? '';
  if (expected === 'a member name in double quotes' && /\d,\d/.test(text.slice(Math.max(0, at - 2), at + 1)))
    return 'JSON numbers use a decimal point: 0.5, not 0,5';
  if (/\d/.test(previous)) {
    if (/\d/.test(char) && previous === '0')
      return 'JSON numbers cannot have leading zeros: use 7, or the string "007"';
    const found = firstOf(afterNumber, text, at, expected);
    if (found) return found;
  }
  if (expected === 'the end of the text' && /["{[\d]/.test(char))
    return 'Found a second value after the first: send one JSON value';
  if (expected === 'the end of the text' && char === ';') return 'A semicolon at the end is not JSON: remove it';
  return firstOf(mistakes, text, at, expected);
}

const doubledQuotes = 'Quotes are doubled here, as in a spreadsheet export';

/**
 * Whether the offset follows a doubled quote. Spreadsheets save `{"port": 80}` as `"{""port"": 80}"`, and some tools
 * then strip the outer quotes.
 */
function isBehindDoubledQuote(text: string, at: number): boolean {
  if (text[at - 1] !== '"') return false;
  return text[at] === '"' || (text[at - 2] === '"' && /[\p{L}\p{N}_]/u.test(text[at] ?? ''));
}

function firstOf(list: readonly Mistake[], text: string, at: number, expected: Expected): string | undefined {
  for (const { pattern, where, says } of list) {
    if (where !== undefined && where !== (expected === 'a number' ? 'a value' : expected)) continue;
    pattern.lastIndex = at;
    const found = pattern.exec(text)?.[0];
    if (found !== undefined) return typeof says === 'string' ? says : says(found);
  }
  return undefined;
}

const named: Readonly<Record<string, string>> = { '\t': 'A tab', '\n': 'A line break', '\r': 'A line break' };

/** Explains where and why the string at `start` is invalid, regardless of what follows it. */
export function mistakeInString(text: string, start: number): { readonly at: number; readonly says: string } {
  const cell = /"[\s{[]+""/y;
  cell.lastIndex = start;
  if (cell.test(text)) return { at: start, says: doubledQuotes };
  for (let at = start + 1; at < text.length; at++) {
    const char = text.charAt(at);
    if (char < ' ') {
      const escape = JSON.stringify(char).slice(1, -1);
      const maybe = char === '\n' || char === '\r' ? ', or the closing quote is missing' : '';
      return {
        at,
        says: `${named[char] ?? `The control character ${codeOf(char)}`} in a string must be written as ${escape}${maybe}`,
      };
    }
    if (char !== '\\') continue;
    const next = text.charAt(at + 1);
    if (next === 'u' && !/^[\da-fA-F]{4}$/.test(text.slice(at + 2, at + 6)))
      return { at, says: 'The escape \\u needs four hexadecimal digits; write a literal backslash as \\\\' };
    if (next !== '' && !'"\\/bfnrtu'.includes(next)) {
      const shown = next < ' ' ? '' : String.fromCodePoint(text.codePointAt(at + 1) ?? 0);
      return { at, says: `\\${shown} is not a valid JSON escape: write a backslash as \\\\` };
    }
    at += 1;
  }
  return { at: start, says: 'The string that begins here has no closing quote' };
}

const codeOf = (char: string): string => `U+${(char.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;
