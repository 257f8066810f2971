import { allocateLogMemory } from './log-memory';

/**
 * Encodes several proposals as one request to the leader. Each is its length (u32, little-endian) followed by the
 * command, including its header.
 */
export function encodeForwarded(commands: readonly Uint8Array[]): Buffer {
  const out = Buffer.allocUnsafe(commands.reduce((sum, command) => sum + 4 + command.byteLength, 0));
  let offset = 0;
  for (const command of commands) {
    offset = out.writeUInt32LE(command.byteLength, offset);
    out.set(command, offset);
    offset += command.byteLength;
  }
  return out;
}

/** Copies the body, because the commands outlive the request's buffer in the log. */
export function decodeForwarded(body: Uint8Array, minBytes: number, maxBytes: number): Buffer[] {
  const bytes = allocateLogMemory(body.byteLength);
  bytes.set(body);
  const commands: Buffer[] = [];
  for (let offset = 0; offset < bytes.length;) {
    const length = offset + 4 <= bytes.length ? bytes.readUInt32LE(offset) : 0;
    const end = offset + 4 + length;
    if (length < minBytes || length > maxBytes || end > bytes.length)
      throw new RangeError('a forwarded proposal is malformed');
    commands.push(bytes.subarray(offset + 4, end));
    offset = end;
  }
  if (commands.length === 0) throw new RangeError('the request contains no proposals');
  return commands;
}

/** Encodes the leader's response to forwarded proposals: the log position at which it appended them. */
export function encodePosition(index: number, term: number): Buffer {
  const out = Buffer.alloc(16);
  out.writeBigUInt64LE(BigInt(index), 0);
  out.writeBigUInt64LE(BigInt(term), 8);
  return out;
}

export function decodePosition(body: Uint8Array): { readonly index: number; readonly term: number } {
  const view = Buffer.from(body.buffer, body.byteOffset, body.byteLength);
  return { index: Number(view.readBigUInt64LE(0)), term: Number(view.readBigUInt64LE(8)) };
}
