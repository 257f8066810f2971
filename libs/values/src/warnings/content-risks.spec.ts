import type { JsonValue } from '../json/json-value';
import type { MaybeJson } from '../merge/merge-documents';
import { findLostContent, findReferencesWithoutSecrets, findSecretRisks } from './content-risks';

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
  const risks = [...findLostContent(write), ...findSecretRisks(write, new Set(['db']))];
  expect(risks.map(({ code, pointer }) => `${code} ${pointer}`)).toEqual(expected);
});

describe('a list whose entries move', () => {
  const main = { name: 'main', password: secret };
  const plainMain = { name: 'main', password: 'text' };
  const cache = { name: 'cache' };
  const nest = (entry: JsonValue): JsonValue => ({ connection: entry });
  const risksOf = (before: JsonValue, after: JsonValue): readonly string[] =>
    findSecretRisks({ projectId: 'shop', key: 'app', before, after }, new Set(['db'])).map(
      (warning) => `${warning.code} ${warning.pointer} ${warning.secret}`,
    );

  it.each<[string, JsonValue, JsonValue, string]>([
    ['follows a new entry', { dbs: [main] }, { dbs: [cache, plainMain] }, '/dbs/1/password'],
    ['follows a removed entry', [cache, main], [plainMain], '/0/password'],
    ['swaps places', [main, cache], [cache, plainMain], '/1/password'],
    ['is renamed too', [main], [cache, { name: 'primary', password: 'text' }], '/0/password'],
    ['leaves its secret to another entry', [main], [{ ...main, name: 'replica' }, plainMain], '/1/password'],
    [
      'has a nested name',
      [nest(main)],
      [nest({ ...main, name: 'replica' }), nest(plainMain)],
      '/1/connection/password',
    ],
    ['moves to another list', { old: [main] }, { new: [plainMain] }, '/old/0/password'],
    ['becomes a field', { dbs: [main] }, { dbs: { main: { password: 'text' } } }, '/dbs/0/password'],
    ['is the reference itself', ['a', secret], ['text', 'b', 'a'], '/1'],
  ])('reports plain text in an entry that %s', (_name, before, after, pointer) => {
    expect(risksOf(before, after)).toEqual([`secret-replaced ${pointer} db`]);
  });

  it.each<JsonValue>([{ $secret: 'other' }, null])('reports it if a more similar entry has %j', (password) => {
    const address = { host: 'a', port: 1 };
    const after = [
      { ...cache, ...address, password },
      { ...plainMain, host: 'b', port: 2 },
    ];
    expect(risksOf([{ ...main, ...address }], after)).toEqual(['secret-replaced /0/password db']);
  });

  it('names the secret of a moved reference that gets another field', () => {
    expect(risksOf([main], [cache, { ...main, password: extended }])).toEqual(['reference-unresolved /1/password db']);
  });

  const plainCache = { ...cache, password: 'old' };
  const variable = { name: 'DB_PASSWORD', value: secret };
  const logLevel = { name: 'LOG_LEVEL', value: 'debug' };

  it.each<[string, JsonValue, JsonValue]>([
    ['an unrelated value in another list', { web: [variable] }, { web: [], jobs: [logLevel] }],
    [
      'an unrelated value in the list of another entry',
      [
        { name: 'web', env: [variable] },
        { name: 'jobs', env: [] },
      ],
      [
        { name: 'web', env: [] },
        { name: 'jobs', env: [logLevel] },
      ],
    ],
    ['a new order', [main, plainCache], [plainCache, main]],
    ['a new entry with a plain value', [main], [plainCache, main]],
    ['a removed secret beside an edited entry', [main, plainCache], [{ ...cache, password: 'new' }]],
    ['a removed secret beside a renamed entry', [main, plainCache], [{ ...plainCache, name: 'redis' }]],
    ['a renamed entry beside a new one', [main], [plainCache, { ...main, name: 'primary' }]],
  ])('accepts %s', (_name, before, after) => {
    expect(risksOf(before, after)).toEqual([]);
  });
});

it('checks many references below a long name without reading each path', () => {
  const contentOf = (entry: JsonValue): JsonValue => ({
    ['n'.repeat(500_000)]: new Array<JsonValue>(20_000).fill(entry),
  });
  const write = { projectId: 'shop', key: 'app', before: contentOf(secret), after: contentOf('text') };
  // The paths of all references add up to 10 GB.
  expect(findSecretRisks(write, new Set(['db']))).toHaveLength(20);
});

it('finds the references that a write adds in a project without secrets', () => {
  const after = {
    moved: secret,
    key: { $secret: 'api' },
    url: { $template: '{{secret host}}' },
    page: { $template: 'a' },
  };
  const risks = findReferencesWithoutSecrets({ projectId: 'shop', key: 'app', before: { old: secret }, after });
  expect(risks.map(({ code, pointer }) => `${code} ${pointer}`)).toEqual([
    'reference-unresolved /key',
    'reference-unresolved /url',
  ]);
});
