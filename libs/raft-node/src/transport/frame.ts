import { ConnectionRejection } from './connection-rejection';

/** Each frame starts with its payload length (u32, little-endian) and its type (u8). */
export const FRAME_HEADER_BYTES = 5;

/**
 * The frame types. The first three are sent directly, and all others inside a record. `answer` is a successful
 * response.
 */
export const FRAME = {
  hello: 1,
  proof: 2,
  record: 3,
  message: 16,
  request: 17,
  answer: 18,
  failure: 19,
  ping: 20,
  pong: 21,
} as const;

export type OnFrame = (type: number, payload: Buffer) => void;

export function writeFrameHeader(out: Buffer, offset: number, type: number, length: number): void {
  out.writeUInt32LE(length, offset);
  out[offset + 4] = type;
}

export function encodeFrame(type: number, payload: Uint8Array): Buffer {
  const out = Buffer.allocUnsafe(FRAME_HEADER_BYTES + payload.byteLength);
  writeFrameHeader(out, 0, type, payload.byteLength);
  out.set(payload, FRAME_HEADER_BYTES);
  return out;
}

/** Reads frames from a stream of chunks. A frame that lies within one chunk is delivered as a view, without copying. */
export class FrameReader {
  private chunks: Buffer[] = [];
  private bufferedBytes = 0;
  private neededBytes = FRAME_HEADER_BYTES;
  private isStopped = false;

  /** A payload longer than `limit` is rejected as soon as its header arrives. */
  constructor(public limit: number) {}

  push(chunk: Buffer, onFrame: OnFrame): void {
    this.chunks.push(chunk);
    this.bufferedBytes += chunk.length;
    if (this.bufferedBytes < this.neededBytes) return;
    const data = this.chunks.length === 1 ? chunk : Buffer.concat(this.chunks, this.bufferedBytes);
    this.retain(data.subarray(this.readFrames(data, onFrame)));
  }

  /** Stops delivering frames, including those that have already arrived. */
  stop(): void {
    this.isStopped = true;
  }

  private readFrames(data: Buffer, onFrame: OnFrame): number {
    let offset = 0;
    this.neededBytes = FRAME_HEADER_BYTES;
    while (!this.isStopped && data.length - offset >= FRAME_HEADER_BYTES) {
      const length = data.readUInt32LE(offset);
      if (length > this.limit) {
        throw new ConnectionRejection(
          'frame-too-large',
          `a frame of ${length} bytes exceeds the limit of ${this.limit}`,
        );
      }
      const start = offset + FRAME_HEADER_BYTES;
      if (start + length > data.length) {
        this.neededBytes = FRAME_HEADER_BYTES + length;
        break;
      }
      offset = start + length;
      onFrame(data[start - 1]!, data.subarray(start, offset));
    }
    return offset;
  }

  private retain(rest: Buffer): void {
    this.chunks = rest.length > 0 && !this.isStopped ? [rest] : [];
    this.bufferedBytes = this.chunks.length > 0 ? rest.length : 0;
  }
}

/** Reads all frames of a complete record. No bytes may be left over. */
export function readFrames(record: Buffer, onFrame: OnFrame): void {
  let offset = 0;
  while (offset < record.length) {
    const start = offset + FRAME_HEADER_BYTES;
    const end = start <= record.length ? start + record.readUInt32LE(offset) : Infinity;
    if (end > record.length) throw new ConnectionRejection('malformed', 'a frame is longer than its record');
    onFrame(record[start - 1]!, record.subarray(start, end));
    offset = end;
  }
}
