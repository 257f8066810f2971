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

  rejectForeignIndex(index: number): void {
    const reason = this.describeForeignIndex(index);
    if (reason !== undefined) reject('index-not-reached', `${reason}. Retry the read without this index.`);
  }

  /**
   * Returns why an index below this cluster's own range is foreign, if it is. Indexes 0 and 1 never are: no write ever
   * gets them, and clients send them to mean that any state will do.
   */
  describeForeignIndex(index: number): string | undefined {
    if (index <= 1 || index >= this.firstOwnIndex) return undefined;
    const { state, position } = this.machine();
    const predecessors = [...state.of(formerClusters).all()].sort((a, b) => a.lastIndex - b.lastIndex);
    const [oldest = { clusterId: this.clusterId, lastIndex: position.index }] = predecessors;
    if (index < firstIndex(startIndexOf(oldest.clusterId), oldest.lastIndex))
      return `${index} was issued by another cluster`;
    for (const { clusterId, succession, lastIndex, nextIndex } of predecessors) {
      if (index <= lastIndex || index >= nextIndex) continue;
      const problem = `${index} was issued by the former cluster ${clusterId}, whose state this cluster has only up to index ${lastIndex}`;
      return `${problem} (${succession}): that write is not included`;
    }
    return undefined;
  }
}

/**
 * Returns the first index of a cluster that started empty. Clusters created by release 0.1 started at entry 1 and never
 * reached a start index.
 */
const firstIndex = (startIndex: number, lastIndex: number): number => (lastIndex < startIndex ? 1 : startIndex + 1);
