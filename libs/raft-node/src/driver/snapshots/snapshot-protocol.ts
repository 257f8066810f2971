import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { crc32c } from '../../crc32c';

/** Requests the next chunk of a snapshot file. `id` is the snapshot's ID. */
export interface ChunkRequest {
  readonly id: string;
  readonly file: string;
  readonly offset: number;
}

/**
 * Requests the next part of the history after index `after`. `cursor` is the previous response's `next`, or null at
 * first.
 */
export interface HistoryRequest {
  readonly id: string;
  readonly after: number;
  readonly cursor: string | null;
}

/** How a transfer ended. `stale` means that the receiver no longer needed the snapshot. */
export type SnapshotOutcome = 'installed' | 'stale' | 'failed';

/** The number of file bytes per response. */
export const CHUNK_BYTES = 256 << 10;

/**
 * Encodes one part of a snapshot as a response: the length of `next` and the part's CRC-32C (u32 each), `next` as
 * JSON, then the part. `next` is the cursor for the following part of the history, if there is one.
 */
export function encodePart(part: Uint8Array, next: string | null = null): Buffer {
  const cursorJson = Buffer.from(JSON.stringify(next));
  const out = Buffer.allocUnsafe(8 + cursorJson.length + part.byteLength);
  out.writeUInt32LE(cursorJson.length, 0);
  out.writeUInt32LE(crc32c(part), 4);
  out.set(cursorJson, 8);
  out.set(part, 8 + cursorJson.length);
  return out;
}

/** Throws if the part was corrupted in transit. */
export function decodePart(body: Uint8Array): { readonly part: Buffer; readonly next: string | null } {
  const bytes = Buffer.from(body.buffer, body.byteOffset, body.byteLength);
  const start = 8 + bytes.readUInt32LE(0);
  const part = bytes.subarray(start);
  if (crc32c(part) !== bytes.readUInt32LE(4)) throw new RangeError('a part of the snapshot was corrupted in transit');
  const next: unknown = JSON.parse(bytes.toString('utf8', 8, start));
  if (next !== null && typeof next !== 'string') throw new RangeError('a part of the snapshot is malformed');
  return { part, next };
}

export async function sha256Of(path: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(path)) hash.update(chunk as Buffer);
  return hash.digest('hex');
}
