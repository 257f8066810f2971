import type { JsonValue } from '../json/json-value';
import { findContentHints } from './content-hints';

const hintsFor = (before: JsonValue, after: JsonValue): readonly string[] =>
  findContentHints({ projectId: 'shop', key: 'app', before, after }).map(({ code, pointer }) => `${code} ${pointer}`);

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

it('reports only the {cipher} values that the previous content did not have', () => {
  const before = { old: '{cipher}1', plain: 'a' };
  expect(hintsFor(before, { ...before, plain: 'b', keys: ['{cipher}2'] })).toEqual(['cipher-unresolved /keys/0']);
});

it('reports only the new placeholders outside templates', () => {
  const after = { old: '{{secret db}}!', urls: ['{{secret db}}'], dsn: { $template: '{{secret db}}' } };
  expect(hintsFor({ old: '{{secret db}}' }, after)).toEqual(['placeholder-unresolved /urls/0']);
});

it('finds a misspelled field in a list entry that has moved', () => {
  const main = { name: 'main', timeout: 1 };
  expect(hintsFor([main], [{ name: 'cache' }, { ...main, timeuot: 2 }])).toEqual(['field-misspelled /1/timeuot']);
});

describe('a password in plain text', () => {
  it('is recognized by its name or its syntax', () => {
    const after = {
      DB_PASSWORD: 'a',
      JWT_SECRET: 'b',
      DB_URL: 'postgres://app:c@db/shop',
      DB_USER: 'app',
      API_KEY: '',
    };
    expect(hintsFor({}, after)).toEqual(
      ['/DB_PASSWORD', '/JWT_SECRET', '/DB_URL'].map((path) => `plain-password ${path}`),
    );
  });

  it('is reported only if it is new, wherever its entry moves', () => {
    const main = { name: 'main', password: 'a' };
    expect(hintsFor([main], [{ name: 'cache' }, { ...main, port: 1 }])).toEqual([]);
    expect(hintsFor([main], [{ ...main, password: 'b' }])).toEqual(['plain-password /0/password']);
  });

  it('is left to the other warnings if they apply', () => {
    const after = { password: 'a', token: '{cipher}b', secret: { $secret: 'db', note: 1 } };
    expect(hintsFor({ password: { $secret: 'db' } }, after)).toEqual(['cipher-unresolved /token']);
  });
});

it('checks many values below a long name without reading each path', () => {
  const after = { [`${'n'.repeat(500_000)}_password`]: new Array<string>(20_000).fill('{cipher}') };
  // The paths of all values add up to 10 GB.
  expect(hintsFor({}, after)).toHaveLength(20);
});
