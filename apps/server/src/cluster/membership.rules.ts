import type { Configuration, MemberChange } from '@config-guardian/raft-node';
import { memberId } from '@config-guardian/raft-node';
import type { ClusterMemberEntity } from './cluster-member.entity';

/** A member's replication progress, as tracked by the leader. */
export interface MemberProgress {
  readonly member: string;
  readonly match: number;
  /** True if the member has responded within the last election timeout. */
  readonly isActive: boolean;
}

/** A learner within this many entries of the commit index is promoted, because one or two messages close the gap. */
const maxPromotionLag = 1_000;

/**
 * Returns the changes needed to make the Raft configuration match the members' desired roles, in the order in which to
 * make them. Removals come first, so that a dead voter stops counting as soon as possible.
 */
export function pendingChanges(
  members: readonly ClusterMemberEntity[],
  { voters, learners, outgoing }: Configuration,
  progress: readonly MemberProgress[],
  commitIndex: number,
): readonly MemberChange[] {
  if (outgoing.length > 0) return [];
  const idOf = ({ nodeId, incarnation }: ClusterMemberEntity): string => memberId(nodeId, incarnation);
  const isIn = (list: readonly string[]) => (member: ClusterMemberEntity) => list.includes(idOf(member));
  const withRole = (role: ClusterMemberEntity['standing']) => members.filter((member) => member.standing === role);
  const hasCaughtUp = (member: ClusterMemberEntity): boolean => {
    const known = progress.find((peer) => peer.member === idOf(member));
    return known !== undefined && known.isActive && known.match + maxPromotionLag >= commitIndex;
  };
  const changes = (type: MemberChange['type'], affected: readonly ClusterMemberEntity[]): readonly MemberChange[] =>
    affected.map((member) => ({ type, member: idOf(member) }));
  const known = [...voters, ...learners];
  return [
    ...changes('remove', withRole('removed').filter(isIn(known))),
    ...changes('add-learner', withRole('learner').filter(isIn(voters))),
    ...changes(
      'add-voter',
      withRole('voter').filter((member) => isIn(learners)(member) && hasCaughtUp(member)),
    ),
    ...changes(
      'add-learner',
      [...withRole('voter'), ...withRole('learner')].filter((member) => !isIn(known)(member)),
    ),
  ];
}

/**
 * A voter is not removed or demoted while the live voters need it for a quorum. Only that change is delayed, because a
 * later one may add the missing voters.
 */
export function isSafeChange(
  { type, member }: MemberChange,
  { voters }: Pick<Configuration, 'voters'>,
  progress: readonly MemberProgress[],
): boolean {
  const liveMembers = progress.filter(({ isActive }) => isActive).map((peer) => peer.member);
  return type === 'add-voter' || !endangersQuorum(voters, member, liveMembers);
}

/**
 * Returns true if the voters that remain would not have a live majority, so the cluster could no longer commit
 * anything.
 */
export function endangersQuorum(voters: readonly string[], leaving: string, liveMembers: readonly string[]): boolean {
  if (!voters.includes(leaving)) return false;
  const remaining = voters.filter((voter) => voter !== leaving);
  const alive = remaining.filter((voter) => liveMembers.includes(voter));
  return alive.length <= remaining.length / 2;
}
