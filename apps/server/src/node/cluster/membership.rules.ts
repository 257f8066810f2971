import { type Configuration, type MemberChange, memberId, nodeOf } from '@config-guardian/raft-node';
import type { ClusterMemberEntity } from './cluster-member.entity';

/** A member's replication progress, as tracked by the leader. */
export interface MemberProgress {
  readonly member: string;
  /** The highest log index that the member has stored. */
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
    const peerProgress = progress.find((peer) => peer.member === idOf(member));
    return peerProgress !== undefined && peerProgress.isActive && peerProgress.match + maxPromotionLag >= commitIndex;
  };
  const toChanges = (type: MemberChange['type'], affected: readonly ClusterMemberEntity[]): readonly MemberChange[] =>
    affected.map((member) => ({ type, member: idOf(member) }));
  const configuredMembers = [...voters, ...learners];
  return [
    ...toChanges('remove', withRole('removed').filter(isIn(configuredMembers))),
    ...toChanges('add-learner', withRole('learner').filter(isIn(voters))),
    ...toChanges(
      'add-voter',
      withRole('voter').filter((member) => isIn(learners)(member) && hasCaughtUp(member)),
    ),
    ...toChanges(
      'add-learner',
      [...withRole('voter'), ...withRole('learner')].filter((member) => !isIn(configuredMembers)(member)),
    ),
  ];
}

/**
 * Returns false if the change adds a voter while one is dead, or removes or demotes a voter that the live voters need
 * for a quorum. Other pending changes can still proceed, and removing the dead voter unblocks both.
 */
export function isSafeChange(
  { type, member }: MemberChange,
  { voters }: Pick<Configuration, 'voters'>,
  progress: readonly MemberProgress[],
): boolean {
  if (type === 'add-voter') return findDeadVoters(voters, progress).length === 0;
  return !endangersQuorum(voters, member, liveMembersOf(progress));
}

/**
 * Returns why this node may not become a voter now, or undefined if it may. A dead voter counts towards the quorum
 * size: with one dead voter of three, a fourth would raise the quorum to three, and one crash would lose it.
 */
export function explainBlockedPromotion(
  nodeId: string,
  { voters }: Pick<Configuration, 'voters'>,
  progress: readonly MemberProgress[],
): string | undefined {
  const deadNodeIds = findDeadVoters(voters, progress).map(nodeOf).join(', ');
  if (deadNodeIds === '') return undefined;
  return `${nodeId} cannot become a voter while another voter is unreachable. Restart or remove ${deadNodeIds} first.`;
}

function findDeadVoters(voters: readonly string[], progress: readonly MemberProgress[]): readonly string[] {
  const liveMembers = liveMembersOf(progress);
  return voters.filter((voter) => !liveMembers.includes(voter));
}

function liveMembersOf(progress: readonly MemberProgress[]): readonly string[] {
  return progress.filter(({ isActive }) => isActive).map(({ member }) => member);
}

/**
 * Returns true if the voters that remain would not have a live majority, so the cluster could no longer commit
 * anything.
 */
export function endangersQuorum(
  voters: readonly string[],
  leavingMember: string,
  liveMembers: readonly string[],
): boolean {
  if (!voters.includes(leavingMember)) return false;
  const remaining = voters.filter((voter) => voter !== leavingMember);
  const alive = remaining.filter((voter) => liveMembers.includes(voter));
  return alive.length <= remaining.length / 2;
}
