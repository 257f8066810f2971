import { randomBytes } from 'node:crypto';
import { eventually } from '../support/eventually';
import { describeUnless } from '../support/lacking';
import { withoutRedis } from '../support/redis-server';
import { aPlace } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import type { ClusterOfProcesses } from './processes/cluster-of-processes';
import { withRedis } from './processes/with-redis';

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);

describeUnless(withoutRedis, 'rate limits across three nodes', () => {
  const requests = 200;
  const slice = requests / 20;
  const each = requests + 50;

  /**
   * Sends `requestsPerNode` requests with one API key to each node, and returns how many each accepted. Fails on any
   * status other than 200 and 429.
   */
  async function passed(cluster: ClusterOfProcesses): Promise<readonly number[]> {
    const { apiKey } = await aPlace(cluster.admin, randomBytes(6).toString('hex'), []);
    return Promise.all(
      cluster.nodes.map(async ({ url }) => {
        let [asked, count] = [0, 0];
        const ask = async (): Promise<void> => {
          for (; asked < each;) {
            asked += 1;
            const reply = await cluster.admin.send(url, 'GET', '/v1/read', { headers: { 'x-api-key': apiKey } });
            const status = reply.type === 'answer' ? reply.status : reply.type;
            expect([200, 429]).toContain(status);
            if (status === 200) count += 1;
          }
        };
        await Promise.all(Array.from({ length: 8 }, ask));
        return count;
      }),
    );
  }

  /** Returns the number of failed Redis calls across all nodes. */
  async function unanswered(cluster: ClusterOfProcesses): Promise<number> {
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
  async function passedTogether(cluster: ClusterOfProcesses): Promise<number> {
    return eventually('all Redis calls succeed', async () => {
      const before = await unanswered(cluster);
      const found = await passed(cluster);
      return (await unanswered(cluster)) === before ? sum(found) : undefined;
    });
  }

  const areWell = async (cluster: ClusterOfProcesses): Promise<void> => {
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
    const limits = { RATE_LIMIT_READ: String(requests), RATE_LIMIT_ADMIN: '1000000' };
    // One node has read workers.
    const variablesOf = (id: string): Record<string, string> => (id === 'node-3' ? { READ_WORKERS: '2' } : {});
    return withRedis({ variables: limits, variablesOf }, async (cluster, redis) => {
      await areWell(cluster);
      const together: number[] = [];
      const expectShared = async (): Promise<void> => {
        const count = await passedTogether(cluster);
        together.push(count);
        expect(count).toBeGreaterThanOrEqual(requests);
        expect(count).toBeLessThanOrEqual(requests + cluster.nodes.length * slice);
      };
      await expectShared();

      await redis.kill();
      expect(await passed(cluster)).toEqual(cluster.nodes.map(() => requests));
      for (const node of cluster.nodes) expect(await node.isReady()).toBe(true);
      for (const node of cluster.nodes) await cluster.logged(node, 'Redis is unavailable');
      await redis.start();
      await areWell(cluster);
      await expectShared();
      for (const node of cluster.nodes) await cluster.logged(node, 'Redis is available again');

      redis.pause();
      expect(await passed(cluster)).toEqual(cluster.nodes.map(() => requests));
      redis.resume();
      await areWell(cluster);
      await expectShared();
      for (const node of cluster.nodes) {
        const said = await eventually('it has logged at least two Redis recoveries', () => {
          const found = messagesOf(node);
          return found.length >= 4 && found.length % 2 === 0 ? found : undefined;
        });
        // There is one message per transition, not one per request.
        expect(said).toEqual(said.map((_, n) => (n % 2 === 0 ? 'Redis is unavailable' : 'Redis is available again')));
        expect(node.log).toMatch(/"level":40[^\n]*Redis is unavailable/);
        expect(node.log).not.toMatch(/"level":(50|60)/);
      }
      console.log(`a limit of ${requests} across three nodes accepted ${together.join(', ')}`);
    });
  });
});
