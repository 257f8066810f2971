import { isJsonObject, type JsonValue } from '@config-guardian/values';
import { editToml, indexTomlLines, readToml, writeToml } from '@config-guardian/values/formats';
import { cannotEditInPlaceMessage, type FileFormat, FormatError, parsesTo, withFormatErrors } from './file-format';

export const tomlFile: FileFormat = {
  read(text) {
    const value = withFormatErrors(() => readToml(text));
    // A truncated file must not empty a config.
    if (Object.keys(value).length === 0) throw new FormatError('The file contains no keys or tables.');
    return value;
  },
  write(value) {
    rejectEmpty(value);
    return withFormatErrors(() => writeToml(value));
  },
  edit(text, value) {
    rejectEmpty(value);
    const edited = withFormatErrors(() => editToml(text, value));
    if (!parsesTo(tomlFile, edited, value)) throw new FormatError(cannotEditInPlaceMessage);
    return edited;
  },
  indexLines: (text) => withFormatErrors(() => indexTomlLines(text)),
};

function rejectEmpty(value: JsonValue): void {
  if (isJsonObject(value) && Object.keys(value).length === 0)
    throw new FormatError('An empty object cannot be written as TOML.');
}
