import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { envFile } from '../../../apps/cli/src/files/env-file';
import { FormatError } from '../../../apps/cli/src/files/file-format';
import { cases } from '../../support/runner/cases';
import { itUnless } from '../../support/runner/skip-reasons';
import { texts } from './generated-values';

const names = fc.stringMatching(/^[A-Z][A-Z0-9_]{0,5}$/).map((name) => `T_${name}`);
const values = fc.oneof(
  texts,
  fc.string({ unit: fc.constantFrom(...'ab 1#=\'"`\\$()\n\r;&|<>~*.:') }),
  fc.constantFrom('C:\\temp\\', "it's $HOME", 'a`id`b', '$(id)', '"quoted"', 'red#ff0000', ' #x'),
);
const variables = fc.dictionary(names, values, { minKeys: 1, maxKeys: 4 });

/** Samples of variables with their .env text. Values that cannot be written are rejected and skipped. */
let samples: readonly { readonly value: Record<string, string>; readonly text: string }[];
beforeAll(async () => {
  samples = (await fc.sample(variables, { numRuns: cases(300) })).flatMap((value) => {
    const plainObject = { ...value };
    try {
      return [{ value: plainObject, text: envFile.write(plainObject) }];
    } catch (error) {
      expect(error).toBeInstanceOf(FormatError);
      return [];
    }
  });
});

/** CI installs dotenv globally, because the product does not depend on it. */
const dotenv = join(execFileSync('npm', ['root', '--global'], { encoding: 'utf8' }).trim(), 'dotenv');
const withoutDotenv = existsSync(dotenv) ? undefined : 'dotenv is not installed globally (npm install --global dotenv)';

describe('variables in a .env file', () => {
  itUnless(withoutDotenv, 'are read identically by dotenv', () => {
    const { parse } = jest.requireActual<{ parse: (text: string) => unknown }>(dotenv);
    for (const { value, text } of samples) expect([text, parse(text)]).toEqual([text, value]);
  });

  itUnless(withoutDotenv, 'are either read as dotenv reads them or rejected', async () => {
    const { parse } = jest.requireActual<{ parse: (text: string) => unknown }>(dotenv);
    const part = fc.constantFrom(
      'a',
      'B1',
      ' ',
      '\t',
      '#',
      ' # why',
      '"',
      "'",
      '`',
      '=',
      ',',
      '\\',
      '\\n',
      '\\r',
      '\\t',
      '\\"',
      '$',
      '${X}',
      'C:\\temp',
      '\n',
    );
    const quote = fc.constantFrom('', '', '"', "'", '`');
    const lines = fc.tuple(quote, fc.array(part, { minLength: 1, maxLength: 6 })).map(([quoteChar, parts]) => {
      return `A=${quoteChar}${parts.join('')}${quoteChar}\nB=2\n`;
    });
    let acceptedCount = 0;
    for (const text of await fc.sample(lines, { numRuns: cases(2_000) })) {
      let parsed: unknown;
      try {
        parsed = envFile.read(text);
      } catch (error) {
        expect(error).toBeInstanceOf(FormatError);
        continue;
      }
      expect([text, parsed]).toEqual([text, parse(text)]);
      acceptedCount += 1;
    }
    expect(acceptedCount).toBeGreaterThan(500);
  });
});
