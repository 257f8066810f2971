import { Refusal } from './refusal';

/** The maximum size of a safe integer encoded as a little-endian base-128 varint. */
export const COUNT_BYTES = 8;

export function writeCount(out: Uint8Array, at: number, value: number): number {
  let rest = value;
  while (rest >= 0x80) {
    out[at++] = (rest % 0x80) | 0x80;
    rest = Math.floor(rest / 0x80);
  }
  out[at++] = rest;
  return at;
}

/** An upper bound on the bytes that `writeText` needs. UTF-8 uses up to three bytes per UTF-16 code unit. */
export function textBound(text: string): number {
  return COUNT_BYTES + text.length * 3;
}

export function writeText(out: Buffer, at: number, text: string): number {
  const start = writeCount(out, at, Buffer.byteLength(text));
  return start + out.write(text, start);
}

/** Reads data from a peer. Throws a ConnectionRejection if it is malformed. */
export class WireReader {
  private at = 0;

  constructor(private readonly from: Buffer) {}

  byte(): number {
    this.need(1);
    return this.from[this.at++]!;
  }

  count(): number {
    let value = 0;
    let digit = 1;
    for (let length = 1; length <= COUNT_BYTES; length++) {
      const byte = this.byte();
      value += (byte & 0x7f) * digit;
      if (byte < 0x80) {
        if (Number.isSafeInteger(value)) return value;
        break;
      }
      digit *= 0x80;
    }
    throw new Refusal('malformed', 'a number exceeds the safe integer range');
  }

  /**
   * Reads the number of items that follow. Each takes at least one byte, so a count above the remaining bytes is
   * rejected.
   */
  amount(): number {
    const amount = this.count();
    this.need(amount);
    return amount;
  }

  bytes(): Buffer {
    const length = this.amount();
    this.at += length;
    return this.from.subarray(this.at - length, this.at);
  }

  text(): string {
    return this.bytes().toString('utf8');
  }

  rest(): Buffer {
    const rest = this.from.subarray(this.at);
    this.at = this.from.length;
    return rest;
  }

  end(): void {
    if (this.at !== this.from.length)
      throw new Refusal('malformed', `${this.from.length - this.at} unexpected trailing bytes`);
  }

  private need(count: number): void {
    if (count > this.from.length - this.at) throw new Refusal('malformed', 'a field is truncated');
  }
}
