import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../support/common/eventually';
import { ResumingWatcher } from './clients/resuming-watcher';
import { RetryingReader } from './clients/retrying-reader';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import type { ClusterStatus } from './processes/cluster-status';

/** Long enough to detect a promotion, because a joining voter is promoted within a second of catching up. */
const settleMs = 5_000;

async function aLearner(cluster: ClusterOfProcesses): Promise<ClusterNode> {
  const CLUSTER_JOIN = cluster.running.map(({ raftAddress }) => raftAddress).join();
  return cluster.add('node-4', { CLUSTER_JOIN, CLUSTER_ROLE: 'learner', LOG_LEVEL: 'info' });
}

async function rolesIn(cluster: ClusterOfProcesses): Promise<Readonly<Record<string, string>>> {
  const { members } = (await cluster.admin.do('GET', '/v1/cluster')) as unknown as ClusterStatus;
  return Object.fromEntries(members.map(({ id, role }) => [id, role]).sort());
}

const withLearner = { 'node-1': 'voter', 'node-2': 'voter', 'node-3': 'voter', 'node-4': 'learner' };

describe('a node that joins as a learner', () => {
  it('serves reads and watches, accepts writes, and becomes a voter only when an administrator promotes it', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const project = await createProject(cluster.admin, 'learner', ['one', 'two']);
      const voterUrls = cluster.nodes.map(({ url }) => url);
      const writers = await startWriters(cluster.admin, project, () => voterUrls, { paceMs: 5 });
      const learner = await aLearner(cluster);
      await learner.start();
      const learnerUrls = () => [learner.url];
      const readers = writers.flatMap((writer) =>
        (['linearizable', 'own index'] as const).map((kind) => new RetryingReader(kind, project, writer, learnerUrls)),
      );
      const watcher = new ResumingWatcher(project, learnerUrls, 0);
      for (const client of [...readers, watcher]) client.start();
      await Promise.all([...readers, ...writers].map((client) => client.next()));
      await wait(settleMs);
      expect(await rolesIn(cluster)).toEqual(withLearner);
      expect(await cluster.status(learner)).toMatchObject({ role: 'learner' });
      await Promise.all([...readers, ...writers].map((client) => client.next()));
      await Promise.all(readers.map((reader) => reader.stop()));
      expect(readers.flatMap(({ failures }) => failures)).toEqual([]);
      expect(await stopAndVerify(writers)).toEqual([]);
      await eventually('the watcher is up to date', () => {
        watcher.readEvents();
        return writers.every(({ key, acknowledged }) => watcher.versions.get(key) === acknowledged + 1);
      });
      await watcher.stop();
      expect(watcher.failures).toEqual([]);
      const written = await cluster.admin.send(learner.url, 'POST', '/v1/projects', {
        body: { name: 'at a learner' },
      });
      expect(written).toMatchObject({ status: 201 });
      await cluster.waitForConvergence();
      await cluster.admin.do('POST', '/v1/cluster/members/node-4/promote');
      expect(await rolesIn(cluster)).toEqual({ ...withLearner, 'node-4': 'voter' });
      // CLUSTER_ROLE matters only when a node joins, so the promoted node stays a voter.
      await learner.stop();
      await learner.start();
      await wait(settleMs);
      expect(await rolesIn(cluster)).toEqual({ ...withLearner, 'node-4': 'voter' });
      await cluster.waitForConvergence();
    }));
});
