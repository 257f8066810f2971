import { duration, integer, InvalidSettingError, optional, required, type ValuesOf } from './setting';
import { requireUsableKeyPair } from './tls-settings';
import { pem } from './pem';

export const nodeIdPattern = /^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/;
/** `host:port`, with IPv6 addresses in brackets. */
export const addressPattern = /^(?:\[[0-9A-Fa-f:.]{2,45}\]|[A-Za-z0-9._-]{1,255}):(?:[1-9]\d{0,4})$/;
const listenPattern = /^(?:\[[0-9A-Fa-f:.]{2,45}\]|[A-Za-z0-9._-]{1,255}):\d{1,5}$/;
const hasValidPort = (address: string): boolean => Number(address.slice(address.lastIndexOf(':') + 1)) <= 65_535;

export const isAddress = (value: string): boolean => addressPattern.test(value) && hasValidPort(value);

function parsePeers(value: string): ReadonlyMap<string, string> | undefined {
  const pairs = value.split(',').map((part) => {
    const [nodeId = '', address = '', ...rest] = part.trim().split('=');
    return { nodeId, address, isValid: rest.length === 0 && nodeIdPattern.test(nodeId) && isAddress(address) };
  });
  const peers = new Map(pairs.map(({ nodeId, address }) => [nodeId, address]));
  const hasUniqueIds = peers.size === pairs.length;
  const hasUniqueAddresses = new Set(peers.values()).size === pairs.length;
  return pairs.every(({ isValid }) => isValid) && hasUniqueIds && hasUniqueAddresses ? peers : undefined;
}

function parseJoin(value: string): string | undefined {
  if (/^srv:[A-Za-z0-9._-]{1,253}$/.test(value)) return value;
  const addresses = value.split(',').map((address) => address.trim());
  return addresses.every(isAddress) ? addresses.join(',') : undefined;
}

function parseSecrets(value: string): readonly string[] | undefined {
  const secrets = value.split(',').map((secret) => secret.trim());
  return secrets.every((secret) => secret.length >= 16) && new Set(secrets).size === secrets.length
    ? secrets
    : undefined;
}

