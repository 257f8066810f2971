import { escapeControls } from './terminal-text';

/** Quotes the text as one word of a command that people copy into a shell. */
export function shellWord(text: string): string {
  if (/^[\w@%+:,./-]+$/.test(text)) return text;
  if (escapeControls(text) === text) return `'${text.replaceAll("'", `'\\''`)}'`;
  // Control characters are printed as escapes, which a shell decodes only inside $'...'.
  return `$'${escapeControls(text.replace(/['\\]/g, '\\$&'))}'`;
}
