import type { PeerIdentity } from '@config-guardian/raft-node';
import type { StatsFs } from 'node:fs';
import fs from 'node:fs/promises';
import type { ConsensusNode } from '../../storage/consensus/consensus-node';
import type { NodeDatabase } from '../../storage/database/node-database';
import type { KeyStatus } from '../../storage/encryption/key-comparison';
import type { RedisConnections } from '../../storage/redis/redis-connections';
import type { Readiness } from '../../common/readiness';
import { runCheck, UnavailableError, HealthService } from './health.service';

const healthy = {
  isStarted: true,
  sharesDatabase: false,
  reason: null as string | null,
  leaderId: 'node-1' as string | null,
  commitIndex: 7,
  applied: 7,
  users: 1,
  wasConfirmed: true,
  ageMs: 50,
  lacksConnections: false,
  keys: { status: 'ok', detail: 'Keys in use: "a".', keys: ['a'], isExcluded: false } as KeyStatus,
};

function createHealthService(
  overrides: Partial<typeof healthy> = {},
  query = (): Promise<unknown> => Promise.resolve([]),
  redis: Partial<RedisConnections> = {},
) {
  const nodeState = { ...healthy, ...overrides };
  const node = {
    get isStarted() {
      return nodeState.isStarted;
    },
    sharesDatabase: nodeState.sharesDatabase,
    applied: {
      get value() {
        return nodeState.applied;
      },
    },
    get barrier() {
      return { wasConfirmed: nodeState.wasConfirmed, ageMs: nodeState.ageMs };
    },
    machine: { state: { of: () => ({ size: nodeState.users }) } },
    log: {
      status: () => ({ leaderId: nodeState.leaderId, commitIndex: nodeState.commitIndex, role: 'follower', term: 3 }),
    },
  };
  const transaction = (work: (manager: object) => unknown): unknown => work({ query });
  const database = { dataSource: { query, transaction }, lacksConnections: nodeState.lacksConnections };
  const readiness = nodeState as unknown as Readiness;
  return {
    nodeState,
    health: new HealthService(
      node as unknown as ConsensusNode,
      database as unknown as NodeDatabase,
      readiness,
      redis as RedisConnections,
      { dataDir: process.cwd() },
      { ownStatus: nodeState.keys },
      { identity: { clusterId: 'cluster-a' } as PeerIdentity },
    ),
  };
}

const statuses = async (health: HealthService) => {
  const { status, checks } = await health.readiness();
  return { status, database: checks.database.status, raft: checks.raft.status, applied: checks.applied.status };
};
const allOk = { status: 'ok', database: 'ok', raft: 'ok', applied: 'ok' };

/** Mocks the free space on DATA_DIR's file system. */
const mockFreeSpace = (bytes: number) =>
  jest.spyOn(fs, 'statfs').mockResolvedValue({ bavail: bytes / 4096, bsize: 4096 } as StatsFs);

