/**
 * Human-readable output. A string is always exactly one line, so a line break in an interpolated name or note cannot
 * forge a line. Pass an array for several lines.
 */
export type Lines = string | readonly string[];

/** C0 and C1 controls except tab, bidirectional controls, and the Unicode line and paragraph separators. */
const controlCharacters = /[^\P{Cc}\t]|[\p{Bidi_Control}\u2028\u2029]/gu;

/**
 * The first character of a command to a CI runner. GitHub Actions obeys `::error::` at the start of a line, even after
 * spaces. It obeys `##[error]` anywhere, as Azure Pipelines does `##vso[…]`, so quoting the text would not be enough.
 */
const runnerCommands = /:(?<=^\s*:)(?=:[a-z].*::)|#(?=#[a-z]*\[)/gi;

const toJsonEscape = (char: string): string =>
  char === '\n' ? '\\n' : `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Replaces the characters that a terminal or a CI runner would act on with their JSON escapes. */
export const escapeControls = (text: string): string =>
  text.replace(controlCharacters, toJsonEscape).replace(runnerCommands, toJsonEscape);

export const toLines = (lines: Lines): readonly string[] => (typeof lines === 'string' ? [lines] : lines);

/** Renders output for a terminal. All human-readable output of `cg` goes through this function. */
export const terminalText = (lines: Lines): string =>
  toLines(lines)
    .map((line) => `${escapeControls(line)}\n`)
    .join('');

/** Prints a message on stderr. */
export const printMessage = (lines: Lines): void => void process.stderr.write(terminalText(lines));

/** Indents all lines but the first. */
export const hangingIndent = (lines: readonly string[], width = 2): readonly string[] =>
  lines.map((line, index) => (index === 0 ? line : ' '.repeat(width) + line));
