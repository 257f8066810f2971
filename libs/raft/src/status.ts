import { type Configuration, isLearner } from './configuration';
import type { MemberId } from './identity';
import type { Progress, ProgressState } from './progress';
import type { RaftState } from './raft-state';
import type { Role } from './ready';

export interface MemberStatus {
  readonly member: MemberId;
  readonly state: ProgressState;
  /** The member is known to have durably stored everything up to this index. */
  readonly match: number;
  readonly next: number;
  readonly learner: boolean;
  readonly paused: boolean;
  readonly recentActive: boolean;
  readonly pendingSnapshot: number;
  readonly inflightMsgs: number;
}

export interface Status {
  readonly id: MemberId;
  readonly role: Role;
  readonly term: number;
  readonly vote: MemberId | null;
  readonly leader: MemberId | null;
  readonly firstIndex: number;
  readonly lastIndex: number;
  /** The highest index that is durable in this member's own log. */
  readonly stableIndex: number;
  readonly commit: number;
  readonly applied: number;
  readonly uncommittedSize: number;
  readonly configuration: Configuration;
  /** The log index of `configuration`. It is committed once `commit` reaches this index. */
  readonly configurationIndex: number;
  readonly transferee: MemberId | null;
  /** Empty unless this member is the leader. */
  readonly progress: readonly MemberStatus[];
}

export function statusOf(raft: RaftState): Status {
  const { log, history } = raft;
  return {
    id: raft.id,
    role: raft.role,
    term: raft.term,
    vote: raft.vote,
    leader: raft.leader,
    firstIndex: log.firstIndex(),
    lastIndex: log.lastIndex(),
    stableIndex: log.stableIndex(),
    commit: log.committed,
    applied: log.applied,
    uncommittedSize: raft.uncommittedSize,
    configuration: history.latest,
    configurationIndex: history.latestIndex,
    transferee: raft.transferee,
    progress:
      raft.role === 'leader'
        ? [...raft.progress].map(([member, progress]) => memberStatus(raft, member, progress))
        : [],
  };
}

function memberStatus(raft: RaftState, member: MemberId, progress: Progress): MemberStatus {
  const { state, match, next, recentActive, pendingSnapshot, inflights } = progress;
  const paused = progress.paused || state === 'snapshot' || (state === 'replicate' && inflights.full());
  const learner = isLearner(raft.configuration, member);
  const inflightMsgs = inflights.count;
  return { member, state, match, next, learner, paused, recentActive, pendingSnapshot, inflightMsgs };
}
