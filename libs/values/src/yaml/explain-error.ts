import { YAMLException } from 'js-yaml';
import { tooDeepMessage } from '../formats/file-limits';
import { describeMavenPlaceholder, findMavenPlaceholder } from '../text/maven-placeholder';
import { specialSpaceInName } from '../text/special-spaces';
import { YamlSyntaxError } from './yaml-syntax-error';

/** Clearer wording for library errors that mean little to a file's author. */
const rewordings: readonly (readonly [RegExp, string])[] = [
  [/^unexpected end of the \w+ within a flow collection/, 'An earlier { or [ is not closed'],
  [/^unexpected end of the \w+ within a \w+ quoted scalar/, 'An earlier quoted string is not closed'],
  [/^deficient indentation/, 'This line must be indented further than the key it belongs to'],
  [/^tab characters must not be used in indentation/, 'YAML must be indented with spaces, not tabs'],
  [/^nesting exceeded/, tooDeepMessage],
];

/** Markers that show that the text is not plain YAML. They are reported instead of the library's error. */
const markers: readonly (readonly [RegExp, string])[] = [
  [/^(?:<{7}|={7}|>{7})(?: |$)/m, 'This is a merge conflict marker: resolve the conflict'],
  [/^```/m, 'A Markdown fence (```) is not YAML: keep only the content between the fences'],
];
/** A special space outside quotes, at the start of a line or after a colon or dash. */
const misplacedSpace = /^(?:[ \t]*|[^"'\r\n]*[:-])(?:[^\P{Zs} ]|[\u200b\u2060\ufeff])/mu;

/** Converts the library's errors to `YamlSyntaxError`, and returns other errors unchanged. */
export function toYamlError(error: unknown, text: string): unknown {
  if (error instanceof RangeError) return new YamlSyntaxError(tooDeepMessage, 1, 1);
  if (!(error instanceof YAMLException)) return error;
  for (const [pattern, message] of markers) {
    const match = pattern.exec(text);
    if (match) return yamlErrorAt(text, match.index, message);
  }
  const space = misplacedSpace.exec(text);
  if (space) {
    const offset = space.index + space[0].length - 1;
    return yamlErrorAt(text, offset, `Found the special space ${specialSpaceInName(space[0])}: use a regular space`);
  }
  const offset = error.mark?.position ?? 0;
  const message =
    rewordings.find(([original]) => original.test(error.reason))?.[1] ?? describeStrayCharacter(text, offset);
  return yamlErrorAt(text, offset, message ?? capitalize(error.reason));
}

function describeStrayCharacter(text: string, offset: number): string | undefined {
  const placeholder = findMavenPlaceholder(text.slice(offset));
  if (placeholder !== undefined && text.startsWith(placeholder, offset)) return describeMavenPlaceholder(placeholder);
  const character = text.charAt(offset);
  return /[,\]}@`]/.test(character)
    ? `A value cannot start with ${character}: remove it, or quote the value if it is intended`
    : undefined;
}

export function yamlErrorAt(text: string, offset: number, message: string): YamlSyntaxError {
  const lines = text.slice(0, offset).split(/\r\n|\n|\r/);
  return new YamlSyntaxError(message, lines.length, (lines.at(-1) ?? '').length + 1);
}

const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
