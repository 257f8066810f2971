import { spawnSync } from 'node:child_process';
import type { SkipReason } from '../../support/runner/skip-reasons';

/** Prefer Debian's Python, which has `python3-yaml`. Another one on the PATH may not. */
const python = ['/usr/bin/python3', 'python3'].find(
  (candidate) => spawnSync(candidate, ['-c', 'import yaml'], { stdio: 'ignore' }).status === 0,
);

export const withoutPyYaml: SkipReason = python === undefined ? 'PyYAML is not installed (python3-yaml)' : undefined;

/** Dates, infinite numbers and non-string keys are tagged with their type, because JSON cannot represent them. */
const program = `
import json, sys, yaml

def plain(value):
    if isinstance(value, dict):
        return {name if isinstance(name, str) else f'{type(name).__name__} {name}': plain(own) for name, own in value.items()}
    if isinstance(value, list):
        return [plain(item) for item in value]
    if isinstance(value, float) and (value != value or abs(value) == float('inf')):
        return {'float': str(value)}
    if value is None or isinstance(value, (str, int, float)):
        return value
    return {type(value).__name__: str(value)}

def read(text):
    try:
        return {'value': plain(yaml.safe_load(text))}
    except Exception as error:
        return {'error': str(error)}

json.dump([read(text) for text in json.load(sys.stdin)], sys.stdout)
`;

export interface PythonReading {
  readonly value?: unknown;
  readonly error?: string;
}

/** Parses the texts with PyYAML, the most widely used YAML 1.1 parser. */
export function readWithPyYaml(texts: readonly string[]): readonly PythonReading[] {
  const { stdout, stderr, status } = spawnSync(python ?? 'python3', ['-c', program], {
    input: JSON.stringify(texts),
    encoding: 'utf8',
    maxBuffer: 2 ** 30,
  });
  if (status !== 0) throw new Error(stderr);
  return JSON.parse(stdout) as readonly PythonReading[];
}
