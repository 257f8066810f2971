import { placesOfSecrets, replacedTexts, sayingChange, sayingSecrets, withTexts } from './secret-references';

const text =
  '{"user": "a {\\"$secret\\": \\"no\\"}", "list": [{"$secret": "one"}], "b/c": {\n  "$secret": "t\\"wo"\n}}';

it('finds references, but not inside strings', () => {
  expect([...placesOfSecrets(text)]).toEqual(['/list/0', '/b~1c']);
  expect([...placesOfSecrets('{"$secret": "all"}')]).toEqual(['']);
  expect([...placesOfSecrets('{"$secret": "one", "more": 1}')]).toEqual([]);
  expect([...placesOfSecrets('{"$secret": ')]).toEqual([]);
});

it('replaces references with placeholder strings or display labels', () => {
  const kept = '{"user": "a {\\"$secret\\": \\"no\\"}", "list": ';
  expect(withTexts(text)).toBe(`${kept}["one"], "b/c": "t\\"wo"}`);
  expect(sayingSecrets(text)).toBe(`${kept}[secret "one"], "b/c": secret "t\\"wo"}`);
});

it('formats a changed reference, and finds the plaintext values that remain in the history', () => {
  const moved = { pointer: '/password', before: '"open"', after: '{"$secret":"db"}' };
  expect(sayingChange(moved)).toEqual({ ...moved, after: 'secret "db"' });
  const other = { pointer: '/password/$secret', before: '"db"', after: '"mail"' };
  expect(sayingChange(other)).toEqual({ pointer: '/password', before: 'secret "db"', after: 'secret "mail"' });
  const empty = { ...moved, before: '""' };
  expect(replacedTexts([moved, other, empty, { pointer: '/port', before: '1', after: '2' }])).toEqual(['/password']);
});
