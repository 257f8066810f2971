// Every evaluator of flags must give these answers: the SDKs, the OpenFeature provider, the agent, cg and the console.

export interface FlagVector {
  readonly path: string;
  readonly id?: string;
  readonly isOn: boolean;
}

const flag = (fields: object): object => ({ $flag: { enabled: true, ...fields } });

/** The buckets of each ID in the configs `at` and `above`, as computed with Python's `hashlib`. */
const buckets: readonly (readonly [field: string, id: string, at: number, above: number])[] = [
  ['email', 'ada@example.com', 11.31, 37.94],
  ['plus', 'Grace.Hopper+test@example.org', 16.67, 85.07],
  ['digits', '42', 21.38, 26.89],
  ['latin', 'Zoë Müller', 7.82, 96.94],
  ['cjk', '用户-七', 88.93, 68.52],
  ['emoji', '🙂 user', 77.56, 30.67],
  ['long', 'x'.repeat(150), 35.32, 46.08],
  ['a/b~é', 'acme', 36.34, 75.17],
];

const nextPercent = (bucket: number): number => Math.round(bucket * 100 + 1) / 100;

const malformed: Readonly<Record<string, unknown>> = {
  text: 'true',
  number: 1,
  object: { enabled: true, percent: 100 },
  'no-fields': { $flag: true },
  'no-switch': { $flag: { percent: 100 } },
  'text-switch': flag({ enabled: 'true', percent: 100 }),
  sibling: { ...flag({ percent: 100 }), note: '' },
  misspelled: flag({ percent: 100, denny: [] }),
  'text-list': flag({ allow: 'acme' }),
  'null-list': flag({ percent: 100, deny: null }),
  'number-id': flag({ allow: ['acme', 7] }),
  'text-percent': flag({ allow: ['acme'], percent: '100' }),
  'boolean-percent': flag({ allow: ['acme'], percent: true }),
  'null-percent': flag({ allow: ['acme'], percent: null }),
  negative: flag({ allow: ['acme'], percent: -1 }),
  'above-100': flag({ allow: ['acme'], percent: 100.01 }),
  'three-decimals': flag({ allow: ['acme'], percent: 10.005 }),
};

export const flagConfigs: Readonly<Record<string, unknown>> = {
  whole: flag({ allow: ['acme'] }),
  flags: {
    on: true,
    off: false,
    disabled: flag({ enabled: false, allow: ['acme'], percent: 100 }),
    listed: flag({ allow: ['acme', 'both', 'Zoë'], deny: ['both'] }),
    all: flag({ deny: ['acme'], percent: 100 }),
    most: flag({ percent: 99.99 }),
    list: [false, flag({ allow: ['acme'] })],
  },
  // A percentage that equals the bucket is off, and the next one is on.
  at: Object.fromEntries(buckets.map(([field, , at]) => [field, flag({ percent: at })])),
  above: Object.fromEntries(buckets.map(([field, , , above]) => [field, flag({ percent: nextPercent(above) })])),
  malformed,
};

export const wellFormedVectors: readonly FlagVector[] = [
  { path: 'whole', id: 'acme', isOn: true },
  { path: 'flags/on', isOn: true },
  { path: 'flags/off', id: 'acme', isOn: false },
  { path: 'flags/disabled', id: 'acme', isOn: false },
  { path: 'flags/listed', id: 'acme', isOn: true },
  { path: 'flags/listed', id: 'Zoë', isOn: true },
  { path: 'flags/listed', id: 'ACME', isOn: false },
  { path: 'flags/listed', id: 'both', isOn: false },
  { path: 'flags/all', id: 'acme', isOn: false },
  { path: 'flags/all', id: 'other', isOn: true },
  { path: 'flags/all', isOn: true },
  { path: 'flags/most', isOn: false },
  { path: 'flags/most', id: '', isOn: false },
  { path: 'flags/list/1', id: 'acme', isOn: true },
  ...buckets.flatMap(([field, id]) => {
    const token = field.replaceAll('~', '~0').replaceAll('/', '~1');
    return [
      { path: `at/${token}`, id, isOn: false },
      { path: `above/${token}`, id, isOn: true },
    ];
  }),
];

export const malformedVectors: readonly FlagVector[] = Object.keys(malformed).map((field) => ({
  path: `malformed/${field}`,
  id: 'acme',
  isOn: false,
}));

export const flagVectors: readonly FlagVector[] = [...wellFormedVectors, ...malformedVectors];

/** The OpenFeature result of a `$flag` object, in the provider and in the agent. */
export const reasonVectors: readonly (FlagVector & { readonly reason: string })[] = [
  { path: 'flags/disabled', id: 'acme', isOn: false, reason: 'DISABLED' },
  { path: 'flags/listed', id: 'acme', isOn: true, reason: 'TARGETING_MATCH' },
  { path: 'flags/listed', id: 'both', isOn: false, reason: 'TARGETING_MATCH' },
  { path: 'flags/all', id: 'acme', isOn: false, reason: 'TARGETING_MATCH' },
  { path: 'above/digits', id: '42', isOn: true, reason: 'SPLIT' },
  { path: 'at/digits', id: '42', isOn: false, reason: 'SPLIT' },
  { path: 'flags/listed', id: 'other', isOn: false, reason: 'DEFAULT' },
  { path: 'flags/all', id: 'other', isOn: true, reason: 'DEFAULT' },
  { path: 'flags/most', id: '', isOn: false, reason: 'DEFAULT' },
  { path: 'malformed/misspelled', id: 'acme', isOn: false, reason: 'DEFAULT' },
];

/** Returns the vectors for which the evaluator gives another answer. */
export async function findDisagreements(
  evaluate: (vector: FlagVector) => unknown,
  vectors: readonly FlagVector[] = flagVectors,
): Promise<readonly FlagVector[]> {
  const disagreements: FlagVector[] = [];
  for (const vector of vectors) if ((await evaluate(vector)) !== vector.isOn) disagreements.push(vector);
  return disagreements;
}
