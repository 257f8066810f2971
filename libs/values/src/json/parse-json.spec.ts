import * as fc from 'fast-check';
import { cases } from '../../../../test/support/runner/cases';
import { canonicalText } from './canonical-text';
import { RawNumber } from './json-text';
import { MalformedJson } from './json-scanner';
import { parseJson, parseStored, UnrepresentableJson } from './parse-json';

const limits = { maxDepth: 100 };
const backslash = '\\';

function errorFor(text: string, maxDepth = 100): { code: string; detail: string; pointers: unknown[] } {
  try {
    parseJson(text, { maxDepth });
  } catch (error) {
    if (error instanceof MalformedJson) return { code: 'malformed', detail: error.message, pointers: [] };
    if (error instanceof UnrepresentableJson) {
      const pointers = error.problems.map(({ pointer }) => pointer);
      return { code: 'unrepresentable', detail: error.message, pointers };
    }
    throw error;
  }
  throw new Error(`accepted: ${text.slice(0, 80)}`);
}

describe('parseJson', () => {
  it.each(['0', '0.1', '-12.5', '123456789012345', '9007199254740992', '1e-7', '5e-100', '1e+21'])(
    'parses %s as a plain number',
    (token) => {
      expect(parseJson(`{"n":${token}}`, limits)).toEqual({ n: Number(token) });
    },
  );

  it.each([
    '-0',
    '1.0',
    '1E2',
    '1e2',
    '0.000',
    '-0.0',
    '0.10',
    '0.0000001',
    '1.50e+10',
    '1e400',
    '-1e400',
    '1e-400',
    '1e999999999',
    '0e999999',
    '9007199254740993',
    '0.69999999999999996',
    '123456789012345678',
    '1.00000000000000001',
  ])('preserves the notation of %s', (token) => {
    const text = `{"a":[true,{"b/c~":${token}},${token}],"__proto__":${token}}`;
    expect(canonicalText(parseJson(text, limits))).toBe(text);
    expect(canonicalText(parseStored(text))).toBe(text);
    expect(parseJson(` ${token} `, limits)).toEqual(new RawNumber(token));
  });

  it.each(['{1.0:2}', '{"a":1,1.50:2}', '[1.0 2]', '[-01.0]', '[1.0.0]', '[1.e0]', '[1.0e]', '1.0"a"', '1.0[2]', '-'])(
    'still rejects %s as malformed',
    (text) => {
      expect(errorFor(text)).toMatchObject({
        code: 'malformed',
        detail: expect.stringMatching(/offset/) as string,
      });
    },
  );

  it('does not mistake any character for the raw number placeholder', () => {
    const text = '{"a":1.0,"b":["\u{10000}x"],"c":["\u{103ff}"],"d":["\u{10ffff}"]}';
    expect(canonicalText(parseJson(text, limits))).toBe(text);
    expect(canonicalText(parseStored(text))).toBe(text);
  });

  it('does not treat digits in strings as numbers', () => {
    expect(parseJson('{"9007199254740993":"1e400 9007199254740993"}', limits)).toEqual({
      '9007199254740993': '1e400 9007199254740993',
    });
  });

  it('rejects a duplicate field name, however it is escaped', () => {
    expect(errorFor('{"a":1,"b":{"x":1,"y":2,"x":3}}').pointers).toEqual(['/b/x']);
    expect(errorFor(`{"a":1,"${backslash}u0061":2}`).pointers).toEqual(['/a']);
    expect(errorFor('{"__proto__":1,"__proto__":1}').pointers).toEqual(['/__proto__']);
    expect(errorFor('{"":1,"":1}').pointers).toEqual(['/']);
  });

  it('accepts the same name in different objects', () => {
    expect(parseJson('[{"a":{"a":1}},{"a":1}]', limits)).toEqual([{ a: { a: 1 } }, { a: 1 }]);
  });

  it.each([
    ['raw', '\ud800'],
    ['escaped', `${backslash}ud800`],
    ['in upper case', `${backslash}uDFFF`],
    ['in reverse order', `${backslash}udc00${backslash}ud800`],
  ])('rejects a lone surrogate (%s) in values and names', (_how, surrogate) => {
    expect(errorFor(`{"a":["x${surrogate}y"]}`)).toMatchObject({ code: 'unrepresentable', pointers: ['/a/0'] });
    expect(errorFor(`{"a":{"${surrogate}":1}}`).code).toBe('unrepresentable');
  });

  it('accepts a surrogate pair, raw and escaped', () => {
    expect(parseJson(`["😀","${backslash}ud83d${backslash}ude00"]`, limits)).toEqual(['😀', '😀']);
    expect(parseJson(`["${backslash}${backslash}ud800"]`, limits)).toEqual([`${backslash}ud800`]);
  });

  it('rejects one level too many and reports the container', () => {
    expect(parseJson('[[1]]', { maxDepth: 2 })).toEqual([[1]]);
    expect(errorFor('{"a":[0,[1]],"b":[[2]]}', 2).pointers).toEqual(['/a/1']);
    for (const levels of [1, 2, 3, 100]) {
      const oneTooMany = '['.repeat(levels + 1) + ']'.repeat(levels + 1);
      expect(errorFor(oneTooMany, levels)).toMatchObject({
        code: 'unrepresentable',
        pointers: ['/0'.repeat(levels)],
      });
    }
  });

  it('rejects a million levels, closed or not, without parsing past the depth limit', () => {
    const million = 1_000_000;
    const parse = jest.spyOn(JSON, 'parse');
    for (const text of [
      '['.repeat(million),
      '{"a":'.repeat(million),
      '['.repeat(million) + ']'.repeat(million),
      '{"a":'.repeat(million) + '1' + '}'.repeat(million),
    ])
      expect(errorFor(text)).toMatchObject({
        code: 'unrepresentable',
        detail: expect.stringMatching(
          /^\/\S+ is nested more than 100 levels deep, counted from the outermost bracket$/,
        ),
      });
    expect(parse.mock.calls.filter(([text]) => text.length > 1000)).toEqual([]);
    parse.mockRestore();
    expect(errorFor(`[}${'['.repeat(million)}`).code).toBe('malformed');
  });

  it('truncates pointers below field names that are megabytes long', () => {
    const { pointers } = errorFor(`{"${'k'.repeat(2_000_000)}":[${`"${backslash}ud800",`.repeat(30)}0]}`);
    expect(pointers).toEqual(new Array(20).fill(`/${'k'.repeat(254)}…`));
  });

  it('keeps __proto__ as an own field and does not pollute any prototype', () => {
    const text = '{"__proto__":{"polluted":true},"constructor":1}';
    const value = parseJson(text, limits);
    expect(Object.keys(value as object)).toEqual(['__proto__', 'constructor']);
    expect(canonicalText(value)).toBe(text);
    expect(({} as Record<string, unknown>)['polluted']).toBeUndefined();
  });

  it.each([
    ['', 'The text is empty: a JSON value is expected.'],
    ['{"a":}', 'A value is missing after the colon, at line 1, column 6 (offset 5).'],
    ['{"a":1,}', 'Trailing comma before }: remove it, at line 1, column 8 (offset 7).'],
    ['[1,]', 'Trailing comma before ]: remove it, at line 1, column 4 (offset 3).'],
    ['{\n "a": 1\n "b": 2}', 'A comma is missing before the next value, at line 3, column 2 (offset 11).'],
    ['[1 2]', "Expected ',' or ']' but found \"2\", at line 1, column 4 (offset 3)."],
    ['{"a" 1}', 'Expected \':\' but found "1", at line 1, column 6 (offset 5).'],
    ['nul', 'Strings need double quotes, at line 1, column 1 (offset 0).'],
    ['1 1', 'Found a second value after the first: send one JSON value, at line 1, column 3 (offset 2).'],
    ['"abc', 'The string that begins here has no closing quote, at line 1, column 1 (offset 0).'],
    ['[1', "The text seems to be truncated: it ends where ',' or ']' is expected, at line 1, column 3 (offset 2)."],
    ['01', 'JSON numbers cannot have leading zeros: use 7, or the string "007", at line 1, column 2 (offset 1).'],
    ["{'a':1}", 'Single quotes are not JSON: strings and names need double quotes, at line 1, column 2 (offset 1).'],
  ])('reports the position of the error in %j', (text, detail) => {
    expect(errorFor(text)).toMatchObject({ code: 'malformed', detail });
  });

  it('reports a syntax error that follows many unrepresentable values', () => {
    expect(errorFor(`[${`"${backslash}ud800",`.repeat(50)}]`).detail).toContain('offset 451');
  });

  it('stops after 20 problems', () => {
    expect(errorFor(`[${`"${backslash}ud800",`.repeat(50)}1]`).pointers).toHaveLength(20);
  });

  it('round-trips any output of JSON.stringify to the same canonical text', async () => {
    await fc.assert(
      fc.property(fc.json({ stringUnit: 'grapheme', maxDepth: 6 }), fc.constantFrom(undefined, 2), (json, space) => {
        const text = JSON.stringify(JSON.parse(json), null, space);
        expect(canonicalText(parseJson(text, limits))).toBe(JSON.stringify(JSON.parse(json)));
      }),
    );
  });

  it('agrees with JSON.parse on what is malformed', async () => {
    const fragment = fc.constantFrom(
      '{',
      '}',
      '[',
      ']',
      ',',
      ':',
      '"a"',
      '1',
      '-',
      '.5',
      'e2',
      'true',
      'nul',
      ' ',
      '\n',
      '"',
      backslash,
      '0',
    );
    await fc.assert(
      fc.property(fc.array(fragment, { maxLength: 12 }), (fragments) => {
        const text = fragments.join('');
        let accepted = true;
        try {
          JSON.parse(text);
        } catch {
          accepted = false;
        }
        if (accepted) return;
        const { code, detail } = errorFor(text);
        expect(code).toBe('malformed');
        expect(detail).toMatch(/offset \d+|is empty/);
      }),
      { numRuns: cases(200) },
    );
  });

  it('preserves every digit of every number', async () => {
    const digits = fc.stringMatching(/^[0-9]{1,20}$/);
    const number = fc
      .tuple(
        fc.constantFrom('', '-'),
        fc.stringMatching(/^(0|[1-9][0-9]{0,19})$/),
        fc.option(digits, { nil: undefined }),
        fc.option(fc.tuple(fc.constantFrom('e', 'E', 'e+', 'E-', 'e-'), digits), { nil: undefined }),
      )
      .map(
        ([sign, whole, fraction, exponent]) =>
          sign + whole + (fraction ? `.${fraction}` : '') + (exponent ?? []).join(''),
      );
    const space = fc.constantFrom('', ' ', '\n', '\t ');
    await fc.assert(
      fc.property(fc.array(fc.tuple(number, space)), (numbers) => {
        const text = `{"all":[${numbers.map(([token, blank]) => blank + token + blank).join(',')}]}`;
        const bare = `{"all":[${numbers.map(([token]) => token).join(',')}]}`;
        expect(canonicalText(parseJson(text, limits))).toBe(bare);
      }),
      { numRuns: cases(100) },
    );
  });
});
