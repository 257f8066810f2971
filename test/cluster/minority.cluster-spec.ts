import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../support/common/eventually';
import { cpuStallTimeMs } from '../support/common/cpu-pressure';
import { createProject } from './clients/workload';
import { codeOf, indexOf, type NodeResponse, type Reply, replyText } from './clients/request';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import { sampleBySeed } from './seed';

/** The nodes' REQUEST_TIMEOUT, and the longest that a response may take. */
const timeoutMs = 2_000;
const boundMs = timeoutMs + 1_500;

interface Partition {
  readonly cluster: ClusterOfProcesses;
  readonly cutOff: ClusterNode;
  readonly others: readonly ClusterNode[];
  readonly configs: string;
}

/** Measures the response time, excluding time lost to other processes on the machine. */
async function timed(send: Promise<Reply>): Promise<{ response: NodeResponse; tookMs: number; endedAt: number }> {
  const [startedAt, stallTimeBeforeMs] = [performance.now(), cpuStallTimeMs()];
  const response = await send;
  if (response.type !== 'response') throw new Error(`no response: ${replyText(response)}`);
  const endedAt = performance.now();
  return { response, tookMs: endedAt - startedAt - (cpuStallTimeMs() - stallTimeBeforeMs), endedAt };
}

/** The state age that the response reports. */
const ageMsOf = ({ headers }: NodeResponse): number => Number(headers['x-config-age']);

const statusAndCode = ({ status, body }: NodeResponse): object => ({ status, code: body['code'] });

async function expectTimelyRejection(send: Promise<Reply>, codes: readonly string[]): Promise<void> {
  const { response, tookMs } = await timed(send);
  expect(statusAndCode(response)).toEqual({
    status: 503,
    code: expect.stringMatching(new RegExp(`^(${codes.join('|')})$`)),
  });
  expect(Number(response.headers['retry-after'])).toBeGreaterThanOrEqual(1);
  expect(tookMs).toBeLessThan(boundMs);
}

async function expectMinorityBehavior({ cluster, cutOff, others, configs }: Partition): Promise<void> {
  const { admin } = cluster;
  const send = (node: ClusterNode, method: string, query: string, body?: unknown): Promise<Reply> =>
    admin.send(node.url, method, `${configs}/shared${query}`, { body, timeoutMs: 10_000 });
  // Before the node notices the partition, a write may already be in its log, but a read cannot be confirmed.
  const first = await timed(send(cutOff, 'PUT', '', { content: { at: 'minority' }, expectedVersion: 1 }));
  expect([503, 504]).toContain(first.response.status);
  expect(first.tookMs).toBeLessThan(boundMs);
  await eventually('it has no leader', async () => (await cluster.status(cutOff))?.leaderId === null);
  await expectTimelyRejection(send(cutOff, 'GET', ''), ['no-leader', 'timeout']);
  await expectTimelyRejection(send(cutOff, 'PUT', '', { content: {}, expectedVersion: 1 }), ['no-leader', 'timeout']);
  expect(await cutOff.isReady()).toBe(false);
  await eventually('the others have a leader', async () => {
    const statuses = await cluster.statuses(others);
    return statuses.some(({ role }) => role === 'leader');
  });
  const [majority] = others as [ClusterNode];
  const written = await timed(send(majority, 'PUT', '', { content: { at: 'majority' }, expectedVersion: 1 }));
  expect(statusAndCode(written.response)).toEqual({ status: 200, code: undefined });
  // The node's state is stale, and the response reports its age.
  const minAgeMs = performance.now() - written.endedAt;
  const local = await timed(send(cutOff, 'GET', '?consistency=local'));
  expect(local.response).toMatchObject({ status: 200, body: { version: 1, content: { at: 'first' } } });
  expect(indexOf(local.response)).toBeLessThan(indexOf(written.response));
  expect(ageMsOf(local.response)).toBeGreaterThan(minAgeMs);
  const fresh = await timed(send(majority, 'GET', '?consistency=local'));
  expect(ageMsOf(fresh.response)).toBeLessThan(ageMsOf(local.response));
  const stale = await timed(send(cutOff, 'GET', '?consistency=local&maxStaleness=500ms'));
  expect([stale.response.status, codeOf(stale.response)]).toEqual([503, 'too-stale']);
  expect(String(stale.response.body['detail'])).toMatch(/\d+ ms old/);
  const future = await timed(send(cutOff, 'GET', `?consistency=local&minIndex=${indexOf(written.response)}`));
  expect([future.response.status, codeOf(future.response)]).toEqual([503, 'index-not-reached']);
  expect(future.tookMs).toBeLessThan(boundMs);
}

describe('a node partitioned from the other two', () => {
  it.each(sampleBySeed(['leader', 'follower']))(
    'rejects requests that need a quorum in bounded time, and converges after healing (%s)',
    (role) =>
      withCluster({ size: 3, variables: { REQUEST_TIMEOUT: `${timeoutMs}ms` } }, async (cluster) => {
        const project = await createProject(cluster.admin, 'divided', []);
        const configs = `/v1/projects/${project.projectId}/configs`;
        await cluster.admin.do('POST', configs, {
          key: 'shared',
          schemaId: project.schemaId,
          content: { at: 'first' },
        });
        await cluster.waitForConvergence();
        const leader = await cluster.leader();
        const cutOff = role === 'leader' ? leader : ((await cluster.followers())[0] as ClusterNode);
        const others = cluster.nodes.filter((node) => node !== cutOff);
        cluster.links.partition([cutOff.id]);
        await expectMinorityBehavior({ cluster, cutOff, others, configs });
        await wait(1_000);
        const terms = (await cluster.statuses(others)).map(({ term }) => term);
        cluster.links.healAll();
        const healed = await cluster.waitForConvergence();
        // Thanks to PreVote, the elections that it started alone do not disrupt the majority when it returns.
        expect(healed.map(({ term }) => term)).toEqual(Array(3).fill(Math.max(...terms)));
        const response = await cluster.admin.send(cutOff.url, 'GET', `${configs}/shared`);
        expect(response).toMatchObject({ status: 200, body: { version: 2, content: { at: 'majority' } } });
      }),
  );
});
