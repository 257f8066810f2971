import { parseEnv } from 'node:util';
import fc from 'fast-check';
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
const objects = fc.sample(
  fc.dictionary(trickyStrings, trickyStrings, { minKeys: 1, maxKeys: 3, noNullPrototype: true }),
  count,
);

describe('a file that is written for a service', () => {
  itUnless(withoutTools('sh'), 'is read back by sh, with :sh and without a dialect', () => {
    const values = fc.sample(variables, count);
    expectShellToRead(
      'sh',
      writeSamples('sh', values, (value) => hasNul(withShellNames(value))),
    );
    expectShellToRead('sh', writeSamples('env', values.map(withShellNames), hasNul));
  });

  it('is read back by Node as .env, unless a warning says that only a shell can', () => {
    for (const { value, text, warnings } of writeSamples('env', fc.sample(variables, count), hasNul))
      if (!warnings.some((warning) => warning.startsWith('Only a shell'))) expect({ ...parseEnv(text) }).toEqual(value);
  });

  it('is read back with :dotenv by the documented rules of python-dotenv', () => {
    const unquote = (text: string): string =>
      text.startsWith('"')
        ? text.slice(1, -1).replace(/\\([\\"nr])/g, (_, char: string) => ({ n: '\n', r: '\r' })[char] ?? char)
        : text.replace(/^'|'$/g, '').replaceAll('\\\\', '\\');
    for (const { value, text } of writeSamples('dotenv', fc.sample(variables, count), hasNul)) {
      const entries = [...text.matchAll(/([\w.-]+)=('[^']*'|"(?:\\"|[^"])*"|[^\n]*)\n/gy)].map(([, name, raw = '']) => [
        name,
        unquote(raw).replace(/\$\{[^}:]*(?::-([^}]*))?\}/g, '$1'),
      ]);
      expect([text, Object.fromEntries(entries)]).toEqual([text, value]);
    }
  });

  it('has one literal line for each variable with :docker', () => {
    for (const { value, text } of writeSamples('docker', fc.sample(variables, count), hasValueLike(/[\0\n]|\r$/)))
      expect(text.split(/\r?\n/).slice(0, -1)).toEqual(Object.entries(value).map((entry) => entry.join('=')));
  });

  it('is read back as TOML', () => {
    for (const { value, text } of writeSamples('toml', objects))
      expect(JSON.parse(jsonText(readToml(text)))).toEqual(value);
  });

  it('is read back as properties', () => {
    for (const { value, text } of writeSamples('properties', objects))
      expect(readProperties(text).value).toEqual(value);
  });

  it('has a map key in brackets with :spring, unless Spring keeps all of its characters', () => {
    const keys = fc.sample(
      trickyStrings.filter((key) => /^[^[\]]+$/.test(key)),
      count,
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

  it('is the string itself as text', () => {
    for (const { value, text } of writeSamples('text', fc.sample(trickyStrings, count))) expect(text).toBe(value);
  });
});
