import { EventStream } from '../support/delivery/event-stream';
import { eventually } from '../support/common/eventually';
import type { TestedProject } from './clients/config-client';
import { codeOf, isRetryable, replyText, send } from './clients/request';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import { countWorkerReads } from './processes/worker-reads';

const timeoutMs = 10_000;
/** Uses several connections, so that every read worker gets requests. */
const concurrency = 4;
const [accepted, rejected] = ['200', 'invalid-api-key'];

/** Reads from a node with this key, and returns the status or problem code. Retries while the node has no quorum. */
async function readResult(node: ClusterNode, apiKey: string): Promise<string> {
  for (const deadline = performance.now() + timeoutMs; ;) {
    const reply = await send(node.url, { method: 'GET', path: `/v1/read/${apiKey}/app`, timeoutMs });
    if (isRetryable(reply) && performance.now() < deadline) continue;
    if (reply.type !== 'response') return replyText(reply);
    return reply.status === 200 ? accepted : codeOf(reply);
  }
}

async function readResults(nodes: readonly ClusterNode[], apiKey: string): Promise<readonly string[]> {
  const reads = nodes.flatMap((node) => Array.from({ length: concurrency }, () => readResult(node, apiKey)));
  return [...new Set(await Promise.all(reads))];
}

async function aProject({ admin }: ClusterOfProcesses, name: string): Promise<TestedProject> {
  const project = await createProject(admin, name, ['app']);
  const body = { key: 'app', schemaId: project.schemaId, content: { n: 1 } };
  await admin.do('POST', `/v1/projects/${project.projectId}/configs`, body);
  return project;
}

/** Rotates the API key through one node, and returns the new key. */
async function rotateKey({ admin }: ClusterOfProcesses, { url }: ClusterNode, projectId: string, body: object) {
  const reply = await admin.send(url, 'POST', `/v1/projects/${projectId}/api-key/regenerate?accept=key-in-use`, {
    body,
    timeoutMs,
  });
  if (reply.type !== 'response' || reply.status !== 200) throw new Error(replyText(reply));
  return String(reply.body['apiKey']);
}

const watchAt = (nodes: readonly ClusterNode[], apiKey: string): Promise<EventStream[]> =>
  Promise.all(nodes.map(({ url }) => EventStream.open(`${url}/v1/watch/${apiKey}`)));

/** Only the follower sees the read, so the other nodes know of it only if the follower stores it as it stops. */
async function expectUseToOutliveFollower(cluster: ClusterOfProcesses): Promise<void> {
  const { projectId, apiKey } = await aProject(cluster, 'used once');
  const follower = (await cluster.followers())[0] as ClusterNode;
  expect(await readResult(follower, apiKey)).toBe(accepted);
  await follower.stop();
  const keys = await cluster.admin.do('GET', `/v1/projects/${projectId}/api-keys`);
  expect(keys['items']).toMatchObject([{ lastUsedAt: null, lastUsedOn: expect.any(String) }]);
}

describe('an API key on three nodes, one of them with read workers', () => {
  const variablesOf = (id: string): Record<string, string> => (id === 'node-3' ? { READ_WORKERS: '2' } : {});

  it('is rejected by all nodes once any node has acknowledged its rotation or revocation, or rejected it as expired', () =>
    withCluster({ size: 3, variablesOf }, async (cluster) => {
      const { admin, nodes } = cluster;
      for (const [round, node] of [...nodes, ...nodes].entries()) {
        const { projectId, apiKey } = await aProject(cluster, `replaced ${round}`);
        const keysPath = `/v1/projects/${projectId}/api-keys`;
        const namedKey = String((await admin.do('POST', keysPath, { name: 'app', configs: ['app'] }))['apiKey']);
        const streams = [...(await watchAt(nodes, apiKey)), ...(await watchAt(nodes, namedKey))];
        expect(await readResults(nodes, apiKey)).toEqual([accepted]);
        const next = await rotateKey(cluster, node, projectId, {});
        expect(await readResults(nodes, apiKey)).toEqual([rejected]);
        expect(await readResults(nodes, next)).toEqual([accepted]);
        expect(await readResults(nodes, namedKey)).toEqual([accepted]);
        const revocation = await admin.send(node.url, 'DELETE', `${keysPath}/app?accept=key-in-use`, { timeoutMs });
        expect(revocation).toMatchObject({ status: 204 });
        expect(await readResults(nodes, namedKey)).toEqual([rejected]);
        await admin.do('PUT', `/v1/projects/${projectId}/configs/app`, { content: { n: 2 }, expectedVersion: 1 });
        for (const stream of streams) await stream.ended();
        expect(streams.flatMap(({ events }) => events)).toEqual([]);
      }
      const { projectId, apiKey } = await aProject(cluster, 'over');
      const streams = await watchAt(nodes, apiKey);
      await rotateKey(cluster, nodes[0] as ClusterNode, projectId, { gracePeriodSeconds: 5 });
      expect(await readResults(nodes, apiKey)).toEqual([accepted]);
      let attempt = 0;
      await eventually('one node rejects the key', async () => {
        const result = await readResult(nodes[attempt++ % nodes.length] as ClusterNode, apiKey);
        return result === rejected;
      });
      expect(await readResults(nodes, apiKey)).toEqual([rejected]);
      for (const stream of streams) await stream.ended();
      expect(await countWorkerReads([cluster.node('node-3')])).toBeGreaterThan(0);

      await expectUseToOutliveFollower(cluster);
    }));
});
