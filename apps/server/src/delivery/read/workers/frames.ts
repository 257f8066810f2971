import { deserialize, serialize } from 'node:v8';

const prefixBytes = 4;

/** Encodes a message for the channel between the node and a read worker: a length prefix, then the body. */
export function encodeFrame(message: unknown): Buffer {
  const body = serialize(message);
  const bytes = Buffer.allocUnsafe(prefixBytes + body.length);
  bytes.writeUInt32BE(body.length);
  body.copy(bytes, prefixBytes);
  return bytes;
}

/** Reassembles frames from a byte stream, and delivers each message once and in order. */
export class FrameReader {
  #chunks: Buffer[] = [];
  #bytes = 0;
  #neededBytes = prefixBytes;

  constructor(private readonly onMessage: (message: unknown) => void) {}

  push(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#bytes += chunk.length;
    // Do not concatenate until the frame is complete, so that a long message is copied only once.
    if (this.#bytes < this.#neededBytes) return;
    let rest = this.#chunks.length === 1 ? chunk : Buffer.concat(this.#chunks);
    for (
      this.#neededBytes = neededBytesOf(rest);
      rest.length >= this.#neededBytes;
      this.#neededBytes = neededBytesOf(rest)
    ) {
      const body = rest.subarray(prefixBytes, this.#neededBytes);
      rest = rest.subarray(this.#neededBytes);
      this.onMessage(deserialize(body));
    }
    this.#chunks = [rest];
    this.#bytes = rest.length;
  }
}

const neededBytesOf = (bytes: Buffer): number =>
  bytes.length < prefixBytes ? prefixBytes : prefixBytes + bytes.readUInt32BE();
