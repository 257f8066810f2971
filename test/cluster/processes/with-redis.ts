import { RedisServer } from '../../support/storage/redis-server';
import { type ClusterOfProcesses, type ClusterOptions, withCluster } from './cluster-of-processes';

/** Runs `work` with three nodes and a Redis server. Redis keeps its data across restarts only with `isPersistent`. */
export async function withRedis(
  { isPersistent = false, variables, ...options }: Omit<ClusterOptions, 'size'> & { readonly isPersistent?: boolean },
  work: (cluster: ClusterOfProcesses, redis: RedisServer) => Promise<void>,
): Promise<void> {
  const redis = await RedisServer.start(...(isPersistent ? ['--appendonly', 'yes'] : []));
  const shared = { REDIS_URL: redis.url, LOG_LEVEL: 'info', ...variables };
  try {
    await withCluster({ ...options, size: 3, variables: shared }, (cluster) => work(cluster, redis));
  } finally {
    await redis.close();
  }
}
