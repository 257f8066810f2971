// Merges the nodes' lists of instances into one. Each entry is one node's view of one process (see `SeenInstance` in
// instance.ts). Several nodes can know a process, for example after it has reconnected.
import { identityKeyOf, type SeenInstance } from './instance';

export interface InstanceAtNode extends SeenInstance {
  readonly node: string;
}

/** The view with the lowest rank wins, because it is the best evidence that the process is running. */
const presenceRanks: Readonly<Record<SeenInstance['presence'], number>> = {
  streaming: 0,
  polling: 1,
  // The node rejects its API key, which is no longer valid.
  refused: 2,
  // It has disconnected without a goodbye.
  lost: 3,
};

/** Keeps the best view of each process, so that one that has moved to another node is not reported as lost. */
export function mergeInstances(instances: readonly InstanceAtNode[]): readonly InstanceAtNode[] {
  const best = new Map<string, InstanceAtNode>();
  for (const view of instances) {
    const instanceKey = identityKeyOf(view);
    const current = best.get(instanceKey);
    if (!current || isBetter(view, current)) best.set(instanceKey, view);
  }
  return [...best.values()].sort((a, b) => compare(sortKey(a), sortKey(b)));
}

/**
 * Compares by presence, then by the time since the last contact (`silentMs`), then by the log index up to which the
 * process has applied changes. `silentMs` is 0 for every open stream, so the index decides between two streams, one of
 * which is a stale connection that its node has not closed yet.
 */
function isBetter(a: SeenInstance, b: SeenInstance): boolean {
  if (a.presence !== b.presence) return presenceRanks[a.presence] < presenceRanks[b.presence];
  return a.silentMs === b.silentMs ? a.appliedIndex > b.appliedIndex : a.silentMs < b.silentMs;
}

const sortKey = ({ app, instance, connectedSince }: SeenInstance): string => [app, instance, connectedSince].join('\0');

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
