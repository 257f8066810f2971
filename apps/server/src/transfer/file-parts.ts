import { reject } from '../common/problems/rejected';
import type { FilePart } from './file-part';
import { jsonParts } from './json-parts';
import { yamlParts } from './yaml-parts';
import type { YamlThread } from './yaml-thread';

/** Enough text to detect the format. */
const sniffLength = 200;
const maxLeadingWhitespace = 1024 ** 2;
/** Matches a comment, a document marker, or a key without enclosing braces. */
const yamlStart = /^(?:#|---|%YAML|(["']?)[\w-]+\1[ \t]*:(?:\s|$))/;

/**
 * Splits a file into its parts. The format is detected from the content; `type`, the media type, decides if that is
 * ambiguous.
 */
export async function* splitFile(
  chunks: AsyncIterable<string>,
  type: string,
  thread: YamlThread,
): AsyncGenerator<FilePart, void> {
  const rest = chunks[Symbol.asyncIterator]();
  let head = '';
  while (head.trimStart().length < sniffLength) {
    if (head.length > maxLeadingWhitespace) reject('malformed-file', 'The file begins with too much whitespace.');
    const { done, value } = await rest.next();
    if (done === true) break;
    head += value;
  }
  if (head.trim() === '') reject('malformed-file', 'The file is empty.');
  const whole = { [Symbol.asyncIterator]: () => prepend(head, rest) };
  yield* isYaml(head.trimStart(), type) ? yamlParts(whole, thread) : jsonParts(whole);
}

const isYaml = (text: string, type: string): boolean =>
  !text.startsWith('{') && (yamlStart.test(text) || /\byaml\b/i.test(type));

async function* prepend(head: string, rest: AsyncIterator<string>): AsyncGenerator<string, void> {
  yield head;
  for (let next = await rest.next(); next.done !== true; next = await rest.next()) yield next.value;
}
