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
