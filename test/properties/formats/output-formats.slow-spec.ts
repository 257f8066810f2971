import * as fc from 'fast-check';
import { cases } from '../../support/runner/cases';
import { itUnless } from '../../support/runner/skip-reasons';
import { readWithPyYaml, withoutPyYaml } from './py-yaml';
import { trickyStrings, writeSamples } from './written-samples';

const count = cases(150);
const objects = fc.dictionary(trickyStrings, trickyStrings, { minKeys: 1, maxKeys: 3, noNullPrototype: true });

describe('a file that is written for a service', () => {
  itUnless(withoutPyYaml, 'is read back by PyYAML', async () => {
    const samples = writeSamples('yaml', await fc.sample(objects, { numRuns: count }));
    expect(readWithPyYaml(samples.map(({ text }) => text))).toEqual(samples.map(({ value }) => ({ value })));
  });
});