describe('readiness', () => {
  beforeEach(() => mockFreeSpace(1024 ** 3));
  afterEach(() => jest.restoreAllMocks());

  it.each([
    ['fails until the keys are checked', 'unknown', false, 'unavailable'],
    ['fails if other nodes have a key that this one lacks', 'cannot-decrypt', true, 'unavailable'],
    ['reports a key that all nodes lack, and passes', 'cannot-decrypt', false, 'ok'],
  ] as const)('%s', async (_name, status, isExcluded, expected) => {
    const { health } = createHealthService({ keys: { status, isExcluded, keys: ['a'], detail: 'the reason' } });
    expect(await health.readiness()).toMatchObject({
      status: expected,
      checks: { encryption: { status: 'unavailable', detail: 'the reason' } },
    });
  });

  it('reports a nearly full disk, whether or not PostgreSQL is reachable', async () => {
    mockFreeSpace(40 * 1024 ** 2);
    const diskWarning = 'DATA_DIR has only 40 MiB left. Free up space: the node exits when it cannot write its log.';
    const detailOf = async (...overrides: Parameters<typeof createHealthService>) =>
      (await createHealthService(...overrides).health.readiness()).checks.database;
    expect(await detailOf()).toEqual({ status: 'ok', detail: `PostgreSQL is reachable. ${diskWarning}` });
    const failingQuery = () => Promise.reject(new Error('No space left on device'));
    expect(await detailOf({}, failingQuery)).toEqual({
      status: 'unavailable',
      detail: `PostgreSQL is not responding. ${diskWarning}`,
    });
    expect((await detailOf({ isStarted: false })).detail).toBe(`The node is starting. ${diskWarning}`);
  });

  it.each([false, true])(
    'reports a connection shortage but stays ready (shared database: %s)',
    async (sharesDatabase) => {
      const { health } = createHealthService({ lacksConnections: true, sharesDatabase });
      const { status, checks } = await health.readiness();
      expect([status, checks.database.detail]).toEqual([
        'ok',
        expect.stringContaining('it is out of connections, so history queries are slow'),
      ]);
    },
  );

  it('reports the connection shortage when it has no connection at all', async () => {
    const tooManyClientsError = Object.assign(new Error('sorry, too many clients already'), { code: '53300' });
    const { health } = createHealthService({}, () => Promise.reject(tooManyClientsError));
    const { checks } = await health.readiness();
    expect(checks.database).toEqual({
      status: 'unavailable',
      detail: 'PostgreSQL has no free connection for this node.',
    });
  });

  it('passes when the database, leader and state are available', async () => {
    const { health } = createHealthService();
    expect(await statuses(health)).toEqual(allOk);
  });

  it('reports an unreachable database without revealing its error', async () => {
    const { health } = createHealthService({}, () => Promise.reject(new Error('connect to 10.0.0.1 as admin refused')));
    const { status, checks } = await health.readiness();
    expect(status).toBe('unavailable');
    expect(checks.database).toEqual({ status: 'unavailable', detail: 'PostgreSQL is not responding.' });
    expect(checks.raft.status).toBe('ok');
  });

  it('times out on a hung database, and shares one query among probes', async () => {
    let calls = 0;
    const { health } = createHealthService({}, () => {
      calls += 1;
      return new Promise(() => undefined);
    });
    const results = await Promise.all([health.readiness(), health.readiness()]);
    expect(results.map(({ checks }) => checks.database.status)).toEqual(['unavailable', 'unavailable']);
    expect(results.map(({ checks }) => checks.applied.status)).toEqual(['ok', 'ok']);
    expect(calls).toBe(1);
  });

  it('queries the database again for each probe', async () => {
    const responses = [Promise.reject(new Error('down')), Promise.resolve([])];
    const { health } = createHealthService({}, () => responses.shift() ?? Promise.resolve([]));
    expect(await statuses(health)).toEqual({ ...allOk, status: 'unavailable', database: 'unavailable' });
    expect(await statuses(health)).toEqual(allOk);
  });

  it('requires a leader', async () => {
    const { health } = createHealthService({ leaderId: null, wasConfirmed: false });
    expect(await statuses(health)).toEqual({
      status: 'unavailable',
      database: 'ok',
      raft: 'unavailable',
      applied: 'unavailable',
    });
  });

  it('requires catching up after startup, and then a bounded lag', async () => {
    const { health, nodeState } = createHealthService({ applied: 5, wasConfirmed: false, ageMs: Infinity });
    const behind = { ...allOk, status: 'unavailable', applied: 'unavailable' };
    const detail = async () => (await health.readiness()).checks.applied.detail;
    expect(await statuses(health)).toEqual(behind);
    expect(await detail()).toBe('Applied up to index 5; still catching up after startup.');
    Object.assign(nodeState, { applied: 7, commitIndex: 9, wasConfirmed: true, ageMs: 9_000 });
    expect(await statuses(health)).toEqual(allOk);
    nodeState.ageMs = 12_300;
    expect(await statuses(health)).toEqual(behind);
    expect(await detail()).toBe('Applied up to index 7, 12 s behind node-1.');
    // Without a leader, only the raft check fails.
    nodeState.leaderId = null;
    expect(await statuses(health)).toEqual({ ...allOk, status: 'unavailable', raft: 'unavailable' });
  });

  it('requires the shared database, which replicas need to coordinate', async () => {
    const { health, nodeState } = createHealthService({ sharesDatabase: true, leaderId: null, ageMs: 9_000 });
    expect(await statuses(health)).toEqual(allOk);
    nodeState.ageMs = 12_300;
    expect(await statuses(health)).toEqual({
      ...allOk,
      status: 'unavailable',
      database: 'unavailable',
      raft: 'unavailable',
    });
  });

  it.each([
    [
      'commits wait for a standby',
      () => Promise.resolve([{}]),
      /^PostgreSQL is reachable, but commits have been waiting for/,
    ],
    ['no commit waits', () => Promise.resolve([]), /^PostgreSQL has not confirmed the state/],
    [
      'it refuses connections',
      () => Promise.reject(new Error('connect to 10.0.0.1 refused')),
      /^PostgreSQL has not confirmed the state/,
    ],
    ['it hangs', () => new Promise(() => undefined), /^PostgreSQL has not confirmed the state/],
  ])('explains why the shared database is not confirming the state when %s', async (_case, query, reason) => {
    const { health } = createHealthService({ sharesDatabase: true, ageMs: 12_300 }, query);
    const { checks } = await health.readiness();
    expect(checks.database.detail).toMatch(reason);
    expect(checks.raft.detail).toMatch(reason);
    // No other replica is ahead of this one.
    expect(checks.applied.status).toBe('ok');
  });

  it('requires at least one user', async () => {
    const { health } = createHealthService({ users: 0 });
    expect(await statuses(health)).toEqual({ ...allOk, status: 'unavailable', applied: 'unavailable' });
  });

  it('fails while the node is starting', async () => {
    const { health } = createHealthService({ isStarted: false, reason: 'The node is starting: waiting for node-2.' });
    const { checks } = await health.readiness();
    expect(checks.raft.detail).toBe('The node is starting: waiting for node-2.');
    expect(await statuses(health)).toEqual({
      status: 'unavailable',
      database: 'unavailable',
      raft: 'unavailable',
      applied: 'unavailable',
    });
  });
});

