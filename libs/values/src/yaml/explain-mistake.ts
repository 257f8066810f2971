import { YAMLException } from 'js-yaml';
import { specialSpaceInName } from '../text/special-spaces';
import { YamlMistake } from './yaml-mistake';

/** Clearer wording for library errors that mean little to a file's author. */
const inOtherWords: readonly (readonly [RegExp, string])[] = [
  [/^unexpected end of the \w+ within a flow collection/, 'An earlier { or [ is not closed'],
  [/^unexpected end of the \w+ within a \w+ quoted scalar/, 'An earlier quoted string is not closed'],
  [/^deficient indentation/, 'This line must be indented further than the key it belongs to'],
  [/^tab characters must not be used in indentation/, 'YAML must be indented with spaces, not tabs'],
  [/^nesting exceeded/, 'The value is nested too deeply'],
];

/** Problems with the text as a whole, which take precedence over the library's error position. */
const signs: readonly (readonly [RegExp, string])[] = [
  [/^(?:<{7}|={7}|>{7})(?: |$)/m, 'This is a merge conflict marker: resolve the conflict'],
  [/^```/m, 'A Markdown fence (```) is not YAML: keep only the content between the fences'],
];
/** A special space outside quotes, at the start of a line or after a colon or dash. */
const misplacedSpace = /^(?:[ \t]*|[^"'\r\n]*[:-])(?:[^\P{Zs} ]|[\u200b\u2060\ufeff])/mu;

/** Converts the library's errors to `YamlSyntaxError`, and returns other errors unchanged. */
export function mistakeOf(error: unknown, text: string): unknown {
  if (error instanceof RangeError) return new YamlMistake('The value is nested too deeply', 1, 1);
  if (!(error instanceof YAMLException)) return error;
  for (const [sign, says] of signs) {
    const found = sign.exec(text);
    if (found) return mistakeAt(text, found.index, says);
  }
  const space = misplacedSpace.exec(text);
  if (space) {
    const at = space.index + space[0].length - 1;
    return mistakeAt(text, at, `Found the special space ${specialSpaceInName(space[0])}: use a regular space`);
  }
  const at = error.mark?.position ?? 0;
  const says = inOtherWords.find(([theirs]) => theirs.test(error.reason))?.[1] ?? strayBracketIn(text, at);
  return mistakeAt(text, at, says ?? capitalised(error.reason));
}

function strayBracketIn(text: string, at: number): string | undefined {
  const sign = text.charAt(at);
  return /[,\]}]/.test(sign)
    ? `A value cannot start with ${sign}: remove it, or quote the value if it is intended`
    : undefined;
}

export function mistakeAt(text: string, offset: number, says: string): YamlMistake {
  const lines = text.slice(0, offset).split(/\r\n|\n|\r/);
  return new YamlMistake(says, lines.length, (lines.at(-1) ?? '').length + 1);
}

const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
