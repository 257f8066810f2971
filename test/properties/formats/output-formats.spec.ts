import { parseEnv } from 'node:util';
import * as fc from 'fast-check';
import { jsonText } from '@config-guardian/values';
import { readProperties, readToml } from '@config-guardian/values/formats';
import { cases } from '../../support/runner/cases';
import { itUnless, withoutTools } from '../../support/runner/skip-reasons';
import {
  expectShellToRead,
  hasValueLike,
  trickyStrings,
  variables,
  withShellNames,
  writeSamples,
} from './written-samples';

const count = cases(150);
const hasNul = hasValueLike(/\0/);
const objects = fc.dictionary(trickyStrings, trickyStrings, { minKeys: 1, maxKeys: 3, noNullPrototype: true });

describe('a file that is written for a service', () => {
  itUnless(withoutTools('sh'), 'is read back by sh, with :sh and without a dialect', async () => {
    const values = await fc.sample(variables, { numRuns: count });
    expectShellToRead(
      'sh',
      writeSamples('sh', values, (value) => hasNul(withShellNames(value))),
    );
    expectShellToRead('sh', writeSamples('env', values.map(withShellNames), hasNul));
  });

  it('is read back by Node as .env, unless a warning says that only a shell can', async () => {
    for (const { value, text, warnings } of writeSamples('env', await fc.sample(variables, { numRuns: count }), hasNul))
      if (!warnings.some((warning) => warning.startsWith('Only a shell'))) expect({ ...parseEnv(text) }).toEqual(value);
  });

  it('is read back with :dotenv by the documented rules of python-dotenv', async () => {
    const unquote = (text: string): string =>
      text.startsWith('"')
        ? text.slice(1, -1).replace(/\\([\\"nr])/g, (_, char: string) => ({ n: '\n', r: '\r' })[char] ?? char)
        : text.replace(/^'|'$/g, '').replaceAll('\\\\', '\\');
    for (const { value, text } of writeSamples('dotenv', await fc.sample(variables, { numRuns: count }), hasNul)) {
      const entries = [...text.matchAll(/([\w.-]+)=('[^']*'|"(?:\\"|[^"])*"|[^\n]*)\n/gy)].map(([, name, raw = '']) => [
        name,
        unquote(raw).replace(/\$\{[^}:]*(?::-([^}]*))?\}/g, '$1'),
      ]);
      expect([text, Object.fromEntries(entries)]).toEqual([text, value]);
    }
  });

  it('has one literal line for each variable with :docker', async () => {
    for (const { value, text } of writeSamples(
      'docker',
      await fc.sample(variables, { numRuns: count }),
      hasValueLike(/[\0\n]|\r$/),
    ))
      expect(text.split(/\r?\n/).slice(0, -1)).toEqual(Object.entries(value).map((entry) => entry.join('=')));
  });

  it('is read back as TOML', async () => {
    for (const { value, text } of writeSamples('toml', await fc.sample(objects, { numRuns: count })))
      expect(JSON.parse(jsonText(readToml(text)))).toEqual(value);
  });

  it('is read back as properties', async () => {
    for (const { value, text } of writeSamples('properties', await fc.sample(objects, { numRuns: count })))
      expect(readProperties(text).value).toEqual(value);
  });

  it('has a map key in brackets with :spring, unless Spring keeps all of its characters', async () => {
    const keys = await fc.sample(
      trickyStrings.filter((key) => /^[^[\]]+$/.test(key)),
      { numRuns: count },
    );
    for (const { value, text } of writeSamples(
      'spring',
      keys.map((key) => ({ map: { [key]: key } })),
    )) {
      const [key = ''] = Object.keys(value.map);
      const names = [`map[${key}]`, ...(/^[\w.-]+$/.test(key) ? [`map.${key}`] : [])];
      expect(names.map((name) => ({ [name]: key }))).toContainEqual(readProperties(text).value);
    }
  });

  it('is the string itself as text', async () => {
    for (const { value, text } of writeSamples('text', await fc.sample(trickyStrings, { numRuns: count })))
      expect(text).toBe(value);
  });
});
