import { randomBytes } from 'node:crypto';
import { eventually } from '../support/eventually';
import { describeUnless } from '../support/skip-reasons';
import { withoutRedis } from '../support/redis-server';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import type { ClusterOfProcesses } from './processes/cluster-of-processes';
import { withRedis } from './processes/with-redis';

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);

describeUnless(withoutRedis, 'rate limits across three nodes', () => {
  const limit = 200;
  const slice = limit / 20;
  const requestsPerNode = limit + 50;

  /**
   * Sends `requestsPerNode` requests with one API key to each node, and returns how many each accepted. Fails on any
   * status other than 200 and 429.
   */
  async function acceptedPerNode(cluster: ClusterOfProcesses): Promise<readonly number[]> {
    const { apiKey } = await createProject(cluster.admin, randomBytes(6).toString('hex'), []);
    return Promise.all(
      cluster.nodes.map(async ({ url }) => {
        let [sent, count] = [0, 0];
        const sendRequests = async (): Promise<void> => {
          for (; sent < requestsPerNode;) {
            sent += 1;
            const reply = await cluster.admin.send(url, 'GET', '/v1/read', { headers: { 'x-api-key': apiKey } });
            const status = reply.type === 'response' ? reply.status : reply.type;
            expect([200, 429]).toContain(status);
            if (status === 200) count += 1;
          }
        };
        await Promise.all(Array.from({ length: 8 }, sendRequests));
        return count;
      }),
    );
  }

  /** Returns the number of failed Redis calls across all nodes. */
  async function failedRedisCalls(cluster: ClusterOfProcesses): Promise<number> {
    const texts = await Promise.all(cluster.nodes.map(async ({ url }) => (await fetch(`${url}/metrics`)).text()));
    const lines = texts.flatMap((text) => [
      ...text.matchAll(
        /^config_guardian_outside_calls_total\{to="redis",use="limits",outcome="(?!ok)[a-z-]+"\} (\d+)$/gm,
      ),
    ]);
    expect(lines.length).toBeGreaterThan(0);
    return sum(lines.map(([, count]) => Number(count)));
  }

  /** Returns the total number of accepted requests, measured during a period without failed Redis calls. */
  async function acceptedInTotal(cluster: ClusterOfProcesses): Promise<number> {
    return eventually('all Redis calls succeed', async () => {
      const before = await failedRedisCalls(cluster);
      const acceptedCounts = await acceptedPerNode(cluster);
      return (await failedRedisCalls(cluster)) === before ? sum(acceptedCounts) : undefined;
    });
  }

  const waitForRedis = async (cluster: ClusterOfProcesses): Promise<void> => {
    await eventually(async () => {
      const all = await Promise.all(cluster.nodes.map(async ({ url }) => (await fetch(`${url}/ready`)).json()));
      return (all as { checks: { redis: { status: string } } }[]).every(({ checks }) => checks.redis.status === 'ok');
    });
  };

  /**
   * The node's log messages about Redis, in order. On a busy machine, Redis may be unavailable more often than it was
   * killed or paused.
   */
  const messagesOf = ({ log }: ClusterNode): readonly string[] =>
    log.match(/Redis is (unavailable|available again)/g) ?? [];

  it('are shared while Redis is available, and fall back to per-node limits with a warning while it is down or hung', () => {
    const limits = { RATE_LIMIT_READ: String(limit), RATE_LIMIT_ADMIN: '1000000' };
    // One node has read workers.
    const variablesOf = (id: string): Record<string, string> => (id === 'node-3' ? { READ_WORKERS: '2' } : {});
    return withRedis({ variables: limits, variablesOf }, async (cluster, redis) => {
      await waitForRedis(cluster);
      const totals: number[] = [];
      const expectShared = async (): Promise<void> => {
        const count = await acceptedInTotal(cluster);
        totals.push(count);
        expect(count).toBeGreaterThanOrEqual(limit);
        expect(count).toBeLessThanOrEqual(limit + cluster.nodes.length * slice);
      };
      await expectShared();

      await redis.kill();
      expect(await acceptedPerNode(cluster)).toEqual(cluster.nodes.map(() => limit));
      for (const node of cluster.nodes) expect(await node.isReady()).toBe(true);
      for (const node of cluster.nodes) await cluster.waitForLog(node, 'Redis is unavailable');
      await redis.start();
      await waitForRedis(cluster);
      await expectShared();
      for (const node of cluster.nodes) await cluster.waitForLog(node, 'Redis is available again');

      redis.pause();
      expect(await acceptedPerNode(cluster)).toEqual(cluster.nodes.map(() => limit));
      redis.resume();
      await waitForRedis(cluster);
      await expectShared();
      for (const node of cluster.nodes) {
        const messages = await eventually('it has logged at least two Redis recoveries', () => {
          const logged = messagesOf(node);
          return logged.length >= 4 && logged.length % 2 === 0 ? logged : undefined;
        });
        // There is one message per transition, not one per request.
        expect(messages).toEqual(
          messages.map((_, n) => (n % 2 === 0 ? 'Redis is unavailable' : 'Redis is available again')),
        );
        expect(node.log).toMatch(/"level":40[^\n]*Redis is unavailable/);
        expect(node.log).not.toMatch(/"level":(50|60)/);
      }
      console.log(`a limit of ${limit} across three nodes accepted ${totals.join(', ')}`);
    });
  });
});
