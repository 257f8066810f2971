import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PeerError, type PeerIdentity } from '../transport/transport';
import { FormationError } from './formation';
import { decodeJson, encodeJson } from './formation-messages';
import { ClusterJoiner, type JoinRequest } from './cluster-joiner';

const from = {} as PeerIdentity;

describe('ClusterJoiner', () => {
  let directory: string;
  beforeEach(() => (directory = mkdtempSync(join(tmpdir(), 'config-guardian-joining-'))));
  afterEach(() => rmSync(directory, { recursive: true }));

  const messages: string[] = [];
  const aJoiner = (
    seeds: string,
    lookup?: (name: string) => Promise<{ name: string; port: number }[]>,
  ): ClusterJoiner =>
    new ClusterJoiner({
      nodeId: 'node-4',
      raftAddress: '127.0.0.1:7404',
      apiAddress: 'http://127.0.0.1:8084',
      role: 'learner',
      join: seeds,
      directory,
      log: (message) => messages.push(message),
      ...(lookup && { lookup }),
    });

  it('tries each address in turn and starts an empty log in the cluster that accepts it', async () => {
    const addresses: string[] = [];
    const transport = {
      requestAt: (address: string) => {
        addresses.push(address);
        if (address !== 'b:2') return Promise.reject(new PeerError('unreachable', 'connection refused'));
        return Promise.resolve({ from, body: encodeJson({ clusterId: 'cluster-1' }) });
      },
    };
    const first = await aJoiner('a:1, b:2').run(transport, AbortSignal.timeout(120_000));
    expect(addresses).toEqual(['a:1', 'b:2']);
    expect(first.identity).toMatchObject({ clusterId: 'cluster-1', nodeId: 'node-4' });
    expect(first.configuration.voters).toEqual([]);
  });

  it('retries with the same incarnation, even after a restart, until its log exists', async () => {
    const incarnations: string[] = [];
    let rejections = 1;
    const transport = {
      requestAt: (_address: string, _method: string, body: Uint8Array) => {
        const { incarnation, role } = decodeJson(body) as JoinRequest;
        expect(role).toBe('learner');
        incarnations.push(incarnation);
        if (rejections-- > 0) return Promise.reject(new PeerError('no-leader', 'no leader is known'));
        return Promise.resolve({ from, body: encodeJson({ clusterId: 'cluster-1' }) });
      },
    };
    await aJoiner('a:1').run(transport, AbortSignal.timeout(120_000));
    const restarted = aJoiner('a:1');
    const { identity } = await restarted.run(transport, AbortSignal.timeout(120_000));
    expect(incarnations).toHaveLength(3);
    expect(new Set([...incarnations, identity.incarnation]).size).toBe(1);
    restarted.finish();
    expect(readdirSync(directory)).toEqual([]);
  });

  it('discovers members through SRV records, looked up on every attempt', async () => {
    let lookups = 0;
    const lookup = (name: string) => {
      expect(name).toBe('_raft._tcp.config');
      return Promise.resolve(lookups++ === 0 ? [] : [{ name: 'pod-0.config', port: 7400 }]);
    };
    const transport = {
      requestAt: (address: string) => {
        expect(address).toBe('pod-0.config:7400');
        return Promise.resolve({ from, body: encodeJson({ clusterId: 'cluster-1' }) });
      },
    };
    await aJoiner('srv:_raft._tcp.config', lookup).run(transport, AbortSignal.timeout(120_000));
    expect(lookups).toBe(2);
  });

  it('joins when a member invites it, with the incarnation that it reported', async () => {
    const transport = { requestAt: () => Promise.reject(new PeerError('unreachable', 'connection refused')) };
    const joiner = aJoiner('a:1');
    const result = joiner.run(transport, AbortSignal.timeout(120_000));
    const { incarnation, nodeId } = decodeJson(joiner.handleRequest('cluster/waiting', encodeJson({}))) as JoinRequest;
    joiner.handleRequest('cluster/invited', encodeJson({ clusterId: 'cluster-1' }));
    expect((await result).identity).toEqual({ clusterId: 'cluster-1', nodeId, incarnation });
    expect(() => joiner.handleRequest('propose', encodeJson({}))).toThrow('node-4 does not belong to a cluster yet');
  });

  it.each(['node-id-used', 'node-not-joinable'])('gives up after a permanent rejection: %s', async (code) => {
    const transport = { requestAt: () => Promise.reject(new PeerError(code, 'node-4 is taken')) };
    const join = aJoiner('a:1').run(transport, AbortSignal.timeout(120_000));
    await expect(join).rejects.toThrow(FormationError);
    await expect(join).rejects.toThrow('a:1: node-4 is taken');
  });
});
