import type { NodeResponse } from '../clients/request';

export interface Member {
  readonly id: string;
  readonly raftAddress: string;
  readonly apiAddress: string;
  readonly role: 'voter' | 'learner';
  readonly isLeader: boolean;
  readonly matchIndex: number | null;
  readonly lastContactMs: number | null;
  readonly version: string;
}

/** One node's response to GET /v1/cluster. */
export interface ClusterStatus {
  readonly clusterId: string;
  readonly nodeId: string;
  readonly role: 'leader' | 'follower' | 'candidate' | 'learner';
  readonly term: number;
  readonly leaderId: string | null;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly flushedIndex: number;
  readonly stateHash: string;
  readonly members: readonly Member[];
}

export const statusIn = ({ body }: NodeResponse): ClusterStatus => body as unknown as ClusterStatus;

/** Returns the node that claims to be the leader, if a majority of voters follows it in the same term. */
export function agreedLeader(statuses: readonly ClusterStatus[]): string | undefined {
  const leaders = statuses.filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term);
  const [leader] = leaders;
  if (leader === undefined) return undefined;
  const voters = leader.members.filter(({ role }) => role === 'voter').map(({ id }) => id);
  const following = statuses.filter(
    ({ nodeId, term, leaderId }) => voters.includes(nodeId) && term === leader.term && leaderId === leader.nodeId,
  );
  return following.length > voters.length / 2 ? leader.nodeId : undefined;
}

/** Describes how the nodes' states differ, or returns undefined if they are the same. */
export function describeDifference(statuses: readonly ClusterStatus[]): string | undefined {
  const summaries = statuses.map(
    ({ nodeId, appliedIndex, flushedIndex, stateHash }) => `${nodeId} ${appliedIndex}/${flushedIndex} ${stateHash}`,
  );
  const [first] = statuses;
  const isSame = statuses.every(
    ({ commitIndex, appliedIndex, flushedIndex, stateHash }) =>
      appliedIndex === commitIndex &&
      flushedIndex === appliedIndex &&
      appliedIndex === first?.appliedIndex &&
      stateHash === first.stateHash,
  );
  return isSame ? undefined : summaries.join(', ');
}
