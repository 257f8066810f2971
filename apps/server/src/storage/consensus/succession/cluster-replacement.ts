import type { LogIdentity, PeerIdentity, ReplacementNotice } from '@config-guardian/raft-node';
import { Inject, Injectable } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { Readiness } from '../../../common/readiness';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import { PeerNetwork } from '../peers/peer-network';
import { ReplacementFiles } from './replacement-files';

/**
 * Stops this node once `recover` or `restore --replaces-cluster` has replaced its cluster. Otherwise lost nodes that
 * return would elect a leader, and serve outdated values alongside the new cluster.
 */
@Injectable()
export class ClusterReplacement {
  readonly files: ReplacementFiles;
  readonly #stopListeners: (() => void)[] = [];

  constructor(
    @Inject(SETTINGS) { dataDir }: Pick<Settings, 'dataDir'>,
    private readonly network: PeerNetwork,
    private readonly readiness: Readiness,
    private readonly logger: PinoLogger,
  ) {
    this.files = new ReplacementFiles(dataDir);
    network.onPeer((peer) => this.#recordReplacedClusters(peer));
    network.onReplaced((notice) => this.#onReplaced(notice));
  }

  /** Calls the listener when a peer stops this node while its log is open. */
  onStop(listener: () => void): void {
    this.#stopListeners.push(listener);
  }

  /** Repeats a stop from before this process started. Returns true if there is one: the log must then not start. */
  stopIfReplaced(identity: LogIdentity): boolean {
    const successorId = this.files.successorOf(identity.clusterId);
    if (successorId === undefined) return false;
    this.#stop(identity, successorId);
    return true;
  }

  /**
   * A joining node learns which clusters its new cluster replaced from its handshake with a member, before it has a
   * log. It needs them because a returning node may dial its address.
   */
  #recordReplacedClusters({ clusterId, replacedClusterIds }: PeerIdentity): void {
    if (this.network.identity.clusterId !== null || clusterId === null || replacedClusterIds === undefined) return;
    try {
      if (this.files.clustersReplacedBy(clusterId).length > 0) return;
      this.files.recordReplacedClusters(clusterId, replacedClusterIds);
    } catch (error) {
      this.logger.error({ err: error }, `could not store which clusters were replaced by cluster ${clusterId}`);
    }
  }

  #onReplaced({ successorId, from }: ReplacementNotice): void {
    const { clusterId, incarnation, successorId: knownSuccessorId } = this.network.identity;
    if (clusterId === null || knownSuccessorId !== undefined) return;
    this.logger.warn(`${from.nodeId} at ${from.raftAddress} reports that cluster ${clusterId} was replaced`);
    try {
      this.files.recordSuccessor(clusterId, successorId);
    } catch (error) {
      this.logger.error({ err: error }, `could not write ${this.files.stopPath}, so a restart lifts this node's stop`);
    }
    this.#stop({ clusterId, incarnation }, successorId);
    for (const listener of this.#stopListeners) listener();
  }

  #stop(identity: Pick<LogIdentity, 'clusterId' | 'incarnation'>, successorId: string): void {
    const reason = `Cluster ${identity.clusterId} was replaced by cluster ${successorId}: this node has stopped serving.`;
    this.readiness.close(reason);
    this.network.withdraw(identity, successorId);
    this.logger.error(
      `${reason} To join the new cluster, stop this node, give it an empty DATA_DIR and an empty database, and start ` +
        'it with CLUSTER_JOIN. If the replacement was a mistake, see docs/runbook.md#configguardiantwoclusters.',
    );
  }
}
