import type { Command } from 'commander';
import { nodeHealthOf } from '@config-guardian/values';
import { resolveServer } from '../../api/access';
import { ApiError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import { sendRequest } from '../../api/send-request';
import { abortCommand, exitCodes } from '../../terminal/command-error';
import { type Context, defineCommand, withContext } from '../shared/command';
import { type Cluster, describeCluster } from './describe-cluster';
import { type CheckedNode, clusterIdsOf, describeClusterIds, describeReadiness } from './describe-nodes';

export const statusCommand = (): Command =>
  defineCommand('status', 'Show the leader and the health of each node. Exits with 1 if there is a problem', [
    'cg cluster status',
    'cg cluster status https://10.0.0.1:8443 https://10.0.0.2:8443',
  ])
    .argument(
      '[urls...]',
      'Only check that these nodes are ready and in one cluster, which needs no login and no leader',
    )
    .action(withContext(showStatus));

async function showStatus(context: Context, urls: readonly string[]): Promise<void> {
  const hasUrls = urls.length > 0;
  const nodes = await Promise.all((hasUrls ? urls : [context.api.url]).map((url) => checkNode(context, url)));
  const hasProblems = nodes.some(({ problems }) => problems.length > 0) || clusterIdsOf(nodes).length > 1;
  const cluster = hasUrls || !nodes[0]?.isReachable ? null : await readCluster(context, hasProblems);
  context.out.object({ cluster, nodes }, [
    ...(cluster ? describeCluster(cluster) : []),
    ...nodes.flatMap(describeReadiness),
    ...(cluster ? [] : describeClusterIds(nodes)),
  ]);
  if (cluster?.clockWarning) process.exitCode = exitCodes.differs;
  if (!hasProblems && !cluster?.members.some((member) => nodeHealthOf(member, cluster) !== 'healthy')) return;
  if (!hasUrls && !cluster) context.out.message('If only this node is affected, use another one: cg login URL');
  const allUrls = cluster?.members.map(({ apiAddress }) => apiAddress).join(' ') ?? 'URL...';
  if (!hasUrls) context.out.message(`To ask each node directly: cg cluster status ${allUrls}${context.targetFlags}`);
  process.exitCode = exitCodes.differs;
}

/** Uses the session's TLS files, but sends no token. */
async function checkNode({ env, sessions, profile }: Context, url: string): Promise<CheckedNode> {
  if (!/^https?:\/\/[^/]/i.test(url)) abortCommand('failed', `Expected a URL such as https://10.0.0.1:8443: ${url}`);
  const server = { ...sessions.get(profile), ...resolveServer(env, url) };
  try {
    const response = await sendRequest(server, { method: 'GET', path: '/ready', timeoutMs: 5_000 });
    if (!response.text.includes('"checks":')) throw new ApiError(response, url);
    const { status, clusterId, clusterVersion, checks } = JSON.parse(response.text) as ApiSchemas['ReadinessDto'];
    const problems = Object.values(checks).flatMap((check) => (check.status === 'ok' ? [] : check.detail));
    return {
      url,
      isReachable: true,
      isReady: status === 'ok',
      clusterId,
      clusterVersion,
      problems: [...new Set(problems)],
    };
  } catch (error) {
    return { url, isReachable: false, isReady: false, problems: [(error as Error).message] };
  }
}

/** An outage also prevents the refresh of a session. That error must not hide the node's own diagnosis. */
async function readCluster({ api, out }: Context, hasProblems: boolean): Promise<Cluster | null> {
  try {
    const local = await api.get<Cluster>('/v1/cluster', { consistency: 'local' }, 0);
    if (local.leaderId === null) return local;
    return await api.get<Cluster>('/v1/cluster', {}, 0).catch(() => ({ ...local, leaderId: null }));
  } catch (error) {
    if (!hasProblems) throw error;
    out.message(`Cannot list the nodes. ${(error as Error).message}`);
    return null;
  }
}
