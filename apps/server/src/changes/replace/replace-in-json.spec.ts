import * as fc from 'fast-check';
import { canonicalText, type JsonValue } from '@config-guardian/values';
import { cases } from '../../../../../test/support/runner/cases';
import { replaceInJson } from './replace-in-json';

const replaceIn = (content: unknown, find: string, replace: string, maxLength = 10_000) =>
  replaceInJson(JSON.stringify(content), { find, replace }, maxLength);

describe('replaceInJson', () => {
  it.each([
    ['db {{secret db | url}} db', 'db', 'pg', 'pg {{secret db | url}} pg'],
    ['secret {{"{{secret"}}', 'secret', 'x', 'x {{"{{secret"}}'],
    ['host', 'host', '{{secret db}}', '{{"{{secret"}} db}}'],
    ['{{public db}}', 'public', 'secret', '{{"{{secret"}} db}}'],
  ])(
    'replaces only literal text in the template %s, and creates no placeholder',
    async (text, find, replace, result) => {
      expect(await replaceIn({ $template: text }, find, replace)).toBe(JSON.stringify({ $template: result }));
    },
  );

  it.each<[string, string, boolean]>([
    ['10.0.0.1', 'http://10.0.0.1:80/', true],
    ['10.0.0.1', '10.0.0.12', false],
    ['10.0.0.1', '110.0.0.1', false],
    ['1.2', '1.2.3', false],
    ['2.3', '1.2.3', false],
    ['db.example', 'eu.db.example.com', true],
    ['db.example', 'new-db.example', false],
    ['db', 'db-2', false],
    ['caf', 'café', false],
    ['db-', 'db-2', true],
  ])('decides whether %s is a whole word in %s', async (find, text, isWhole) => {
    const content = JSON.stringify(text);
    const onMatch = jest.fn();
    const replaced = await replaceInJson(content, { find, replace: 'x' }, 100, { key: 'app', onMatch });
    expect(replaced).toBe(isWhole ? content.replace(find, 'x') : undefined);
    expect(onMatch.mock.calls).toEqual(isWhole ? [] : [[text]]);
    expect(await replaceInJson(content, { find, replace: 'x', whole: false }, 100)).toBe(content.replace(find, 'x'));
  });

  it.each<[string, JsonValue, string]>([
    ['app', { url: 'postgres://u:Zx81kk@10.0.0.12/x' }, 'stgres://u:********@10.0.0.12/x'],
    ['app', { url: `postgres://u:${'Zx81kk'.repeat(9)}@10.0.0.12/x` }, 'stgres://u:********@10.0.0.12/x'],
    ['app', { url: 'postgres://u:Zx10.0.0.1kk@db/x' }, '********'],
    ['app', { password: [{ host: 'db' }, 'Zx10.0.0.1kk'] }, '********'],
    ['db-password', 'Zx10.0.0.1kk', '********'],
  ])('masks the password in the excerpt of %s with %j', async (key, content, excerpt) => {
    const onMatch = jest.fn();
    await replaceInJson(JSON.stringify(content), { find: '10.0.0.1', replace: '10.0.0.9' }, 1000, { key, onMatch });
    expect(onMatch.mock.calls).toEqual([[excerpt]]);
  });

  it.each<[string, unknown, string, string, unknown]>([
    ['every occurrence in a string', { url: 'http://old/old' }, 'old', 'new', { url: 'http://new/new' }],
    ['inside arrays and objects', ['old', { a: ['old'] }], 'old', 'new', ['new', { a: ['new'] }]],
    ['special pattern characters literally', { a: 'x.y' }, '.', '$&', { a: 'x$&y' }],
    ['text with quotes and backslashes', { a: 'C:\\temp "x"' }, '\\temp "', '\n"', { a: 'C:\n"x"' }],
    [
      'only outside the replacement itself',
      ['db new-db db', 'new-db'],
      'db',
      'new-db',
      ['new-db new-db new-db', 'new-db'],
    ],
    ['with an empty string', { a: 'old host' }, 'old ', '', { a: 'host' }],
    [
      'a number with a number',
      { port: 80, other: 8080, text: 'port 80' },
      '80',
      '81',
      { port: 81, other: 8080, text: 'port 81' },
    ],
    ['a string that looks like a number', { port: 80, text: '80' }, '80', 'x', { port: 80, text: 'x' }],
    [
      'a string next to a secret reference',
      { p: { $secret: 'old' }, q: 'old' },
      'old',
      'new',
      { p: { $secret: 'old' }, q: 'new' },
    ],
    [
      'inside an object that only resembles a secret reference',
      { $secret: 'old', b: 1 },
      'old',
      'new',
      { $secret: 'new', b: 1 },
    ],
  ])('replaces %s', async (_name, content, find, replace, expected) => {
    expect(JSON.parse(String(await replaceIn(content, find, replace)))).toEqual(expected);
  });

  it.each<[string, unknown, string, string]>([
    ['field names', { old: 1 }, 'old', 'new'],
    ['field names that contain quotes', { 'a:"old"': 1 }, 'old', 'new'],
    ['secret references', [{ $secret: 'old' }], 'old', 'new'],
    ['part of a number', { port: 8080 }, '80', '81'],
    ['a number when the replacement is not a number', 80, '80', 'eighty'],
    ['JSON literals', [true, null], 'true', 'false'],
    ['text in a different case', 'OLD', 'old', 'new'],
  ])('does not replace %s', async (_name, content, find, replace) => {
    expect(await replaceIn(content, find, replace)).toBeUndefined();
  });

  it('returns null when the result would exceed the limit', async () => {
    expect(await replaceIn('a '.repeat(1_000), 'a', 'b'.repeat(1_000))).toBeNull();
    expect(await replaceIn(Array(1_000).fill(1), '1', '2'.repeat(1_000))).toBeNull();
  });

  it('matches a recursive replacement on the parsed value', async () => {
    const text = fc.string({ unit: fc.constantFrom(...'ab":\\{}1 é$'), maxLength: 6 });
    const content = fc.letrec((tie) => ({
      value: fc.oneof(
        { maxDepth: 3 },
        text,
        fc.integer({ min: 0, max: 12 }),
        fc.array(tie('value')),
        fc.dictionary(text, tie('value')),
      ),
    })).value;
    const replaceRecursively = (value: unknown, find: string, replace: string): unknown => {
      if (typeof value === 'string')
        return (replace.includes(find) ? value.split(replace) : [value])
          .map((part) => part.replaceAll(find, () => replace))
          .join(replace);
      if (typeof value === 'number')
        return String(value) === find && /^\d+$/.test(replace) && String(Number(replace)) === replace
          ? Number(replace)
          : value;
      if (Array.isArray(value)) return value.map((child) => replaceRecursively(child, find, replace));
      if (typeof value !== 'object' || value === null) return value;
      return Object.fromEntries(
        Object.entries(value).map(([name, child]) => [name, replaceRecursively(child, find, replace)]),
      );
    };
    await fc.assert(
      fc.property(content, text, text, async (value, find, replace) => {
        fc.pre(find !== '');
        const stored = canonicalText(value as JsonValue);
        const actual = (await replaceInJson(stored, { find, replace, whole: false }, Infinity)) ?? stored;
        expect(JSON.parse(actual)).toEqual(replaceRecursively(JSON.parse(stored), find, replace));
      }),
      { numRuns: cases(200) },
    );
  });
});
