import { indentJson, isJsonObject, parseStored } from '@config-guardian/values';
import { envFile } from '../../files/env-file';
import { propertiesText } from '../../files/properties-text';

/** Converts a config's JSON to file content. Throws if the format cannot represent the value. */
type Serializer = (text: string) => string | Promise<string>;

const yaml: Serializer = async (text) => {
  const { yamlText } = await import('@config-guardian/values/yaml');
  return yamlText(parseStored(text));
};

/** Serializers by file extension. */
export const outputFormats = {
  json: (text) => `${indentJson(text)}\n`,
  yaml,
  yml: yaml,
  env: (text) => {
    const value = parseStored(text);
    // An empty object is fine here, because the agent never parses the file back.
    return isJsonObject(value) && Object.keys(value).length === 0 ? '' : envFile.write(value);
  },
  properties: (text) => propertiesText(parseStored(text)),
} as const satisfies Readonly<Record<string, Serializer>>;

export type OutputFormat = keyof typeof outputFormats;

export function outputFormatOf(path: string): OutputFormat | undefined {
  const extension = /\.([^./\\]+)$/.exec(path)?.[1]?.toLowerCase() ?? '';
  return Object.hasOwn(outputFormats, extension) ? (extension as OutputFormat) : undefined;
}
