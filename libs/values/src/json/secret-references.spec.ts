import type { JsonValue } from './json-value';
import { referencedSecretName, findSecretReferences } from './secret-references';

it('recognizes only an object whose single field names a secret', () => {
  expect(referencedSecretName({ $secret: 'db' })).toBe('db');
  const others: readonly JsonValue[] = [
    ...([{ $secret: 'db', more: 1 }, { $secret: 1 }, { $secret: '' }] as readonly JsonValue[]),
    ...([{ secret: 'db' }, {}, ['$secret'], 'db'] as readonly JsonValue[]),
  ];
  for (const other of others) expect(referencedSecretName(other)).toBeUndefined();
  expect(referencedSecretName(undefined)).toBeUndefined();
});

it('finds references at any depth, including the root', () => {
  const value = { 'a/b': { $secret: 'one' }, list: [1, { $secret: 'two' }], $secret: { $secret: 'three' } };
  expect([...findSecretReferences(value)]).toEqual([
    { pointer: '/a~1b', name: 'one' },
    { pointer: '/list/1', name: 'two' },
    { pointer: '/$secret', name: 'three' },
  ]);
  expect([...findSecretReferences({ $secret: 'all' })]).toEqual([{ pointer: '', name: 'all' }]);
});

it('finds each secret of a template once, at the pointer of the template', () => {
  expect([...findSecretReferences({ url: { $template: '{{secret a}}:{{secret b | url}}@{{secret a}}' } })]).toEqual([
    { pointer: '/url', name: 'a', isInTemplate: true },
    { pointer: '/url', name: 'b', isInTemplate: true },
  ]);
});
