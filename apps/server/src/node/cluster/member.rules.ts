import { reject } from '../../common/problems/rejected';
import type { ApplyContext } from '../../storage/consensus/command';
import { stampCreation, stampChange } from '../../storage/consensus/stamp';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import type { ClusterRole } from '../../common/settings/cluster-settings';
import type { ClusterMemberEntity, DesiredRole } from './cluster-member.entity';
import { clusterMembers } from './cluster-members.table';
import { memberChanged } from './member.events';

/** The details that a node reports about itself. */
export interface MemberIdentity {
  readonly nodeId: string;
  readonly incarnation: string;
  readonly raftAddress: string;
  readonly apiAddress: string;
  readonly version: string;
  readonly clusterVersion: number;
}

/** Picks the handshake fields that are recorded. */
export const pickIdentity = (identity: MemberIdentity): MemberIdentity => ({
  nodeId: identity.nodeId,
  incarnation: identity.incarnation,
  raftAddress: identity.raftAddress,
  apiAddress: identity.apiAddress,
  version: identity.version,
  clusterVersion: identity.clusterVersion,
});

/** A joining node and the role that it requests. Defaults to voter. */
export interface JoiningNode extends MemberIdentity {
  readonly role?: ClusterRole;
}

export interface MemberView {
  readonly nodeId: string;
  /** The member's desired role. */
  readonly standing: DesiredRole;
}

/** Returns the member, or rejects if it is unknown or was removed. */
export function requireMember(state: StateView, nodeId: string): ClusterMemberEntity {
  const member = state.of(clusterMembers).get(nodeId);
  return member && member.standing !== 'removed' ? member : reject('member-not-found');
}

/**
 * Adds a node, or updates its self-reported details. Only an administrator can change its role. A node ID is
 * permanently tied to one disk.
 */
export function upsertMember(
  state: WritableState,
  { role = 'voter', ...identity }: JoiningNode,
  context: ApplyContext,
): MemberView {
  const { clusterVersion } = state;
  if (identity.clusterVersion < clusterVersion)
    reject(
      'node-not-joinable',
      `${identity.nodeId} runs ${identity.version}, which understands cluster version ${identity.clusterVersion}; the ` +
        `cluster runs at ${clusterVersion}. Start a newer build there.`,
    );
  const existing = state.of(clusterMembers).get(identity.nodeId);
  if (existing && (existing.standing === 'removed' || existing.incarnation !== identity.incarnation))
    reject('node-id-used');
  const baseRow = existing ? { ...existing, ...stampChange(context) } : { standing: role, ...stampCreation(context) };
  return saveMember(state, { ...baseRow, ...identity });
}

/** Changes a member's desired role. At least one voter must remain. */
export function setDesiredRole(
  state: WritableState,
  nodeId: string,
  standing: DesiredRole,
  context: ApplyContext,
): MemberView {
  const member = requireMember(state, nodeId);
  const isLastVoter = standing !== 'voter' && member.standing === 'voter' && countVoters(state) === 1;
  if (isLastVoter) reject('last-voter');
  return saveMember(state, { ...member, standing, ...stampChange(context) });
}

/**
 * Returns the highest cluster version that all members support, including those that are still joining or unreachable.
 */
export function commonClusterVersion(state: StateView): number {
  const members = [...state.of(clusterMembers).all()].filter(({ standing }) => standing !== 'removed');
  return members.length === 0 ? 1 : Math.min(...members.map(({ clusterVersion }) => clusterVersion));
}

function countVoters(state: StateView): number {
  return [...state.of(clusterMembers).all()].filter(({ standing }) => standing === 'voter').length;
}

function saveMember(state: WritableState, row: ClusterMemberEntity): MemberView {
  const member = state.of(clusterMembers).put(row);
  state.emit(memberChanged({ member }));
  return { nodeId: member.nodeId, standing: member.standing };
}
