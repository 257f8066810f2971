import { readFileSync, statSync } from 'node:fs';
import type { OffsetAt } from '@config-guardian/values';
import { parsePosixRule } from './posix-rule';

const headerBytes = 44;

/**
 * Reads a TZif file of version 2 or later (RFC 8536), such as `/etc/localtime`. Returns undefined for anything else.
 */
export function readZoneFile(path: string): OffsetAt | undefined {
  try {
    return statSync(path).isFile() ? parseZoneFile(readFileSync(path)) : undefined;
  } catch {
    // The file is missing, unreadable or truncated.
    return undefined;
  }
}

function parseZoneFile(file: Buffer): OffsetAt | undefined {
  if (!/^TZif[2-9]/.test(file.toString('latin1', 0, 5))) return undefined;
  // Skip the first block, which repeats the data with 32-bit times for version 1 readers.
  const { count, times, typeIndexes, types, end } = readBlockLayout(file, readBlockLayout(file, 0, 4).end, 8);
  const offsetOf = (type: number): number => file.readInt32BE(types + type * 6) * 1_000;
  const transitions = Array.from({ length: count }, (_, index) => ({
    epochMs: Number(file.readBigInt64BE(times + index * 8)) * 1_000,
    offset: offsetOf(file.readUInt8(typeIndexes + index)),
  }));
  const initialOffsetMs = offsetOf(0);
  const offsetAfterLastTransition = parsePosixRule(file.toString('latin1', end).trim());
  return (epochMs) => {
    const index = transitions.findLastIndex((transition) => transition.epochMs <= epochMs);
    return offsetAfterLastTransition && index === count - 1
      ? offsetAfterLastTransition(epochMs)
      : (transitions[index]?.offset ?? initialOffsetMs);
  };
}

/** Returns the transition count and section offsets of the block whose header starts at `start`. */
function readBlockLayout(file: Buffer, start: number, timeBytes: number) {
  const field = (index: number): number => file.readUInt32BE(start + 20 + index * 4);
  const [flags, leapSeconds, count, typeCount, nameBytes] = [
    field(0) + field(1),
    field(2),
    field(3),
    field(4),
    field(5),
  ];
  const times = start + headerBytes;
  const typeIndexes = times + count * timeBytes;
  const types = typeIndexes + count;
  const end = types + typeCount * 6 + nameBytes + leapSeconds * (timeBytes + 4) + flags;
  return { count, times, typeIndexes, types, end };
}
