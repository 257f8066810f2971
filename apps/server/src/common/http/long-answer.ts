import { StreamableFile } from '@nestjs/common';
import { Readable } from 'node:stream';
import { Slices } from '../slices';
import { jsonText } from '@config-guardian/values';

/** Pages have at most 200 items, but an import result lists every config. */
const mostAtOnce = 1_000;
const pieceCharacters = 64 * 1024;
/** Deep enough to reach the items of the changesets in a response. */
const levelsOfLists = 4;

/** Whether serializing the response in one go would block the event loop for too long. */
export const isLong = (answer: object): boolean => countItems(answer, levelsOfLists) > mostAtOnce;

/** Streams the response as JSON, yielding to the event loop between chunks. */
export const longAnswer = (answer: object): StreamableFile =>
  new StreamableFile(Readable.from(piecesOf(answer), { objectMode: false, highWaterMark: pieceCharacters }), {
    type: 'application/json; charset=utf-8',
  });

function countItems(value: unknown, levels: number): number {
  if (levels === 0 || !isPlain(value)) return 0;
  const members = Array.isArray(value) ? value : Object.values(value);
  let count = Array.isArray(value) ? value.length : 0;
  for (let at = 0; at < members.length && count <= mostAtOnce; at++) count += countItems(members[at], levels - 1);
  return count;
}

async function* piecesOf(answer: object): AsyncGenerator<Buffer, void> {
  const slices = new Slices();
  let piece = '';
  for (const text of textsOf(answer, levelsOfLists)) {
    piece += text;
    if (piece.length < pieceCharacters) continue;
    yield Buffer.from(piece);
    piece = '';
    await slices.next();
  }
  yield Buffer.from(piece);
}

function* textsOf(value: unknown, levels: number): Generator<string, void> {
  if (levels === 0 || !isPlain(value)) return yield jsonText(value) ?? 'null';
  let separator = '';
  if (Array.isArray(value)) {
    yield '[';
    for (const item of value) {
      yield separator;
      yield* textsOf(item, levels - 1);
      separator = ',';
    }
    return yield ']';
  }
  yield '{';
  for (const [name, member] of Object.entries(value)) {
    if (member === undefined) continue;
    yield `${separator}${JSON.stringify(name)}:`;
    yield* textsOf(member, levels - 1);
    separator = ',';
  }
  yield '}';
}

/** Values with `toJSON`, such as stored contents, serialize themselves. */
const isPlain = (value: unknown): value is object =>
  Array.isArray(value) || (typeof value === 'object' && value !== null && !('toJSON' in value));
