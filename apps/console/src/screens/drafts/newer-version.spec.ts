import { JsonText } from '../../json/json-text';
import { newerVersion } from './newer-version';

const stored = (version: number, text: string) => ({ version, content: new JsonText(text) });
const base = stored(1, '{"password":{"$secret":"db"}}');

it('treats a draft as outdated when the content changed, but not when a secret was rotated', () => {
  expect(newerVersion(1, base, base)).toBeUndefined();
  expect(newerVersion(1, base, { ...base, version: 2 })).toBeUndefined();
  expect(newerVersion(1, base, stored(2, '{}'))).toBe(2);
});

it('reports nothing until the current version loads, and assumes outdated until the base loads', () => {
  expect(newerVersion(1, base, undefined)).toBeUndefined();
  expect(newerVersion(1, undefined, stored(2, '{}'))).toBe(2);
});
