import { DurableFile } from '@config-guardian/raft-node';
import { resolve } from 'node:path';

/** A peer's hello lists the replaced clusters, and is limited to 4 KiB. */
const maxReplacedClusters = 16;

/**
 * Records which clusters replaced each other. The records are stored in DATA_DIR and not in the replicated
 * state, because a restore copies that state, and a copy for a drill must never stop another cluster.
 *
 * Both files are keyed by cluster ID, so an entry has no effect once the node has the log of another cluster, or if a
 * restore or recovery fails before it creates its log.
 */
export class ReplacementFiles {
  /** Deleting this file lifts the stop of a node whose cluster was replaced. */
  readonly stopPath: string;
  readonly #successors: DurableFile<Readonly<Record<string, string>>>;
  readonly #predecessors: DurableFile<Readonly<Record<string, readonly string[]>>>;

  constructor(dataDir: string) {
    this.stopPath = resolve(dataDir, 'replaced.json');
    this.#successors = new DurableFile(this.stopPath);
    this.#predecessors = new DurableFile(resolve(dataDir, 'predecessors.json'));
  }

  /** The IDs of the clusters that this cluster replaced, most recent first. */
  clustersReplacedBy(clusterId: string): readonly string[] {
    return this.#predecessors.read()?.[clusterId] ?? [];
  }

  recordReplacedClusters(clusterId: string, replacedClusterIds: readonly string[]): void {
    this.#predecessors.write({
      ...this.#predecessors.read(),
      [clusterId]: replacedClusterIds.slice(0, maxReplacedClusters),
    });
  }

  /** The ID of the cluster that replaced this one, if a peer has reported that. */
  successorOf(clusterId: string): string | undefined {
    return this.#successors.read()?.[clusterId];
  }

  recordSuccessor(clusterId: string, successorId: string): void {
    this.#successors.write({ [clusterId]: successorId });
  }
}
