import { isJsonObject } from '@config-guardian/values';
import { readToml, writeToml } from '@config-guardian/values/formats';
import type { FileFormat } from './file-format';
import { cannotEditInPlaceMessage, FormatError, parsesTo, withFormatErrors } from './file-format';

export const tomlFile: FileFormat = {
  read(text) {
    const value = withFormatErrors(() => readToml(text));
    // A truncated file must not empty a config.
    if (Object.keys(value).length === 0) throw new FormatError('The file contains no keys or tables.');
    return value;
  },
  write(value) {
    if (isJsonObject(value) && Object.keys(value).length === 0)
      throw new FormatError('An empty object cannot be written as TOML.');
    return withFormatErrors(() => writeToml(value));
  },
  edit(text, value) {
    if (!parsesTo(tomlFile, text, value)) throw new FormatError(cannotEditInPlaceMessage);
    return text;
  },
  lineOf: () => 1,
};
