import type { Configuration } from './configuration';

/** A position in a log. Two logs that agree at one position agree on everything before it (Log Matching). */
export interface Position {
  readonly index: number;
  readonly term: number;
}

/**
 * The maximum term and index. Adding one to it is still exact. Higher values are rejected on decode and no member
 * campaigns beyond it, so every message that one member sends is accepted by the others.
 */
export const maxTermOrIndex = Number.MAX_SAFE_INTEGER - 1;

/** The first entry that a new leader appends, which lets it commit entries from earlier terms (Raft 5.4.2). */
export interface NoOpEntry extends Position {
  readonly type: 'no-op';
}

export interface CommandEntry extends Position {
  readonly type: 'command';
  readonly data: Uint8Array;
}

export interface ConfigurationEntry extends Position {
  readonly type: 'configuration';
  readonly configuration: Configuration;
}

/** Indexes start at 1 and have no gaps; terms never decrease along the log. */
export type Entry = NoOpEntry | CommandEntry | ConfigurationEntry;

/** An entry's size apart from its payload, used for all byte limits. It approximates a compact encoding. */
export const entryOverhead = 24;

const bytesPerMember = 40;

export function entrySize(entry: Entry): number {
  switch (entry.type) {
    case 'command':
      return entry.data.length + entryOverhead;
    case 'no-op':
      return entryOverhead;
    case 'configuration': {
      const { voters, outgoing, learners, learnersNext } = entry.configuration;
      const members = voters.length + outgoing.length + learners.length + learnersNext.length;
      return entryOverhead + bytesPerMember * members;
    }
  }
}

/**
 * Returns the end of the longest run of `entries` starting at `from` that fits in `maxSize` bytes. The run has at least
 * one entry, because an oversized entry could otherwise never be sent.
 */
export function endOfFittingEntries(entries: readonly Entry[], from: number, to: number, maxSize: number): number {
  let size = 0;
  for (let position = from; position < to; position++) {
    size += entrySize(entries[position]!);
    if (size > maxSize && position > from) return position;
  }
  return to;
}
