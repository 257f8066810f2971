import type { Row } from './prepared-query';

/** The entries appended by one statement, stored as one row of `log_entries`. */
export interface Batch {
  readonly first: number;
  readonly last: number;
  readonly id: number;
  /**
   * The ID of the previous batch. It reveals a log that lost its tail in a failover and continued with different
   * entries.
   */
  readonly previous: number;
  readonly term: number;
  /** Milliseconds since the epoch, from the database's clock. */
  readonly at: number;
  /** Null if these indexes were skipped. */
  readonly commands: readonly Uint8Array[] | null;
}

const lengthBytes = 4;

/** Concatenates the commands, each prefixed with its length. */
export function packCommands(commands: readonly Uint8Array[]): Buffer {
  const bytes = commands.reduce((sum, command) => sum + lengthBytes + command.byteLength, 0);
  const packed = Buffer.allocUnsafe(bytes);
  let offset = 0;
  for (const command of commands) {
    offset = packed.writeUInt32BE(command.byteLength, offset);
    packed.set(command, offset);
    offset += command.byteLength;
  }
  return packed;
}

export function unpackCommands(packed: Buffer): readonly Uint8Array[] {
  const commands: Uint8Array[] = [];
  for (let offset = 0; offset < packed.byteLength;) {
    const end = offset + lengthBytes + packed.readUInt32BE(offset);
    if (end > packed.byteLength) throw new Error(`a command in the log ends at byte ${end} of ${packed.byteLength}`);
    commands.push(packed.subarray(offset + lengthBytes, end));
    offset = end;
  }
  return commands;
}

/** Parses a row of `log_entries`, with the columns in the order of `entryColumns` in `statements.ts`. */
export function parseBatch([last, first, id, previous, term, at, data]: Row): Batch {
  const commands = typeof data === 'string' ? unpackCommands(Buffer.from(data.slice(2), 'hex')) : null;
  const batch = {
    first: Number(first),
    last: Number(last),
    id: Number(id),
    previous: Number(previous),
    term: Number(term),
    at: Number(at),
    commands,
  };
  const count = batch.last - batch.first + 1;
  if (commands !== null && commands.length !== count)
    throw new Error(`the log has ${commands.length} commands for indexes ${batch.first} to ${batch.last}`);
  return batch;
}
