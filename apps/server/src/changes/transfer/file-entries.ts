import { isJsonObject, RawNumber, pointerOf, assertValidSyntax, shorten } from '@config-guardian/values';
import type { JsonValue, ParseLimits } from '@config-guardian/values';
import { parseReceived } from '../../common/json/received-json';
import { ErrorList } from '../../common/problems/input-errors';
import type { InputError } from '../../common/problems/rejected';
import { Rejected, reject } from '../../common/problems/rejected';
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
      if (seen.has(pointer)) rejectField('', 'appears twice');
      seen.add(pointer);
      if (seen.size > maxEntries)
        reject('payload-too-large', `The file has more than ${maxEntries} entries. Split it into several files.`);
      const entry = toEntry(part.path, value);
      if (entry && errors.isEmpty) yield entry;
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
    // A config entry has the same shape as a request body, so a large entry is parsed by the worker that parses large
    // bodies, and its content stays text.
    const isLongConfig = path.length === 2 && path[0] === 'configs' && text.length >= largeBodyBytes;
    if (isLongConfig) return (await readLargeBody({ bytes: Buffer.from(text), ...limits })) as JsonValue;
    return parseReceived(text, limits);
  } catch (error) {
    if (error instanceof Rejected && error.code === 'malformed-json') assertValidSyntax(text, position);
    throw error;
  }
}

function toEntry([section, name]: readonly string[], value: JsonValue): FileEntry | undefined {
  if (name !== undefined) return section === 'schemas' ? toSchemaEntry(name, value) : toConfigEntry(name, value);
  switch (section) {
    case 'format':
      // Some tools write integers with a decimal point.
      return value === 1 || (value instanceof RawNumber && Number(value.text) === 1)
        ? undefined
        : rejectField('', 'must be 1, the only supported format');
    case 'project':
      // The exported project's name is informational. Configs are imported into the project in the URL.
      return typeof value === 'string' ? undefined : rejectField('', 'must be a string');
    case 'schemas':
    case 'configs':
      return value === null ? undefined : rejectField('', 'must be an object that maps names to entries');
    default:
      return rejectField('', `is an unknown field; ${fileFieldsHint}`);
  }
}

function toSchemaEntry(name: string, content: JsonValue): FileEntry {
  if (!/[^\s\p{Cc}\p{Cf}]/u.test(name) || name.length > maxNameLength || name.includes('\0'))
    rejectField('', `must be a schema name: 1 to ${maxNameLength} characters, not only whitespace`);
  return { kind: 'schema', name, content };
}

function toConfigEntry(key: string, value: JsonValue): FileEntry {
  const configFieldsHint = 'a config has the fields schema (a schema name) and content';
  if (!keyPattern.test(key))
    rejectField(
      '',
      'must be a config key: 1 to 255 ASCII letters, digits, dots, dashes or underscores, starting with a letter or digit',
    );
  if (!isJsonObject(value)) return rejectField('', `must be an object: ${configFieldsHint}`);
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

const rejectField = (pointer: string, message: string): never =>
  reject('validation-failed', { errors: [{ pointer, message }] });
