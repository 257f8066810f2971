import type { JsonValue } from '@config-guardian/values';
import * as fc from 'fast-check';
import { FormatError } from '../../../apps/cli/src/files/file-format';
import { yamlFile } from '../../../apps/cli/src/files/yaml-file';
import { cases } from '../../support/runner/cases';
import { itUnless } from '../../support/runner/skip-reasons';
import { readWithPyYaml, withoutPyYaml } from './py-yaml';

const { value: values } = fc.letrec<{ value: JsonValue }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom<JsonValue>(1, 1.5, true, null, 'text', 'a\nb', 'a\nb\n', 'a\n\n', ' a\n', '\n', '#x', 'a: b', 'no'),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(fc.constantFrom('a', 'b', 'c', 'no', 'x y'), tie('value'), { maxKeys: 3 }),
  ),
}));

/** Common variations in saved files, such as a missing final line break. */
const variations = fc.constantFrom<(text: string) => string>(
  (text) => text,
  (text) => text.replace(/\n+$/, ''),
  (text) => `${text}# last`,
  (text) => `# first\n${text}\n`,
);

itUnless(withoutPyYaml, 'edits YAML so that PyYAML reads the intended value', async () => {
  const edited: { readonly text: string; readonly value: JsonValue }[] = [];
  for (const [before, after, shared, applyVariation] of await fc.sample(fc.tuple(values, values, values, variations), {
    numRuns: cases(300),
  })) {
    const text = applyVariation(yamlFile.write({ a: before, b: shared }));
    try {
      const value = { a: after, b: (yamlFile.read(text) as { readonly b: JsonValue }).b };
      const changed = yamlFile.edit(text, value);
      if (changed !== text) edited.push({ text: changed, value });
    } catch (error) {
      if (!(error instanceof FormatError)) throw error;
    }
  }
  expect(edited.length).toBeGreaterThan(cases(150));
  const readings = readWithPyYaml(edited.map(({ text }) => text));
  for (const [index, { text, value }] of edited.entries()) expect([text, readings[index]]).toEqual([text, { value }]);
});
