import { JsonText } from '../../json/json-text';
import { findNewerVersion } from './newer-version';

const configVersion = (version: number, text: string) => ({ version, content: new JsonText(text) });
const base = configVersion(1, '{"password":{"$secret":"db"}}');

it('treats a draft as outdated when the content changed, but not when a secret was rotated', () => {
  expect(findNewerVersion(1, base, base)).toBeUndefined();
  expect(findNewerVersion(1, base, { ...base, version: 2 })).toBeUndefined();
  expect(findNewerVersion(1, base, configVersion(2, '{}'))).toBe(2);
});

it('reports nothing until the current version loads, and assumes outdated until the base loads', () => {
  expect(findNewerVersion(1, base, undefined)).toBeUndefined();
  expect(findNewerVersion(1, undefined, configVersion(2, '{}'))).toBe(2);
});
