import { FRAME_HEADER, writeFrameHeader } from './frame';
import type { OutgoingFrame } from './outgoing-frame';
import { RECORD_HEADER } from './record-tag';

/** A record contains as many frames as fit in this size, and always at least one. */
const RECORD_BYTES = 256 << 10;

/** The ordered queue of frames waiting for the socket. They are encoded only when sent, directly into the record. */
export class SendQueue {
  private frames: OutgoingFrame[] = [];
  private next = 0;
  private queuedBytes = 0;

  get bytes(): number {
    return this.queuedBytes;
  }

  get length(): number {
    return this.frames.length - this.next;
  }

  push(frame: OutgoingFrame): void {
    this.frames.push(frame);
    this.queuedBytes += frame.bound;
  }

  /** Returns the next record, with space reserved for its header and tag, or null if the queue is empty. */
  nextRecord(): { readonly record: Buffer; readonly frames: number } | null {
    const batch = this.nextFrames();
    if (batch.length === 0) return null;
    const bound = batch.reduce((sum, frame) => sum + FRAME_HEADER + frame.bound, RECORD_HEADER);
    const record = Buffer.allocUnsafe(bound);
    let at = RECORD_HEADER;
    for (const frame of batch) {
      const start = at + FRAME_HEADER;
      const end = frame.write(record, start);
      writeFrameHeader(record, at, frame.type, end - start);
      frame.sent = true;
      at = end;
    }
    return { record: record.subarray(0, at), frames: batch.length };
  }

  private nextFrames(): OutgoingFrame[] {
    const batch: OutgoingFrame[] = [];
    for (let size = 0; this.next < this.frames.length; this.next++) {
      const frame = this.frames[this.next]!;
      if (frame.cancelled !== true) {
        if (batch.length > 0 && size + frame.bound > RECORD_BYTES) break;
        size += frame.bound;
        batch.push(frame);
      }
      this.queuedBytes -= frame.bound;
    }
    this.dropSent();
    return batch;
  }

  private dropSent(): void {
    if (this.next === this.frames.length) this.frames = [];
    else if (this.next < 1024) return;
    else this.frames = this.frames.slice(this.next);
    this.next = 0;
  }
}
