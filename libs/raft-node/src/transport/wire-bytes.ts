import { ConnectionRejection } from './connection-rejection';

/** The maximum size of a safe integer encoded as a little-endian base-128 varint. */
export const MAX_VARINT_BYTES = 8;

export function writeVarint(out: Uint8Array, offset: number, value: number): number {
  let rest = value;
  while (rest >= 0x80) {
    out[offset++] = (rest % 0x80) | 0x80;
    rest = Math.floor(rest / 0x80);
  }
  out[offset++] = rest;
  return offset;
}

/** An upper bound on the bytes that `writeText` needs. UTF-8 uses up to three bytes per UTF-16 code unit. */
export function maxTextBytes(text: string): number {
  return MAX_VARINT_BYTES + text.length * 3;
}

export function writeText(out: Buffer, offset: number, text: string): number {
  const start = writeVarint(out, offset, Buffer.byteLength(text));
  return start + out.write(text, start);
}

/** Reads data from a peer. Throws a ConnectionRejection if it is malformed. */
export class WireReader {
  private offset = 0;

  constructor(private readonly buffer: Buffer) {}

  byte(): number {
    this.requireBytes(1);
    return this.buffer[this.offset++]!;
  }

  varint(): number {
    let value = 0;
    let multiplier = 1;
    for (let length = 1; length <= MAX_VARINT_BYTES; length++) {
      const byte = this.byte();
      value += (byte & 0x7f) * multiplier;
      if (byte < 0x80) {
        if (Number.isSafeInteger(value)) return value;
        break;
      }
      multiplier *= 0x80;
    }
    throw new ConnectionRejection('malformed', 'a number exceeds the safe integer range');
  }

  /**
   * Reads the number of items that follow. Each takes at least one byte, so a count above the remaining bytes is
   * rejected.
   */
  length(): number {
    const count = this.varint();
    this.requireBytes(count);
    return count;
  }

  bytes(): Buffer {
    const length = this.length();
    this.offset += length;
    return this.buffer.subarray(this.offset - length, this.offset);
  }

  text(): string {
    return this.bytes().toString('utf8');
  }

  rest(): Buffer {
    const rest = this.buffer.subarray(this.offset);
    this.offset = this.buffer.length;
    return rest;
  }

  end(): void {
    if (this.offset !== this.buffer.length)
      throw new ConnectionRejection('malformed', `${this.buffer.length - this.offset} unexpected trailing bytes`);
  }

  private requireBytes(count: number): void {
    if (count > this.buffer.length - this.offset) throw new ConnectionRejection('malformed', 'a field is truncated');
  }
}
