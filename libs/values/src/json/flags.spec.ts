import { findNewFlags } from '../warnings/content-risks';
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
  expect(findNewFlags({ projectId: 'p', key: 'flags', before, after })).toMatchObject([
    { code: 'boolean-becomes-flag', level: 'risk', pointer: '/off' },
    { pointer: '/list/0' },
  ]);
});
