import {
  appendToken,
  getOwnField,
  isJsonObject,
  type JsonValue,
  referencedSecretName,
  scalarToString,
  templateText,
} from '@config-guardian/values';
import { parseProperties, readProperties } from '@config-guardian/values/formats';
import { cannotEditInPlaceMessage, type FileFormat, FormatError, parsesTo, withFormatErrors } from './file-format';
import { propertiesText } from './properties-text';

/** Java properties with their names as written. Only flat objects can be represented, and all values read as strings. */
export const propertiesFile: FileFormat = {
  read(text) {
    const { value } = withFormatErrors(() => readProperties(text));
    // A truncated file must not empty a config.
    if (Object.keys(value).length === 0) throw new FormatError('The file contains no properties.');
    return value;
  },
  write: (value) => propertiesText(toProperties(value)),
  edit(text, value) {
    const properties = toProperties(value);
    const entries = withFormatErrors(() => parseProperties(text));
    const effectiveEntries = new Map(entries.map((entry) => [entry.name, entry]));
    const added = Object.entries(properties).filter(([name]) => !effectiveEntries.has(name));
    let [edited, copiedUpTo] = ['', 0];
    for (const entry of entries) {
      const { name, start, end, prefix, isOpen } = entry;
      const newValue = getOwnField(properties, name) as string | undefined;
      const isKept = newValue === entry.value || (newValue !== undefined && effectiveEntries.get(name) !== entry);
      if (isKept && !(isOpen && added.length > 0)) continue;
      const line = newValue === undefined ? '' : propertyLine(name, newValue, prefix);
      edited += text.slice(copiedUpTo, start) + (text[end - 1] === '\n' ? line : line.slice(0, -1));
      copiedUpTo = end;
    }
    edited += text.slice(copiedUpTo);
    if (added.length > 0)
      edited += (edited === '' || edited.endsWith('\n') ? '' : '\n') + propertiesText(Object.fromEntries(added));
    if (!parsesTo(propertiesFile, edited, properties)) throw new FormatError(cannotEditInPlaceMessage);
    return edited;
  },
  indexLines(text) {
    const lines = new Map<string | undefined, number>(parseProperties(text).map(({ name, line }) => [name, line]));
    return ([name]) => lines.get(name) ?? 1;
  },
  warnings: (text) => readProperties(text).warnings,
};

/** Writes one property, after the name and separator that the file already has. */
function propertyLine(name: string, value: string, prefix: string | undefined): string {
  if (prefix === undefined) return propertiesText({ [name]: value });
  // After a space as the separator, a leading = or : would count as part of the separator.
  return prefix + propertiesText({ '': value }).slice(1).replace(/^[=:]/, '\\$&');
}

/** Converts a config's fields to strings. Nested values are rejected, because they would read back as flat names. */
function toProperties(value: JsonValue): Readonly<Record<string, string>> {
  if (!isJsonObject(value)) throw new FormatError('Only an object can be written as properties.');
  if (Object.keys(value).length === 0) throw new FormatError('An empty object cannot be written as properties.');
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => {
      const text = scalarToString(field);
      if (text !== undefined) return [name, text];
      const isSecret = referencedSecretName(field) !== undefined;
      const kind = isSecret ? 'a secret reference' : templateText(field) === undefined ? 'nested' : 'a template';
      throw new FormatError(
        `${appendToken('', name)} is ${kind}, which .properties files do not support. Store this config as JSON, YAML or TOML, or the whole file as text.`,
      );
    }),
  );
}
