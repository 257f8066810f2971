import * as fc from 'fast-check';
import { jsonText, parseStored } from '@config-guardian/values';
import { readYaml, YamlSyntaxError, yamlText } from '@config-guardian/values/yaml';
import { parse } from 'yaml';
import { cases } from '../../support/runner/cases';
import { itUnless } from '../../support/runner/skip-reasons';
import { jsonValues } from './generated-values';
import { readWithPyYaml, withoutPyYaml } from './py-yaml';

const samples = async (count: number) =>
  (await fc.sample(jsonValues, { numRuns: count })).map((json) => ({ json, text: yamlText(parseStored(json)) }));

/** Python has no integer -0. */
const withoutMinusZero = (value: unknown): unknown =>
  JSON.parse(JSON.stringify(value), (_, each: unknown) => (each === 0 ? 0 : each));

describe('a value in YAML', () => {
  itUnless(withoutPyYaml, 'is read identically by PyYAML', async () => {
    const all = await samples(cases(1_000));
    const readings = readWithPyYaml(all.map(({ text }) => text));
    for (const [index, { json, text }] of all.entries())
      expect([text, withoutMinusZero(readings[index])]).toEqual([text, withoutMinusZero({ value: JSON.parse(json) })]);
  });
});

/** Fragments that look like all or part of a number, date, boolean or null. */
const part = fc.constantFrom(
  '0',
  '1',
  '7',
  '8',
  '12',
  '.',
  '_',
  '+',
  '-',
  'e',
  'E',
  'x',
  '0x',
  '0o',
  '0b',
  ':',
  'a',
  'f',
  'ee',
  '~',
  'y',
  'n',
  'yes',
  'No',
  'on',
  'OFF',
  'true',
  'True',
  'null',
  'Null',
  '.inf',
  '.NaN',
  '2026-01-31',
  '12:30',
);
const scalars = fc
  .array(part, { minLength: 1, maxLength: 5 })
  .map((parts) => parts.join(''))
  // With a trailing colon it would be a key.
  .filter((text) => !text.endsWith(':'));
/** JSON has no dates or base-60 numbers, so these are read as strings, as documented. */
const isAlwaysString = (text: string): boolean => /^\d{4}-\d\d?-\d\d?|^[-+]?\d[\d_]*(?::[0-5]?\d)+/.test(text);

describe('an unquoted scalar', () => {
  itUnless(withoutPyYaml, 'is either read as YAML 1.1 and 1.2 parsers read it, or rejected', async () => {
    const accepted: { readonly text: string; readonly value: unknown }[] = [];
    for (const scalar of await fc.sample(scalars, { numRuns: cases(2_000) })) {
      const text = `- ${scalar}\n`;
      try {
        accepted.push({ text, value: JSON.parse(jsonText(readYaml(text).value)) });
      } catch (error) {
        expect(error).toBeInstanceOf(YamlSyntaxError);
        expect(readYaml(`- "${scalar}"`).value).toEqual([scalar]);
      }
    }
    expect(accepted.length).toBeGreaterThan(cases(400));
    const readings = readWithPyYaml(accepted.map(({ text }) => text));
    for (const [index, { text, value }] of accepted.entries()) {
      expect([text, parse(text)]).toEqual([text, value]);
      if (!isAlwaysString(text.slice(2)))
        expect([text, withoutMinusZero(readings[index])]).toEqual([text, withoutMinusZero({ value })]);
    }
  });
});
