import { isJsonObject, KeptNumber, pointerOf, requireGrammar, shorten } from '@config-guardian/values';
import type { JsonValue, ParseLimits } from '@config-guardian/values';
import { parseReceived } from '../common/json/received-json';
import { ErrorList } from '../common/problems/input-errors';
import type { InputError } from '../common/problems/rejected';
import { Rejected, reject } from '../common/problems/rejected';
import { keyPattern } from '../configs/config.rules';
import { longBodies, longBodyBytes } from '../common/json/long-bodies';
import type { FilePart } from './file-part';

/** A schema or config from an import file. */
export type FileMember =
  | { readonly kind: 'schema'; readonly name: string; readonly content: JsonValue }
  | { readonly kind: 'config'; readonly key: string; readonly schema: string; readonly content: JsonValue };

const known = 'the top-level fields are format, project, schemas and configs';
const longestName = 200;
/** Limited because all names are held in memory while the file is read. */
const mostMembers = 1_000_000;

/** Validates the parts of a file and yields its entries. Rejects with all errors and their line numbers. */
export async function* membersOf(
  parts: AsyncIterable<FilePart>,
  limits: ParseLimits,
): AsyncGenerator<FileMember, void> {
  const errors = new ErrorList();
  const seen = new Set<string>();
  for await (const part of parts) {
    const pointer = pointerOf(part.path);
    try {
      const value = await valueOf(part, limits);
      if (seen.has(pointer)) wrong('', 'appears twice');
      seen.add(pointer);
      if (seen.size > mostMembers)
        reject('payload-too-large', `The file has more than ${mostMembers} entries. Split it into several files.`);
      const member = memberOf(part.path, value);
      if (member && errors.isEmpty) yield member;
    } catch (error) {
      if (!(error instanceof Rejected) || !error.detail.errors) throw error;
      const { line } = part.place;
      errors.addAll(
        error.detail.errors.map((one) => ({
          ...one,
          pointer: `${shorten(pointer)}${one.pointer ?? ''}`,
          message: `${one.message} (line ${line})`,
        })),
      );
      if (errors.isFull) reject('validation-failed', { errors: errors.toUnfinishedArray() });
    }
  }
  if (!seen.has('/format') && errors.isEmpty)
    errors.add({ pointer: '/format', keyword: 'required', message: `is required and must be 1; ${known}` });
  if (!errors.isEmpty) reject('validation-failed', { errors: errors.toArray() });
}

async function valueOf({ path, text, place }: FilePart, limits: ParseLimits): Promise<JsonValue> {
  try {
    // A config entry has the same shape as a request body, so a large one is parsed by the same worker and its content
    // stays text.
    const isLongConfig = path.length === 2 && path[0] === 'configs' && text.length >= longBodyBytes;
    if (isLongConfig) return (await longBodies.read({ bytes: Buffer.from(text), ...limits })) as JsonValue;
    return parseReceived(text, limits);
  } catch (error) {
    if (error instanceof Rejected && error.code === 'malformed-json') requireGrammar(text, place);
    throw error;
  }
}

function memberOf([section, name]: readonly string[], value: JsonValue): FileMember | undefined {
  if (name !== undefined) return section === 'schemas' ? schemaOf(name, value) : configOf(name, value);
  switch (section) {
    case 'format':
      // Some tools write integers with a decimal point.
      return value === 1 || (value instanceof KeptNumber && Number(value.text) === 1)
        ? undefined
        : wrong('', 'must be 1, the only supported format');
    case 'project':
      // The exported project's name is informational. Configs are imported into the project in the URL.
      return typeof value === 'string' ? undefined : wrong('', 'must be a string');
    case 'schemas':
    case 'configs':
      return value === null ? undefined : wrong('', 'must be an object that maps names to entries');
    default:
      return wrong('', `is an unknown field; ${known}`);
  }
}

function schemaOf(name: string, content: JsonValue): FileMember {
  if (!/[^\s\p{Cc}\p{Cf}]/u.test(name) || name.length > longestName || name.includes('\0'))
    wrong('', `must be a schema name: 1 to ${longestName} characters, not only whitespace`);
  return { kind: 'schema', name, content };
}

function configOf(key: string, value: JsonValue): FileMember {
  const needed = 'a config has the fields schema (a schema name) and content';
  if (!keyPattern.test(key))
    wrong(
      '',
      'must be a config key: 1 to 255 ASCII letters, digits, dots, dashes or underscores, starting with a letter or digit',
    );
  if (!isJsonObject(value)) return wrong('', `must be an object: ${needed}`);
  const errors: InputError[] = Object.keys(value)
    .filter((name) => name !== 'schema' && name !== 'content')
    .map((name) => ({ pointer: pointerOf([name]), keyword: 'unknown', message: `is an unknown field; ${needed}` }));
  const { schema, content } = value;
  if (typeof schema !== 'string')
    errors.push({ pointer: '/schema', keyword: 'required', message: 'must be the name of a schema' });
  if (content === undefined) errors.push({ pointer: '/content', keyword: 'required', message: 'is required' });
  if (errors.length > 0 || typeof schema !== 'string' || content === undefined)
    return reject('validation-failed', { errors });
  return { kind: 'config', key, schema, content };
}

const wrong = (pointer: string, message: string): never =>
  reject('validation-failed', { errors: [{ pointer, message }] });
