import type { PeerIdentity } from '@config-guardian/raft-node';
import { hostname } from 'node:os';
import { ownRaftAddress } from '../../../common/settings/cluster-settings';
import type { Settings } from '../../../common/settings/settings';
import { newestClusterVersion, release } from '../../../common/release';

type AddressSettings = Pick<
  Settings,
  'nodeId' | 'raftAdvertise' | 'raftListen' | 'clusterPeers' | 'apiAdvertise' | 'host' | 'port' | 'tlsCert'
>;

/** Returns the identity of a node that does not belong to a cluster yet. */
export function identityOf(settings: AddressSettings): PeerIdentity {
  return {
    nodeId: settings.nodeId,
    incarnation: '',
    clusterId: null,
    raftAddress: ownRaftAddress(settings),
    apiAddress: ownApiAddress(settings),
    version: release,
    clusterVersion: newestClusterVersion,
  };
}

/**
 * If the node listens on all interfaces, clients can use the same host name as its peers. Without peers, that can be a
 * wildcard too, and the machine's name takes its place.
 */
export function ownApiAddress(settings: AddressSettings): string {
  const { apiAdvertise, host, port, tlsCert } = settings;
  const scheme = tlsCert === null ? 'http' : 'https';
  if (apiAdvertise !== null) return apiAdvertise;
  if (host !== '0.0.0.0' && host !== '::') return `${scheme}://${host.includes(':') ? `[${host}]` : host}:${port}`;
  const address = ownRaftAddress(settings);
  const peerHost = address.slice(0, address.lastIndexOf(':'));
  const isWildcard = peerHost === '0.0.0.0' || peerHost === '[::]';
  return `${scheme}://${isWildcard ? hostname() : peerHost}:${port}`;
}
