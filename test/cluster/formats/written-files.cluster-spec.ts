import * as fc from 'fast-check';
import { jsonValues } from '../../properties/formats/generated-values';
import {
  expectShellToRead,
  hasValueLike,
  trickyStrings,
  type Variables,
  variables,
  withShellNames,
  writeSamples,
  type WrittenSample,
} from '../../properties/formats/written-samples';
import { itUnless, withoutTools } from '../../support/runner/skip-reasons';
import { RealReaders } from './real-readers';

const seed = Number(process.env.CLUSTER_SEED ?? Date.now() % 1_000_000);
const sample = <Value>(values: fc.Arbitrary<Value>, numRuns = 5_000): Promise<readonly Value[]> =>
  fc.sample(values, { seed, numRuns });

const objectsOf = (names: fc.Arbitrary<string>, maxKeys = 3): Promise<readonly Variables[]> =>
  sample(fc.dictionary(names, trickyStrings, { minKeys: 1, maxKeys, noNullPrototype: true }));
let objects: readonly Variables[];
let documents: readonly unknown[];
let variableSets: readonly Variables[];
beforeAll(async () => {
  objects = await objectsOf(trickyStrings);
  const roots = await sample(jsonValues, 2_000);
  documents = [...objects, ...roots.map((json) => ({ root: JSON.parse(json) as unknown }))];
  variableSets = await sample(variables);
});

const hasNul = hasValueLike(/\0/);
const hasNull = (value: unknown): boolean =>
  value === null || (typeof value === 'object' && Object.values(value).some(hasNull));

const readers = new RealReaders();
const counts: string[] = [];
afterAll(() => {
  readers.remove();
  console.log(`seed ${seed}\n${counts.join('\n')}`);
});

const count = ({ length }: readonly unknown[]): void =>
  void counts.push(`${expect.getState().currentTestName}: ${length} files`);

/** Ignores the order of fields, and the sign of zero. */
const canonical = (value: unknown): string =>
  JSON.stringify(value, (_, each: unknown) =>
    typeof each === 'object' && each !== null && !Array.isArray(each)
      ? Object.fromEntries(Object.entries(each).sort(([a], [b]) => (a < b ? -1 : 1)))
      : each,
  );

function expectToRead(
  samples: readonly WrittenSample<unknown>[],
  read: (files: readonly string[]) => readonly unknown[],
): void {
  const readings = read(samples.map(({ text }) => text));
  const misread = samples.flatMap(({ value, text }, n) =>
    canonical(readings[n]) === canonical(value) ? [] : [JSON.stringify({ text, value, read: readings[n] })],
  );
  expect({ count: misread.length, examples: misread.slice(0, 10) }).toEqual({ count: 0, examples: [] });
  count(samples);
}

const unlessWarned = <Value>(
  samples: readonly WrittenSample<Value>[],
  warning: RegExp,
): readonly WrittenSample<Value>[] => samples.filter(({ warnings }) => !warnings.some((each) => warning.test(each)));

describe('YAML is read back by', () => {
  let samples: readonly WrittenSample<unknown>[];
  beforeAll(() => (samples = writeSamples('yaml', documents)));

  itUnless(withoutTools('python3'), 'PyYAML', () => expectToRead(samples, (files) => readers.python('yaml', files)));
  itUnless(withoutTools('ruby'), 'Psych', () => expectToRead(samples, (files) => readers.ruby(files)));
  for (const version of ['yaml.v2', 'yaml.v3'] as const)
    itUnless(withoutTools('go'), version, () => expectToRead(samples, (files) => readers.go(version, files)));
});

describe('TOML is read back by', () => {
  itUnless(withoutTools('python3'), 'tomllib', () =>
    expectToRead(writeSamples('toml', documents, hasNull), (files) => readers.python('toml', files)),
  );
});

describe('properties are read back by', () => {
  itUnless(withoutTools('java', 'mvn'), 'java.util.Properties', () =>
    expectToRead(writeSamples('properties', objects), (files) => readers.java('properties', files)),
  );

  itUnless(withoutTools('java', 'mvn'), "Spring Boot's Binder, with :spring", async () => {
    // A name that is already in Spring's notation, such as a[0], is a path and not a map key.
    const names = trickyStrings.filter((name) => /^[^[\]]+$/.test(name));
    const maps = [...(await objectsOf(names, 1)), { '/api/v1': 'a', '/api/v2': 'b', '/[a-z]+/[[x]]': 'c', 'a.b': 'd' }];
    const samples = writeSamples(
      'spring',
      maps.map((map) => ({ map })),
    );
    expectToRead(
      samples.map((each) => ({ ...each, value: each.value.map })),
      (files) => readers.java('spring', files),
    );
  });
});

describe('a .env file is read back by', () => {
  for (const shell of ['sh', 'bash'])
    itUnless(withoutTools(shell), `${shell}, with :sh and without a dialect`, () => {
      const samples = [
        ...writeSamples('sh', variableSets, (value) => hasNul(withShellNames(value))),
        ...unlessWarned(writeSamples('env', variableSets, hasNul), /^A shell fails/),
      ];
      expectShellToRead(shell, samples);
      count(samples);
    });

  itUnless(withoutTools('python3'), 'python-dotenv, with :dotenv and wherever there is no warning', () => {
    const portable = unlessWarned(writeSamples('env', variableSets, hasNul), /^(?:Only a shell|python-dotenv)/);
    expectToRead([...writeSamples('dotenv', variableSets, hasNul), ...portable], (files) =>
      readers.python('dotenv', files),
    );
  });

  itUnless(withoutTools('go'), 'Docker, with :docker and wherever there is no warning', () => {
    const longestLine = { A: 'a'.repeat(65_533), B: 'b' };
    const samples = writeSamples('docker', [...variableSets, longestLine], hasValueLike(/[\0\n]|\r$/));
    const portable = unlessWarned(writeSamples('env', variableSets, hasNul), /^Docker/);
    expectToRead([...samples, ...portable], (files) => readers.go('docker', files));
  });
});
