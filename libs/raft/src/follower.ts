import type { MemberId } from './identity';
import type { AppendMessage, HeartbeatMessage, SnapshotMessage } from './messages';
import type { RaftState } from './raft-state';

export function onAppend(raft: RaftState, message: AppendMessage): void {
  const { log } = raft;
  const { prevIndex, prevTerm, entries, commit } = message;
  if (prevIndex < log.committed) {
    log.requireCommittedAmong([{ index: prevIndex, term: prevTerm }, ...entries]);
    accept(raft, message.from, log.committed);
    return;
  }
  if (!log.matches(prevIndex, prevTerm)) {
    rejectAppend(raft, message);
    return;
  }
  raft.onEntriesAppended(log.extend(entries));
  // Commit only up to these entries, because any later ones in this log may be from another leader.
  const last = prevIndex + entries.length;
  log.commitTo(Math.min(commit, last));
  accept(raft, message.from, last);
}

function accept(raft: RaftState, to: MemberId, index: number): void {
  raft.sendWhenDurable({ type: 'append-response', from: raft.id, to, term: raft.term, reject: false, index });
}

/** The hint skips every local position whose term is later than the leader's at `prevIndex`, because none can match. */
function rejectAppend(raft: RaftState, { from: to, prevIndex, prevTerm }: AppendMessage): void {
  const { index, term } = raft.log.conflictAt(Math.min(prevIndex, raft.log.lastIndex()), prevTerm);
  raft.sendWhenDurable({
    type: 'append-response',
    from: raft.id,
    to,
    term: raft.term,
    reject: true,
    index: prevIndex,
    rejectHint: index,
    logTerm: term,
  });
}

export function onHeartbeat(raft: RaftState, { from: to, commit, context }: HeartbeatMessage): void {
  raft.log.commitTo(commit);
  raft.send({ type: 'heartbeat-response', from: raft.id, to, term: raft.term, context });
}

export function onSnapshot(raft: RaftState, message: SnapshotMessage): void {
  accept(raft, message.from, restore(raft, message) ? message.snapshot.index : raft.log.committed);
}

/**
 * Returns false if the log already contains everything in the snapshot. The snapshot may predate this member's addition
 * and not list it; the entries that follow will.
 */
function restore(raft: RaftState, { snapshot }: SnapshotMessage): boolean {
  const { log } = raft;
  if (snapshot.index <= log.committed) return false;
  if (log.matches(snapshot.index, snapshot.term)) {
    log.commitTo(snapshot.index);
    return false;
  }
  log.restore(snapshot);
  raft.history.reset(snapshot.index, snapshot.configuration);
  return true;
}
