import type { JsonValue } from '@config-guardian/values';
import {
  type EnvEntry,
  expandReferences,
  findEnvWarnings,
  parseEnv,
  readEnv,
  UndecidedReferenceError,
} from '@config-guardian/values/formats';
import { quoteValue, toVariables, writeEnv } from './env-variables';
import {
  cannotEditInPlaceMessage,
  type FileFormat,
  FormatError,
  indexLineStarts,
  parsesTo,
  withFormatErrors,
} from './file-format';

/**
 * Reads and writes .env files compatibly with dotenv, Node and shells. Only flat objects can be represented. `expand`
 * says whether `${NAME}` is a reference. If it is undefined, a file in which that matters is rejected.
 */
export const envFileWith = (expand: boolean | undefined): FileFormat => ({
  read: (text) => read(text, expand),
  warnings: (text) => (expand === undefined ? findEnvWarnings(text) : []),
  write: writeEnv,
  edit: (text, value) => edit(text, value, expand ?? false),
  indexLines(text) {
    const offsets = new Map(withFormatErrors(() => parseEnv(text)).map(({ name, offset }) => [name, offset]));
    const lineAt = indexLineStarts(text);
    return ([name = '']) => lineAt(offsets.get(name) ?? 0);
  },
});

export const envFile = envFileWith(undefined);

const read = (text: string, expand: boolean | undefined): JsonValue =>
  withFormatErrors(() => {
    try {
      return readEnv(text, expand);
    } catch (error) {
      if (!(error instanceof UndecidedReferenceError)) throw error;
      throw new FormatError(
        `${error.message} Add --expand to do the same, or --no-expand to store it as written.`,
        error.line,
      );
    }
  });

function edit(text: string, value: JsonValue, expand: boolean): string {
  const newVariables = toVariables(value);
  const newTextOf = (name: string): string | undefined =>
    Object.hasOwn(newVariables, name) ? newVariables[name] : undefined;
  // A line keeps its references as long as they expand to the new value.
  const textAfterEdit = ({ name, value: written, isLiteral }: EnvEntry): string | undefined =>
    expand && !isLiteral
      ? expandReferences(written, (other) => (other === name ? undefined : newTextOf(other)))
      : written;
  const entries = withFormatErrors(() => parseEnv(text));
  const updatedText = [...entries].reverse().reduce((edited, entry) => {
    const { name, offset, end, from, to } = entry;
    const newText = newTextOf(name);
    if (newText === undefined) return edited.slice(0, offset) + edited.slice(end);
    if (newText === textAfterEdit(entry)) return edited;
    // Shells need the value directly after the equals sign, and a space before a comment.
    const begin = from === to ? edited.slice(0, from).trimEnd().length : from;
    return edited.slice(0, begin) + quoteValue(name, newText) + (edited[to] === '#' ? ' ' : '') + edited.slice(to);
  }, text);
  const existingNames = new Set(entries.map(({ name }) => name));
  const added = Object.fromEntries(Object.entries(newVariables).filter(([name]) => !existingNames.has(name)));
  const lines = Object.keys(added).length === 0 ? '' : writeEnv(added);
  const edited = updatedText + (lines === '' || updatedText === '' || updatedText.endsWith('\n') ? '' : '\n') + lines;
  if (!parsesTo(envFileWith(expand), edited, newVariables)) throw new FormatError(cannotEditInPlaceMessage);
  return edited;
}
