import { findEnvWarnings, parseEnv, readEnv } from '@config-guardian/values/formats';
import { quoteValue, toVariables, writeEnv } from './env-variables';
import type { FileFormat } from './file-format';
import { lineAt, FormatError, cannotEditInPlaceMessage, parsesTo, withFormatErrors } from './file-format';

/** Reads and writes .env files compatibly with dotenv, Node and shells. Only flat objects can be represented. */
export const envFile: FileFormat = {
  read: (text) => withFormatErrors(() => readEnv(text)),
  warnings: findEnvWarnings,
  write: writeEnv,
  edit(text, value) {
    const newVariables = toVariables(value);
    const entries = withFormatErrors(() => parseEnv(text));
    const updatedText = [...entries].reverse().reduce((edited, { name, value: currentText, offset, end, from, to }) => {
      const newText = Object.hasOwn(newVariables, name) ? newVariables[name] : undefined;
      if (newText === undefined) return edited.slice(0, offset) + edited.slice(end);
      if (newText === currentText) return edited;
      // Shells need the value directly after the equals sign, and a space before a comment.
      const begin = from === to ? edited.slice(0, from).trimEnd().length : from;
      return edited.slice(0, begin) + quoteValue(name, newText) + (edited[to] === '#' ? ' ' : '') + edited.slice(to);
    }, text);
    const existingNames = new Set(entries.map(({ name }) => name));
    const added = Object.fromEntries(Object.entries(newVariables).filter(([name]) => !existingNames.has(name)));
    const lines = Object.keys(added).length === 0 ? '' : writeEnv(added);
    const edited = updatedText + (lines === '' || updatedText === '' || updatedText.endsWith('\n') ? '' : '\n') + lines;
    if (!parsesTo(envFile, edited, newVariables)) throw new FormatError(cannotEditInPlaceMessage);
    return edited;
  },
  lineOf: (text, [name]) =>
    lineAt(text, withFormatErrors(() => parseEnv(text)).find((entry) => entry.name === name)?.offset ?? 0),
};
