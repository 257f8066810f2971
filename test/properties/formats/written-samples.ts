import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { FormatError } from '../../../apps/cli/src/files/file-format';
import { type OutputFormat, outputFormats } from '../../../apps/cli/src/files/output-formats';
import { texts } from './generated-values';

const joined = (fragments: readonly string[], maxLength: number): fc.Arbitrary<string> =>
  fc.array(fc.constantFrom(...fragments), { minLength: 1, maxLength }).map((parts) => parts.join(''));

/** Strings that some reader takes for another type, or for quoting, an escape or a variable. */
export const trickyStrings = fc.oneof(
  texts,
  joined([...'ab 1#=\'"`\\$(){}\n\r;&|<>~*.:!', '${x}', '${x:-y}', '\\n', '\\u0041'], 8),
  joined([...'0179,._:+-eExXoObBfT Z', '0X1F', '2001-1-1', '1:2:3', 'iNf', 'nAn', '80,443'], 4),
  fc.mixedCase(
    fc.constantFrom('yes', 'no', 'on', 'off', 'true', 'false', 'null', 'y', 'n', '.inf', '.nan', 'oﬀ', 'yeſ', '<<'),
  ),
);

export type Variables = Readonly<Record<string, string>>;

export const variables: fc.Arbitrary<Variables> = fc.dictionary(
  fc.oneof(fc.stringMatching(/^T_\w{1,4}$/), fc.stringMatching(/^T_[a-c.-]{1,3}$/)),
  trickyStrings,
  { minKeys: 1, maxKeys: 3, noNullPrototype: true },
);

export interface WrittenSample<Value> {
  readonly value: Value;
  readonly text: string;
  readonly warnings: readonly string[];
}

/** Writes each value. Fails unless the format rejects exactly the values that match `isRejected`. */
export function writeSamples<Value>(
  format: OutputFormat,
  values: readonly Value[],
  isRejected: (value: Value) => boolean = () => false,
): readonly WrittenSample<Value>[] {
  const samples: WrittenSample<Value>[] = [];
  for (const value of values) {
    const warnings: string[] = [];
    const write = (): string => outputFormats[format](JSON.stringify(value), (warning) => warnings.push(warning));
    if (isRejected(value)) expect(write).toThrow(FormatError);
    else samples.push({ value, text: write(), warnings });
  }
  expect(samples.length).toBeGreaterThan(values.length / 3);
  return samples;
}

export const hasValueLike =
  (pattern: RegExp) =>
  (value: Variables): boolean =>
    Object.values(value).some((text) => pattern.test(text));

export const withShellNames = (value: Variables): Variables =>
  Object.fromEntries(Object.entries(value).filter(([name]) => /^\w+$/.test(name)));

/** Evaluates all samples in one shell, and fails if it reports an error. */
export function expectShellToRead(shell: string, samples: readonly WrittenSample<Variables>[]): void {
  const script = samples.map(({ value, text }) => {
    const names = Object.keys(withShellNames(value));
    return `${text}${names.map((name) => `printf '%s\\0' "\${${name}?}"; unset ${name}\n`).join('')}`;
  });
  const input = `set -e\n${script.join('')}`;
  const read = execFileSync(shell, { input, encoding: 'utf8', maxBuffer: 2 ** 28 })
    .split('\0')
    .slice(0, -1);
  expect(read).toEqual(samples.flatMap(({ value }) => Object.values(withShellNames(value))));
}
