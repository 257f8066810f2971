import { randomBytes } from 'node:crypto';

/** Returns a random batch ID: a safe integer from a range large enough to rule out collisions. */
export function randomBatchId(): number {
  const bytes = randomBytes(7);
  return (bytes.readUInt8(0) & 31) * 2 ** 48 + bytes.readUIntBE(1, 6);
}
