import { configuration, type Configuration, memberId, type MemberId } from '@config-guardian/raft';
import { randomUUID } from 'node:crypto';
import type { LogIdentity } from '../wal/record';
import { startIndexOf } from './start-index';

/** The cluster to be formed: its ID, and the incarnation of each founding member. */
export interface FormationPlan {
  readonly clusterId: string;
  readonly incarnations: Readonly<Record<string, string>>;
  /** See `InitialLog`. Release 0.1 neither writes nor reads this, and its logs start at entry 1. */
  readonly startIndex?: number;
}

/** The values that a member's new log starts with. */
export interface InitialLog {
  readonly identity: LogIdentity;
  readonly configuration: Configuration;
  /** The index before the first entry. Defaults to 0. */
  readonly startIndex?: number;
}

export function createPlan(nodeIds: readonly string[], useStartIndex = true): FormationPlan {
  const clusterId = randomUUID();
  return {
    clusterId,
    incarnations: Object.fromEntries([...nodeIds].sort().map((nodeId) => [nodeId, randomUUID()])),
    startIndex: useStartIndex ? startIndexOf(clusterId) : 0,
  };
}

export function membersOf({ incarnations }: FormationPlan): readonly MemberId[] {
  return Object.entries(incarnations).map(([nodeId, incarnation]) => memberId(nodeId, incarnation));
}

export function initialLogOf(plan: FormationPlan, nodeId: string): InitialLog {
  const incarnation = plan.incarnations[nodeId];
  if (incarnation === undefined) throw new Error(`${nodeId} is not a member of the cluster being formed`);
  return {
    identity: { clusterId: plan.clusterId, nodeId, incarnation },
    configuration: configuration(membersOf(plan)),
    startIndex: plan.startIndex ?? 0,
  };
}

/** Returns the initial log of a single-node cluster, which needs no agreement with peers. */
export const singleNodeLog = (nodeId: string): InitialLog => initialLogOf(createPlan([nodeId]), nodeId);
