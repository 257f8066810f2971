// A document that is imported as values is regenerated for the service, so it must parse to the same values.
import { isDeepStrictEqual } from 'node:util';
import { parseDocument } from 'yaml';
import {
  FileFormatError,
  findSecretReferences,
  formatOfFileName,
  isJsonArray,
  isJsonObject,
  isSameJsonValue,
  jsonText,
  type JsonValue,
  MalformedJson,
  parseJson,
  UnrepresentableJson,
} from '@config-guardian/values';
import { guessTypes, parseProperties, readProperties } from '@config-guardian/values/formats';
import { readYaml, YamlSyntaxError } from '@config-guardian/values/yaml';
import { renderDocument } from '../../agent/consul/render-document';
import { abortCommand } from '../../terminal/command-error';
import { FormatError } from '../../files/file-format';
import { type EntryForm, formsName } from './entry-forms';
import type { ImportedConfig } from './import-result';
import { untypedSchema } from './untyped-schema';

type ValueForm = 'json' | 'yaml' | 'properties';

export type DocumentForm = ValueForm | 'text';

export interface ImportedDocument {
  readonly form: DocumentForm;
  readonly file: Pick<ImportedConfig, 'content' | 'format' | 'original' | 'schema'>;
  /** For the report. */
  readonly decision: string;
}

/** The server's default. */
const limits = { maxDepth: 100 };
/** Names under which clients expect a document. `data` is the default of Spring Cloud Consul. */
const documentName = /^(?:data|config|configuration|settings)$/i;

export const isMultiline = (text: string): boolean => text.trim().includes('\n');

/**
 * Decides whether an entry is imported as a document with fields, or as text. Returns undefined for a plain value.
 * `earlier` is the entry's form in the last import. The entry keeps that form, and the import fails if it cannot.
 */
export function recognizeDocument(
  source: string,
  text: string,
  keepsText: boolean,
  earlier?: EntryForm,
): ImportedDocument | undefined {
  if (earlier === 'value' || earlier === 'string') return undefined;
  const name = source.slice(source.lastIndexOf('/') + 1);
  const namedFormat = formatOfFileName(name);
  const isNamed = namedFormat !== undefined || documentName.test(name);
  const form = guessForm(namedFormat, text);
  if (earlier !== undefined && earlier !== 'text') {
    const kept = (form ?? earlier) === earlier ? convert(earlier, text, isNamed) : `it now looks like ${form}`;
    if (typeof kept === 'object') return kept;
    // `kept` is now the reason for the failure, or undefined if the text has no fields.
    const line = locateSyntaxError(earlier, text);
    return rejectFormChange(source, earlier, `${kept ?? describeUnreadable(earlier)}${line ? ` (line ${line})` : ''}`);
  }
  // A single line is a document only if its name says so. A client may use a line of JSON as a string, as in a header.
  const result = form && (isNamed || isMultiline(text)) ? convert(form, text, isNamed) : undefined;
  if (result === undefined) {
    if (isMultiline(text)) return asText(text, describeUnreadable(form));
    return earlier && asText(text, 'it has no fields');
  }
  if (keepsText) return asText(text, 'of --keep-text');
  if (typeof result === 'string') return asText(text, result);
  return earlier ? asText(text, `${formsName} lists it as text`) : result;
}

const rejectFormChange = (source: string, form: ValueForm, reason: string): never =>
  abortCommand('differs', [
    `${source} was imported as ${form} with fields, but cannot keep them, because ${reason}.`,
    `Nothing was written. Change it in the source${form === 'yaml' ? ': for example, quote dates and numeric keys, and write false or "off" instead of off' : ''}.`,
    `To import it as text instead, set it to "text" in ${formsName}. Its schema and its agents then need updating too.`,
  ]);

/** Returns the document with fields, or the reason why it must stay text, or undefined if it has no fields. */
function convert(form: ValueForm, text: string, isNamed: boolean): ImportedDocument | string | undefined {
  const content = ignoreSyntaxErrors(() => readValues(form, text));
  if (!isJsonObject(content) && !isJsonArray(content)) return undefined;
  if (hasReservedField(content)) return 'it has a field named $secret or $template';
  const rendered = tryRenderDocument(form, jsonText(content));
  if (rendered === undefined || !isSameDocument(form, text, rendered))
    return `a parser could read it differently after it is rewritten as ${form}`;
  // Many texts happen to be valid YAML or properties.
  if (!isNamed && form !== 'json' && rendered !== text) return `its name does not say that it is ${form}`;
  const layout = rendered === text ? 'the same bytes' : 'the same values, without the original layout and comments';
  return {
    form,
    file: {
      content,
      format: form === 'json' ? 'json' : 'yaml',
      ...(form === 'yaml' && { original: text }),
      ...(form === 'properties' && { schema: untypedSchema(content) }),
    },
    decision: `Read as ${form}. Services get ${layout}.`,
  };
}

