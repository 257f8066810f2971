import type { PeerIdentity } from '@config-guardian/raft-node';
import type { ClusterMemberEntity, DesiredRole } from './cluster-member.entity';
import { removedPeers, peerAddresses } from './peer-addresses.rules';

const row = (nodeId: string, raftAddress: string, standing: DesiredRole = 'voter'): ClusterMemberEntity => ({
  nodeId,
  raftAddress,
  standing,
  incarnation: 'a',
  apiAddress: '',
  version: '',
  clusterVersion: 1,
  modIndex: 1,
  createdAt: '',
  createdBy: null,
  updatedAt: '',
  updatedBy: null,
});
const handshake = (nodeId: string, raftAddress: string, incarnation = 'a'): PeerIdentity => ({
  nodeId,
  raftAddress,
  incarnation,
  clusterId: 'c',
  apiAddress: '',
  version: '',
  clusterVersion: 1,
});
const defaults = {
  members: [],
  currentMembers: [],
  seen: [],
  configured: new Map<string, string>(),
  mayHaveMoved: false,
};
const resolveAddresses = (sources: Partial<typeof defaults> | object) =>
  Object.fromEntries(peerAddresses({ ...defaults, ...sources }));

describe('peerAddresses', () => {
  it('falls back to the configured address when no other is known', () => {
    const configured = new Map([
      ['1', 'env:1'],
      ['2', 'env:2'],
    ]);
    const sources = { configured, currentMembers: ['1#a', '2#a'] };
    expect(resolveAddresses({ ...sources, members: [row('2', 'row:2')] })).toEqual({ '1': 'env:1', '2': 'row:2' });
    expect(resolveAddresses({ ...sources, members: [row('2', ''), row('3', '')] })).toEqual({
      '1': 'env:1',
      '2': 'env:2',
    });
  });

  it.each([false, true])('dials no configured node of the former cluster (may have moved: %s)', (mayHaveMoved) => {
    const configured = new Map([['2', 'env:2']]);
    const sources = { configured, currentMembers: ['1#b', '4#a'], members: [row('4', 'env:2')], mayHaveMoved };
    expect(resolveAddresses(sources)).toEqual({ '4': 'env:2' });
  });

  it('prefers the address from the latest handshake', () => {
    expect(resolveAddresses({ members: [row('2', 'row:2')], seen: [handshake('2', 'new:2')] })).toEqual({
      '2': 'new:2',
    });
    expect(resolveAddresses({ seen: [handshake('1', 'leader:1')] })).toEqual({ '1': 'leader:1' });
  });

  it('prefers the configured address when members may have moved and have not sent a handshake', () => {
    const configured = new Map([
      ['2', 'env:2'],
      ['3', 'env:3'],
    ]);
    const members = [row('2', 'row:2'), row('3', 'row:3'), row('4', 'row:4'), row('5', 'row:5', 'removed')];
    const sources = { members, configured, seen: [handshake('3', 'new:3')], mayHaveMoved: true };
    expect(resolveAddresses(sources)).toEqual({ '2': 'env:2', '3': 'new:3', '4': 'row:4' });
  });

  it('ignores a handshake from another incarnation of the node', () => {
    expect(resolveAddresses({ members: [row('2', 'row:2')], seen: [handshake('2', 'new:2', 'b')] })).toEqual({
      '2': 'row:2',
    });
  });

  it('drops a removed node once it has left the Raft configuration', () => {
    const members = [row('2', 'row:2', 'removed')];
    const configured = new Map([['2', 'env:2']]);
    expect(resolveAddresses({ members, configured, currentMembers: ['2#a'], seen: [handshake('2', 'row:2')] })).toEqual(
      {
        '2': 'row:2',
      },
    );
    expect(resolveAddresses({ members, configured, currentMembers: ['1#a'], seen: [handshake('2', 'row:2')] })).toEqual(
      {},
    );
    expect(removedPeers({ members, currentMembers: ['1#a'] })).toEqual(['2#a']);
  });
});
