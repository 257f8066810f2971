import { createReadStream } from 'node:fs';
import type { StatePosition } from '../hashes/state-hash';

/** The first line of a snapshot. It gives the position of the state that the rows describe. */
export interface SnapshotHeader extends StatePosition {
  readonly format: 1;
}

/** One row, keyed by the entity's property names, so that builds with additional columns can read it too. */
export interface SnapshotRow {
  readonly table: string;
  readonly row: object;
}

/** UTF-8 JSON, one value per line. */
export const toLine = (value: SnapshotHeader | SnapshotRow): string => `${JSON.stringify(value)}\n`;

const chunkChars = 256 * 1024;

/**
 * Serializes rows as lines and yields them in small chunks, because V8 limits a string to half a gibibyte and building
 * a chunk blocks the event loop.
 */
export function* rowTexts(table: string, rows: readonly object[]): Generator<string> {
  let text = '';
  for (const row of rows) {
    text += toLine({ table, row });
    if (text.length < chunkChars) continue;
    yield text;
    text = '';
  }
  if (text !== '') yield text;
}

export function parseHeader(line: string | undefined): SnapshotHeader {
  const header = line === undefined ? undefined : (JSON.parse(line) as Partial<SnapshotHeader>);
  if (header?.format !== 1) {
    throw new Error(`the snapshot has format ${String(header?.format)}, but this build supports only format 1`);
  }
  return header as SnapshotHeader;
}

export const parseRow = (line: string): SnapshotRow => JSON.parse(line) as SnapshotRow;

const lineFeed = 0x0a;

export const readFileLines = (path: string): AsyncGenerator<string> =>
  splitLines(createReadStream(path, { highWaterMark: 1 << 18 }));

/**
 * Splits a stream into lines. `node:readline` is unsuitable because it also splits at U+2028, which JSON may contain.
 * Throws a RangeError if a line is longer than `maxBytes`.
 */
export async function* splitLines(stream: AsyncIterable<Buffer>, maxBytes = Infinity): AsyncGenerator<string> {
  let partialLine: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of stream) {
    let from = 0;
    for (let end = chunk.indexOf(lineFeed); end >= 0; end = chunk.indexOf(lineFeed, from)) {
      yield Buffer.concat([...partialLine, chunk.subarray(from, end)]).toString('utf8');
      partialLine = [];
      bytes = 0;
      from = end + 1;
    }
    if (from === chunk.length) continue;
    partialLine.push(chunk.subarray(from));
    bytes += chunk.length - from;
    if (bytes > maxBytes) throw new RangeError(`it exceeds ${maxBytes} bytes`);
  }
  if (partialLine.length > 0) yield Buffer.concat(partialLine).toString('utf8');
}
