import { memberId } from '@config-guardian/raft';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { PeerError, type Transport } from '../transport/transport';
import { DurableFile } from './durable-file';
import { decodeJson, encodeJson, formationMethods, type FormationStatus } from './formation-messages';
import { createPlan, type FormationPlan, type InitialLog, initialLogOf } from './formation-plan';

/** The part of the transport that formation uses. */
type FormationTransport = Pick<Transport, 'request' | 'setPeers'>;

const retryMs = 250;
const requestTimeoutMs = 2_000;

/** This node must not form or join the cluster. The message says why and what to do. */
export class FormationError extends Error {
  override readonly name = 'FormationError';
}

export interface FormationOptions {
  readonly nodeId: string;
  /** The `host:port` of every founding member, including this node, by node ID. */
  readonly peers: ReadonlyMap<string, string>;
  /** Where the plan is stored until the log exists. */
  readonly directory: string;
  readonly log: (message: string) => void;
}

/**
 * Bootstraps a cluster from empty nodes, exactly once. The node with the lowest ID creates a plan, and every node
 * stores it before any log is created. If a node has neither a log nor a plan while another has a log, its disk was
 * wiped. It may have voted before, so it must not rejoin under the same ID.
 */
export class Formation {
  private readonly file: DurableFile<FormationPlan>;
  private committedPlan: FormationPlan | undefined;

  constructor(private readonly options: FormationOptions) {
    this.file = new DurableFile(join(options.directory, 'forming.json'));
  }

  /** Resolves when this node may create its log. Call `finish` once the log exists. */
  async run(transport: FormationTransport, signal: AbortSignal): Promise<InitialLog> {
    const { nodeId, peers } = this.options;
    transport.setPeers(new Map([...peers].filter(([id]) => id !== nodeId)));
    let lastLogged = '';
    for (;;) {
      signal.throwIfAborted();
      const plan = this.committedPlan ?? (await this.tryToForm(transport));
      if (plan) return initialLogOf(plan, nodeId);
      const unreachableList = this.unreachablePeers.join(', ');
      if (unreachableList !== lastLogged) {
        this.options.log(
          unreachableList === '' ? 'all peers are reachable, forming the cluster' : `waiting for ${unreachableList}`,
        );
        lastLogged = unreachableList;
      }
      await delay(retryMs, undefined, { signal });
    }
  }

  finish(): void {
    this.file.remove();
  }

  /** Handles requests from peers while this node has no log. */
  handleRequest(method: string, body: Uint8Array): Uint8Array {
    switch (method) {
      case formationMethods.status:
        return encodeJson(this.status());
      case formationMethods.prepare:
        return encodeJson(this.prepare(decodeJson(body) as FormationPlan));
      case formationMethods.commit:
        return encodeJson(this.commit(decodeJson(body) as Pick<FormationPlan, 'clusterId'>));
      default:
        throw new PeerError('not-formed', `${this.options.nodeId} does not belong to a cluster yet`);
    }
  }

  private unreachablePeers: readonly string[] = [];

  private status(): FormationStatus {
    const plan = this.file.read();
    return { ...(plan === null ? { state: 'empty' } : { state: 'forming', plan }), takesStartIndex: true };
  }

  private prepare(plan: FormationPlan): { readonly prepared: true } {
    const [plannedPeers, configuredPeers] = [Object.keys(plan.incarnations), [...this.options.peers.keys()]].map(
      (ids) => [...ids].sort().join(', '),
    );
    if (plannedPeers !== configuredPeers) {
      throw new PeerError(
        'peers-differ',
        `CLUSTER_PEERS lists ${configuredPeers} here but ${plannedPeers} on the node that is forming the cluster`,
      );
    }
    this.file.write(plan);
    return { prepared: true };
  }

  private commit({ clusterId }: Pick<FormationPlan, 'clusterId'>): { readonly committed: boolean } {
    const plan = this.file.read();
    if (plan?.clusterId === clusterId) this.committedPlan = plan;
    return { committed: this.committedPlan?.clusterId === clusterId };
  }

  private async tryToForm(transport: FormationTransport): Promise<FormationPlan | undefined> {
    const others = [...this.options.peers.keys()].filter((id) => id !== this.options.nodeId).sort();
    const statuses = await Promise.all(others.map((id) => this.request<FormationStatus>(transport, id, 'status', {})));
    this.unreachablePeers = others.filter((_, position) => statuses[position] === undefined);
    for (const [position, status] of statuses.entries()) {
      if (status?.state === 'formed') return this.joinFormedCluster(others[position] ?? '', status);
    }
    const isCoordinator = others.every((id) => this.options.nodeId < id);
    if (!isCoordinator || this.unreachablePeers.length > 0) return undefined;
    const useStartIndex = statuses.every((status) => status && 'takesStartIndex' in status);
    return this.coordinate(transport, others, useStartIndex);
  }

  /**
   * Joins a cluster that already exists. A node that still has its plan is a founding member that has not voted yet.
   */
  private joinFormedCluster(peer: string, formed: Extract<FormationStatus, { state: 'formed' }>): FormationPlan {
    const { nodeId } = this.options;
    const plan = this.file.read();
    const ownMemberId = plan === null ? '' : memberId(nodeId, plan.incarnations[nodeId] ?? '');
    if (plan?.clusterId === formed.clusterId && formed.members.includes(ownMemberId)) return plan;
    throw new FormationError(
      `${peer} already belongs to cluster ${formed.clusterId}, but this node has no log: its disk was wiped, or ` +
        `it was never a member. The earlier votes of ${nodeId} are unknown, so it must not vote again. Remove ` +
        `${nodeId} from the cluster (cg cluster remove ${nodeId}), then start it with a new NODE_ID and with ` +
        'CLUSTER_JOIN instead of CLUSTER_PEERS.',
    );
  }

  private async coordinate(
    transport: FormationTransport,
    others: readonly string[],
    useStartIndex: boolean,
  ): Promise<FormationPlan | undefined> {
    const plan = this.file.read() ?? createPlan([...this.options.peers.keys()], useStartIndex);
    this.file.write(plan);
    const prepared = await Promise.all(others.map((id) => this.request(transport, id, 'prepare', plan)));
    if (prepared.some((response) => response === undefined)) return undefined;
    // No other plan is possible from here on, because every disk has either this plan or a log.
    await Promise.all(others.map((id) => this.request(transport, id, 'commit', { clusterId: plan.clusterId })));
    return plan;
  }

  private async request<Response>(
    transport: FormationTransport,
    nodeId: string,
    method: keyof typeof formationMethods,
    body: unknown,
  ): Promise<Response | undefined> {
    try {
      const timeout = { timeoutMs: requestTimeoutMs };
      return decodeJson(
        await transport.request(nodeId, formationMethods[method], encodeJson(body), timeout),
      ) as Response;
    } catch (error) {
      if (!(error instanceof PeerError)) throw error;
      if (error.code === 'peers-differ') throw new FormationError(`${nodeId}: ${error.message}`);
      return undefined;
    }
  }
}
