import type { Entry, Message } from '@config-guardian/raft';

/**
 * Allocates memory for log entries from dedicated slabs, which are freed as a whole when the log is compacted. In
 * `Buffer`'s shared pool, each command would also retain unrelated short-lived data.
 */
export function allocateLogMemory(length: number): Buffer {
  if (length > LARGE_COMMAND_BYTES) return Buffer.allocUnsafeSlow(length);
  if (slabBytesUsed + length > slab.length) {
    slab = Buffer.allocUnsafeSlow(SLAB_BYTES);
    slabBytesUsed = 0;
  }
  slabBytesUsed += length;
  return slab.subarray(slabBytesUsed - length, slabBytesUsed);
}

/**
 * Returns the message with its small commands copied to log memory. Received commands are views into the connection's
 * receive buffer, and would otherwise retain that whole buffer for as long as they stay in the log.
 */
export function copyToLogMemory(message: Message): Message {
  if (message.type !== 'append' || message.entries.length === 0) return message;
  return { ...message, entries: message.entries.map(copyEntry) };
}

function copyEntry(entry: Entry): Entry {
  if (entry.type !== 'command' || entry.data.length > LARGE_COMMAND_BYTES) return entry;
  const data = allocateLogMemory(entry.data.length);
  data.set(entry.data);
  return { ...entry, data };
}

const SLAB_BYTES = 256 << 10;
/** Larger commands get their own allocation. Received ones are not copied, because they fill most of their buffer. */
const LARGE_COMMAND_BYTES = SLAB_BYTES / 8;
let slab = Buffer.alloc(0);
let slabBytesUsed = 0;
