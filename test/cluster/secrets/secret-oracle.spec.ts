import { type Observation, SecretOracle } from './secret-oracle';

const password = { $secret: 'db' };
const revision = (version: number, modIndex: number, n: number) => ({ version, modIndex, content: { n, password } });
/** At index 12 the secret is rotated, which creates new versions of both configs. */
const oracle = new SecretOracle(
  new Map([
    ['one', [revision(1, 10, 1), revision(2, 12, 1), revision(3, 14, 2)]],
    ['two', [revision(1, 11, 1), revision(2, 12, 1)]],
  ]),
  [
    { name: 'db', value: 'old', index: 9 },
    { name: 'db', value: 'new', index: 12 },
  ],
);
const one = (version: number, n: number, value: string) => ({ key: 'one', version, content: { n, password: value } });
const two = (version: number, value: string) => ({ key: 'two', version, content: { n: 1, password: value } });
const by = 'a service';

it.each<readonly [what: string, seen: readonly Observation[], fault: string | undefined]>([
  [
    'consistent snapshots in order',
    [
      { reader: by, configs: [one(1, 1, 'old'), two(1, 'old')] },
      { reader: by, configs: [one(3, 2, 'new'), two(2, 'new')] },
    ],
    undefined,
  ],
  [
    'a config with a later secret',
    [{ reader: by, configs: [one(1, 1, 'new')] }],
    'one 1 was {"n":1,"password":"old"}, not',
  ],
  ['a config with an earlier secret', [{ reader: by, configs: [one(3, 2, 'old')] }], 'one 3 was'],
  [
    'a reference instead of a value',
    [{ reader: by, configs: [{ key: 'two', version: 1, content: { n: 1, password } }] }],
    'two 1 was',
  ],
  [
    'two configs from different points in time',
    [{ reader: by, configs: [one(2, 1, 'new'), two(1, 'old')] }],
    'never existed together: one 2,two 1',
  ],
  [
    'a version that goes back in time',
    [
      { reader: by, configs: [one(2, 1, 'new')] },
      { reader: by, configs: [one(1, 1, 'old')] },
    ],
    'one went back from 2 to 1',
  ],
  [
    'two services, one of which is behind',
    [
      { reader: by, configs: [one(2, 1, 'new')] },
      { reader: 'another', configs: [one(1, 1, 'old')] },
    ],
    undefined,
  ],
  ['a version that never existed', [{ reader: by, configs: [two(9, 'new')] }], 'two 9 was never written'],
])('checks %s', (_label, seen, violation) => {
  const violations = oracle.findViolations(seen);
  if (violation === undefined) expect(violations).toEqual([]);
  else expect(violations.join('\n')).toContain(violation);
});
