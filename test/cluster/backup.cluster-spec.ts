import { startIndexOf } from '@config-guardian/raft-node';
import { takeBackup, restoreBackup } from './clients/backups';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import { storedRows } from './processes/stored-rows';

async function contentsOf(cluster: ClusterOfProcesses, projectId: string): Promise<unknown> {
  const { items } = await cluster.admin.do('GET', `/v1/projects/${projectId}/configs?limit=200`);
  return items;
}

describe('a backup of a three-node cluster', () => {
  it('is taken from a follower under load, is rejected by a non-empty cluster, and restores into a new cluster that can grow', () =>
    withCluster({ size: 3 }, async (source) => {
      const project = await createProject(source.admin, 'kept', ['one', 'two']);
      const writers = await startWriters(source.admin, project, () => source.nodes.map(({ url }) => url));
      const [follower] = (await source.followers()) as [ClusterNode];
      await Promise.all(writers.map((writer) => writer.next()));
      await takeBackup(source, follower);
      expect(await stopAndVerify(writers)).toEqual([]);
      const [status] = await source.waitForConvergence();
      const backup = await takeBackup(source, follower);
      expect(backup).toMatchObject({ index: status?.appliedIndex, stateHash: status?.stateHash });
      const before = await contentsOf(source, project.projectId);
      for (const node of source.nodes) {
        const response = await restoreBackup(source, node, backup.bytes);
        expect(response).toMatchObject({ status: 409, body: { code: 'cluster-not-empty' } });
      }
      expect(await contentsOf(source, project.projectId)).toEqual(before);

      await withCluster({ size: 1 }, async (target) => {
        const [first] = target.nodes as [ClusterNode];
        const [empty] = await target.statuses();
        const restored = await restoreBackup(target, first, backup.bytes);
        expect(restored).toMatchObject({
          status: 200,
          body: { stateHash: backup.stateHash },
        });
        const clusterId = String(restored.body['clusterId']);
        expect(clusterId).not.toBe(status?.clusterId);
        // Both clusters started at a random index, so either can be ahead.
        const highestIndex = Math.max(backup.index, empty!.appliedIndex);
        expect(restored.body['index']).toBeGreaterThanOrEqual(startIndexOf(clusterId, highestIndex));
        await first.untilReady();
        await target.admin.logIn();
        expect(await contentsOf(target, project.projectId)).toEqual(before);

        for (const id of ['node-2', 'node-3']) await (await target.join(id)).start();
        const newWriters = await startWriters(target.admin, { ...project, keys: ['three', 'four'] }, () =>
          target.nodes.map(({ url }) => url),
        );
        await Promise.all(newWriters.map((writer) => writer.next()));
        expect(await stopAndVerify(newWriters)).toEqual([]);
        await target.waitForConvergence();
        const [rows, ...others] = await Promise.all(target.nodes.map((node) => storedRows(node)));
        for (const other of others) expect(other).toEqual(rows);
      });
    }));

  it('cannot be restored into a multi-node cluster, even an empty one', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const { bytes } = await takeBackup(cluster, await cluster.leader());
      const response = await restoreBackup(cluster, await cluster.leader(), bytes);
      expect(response).toMatchObject({ status: 409, body: { code: 'cluster-not-empty' } });
      expect(String(response.body['detail'])).toContain('3 members');
    }));
});
