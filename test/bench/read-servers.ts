import { join } from 'node:path';
import { NodeProcess } from '../support/node/node-process';
import { findWorkerPids } from '../support/delivery/read-worker-processes';
import { EtcdCluster } from './etcd-cluster';
import { call, sampleConfig, json, password, prepareTarget } from './http-target';
import { BenchCluster } from './bench-cluster';
import { captureResponse, startRawServer, withMinimalHeaders } from './raw-baseline';
import type { ReadLoad } from './read-load';

/** Response body sizes. The config content is slightly shorter. */
export const sizes = { '400 B': 400, '16 kB': 16 * 1024 } as const;
export type Size = keyof typeof sizes;

/** The available loads by name, for each document size. */
export interface ReadServers {
  readonly loads: Readonly<Record<string, Readonly<Record<Size, ReadLoad>>>>;
  readonly close: () => Promise<void>;
}

export const loadNames = {
  raw: 'raw node:http, same bytes',
  bare: 'raw node:http, same body, two headers',
  linearizable: 'one node, linearizable',
  secret: 'one node, linearizable, with a secret',
  patterns: 'one node, linearizable, all configs of a limited API key',
  local: 'one node, local',
  limited: 'one node with a read rate limit, linearizable',
  page: 'one node, linearizable, cross-origin',
  workers: '2 read workers, linearizable',
  workersLocal: '2 read workers, local',
  leader: 'three nodes: leader, linearizable',
  leaderLocal: 'three nodes: leader, local',
  follower: 'three nodes: follower, linearizable',
  followerLocal: 'three nodes: follower, local',
  etcd: 'etcd, one: v3 linearizable',
} as const;

const keyOf = (size: Size): string => `bytes-${sizes[size]}`;
const bySize = <T>(of: (size: Size) => T): Readonly<Record<Size, T>> => ({
  '400 B': of('400 B'),
  '16 kB': of('16 kB'),
});

/** Returns a config whose read API response has exactly this size. */
function buildDocument(size: Size): object & { readonly filler: string } {
  const plain = sampleConfig(1);
  const bytes = JSON.stringify({ key: keyOf(size), version: 1, content: { ...plain, filler: '' } }).length;
  return { ...plain, filler: 'x'.repeat(sizes[size] - bytes) };
}

const documents = Object.fromEntries((Object.keys(sizes) as Size[]).map((size) => [keyOf(size), buildDocument(size)]));

/** The same length as the key of a document without a secret. */
const keyWithSecret = (size: Size): string => `value-${sizes[size]}`;
const fillers = Object.fromEntries(
  (Object.keys(sizes) as Size[]).map((size) => [keyWithSecret(size), buildDocument(size).filler]),
);
/** These resolve to the same bytes, part of which comes from a secret. */
const documentsWithSecrets = Object.fromEntries(
  (Object.keys(sizes) as Size[]).map((size) => [
    keyWithSecret(size),
    { ...buildDocument(size), filler: { $secret: keyWithSecret(size) } },
  ]),
);

function readLoads(url: string, apiKey: string, pids: readonly number[], local: boolean): Record<Size, ReadLoad> {
  const query = local ? '?consistency=local' : '';
  return bySize((size) => ({ url: `${url}/v1/read/${apiKey}/${keyOf(size)}${query}`, pids }));
}

