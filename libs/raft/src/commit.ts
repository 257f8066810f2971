import { type Configuration, isJoint } from './configuration';
import type { Entry } from './entry';
import type { MemberId } from './identity';
import { leaveJoint } from './membership';
import { jointIndex } from './quorum';
import type { RaftState } from './raft-state';
import { replicate } from './replication';

/**
 * Advances the leader's commit index to the highest index stored on a quorum. Only entries from the leader's own term
 * are committed by counting replicas; earlier entries are committed along with them (Raft 5.4.2, figure 8).
 */
export function advanceCommit(raft: RaftState): void {
  const index = jointIndex(raft.configuration, (member) => raft.progress.get(member)?.match ?? 0);
  if (index <= raft.log.committed || index < raft.noOpIndex) return;
  raft.log.commitTo(index);
  raft.dirty = true;
  raft.reads.onNoOpCommitted();
  if (raft.history.latestIndex <= index) onConfigurationCommitted(raft);
}

/** True once this leader's no-op is committed, at which point it knows every entry committed before it (thesis 6.4). */
export function committedInTerm(raft: RaftState): boolean {
  return raft.role === 'leader' && raft.log.committed >= raft.noOpIndex;
}

/** Appends entries on the leader. Its own copy counts toward the quorum once it is durable. */
export function appendAsLeader(raft: RaftState, entries: readonly Entry[]): void {
  raft.log.append(entries);
  raft.dirty = true;
}

/** Appends a configuration, which takes effect immediately, even for committing that entry itself (thesis 4.1). */
export function appendConfiguration(raft: RaftState, configuration: Configuration): number {
  const index = raft.log.lastIndex() + 1;
  const entry: Entry = { type: 'configuration', index, term: raft.term, configuration };
  appendAsLeader(raft, [entry]);
  raft.onEntriesAppended([entry]);
  raft.trackConfiguration();
  if (raft.transferee !== null && !configuration.voters.includes(raft.transferee)) raft.transferee = null;
  // With fewer voters, the new majority may be enough to commit earlier entries.
  advanceCommit(raft);
  return index;
}

function onConfigurationCommitted(raft: RaftState): void {
  const { configuration } = raft;
  if (isJoint(configuration)) {
    appendConfiguration(raft, leaveJoint(configuration));
    return;
  }
  notifyDeparting(raft);
  if (!configuration.voters.includes(raft.id)) stepDownRemoved(raft);
}

/** Sends one last append, so that removed members learn of their removal. Losing it is harmless. */
function notifyDeparting(raft: RaftState): void {
  const { log } = raft;
  for (const [to, progress] of raft.departing) {
    const prevTerm = log.term(progress.next - 1);
    if (progress.state !== 'replicate' || prevTerm === undefined || progress.next < log.firstIndex()) continue;
    const prevIndex = progress.next - 1;
    const entries = log.slice(progress.next, raft.history.latestIndex + 1, raft.settings.maxSizePerMsg);
    raft.send({
      type: 'append',
      from: raft.id,
      to,
      term: raft.term,
      prevIndex,
      prevTerm,
      entries,
      commit: log.committed,
    });
  }
  raft.departing.clear();
}

/**
 * A leader that is not in the committed configuration steps down (thesis 4.2.2). It asks the voter with the longest log
 * to take over, to avoid waiting for an election timeout.
 */
function stepDownRemoved(raft: RaftState): void {
  replicate(raft);
  let successor: MemberId | null = null;
  let highestMatch = -1;
  for (const voter of raft.configuration.voters) {
    const match = raft.progress.get(voter)?.match ?? 0;
    if (match > highestMatch) [successor, highestMatch] = [voter, match];
  }
  if (successor !== null) raft.send({ type: 'timeout-now', from: raft.id, to: successor, term: raft.term });
  raft.becomeFollower(raft.term, null);
}
