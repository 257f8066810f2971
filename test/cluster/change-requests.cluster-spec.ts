import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { Random } from '../sim/random';
import { eventually } from '../support/common/eventually';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { writeMutatedBuild } from './builds/build-mutations';
import { createProject } from './clients/workload';
import { Nemesis } from './nemesis/nemesis';
import { schedule, formatScheduledFault } from './nemesis/schedule';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import { checkProtection } from './change-requests/protection-checker';
import { SimulatedUsers, readProtectionHistory } from './change-requests/simulated-users';
import { protectionMutations } from './change-requests/protection-mutations';
import { seed } from './seed';

const keys = ['alpha', 'beta', 'gamma', 'delta', 'epsilon'];
const lengthMs = Number(process.env.CLUSTER_SECONDS ?? 20) * 1_000;
const clockAhead = join(__dirname, '..', 'support', 'preloads', 'clock-ahead.cjs');

describe('a protected project', () => {
  it('accepts only authorized changes while nodes and links fail', () =>
    withCluster({ size: 3, variables: { REQUEST_TIMEOUT: '5s' } }, async (cluster) => {
      const { admin } = cluster;
      const project = await createProject(admin, 'protected', keys);
      const users = new SimulatedUsers(project, () => cluster.nodes, admin, new Random(seed));
      await users.start();
      const scheduled = schedule(seed, { nodes: 3, lengthMs, faults: ['kill-leader', 'pause', 'cut', 'restart-all'] });
      const nemesis = new Nemesis(cluster);
      await nemesis.run(scheduled);
      await cluster.heal();
      await Promise.all(cluster.nodes.map((item) => item.untilReady()));
      const [node] = cluster.nodes;
      const report = () => readProtectionHistory(node!, project.projectId).then(checkProtection);
      // On a slow machine, the users need extra time to make every kind of change.
      const { counts, faults } = await eventually('there is a change of every kind', async (seen) => {
        const verdict = seen(await report());
        const { published, emergency, undone } = verdict.counts;
        return (verdict.faults.length > 0 || (published > 5 && emergency > 0 && undone > 0)) && verdict;
      }).finally(() => users.stop());
      await cluster.waitForConvergence();
      console.log(`seed ${seed}: ${JSON.stringify(counts)}; ${scheduled.map(formatScheduledFault).join(', ')}`);
      expect([...faults, ...users.faults, ...(await report()).faults]).toEqual([]);
    }));

  describe('in a build that bypasses protection', () => {
    let directory: string;
    beforeAll(() => void (directory = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'))));
    afterAll(() => rmSync(directory, { recursive: true, force: true }));

    it.each(protectionMutations)('is caught by the checker: $name', ({ expectedFault, ...mutation }) => {
      const entry = writeMutatedBuild(directory, mutation);
      return withCluster({ size: 1, entryOf: () => entry }, async (cluster) => {
        const project = await createProject(cluster.admin, 'protected', keys);
        const users = new SimulatedUsers(project, () => cluster.nodes, cluster.admin, new Random(seed));
        await users.start();
        const fault = await eventually(expectedFault, async (seen) => {
          const verdict = checkProtection(await readProtectionHistory(cluster.nodes[0]!, project.projectId));
          seen(verdict);
          return verdict.faults.find((item) => item.includes(expectedFault));
        }).finally(() => users.stop());
        console.log(`seed ${seed}, ${mutation.name}: ${fault}`);
      });
    });
  });
});

interface ScheduledRequest {
  readonly id: string;
  readonly key: string;
}

/** Opens a change request for each config, scheduled a few seconds ahead in log time. */
async function scheduleRequests({ admin }: ClusterOfProcesses, count: number): Promise<readonly ScheduledRequest[]> {
  const project = await createProject(admin, 'timed', []);
  const { projectId, schemaId } = project;
  const requests: ScheduledRequest[] = [];
  let now = 0;
  for (let n = 0; n < count; n++) {
    const key = `key-${n}`;
    const created = await admin.do('POST', `/v1/projects/${projectId}/configs`, { key, schemaId, content: { n: 0 } });
    now = Date.parse(String(created['createdAt']));
    const publishAt = new Date(now + 4_000 + n * 1_000).toISOString();
    const items = [{ projectId, key, operation: 'update', content: { n: 1 }, expectedVersion: 1 }];
    const { id } = await admin.do('POST', '/v1/requests', { title: key, items, publishAt });
    requests.push({ id: String(id), key: `${projectId}/configs/${key}` });
  }
  return requests;
}

describe('scheduled change requests, with leader kills and clocks ten minutes apart,', () => {
  it('are published at most once, and report their outcome', () => {
    const clocks: Readonly<Record<string, number>> = { 'node-1': 0, 'node-2': 600_000, 'node-3': -600_000 };
    const variablesOf = (id: string) => ({ CLOCK_AHEAD_MS: String(clocks[id] ?? 0) });
    return withCluster({ size: 3, variablesOf, entryOf: () => clockAhead }, async (cluster) => {
      const { admin } = cluster;
      const requests = await scheduleRequests(cluster, 20);
      const stateOf = async ({ id }: ScheduledRequest): Promise<string> =>
        String((await admin.do('GET', `/v1/requests/${id}`))['state']);
      let kills = 0;
      await eventually('all are published or failed', async (seen) => {
        const leader = await cluster.leader();
        await leader.kill();
        kills += 1;
        await cluster.leader();
        await wait(500);
        await leader.start();
        const states = await Promise.all(requests.map(stateOf));
        return kills >= 4 && seen(states).every((state) => state === 'published' || state === 'failed');
      });
      const counts = { published: 0, failed: 0 };
      for (const request of requests) {
        const state = (await stateOf(request)) as keyof typeof counts;
        counts[state] += 1;
        const { version } = await admin.do('GET', `/v1/projects/${request.key}`);
        expect({ ...request, version }).toEqual({ ...request, version: state === 'published' ? 2 : 1 });
      }
      console.log(`${kills} leaders killed: ${JSON.stringify(counts)}`);
      expect(counts.published).toBeGreaterThan(0);
      await cluster.waitForConvergence();
    });
  });
});
