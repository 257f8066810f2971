import * as fc from 'fast-check';

/** The last four sort differently by UTF-8 bytes and by UTF-16 code units. */
const names = [
  ...'a ab a-b a.b A 0 10 9 a,b a+b 100% %2F a?b#c a;b=c <&> "\\ x/y x//y . .. é e\u0301 日本 ～ ｚ 😀 𝒳'.split(' '),
  'a b',
  ' ',
  '',
];
const scalar = fc.constantFrom<unknown>('text', '', 'ü 😀', 'two\nlines', '<&>', 0, -1.5, true, false, null);
const tree = (depth: number): fc.Arbitrary<unknown> =>
  depth === 0
    ? scalar
    : fc.oneof(
        scalar,
        fc.array(tree(depth - 1), { maxLength: 3 }),
        fc.dictionary(fc.constantFrom(...names), tree(depth - 1), { maxKeys: 5 }),
      );

const folders = {
  orders: 'config/orders/',
  'orders-docker': 'config/orders,docker/',
  odd: 'é 100%+/',
  top: 'a/',
};

/** Keys of the upstream around those of the agent. */
export const foreignKeys = [
  'ab',
  'config/',
  'config/order',
  'config/orders-2/x',
  'config/doc/data/x',
  'z/😀',
  'z/～',
].map((key) => [key, `value of ${key}`] as const);
/** Keys that exist only in the upstream, where the agent must hide them. */
export const staleKeys = ['config/orders', 'config/orders/stale', 'a/stale/x', 'config/deleted/x'];

/** Returns configs, their map, and the keys that a team would have had in Consul instead. */
export async function generateData(seed: number) {
  const configs = new Map<string, unknown>([['doc', 'a: 1\n']]);
  const entries = new Map([['config/doc/data', 'a: 1\n']]);
  const add = (key: string, value: unknown): void => {
    if (typeof value !== 'object' || value === null) entries.set(key, value === null ? '' : `${value as string}`);
    else if (Object.keys(value).length === 0) entries.set(`${key}/`, '');
    else for (const [name, child] of Object.entries(value)) add(`${key}/${name}`, child);
  };
  for (const [n, [config, path]] of Object.entries(folders).entries()) {
    const children = await fc.sample(tree(2), { seed: seed + n, numRuns: names.length });
    const content = Object.fromEntries(names.map((name, at) => [name, children[at]]));
    configs.set(config, content);
    add(path.slice(0, -1), content);
  }
  const map = [
    ...Object.entries({ ...folders, deleted: 'config/deleted/' }).map(([config, path]) => ({ path, config })),
    { path: 'config/doc/data', config: 'doc', form: 'text' },
  ];
  return { configs, entries, map };
}

const encodings: readonly ((key: string) => string)[] = [
  encodeURIComponent,
  (key) => encodeURI(key).replace(/[?#]/g, encodeURIComponent),
  (key) => Buffer.from(key).toString('hex').replace(/../g, '%$&'),
];
const separators = ['/', '/', '%2F', '', ',', '+', '%2B', 'a', '//', '%C3%A9', '%F0%9F%98%80', 'ders'];
const flags = fc.oneof(
  { weight: 8, arbitrary: fc.constantFrom('recurse', 'recurse=false', 'keys', 'keys=', 'raw', 'raw=0', 'pretty') },
  { weight: 3, arbitrary: fc.constantFrom(...separators).map((separator) => `keys&separator=${separator}`) },
  {
    weight: 2,
    arbitrary: fc.constantFrom('stale', 'dc=dc1', 'token=', 'index=0', 'wait=1m0.5s', 'seperator=/', 'x;raw'),
  },
  {
    weight: 1,
    arbitrary: fc.constantFrom('index=1', 'index=', 'index=x', 'index=-1', 'wait=5', 'wait=-1s', 'wait=1d'),
  },
);

/** Request targets for whole keys, for prefixes that end anywhere, and for keys that are slightly wrong. */
export const queries = (keys: readonly string[]): fc.Arbitrary<string> =>
  fc
    .record({
      key: fc.noBias(fc.constantFrom(...keys)),
      length: fc.oneof(fc.constant(Infinity), fc.noBias(fc.nat(24))),
      suffix: fc.oneof(
        { weight: 5, arbitrary: fc.constant('') },
        fc.constantFrom('/', '//', 'x', '/..', '\u00a0', '\n'),
      ),
      encode: fc.constantFrom(...encodings),
      query: fc.array(flags, { maxLength: 3 }),
    })
    .map(({ key, length, suffix, encode, query }) => {
      const path = encode(Array.from(key).slice(0, length).join('') + suffix);
      return `/v1/kv/${path}${query.length > 0 ? '?' : ''}${query.join('&')}`;
    });
