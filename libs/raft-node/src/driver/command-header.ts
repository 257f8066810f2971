import { allocateLogMemory } from './log-memory';

/**
 * A command entry's data starts with a 20-byte little-endian header: the leader's timestamp (8 bytes, milliseconds
 * since the epoch), a random ID of the proposing process (6 bytes), and the proposal's sequence number in that process
 * (6 bytes). The last two let a node recognize its own proposals, whichever attempt was committed.
 */
export const HEADER_BYTES = 20;

const UINT32_RANGE = 2 ** 32;

/** Maps each buffer that `allocateProposal` returned to its backing buffer, which has room for the header. */
const backingBuffers = new WeakMap<Uint8Array, Buffer>();

/**
 * Allocates a buffer for a large proposal. The log uses it without copying, so it must not be modified after `propose`.
 * Copying a large command would take longer than all other processing of it.
 */
export function allocateProposal(length: number): Buffer {
  const backingBuffer = Buffer.from(new SharedArrayBuffer(HEADER_BYTES + length));
  const data = backingBuffer.subarray(HEADER_BYTES);
  backingBuffers.set(data, backingBuffer);
  return data;
}

/** Prepends the header to a proposal. The leader fills in the timestamp later. */
export function withHeader(origin: number, sequence: number, data: Uint8Array): Buffer {
  const preallocated = backingBuffers.get(data);
  // If the same buffer is proposed again it must be copied, because each proposal needs its own header.
  backingBuffers.delete(data);
  const command = preallocated ?? allocateLogMemory(HEADER_BYTES + data.byteLength);
  command.fill(0, 0, 8);
  command.writeUIntLE(origin, 8, 6);
  command.writeUIntLE(sequence, 14, 6);
  if (preallocated === undefined) command.set(data, HEADER_BYTES);
  return command;
}

export function writeTimestamp(command: Buffer, at: number): void {
  command.writeUInt32LE(at % UINT32_RANGE, 0);
  command.writeUInt32LE(Math.floor(at / UINT32_RANGE), 4);
}

/** Reads individual bytes, because creating a view for each entry would take longer than everything else done here. */
export function timestampOf(command: Uint8Array): number {
  return readUint32(command, 0) + readUint32(command, 4) * UINT32_RANGE;
}

export function originOf(command: Uint8Array): number {
  return readUint32(command, 8) + readUint16(command, 12) * UINT32_RANGE;
}

export function sequenceOf(command: Uint8Array): number {
  return readUint32(command, 14) + readUint16(command, 18) * UINT32_RANGE;
}

function readUint32(bytes: Uint8Array, offset: number): number {
  return readUint16(bytes, offset) + readUint16(bytes, offset + 2) * 2 ** 16;
}

function readUint16(bytes: Uint8Array, offset: number): number {
  return bytes[offset]! + bytes[offset + 1]! * 2 ** 8;
}