/** Omits the parser's message, which may quote a value. */
function locateSyntaxError(form: ValueForm, text: string): number | undefined {
  try {
    readValues(form, text);
    return undefined;
  } catch (error) {
    if (error instanceof MalformedJson) return error.position?.line;
    return error instanceof YamlSyntaxError || error instanceof FileFormatError ? error.line : undefined;
  }
}

/** Returns the text that the agent delivers, or undefined if the form cannot represent the config. */
export function tryRenderDocument(form: DocumentForm, json: string): string | undefined {
  return form === 'text' && !json.startsWith('"') ? undefined : ignoreSyntaxErrors(() => renderDocument(form, json));
}

export const asText = (text: string, reason: string): ImportedDocument => ({
  form: 'text',
  file: { content: text, format: 'text' },
  decision: `Kept as text, byte for byte, because ${reason}.`,
});

const describeUnreadable = (form: ValueForm | undefined): string =>
  form ? `it is not one ${form} document that all parsers read the same way` : 'it is not JSON, YAML or properties';

function guessForm(namedFormat: string | undefined, text: string): ValueForm | undefined {
  if (namedFormat === 'yml') return 'yaml';
  if (namedFormat !== undefined) return (['json', 'yaml', 'properties'] as const).find((form) => form === namedFormat);
  if (/^\s*[{[]/.test(text)) return 'json';
  if (!text.includes('\n')) return undefined;
  const lines = text.split('\n').filter((line) => !/^\s*(?:#|$)/.test(line));
  if (lines.every((line) => /^[\w.[\]-]+=[^\\]*$/.test(line))) return 'properties';
  return /^(?:---|- |[\w."'-]+:(?:\s|$))/.test(lines[0] ?? '') ? 'yaml' : undefined;
}

function readValues(form: ValueForm, text: string): JsonValue {
  if (form === 'json') return parseJson(text, limits);
  return form === 'yaml' ? readYaml(text).value : guessTypes(readProperties(text).value);
}

const hasReservedField = (content: JsonValue): boolean =>
  !findSecretReferences(content).next().done || jsonText(content).includes('"$template":');

/** Whether a service reads the same values from both texts. */
export function isSameDocument(form: DocumentForm, left: string, right: string): boolean {
  if (left === right) return true;
  const readsTheSame = (read: (text: string) => unknown): boolean => isDeepStrictEqual(read(left), read(right));
  const isSame = ignoreSyntaxErrors(() => {
    if (form === 'text' || !isSameJsonValue(readValues(form, left), readValues(form, right))) return false;
    if (form === 'yaml') return (['1.1', '1.2'] as const).every((version) => readsTheSame(yamlReader(version)));
    // Parsers disagree about the encoding of properties, and Spring Boot starts another document at `#---`.
    if (form === 'properties')
      return !/[^\0-\x7f]|^[#!]---/m.test(`${left}\n${right}`) && readsTheSame((text) => parseProperties(text).length);
    return true;
  });
  return isSame === true;
}

/** A second parser, which also keeps what JSON loses: the types of keys and the order of numeric ones. */
const yamlReader = (version: '1.1' | '1.2') => (text: string) => {
  const document = parseDocument(text, { version, merge: true, intAsBigInt: true, uniqueKeys: false });
  if (document.errors.length > 0) throw new FormatError('The text is not valid YAML.');
  // `readYaml` has already limited the expansion of aliases.
  return toEntries(document.toJS({ mapAsMap: true, maxAliasCount: -1 }));
};

function toEntries(value: unknown): unknown {
  if (value instanceof Map) return { entries: [...value].map(toEntries) };
  return Array.isArray(value) ? value.map(toEntries) : value;
}

const syntaxErrors = [FormatError, FileFormatError, YamlSyntaxError, MalformedJson, UnrepresentableJson];

export function ignoreSyntaxErrors<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (syntaxErrors.some((type) => error instanceof type)) return undefined;
    throw error;
  }
}
