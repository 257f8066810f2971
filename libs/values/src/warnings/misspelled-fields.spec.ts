import type { JsonValue } from '../json/json-value';
import { findMisspelledFields } from './misspelled-fields';

const hintsFor = (before: JsonValue, after: JsonValue): readonly string[] =>
  findMisspelledFields({ projectId: 'shop', key: 'app', before, after }).map(
    ({ code, pointer }) => `${code} ${pointer}`,
  );

describe('a new field', () => {
  const http = { timeoutSeconds: 5, minSize: 1, host1: 'a', eu: true };
  const add = (name: string) => hintsFor({ http }, { http: { ...http, [name]: 30 } });

  it.each(['timeoutSecnds', 'timeuotSeconds', 'timeout_seconds'])('is misspelled if it is named %s', (name) => {
    expect(add(name)).toEqual([`field-misspelled /http/${name}`]);
  });

  it.each(['timeoutSeconds', 'maxSize', 'host2', 'es'])('is accepted if it is named %s', (name) => {
    expect(add(name)).toEqual([]);
  });

  it('is accepted if it replaces its sibling', () => {
    expect(hintsFor({ timout: 1, a: 1 }, { timeout: 1, a: 1 })).toEqual([]);
  });
});

it('finds a misspelled field in a list entry that has moved', () => {
  const main = { name: 'main', timeout: 1 };
  expect(hintsFor([main], [{ name: 'cache' }, { ...main, timeuot: 2 }])).toEqual(['field-misspelled /1/timeuot']);
});
