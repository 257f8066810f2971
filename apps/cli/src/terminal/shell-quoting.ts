import { escapeControls } from './terminal-text';

/** Quotes a string as one shell word, for commands that the user will copy and paste. */
export function quoteForShell(text: string): string {
  if (/^[\w@%+:,./-]+$/.test(text)) return text;
  if (escapeControls(text) === text) return `'${text.replaceAll("'", `'\\''`)}'`;
  // Control characters are printed as escapes, which a shell decodes only inside $'...'.
  return `$'${escapeControls(text.replace(/['\\]/g, '\\$&'))}'`;
}
