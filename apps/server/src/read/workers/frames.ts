import { deserialize, serialize } from 'node:v8';

const headBytes = 4;

/** Encodes a message for the channel between the node and a read worker: a length prefix, then the body. */
export function frame(message: unknown): Buffer {
  const body = serialize(message);
  const bytes = Buffer.allocUnsafe(headBytes + body.length);
  bytes.writeUInt32BE(body.length);
  body.copy(bytes, headBytes);
  return bytes;
}

/** Reassembles frames from a byte stream, and delivers each message once and in order. */
export class FrameReader {
  #chunks: Buffer[] = [];
  #bytes = 0;
  #wanted = headBytes;

  constructor(private readonly onMessage: (message: unknown) => void) {}

  push(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#bytes += chunk.length;
    // Do not concatenate until the frame is complete, so that a long message is copied only once.
    if (this.#bytes < this.#wanted) return;
    let rest = this.#chunks.length === 1 ? chunk : Buffer.concat(this.#chunks);
    for (this.#wanted = wantedOf(rest); rest.length >= this.#wanted; this.#wanted = wantedOf(rest)) {
      const body = rest.subarray(headBytes, this.#wanted);
      rest = rest.subarray(this.#wanted);
      this.onMessage(deserialize(body));
    }
    this.#chunks = [rest];
    this.#bytes = rest.length;
  }
}

const wantedOf = (bytes: Buffer): number => (bytes.length < headBytes ? headBytes : headBytes + bytes.readUInt32BE());
