import { spawnSync } from 'node:child_process';
import { parseEnv } from 'node:util';
import * as fc from 'fast-check';
import { envFile } from '../../../apps/cli/src/files/env-file';
import { FormatError } from '../../../apps/cli/src/files/file-format';
import { cases } from '../../support/runner/cases';
import { itUnless, withoutTools } from '../../support/runner/skip-reasons';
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

describe('variables in a .env file', () => {
  it('round-trip through write and read', () => {
    expect(samples.length).toBeGreaterThan(cases(100));
    for (const { value, text } of samples) expect([text, envFile.read(text)]).toEqual([text, value]);
  });

  it('are read identically by Node', () => {
    for (const { value, text } of samples) expect([text, { ...parseEnv(text) }]).toEqual([text, value]);
  });

  itUnless(withoutTools('sh', 'env'), 'are read identically by a shell, without executing anything', () => {
    for (const { value, text } of samples.slice(0, cases(20))) {
      const { stdout, stderr } = spawnSync('sh', ['-c', `set -a\n${text}\nenv -0`], {
        env: { PATH: process.env['PATH'] },
      });
      const shellVariables = stdout
        .toString()
        .split('\0')
        .filter((line) => line.startsWith('T_'));
      expect([text, stderr.toString(), shellVariables.sort()]).toEqual([
        text,
        '',
        Object.entries(value)
          .map(([name, variableValue]) => `${name}=${variableValue}`)
          .sort(),
      ]);
    }
  });
});
