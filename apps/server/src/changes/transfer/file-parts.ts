import { reject } from '../../common/problems/rejected';
import type { FilePart } from './file-part';
import { jsonParts } from './json-parts';
import { yamlParts } from './yaml-parts';

/** Enough text to detect the format. */
const sniffLength = 200;
const maxLeadingWhitespace = 1024 ** 2;
/** Matches a comment, a document marker, or a key without enclosing braces. */
const yamlStart = /^(?:#|---|%YAML|(["']?)[\w-]+\1[ \t]*:(?:\s|$))/;

/** Splits a file into top-level fields, schemas and configs. `mediaType` decides only if the format is ambiguous. */
export async function* splitFile(chunks: AsyncIterable<string>, mediaType: string): AsyncGenerator<FilePart, void> {
  const rest = chunks[Symbol.asyncIterator]();
  let head = '';
  while (head.trimStart().length < sniffLength) {
    if (head.length > maxLeadingWhitespace) reject('malformed-file', 'The file begins with too much whitespace.');
    const { done, value } = await rest.next();
    if (done === true) break;
    head += value;
  }
  if (head.trim() === '') reject('malformed-file', 'The file is empty.');
  const allChunks = { [Symbol.asyncIterator]: () => prepend(head, rest) };
  yield* isYaml(head.trimStart(), mediaType) ? yamlParts(allChunks) : jsonParts(allChunks);
}

const isYaml = (text: string, mediaType: string): boolean =>
  !text.startsWith('{') && (yamlStart.test(text) || /\byaml\b/i.test(mediaType));

async function* prepend(head: string, rest: AsyncIterator<string>): AsyncGenerator<string, void> {
  yield head;
  for (let next = await rest.next(); next.done !== true; next = await rest.next()) yield next.value;
}
