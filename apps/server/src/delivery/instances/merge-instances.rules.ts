// Merges the nodes' lists of instances into one. Several nodes can know an instance, for example after it has
// reconnected.
import { identityKeyOf } from './instance';
import type { SeenInstance } from './instance';

export interface InstanceAtNode extends SeenInstance {
  readonly node: string;
}

/** A lower rank means a more recent contact. */
const presenceRanks: Readonly<Record<SeenInstance['presence'], number>> = {
  streaming: 0,
  polling: 1,
  refused: 2,
  lost: 3,
};

/**
 * Deduplicates instances, keeping the view of the node with the most recent contact. An instance that moved to another
 * node is therefore not reported as lost.
 */
export function mergeInstances(instances: readonly InstanceAtNode[]): readonly InstanceAtNode[] {
  const newest = new Map<string, InstanceAtNode>();
  for (const view of instances) {
    const instanceKey = identityKeyOf(view);
    const current = newest.get(instanceKey);
    if (!current || isNewer(view, current)) newest.set(instanceKey, view);
  }
  return [...newest.values()].sort((a, b) => compare(sortKey(a), sortKey(b)));
}

/**
 * Whether view `a` is more recent than view `b`. If both have a stream, one stream is a stale connection that its node
 * has not closed yet, so the higher applied index wins.
 */
function isNewer(a: SeenInstance, b: SeenInstance): boolean {
  if (a.presence !== b.presence) return presenceRanks[a.presence] < presenceRanks[b.presence];
  return a.silentMs === b.silentMs ? a.appliedIndex > b.appliedIndex : a.silentMs < b.silentMs;
}

const sortKey = ({ app, instance, connectedSince }: SeenInstance): string => [app, instance, connectedSince].join('\0');

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
