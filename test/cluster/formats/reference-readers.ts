import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { jsonText, type JsonValue } from '@config-guardian/values';
import type { SkipReason } from '../../support/runner/skip-reasons';

const succeeds = (program: string, ...args: string[]): boolean =>
  spawnSync(program, args, { stdio: 'ignore' }).status === 0;

export const withoutJdk: SkipReason = succeeds('javac', '-version') ? undefined : 'A JDK is not installed';

const options = { encoding: 'utf8', maxBuffer: 2 ** 30 } as const;

/** Reads each file with `java.util.Properties`. Null stands for a file that Java rejects. */
export function readWithJava(files: readonly Buffer[]): readonly (Record<string, string> | null)[] {
  const input = files.map((bytes) => `${bytes.toString('base64')}\n`).join('');
  const output = execFileSync('java', [join(__dirname, 'PrintProperties.java')], { ...options, input });
  return output
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Record<string, string> | null);
}

/** Python compares the values itself, because it can keep all digits and tell integers from floats. */
const tomlProgram = `
import datetime, decimal, json, sys, tomllib

def same(theirs, ours):
    if isinstance(theirs, (datetime.date, datetime.time)):
        return isinstance(ours, str) and tomllib.loads(f'v = {ours}')['v'] == theirs
    if type(theirs) is not type(ours):
        return False
    if isinstance(theirs, dict):
        return theirs.keys() == ours.keys() and all(same(theirs[name], ours[name]) for name in theirs)
    if isinstance(theirs, list):
        return len(theirs) == len(ours) and all(map(same, theirs, ours))
    return theirs == ours

def compare(text, ours):
    try:
        theirs = tomllib.loads(text, parse_float=decimal.Decimal)
    except tomllib.TOMLDecodeError as error:
        return f'rejected: {error}'
    return 'same' if same(theirs, json.loads(ours, parse_float=decimal.Decimal)) else f'read as {theirs!r}'

json.dump([compare(text, ours) for text, ours in json.load(sys.stdin.buffer)], sys.stdout)
`;

/** Returns `same` for each text that Python's `tomllib` reads as the given value, and otherwise what it does instead. */
export function compareWithTomllib(files: readonly { text: string; value: JsonValue }[]): readonly string[] {
  const input = JSON.stringify(files.map(({ text, value }) => [text, jsonText(value)]));
  return JSON.parse(execFileSync('python3', ['-c', tomlProgram], { ...options, input })) as readonly string[];
}
