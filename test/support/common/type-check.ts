import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const compiler = join(process.cwd(), 'node_modules', 'typescript-7', 'bin', 'tsc');
const typeRoots = join(process.cwd(), 'node_modules', '@types');
const options = ['--strict', '--noEmit', '--target', 'es2023', '--module', 'nodenext', '--skipLibCheck'];

/**
 * Type-checks these files and returns the errors by file and line. One run checks all files, because compiler startup
 * dominates the time.
 */
export async function typeErrors(files: Readonly<Record<string, string>>): Promise<ReadonlyMap<string, string>> {
  const directory = mkdtempSync(join(tmpdir(), 'type-check-'));
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
    const run = promisify(execFile)(
      process.execPath,
      [compiler, ...options, '--typeRoots', typeRoots, '--types', 'node', '--pretty', 'false', ...Object.keys(files)],
      { cwd: directory, maxBuffer: 1024 ** 3 },
    );
    const { stdout } = await run.catch((error: { readonly stdout?: string }) => {
      if (typeof error.stdout !== 'string' || error.stdout === '') throw error;
      return { stdout: error.stdout };
    });
    const errors = [...stdout.matchAll(/^(?<file>[^\s(]+)\((?<line>\d+),\d+\): error (?<what>.*)$/gm)];
    if (stdout.trim() !== '' && errors.length === 0) throw new Error(stdout);
    return new Map(errors.map(({ groups }) => [`${groups?.['file']}:${groups?.['line']}`, groups?.['what'] ?? '']));
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Escapes the line separators that JSON allows in strings but TypeScript treats as line breaks. */
const escapeSeparators = (text: string): string =>
  text.replaceAll(/[\u2028\u2029]/g, (char) => `\\u${char.charCodeAt(0).toString(16)}`);

/**
 * Formats a JSON value as an expression. Keys are computed, because a literal `__proto__` key would set the object's
 * prototype.
 */
export function toExpression(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(toExpression).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return escapeSeparators(JSON.stringify(value));
  const fields = Object.entries(value).map(
    ([name, item]) => `[${escapeSeparators(JSON.stringify(name))}]: ${toExpression(item)}`,
  );
  return `{ ${fields.join(', ')} }`;
}
