import { replicaName } from './consensus-settings';
import { parseSettings } from './settings';

const sharedDatabase = {
  CONSENSUS: 'database',
  DATABASE_URL: 'postgres://config@db.internal/config',
  JWT_SECRETS: '2026-01:a-secret-of-at-least-thirty-two-characters',
  ADMIN_PASSWORD: 'a password',
};

describe('consensus settings', () => {
  it('default to Raft', () => {
    expect(parseSettings({})).toMatchObject({ consensus: 'raft', nodeId: 'node-1' });
  });

  it('name a replica after its host unless NODE_ID is set', () => {
    expect(parseSettings(sharedDatabase)).toMatchObject({ consensus: 'database', nodeId: replicaName() });
    expect(parseSettings({ ...sharedDatabase, NODE_ID: 'node-1' }).nodeId).toBe('node-1');
  });

  it.each([
    ['web-7f9c', 'web-7f9c'],
    ["ada's laptop", 'ada-s-laptop'],
    ['x'.repeat(80), 'x'.repeat(63)],
    ['-', 'replica'],
  ])('derive a node ID from the host name %s', (host, nodeId) => {
    expect(replicaName(host)).toBe(nodeId);
  });

  it.each(['DATABASE_URL', 'JWT_SECRETS', 'ADMIN_PASSWORD'])('reject a shared database without %s', (name) => {
    expect(() => parseSettings({ ...sharedDatabase, [name]: '' })).toThrow(
      `${name}: got no value, but CONSENSUS is database`,
    );
  });

  it('reject Raft peer settings with a shared database', () => {
    const secret = { CLUSTER_SECRET: 'a secret of sixteen' };
    expect(() => parseSettings({ ...sharedDatabase, ...secret })).toThrow(
      'CLUSTER_SECRET: got a value, but CONSENSUS is database',
    );
    expect(() => parseSettings({ ...sharedDatabase, ...secret, CLUSTER_JOIN: '10.0.0.1:7400' })).toThrow(
      'CLUSTER_JOIN: got a value, but CONSENSUS is database',
    );
  });
});
