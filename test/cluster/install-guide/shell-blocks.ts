import { readFileSync } from 'node:fs';

const fence = /^ *```sh[^\n]*\n([^]*?)^ *```$/gm;

/** Returns the document's one shell block that contains this text. Throws unless there is exactly one. */
export function findShellBlock(document: string, text: string): string {
  const blocks = [...readFileSync(document, 'utf8').matchAll(fence)].map(([, commands = '']) => commands);
  const matches = blocks.filter((commands) => commands.includes(text));
  if (matches.length !== 1)
    throw new Error(`Expected one shell block containing ${text} in ${document}, found ${matches.length}`);
  return matches[0]!;
}

/** Replaces example values in the commands. Throws if one is missing. */
export function substitute(commands: string, changes: Readonly<Record<string, string>>): string {
  return Object.entries(changes).reduce((text, [example, replacement]) => {
    if (!text.includes(example)) throw new Error(`${example} not found in\n${text}`);
    return text.replaceAll(example, replacement);
  }, commands);
}
