import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../support/common/eventually';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import { storedRows } from './processes/stored-rows';
import { sampleBySeed } from './seed';

/** Long enough for another leader change to happen, if there were a reason for one. */
const settleMs = 3_000;

const outages = {
  down: {
    begin: (node: ClusterNode) => node.databaseLink.close(),
    end: (node: ClusterNode) => node.databaseLink.open(),
  },
  hung: {
    begin: (node: ClusterNode) => Promise.resolve(node.databaseLink.pause()),
    end: (node: ClusterNode) => Promise.resolve(node.databaseLink.resume()),
  },
} as const;

async function termOf(cluster: ClusterOfProcesses): Promise<number> {
  return Math.max(...(await cluster.statuses()).map(({ term }) => term));
}

async function expectSameRows(cluster: ClusterOfProcesses): Promise<void> {
  await cluster.waitForConvergence();
  const [first, ...others] = await Promise.all(cluster.nodes.map((node) => storedRows(node)));
  for (const other of others) expect(other).toEqual(first);
}

describe('a leader whose database stops accepting writes', () => {
  it.each(sampleBySeed(['down', 'hung'] as const))(
    'transfers leadership once, and writes continue (database %s)',
    (kind) =>
      withCluster({ size: 3, databases: 'linked' }, async (cluster) => {
        const project = await createProject(cluster.admin, 'database away', ['one', 'two']);
        const leader = await cluster.leader();
        const others = cluster.nodes.filter((node) => node !== leader);
        const writers = await startWriters(cluster.admin, project, () => others.map(({ url }) => url));
        await Promise.all(writers.map((writer) => writer.next()));
        const before = await termOf(cluster);
        const startedAt = performance.now();
        await outages[kind].begin(leader);
        const successor = await eventually('there is a new leader', async () => {
          const current = await cluster.leaderNow();
          return current === leader ? undefined : current;
        });
        const tookMs = performance.now() - startedAt;
        await Promise.all(writers.map((writer) => writer.next()));
        await wait(settleMs);
        expect(await cluster.leaderNow()).toBe(successor);
        expect(await termOf(cluster)).toBe(before + 1);
        await cluster.waitForLog(leader, `has not accepted writes for`);
        await cluster.waitForLog(leader, `transferring leadership to ${successor.id}`);
        await outages[kind].end(leader);
        expect(await stopAndVerify(writers)).toEqual([]);
        const slowest = Math.max(...writers.map(({ slowestMs }) => slowestMs));
        console.log(
          `database ${kind}: new leader after ${Math.round(tookMs)} ms, slowest write ${Math.round(slowest)} ms`,
        );
        await expectSameRows(cluster);
      }),
  );

  it('keeps leadership if no other voter has a working database', () =>
    withCluster({ size: 3, databases: 'linked' }, async (cluster) => {
      const project = await createProject(cluster.admin, 'databases away', ['one']);
      const leader = await cluster.leader();
      const writers = await startWriters(cluster.admin, project, () => cluster.nodes.map(({ url }) => url));
      const before = await termOf(cluster);
      await Promise.all(cluster.nodes.map((node) => outages.down.begin(node)));
      await cluster.waitForLog(leader, 'no other voter is known to have a healthy database');
      await wait(settleMs);
      // Writes that fit in memory still need only the log.
      await Promise.all(writers.map((writer) => writer.next()));
      expect(await cluster.leaderNow()).toBe(leader);
      expect(await termOf(cluster)).toBe(before);
      await Promise.all(cluster.nodes.map((node) => outages.down.end(node)));
      expect(await stopAndVerify(writers)).toEqual([]);
      await expectSameRows(cluster);
    }));
});
