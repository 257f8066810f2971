import type { SeenInstance } from './instance';

export interface InstanceAtNode extends SeenInstance {
  readonly node: string;
}

const ranks: Readonly<Record<SeenInstance['presence'], number>> = { streaming: 0, polling: 1, refused: 2, lost: 3 };

/**
 * Deduplicates instances, keeping the view of the node with the most recent contact. An instance that moved to another
 * node is therefore not reported as lost.
 */
export function mergeInstances(seen: readonly InstanceAtNode[]): readonly InstanceAtNode[] {
  const newest = new Map<string, InstanceAtNode>();
  for (const one of seen) {
    const name = JSON.stringify([one.app, one.instance, one.client]);
    const other = newest.get(name);
    if (!other || isNewer(one, other)) newest.set(name, one);
  }
  return [...newest.values()].sort((one, other) => compare(sortKey(one), sortKey(other)));
}

/** If both have a stream, one of them is a stale connection that its node has not closed yet. */
function isNewer(one: SeenInstance, other: SeenInstance): boolean {
  if (one.presence !== other.presence) return ranks[one.presence] < ranks[other.presence];
  return one.silentMs === other.silentMs ? one.appliedIndex > other.appliedIndex : one.silentMs < other.silentMs;
}

const sortKey = ({ app, instance, connectedSince }: SeenInstance): string => [app, instance, connectedSince].join('\0');

const compare = (one: string, other: string): number => (one < other ? -1 : one > other ? 1 : 0);
