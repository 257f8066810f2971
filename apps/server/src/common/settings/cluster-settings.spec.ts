import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { aCertificateAuthority } from '../../../../../libs/raft-node/test/test-certificates';
import { ownRaftAddress } from './cluster-settings';
import { parseSettings } from './settings';

const secret = 'a secret of sixteen';
const peers = 'node-1=10.0.0.1:7400,node-2=raft.example:7400';
const inCluster = { CLUSTER_PEERS: peers, CLUSTER_SECRET: secret };
const errorFor = (variables: Readonly<Record<string, string>>): string => {
  try {
    parseSettings(variables);
  } catch (error) {
    return (error as Error).message;
  }
  return '';
};

describe('cluster settings', () => {
  it('default to a single node', () => {
    expect(parseSettings({})).toMatchObject({
      raftListen: '127.0.0.1:7400',
      raftAdvertise: null,
      clusterPeers: null,
      clusterJoin: null,
      clusterSecrets: null,
      heartbeatMs: 100,
      electionMs: 1000,
    });
  });

  it('parse the initial nodes', () => {
    const { clusterPeers } = parseSettings(inCluster);
    expect([...(clusterPeers ?? [])]).toEqual([
      ['node-1', '10.0.0.1:7400'],
      ['node-2', 'raft.example:7400'],
    ]);
  });

  it.each([
    ['no address', 'node-1'],
    ['a duplicate ID', 'node-1=a:1,node-1=b:1'],
    ['a duplicate address', 'node-1=a:1,node-2=a:1'],
    ['an invalid ID', 'node#1=a:1'],
    ['no port', 'node-1=a'],
    ['an out-of-range port', 'node-1=a:65536'],
  ])('reject peers with %s', (_label, CLUSTER_PEERS) => {
    expect(errorFor({ CLUSTER_PEERS, CLUSTER_SECRET: secret })).toMatch(/^CLUSTER_PEERS: got .*; expected node-1=/);
  });

  it.each(['a:7400', 'a:7400, [::1]:7400', 'srv:_raft._tcp.config'])('accept CLUSTER_JOIN=%s', (CLUSTER_JOIN) => {
    expect(parseSettings({ CLUSTER_JOIN, CLUSTER_SECRET: secret }).clusterJoin).toBe(CLUSTER_JOIN.replace(', ', ','));
  });

  it('accept several secrets, and reject a short one without echoing it', () => {
    const { clusterSecrets } = parseSettings({ CLUSTER_SECRET: `${secret}, another of sixteen` });
    expect(clusterSecrets).toEqual([secret, 'another of sixteen']);
    expect(errorFor({ CLUSTER_SECRET: `${secret},short` })).toMatch(/^CLUSTER_SECRET: got an invalid secret value;/);
    expect(errorFor({ CLUSTER_SECRET: `${secret},short` })).not.toMatch(/short\b.*;/);
  });

  it.each([
    [{ CLUSTER_PEERS: peers }, /^CLUSTER_SECRET: got no value, but CLUSTER_PEERS is set; expected a secret/],
    [{ CLUSTER_JOIN: 'a:1' }, /^CLUSTER_SECRET: got no value, but CLUSTER_JOIN is set; expected a secret/],
    [
      { ...inCluster, CLUSTER_JOIN: 'a:1' },
      /^CLUSTER_JOIN: got a value, but CLUSTER_PEERS is also set; expected only one of them/,
    ],
    [
      { ...inCluster, NODE_ID: 'node-3' },
      /^CLUSTER_PEERS: got "node-1,node-2"; expected all initial nodes, including this one \(NODE_ID=node-3\)/,
    ],
    [{ CLUSTER_ROLE: 'learner' }, /^CLUSTER_ROLE: got "learner" without CLUSTER_JOIN; expected learner only/],
    [{ ...inCluster, CLUSTER_ROLE: 'learner' }, /^CLUSTER_ROLE: got "learner" without CLUSTER_JOIN/],
    [{ HEARTBEAT_MS: '400' }, /^ELECTION_MS: got "1000"; expected at least three times HEARTBEAT_MS \(400\)/],
    [
      { RAFT_LISTEN: '0.0.0.0:7400', CLUSTER_SECRET: secret },
      /^RAFT_ADVERTISE: got "0.0.0.0:7400"; expected host:port/,
    ],
    [
      { RAFT_TLS_CERT: '-----BEGIN CERTIFICATE-----' },
      /^RAFT_TLS_KEY and RAFT_TLS_CA: got no value, but related TLS variables are set/,
    ],
    [
      Object.fromEntries(['CERT', 'KEY', 'CA'].map((part) => [`RAFT_TLS_${part}`, '-----BEGIN CERTIFICATE-----'])),
      /^RAFT_TLS_CERT: got an unusable value/,
    ],
    [{ API_ADVERTISE: 'http://a:1/?x=1' }, /^API_ADVERTISE: got "http:\/\/a:1\/\?\*\*\*"; expected a URL/],
  ])('reject the invalid combination %j', (variables, expected) => {
    const message = errorFor(variables as Record<string, string>);
    expect(message).toMatch(expected);
    expect(message).not.toContain('\n');
  });

  it("determine this node's advertised Raft address", () => {
    const address = (variables: Record<string, string>) => ownRaftAddress(parseSettings(variables));
    expect(address({})).toBe('127.0.0.1:7400');
    expect(address({ ...inCluster, RAFT_LISTEN: '0.0.0.0:7400' })).toBe('10.0.0.1:7400');
    expect(address({ ...inCluster, RAFT_ADVERTISE: 'elsewhere:1' })).toBe('elsewhere:1');
  });

  it('accept a certificate inline or as a file path', () => {
    const directory = mkdtempSync(join(tmpdir(), 'config-guardian-pem-'));
    const [cert, key] = [join(directory, 'cert.pem'), join(directory, 'key.pem')];
    try {
      const issued = aCertificateAuthority('cluster').issue('node-1');
      writeFileSync(cert, issued.cert);
      writeFileSync(key, issued.key);
      const { raftTlsCert } = parseSettings({ RAFT_TLS_CERT: cert, RAFT_TLS_KEY_FILE: key, RAFT_TLS_CA_FILE: cert });
      expect(raftTlsCert?.text).toMatch(/^-----BEGIN CERTIFICATE-----/);
    } finally {
      rmSync(directory, { recursive: true });
    }
  });
});
