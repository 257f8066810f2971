import { existsSync, readFileSync } from 'node:fs';

/** Accepts PEM text or a file path, and returns the PEM text. */
export function parsePem(value: string): string | undefined {
  const isPath = !value.includes('-----BEGIN') && existsSync(value);
  const pem = isPath ? tryReadFile(value) : value;
  return pem?.includes('-----BEGIN') ? pem : undefined;
}

function tryReadFile(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
}

/** PEM text and its source file, if any, so that it can be reloaded when the file changes. */
export interface Pem {
  readonly text: string;
  readonly file: string | null;
}

/** Like `parsePem`, but also records the source file. `file` is set if the value itself came from NAME_FILE. */
function parsePemSource(value: string, file: string | null = null): Pem | undefined {
  const text = parsePem(value);
  return text === undefined ? undefined : { text, file: text === value ? file : value };
}

export const pem = (description: string) => ({
  expected: `${description} in PEM format, inline or as a file path`,
  parse: parsePemSource,
});
