import type { SeenInstance } from './instance';

export interface InstanceAtNode extends SeenInstance {
  readonly node: string;
}

const ranks: Readonly<Record<SeenInstance['presence'], number>> = { streaming: 0, polling: 1, refused: 2, lost: 3 };

/**
 * Deduplicates instances, keeping the view of the node with the most recent contact. An instance that moved to another
 * node is therefore not reported as lost.
 */
export function mergeInstances(instances: readonly InstanceAtNode[]): readonly InstanceAtNode[] {
  const newest = new Map<string, InstanceAtNode>();
  for (const a of instances) {
    const name = JSON.stringify([a.app, a.instance, a.client]);
    const b = newest.get(name);
    if (!b || isNewer(a, b)) newest.set(name, a);
  }
  return [...newest.values()].sort((a, b) => compare(sortKey(a), sortKey(b)));
}

/** If both have a stream, one of them is a stale connection that its node has not closed yet. */
function isNewer(a: SeenInstance, b: SeenInstance): boolean {
  if (a.presence !== b.presence) return ranks[a.presence] < ranks[b.presence];
  return a.silentMs === b.silentMs ? a.appliedIndex > b.appliedIndex : a.silentMs < b.silentMs;
}

const sortKey = ({ app, instance, connectedSince }: SeenInstance): string => [app, instance, connectedSince].join('\0');

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
