import {
  configuration as noMembers,
  isLearner,
  membersOf,
  type MemberStatus,
  nodeOf,
  type Status,
  votersOf,
} from '@config-guardian/raft';
import type { OpenedLog } from '../durable-log';
import type { LogMember, LogRole, LogStatus } from '../replicated-log';
import type { LeaderView } from './leader-view';
import type { RunningMember } from './running-member';

/** Returns the status of a log that has been opened but not started. */
export function openedStatus({ identity, hardState, firstIndex, lastIndex, installing }: OpenedLog): LogStatus {
  const { nodeId, clusterId } = identity;
  return {
    nodeId,
    clusterId,
    role: 'follower',
    term: hardState.term,
    leaderId: null,
    firstIndex,
    lastIndex,
    commitIndex: 0,
    appliedIndex: 0,
    installingIndex: installing?.index ?? null,
    pendingProposals: 0,
    takeovers: 0,
    voters: [],
    learners: [],
    members: [],
    configuration: noMembers([]),
  };
}

export function runningStatus<Result>(
  running: RunningMember<Result>,
  view: LeaderView,
  { identity }: OpenedLog,
  isEnded: boolean,
): LogStatus {
  const status = running.node.status();
  const { configuration, term, firstIndex, lastIndex, commit } = status;
  return {
    nodeId: identity.nodeId,
    clusterId: identity.clusterId,
    role: isEnded ? 'follower' : roleOf(status),
    term,
    leaderId: isEnded ? null : view.leaderId,
    firstIndex,
    lastIndex,
    commitIndex: commit,
    appliedIndex: running.appliedIndex.value,
    installingIndex: null,
    pendingProposals: running.proposer.pending.size,
    takeovers: view.takeovers,
    voters: votersOf(configuration).map(nodeOf),
    learners: configuration.learners.map(nodeOf),
    members: membersOf(configuration).map((member) => toLogMember(member, status, running)),
    configuration,
  };
}

/**
 * Returns how many entries a member lacks. Until it has responded to this leader, `match` is 0, so this uses `next`,
 * which is where the log ended at the election.
 */
function countMissing({ match, next }: MemberStatus, { firstIndex, lastIndex }: Status): number {
  const replicated = Math.max(match || next - 1, firstIndex - 1);
  return Math.max(0, lastIndex - replicated);
}

function roleOf({ role, id, configuration }: Status): LogRole {
  if (role === 'pre-candidate') return 'candidate';
  return role === 'follower' && isLearner(configuration, id) ? 'learner' : role;
}

function toLogMember<Result>(member: string, status: Status, running: RunningMember<Result>): LogMember {
  const progress = status.progress.find((peer) => peer.member === member);
  const isSelf = member === status.id;
  return {
    nodeId: nodeOf(member),
    member,
    role: isLearner(status.configuration, member) ? 'learner' : 'voter',
    matchIndex: progress?.match ?? (isSelf ? status.stableIndex : null),
    missingEntries: progress ? countMissing(progress, status) : null,
    lastContactMs: isSelf ? 0 : running.contacts.msSinceContact(member),
    state: progress?.state ?? null,
  };
}
