import { spawnSync } from 'node:child_process';
import { eventually } from '../support/common/eventually';
import { downloadBackup, tablesContaining } from '../support/storage/stored-values';
import { createProject } from './clients/workload';
import { withReplicas } from './database-engine/with-replicas';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import { storedRows } from './processes/stored-rows';
import { sampleBySeed } from './seed';

const leaked = 'hunter2-must-not-survive';
const isPruned = "content_removed = 'pruned'";
const snapshotLogLine = 'state replaced by a snapshot from the leader';

const tablesWithLeak = (node: ClusterNode) => tablesContaining((text) => node.query(text), leaked);

/** Searches the Raft log, the snapshots and the spool. `grep` tolerates files that are deleted in the meantime. */
function filesWithLeak({ dataDir }: ClusterNode): string[] {
  const { stdout } = spawnSync('grep', ['-rlsF', leaked, dataDir], { encoding: 'utf8' });
  return stdout.split('\n').filter(Boolean);
}

async function countRevisions(node: ClusterNode, condition: string): Promise<number> {
  const [row] = await node.query(`SELECT count(*)::integer AS count FROM config_revisions WHERE ${condition}`);
  return Number(row?.['count']);
}

/** Creates a config whose first version has the leaked value, in a project without retention. Returns its erasure. */
async function aLeak({ admin }: ClusterOfProcesses): Promise<() => Promise<unknown>> {
  const { projectId, schemaId } = await createProject(admin, 'leak', ['db']);
  const configs = `/v1/projects/${projectId}/configs`;
  await admin.do('POST', `${configs}?accept=plain-password`, { key: 'db', schemaId, content: { password: leaked } });
  await admin.do('PUT', `${configs}/db?accept=config-emptied`, { content: {}, expectedVersion: 1 });
  return () => admin.do('POST', `${configs}/db/erasures`, { versions: [1] });
}

async function expectErasedEverywhere(cluster: ClusterOfProcesses): Promise<void> {
  await cluster.waitForConvergence();
  for (const node of cluster.nodes) {
    // With a shared database, this waits until the log is trimmed, although nothing more is written.
    await eventually(`${node.id} has no copy`, async (seen) => seen(await tablesWithLeak(node)).length === 0);
    await eventually(`${node.id} has no copy in a file`, (seen) => seen(filesWithLeak(node)).length === 0);
    expect((await downloadBackup(node.url, cluster.admin.authorization['authorization'] ?? '')).text).not.toContain(
      leaked,
    );
    expect(await cluster.admin.send(node.url, 'GET', '/v1/audit/verify')).toMatchObject({ body: { valid: true } });
  }
}

async function expectEqualDatabases(cluster: ClusterOfProcesses): Promise<void> {
  await cluster.waitForConvergence();
  const [first, ...others] = await Promise.all(cluster.nodes.map(storedRows));
  for (const rows of others) expect(rows).toEqual(first);
}

/** Each config takes one command to prune, so the pass is long enough to be interrupted. */
async function pruneWithKills(cluster: ClusterOfProcesses): Promise<void> {
  const { admin } = cluster;
  const keys = Array.from({ length: 30 }, (_, n) => `key-${n}`);
  const { projectId, schemaId } = await createProject(admin, 'jobs', keys);
  for (const version of [1, 2, 3]) {
    const fields =
      version === 1 ? { operation: 'create', schemaId } : { operation: 'update', expectedVersion: version - 1 };
    const items = keys.map((key) => ({ projectId, key, content: { version }, ...fields }));
    await admin.do('POST', '/v1/changesets', { title: 'Run', items });
  }
  const erase = await aLeak(cluster);
  await admin.do('PUT', `/v1/projects/${projectId}/retention`, { versions: 1, days: 0 });
  const prunedAtKills: number[] = [];
  for (const threshold of [2, 20]) {
    const leader = await cluster.leader();
    const pruned = await eventually('pruning makes progress', async () => {
      const count = await countRevisions(leader, isPruned);
      return count >= threshold && count;
    });
    await leader.kill();
    prunedAtKills.push(pruned);
    if (threshold === 2) await erase();
    await leader.start();
  }
  expect(prunedAtKills[0]).toBeLessThan(2 * keys.length);
  for (const node of cluster.nodes) {
    await eventually(`${node.id} is pruned`, async () => (await countRevisions(node, isPruned)) === 2 * keys.length);
    expect(await countRevisions(node, 'content IS NOT NULL')).toBe(keys.length + 1);
  }
  await expectErasedEverywhere(cluster);
}

