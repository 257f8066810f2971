// A text config is stored byte for byte, but git converts line endings under `core.autocrlf` or a `text` attribute.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { abortCommand } from '../../../terminal/command-error';
import { replaceFile } from '../../../files/replace-file';
import type { GitFolder } from './git-folder';
import type { LocalConfig } from '../directory/local-configs';

export const attributesFileName = '.gitattributes';

/** Returns the line of `.gitattributes` that turns the conversion off for a file. */
function attributeLine(name: string): string {
  // Escape glob characters. A pattern cannot contain a space, so `?` stands in for it.
  const pattern = name.replace(/[*?[]/g, '\\$&').replaceAll(' ', '?');
  return `/${pattern} -text`;
}

/** Tells git to commit and check out the file unchanged on every machine. */
export function keepLineEndings(directory: string, name: string): void {
  const path = join(directory, attributesFileName);
  const text = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const line = attributeLine(name);
  if (text.split(/\r?\n/).includes(line)) return;
  const lineBreak = text.includes('\r\n') ? '\r\n' : '\n';
  replaceFile(path, text + (text === '' || text.endsWith('\n') ? '' : lineBreak) + line + lineBreak);
}

/** Fails if git converts one of the text files, because this machine and CI would then send different bytes. */
export async function requireExactLineEndings(
  git: GitFolder,
  directory: string,
  files: readonly LocalConfig[],
): Promise<void> {
  const crlfFiles = files.filter(({ format, bytes }) => format === 'text' && bytes.includes('\r\n'));
  if (crlfFiles.length === 0) return;
  const names = await git.findConvertedFiles(crlfFiles.map(({ name }) => name));
  if (names.length === 0) return;
  abortCommand('differs', [
    `Nothing was changed. git converts the line endings of ${names.map((name) => join(directory, name)).join(', ')} ` +
      `(CRLF here, LF in commits), but text is stored byte for byte. Add to ${join(directory, attributesFileName)}:`,
    ...names.map(attributeLine),
    'Then save each file with the line endings that its config should have.',
  ]);
}
