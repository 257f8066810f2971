/**
 * The member's state violates a Raft guarantee: acknowledged entries are missing, or two leaders share a term. The
 * member must not continue. The caller exits the process and leaves the evidence on disk.
 */
export class RaftInvariantError extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'RaftInvariantError';
  }
}

/** The log is missing entries that this member acknowledged, so its disk is an old copy or was wiped. */
export class EntriesLost extends RaftInvariantError {}

/** The leader's log lacks entries that are committed here, so another member's disk is an old copy or was wiped. */
export class CommitLost extends RaftInvariantError {}

export function invariant(condition: boolean, message: string): asserts condition {
  if (!condition) throw new RaftInvariantError(message);
}
