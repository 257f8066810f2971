import {
  ClusterJoiner,
  decodeJson,
  encodeJson,
  Formation,
  formationMethods,
  type InitialLog,
  invitedMethod,
  logExists,
  type LogStatus,
  PeerError,
  type PeerIdentity,
  singleNodeLog,
  waitingMethod,
} from '@config-guardian/raft-node';
import { Inject, Injectable } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { setTimeout as delay } from 'node:timers/promises';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import { Readiness } from '../../../common/readiness';
import { PeerNetwork } from './peer-network';

/**
 * How long a node without data listens for members of an existing cluster. Longer than the two-second interval at
 * which members redial a lost peer.
 */
const listenMs = 3_000;

/** The advice for an operator when members of another cluster connect to a node that has no data. */
export const lostDiskMessage = ({ nodeId, clusterId }: PeerIdentity): string =>
  `${nodeId} of cluster ${clusterId} is trying to reach this node, which has no data. Mount its disk at DATA_DIR ` +
  'and restart it; if the disk is lost, rejoin with CLUSTER_JOIN and a new NODE_ID';

interface BootstrapProtocol {
  handleRequest(method: string, body: Uint8Array): Uint8Array;
  finish(): void;
}

/**
 * Creates this node's first log by forming a cluster with its peers, joining an existing cluster, or starting alone.
 * The logger and the readiness probe report what it is waiting for.
 */
@Injectable()
export class LogBootstrap {
  /** Resolves with the first peer that connects and already belongs to a cluster. */
  readonly #firstClusterPeer: Promise<PeerIdentity>;

  constructor(
    @Inject(SETTINGS) private readonly settings: Settings,
    private readonly network: PeerNetwork,
    private readonly readiness: Readiness,
    private readonly logger: PinoLogger,
  ) {
    // Listen from the start, because members connect while the database is starting and do not connect again.
    this.#firstClusterPeer = new Promise((resolve) =>
      network.onPeer((peer) => (peer.clusterId === null ? undefined : resolve(peer))),
    );
  }

  /**
   * Returns the initial contents of the log, or undefined if the log already exists. Rejects with FormationError if
   * this node must not join.
   */
  async findInitialLog(logDirectory: string, signal: AbortSignal): Promise<InitialLog | undefined> {
    const { nodeId, clusterPeers } = this.settings;
    if (logExists(logDirectory)) return undefined;
    const transport = this.network.transport;
    if (!transport) return singleNodeLog(nodeId);
    const [formation, joiner] = [this.#createFormation(), this.#createJoiner()];
    if (formation && clusterPeers) {
      this.#registerHandlers(formation, Object.values(formationMethods));
      this.#reportWaiting('waiting for the peers in CLUSTER_PEERS');
      return formation.run(transport, signal);
    }
    if (!joiner) return this.#startAlone(signal);
    this.#registerHandlers(joiner, [waitingMethod, invitedMethod]);
    this.#reportWaiting('waiting to be added to the cluster');
    return joiner.run(transport, signal);
  }

  /**
   * Call this once the log is open. It discards the state saved during cluster formation, and tells late peers that
   * the cluster already exists.
   */
  onLogOpened(status: () => LogStatus): void {
    this.#createFormation()?.finish();
    this.#createJoiner()?.finish();
    this.network.on(formationMethods.status, () => describeFormed(status()));
    for (const method of [formationMethods.prepare, waitingMethod, invitedMethod])
      this.network.on(method, () => {
        throw new PeerError('formed', `${this.settings.nodeId} already belongs to cluster ${status().clusterId}`);
      });
    this.network.on(formationMethods.commit, (body) => ({
      committed: (body as { readonly clusterId?: unknown }).clusterId === status().clusterId,
    }));
  }

  #registerHandlers(protocol: BootstrapProtocol, methods: readonly string[]): void {
    for (const method of methods)
      this.network.on(method, (body) => decodeJson(protocol.handleRequest(method, encodeJson(body))));
  }

  readonly #reportWaiting = (activity: string): void => {
    this.readiness.wait(`The node is starting: ${activity}.`);
    this.logger.info(activity);
  };

  /** A member that lost its disk must not start a new cluster, because it would reject all clients of the real one. */
  async #startAlone(signal: AbortSignal): Promise<InitialLog> {
    this.#reportWaiting('listening for members of a cluster that this node may belong to');
    const clusterPeer = await Promise.race([this.#firstClusterPeer, delay(listenMs, undefined, { signal })]);
    if (clusterPeer === undefined) return singleNodeLog(this.settings.nodeId);
    this.#reportWaiting(lostDiskMessage(clusterPeer));
    // Wait until shutdown: only a restart with different settings or the right disk can fix this.
    return new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason as Error)));
  }

  #createFormation(): Formation | undefined {
    const { nodeId, clusterPeers: peers, dataDir: directory } = this.settings;
    return peers ? new Formation({ nodeId, peers, directory, log: this.#reportWaiting }) : undefined;
  }

  #createJoiner(): ClusterJoiner | undefined {
    const { clusterJoin: join, clusterRole: role, dataDir: directory } = this.settings;
    const { nodeId, raftAddress, apiAddress } = this.network.identity;
    if (join === null) return undefined;
    return new ClusterJoiner({ nodeId, raftAddress, apiAddress, role, join, directory, log: this.#reportWaiting });
  }
}

/**
 * Builds the status response of a formed cluster. Throws while the member list is unknown, because a peer needs that
 * list to decide whether it may still join.
 */
function describeFormed({ clusterId, members }: LogStatus): object {
  if (members.length === 0) throw new PeerError('not-ready', 'this node does not know the members yet');
  return { state: 'formed', clusterId, members: members.map(({ member }) => member) };
}
