import type { JsonValue } from './json-value';
import { secretNamed, secretPlaces } from './secret-references';

it('recognizes only an object whose single field names a secret', () => {
  expect(secretNamed({ $secret: 'db' })).toBe('db');
  const others: readonly JsonValue[] = [
    ...([{ $secret: 'db', more: 1 }, { $secret: 1 }, { $secret: '' }] as readonly JsonValue[]),
    ...([{ secret: 'db' }, {}, ['$secret'], 'db'] as readonly JsonValue[]),
  ];
  for (const other of others) expect(secretNamed(other)).toBeUndefined();
  expect(secretNamed(undefined)).toBeUndefined();
});

it('finds references at any depth, including the root', () => {
  const value = { 'a/b': { $secret: 'one' }, list: [1, { $secret: 'two' }], $secret: { $secret: 'three' } };
  expect([...secretPlaces(value)]).toEqual([
    { pointer: '/a~1b', name: 'one' },
    { pointer: '/list/1', name: 'two' },
    { pointer: '/$secret', name: 'three' },
  ]);
  expect([...secretPlaces({ $secret: 'all' })]).toEqual([{ pointer: '', name: 'all' }]);
});
