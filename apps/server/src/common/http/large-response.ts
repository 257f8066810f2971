import { StreamableFile } from '@nestjs/common';
import { Readable } from 'node:stream';
import { TimeSlicer } from '../time-slicer';
import { jsonText } from '@config-guardian/values';

/** Pages have at most 200 items and stay below this limit, but an import result lists every config and may exceed it. */
const maxUnstreamedItems = 1_000;
const chunkLength = 64 * 1024;
/** Deep enough to reach the items of the changesets in a response. */
const maxArrayDepth = 4;

/** Whether serializing the response in one go would block the event loop for too long. */
export const isLargeResponse = (body: object): boolean => countItems(body, maxArrayDepth) > maxUnstreamedItems;

/** Streams the response as JSON, yielding to the event loop between chunks. */
export const streamResponse = (body: object): StreamableFile =>
  new StreamableFile(Readable.from(toChunks(body), { objectMode: false, highWaterMark: chunkLength }), {
    type: 'application/json; charset=utf-8',
  });

function countItems(value: unknown, depth: number): number {
  if (depth === 0 || !isPlainContainer(value)) return 0;
  const children = Array.isArray(value) ? value : Object.values(value);
  let count = Array.isArray(value) ? value.length : 0;
  for (let index = 0; index < children.length && count <= maxUnstreamedItems; index++)
    count += countItems(children[index], depth - 1);
  return count;
}

async function* toChunks(body: object): AsyncGenerator<Buffer, void> {
  const timeSlicer = new TimeSlicer();
  let chunk = '';
  for (const text of toFragments(body, maxArrayDepth)) {
    chunk += text;
    if (chunk.length < chunkLength) continue;
    yield Buffer.from(chunk);
    chunk = '';
    await timeSlicer.next();
  }
  yield Buffer.from(chunk);
}

function* toFragments(value: unknown, depth: number): Generator<string, void> {
  if (depth === 0 || !isPlainContainer(value)) return yield jsonText(value) ?? 'null';
  let separator = '';
  if (Array.isArray(value)) {
    yield '[';
    for (const item of value) {
      yield separator;
      yield* toFragments(item, depth - 1);
      separator = ',';
    }
    return yield ']';
  }
  yield '{';
  for (const [name, field] of Object.entries(value)) {
    if (field === undefined) continue;
    yield `${separator}${JSON.stringify(name)}:`;
    yield* toFragments(field, depth - 1);
    separator = ',';
  }
  yield '}';
}

/** Values with `toJSON`, such as stored contents, serialize themselves. */
const isPlainContainer = (value: unknown): value is object =>
  Array.isArray(value) || (typeof value === 'object' && value !== null && !('toJSON' in value));
