import { createCipheriv, createDecipheriv, type KeyObject } from 'node:crypto';
import { FRAME, FRAME_HEADER_BYTES, writeFrameHeader } from './frame';
import { ConnectionRejection } from './connection-rejection';

const ALGORITHM = 'aes-256-gcm';
const TAG_BYTES = 16;
/** The offset of a record's first frame. */
export const RECORD_HEADER_BYTES = FRAME_HEADER_BYTES + TAG_BYTES;

/**
 * Generates the nonce for each record from the record's sequence number.
 *
 * A record carries the frames of one event loop turn under one authentication tag, which is a GMAC over the frames.
 * Each key is used for one direction of one session, so no nonce is reused. Even over plain TCP, frames cannot be
 * modified, dropped, inserted, replayed or reordered undetected. Only TLS makes them confidential.
 *
 * GMAC takes 4.1 µs of CPU time for 340 bytes, 4.8 µs for 16 KiB and 35 µs for 256 KiB. HMAC-SHA256 takes 2.8, 12 and
 * 151 µs.
 */
class NonceSequence {
  private readonly nonce = Buffer.alloc(12);
  private count = 0;

  next(): Buffer {
    this.nonce.writeUInt32LE(this.count % 2 ** 32, 0);
    this.nonce.writeUInt32LE(Math.floor(this.count / 2 ** 32), 4);
    this.count += 1;
    return this.nonce;
  }
}

export class RecordSigner {
  private readonly nonces = new NonceSequence();

  constructor(private readonly key: KeyObject) {}

  /** Writes the header and the tag into the space reserved before the record's frames. */
  sign(record: Buffer): void {
    writeFrameHeader(record, 0, FRAME.record, record.length - FRAME_HEADER_BYTES);
    const cipher = createCipheriv(ALGORITHM, this.key, this.nonces.next()).setAAD(record.subarray(RECORD_HEADER_BYTES));
    cipher.final();
    record.set(cipher.getAuthTag(), FRAME_HEADER_BYTES);
  }
}

export class RecordVerifier {
  private readonly nonces = new NonceSequence();

  constructor(private readonly key: KeyObject) {}

  /** Verifies a record, passed without its frame header, and returns its frames. */
  verify(record: Buffer): Buffer {
    const frames = record.subarray(TAG_BYTES);
    const tag = record.subarray(0, TAG_BYTES);
    if (tag.length < TAG_BYTES || !this.matches(frames, tag)) {
      throw new ConnectionRejection('tampered', 'a record has an invalid authentication tag');
    }
    return frames;
  }

  private matches(frames: Buffer, tag: Buffer): boolean {
    const decipher = createDecipheriv(ALGORITHM, this.key, this.nonces.next(), { authTagLength: TAG_BYTES });
    decipher.setAAD(frames).setAuthTag(tag);
    try {
      decipher.final();
      return true;
    } catch {
      return false;
    }
  }
}
