import fc from 'fast-check';
import { cases } from '../../support/runner/cases';
import { itUnless } from '../../support/runner/skip-reasons';
import { readWithPyYaml, withoutPyYaml } from './py-yaml';
import { trickyStrings, writeSamples } from './written-samples';

const count = cases(150);
const objects = fc.sample(
  fc.dictionary(trickyStrings, trickyStrings, { minKeys: 1, maxKeys: 3, noNullPrototype: true }),
  count,
);

describe('a file that is written for a service', () => {
  itUnless(withoutPyYaml, 'is read back by PyYAML', () => {
    const samples = writeSamples('yaml', objects);
    expect(readWithPyYaml(samples.map(({ text }) => text))).toEqual(samples.map(({ value }) => ({ value })));
  });
});