const pruningByEngine = {
  raft: () =>
    withCluster({ size: 3 }, async (cluster) => {
      await pruneWithKills(cluster);
      await expectEqualDatabases(cluster);
    }),
  database: () => withReplicas(pruneWithKills),
};

it.each(sampleBySeed(Object.entries(pruningByEngine)))(
  'pruning and erasure survive kills of the leader, and leave nothing in the log (CONSENSUS=%s)',
  (_engine, run) => run(),
);

it('an erasure purges the log of a quiet cluster, and a lagging and a joining node catch up from snapshots', () =>
  withCluster({ size: 3, variables: { LOG_LEVEL: 'info' } }, async (cluster) => {
    const { admin } = cluster;
    const erase = await aLeak(cluster);
    const { projectId, schemaId } = await createProject(admin, 'jobs', ['job']);
    const path = `/v1/projects/${projectId}`;
    const update = (expectedVersion: number) =>
      admin.do('PUT', `${path}/configs/job`, { content: { expectedVersion }, expectedVersion });
    const prune = () => admin.do('PUT', `${path}/retention`, { versions: 1, days: 0 });
    await admin.do('POST', `${path}/configs`, { key: 'job', schemaId, content: {} });
    await update(1);
    await cluster.waitForConvergence();
    for (const node of cluster.nodes) expect(filesWithLeak(node)).toEqual([expect.stringMatching(/\.wal$/)]);
    const leader = await cluster.leader();
    const [lagging, killed] = (await cluster.followers()) as [ClusterNode, ClusterNode];
    await eventually('the value is stored', async () => (await tablesWithLeak(lagging)).includes('config_revisions'));
    await lagging.stop();

    // The removals are in the part of the log that the lagging node never gets.
    await prune();
    await eventually('version 1 is pruned', async () => (await countRevisions(leader, isPruned)) === 1);
    for (let version = 2; version < 10; version += 1) await update(version);
    await erase();
    await eventually('the erasure is stored', async () => (await tablesWithLeak(killed)).length === 0);
    // The second start is from a log without entries, unless there was an election.
    for (let starts = 0; starts < 2; starts += 1) {
      await killed.kill();
      await killed.start();
      for (const node of [leader, killed])
        await eventually(`${node.id} has purged its log`, (seen) => seen(filesWithLeak(node)).length === 0);
    }
    await lagging.start();
    await cluster.waitForLog(lagging, snapshotLogLine);

    const joining = await cluster.join('node-4');
    await prune();
    await joining.start();
    await cluster.waitForLog(joining, snapshotLogLine);
    for (const node of cluster.nodes)
      await eventually(`${node.id} is pruned`, async () => (await countRevisions(node, 'content IS NOT NULL')) === 2);
    await expectErasedEverywhere(cluster);
    await expectEqualDatabases(cluster);
  }));

it('an erased comment leaves no copy, even on a node that was down', () =>
  withCluster({ size: 3 }, async (cluster) => {
    const { admin } = cluster;
    const { projectId, schemaId } = await createProject(admin, 'review', ['db']);
    const items = [{ projectId, schemaId, key: 'db', operation: 'create', content: {} }];
    const request = await admin.do('POST', '/v1/requests', {
      title: 'Add the database',
      items,
      publishOnApproval: true,
    });
    const comments = `/v1/requests/${String(request['id'])}/comments`;
    const comment = await admin.do('POST', comments, { text: `The password is ${leaked}.` });
    const [lagging] = (await cluster.followers()) as [ClusterNode];
    await eventually('the comment is stored', async () => (await tablesWithLeak(lagging)).includes('request_comments'));
    await lagging.stop();

    await admin.do('DELETE', `${comments}/${String(comment['id'])}?erase=true`);
    const leader = await cluster.leader();
    await eventually('the leader has purged its log', (seen) => seen(filesWithLeak(leader)).length === 0);
    await lagging.start();
    await expectErasedEverywhere(cluster);
    await expectEqualDatabases(cluster);
  }));
