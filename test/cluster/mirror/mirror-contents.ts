import type { Redis } from 'ioredis';
import { eventually } from '../../support/common/eventually';
import type { ClusterOfProcesses } from '../processes/cluster-of-processes';
import { statusIn } from '../processes/cluster-status';
import type { MirroredConfig } from './mirror-observer';

type Configs = Readonly<Record<string, MirroredConfig>>;

/** Waits until the leader reports that Redis has everything committed so far. */
export async function waitForMirror(cluster: ClusterOfProcesses): Promise<void> {
  await eventually('the mirror is up to date', async (seen) => {
    const leader = await cluster.leaderNow();
    if (!leader) return undefined;
    const [status, reply] = [
      await cluster.admin.send(leader.url, 'GET', '/v1/cluster'),
      await cluster.admin.send(leader.url, 'GET', '/v1/cluster/mirror'),
    ];
    if (status.type !== 'response' || reply.type !== 'response' || status.status !== 200) return undefined;
    seen({ [leader.id]: reply.body });
    const { index, behindMs } = reply.body as { readonly index: number | null; readonly behindMs: number };
    return behindMs === 0 && index !== null && index >= statusIn(status).commitIndex;
  });
}

/** Reads a project's configs from the API. */
export async function configsOf(cluster: ClusterOfProcesses, projectId: string): Promise<Configs> {
  const configsByKey: Record<string, MirroredConfig> = {};
  for (let cursor: string | null = ''; cursor !== null;) {
    const query: string = cursor === '' ? '' : `&cursor=${encodeURIComponent(cursor)}`;
    const page = await cluster.admin.do('GET', `/v1/projects/${projectId}/configs?include=content&limit=200${query}`);
    for (const { key, modIndex, version, content } of page['items'] as Config[])
      configsByKey[key] = { index: modIndex, version, content: JSON.stringify(content) };
    cursor = page['nextCursor'] as string | null;
  }
  return configsByKey;
}

/** Reads a project's configs from Redis. */
export async function readMirroredConfigs(redis: Redis, projectId: string): Promise<Configs> {
  const prefix = `cfg:${projectId}:`;
  const configsByKey: Record<string, MirroredConfig> = {};
  for (const name of await redis.keys(`${prefix}*`)) {
    const { index, version, content = '' } = await redis.hgetall(name);
    configsByKey[name.slice(prefix.length)] = { index: Number(index), version: Number(version), content };
  }
  return configsByKey;
}

interface Config {
  readonly key: string;
  readonly modIndex: number;
  readonly version: number;
  readonly content: unknown;
}
