import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { newestClusterVersion } from '../../apps/server/src/common/release';
import { recordedUsers } from '../released/recorded-users';
import { Release } from '../released/release';
import { eventually } from '../support/common/eventually';
import { itUnless } from '../support/runner/skip-reasons';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { writeNextRelease } from './builds/next-release';
import { buildRelease, previousRelease, releasedBuilds, withoutRelease } from './builds/released-build';
import { overflowLog } from './clients/overflow-log';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import { storedRows } from './processes/stored-rows';

const snapshotLogLine = 'replaced by a snapshot';

/** Starts the node and waits until it has the same data as the others. Returns whether it received a snapshot. */
async function startsBySnapshot(cluster: ClusterOfProcesses, node: ClusterNode): Promise<boolean> {
  const count = (): number => node.log.split(snapshotLogLine).length;
  const before = count();
  await node.spawn();
  await cluster.waitForConvergence(cluster.running);
  await eventually('all nodes have the same rows, including history', async () => {
    const rows = await Promise.all(cluster.running.map((running) => storedRows(running)));
    return new Set(rows.map((nodeRows) => JSON.stringify(nodeRows))).size === 1;
  });
  return count() > before;
}

/**
 * Restarts the running nodes, which discards their snapshots. A leader keeps its last snapshot for two minutes, and with
 * it up to 512 MiB of the log after it, so a node that falls behind in that time would catch up from the log.
 */
async function discardSnapshots(cluster: ClusterOfProcesses): Promise<void> {
  for (const node of cluster.running) {
    await node.stop();
    await node.start();
  }
}

const builds = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'));
afterAll(() => rmSync(builds, { recursive: true, force: true }));

/** An undefined entry point is the current build. */
function exchangeSnapshots(old: string | undefined, next: string | undefined, clusterVersion: number): Promise<void> {
  const release = new Release(previousRelease);
  const variables = {
    LOG_LEVEL: 'info',
    ADMIN_PASSWORD: recordedUsers.admin.password,
    SECRETS_KEYS: release.secretsKeys ?? '',
  };
  return withCluster({ size: 1, entryOf: () => old, variables }, async (cluster) => {
    const joining = async (id: string, entry: string | undefined): Promise<ClusterNode> => {
      const node = await cluster.join(id);
      node.useBuild(entry);
      return node;
    };
    const [one] = cluster.nodes as [ClusterNode];
    // Writes rows of every kind. From now on a joining node needs a snapshot, because the log has no earlier
    // entries.
    await release.restoreInto(one.url);
    await cluster.admin.logIn();
    const project = await createProject(cluster.admin, 'snapshots', ['large']);
    const config = { key: 'large', schemaId: project.schemaId, content: {} };
    await cluster.admin.do('POST', `/v1/projects/${project.projectId}/configs`, config);

    // Only nodes with the old build can be the leader.
    const two = await joining('node-2', old);
    expect(await startsBySnapshot(cluster, two)).toBe(true);
    const three = await joining('node-3', next);
    expect(await startsBySnapshot(cluster, three)).toBe(true);
    let version = 1;
    const fallBehindCompaction = async (node: ClusterNode): Promise<void> => {
      await node.kill();
      await discardSnapshots(cluster);
      version = await overflowLog(cluster.admin, project, 'large', version);
    };
    await fallBehindCompaction(three);
    expect(await startsBySnapshot(cluster, three)).toBe(true);

    // Only nodes with the new build can be the leader.
    for (const node of [two, three]) {
      await node.stop();
      node.useBuild(next);
      await node.start();
    }
    await cluster.waitForConvergence();
    await fallBehindCompaction(one);
    expect(await startsBySnapshot(cluster, one)).toBe(true);
    await one.kill();
    expect(await startsBySnapshot(cluster, await joining('node-4', old))).toBe(true);

    await one.start();
    await cluster.waitForConvergence();
    expect(await cluster.admin.do('GET', '/v1/cluster')).toMatchObject({ clusterVersion });
  });
}

describe('joining nodes and nodes behind the compacted log exchange snapshots', () => {
  itUnless(withoutRelease(previousRelease), `between release ${previousRelease} and the current build`, () =>
    exchangeSnapshots(buildRelease(previousRelease, builds), undefined, releasedBuilds[previousRelease].clusterVersion),
  );

  it('between the current build and one with more columns', () =>
    exchangeSnapshots(undefined, writeNextRelease(builds), newestClusterVersion));
});
