import * as fc from 'fast-check';
import { jsonText, parseStored } from '@config-guardian/values';
import { tomlFile } from './toml-file';

it('keeps every digit, and reads dates as strings', () => {
  const text = 'a = 9_223_372_036_854_775_807\nb = +1.10\nc = 0xFF\nd = 1979-05-27T07:32:00.123456789Z\ne = -1e0_2';
  expect(jsonText(tomlFile.read(text))).toBe(
    '{"a":9223372036854775807,"b":1.10,"c":255,"d":"1979-05-27T07:32:00.123456789Z","e":-1e02}',
  );
});

it.each([
  ['a = 1\nb = [-inf]', 2, '-inf cannot be stored'],
  ['a = 1\n\nb = nan', 3, 'nan cannot be stored'],
  ['a = 1\na = 2', 2, 'Invalid TOML'],
  ['a = 1\nb =\n', 2, 'Invalid TOML'],
  ['a = 1\nb = # c\n\n# d\n', 2, 'Invalid TOML'],
  ['a = 1\nb =\n\nc = 2\n', 2, 'Invalid TOML'],
  ['a = 1\nb\n\nc = 2\n', 2, 'Invalid TOML'],
  ['a = [\n  1,\n  x,\n]\n', 3, 'Invalid TOML'],
  ['a\u00a0= 1\n', 1, 'U+00A0'],
  ['# nothing\n', undefined, 'no keys or tables'],
])('rejects %j', (text, line, message) => {
  expect(() => tomlFile.read(text)).toThrow(
    expect.objectContaining({ line, message: expect.stringContaining(message) }),
  );
});

it('writes tables under headers, and secret references after their key', () => {
  const value = { db: { pool: { size: 5 } }, password: { $secret: 'db' }, routes: [{ path: '/' }], motd: 'a\nb' };
  expect(tomlFile.write(value)).toBe(
    'password = { "$secret" = "db" }\nmotd = """\na\nb"""\n\n[db.pool]\nsize = 5\n\n[[routes]]\npath = "/"\n',
  );
});

it.each([
  [{ a: [{ b: null }] }, '/a/0/b is null'],
  [[1], 'Only an object'],
  [{}, 'An empty object'],
])('cannot hold %j', (value, message) => {
  expect(() => tomlFile.write(value)).toThrow(message);
  expect(() => tomlFile.edit('a = 1\n', value)).toThrow(message);
});

it.each([
  ['a = 0x10 # hex\nb  =  1 # one\n', '{"a":16,"b":2}', 'a = 0x10 # hex\nb  =  2 # one\n'],
  ["a = 'x'\nd = 2026-01-01\n", '{"a":"y\\\\","d":"2026-01-02"}', "a = 'y\\'\nd = 2026-01-02\n"],
  ['d = 2026-01-01\n', '{"d":"2026-13-01"}', 'd = "2026-13-01"\n'],
  ['# top\n\n# on t\n[t]\n  a = 1\n', '{"n":1,"t":{"a":1,"b":2}}', '# top\n\nn = 1\n\n# on t\n[t]\n  a = 1\n  b = 2\n'],
  ['t.a = 1\nz = 1\n', '{"t":{"a":1,"b":2},"z":1}', 't.a = 1\nt.b = 2\nz = 1\n'],
  [
    'a = [\n  1, # one\n  # even\n  2, # two\n  3 # three\n]\n',
    '{"a":[1,3,4]}',
    'a = [\n  1, # one\n  # even\n  3, # three\n  4\n]\n',
  ],
  ['a = [1, 2]\nb = [1, 2]\n', '{"a":[2],"b":[0,1,2,3]}', 'a = [2]\nb = [0, 1, 2, 3]\n'],
  ['a = { x = 0b1, y = 2 }\n', '{"a":{"x":1,"z":3},"b":{"x":1}}', 'a = { x = 0b1, z = 3 }\nb = { x = 1 }\n'],
  ['[[s]]\nn = 1 # one\n\n[[s]]\nn = 2\n', '{"s":[{"n":0},{"n":1}]}', '[[s]]\nn = 0\n\n[[s]]\nn = 1 # one\n'],
  ['[a]\nx = 1\n\n[b]\nx = 1\n\n[c]\n', '{"a":{"x":1,"s":{"y":1}},"c":{}}', '[a]\nx = 1\n\n[a.s]\ny = 1\n\n[c]\n'],
])('edits %j to %s', (text, json, expected) => {
  expect(tomlFile.edit(text, parseStored(json))).toBe(expected);
});

it.each([
  [['a'], 1],
  [['s', '1', 'list', '1', 'x', 'y'], 7],
  [['s', '1', 'missing'], 4],
])('finds %j on line %i', (tokens, line) => {
  expect(tomlFile.indexLines('a = 1\n[[s]]\nn = 1\n[[s]]\nlist = [\n  1,\n  { x.y = 2 },\n]\n')(tokens)).toBe(line);
});

describe('long strings', () => {
  const long = 'x'.repeat(200_000);

  it.each(['"', "'", '"""', "'''"])('reads one of 200 kB in %s, and keeps the types of other values', (quotes) => {
    expect(tomlFile.read(`port = 8080\npem = ${quotes}${long}${quotes} # ours\n`)).toEqual({ port: 8080, pem: long });
  });

  it('reads long keys and comments, and a string that has only line breaks', () => {
    const lines = '\n'.repeat(200_000);
    const text = `# """${long}\na = """${lines}"""\n["${long}"]\n'${long}'.${long} = 1\n`;
    expect(tomlFile.read(text)).toEqual({ a: lines.slice(1), [long]: { [long]: { [long]: 1 } } });
  });

  it.each([
    ['an equal key', `"${long}" = 1\n'${long}' = 2\n`, 2],
    ['an invalid escape', `a = """\n${long}\n\\q"""\n`, 3],
    ['missing quotes', `a = 1\nb = "${long}\n`, 2],
    ['a later error', `a = """\n${long}\n"""\nb = x\n`, 4],
  ])('reports the line of %s', (_, text, line) => {
    expect(() => tomlFile.read(text)).toThrow(expect.objectContaining({ line }));
  });

  it('edits them and their neighbors in place', () => {
    const text = `a = ['${long}', 1] # one\nb = """\n${long}\n""" # two\n[t]\nc = "${long}"\n`;
    expect(tomlFile.edit(text, { a: ['y', 2], b: 'z', t: { c: long, d: 1 } })).toBe(
      `a = ['y', 2] # one\nb = "z" # two\n[t]\nc = "${long}"\nd = 1\n`,
    );
  });

  it('decodes a repeated part as it decodes that part alone', async () => {
    const piece = fc.constantFrom(
      'a',
      'é',
      '😀',
      '\\n',
      '\\\\',
      '\\u00e9',
      '\\U0001F600',
      '""a',
      "'a",
      '#',
      '\n',
      '\\ \n a',
    );
    const part = fc.array(piece, { minLength: 1, maxLength: 12 }).map((pieces) => `-${pieces.join('')}`);
    await fc.assert(
      fc.property(part, fc.constantFrom('"""', "'''"), (source, quotes) => {
        const count = Math.ceil(11_000 / source.length);
        const { a: decoded } = tomlFile.read(`a = ${quotes}${source}${quotes}`) as { a: string };
        expect(tomlFile.read(`a = ${quotes}${source.repeat(count)}${quotes}`)).toEqual({ a: decoded.repeat(count) });
      }),
      { numRuns: 40 },
    );
  });
});