describe('Redis', () => {
  const readinessWith = async (run: () => Promise<unknown>) => {
    const redis = { limits: { run }, lastError: 'connect ECONNREFUSED 10.0.0.1:6379' } as unknown as RedisConnections;
    return (await createHealthService({}, undefined, redis).health.readiness()) as unknown;
  };

  it('is reported only when it is configured', async () => {
    expect(await readinessWith(() => Promise.resolve('PONG'))).toMatchObject({
      status: 'ok',
      checks: { redis: { status: 'ok' } },
    });
    expect((await createHealthService().health.readiness()).checks).not.toHaveProperty('redis');
  });

  it('gets one ping for concurrent probes, and a new one afterwards', async () => {
    let calls = 0;
    const run = async () => void (await Promise.resolve(++calls));
    const { health } = createHealthService({}, undefined, { limits: { run } as unknown as RedisConnections['limits'] });
    await Promise.all(Array.from({ length: 100 }, () => health.readiness()));
    expect(calls).toBe(1);
    await health.readiness();
    expect(calls).toBe(2);
  });

  it('does not affect readiness, and its errors are not revealed', async () => {
    const results = await readinessWith(() => Promise.reject(new Error('redis://user:secret@away')));
    expect(results).toMatchObject({ status: 'ok', checks: { redis: { status: 'unavailable' } } });
    expect(JSON.stringify(results)).not.toMatch(/secret|10\.0\.0\.1/);
  });
});

describe('runCheck', () => {
  it("returns the check's detail", async () => {
    expect(await runCheck(1_000, () => 'fine')).toEqual({ status: 'ok', detail: 'fine' });
  });

  it('reports the message of an UnavailableError and hides other errors', async () => {
    const unavailable = () => Promise.reject(new UnavailableError('down'));
    expect(await runCheck(1_000, unavailable)).toEqual({ status: 'unavailable', detail: 'down' });
    const bug = () => {
      throw new TypeError('secret');
    };
    expect(await runCheck(1_000, bug)).toEqual({ status: 'unavailable', detail: 'The check failed.' });
  });

  it('times out', async () => {
    const { status, detail } = await runCheck(1, () => new Promise<string>(() => undefined));
    expect({ status, detail }).toEqual({ status: 'unavailable', detail: 'No response within 1 ms.' });
  });
});
