// Decides from the nodes' reports which key a node may encrypt with, and which nodes have the wrong keys. A key has a name
// (`kid`) and a fingerprint of its value. It is "in use" if it decrypts a stored value. A node with the wrong keys is
// "excluded": it must not serve traffic or encrypt.
import { listNames } from '../../common/problems/list-names';
import type { KeyId } from './node-keys';

/** A group of stored values that a node cannot decrypt. */
export interface Undecryptable {
  /** The kind of value, for messages, such as `secret`. */
  readonly noun: string;
  /** The name (key ID) of the key that the values need. */
  readonly kid: string;
  readonly count: number;
}

/** A node's report about its encryption keys, sent to the other nodes. */
export interface KeyReport {
  /** The preferred key comes first. */
  readonly keys: readonly KeyId[];
  /** The keys that decrypt at least one stored value. */
  readonly inUse: readonly KeyId[];
  readonly undecryptable: readonly Undecryptable[];
}

export interface ClusterKeys {
  /** Keyed by node ID. Contains only the nodes that responded. */
  readonly reports: ReadonlyMap<string, KeyReport>;
  readonly members: readonly { readonly nodeId: string; readonly role: 'voter' | 'learner' }[];
  /** The last reports of the replicas that recently left a shared database, and may be restarting. */
  readonly departed: ReadonlyMap<string, KeyReport>;
}

/** The key to encrypt with, or the reason (`refusal`) why no key is usable. */
export type KeyChoice =
  | { readonly key: KeyId; readonly refusal?: never }
  | { readonly key?: never; readonly refusal: string };

const noKeyMessage =
  'This node has no encryption key. Set SECRETS_KEYS to the same value on all nodes: a name, a colon and at least 32 characters, such as a:$(openssl rand -hex 32).';

export const chooseWithoutPeers = ([key]: readonly KeyId[]): KeyChoice => (key ? { key } : { refusal: noKeyMessage });

const hasKey = (keys: readonly KeyId[], { kid, fingerprint }: KeyId): boolean =>
  keys.some((key) => key.kid === kid && key.fingerprint === fingerprint);

/** Returns whether the node has a key with the same name but a different value. */
const hasConflictingKey = ({ keys }: KeyReport, key: KeyId): boolean =>
  !hasKey(keys, key) && keys.some(({ kid }) => kid === key.kid);

const nodesWhere = ({ reports }: ClusterKeys, test: (report: KeyReport, nodeId: string) => boolean): string[] =>
  [...reports].flatMap(([nodeId, report]) => (test(report, nodeId) ? [nodeId] : [])).sort();

function isMajority({ members }: ClusterKeys, nodeIds: readonly string[]): boolean {
  const voters = members.filter(({ role }) => role === 'voter');
  return 2 * voters.filter(({ nodeId }) => nodeIds.includes(nodeId)).length > voters.length;
}

/** Returns the nodes that can decrypt strictly more stored values than this one. */
function findNodesThatDecryptMore(cluster: ClusterKeys, ownReport: KeyReport): readonly string[] {
  if (ownReport.undecryptable.length === 0) return [];
  return nodesWhere(
    cluster,
    (other) =>
      ownReport.inUse.every((key) => hasKey(other.keys, key)) &&
      other.inUse.some((key) => !hasKey(ownReport.keys, key)),
  );
}

/**
 * Returns why a node must not serve traffic or encrypt, or undefined if it is healthy. The stored values determine
 * which node is misconfigured. If they are inconclusive, the majority decides. If all nodes lack a key, none of them
 * is excluded, because no node would be left to serve.
 */
export function exclusionReason(cluster: ClusterKeys, ownReport: KeyReport): string | undefined {
  const nodesThatDecryptMore = findNodesThatDecryptMore(cluster, ownReport);
  if (nodesThatDecryptMore.length > 0)
    return `Stored values need a key that this node lacks and that is on ${listNames(nodesThatDecryptMore)}.`;
  const holdersOf = (key: KeyId): readonly string[] =>
    nodesWhere(cluster, (other) => hasKey(other.keys, key) && findNodesThatDecryptMore(cluster, other).length === 0);
  const allKeys = [...cluster.reports.values()].flatMap(({ keys }) => keys);
  const distinctKeys = new Map(allKeys.map((key) => [`${key.kid}:${key.fingerprint}`, key]));
  const majorityKeys = [...distinctKeys.values()].filter((key) => isMajority(cluster, holdersOf(key)));
  // A typo in a key that is still being rolled out does not stop the node from serving.
  const canServe = ownReport.undecryptable.length === 0 && majorityKeys.some((key) => hasKey(ownReport.keys, key));
  const conflictingKey = canServe ? undefined : majorityKeys.find((key) => hasConflictingKey(ownReport, key));
  if (!conflictingKey) return undefined;
  return `Key "${conflictingKey.kid}" in SECRETS_KEYS has a different value on this node than on ${listNames(holdersOf(conflictingKey))}.`;
}

