import * as fc from 'fast-check';
import { jsonText, parseStored } from '@config-guardian/values';
import { readYaml, yamlText } from '@config-guardian/values/yaml';
import { parseDocument } from 'yaml';
import { cases } from '../../support/runner/cases';
import { jsonValues } from './generated-values';

const samples = async (count: number) =>
  (await fc.sample(jsonValues, { numRuns: count })).map((json) => ({ json, text: yamlText(parseStored(json)) }));

describe('a value in YAML', () => {
  it('round-trips exactly, including all digits', async () => {
    for (const { json, text } of await samples(cases(300)))
      expect([text, jsonText(readYaml(text).value)]).toEqual([text, json]);
  });

  it.each(['1.1', '1.2'] as const)('is read identically by the yaml package as YAML %s', async (version) => {
    for (const { json, text } of await samples(cases(150))) {
      const document = parseDocument(text, { version });
      expect([text, document.errors, document.toJS()]).toEqual([text, [], JSON.parse(json)]);
    }
  });
});
