import { startIndexOf } from '@config-guardian/raft-node';
import { reject } from '../../../common/problems/rejected';
import type { StateMachine } from '../state-machine';
import { formerClusters } from './former-clusters.table';

/**
 * The log indexes that are meaningful in this state: those issued by this cluster, and those issued by its predecessors
 * up to the index at which each was taken over. All other indexes are foreign.
 */
export class IssuedIndexes {
  readonly #startIndex: number;

  constructor(
    private readonly clusterId: string,
    private readonly machine: () => StateMachine,
  ) {
    this.#startIndex = startIndexOf(clusterId);
  }

  /** The first index of this cluster's own log. Some lower indexes are foreign. */
  get firstOwnIndex(): number {
    const { state, position } = this.machine();
    let latestStart = 0;
    for (const { nextIndex } of state.of(formerClusters).all()) latestStart = Math.max(latestStart, nextIndex);
    return latestStart || firstIndex(this.#startIndex, position.index);
  }

  /**
   * Rejects a foreign index below this cluster's own range with `index-not-reached`. Indexes 0 and 1 are always
   * accepted: no write ever gets them, and clients send them to mean that any state will do.
   */
  rejectForeignIndex(index: number): void {
    if (index <= 1 || index >= this.firstOwnIndex) return;
    const { state, position } = this.machine();
    const predecessors = [...state.of(formerClusters).all()].sort((a, b) => a.lastIndex - b.lastIndex);
    const [oldest = { clusterId: this.clusterId, lastIndex: position.index }] = predecessors;
    if (index < firstIndex(startIndexOf(oldest.clusterId), oldest.lastIndex))
      rejectIndex(`${index} was issued by another cluster`);
    for (const { clusterId, succession, lastIndex, nextIndex } of predecessors) {
      if (index <= lastIndex || index >= nextIndex) continue;
      const problem = `${index} was issued by the former cluster ${clusterId}, whose state this cluster has only up to index ${lastIndex}`;
      rejectIndex(`${problem} (${succession}): that write is not included`);
    }
  }
}

/**
 * Returns the first index of a cluster that started empty. Clusters created by release 0.1 started at entry 1 and never
 * reached a start index.
 */
const firstIndex = (startIndex: number, lastIndex: number): number => (lastIndex < startIndex ? 1 : startIndex + 1);

export const rejectIndex = (reason: string): never =>
  reject('index-not-reached', `${reason}. Retry the read without this index.`);