/**
 * Chooses the node's first key that is safe to encrypt with. That is:
 *
 * - a key that every node has, or
 * - a key that is already in use, so that writes continue while a node is down, or
 * - if no key is in use yet, a key that a majority has and no responding node lacks.
 *
 * Excluded nodes are ignored in the last two cases. A rotation to a key that is not in use yet is not urgent, so it also
 * waits for excluded nodes, and for replicas that left without the key.
 */
export function chooseKey(cluster: ClusterKeys, ownReport: KeyReport): KeyChoice {
  const [preferred] = ownReport.keys;
  if (!preferred) return { refusal: noKeyMessage };
  const exclusion = exclusionReason(cluster, ownReport);
  if (exclusion !== undefined) return { refusal: `${exclusion} Use another node, and correct SECRETS_KEYS here.` };
  const key = ownReport.keys.find((candidate) => isSafeToEncryptWith(cluster, ownReport, candidate));
  if (key) return { key };
  const reason = describeDifference(cluster, preferred) ?? describeUnconfirmed(cluster, preferred);
  return { refusal: `No key is safe to encrypt with. ${reason}` };
}

function isSafeToEncryptWith(cluster: ClusterKeys, ownReport: KeyReport, key: KeyId): boolean {
  const isInUse = hasKey(ownReport.inUse, key);
  const isRotation = ownReport.inUse.length > 0 && !isInUse;
  if (isRotation && departedWithout(cluster, key).length > 0) return false;

  const reportsWithoutKey = [...cluster.reports.values()].filter(({ keys }) => !hasKey(keys, key));
  const isOnEveryNode = reportsWithoutKey.length === 0 && unresponsiveNodes(cluster).length === 0;
  if (isOnEveryNode) return true;

  const servingWithoutKey = reportsWithoutKey.filter((other) => exclusionReason(cluster, other) === undefined);
  // A node that lacks a key in use but reports no problem is still catching up, and will be excluded.
  if (isInUse) return servingWithoutKey.every(({ undecryptable }) => undecryptable.length === 0);
  if (isRotation || servingWithoutKey.length > 0) return false;

  const holders = nodesWhere(cluster, ({ keys }) => hasKey(keys, key));
  return isMajority(cluster, holders);
}

const unresponsiveNodes = ({ members, reports }: ClusterKeys): readonly string[] =>
  members.map(({ nodeId }) => nodeId).filter((nodeId) => !reports.has(nodeId));

const departedWithout = (cluster: ClusterKeys, key: KeyId): readonly string[] =>
  nodesWhere({ ...cluster, reports: cluster.departed }, ({ keys }) => !hasKey(keys, key));

export const describeUnconfirmed = (cluster: ClusterKeys, key: KeyId): string =>
  `Key "${key.kid}" is not confirmed by ${listNames([...unresponsiveNodes(cluster), ...departedWithout(cluster, key)])} (unreachable).`;

function describeDifference(cluster: ClusterKeys, key: KeyId): string | undefined {
  const different = nodesWhere(cluster, (other) => hasConflictingKey(other, key));
  const missing = nodesWhere(cluster, ({ keys }) => keys.every(({ kid }) => kid !== key.kid));
  const parts = [
    ...(different.length > 0 ? [`has a different value on ${listNames(different)}`] : []),
    ...(missing.length > 0 ? [`is missing on ${listNames(missing)}`] : []),
  ];
  if (parts.length === 0) return undefined;
  return `Key "${key.kid}" ${parts.join(' and ')}. Set SECRETS_KEYS to the same value on all nodes.`;
}

/**
 * Describes how a node's keys differ from those of the others. A spare key that only some nodes have is a normal step
 * in a rotation.
 */
export function describeMismatch(cluster: ClusterKeys, ownReport: KeyReport): string | undefined {
  const keysToCompare = ownReport.keys.filter(
    (key, index) => index === 0 || nodesWhere(cluster, (other) => hasConflictingKey(other, key)).length > 0,
  );
  return keysToCompare.map((key) => describeDifference(cluster, key)).find((difference) => difference !== undefined);
}
