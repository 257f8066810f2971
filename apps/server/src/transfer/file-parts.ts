import { reject } from '../common/problems/rejected';
import type { FilePart } from './file-part';
import { jsonParts } from './json-parts';
import { yamlParts } from './yaml-parts';
import type { YamlThread } from './yaml-thread';

/** Enough text to detect the format. */
const enough = 200;
const mostSpace = 1024 ** 2;
/** Matches a comment, a document marker, or a key without enclosing braces. */
const beginsAsYaml = /^(?:#|---|%YAML|(["']?)[\w-]+\1[ \t]*:(?:\s|$))/;

/**
 * Splits a file into its parts. The format is detected from the content; `type`, the media type, decides if that is
 * ambiguous.
 */
export async function* partsOf(
  chunks: AsyncIterable<string>,
  type: string,
  thread: YamlThread,
): AsyncGenerator<FilePart, void> {
  const rest = chunks[Symbol.asyncIterator]();
  let head = '';
  while (head.trimStart().length < enough) {
    if (head.length > mostSpace) reject('malformed-file', 'The file begins with too much whitespace.');
    const { done, value } = await rest.next();
    if (done === true) break;
    head += value;
  }
  if (head.trim() === '') reject('malformed-file', 'The file is empty.');
  const whole = { [Symbol.asyncIterator]: () => behind(head, rest) };
  yield* isYaml(head.trimStart(), type) ? yamlParts(whole, thread) : jsonParts(whole);
}

const isYaml = (text: string, type: string): boolean =>
  !text.startsWith('{') && (beginsAsYaml.test(text) || /\byaml\b/i.test(type));

async function* behind(head: string, rest: AsyncIterator<string>): AsyncGenerator<string, void> {
  yield head;
  for (let next = await rest.next(); next.done !== true; next = await rest.next()) yield next.value;
}
