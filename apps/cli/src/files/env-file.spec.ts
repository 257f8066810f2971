import { parseEnv } from 'node:util';
import * as fc from 'fast-check';
import { withTypesOf } from '@config-guardian/values/formats';
import { cases } from '../../../../test/support/runner/cases';
import type { JsonValue } from '@config-guardian/values';
import { envFile } from './env-file';
import { toEnvVariables } from './env-variables';
import { FormatError } from './file-format';

const text = `# of the shop
export PORT=8080 # not 80
NAME='the "shop"'
GREETING="one\\ntwo"
EMPTY=
`;

describe('envFile', () => {
  it('reads quoted and unquoted values as strings', () => {
    const expected = { PORT: '8080', NAME: 'the "shop"', GREETING: 'one\ntwo', EMPTY: '' };
    expect(envFile.read(text)).toEqual(expected);
    expect(parseEnv(text)).toEqual(expected);
  });

  it('preserves comments and unchanged lines', () => {
    const value = { PORT: 9090, GREETING: 'one\ntwo', EMPTY: '', FRESH: "it's" };
    const expected = text.replace('8080', '9090').replace(/NAME=.*\n/, '');
    expect(envFile.edit(text, value)).toBe(`${expected}FRESH="it's"\n`);
  });

  it('fills in an empty value directly after the equals sign, as shells require', () => {
    const edited = envFile.edit('API_KEY= # yours\nHOST=\nPORT="1"# one\n', { API_KEY: 'k', HOST: 'a', PORT: '2' });
    expect(edited).toBe('API_KEY=k # yours\nHOST=a\nPORT=2 # one\n');
  });

  it('writes files that Node parses to the same values', async () => {
    const names = fc.stringMatching(/^[A-Z_][A-Z0-9_]{0,5}$/);
    const values = fc.string({ unit: fc.constantFrom(...'ab 1#=\'"\\$\n.:') });
    const property = fc.property(fc.dictionary(names, values, { minKeys: 1 }), (input) => {
      let written: string;
      try {
        written = envFile.write(input);
      } catch (error) {
        expect(error).toBeInstanceOf(FormatError);
        return;
      }
      expect(envFile.read(written)).toEqual({ ...input });
      expect(parseEnv(written)).toEqual({ ...input });
    });
    await fc.assert(property, { numRuns: cases(300) });
  });

  it('restores the type of a value that matches the stored config', () => {
    const stored: JsonValue = { PORT: 8080, NAME: '1', DEBUG: true };
    expect(withTypesOf({ PORT: '8080', NAME: '1', DEBUG: 'false' }, stored)).toEqual({
      PORT: 8080,
      NAME: '1',
      DEBUG: 'false',
    });
  });

  it.each([
    ['A=1\nB 2', 2, 'NAME=value'],
    ['A="x', 1, 'unmatched quote'],
    ['A=1\nA=2', 2, 'appears twice'],
    ['A=red#ff0000', 1, 'single quotes'],
    ["A=1\nDIR='C:\\'\nB='x'", 2, 'a backslash before its closing quote'],
  ])('reports the error and line for %j', (invalid, line, message) => {
    expect(() => envFile.read(invalid)).toThrow(
      expect.objectContaining({ line, message: expect.stringContaining(message) as string }) as Error,
    );
  });

  it.each(['\u00a0A=1', 'A\u00a0=1', 'A=\u00a01', 'A=1\u3000', 'A=1\u200b', 'A=1\u00a0# one', "A='1'\u00a0"])(
    'rejects the special space in %j, which would become part of the name or value',
    (invalid) => {
      const error: unknown = expect.objectContaining({
        line: 2,
        message: expect.stringContaining('a special space') as string,
      });
      expect(() => envFile.read(`B=2\n${invalid}\nC=3`)).toThrow(error as Error);
    },
  );

  it('keeps a special space inside a value or in quotes', () => {
    expect(envFile.read("PRICE=10\u00a0€\nGAP='\u3000'\n")).toEqual({ PRICE: '10\u00a0€', GAP: '\u3000' });
  });

  it('rejects nested values', () => {
    expect(() => envFile.write({ a: { b: 1 } })).toThrow('/a is nested');
  });

  it('converts nested values to JSON, and separates invalid names from usable variables', () => {
    expect(toEnvVariables({ PORT: 1, db: { host: 'a' }, 'x=y': 1, 'a b': 'c', '': 1 })).toEqual({
      texts: { PORT: '1', db: '{"host":"a"}' },
      nested: ['db'],
      invalidNames: ['x=y', 'a b', ''],
    });
  });
});
