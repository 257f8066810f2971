import {
  assertValidSyntax,
  isJsonObject,
  type JsonValue,
  type ParseLimits,
  pointerOf,
  RawNumber,
  shorten,
} from '@config-guardian/values';
import { parseReceived } from '../../common/json/received-json';
import { ErrorList } from '../../common/problems/input-errors';
import { type InputError, reject, Rejected } from '../../common/problems/rejected';
import { keyPattern } from '../../content/configs/config.rules';
import { readLargeBody, largeBodyBytes } from '../../common/json/large-body-parser';
import { maxVersion } from '../../content/schemas/expected-version';
import type { FilePart } from './file-part';

export interface ConfigEntry {
  readonly key: string;
  /** The name of the schema. */
  readonly schema: string;
  readonly content: JsonValue;
  readonly hasTemplates?: true;
  /** The only version that the import may replace, or null if it may only create the config. */
  readonly expectedVersion?: number | null;
}

/** A schema or config from an import file. */
export type FileEntry =
  | { readonly kind: 'schema'; readonly name: string; readonly content: JsonValue }
  | ({ readonly kind: 'config' } & ConfigEntry);

const configFields: ReadonlySet<string> = new Set(['schema', 'content', 'hasTemplates', 'expectedVersion']);
const fileFieldsHint = 'the top-level fields are format, project, schemas and configs';
const maxNameLength = 200;
/** The limit on entries per file, because the names of all entries are held in memory while the file is read. */
const maxEntries = 1_000_000;

/** Validates the parts of a file and yields its entries. Rejects with all errors and their line numbers. */
export async function* parseEntries(
  parts: AsyncIterable<FilePart>,
  limits: ParseLimits,
): AsyncGenerator<FileEntry, void> {
  const errors = new ErrorList();
  const seen = new Set<string>();
  for await (const part of parts) {
    const pointer = pointerOf(part.path);
    try {
      const value = await parsePart(part, limits);
      if (seen.has(pointer)) rejectPart('appears twice');
      seen.add(pointer);
      if (seen.size > maxEntries)
        reject('payload-too-large', `The file has more than ${maxEntries} entries. Split it into several files.`);
      const [field, name] = part.path;
      if (name === undefined) requireValidField(field, value);
      else {
        const entry = field === 'schemas' ? toSchemaEntry(name, value) : toConfigEntry(name, value);
        if (errors.isEmpty) yield entry;
      }
    } catch (error) {
      if (!(error instanceof Rejected) || !error.detail.errors) throw error;
      const { line } = part.position;
      errors.addAll(
        error.detail.errors.map((partError) => ({
          ...partError,
          pointer: `${shorten(pointer)}${partError.pointer ?? ''}`,
          message: `${partError.message} (line ${line})`,
        })),
      );
      if (errors.isFull) reject('validation-failed', { errors: errors.toTruncatedArray() });
    }
  }
  if (!seen.has('/format') && errors.isEmpty)
    errors.add({ pointer: '/format', keyword: 'required', message: `is required and must be 1; ${fileFieldsHint}` });
  if (!errors.isEmpty) reject('validation-failed', { errors: errors.toArray() });
}

async function parsePart({ path, text, position }: FilePart, limits: ParseLimits): Promise<JsonValue> {
  try {
    // A config entry has the shape of a request body, so the worker thread for large bodies can parse it.
    const isLongConfig = path.length === 2 && path[0] === 'configs' && text.length >= largeBodyBytes;
    if (isLongConfig) return (await readLargeBody({ bytes: Buffer.from(text), ...limits })) as JsonValue;
    return parseReceived(text, limits);
  } catch (error) {
    // Parsing again throws the syntax error with its position in the whole file.
    if (error instanceof Rejected && error.code === 'malformed-json') assertValidSyntax(text, position);
    throw error;
  }
}

/** Validates a top-level field, which produces no entry. */
function requireValidField(field: string | undefined, value: JsonValue): void {
  if (field === 'format') {
    // Some tools write integers with a decimal point.
    const format = value instanceof RawNumber ? Number(value.text) : value;
    if (format !== 1) rejectPart('must be 1, the only supported format');
  } else if (field === 'project') {
    // The exported project's name is informational. Configs are imported into the project in the URL.
    if (typeof value !== 'string') rejectPart('must be a string');
  } else if (field === 'schemas' || field === 'configs') {
    // An object would have been split into entries already. Null stands for an empty section.
    if (value !== null) rejectPart('must be an object that maps names to entries');
  } else rejectPart(`is an unknown field; ${fileFieldsHint}`);
}

function toSchemaEntry(name: string, content: JsonValue): FileEntry {
  if (!/[^\s\p{Cc}\p{Cf}]/u.test(name) || name.length > maxNameLength || name.includes('\0'))
    rejectPart(`must be a schema name: 1 to ${maxNameLength} characters, not only whitespace`);
  return { kind: 'schema', name, content };
}

function toConfigEntry(key: string, value: JsonValue): FileEntry {
  const configFieldsHint = 'a config has the fields schema (a schema name) and content';
  if (!keyPattern.test(key))
    rejectPart(
      'must be a config key: 1 to 255 ASCII letters, digits, dots, dashes or underscores, starting with a letter or digit',
    );
  if (!isJsonObject(value)) return rejectPart(`must be an object: ${configFieldsHint}`);
  const errors: InputError[] = Object.keys(value)
    .filter((name) => !configFields.has(name))
    .map((name) => ({
      pointer: pointerOf([name]),
      keyword: 'unknown',
      message: `is an unknown field; ${configFieldsHint}`,
    }));
  const { schema, content, hasTemplates, expectedVersion } = value;
  if (expectedVersion !== undefined && !isVersionOrNull(expectedVersion))
    errors.push({ pointer: '/expectedVersion', message: 'must be a positive integer or null' });
  if (hasTemplates !== undefined && hasTemplates !== true)
    errors.push({ pointer: '/hasTemplates', message: 'must be true, or be left out' });
  if (typeof schema !== 'string')
    errors.push({ pointer: '/schema', keyword: 'required', message: 'must be the name of a schema' });
  if (content === undefined) errors.push({ pointer: '/content', keyword: 'required', message: 'is required' });
  if (errors.length > 0 || typeof schema !== 'string' || content === undefined)
    return reject('validation-failed', { errors });
  return {
    kind: 'config',
    key,
    schema,
    content,
    ...(hasTemplates === true && { hasTemplates }),
    ...(isVersionOrNull(expectedVersion) && { expectedVersion }),
  };
}

const isVersionOrNull = (value: unknown): value is number | null =>
  value === null || (typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= maxVersion);

/** The pointer is relative to the part. `parseEntries` adds the part's path and line. */
const rejectPart = (message: string): never => reject('validation-failed', { errors: [{ pointer: '', message }] });