async function startOneNode(directory: string): Promise<ReadServers> {
  const variables = { ADMIN_PASSWORD: password, LOG_LEVEL: 'info', SECRETS_KEYS: `a:${'k'.repeat(32)}` };
  const node = await NodeProcess.on(join(directory, 'node'), variables);
  await node.start();
  const { apiKey, configs, authorization } = await prepareTarget(
    node,
    0,
    { ...documents, ...documentsWithSecrets },
    fillers,
  );
  const createLimitedKey = (size: Size): Promise<{ apiKey: string }> => {
    const body = { name: keyOf(size), configs: [keyOf(size)] };
    return call(node.url + configs.replace(/configs$/, 'api-keys'), 'POST', body, authorization);
  };
  const limitedKeys = { '400 B': await createLimitedKey('400 B'), '16 kB': await createLimitedKey('16 kB') };
  const linearizable = readLoads(node.url, apiKey, [node.pid], false);
  const responses = {
    '400 B': await captureResponse(linearizable['400 B'].url),
    '16 kB': await captureResponse(linearizable['16 kB'].url),
  };
  const raw = { '400 B': await startRawServer(responses['400 B']), '16 kB': await startRawServer(responses['16 kB']) };
  const bare = {
    '400 B': await startRawServer(withMinimalHeaders(responses['400 B'])),
    '16 kB': await startRawServer(withMinimalHeaders(responses['16 kB'])),
  };
  return {
    loads: {
      [loadNames.raw]: bySize((size) => ({ url: raw[size].url, pids: [raw[size].pid] })),
      [loadNames.bare]: bySize((size) => ({ url: bare[size].url, pids: [bare[size].pid] })),
      [loadNames.linearizable]: linearizable,
      [loadNames.secret]: bySize((size) => ({
        url: `${node.url}/v1/read/${apiKey}/${keyWithSecret(size)}`,
        pids: [node.pid],
      })),
      [loadNames.patterns]: bySize((size) => ({
        url: `${node.url}/v1/read/${limitedKeys[size].apiKey}`,
        pids: [node.pid],
      })),
      [loadNames.local]: readLoads(node.url, apiKey, [node.pid], true),
    },
    close: async () => {
      for (const server of [...Object.values(raw), ...Object.values(bare)]) server.close();
      await node.stop();
    },
  };
}

/**
 * Measures the overhead of a per-key read limit. The limit is set to its maximum, so no request is rejected.
 */
async function startWithRateLimit(directory: string): Promise<ReadServers> {
  const variables = { ADMIN_PASSWORD: password, LOG_LEVEL: 'info', RATE_LIMIT_READ: '100000000' };
  const node = await NodeProcess.on(join(directory, 'with-limit'), variables);
  await node.start();
  const { apiKey } = await prepareTarget(node, 0, documents);
  return {
    loads: { [loadNames.limited]: readLoads(node.url, apiKey, [node.pid], false) },
    close: async () => void (await node.stop()),
  };
}

/** A node with CORS enabled for one origin, which the load sends. */
async function startWithCors(directory: string): Promise<ReadServers> {
  const origin = 'https://console.example.com';
  const variables = { ADMIN_PASSWORD: password, LOG_LEVEL: 'info', CORS_ORIGINS: origin };
  const node = await NodeProcess.on(join(directory, 'for-pages'), variables);
  await node.start();
  const { apiKey } = await prepareTarget(node, 0, documents);
  const loads = readLoads(node.url, apiKey, [node.pid], false);
  return {
    loads: { [loadNames.page]: bySize((size) => ({ ...loads[size], origin })) },
    close: async () => void (await node.stop()),
  };
}

/** Runs alongside a node without workers, so that background load affects both. */
async function startWithWorkers(directory: string): Promise<ReadServers> {
  const variables = { ADMIN_PASSWORD: password, LOG_LEVEL: 'info', READ_WORKERS: '2' };
  const node = await NodeProcess.on(join(directory, 'with-workers'), variables);
  await node.start();
  const { apiKey } = await prepareTarget(node, 0, documents);
  const pids = [node.pid, ...findWorkerPids(node)];
  return {
    loads: {
      [loadNames.workers]: readLoads(node.url, apiKey, pids, false),
      [loadNames.workersLocal]: readLoads(node.url, apiKey, pids, true),
    },
    close: async () => void (await node.stop()),
  };
}

