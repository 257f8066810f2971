import { maskDocuments, maskJson } from './masked-json';

const root = { key: 'app', pointer: '' };

it('masks strings and numbers, and keeps the rest of the text', () => {
  const text =
    '{ "id": 1.10, "db": {"password":  123456}, "urls": ["pg://ada:hunter2@db"], "token": {"$secret": "t"} }';
  expect(maskJson(text, root)).toBe(text.replace('123456', '"********"').replace('hunter2', '********'));
});

it('names a single value after its field, or else its config', () => {
  expect(maskJson('"hunter2"', { key: 'app', pointer: '/db/password' })).toBe('"********"');
  expect(maskJson('"hunter2"', { key: 'db-password', pointer: '' })).toBe('"********"');
  expect(maskJson('"hunter2"', { key: 'db-password', pointer: '/$secret' })).toBe('"hunter2"');
});

it('marks a changed password, which the masks would hide from a diff', () => {
  const toText = (first: string) => JSON.stringify({ a: { password: first }, b: { password: 'same-one' } });
  expect(maskDocuments(toText('hunter2'), toText('hunter3'), root)).toEqual([
    '{"a":{"password":"********"},"b":{"password":"********"}}',
    '{"a":{"password":"********" (changed)},"b":{"password":"********"}}',
  ]);
});
