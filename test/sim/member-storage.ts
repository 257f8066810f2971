import type { Configuration, Position, Ready, Snapshot } from '@config-guardian/raft';
import { LogCache } from '../../libs/raft-node/src/driver/log-cache';
import { encodeConfiguration, fromLogEntry, toLogEntry } from '../../libs/raft-node/src/entry-codec';
import { LogMismatch } from '../../libs/raft-node/src/log-mismatch';
import type { WriteAheadLog } from '../../libs/raft-node/src/wal/write-ahead-log';

/** The state machine interface that the log storage depends on. */
export interface AppliedState {
  /** The applied position and the configuration in effect there. */
  position(): Position & { readonly configuration: Configuration };
  /** A snapshot of the current state, or null if none is available right now. */
  snapshot(): Snapshot | null;
  /** Replaces the state. Durable when it returns. */
  install(snapshot: Snapshot): void;
  /** Makes the position durable. The position read after a restart is not necessarily durable and may still be lost. */
  sync(): void;
}

export type Write = Pick<Ready, 'hardState' | 'snapshot' | 'entries'>;

/**
 * A member's log. Reads come from memory, and writes go to the write-ahead log first. The state machine stores the rest
 * of the member's state: the compacted entries, and the configuration that the remaining log starts from.
 */
export class MemberStorage extends LogCache {
  private constructor(
    private readonly log: WriteAheadLog,
    private readonly state: AppliedState,
  ) {
    super(state.position().configuration);
    this.snapshotProvider = () => state.snapshot();
  }

  /** Loads a recovered log. Finishes a snapshot install that was interrupted after the state machine was updated. */
  static open(log: WriteAheadLog, state: AppliedState): MemberStorage {
    const { installing } = log;
    const { index, term, configuration } = state.position();
    if (installing !== null && installing.index === index) {
      // A marker can outlive an abandoned install, and normal entries can then reach its index. Make the state durable
      // before discarding the log.
      state.sync();
      log.endInstall(installing.index, installing.term);
    }
    if (index > log.lastIndex || index < log.firstIndex - 1) {
      throw new LogMismatch(
        `The log has entries ${log.firstIndex} to ${log.lastIndex}, but the state machine has applied ${index}.`,
      );
    }
    const base = { index: log.firstIndex - 1, term: log.termAt(log.firstIndex - 1) ?? 0 };
    const storage = new MemberStorage(log, state);
    storage.beginAfter(base, configuration);
    storage.onWritten({
      hardState: null,
      entries: Array.from(log.entries(log.firstIndex, log.lastIndex), fromLogEntry),
    });
    storage.boot({ ...log.hardState, commit: index }, { index, term, configuration });
    return storage;
  }

  /** Persists one or more Readys in order, with a single sync unless they include a snapshot. */
  write(work: readonly Write[]): void {
    for (const { hardState, snapshot, entries } of work) {
      if (hardState !== null) this.log.append([], { term: hardState.term, vote: hardState.vote });
      if (snapshot !== null) this.install(snapshot);
      if (entries.length > 0) this.log.append(entries.map(toLogEntry));
    }
    this.log.sync();
    for (const each of work) {
      if (each.snapshot !== null) this.onInstalled(each.snapshot);
      this.onWritten(each);
    }
  }

  /** Compacts the log up to `index`, which must be durable in the state machine. */
  release(index: number): void {
    if (index < this.firstIndex()) return;
    this.compact(index, this.state.position());
    this.log.compact(index);
  }

  /** Writes the marker first. Without it, a state machine ahead of its log would look like a lost log. */
  private install(snapshot: Snapshot): void {
    const { index, term } = snapshot;
    this.log.beginInstall({ index, term, configuration: encodeConfiguration(snapshot.configuration) });
    this.log.sync();
    this.state.install(snapshot);
    this.log.endInstall(index, term);
  }
}
