import { appendAsLeader, appendConfiguration, committedInTerm } from './commit';
import { type Entry, entryOverhead, entrySize } from './entry';
import type { MemberId } from './identity';
import { applyChange } from './membership';
import { type MembershipChange, type Proposal, refuse, type Refused } from './membership-change';
import { sendTimeoutNow } from './acknowledgement';
import { jointVote } from './quorum';
import type { RaftState } from './raft-state';
import { broadcastHeartbeat } from './replication';

export function propose(raft: RaftState, commands: readonly Uint8Array[]): Proposal {
  if (raft.role !== 'leader') return refuse('not-leader');
  if (!raft.progress.has(raft.id)) return refuse('removed');
  if (raft.transferee !== null) return refuse('transferring');
  // An empty proposal would have no entry to wait for.
  if (commands.length === 0) return refuse('no-commands');
  const size = commands.reduce((sum, data) => sum + data.length + entryOverhead, 0);
  // Always accept a proposal when nothing is uncommitted, or one larger than the limit could never be accepted.
  const hasRoom = raft.uncommittedSize === 0 || raft.uncommittedSize + size <= raft.settings.maxUncommittedSize;
  if (!hasRoom) return refuse('overloaded');
  const { term } = raft;
  const index = raft.log.lastIndex() + 1;
  const entries: Entry[] = [];
  for (const data of commands) entries.push({ type: 'command', index: index + entries.length, term, data });
  appendAsLeader(raft, entries);
  raft.uncommittedSize += size;
  return { ok: true, index, term };
}

/** Committed entries that have been handed out for applying no longer count against the uncommitted limit. */
export function releaseUncommitted(raft: RaftState, entries: readonly Entry[]): void {
  if (raft.role !== 'leader') return;
  for (const entry of entries) {
    if (entry.index >= raft.noOpIndex && entry.type === 'command') raft.uncommittedSize -= entrySize(entry);
  }
}

/**
 * Allows one change at a time, and none before this leader's no-op is committed. Until then, a configuration from an
 * earlier term could still replace the one that this change starts from, and their majorities might not overlap.
 */
export function proposeConfChange(raft: RaftState, change: MembershipChange): Proposal {
  if (raft.role !== 'leader') return refuse('not-leader');
  if (raft.transferee !== null) return refuse('transferring');
  if (!committedInTerm(raft)) return refuse('term-not-committed');
  if (raft.history.latestIndex > raft.log.committed) return refuse('change-in-progress');
  const next = applyChange(raft.configuration, change);
  if ('ok' in next) return next;
  const { term } = raft;
  return { ok: true, index: appendConfiguration(raft, next), term };
}

/** Proposals are rejected until the transferee becomes leader or an election timeout passes (thesis 3.10). */
export function transferLeadership(raft: RaftState, to: MemberId): { readonly ok: true } | Refused {
  if (raft.role !== 'leader') return refuse('not-leader');
  if (to === raft.id) return refuse('already-leader');
  const progress = raft.progress.get(to);
  if (progress === undefined || !raft.configuration.voters.includes(to)) return refuse('not-a-voter');
  if (raft.transferee === to) return { ok: true };
  raft.transferee = to;
  raft.transferElapsed = 0;
  raft.dirty = true;
  sendTimeoutNow(raft, progress);
  return { ok: true };
}

export function tickLeader(raft: RaftState): void {
  raft.heartbeatElapsed++;
  raft.electionElapsed++;
  // The transfer has its own timer, so that repeated transfers cannot postpone the quorum check.
  if (raft.transferee !== null && ++raft.transferElapsed >= raft.settings.electionTicks) raft.transferee = null;
  if (raft.electionElapsed >= raft.settings.electionTicks) {
    raft.electionElapsed = 0;
    if (raft.settings.checkQuorum && !quorumActive(raft)) {
      raft.becomeFollower(raft.term, null);
      return;
    }
  }
  if (raft.heartbeatElapsed < raft.settings.heartbeatTicks) return;
  raft.heartbeatElapsed = 0;
  broadcastHeartbeat(raft, raft.reads.roundToSend());
}

/** A leader that has not heard from a quorum for an election timeout may already have been replaced. */
function quorumActive(raft: RaftState): boolean {
  const active = new Map<MemberId, boolean>();
  for (const [member, progress] of raft.progress) {
    active.set(member, member === raft.id || progress.recentActive);
    progress.recentActive = member === raft.id;
  }
  return jointVote(raft.configuration, active) === 'won';
}
