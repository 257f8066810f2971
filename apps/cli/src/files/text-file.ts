import { templateText } from '@config-guardian/values';
import type { FileFormat } from './file-format';
import { FormatError } from './file-format';

/** The whole file as one string. A template is written only if the caller unwraps it, because it would read back as text. */
export const textFile: FileFormat = {
  read: (text) => text,
  write(value) {
    if (templateText(value) !== undefined)
      throw new FormatError(
        'The content is a template, which would lose its secrets if it were written as plain text.',
      );
    if (typeof value !== 'string') throw new FormatError('Only a string can be written as text. Use JSON or YAML.');
    if (value.includes('\0')) throw new FormatError('A text file cannot contain a NUL character. Use JSON or YAML.');
    return value;
  },
  edit: (_text, value) => textFile.write(value),
  lineOf: () => 1,
  warnings: (text) => (text === '' ? [{ line: 1, message: 'The file is empty.' }] : []),
};
