import { crc32c } from '../crc32c';

/**
 * A frame holds one batch, which is what one sync made durable. A 32-byte little-endian header precedes the payload,
 * which is padded with zeroes to a multiple of 8:
 *
 *   0 magic u32 | 4 payload length u32 | 8 batch number u64 | 16 previous frame's header checksum u32 (the chain)
 *   20 payload checksum u32 (with its padding) | 24 kind u8, three zero bytes | 28 checksum of bytes 0-27 u32
 *
 * The header has its own checksum, which distinguishes a corrupt length from a frame whose end was never written.
 */
export type FrameKind = 'batch' | 'segment';

export interface Frame {
  readonly kind: FrameKind;
  readonly batch: number;
  /** The header checksum of the previous frame. */
  readonly previous: number;
  /** The checksum of this frame's header, which the next frame stores as `previous`. */
  readonly checksum: number;
  readonly offset: number;
  readonly end: number;
  readonly payload: Buffer;
}

export const FRAME_HEADER_BYTES = 32;
export const MAX_PAYLOAD_BYTES = 64 << 20;
/** 0xFF and 0xFE never occur in UTF-8, so JSON in a payload cannot be mistaken for a frame. */
const MAGIC = 0xfe4743ff;
const SECTOR_BYTES = 512;

export function frameSize(payloadBytes: number): number {
  return FRAME_HEADER_BYTES + Math.ceil(payloadBytes / 8) * 8;
}

export function encodeFrame(kind: FrameKind, batch: number, previous: number, parts: readonly Uint8Array[]): Buffer {
  const length = parts.reduce((sum, part) => sum + part.byteLength, 0);
  if (length > MAX_PAYLOAD_BYTES)
    throw new RangeError(`A batch of ${length} bytes exceeds the maximum frame size (${MAX_PAYLOAD_BYTES}).`);
  const out = Buffer.allocUnsafe(frameSize(length));
  let position = FRAME_HEADER_BYTES;
  for (const part of parts) {
    out.set(part, position);
    position += part.byteLength;
  }
  out.fill(0, position);
  out.writeUInt32LE(MAGIC, 0);
  out.writeUInt32LE(length, 4);
  out.writeUInt32LE(batch % 2 ** 32, 8);
  out.writeUInt32LE(Math.floor(batch / 2 ** 32), 12);
  out.writeUInt32LE(previous, 16);
  out.writeUInt32LE(crc32c(out, FRAME_HEADER_BYTES), 20);
  out.writeUInt32LE(kind === 'batch' ? 0 : 1, 24);
  out.writeUInt32LE(crc32c(out, 0, 28), 28);
  return out;
}

export function checksumOf(frame: Buffer): number {
  return frame.readUInt32LE(28);
}

/**
 * Returns the frame at `offset`, or why it cannot be read. `bad-payload` means that the header is valid but the payload
 * is not.
 */
export function readFrame(bytes: Buffer, offset: number): Frame | 'no-header' | 'bad-payload' {
  const end = frameEndFromHeader(bytes, offset);
  if (end === undefined) return 'no-header';
  const length = bytes.readUInt32LE(offset + 4);
  const from = offset + FRAME_HEADER_BYTES;
  if (end > bytes.length || bytes.readUInt32LE(offset + 20) !== crc32c(bytes, from, end)) return 'bad-payload';
  return {
    kind: bytes.readUInt32LE(offset + 24) === 0 ? 'batch' : 'segment',
    batch: bytes.readUInt32LE(offset + 8) + bytes.readUInt32LE(offset + 12) * 2 ** 32,
    previous: bytes.readUInt32LE(offset + 16),
    checksum: bytes.readUInt32LE(offset + 28),
    offset,
    end,
    payload: bytes.subarray(from, from + length),
  };
}

/** Returns the offset at which the frame at `offset` ends, or undefined if its header is invalid. */
function frameEndFromHeader(bytes: Buffer, offset: number): number | undefined {
  if (offset + FRAME_HEADER_BYTES > bytes.length || bytes.readUInt32LE(offset) !== MAGIC) return undefined;
  const length = bytes.readUInt32LE(offset + 4);
  if (length > MAX_PAYLOAD_BYTES || bytes.readUInt32LE(offset + 28) !== crc32c(bytes, offset, offset + 28))
    return undefined;
  return offset + frameSize(length);
}

export type Tail =
  | { readonly kind: 'clean' }
  | { readonly kind: 'torn'; readonly end: number }
  | { readonly kind: 'damaged'; readonly reason: string };

/**
 * Classifies what follows the last valid frame. A torn batch is one whose sync never returned: nothing was written
 * after it, and at least one of its 512-byte sectors still holds the zeroes that the file was created with. Anything
 * else was synced at some point, so it must have been corrupted since.
 */
export function classifyTail(bytes: Buffer, offset: number): Tail {
  const end = endOfData(bytes, offset);
  if (end === offset) return { kind: 'clean' };
  for (let at = offset; at + FRAME_HEADER_BYTES <= end; at += 8) {
    if (typeof readFrame(bytes, at) === 'object')
      return { kind: 'damaged', reason: `the frame is invalid but a valid one follows at byte ${at}` };
  }
  const frameEnd = frameEndFromHeader(bytes, offset);
  if (frameEnd !== undefined && end > frameEnd)
    return { kind: 'damaged', reason: 'the frame is invalid but more data was written after it' };
  const limit = Math.min(frameEnd ?? offset + FRAME_HEADER_BYTES, bytes.length);
  if (hasEmptySector(bytes, offset, limit)) return { kind: 'torn', end };
  const isTruncated = frameEnd !== undefined && frameEnd > bytes.length;
  const badChecksum = 'the frame is complete but its checksum does not match';
  return { kind: 'damaged', reason: isTruncated ? 'the file ends inside a frame' : badChecksum };
}

function hasEmptySector(bytes: Buffer, from: number, to: number): boolean {
  for (let at = from; at < to; at = (Math.floor(at / SECTOR_BYTES) + 1) * SECTOR_BYTES) {
    const pieceEnd = Math.min((Math.floor(at / SECTOR_BYTES) + 1) * SECTOR_BYTES, to);
    if (endOfData(bytes.subarray(0, pieceEnd), at) === at) return true;
  }
  return false;
}

/** Returns the offset after the last non-zero byte at or after `from`, or `from` if there is none. */
function endOfData(bytes: Buffer, from: number): number {
  let end = bytes.length;
  while (end - 4096 >= from && ZEROES.equals(bytes.subarray(end - 4096, end))) end -= 4096;
  while (end > from && bytes[end - 1] === 0) end -= 1;
  return end;
}

const ZEROES = Buffer.alloc(4096);
