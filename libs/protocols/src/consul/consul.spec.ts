import type { JsonValue } from '@config-guardian/values';
import * as fc from 'fast-check';
import { kvAnswer, entriesIn } from './answers';
import { compareConsulKeys, consulEntries } from './entries';
import { type ConsulMap, parseConsulMap } from './key-map';
import { ownershipOf, rangesOfTransaction } from './ownership';
import { parseBlocking, parseConsulTarget, parseKvQuery, validateRead } from './requests';

function serve(texts: Readonly<Record<string, string>>, map?: ConsulMap) {
  const get = (key: string) => (texts[key] === undefined ? undefined : { text: texts[key] });
  return consulEntries({ get, keys: () => Object.keys(texts) }, map, (form, json) => `${form} ${json}`);
}
const lines = (...args: Parameters<typeof serve>) => serve(...args).map(({ key, value }) => `${key}=${value}`);

describe('consulEntries', () => {
  it.each([
    ['{"b":{"c":1.0},"d":"x","e":null,"f":false}', ['a/b/c=1.0', 'a/d=x', 'a/e=', 'a/f=false']],
    ['{"b":["x",{"c":12345678901234567890}]}', ['a/b/0=x', 'a/b/1/c=12345678901234567890']],
    ['{"b":{},"c":[],"d":{"":null,"e":1}}', ['a/b/=', 'a/c/=', 'a/d/=', 'a/d/e=1']],
    ['{"b":1,"b/c":2}', ['a/b=1', 'a/b/c=2']],
    ['{"b":{"c":1},"b/c":2}', ['a/b/c=1']],
    ['"text"', ['a=text']],
  ])('serves the leaves of %s', (json, expected) => {
    expect(lines({ a: json })).toEqual(expected);
  });

  it('serves only the configs in a map, and the first of two with the same key', () => {
    const map = parseConsulMap([
      { path: 'x/data', config: 'a', form: 'yaml' },
      { path: 'x', config: 'b' },
      { path: 'y', config: 'missing' },
    ]);
    expect(lines({ a: '1', b: '{"data":2,"more":3}', c: '4' }, map)).toEqual(['x/data=yaml 1', 'x/more=3']);
  });

  it('orders keys by their UTF-8 bytes', async () => {
    const key = fc.string({ unit: fc.constantFrom('a', '/', 'é', '～', '😀', '😁', '𝒳') });
    await fc.assert(
      fc.property(key, key, (a, b) => {
        expect(Math.sign(compareConsulKeys(a, b))).toBe(Buffer.compare(Buffer.from(a), Buffer.from(b)));
      }),
    );
  });
});

it.each([
  [{ path: '/a', config: 'a' }, 'without a leading slash'],
  [{ path: '', config: 'a', form: 'json' }, 'path must be'],
  [{ path: 'b' }, 'config must be'],
  [{ path: 'b', config: 'a', form: 'xml' }, 'form must be one of'],
  [{ path: 'a/', config: 'b' }, 'listed twice'],
])('rejects the mapping %j', (entry, message) => {
  expect(() => parseConsulMap([{ path: 'a', config: 'a' }, entry])).toThrow(message);
});

describe('the answers recorded from Consul 1.7.3', () => {
  const entries = serve({ a: '{"b":"v","c":{"":null,"d":"v"},"<&é":"v"}', ab: '"v"' });
  function answer(target: string) {
    const parsed = parseConsulTarget(`/v1/kv/${target}`);
    if (parsed.redirect !== undefined) return parsed.redirect;
    const query = parseKvQuery(parsed);
    validateRead(query, parsed.parameters);
    const { status, body } = kvAnswer(query, entriesIn(entries, query), 7);
    return status === 200 ? body : status;
  }

  it.each([
    ['a/b', '[{"LockIndex":0,"Key":"a/b","Flags":0,"Value":"dg==","CreateIndex":7,"ModifyIndex":7}]'],
    ['a/c/', '[{"LockIndex":0,"Key":"a/c/","Flags":0,"Value":null,"CreateIndex":7,"ModifyIndex":7}]'],
    ['a%2Fb?raw', 'v'],
    ['ab?raw;x', 'v'],
    ['?keys', '["a/\\u003c\\u0026é","a/b","a/c/","a/c/d","ab"]'],
    ['a?keys&separator=/&pretty', '[\n    "a/",\n    "ab"\n]\n'],
    ['a/?keys&seperator=/', '["a/\\u003c\\u0026é","a/b","a/c/"]'],
    ['ab?keys&recurse&raw', '["ab"]'],
    ['no?keys', 404],
    ['no?recurse', 404],
    ['%ff', 404],
    ['a//b?x=1', '/v1/kv/a/b?x=1'],
    ['a/c/..', '/v1/kv/a'],
    ['a%2F%2Fb%20%2C%2B%C3%A9%25%3F:@$;=!*', '/v1/kv/a/b%20,+%C3%A9%25%3F:@$;=%21%2A'],
  ])('answers %s', (target, expected) => {
    expect(answer(target)).toBe(expected);
  });

  it.each([
    ['?raw', 'Missing key name'],
    ['%zz', '400 Bad Request'],
    ['a%C2%A0?index=-1', ''],
    ['ab?index=-1', 'Invalid index'],
    ['ab?index=99999999999999999999', 'Invalid index'],
    ['ab?wait=5', 'Invalid wait time'],
  ])('rejects %s', (target, message) => {
    expect(() => answer(target)).toThrow(new Error(message));
  });
});

it.each([
  ['55s', 55_000],
  ['60000ms', 60_000],
  ['1m0.5s', 60_500],
  ['', 300_000],
  ['-1s', 300_000],
  ['1h', 600_000],
])('holds a query with wait=%s for %i ms', (wait, waitMs) => {
  expect(parseBlocking(new URLSearchParams({ wait, index: '3' }))).toEqual({ minIndex: 3, waitMs });
});

it.each([
  ['a/b/missing', false, 'all'],
  ['a/b', false, 'all'],
  ['a/bc', false, 'none'],
  ['a/', false, 'none'],
  ['doc', false, 'all'],
  ['doc/x', false, 'none'],
  ['a/b/', true, 'all'],
  ['a/b', true, 'some'],
  ['', true, 'some'],
  ['doc', true, 'some'],
  ['doc/', true, 'none'],
])('owns of %j (prefix: %s) %s', (key, isPrefix, expected) => {
  const map = parseConsulMap([
    { path: 'a/b/', config: 'a' },
    { path: 'doc', config: 'a', form: 'json' },
  ]);
  expect(ownershipOf(map, { key, isPrefix })).toBe(expected);
});

it('finds the keys of a transaction, whatever the case of its field names', () => {
  const operations: JsonValue = [
    { kv: { VERB: 'set', key: 'a' } },
    { KV: { Verb: 'delete-tree' } },
    { Node: { Key: 'b' } },
    null,
  ];
  expect(rangesOfTransaction(operations)).toEqual([
    { key: 'a', isPrefix: false },
    { key: '', isPrefix: true },
  ]);
});
