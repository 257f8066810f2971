import {
  findSecretPointers,
  findReplacedPlaintext,
  formatSecretChange,
  formatSecretReferences,
  withSecretPlaceholders,
} from './secret-references';

const text =
  '{"user": "a {\\"$secret\\": \\"no\\"}", "list": [{"$secret": "one"}], "b/c": {\n  "$secret": "t\\"wo"\n}}';

it('finds references, but not inside strings', () => {
  expect([...findSecretPointers(text)]).toEqual(['/list/0', '/b~1c']);
  expect([...findSecretPointers('{"$secret": "all"}')]).toEqual(['']);
  expect([...findSecretPointers('{"$secret": "one", "more": 1}')]).toEqual([]);
  expect([...findSecretPointers('{"$secret": ')]).toEqual([]);
});

it('replaces references with placeholder strings or display labels', () => {
  const prefix = '{"user": "a {\\"$secret\\": \\"no\\"}", "list": ';
  expect(withSecretPlaceholders(text)).toBe(`${prefix}["one"], "b/c": "t\\"wo"}`);
  expect(formatSecretReferences(text)).toBe(`${prefix}[secret "one"], "b/c": secret "t\\"wo"}`);
});

it('formats a changed reference, and finds the plaintext values that remain in the history', () => {
  const moved = { pointer: '/password', before: '"open"', after: '{"$secret":"db"}' };
  expect(formatSecretChange(moved)).toEqual({ ...moved, after: 'secret "db"' });
  const other = { pointer: '/password/$secret', before: '"db"', after: '"mail"' };
  expect(formatSecretChange(other)).toEqual({ pointer: '/password', before: 'secret "db"', after: 'secret "mail"' });
  const empty = { ...moved, before: '""' };
  expect(findReplacedPlaintext([moved, other, empty, { pointer: '/port', before: '1', after: '2' }])).toEqual([
    '/password',
  ]);
});

it('treats a template as a string', () => {
  const json = '{"url": {"$template": "a\\"{{secret b}}"}, "empty": {"$template": ""}, "data": {"$secret": ""}}';
  expect([...findSecretPointers(json)]).toEqual(['/url', '/empty']);
  expect([withSecretPlaceholders(json, true), findSecretPointers(json, true).size]).toEqual([json, 0]);
  expect(withSecretPlaceholders(json)).toBe('{"url": "a\\"{{secret b}}", "empty": "", "data": {"$secret": ""}}');
  expect(formatSecretChange({ pointer: '/url/$template', before: '"a"', after: '"b"' })).toEqual({
    pointer: '/url',
    before: 'template "a"',
    after: 'template "b"',
  });
});

it('finds plaintext that a template replaces, unless it already had the placeholder', () => {
  const change = { pointer: '/url', after: '{"$template":"app:{{secret db}}"}' };
  expect(findReplacedPlaintext([{ ...change, before: '"app:open"' }])).toEqual(['/url']);
  expect(findReplacedPlaintext([{ ...change, before: '"app:{{secret db}}"' }])).toEqual([]);
});
