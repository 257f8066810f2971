import { type LogIdentity, type LogMember, type LogStatus, memberId } from '@config-guardian/raft-node';
import type { Replicas } from './replicas';

/** This replica's position in the log. */
export interface LocalProgress {
  /** The highest index known to be committed. */
  readonly lastIndex: number;
  readonly appliedIndex: number;
  readonly pendingProposals: number;
}

/**
 * Reports status in the same form as the Raft log: the lease holder is the leader, and all live replicas are voters.
 */
export function statusOf(identity: LogIdentity, replicas: Replicas, progress: LocalProgress): LogStatus {
  const { leads, leaderId, term } = replicas.leadership;
  const { appliedIndex, lastIndex, pendingProposals } = progress;
  const members = membersOf(identity, replicas, appliedIndex, lastIndex);
  return {
    nodeId: identity.nodeId,
    clusterId: identity.clusterId,
    role: leads ? 'leader' : 'follower',
    term,
    leaderId,
    firstIndex: 0,
    lastIndex,
    commitIndex: lastIndex,
    appliedIndex,
    installingIndex: null,
    pendingProposals,
    takeovers: replicas.takeovers,
    voters: members.map((member) => member.nodeId),
    learners: [],
    members,
    configuration: {
      voters: members.map(({ member }) => member),
      outgoing: [],
      learners: [],
      learnersNext: [],
      autoLeave: false,
    },
  };
}

function membersOf(
  { nodeId, incarnation }: LogIdentity,
  replicas: Replicas,
  appliedIndex: number,
  lastIndex: number,
): readonly LogMember[] {
  const now = performance.now();
  const voter = { role: 'voter', state: null } as const;
  const progressAt = (matchIndex: number) => ({ matchIndex, missingEntries: Math.max(0, lastIndex - matchIndex) });
  const localMember = {
    ...voter,
    nodeId,
    member: memberId(nodeId, incarnation),
    ...progressAt(appliedIndex),
    lastContactMs: 0,
  };
  const others = replicas.others.map(({ identity, member, appliedIndex, seenAt }): LogMember => ({
    ...voter,
    nodeId: identity.nodeId,
    member,
    ...progressAt(appliedIndex),
    lastContactMs: now - seenAt,
  }));
  return [localMember, ...others].sort((one, other) => (one.member < other.member ? -1 : 1));
}