/** Parses a base URL: rejects a query, fragment or credentials, and strips the trailing slash. */
export function parseUrl(value: string): string | undefined {
  if (!/^https?:\/\//.test(value) || !URL.canParse(value)) return undefined;
  const { href, search, hash, username, password } = new URL(value);
  return `${search}${hash}${username}${password}` === '' ? href.replace(/\/$/, '') : undefined;
}

const roles = ['voter', 'learner'] as const;
export type ClusterRole = (typeof roles)[number];

/** Settings for running as part of a Raft cluster. */
export const clusterSettings = {
  raftListen: required({
    name: 'RAFT_LISTEN',
    fallback: '127.0.0.1:7400',
    expected: 'host:port',
    parse: (value) => (listenPattern.test(value) && hasValidPort(value) ? value : undefined),
    description: 'The address on which this node listens for other nodes. Used only with CLUSTER_SECRET.',
  }),
  raftAdvertise: optional({
    name: 'RAFT_ADVERTISE',
    expected: 'host:port',
    parse: (value) => (isAddress(value) ? value : undefined),
    description:
      'The address that other nodes use to reach this node. Defaults to its entry in CLUSTER_PEERS, or to ' +
      'RAFT_LISTEN. Host names are resolved on each connection.',
  }),
  apiAdvertise: optional({
    name: 'API_ADVERTISE',
    expected: 'a URL such as http://10.0.0.1:8080, without a query',
    parse: parseUrl,
    description:
      "The URL that clients and other nodes use to reach this node's API. Defaults to http://HOST:PORT, or https with TLS_CERT. " +
      "If HOST is a wildcard, the host of RAFT_ADVERTISE or the machine's name takes its place.",
  }),
  clusterPeers: optional({
    name: 'CLUSTER_PEERS',
    expected: 'node-1=host:7400,node-2=host:7400 with unique node IDs and addresses',
    parse: parsePeers,
    description: 'The initial nodes, including this one. Used once, to bootstrap the cluster when DATA_DIR is empty.',
  }),
  clusterJoin: optional({
    name: 'CLUSTER_JOIN',
    expected: 'host:7400,host:7400 or srv:_raft._tcp.name',
    parse: parseJoin,
    description: 'Nodes of an existing cluster to join when DATA_DIR is empty.',
  }),
  clusterRole: required({
    name: 'CLUSTER_ROLE',
    fallback: 'voter',
    expected: roles.join(' or '),
    parse: (value): ClusterRole | undefined => roles.find((role) => role === value),
    description:
      'The role in which this node joins. A learner has no vote until an administrator promotes it. Ignored after joining.',
  }),
  clusterSecrets: optional({
    name: 'CLUSTER_SECRET',
    expected: 'a secret of at least 16 characters, or a comma-separated list of them',
    parse: parseSecrets,
    secret: true,
    description:
      'The secret that nodes use to authenticate each other. Required with CLUSTER_PEERS or CLUSTER_JOIN. To ' +
      'rotate it, list several: the first is used, and all are accepted.',
  }),
  raftTlsCert: optional({
    name: 'RAFT_TLS_CERT',
    ...pem('a certificate'),
    description: 'The certificate for mutual TLS between nodes. Requires RAFT_TLS_KEY and RAFT_TLS_CA.',
  }),
  raftTlsKey: optional({
    name: 'RAFT_TLS_KEY',
    ...pem('a private key'),
    secret: true,
    description: 'The private key for RAFT_TLS_CERT.',
  }),
  raftTlsCa: optional({
    name: 'RAFT_TLS_CA',
    ...pem('one or more certificates'),
    description: 'The CA certificates used to verify other nodes.',
  }),
  heartbeatMs: required({
    name: 'HEARTBEAT_MS',
    fallback: '100',
    ...integer(10, 10_000),
    description: "The leader's heartbeat interval, in milliseconds. Must be the same on all nodes.",
  }),
  electionMs: required({
    name: 'ELECTION_MS',
    fallback: '1000',
    ...integer(50, 60_000),
    description:
      'The election timeout: milliseconds without a heartbeat before the nodes elect a new leader. Must be at ' +
      'least three times HEARTBEAT_MS, and the same on all nodes.',
  }),
  removalDrainMs: required({
    name: 'REMOVAL_DRAIN_TIME',
    fallback: '0s',
    ...duration(0, 120_000, 'up to 2m'),
    description:
      'How long a running node fails /ready, but still serves, before it is removed from the cluster. Set it on all ' +
      'nodes to the time that your load balancer needs to notice. The Helm chart sets it.',
  }),
} as const;

export type ClusterSettings = ValuesOf<typeof clusterSettings>;

/** Checks the cluster settings that require or exclude each other. */
export function validateClusterSettings(settings: ClusterSettings & { readonly nodeId: string }): void {
  const { nodeId, clusterPeers, clusterJoin, clusterRole, clusterSecrets, heartbeatMs, electionMs } = settings;
  if (clusterPeers && clusterJoin !== null)
    throw new InvalidSettingError(
      'CLUSTER_JOIN',
      'a value, but CLUSTER_PEERS is also set',
      'only one of them: CLUSTER_PEERS to create a cluster, or CLUSTER_JOIN to join one',
    );
  if (clusterPeers && !clusterPeers.has(nodeId))
    throw new InvalidSettingError(
      'CLUSTER_PEERS',
      JSON.stringify([...clusterPeers.keys()].join(',')),
      `all initial nodes, including this one (NODE_ID=${nodeId})`,
    );
  if (clusterRole === 'learner' && clusterJoin === null)
    throw new InvalidSettingError(
      'CLUSTER_ROLE',
      '"learner" without CLUSTER_JOIN',
      'learner only when joining a cluster',
    );
  const hasPeers = Boolean(clusterPeers) || clusterJoin !== null;
  if (hasPeers && clusterSecrets === null)
    throw new InvalidSettingError(
      'CLUSTER_SECRET',
      `no value, but ${clusterPeers ? 'CLUSTER_PEERS' : 'CLUSTER_JOIN'} is set`,
      clusterSettings.clusterSecrets.expected,
    );
  if (electionMs < 3 * heartbeatMs)
    throw new InvalidSettingError(
      'ELECTION_MS',
      `"${electionMs}"`,
      `at least three times HEARTBEAT_MS (${heartbeatMs})`,
    );
  requireReachable(settings);
  validateRaftTls(settings);
}

/** Returns the address at which peers reach this node. */
export function ownRaftAddress({
  nodeId,
  raftAdvertise,
  raftListen,
  clusterPeers,
}: Pick<ClusterSettings, 'raftAdvertise' | 'raftListen' | 'clusterPeers'> & { readonly nodeId: string }): string {
  return raftAdvertise ?? clusterPeers?.get(nodeId) ?? raftListen;
}

function requireReachable(settings: ClusterSettings & { readonly nodeId: string }): void {
  if (settings.clusterSecrets === null) return;
  const address = ownRaftAddress(settings);
  const isAnyAddress = /^(0\.0\.0\.0|\[::\]):/.test(address);
  if (isAnyAddress || !isAddress(address))
    throw new InvalidSettingError(
      'RAFT_ADVERTISE',
      JSON.stringify(address),
      'host:port at which the other nodes can reach this node',
    );
}

function validateRaftTls({ raftTlsCert: cert, raftTlsKey: key, raftTlsCa: ca }: ClusterSettings): void {
  const variables = { RAFT_TLS_CERT: cert, RAFT_TLS_KEY: key, RAFT_TLS_CA: ca };
  const missing = Object.keys(variables).filter((name) => variables[name as keyof typeof variables] === null);
  if (missing.length === 3) return;
  if (missing.length > 0 || cert === null || key === null || ca === null)
    throw new InvalidSettingError(
      missing.join(' and '),
      'no value, but related TLS variables are set',
      'all three RAFT_TLS_* variables, or none',
    );
  requireUsableKeyPair(
    'RAFT_TLS_CERT',
    { cert, key, ca },
    'a certificate that matches RAFT_TLS_KEY, and a valid RAFT_TLS_CA',
  );
}