async function startThreeNodes(directory: string): Promise<ReadServers> {
  const cluster = await BenchCluster.start(directory);
  const { apiKey, authorization } = await prepareTarget(cluster.nodes[0]!, 0, documents);
  const leader = await cluster.leader(authorization);
  const follower = cluster.nodes.find((node) => node !== leader)!;
  const { pids } = cluster;
  return {
    loads: {
      [loadNames.leader]: readLoads(leader.url, apiKey, pids, false),
      [loadNames.leaderLocal]: readLoads(leader.url, apiKey, pids, true),
      [loadNames.follower]: readLoads(follower.url, apiKey, pids, false),
      [loadNames.followerLocal]: readLoads(follower.url, apiKey, pids, true),
    },
    close: () => cluster.stop(),
  };
}

const base64 = (text: string): string => Buffer.from(text).toString('base64');

const etcdReads = ['v3 linearizable', 'v3 serializable', 'v2 quorum', 'v2 without'] as const;

/** Loads for etcd's v3 JSON gateway and for its v2 keys API, which needs no gateway. */
function etcdLoads(label: string, url: string, pids: readonly number[]): Record<string, Record<Size, ReadLoad>> {
  const range = (serializable: boolean) =>
    bySize((size) => ({
      url: `${url}/v3/kv/range`,
      body: JSON.stringify({ key: base64(keyOf(size)), serializable }),
      pids,
    }));
  const v2 = (quorum: boolean) => bySize((size) => ({ url: `${url}/v2/keys/${keyOf(size)}?quorum=${quorum}`, pids }));
  const loads = [range(false), range(true), v2(true), v2(false)];
  return Object.fromEntries(etcdReads.map((read, index) => [`${label}: ${read}`, loads[index]!]));
}

async function startEtcd(members: 1 | 3, directory: string): Promise<ReadServers> {
  const cluster = await EtcdCluster.start(directory, { members, v2: true });
  const leader = await cluster.leaderUrl();
  for (const [name, content] of Object.entries(documents)) {
    const value = JSON.stringify(content);
    const put = JSON.stringify({ key: base64(name), value: base64(value) });
    const responses = await Promise.all([
      fetch(`${leader}/v3/kv/put`, { method: 'POST', headers: json, body: put }),
      fetch(`${leader}/v2/keys/${name}`, { method: 'PUT', body: new URLSearchParams({ value }) }),
    ]);
    for (const { ok, url, status } of responses) if (!ok) throw new Error(`PUT ${url}: ${status}`);
  }
  const follower = cluster.urls.find((url) => url !== leader);
  return {
    loads:
      follower === undefined
        ? etcdLoads('etcd, one', leader, cluster.pids)
        : {
            ...etcdLoads('etcd, three, leader', leader, cluster.pids),
            ...etcdLoads('etcd, three, follower', follower, cluster.pids),
          },
    close: () => cluster.stop(),
  };
}

const etcdNames = (label: string): readonly string[] => etcdReads.map((read) => `${label}: ${read}`);

/** The loads that each server group provides, so that only the groups needed are started. */
export const serverGroups: readonly {
  readonly names: readonly string[];
  readonly start: (directory: string) => Promise<ReadServers>;
}[] = [
  {
    names: [
      loadNames.raw,
      loadNames.bare,
      loadNames.linearizable,
      loadNames.secret,
      loadNames.patterns,
      loadNames.local,
      'open loop',
    ],
    start: startOneNode,
  },
  { names: [loadNames.limited], start: startWithRateLimit },
  { names: [loadNames.page], start: startWithCors },
  { names: [loadNames.workers, loadNames.workersLocal], start: startWithWorkers },
  {
    names: [loadNames.leader, loadNames.leaderLocal, loadNames.follower, loadNames.followerLocal],
    start: startThreeNodes,
  },
  ...(EtcdCluster.isInstalled()
    ? [
        { names: etcdNames('etcd, one'), start: (directory: string) => startEtcd(1, directory) },
        {
          names: [...etcdNames('etcd, three, leader'), ...etcdNames('etcd, three, follower')],
          start: (directory: string) => startEtcd(3, directory),
        },
      ]
    : []),
];
