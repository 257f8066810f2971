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
const nearlyCaughtUp = 1_000;

/**
 * Returns the changes needed to make the Raft configuration match the members' desired roles, in the order in which to
 * make them. Removals come first, so that a dead voter stops counting as soon as possible.
 */
export function changesDue(
  members: readonly ClusterMemberEntity[],
  { voters, learners, outgoing }: Configuration,
  progress: readonly MemberProgress[],
  commitIndex: number,
): readonly MemberChange[] {
  if (outgoing.length > 0) return [];
  const idOf = ({ nodeId, incarnation }: ClusterMemberEntity): string => memberId(nodeId, incarnation);
  const within = (list: readonly string[]) => (member: ClusterMemberEntity) => list.includes(idOf(member));
  const withStanding = (wanted: ClusterMemberEntity['standing']) =>
    members.filter((member) => member.standing === wanted);
  const hasCaughtUp = (member: ClusterMemberEntity): boolean => {
    const known = progress.find((one) => one.member === idOf(member));
    return known !== undefined && known.isActive && known.match + nearlyCaughtUp >= commitIndex;
  };
  const changes = (type: MemberChange['type'], of: readonly ClusterMemberEntity[]): readonly MemberChange[] =>
    of.map((member) => ({ type, member: idOf(member) }));
  const known = [...voters, ...learners];
  return [
    ...changes('remove', withStanding('removed').filter(within(known))),
    ...changes('add-learner', withStanding('learner').filter(within(voters))),
    ...changes(
      'add-voter',
      withStanding('voter').filter((member) => within(learners)(member) && hasCaughtUp(member)),
    ),
    ...changes(
      'add-learner',
      [...withStanding('voter'), ...withStanding('learner')].filter((member) => !within(known)(member)),
    ),
  ];
}

/**
 * A voter is not removed or demoted while the live voters need it for a quorum. Only that change is delayed, because a
 * later one may add the missing voters.
 */
export function canBeMade(
  { type, member }: MemberChange,
  { voters }: Pick<Configuration, 'voters'>,
  progress: readonly MemberProgress[],
): boolean {
  const living = progress.filter(({ isActive }) => isActive).map((one) => one.member);
  return type === 'add-voter' || !endangersQuorum(voters, member, living);
}

/**
 * Returns true if the voters that remain would not have a live majority, so the cluster could no longer commit
 * anything.
 */
export function endangersQuorum(voters: readonly string[], leaving: string, living: readonly string[]): boolean {
  if (!voters.includes(leaving)) return false;
  const left = voters.filter((voter) => voter !== leaving);
  const alive = left.filter((voter) => living.includes(voter));
  return alive.length <= left.length / 2;
}
