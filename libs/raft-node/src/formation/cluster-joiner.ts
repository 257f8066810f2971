import { configuration } from '@config-guardian/raft';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { PeerError, type Transport } from '../transport/transport';
import { DurableFile } from './durable-file';
import { FormationError } from './formation';
import { decodeJson, encodeJson } from './formation-messages';
import type { InitialLog } from './formation-plan';
import { resolveSrv } from 'node:dns/promises';

export const joinMethod = 'cluster/join';
/**
 * A member sends `waitingMethod` to check whether a node is waiting to join, and `invitedMethod` once it has added the
 * node.
 */
export const waitingMethod = 'cluster/waiting';
export const invitedMethod = 'cluster/invited';

type JoinTransport = Pick<Transport, 'requestAt'>;

const retryMs = 1_000;
const requestTimeoutMs = 15_000;

/**
 * Permanent rejections: the node ID was used before, or the build is too old. All other errors are retried. These two
 * are not, because the cluster writes an audit record for each such rejection.
 */
const permanentRejections: ReadonlySet<string> = new Set(['node-id-used', 'node-not-joinable']);

export interface JoinRequest {
  readonly nodeId: string;
  readonly incarnation: string;
  readonly raftAddress: string;
  readonly apiAddress: string;
  /** The node's role once it has caught up. A learner stays a learner. */
  readonly role: 'voter' | 'learner';
}

export interface JoinResponse {
  readonly clusterId: string;
}

export interface ClusterJoinerOptions extends Omit<JoinRequest, 'incarnation'> {
  /** The value of CLUSTER_JOIN: `host:port,...` or `srv:name`. */
  readonly join: string;
  readonly directory: string;
  readonly log: (message: string) => void;
  readonly lookup?: SrvLookup;
}

/**
 * Asks a cluster to add this empty node, or waits for a member to invite it. The node starts as a learner. Its
 * incarnation is stored on disk, so repeating the request is harmless.
 */
export class ClusterJoiner {
  private readonly file: DurableFile<{ readonly incarnation: string }>;
  private invitedClusterId: string | undefined;

  constructor(private readonly options: ClusterJoinerOptions) {
    this.file = new DurableFile(join(options.directory, 'joining.json'));
  }

  /**
   * Resolves when this node may create its log, which starts empty and without members. Call `finish` once the log
   * exists.
   */
  async run(transport: JoinTransport, signal: AbortSignal): Promise<InitialLog> {
    const { nodeId, raftAddress, apiAddress, role } = this.options;
    const { incarnation } = this.loadOrCreateIncarnation();
    let lastLogged = '';
    for (;;) {
      signal.throwIfAborted();
      const result = await this.requestJoin(transport, { nodeId, incarnation, raftAddress, apiAddress, role });
      const { clusterId = this.invitedClusterId, reason } = result;
      if (clusterId !== undefined) {
        return { identity: { clusterId, nodeId, incarnation }, configuration: configuration([]) };
      }
      if (reason !== lastLogged) this.options.log(`not added to the cluster yet: ${reason}`);
      lastLogged = reason;
      await delay(retryMs, undefined, { signal });
    }
  }

  finish(): void {
    this.file.remove();
  }

  /** Handles requests from a member that wants to add this node, while this node has no log. */
  handleRequest(method: string, body: Uint8Array): Uint8Array {
    const { nodeId, raftAddress, apiAddress, role } = this.options;
    const { incarnation } = this.loadOrCreateIncarnation();
    switch (method) {
      case waitingMethod:
        return encodeJson({ nodeId, incarnation, raftAddress, apiAddress, role } satisfies JoinRequest);
      case invitedMethod:
        this.invitedClusterId = (decodeJson(body) as JoinResponse).clusterId;
        return encodeJson({});
      default:
        throw new PeerError('not-formed', `${nodeId} does not belong to a cluster yet`);
    }
  }

  private loadOrCreateIncarnation(): { readonly incarnation: string } {
    const stored = this.file.read();
    if (stored !== null) return stored;
    const created = { incarnation: randomUUID() };
    this.file.write(created);
    return created;
  }

  private async requestJoin(
    transport: JoinTransport,
    request: JoinRequest,
  ): Promise<{ clusterId?: string; reason: string }> {
    const reasons: string[] = [];
    for (const address of await this.resolveSeeds(reasons)) {
      try {
        const { body } = await transport.requestAt(address, joinMethod, encodeJson(request), {
          timeoutMs: requestTimeoutMs,
        });
        return { clusterId: (decodeJson(body) as JoinResponse).clusterId, reason: '' };
      } catch (error) {
        if (!(error instanceof PeerError)) throw error;
        if (permanentRejections.has(error.code)) throw new FormationError(`${address}: ${error.message}`);
        reasons.push(error.message.startsWith(`${address}: `) ? error.message : `${address}: ${error.message}`);
      }
    }
    return { reason: reasons.join('; ') };
  }

  private async resolveSeeds(reasons: string[]): Promise<readonly string[]> {
    try {
      return await seedAddresses(this.options.join, this.options.lookup);
    } catch (error) {
      reasons.push(`${this.options.join}: ${(error as Error).message}`);
      return [];
    }
  }
}

export type SrvLookup = (name: string) => Promise<readonly { readonly name: string; readonly port: number }[]>;

/**
 * Resolves seed addresses from a list of `host:port`, or from `srv:name`, whose SRV records are looked up on each call.
 */
export async function seedAddresses(join: string, lookup: SrvLookup = resolveSrv): Promise<readonly string[]> {
  if (!join.startsWith('srv:')) return join.split(',').map((address) => address.trim());
  const records = await lookup(join.slice('srv:'.length));
  return records.map(({ name, port }) => `${name}:${port}`);
}
