import { ConnectionRejection } from './connection-rejection';
import type { PeerIdentity } from './transport';

/** The inclusive range of protocol versions that a build supports. */
export type ProtocolRange = readonly [lowest: number, highest: number];
export const SUPPORTED_VERSIONS: ProtocolRange = [1, 1];

/**
 * A connection's purpose. `messages` carries Raft messages and ordinary requests, `bulk` carries snapshots, and `once`
 * carries a single request to an address whose node is not known yet.
 */
export type ConnectionLane = 'messages' | 'bulk' | 'once';

/** The first frame in each direction. The proofs cover both hellos, so neither can be altered undetected. */
export interface Hello {
  readonly versions: ProtocolRange;
  readonly lane: ConnectionLane;
  /** 32 fresh random bytes. */
  readonly nonce: Buffer;
  readonly identity: PeerIdentity;
}

const NONCE_BYTES = 32;
const MAGIC = 'config-guardian-raft';
const LANES: readonly unknown[] = ['messages', 'bulk', 'once'] satisfies ConnectionLane[];

/** Uses JSON, so that later versions can add fields that earlier versions ignore. */
export function encodeHello({ versions, lane, nonce, identity }: Hello): Buffer {
  return Buffer.from(JSON.stringify({ protocol: MAGIC, versions, lane, nonce: nonce.toString('base64'), identity }));
}

export function decodeHello(payload: Buffer): Hello {
  const hello = requireObject(parse(payload), 'hello');
  if (hello.protocol !== MAGIC) throw new ConnectionRejection('protocol', 'the peer does not speak this protocol');
  const [lowest, highest] = Array.isArray(hello.versions) ? (hello.versions as unknown[]) : [];
  const versions = [
    requireNonNegativeInteger(lowest, 'version'),
    requireNonNegativeInteger(highest, 'version'),
  ] as const;
  const nonce = Buffer.from(requireString(hello.nonce, 'nonce'), 'base64');
  if (nonce.length !== NONCE_BYTES) throw malformed('nonce');
  if (!LANES.includes(hello.lane)) throw malformed('lane');
  return {
    versions,
    nonce,
    lane: hello.lane as ConnectionLane,
    identity: parseIdentity(requireObject(hello.identity, 'identity')),
  };
}

/** Returns the highest version that both sides support. */
export function agreeOnVersion(local: ProtocolRange, peer: ProtocolRange): number {
  const version = Math.min(local[1], peer[1]);
  if (version >= local[0] && version >= peer[0]) return version;
  throw new ConnectionRejection(
    'protocol',
    `this node supports peer protocol versions ${local[0]} to ${local[1]}, but the peer supports ${peer[0]} to ` +
      `${peer[1]}: upgrade the older node`,
  );
}

/** Returns true if both sides belong to the same cluster. Throws if the peer belongs to a different one. */
export function inSameCluster(localClusterId: string | null, peer: PeerIdentity): boolean {
  const { clusterId } = peer;
  if (localClusterId === null || clusterId === null) return false;
  if (localClusterId !== clusterId)
    throw new ConnectionRejection(
      'cluster',
      `the peer belongs to cluster ${clusterId}, but this node belongs to ${localClusterId}`,
      peer,
    );
  return true;
}

function parseIdentity(fields: Readonly<Record<string, unknown>>): PeerIdentity {
  return {
    nodeId: parseNodeId(fields.nodeId),
    incarnation: requireString(fields.incarnation, 'incarnation'),
    clusterId: fields.clusterId === null ? null : requireString(fields.clusterId, 'clusterId'),
    raftAddress: requireString(fields.raftAddress, 'raftAddress'),
    apiAddress: requireString(fields.apiAddress, 'apiAddress'),
    version: requireString(fields.version, 'version'),
    clusterVersion: requireNonNegativeInteger(fields.clusterVersion, 'clusterVersion'),
    ...(fields.replacedClusterIds !== undefined && {
      replacedClusterIds: requireStrings(fields.replacedClusterIds, 'replacedClusterIds'),
    }),
    ...(fields.successorId !== undefined && { successorId: requireString(fields.successorId, 'successorId') }),
  };
}

/** A member ID is `node#incarnation`, so a `#` in a node ID could be used to impersonate another node. */
function parseNodeId(value: unknown): string {
  const name = requireString(value, 'nodeId');
  if (name === '' || name.includes('#')) throw malformed('nodeId');
  return name;
}

function parse(payload: Buffer): unknown {
  try {
    return JSON.parse(payload.toString('utf8'));
  } catch {
    throw new ConnectionRejection('malformed', 'the hello is not valid JSON');
  }
}

function requireObject(value: unknown, name: string): Readonly<Record<string, unknown>> {
  if (typeof value !== 'object' || value === null) throw malformed(name);
  return value as Readonly<Record<string, unknown>>;
}

/** These strings are logged, so they must be short and free of control characters. */
function requireString(value: unknown, name: string): string {
  if (typeof value !== 'string' || value.length > 512 || /[\p{Cc}\p{Zl}\p{Zp}]/u.test(value)) throw malformed(name);
  return value;
}

function requireStrings(value: unknown, name: string): readonly string[] {
  if (!Array.isArray(value)) throw malformed(name);
  return value.map((item) => requireString(item, name));
}

function requireNonNegativeInteger(value: unknown, name: string): number {
  if (!Number.isSafeInteger(value) || (value as number) < 0) throw malformed(name);
  return value as number;
}

function malformed(name: string): ConnectionRejection {
  return new ConnectionRejection('malformed', `invalid ${name}`);
}
