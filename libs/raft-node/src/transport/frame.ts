import { ConnectionRejection } from './connection-rejection';

/** Each frame starts with its payload length (u32, little-endian) and its type (u8). */
export const FRAME_HEADER = 5;

/** The first three types are sent directly. All others are sent inside a record. */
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

export function writeFrameHeader(out: Buffer, at: number, type: number, length: number): void {
  out.writeUInt32LE(length, at);
  out[at + 4] = type;
}

export function frame(type: number, payload: Uint8Array): Buffer {
  const out = Buffer.allocUnsafe(FRAME_HEADER + payload.byteLength);
  writeFrameHeader(out, 0, type, payload.byteLength);
  out.set(payload, FRAME_HEADER);
  return out;
}

/** Reads frames from a stream of chunks. A frame that lies within one chunk is delivered as a view, without copying. */
export class FrameReader {
  private chunks: Buffer[] = [];
  private bufferedBytes = 0;
  private neededBytes = FRAME_HEADER;
  private stopped = false;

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
    this.stopped = true;
  }

  private readFrames(data: Buffer, onFrame: OnFrame): number {
    let at = 0;
    this.neededBytes = FRAME_HEADER;
    while (!this.stopped && data.length - at >= FRAME_HEADER) {
      const length = data.readUInt32LE(at);
      if (length > this.limit) {
        throw new ConnectionRejection(
          'frame-too-large',
          `a frame of ${length} bytes exceeds the limit of ${this.limit}`,
        );
      }
      const start = at + FRAME_HEADER;
      if (start + length > data.length) {
        this.neededBytes = FRAME_HEADER + length;
        break;
      }
      at = start + length;
      onFrame(data[start - 1]!, data.subarray(start, at));
    }
    return at;
  }

  private retain(rest: Buffer): void {
    this.chunks = rest.length > 0 && !this.stopped ? [rest] : [];
    this.bufferedBytes = this.chunks.length > 0 ? rest.length : 0;
  }
}

/** Reads all frames of a complete record. No bytes may be left over. */
export function readFrames(record: Buffer, onFrame: OnFrame): void {
  let at = 0;
  while (at < record.length) {
    const start = at + FRAME_HEADER;
    const end = start <= record.length ? start + record.readUInt32LE(at) : Infinity;
    if (end > record.length) throw new ConnectionRejection('malformed', 'a frame is longer than its record');
    onFrame(record[start - 1]!, record.subarray(start, end));
    at = end;
  }
}
