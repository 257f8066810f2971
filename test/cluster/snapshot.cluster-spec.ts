import { overflowLog } from './clients/overflow-log';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { withCluster } from './processes/cluster-of-processes';
import type { ClusterOfProcesses } from './processes/cluster-of-processes';
import { hangTimeoutMs } from './timeout';

const snapshotLogLine = 'state replaced by a snapshot from the leader';

async function storedRevision(
  cluster: ClusterOfProcesses,
  node: ClusterNode,
  config: string,
  version: number,
): Promise<number> {
  const reply = await cluster.admin.send(node.url, 'GET', `${config}/revisions/${version}`);
  if (reply.type !== 'response') throw new Error('no response');
  return Number(reply.body['version']);
}

it('a node behind the compacted log and a joining node both catch up from a snapshot', () =>
  withCluster({ size: 3, variables: { LOG_LEVEL: 'info' } }, async (cluster) => {
    const project = await createProject(cluster.admin, 'snapshots', ['large']);
    const configs = `/v1/projects/${project.projectId}/configs`;
    await cluster.admin.do('POST', configs, { key: 'large', schemaId: project.schemaId, content: {} });
    const [lagging] = (await cluster.followers()) as [ClusterNode];
    await lagging.kill();
    const { id: staging } = await cluster.admin.do('POST', `/v1/projects/${project.projectId}/environments`, {
      name: 's',
    });
    const { changesets } = await cluster.admin.do('POST', `/v1/projects/${String(staging)}/promotions`, {});
    expect(changesets).toMatchObject([{ items: [{ projectId: staging, key: 'large' }] }]);
    const version = await overflowLog(cluster.admin, project, 'large', 1);
    // `start` waits until the node is ready, by which time it has everything that it missed.
    await lagging.start();
    const localReply = await cluster.admin.send(lagging.url, 'GET', `${configs}/large?consistency=local`);
    expect(localReply).toMatchObject({ status: 200, body: { version } });
    await cluster.waitForConvergence();
    await cluster.waitForLog(lagging, snapshotLogLine);
    expect(await storedRevision(cluster, lagging, `${configs}/large`, version - 1)).toBe(version - 1);

    const fourth = await cluster.join('node-4');
    await fourth.start();
    await cluster.waitForConvergence();
    await cluster.waitForLog(fourth, snapshotLogLine);
    expect(await storedRevision(cluster, fourth, `${configs}/large`, version - 1)).toBe(version - 1);
    for (const node of [lagging, fourth]) {
      const listed = await cluster.admin.send(node.url, 'GET', `/v1/changesets?projectId=${String(staging)}`);
      expect(listed).toMatchObject({ status: 200, body: { items: changesets } });
    }
    // A promotion needs the base version that the environment's config came from.
    const promoted = await cluster.admin.send(fourth.url, 'POST', `/v1/projects/${String(staging)}/promotions`, {
      body: { dryRun: true },
      timeoutMs: hangTimeoutMs,
    });
    expect(promoted).toMatchObject({
      status: 200,
      body: { changesets: [{ items: [{ operation: 'update' }] }], kept: [] },
    });

    // After a snapshot the node continues with the log, and its data survives a crash.
    await cluster.admin.do('PUT', `${configs}/large`, { content: { n: 1 }, expectedVersion: version });
    for (const node of [lagging, fourth]) {
      await node.kill();
      await node.start();
    }
    await cluster.waitForConvergence();
    const reply = await cluster.admin.send(fourth.url, 'GET', `${configs}/large`);
    expect(reply).toMatchObject({ status: 200, body: { content: { n: 1 } } });
  }));
