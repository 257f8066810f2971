import { FRAME_HEADER_BYTES, writeFrameHeader } from './frame';
import type { OutgoingFrame } from './outgoing-frame';
import { RECORD_HEADER_BYTES } from './record-tag';

/** A record contains as many frames as fit in this size, and always at least one. */
const MAX_RECORD_BYTES = 256 << 10;

/** The ordered queue of frames waiting for the socket. They are encoded only when sent, directly into the record. */
export class SendQueue {
  private frames: OutgoingFrame[] = [];
  private nextPosition = 0;
  private queuedBytes = 0;

  get bytes(): number {
    return this.queuedBytes;
  }

  get length(): number {
    return this.frames.length - this.nextPosition;
  }

  push(frame: OutgoingFrame): void {
    this.frames.push(frame);
    this.queuedBytes += frame.maxBytes;
  }

  /** Returns the next record, with space reserved for its header and tag, or null if the queue is empty. */
  nextRecord(): Buffer | null {
    const batch = this.nextFrames();
    if (batch.length === 0) return null;
    const maxRecordBytes = batch.reduce((sum, frame) => sum + FRAME_HEADER_BYTES + frame.maxBytes, RECORD_HEADER_BYTES);
    const record = Buffer.allocUnsafe(maxRecordBytes);
    let offset = RECORD_HEADER_BYTES;
    for (const frame of batch) {
      const start = offset + FRAME_HEADER_BYTES;
      const end = frame.write(record, start);
      writeFrameHeader(record, offset, frame.type, end - start);
      frame.sent = true;
      offset = end;
    }
    return record.subarray(0, offset);
  }

  private nextFrames(): OutgoingFrame[] {
    const batch: OutgoingFrame[] = [];
    for (let size = 0; this.nextPosition < this.frames.length; this.nextPosition++) {
      const frame = this.frames[this.nextPosition]!;
      if (frame.cancelled !== true) {
        if (batch.length > 0 && size + frame.maxBytes > MAX_RECORD_BYTES) break;
        size += frame.maxBytes;
        batch.push(frame);
      }
      this.queuedBytes -= frame.maxBytes;
    }
    this.dropSent();
    return batch;
  }

  private dropSent(): void {
    if (this.nextPosition === this.frames.length) this.frames = [];
    else if (this.nextPosition < 1024) return;
    else this.frames = this.frames.slice(this.nextPosition);
    this.nextPosition = 0;
  }
}
