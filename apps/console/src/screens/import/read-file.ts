import {
  type FormatName,
  inferSchema,
  type JsonObject,
  jsonText,
  type JsonValue,
  MalformedJson,
  maxFileDepth,
  parseJson,
  parseStored,
  UnrepresentableJson,
} from '@config-guardian/values';
import {
  decodeDocument,
  decodeProperties,
  decodeText,
  FileFormatError,
  type FileWarning,
  findEnvWarnings,
  guessTypes,
  readEnv,
  readProperties,
  readToml,
  rejectCarriageReturns,
  typeBySchema,
  UndecidedReferenceError,
  withKeptReferences,
} from '@config-guardian/values/formats';
import { readYaml, YamlSyntaxError } from '@config-guardian/values/yaml';
import type { ContentCheck } from '../../api/content-check';

export interface ImportedFile {
  readonly name: string;
  /** The content as JSON. */
  readonly json: string;
  /** True for a .env or .properties file, in which every value is a string. */
  readonly isUntyped: boolean;
  /** The fields of such a file that only a string keeps as written, such as `ZIP=01067`. */
  readonly stringFields: readonly string[];
  readonly warnings: readonly string[];
}

export type ImportFormat = Exclude<FormatName, 'jsonc' | 'yml'> | 'env-expanded' | 'env-literal';

const located = (name: string, message: string, line?: number): string =>
  `${name}${line === undefined ? '' : `, line ${line}`}: ${message}`;

/** Reads a file as config content. An error names the file and, if it has one, the line. */
export function readFile(name: string, bytes: Uint8Array, format: ImportFormat): ImportedFile {
  try {
    const { value, warnings = [] } = readers[format](bytes);
    const isUntyped = format.startsWith('env') || format === 'properties';
    const guessed = isUntyped ? Object.entries(guessTypes(value) as JsonObject) : [];
    return {
      name,
      json: jsonText(value),
      isUntyped,
      stringFields: guessed.flatMap(([field, each]) => (typeof each === 'string' ? field : [])),
      warnings: warnings.map(({ line, message }) => located(name, message, line)),
    };
  } catch (error) {
    const fail = (message: string, line?: number): Error => new Error(located(name, message, line), { cause: error });
    if (error instanceof UndecidedReferenceError)
      throw fail(
        `${error.message} Select the .env format that expands \${NAME}, or the one that keeps it.`,
        error.line,
      );
    if (error instanceof FileFormatError) throw fail(error.message, error.line);
    if (error instanceof YamlSyntaxError) throw fail(`${error.message}.`, error.line);
    if (error instanceof MalformedJson) throw fail(`${error.reason}.`, error.position?.line);
    if (error instanceof UnrepresentableJson)
      throw fail(error.problems.map(({ pointer, message }) => `${pointer} ${message}.`).join(' '));
    throw error;
  }
}

/**
 * Infers the schema of a file's content, as JSON. It is in this module because a second dynamic import of the readers
 * makes the bundler split the first screen into many more chunks.
 */
export const inferSchemaOf = (file: ImportedFile): string => jsonText(inferSchema(parseStored(inferValuesOf(file))));

/** Returns the file's content with the types of its inferred schema, as JSON. */
export const inferValuesOf = ({ json, isUntyped }: ImportedFile): string =>
  isUntyped ? jsonText(guessTypes(parseStored(json))) : json;

/**
 * Types the strings of a .env or .properties file by the current content and the schema, and keeps the secret
 * references of that content. All values are JSON.
 */
export async function typeValues(json: string, check: ContentCheck, currentJson = '{}'): Promise<string> {
  const validate = (values: JsonValue) => check(jsonText(values), new AbortController().signal);
  const current = parseStored(currentJson);
  return jsonText(await typeBySchema(withKeptReferences(parseStored(json), current), current, validate));
}

type Reader = (bytes: Uint8Array) => { readonly value: JsonValue; readonly warnings?: readonly FileWarning[] };

const readers: Readonly<Record<ImportFormat, Reader>> = {
  text: (bytes) => ({ value: decodeText(bytes) }),
  properties: (bytes) => readProperties(decodeProperties(bytes).text),
  env: (bytes) => {
    const text = decodeStructured(bytes);
    return { value: readEnv(text), warnings: findEnvWarnings(text) };
  },
  'env-expanded': (bytes) => ({ value: readEnv(decodeStructured(bytes), true) }),
  'env-literal': (bytes) => ({ value: readEnv(decodeStructured(bytes), false) }),
  json: (bytes) => ({ value: readJsonWithComments(decodeStructured(bytes)) }),
  yaml: (bytes) => ({ value: readUnfoldedYaml(decodeStructured(bytes)) }),
  toml: (bytes) => ({ value: readToml(decodeStructured(bytes, rejectCarriageReturns)) }),
};

/** In a structured file, the encoding and the line endings are not part of the content. */
function decodeStructured(bytes: Uint8Array, checkOriginal?: (text: string) => void): string {
  const { text } = decodeDocument(bytes);
  checkOriginal?.(text);
  return text.replace(/\r\n?/g, '\n');
}

const stringOrComment = /("[^"\\]*(?:\\.[^"\\]*)*")|\/\/.*|\/\*[^]*?\*\//g;
const stringOrTrailingComma = /("[^"\\]*(?:\\.[^"\\]*)*")|,(?=\s*[}\]])(?<![[{,]\s*,)/g;

/** Replaces a match that is not a string with spaces, which keeps the line numbers. */
const blankOut = (match: string, string: string | undefined): string => string ?? match.replace(/[^\n]/g, ' ');

const readJsonWithComments = (text: string): JsonValue =>
  parseJson(text.replace(stringOrComment, blankOut).replace(stringOrTrailingComma, blankOut), {
    maxDepth: maxFileDepth,
  });

/** YAML reads almost any other text as one string, and joins its lines with spaces. */
function readUnfoldedYaml(text: string): JsonValue {
  const { value } = readYaml(text);
  const lines = text.split('\n').filter((line) => !/^(?:\s*(?:#|$)|---\s*$)/.test(line));
  if (typeof value === 'string' && lines.length > 1 && !/^(?:--- +)?[|>]/.test(lines[0] ?? ''))
    throw new FileFormatError('As YAML, its lines would be folded into one string. Choose the format Text.');
  return value;
}
