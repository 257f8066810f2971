import { findFlagRisks } from '../warnings/flag-risks';
import { inferSchema } from './infer-schema';
import type { JsonObject } from './json-value';
import { parseStored } from './parse-json';
import { summarizeValue } from './value-summary';

it.each([
  ['', 'no users'],
  [',"allow":["acme"],"percent":10.0', 'acme and 10% of users'],
  [',"allow":["a","b","c"]', '3 IDs'],
  [',"allow":["a","b"],"deny":["b"]', 'a'],
  [',"allow":["a"],"deny":["b"],"percent":100', 'all users, except b'],
  [',"percent":101', undefined],
])('summarizes a flag with the fields %s as %s', (fields, audience) => {
  expect(summarizeValue(parseStored(`{"$flag":{"enabled":true${fields}}}`)).flag?.audience).toBe(audience);
});

it('warns only about booleans that become flags', () => {
  const flag = { $flag: { enabled: false } };
  const before = { off: false, list: [true], kept: flag, reverted: flag };
  const after = { off: flag, list: [flag], kept: flag, reverted: true, added: flag };
  expect(findFlagRisks({ projectId: 'p', key: 'flags', before, after })).toMatchObject([
    { code: 'boolean-becomes-flag', level: 'risk', pointer: '/off' },
    { pointer: '/list/0' },
  ]);
});

it('warns about the malformed flags that a write adds or changes', () => {
  const flag = { $flag: { enabled: true } };
  const misspelled = { $flag: { enabled: true, percentage: 10 } };
  const before = { untouched: misspelled, repaired: misspelled, extended: flag };
  const after = {
    untouched: misspelled,
    repaired: flag,
    extended: { ...flag, percent: 10 },
    added: [{ $flag: { enabled: true, allow: [42] } }],
    secret: { $flag: { enabled: true, allow: [{ $secret: 'customer' }] } },
  };
  expect(findFlagRisks({ projectId: 'p', key: 'flags', before, after })).toMatchObject([
    { code: 'flag-malformed', level: 'risk', pointer: '/extended' },
    { code: 'flag-malformed', pointer: '/added/0' },
  ]);
  expect(findFlagRisks({ projectId: 'p', key: 'beta', before: undefined, after: misspelled })).toMatchObject([
    { code: 'flag-malformed', pointer: '' },
  ]);
});

it('warns once for each list about the IDs with surrounding whitespace that a write adds', () => {
  const flag = (lists: JsonObject): JsonObject => ({ $flag: { enabled: true, ...lists } });
  const before = { kept: flag({ deny: ['acme '] }), moved: flag({ allow: ['acme '] }) };
  const after = {
    kept: flag({ deny: ['Acme Inc', 'acme '] }),
    moved: flag({ deny: ['acme '] }),
    added: flag({ allow: ['ok', '\u00a0ada', 'bob\n'], deny: [{ $secret: 'customer' }, 'eve\u200b'] }),
    plain: { deny: ['acme '] },
  };
  expect(findFlagRisks({ projectId: 'p', key: 'flags', before, after })).toMatchObject([
    { code: 'flag-id-whitespace', level: 'risk', pointer: '/moved/$flag/deny/0' },
    { pointer: '/added/$flag/allow/1', message: expect.stringContaining('(2 IDs in that list do)') },
    { pointer: '/added/$flag/deny/1', message: expect.not.stringContaining('eve') },
  ]);
});

it('infers a schema that allows the repair of a malformed flag', () => {
  expect(inferSchema({ $flag: { enabled: true, percent: '10%' } })).toEqual({ type: 'object' });
});
