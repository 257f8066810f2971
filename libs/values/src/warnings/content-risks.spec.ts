import type { JsonValue } from '../json/json-value';
import type { MaybeJson } from '../merge/merge-documents';
import { findEmptying, findSecretRisks } from './content-risks';

const secret = { $secret: 'db' };
const extended = { ...secret, note: 1 };

it.each<[string, MaybeJson, JsonValue, readonly string[]]>([
  ['an emptied object', { a: 1 }, {}, ['config-emptied ']],
  ['a blank text', 'a', ' \n', ['config-emptied ']],
  ['a new empty config', undefined, {}, []],
  ['a config that was empty', [], null, []],
  ['zero', 1, 0, []],
  ['a number in place of a secret', { pin: secret }, { pin: 1234 }, ['secret-replaced /pin']],
  ['text in place of a template', { $template: 'a{{secret db}}' }, 'ab', ['secret-replaced ']],
  ['a template without its placeholder', { $template: 'a{{secret db}}' }, { $template: 'ab' }, ['secret-replaced ']],
  ['an edited template', { $template: 'a{{secret db}}' }, { $template: 'b{{secret db}}' }, []],
  ['a secret that moves away', { a: secret }, { a: 'x', b: secret }, ['secret-replaced /a']],
  ['a respelled property', { db: { pin: secret } }, { 'db.pin': 'x' }, ['secret-replaced /db/pin']],
  ['a respelled list', { db: [{ pin: secret }] }, { 'db[0].pin': 'x' }, ['secret-replaced /db/0/pin']],
  ['a respelled reference', { db: [{ pin: secret }] }, { 'db[0].pin': secret, 'db[0].user': 'x' }, []],
  ['an entry before a secret', [secret], ['x', secret], []],
  ['a removed secret', { a: secret, b: 1 }, { b: 1 }, []],
  ['a reference that was plain data', { a: { $secret: 'unused' } }, { a: 'x' }, []],
  ['a field beside a reference', { a: secret }, { a: extended }, ['reference-unresolved /a']],
  ['a new template with a field', undefined, [{ $template: 'a', b: 1 }], ['reference-unresolved /0']],
  ['an entry before such an object', [extended], [1, extended], []],
])('judges %s', (_name, before, after, expected) => {
  const write = { projectId: 'shop', key: 'app', before, after };
  const risks = [...findEmptying(write), ...findSecretRisks(write, new Set(['db']))];
  expect(risks.map(({ code, pointer }) => `${code} ${pointer}`)).toEqual(expected);
});
