import { type JsonValue, pointerOf } from '@config-guardian/values';
import { findPasswordFields, findSecretFields } from './secret-fields';

const pointersOf = (input: JsonValue, patterns: string): readonly string[] =>
  findSecretFields(input, patterns, undefined).map(({ path }) => pointerOf(path));

it('selects the strings in and below the matching fields, in any case', () => {
  const input = { DB_PASSWORD: 'a', dbs: [{ password: 'b', user: 'c' }], 'tls.keys': ['d'], tlsXkeys: 'e' };
  expect(pointersOf(input, '*password, tls.keys')).toEqual(['/DB_PASSWORD', '/dbs/0/password', '/tls.keys/0']);
});

it('selects the passwords by itself, and stores a number as its text', () => {
  const input = { host: 'db', password: 480_213, replicas: [{ url: 'redis://:k3Jx9Qm2@cache' }], token: '' };
  expect(findPasswordFields(input, 'app', undefined)).toEqual([
    { path: ['password'], text: '480213' },
    { path: ['replicas', 0, 'url'], text: 'redis://:k3Jx9Qm2@cache' },
  ]);
});

it('selects a value whose field holds a secret, whatever it looks like', () => {
  const currentReference = { $secret: 'env.PARTNER' };
  expect(findPasswordFields({ PARTNER: 'abc', HOST: 'db' }, 'env', { PARTNER: currentReference, HOST: 'a' })).toEqual([
    { path: ['PARTNER'], text: 'abc', currentReference },
  ]);
});

it('skips empty values, switches and references', () => {
  expect(pointersOf({ a: '', b: null, c: true, d: { $secret: 'db' } }, '*')).toEqual([]);
});

it.each<[string, JsonValue, string, RegExp]>([
  ['a pattern without a match', { password: 'a' }, 'password,pasword', /no field matches "pasword"/],
  ['a text', 'password=a', 'password', /needs a file with fields/],
])('rejects %s', (_name, input, patterns, message) => {
  expect(() => pointersOf(input, patterns)).toThrow(message);
});

it('keeps the reference of a field, but not that of a list entry, which may have moved', () => {
  const [plain, stored] = [{ password: 'a' }, { password: { $secret: 'db' } }];
  expect(findSecretFields(plain, 'password', stored)).toMatchObject([{ currentReference: stored.password }]);
  expect(() => findSecretFields([plain], 'password', [stored])).toThrow(/already has secrets/);
});
