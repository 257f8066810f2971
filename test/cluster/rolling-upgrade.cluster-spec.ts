import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { newestClusterVersion, release } from '../../apps/server/src/common/release';
import { eventually } from '../support/common/eventually';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { writeNextRelease } from './builds/next-release';
import { type RetryingWriter, startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import { withReplicas } from './database-engine/with-replicas';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';

type Order = (cluster: ClusterOfProcesses) => Promise<readonly ClusterNode[]>;
const followersFirst: Order = async (cluster) => [...(await cluster.followers()), await cluster.leader()];
const leaderFirst: Order = async (cluster) => [...(await followersFirst(cluster))].reverse();

async function clusterVersion(cluster: ClusterOfProcesses, node: ClusterNode): Promise<unknown> {
  const reply = await cluster.admin.send(node.url, 'GET', '/v1/cluster?consistency=local');
  return reply.type === 'response' ? reply.body['clusterVersion'] : undefined;
}

async function memberVersions(cluster: ClusterOfProcesses, node: ClusterNode): Promise<Record<string, string>> {
  const reply = await cluster.admin.send(node.url, 'GET', '/v1/cluster?consistency=local');
  const members = (reply.type === 'response' ? reply.body['members'] : []) as readonly {
    id: string;
    version: string;
  }[];
  return Object.fromEntries(members.map(({ id, version }) => [id, version]));
}

/** Writes projects and users too, so that every mix of builds writes rows and command results for each table. */
async function writeOthers({ admin }: ClusterOfProcesses, name: string): Promise<void> {
  const project = await admin.do('POST', '/v1/projects', { name });
  await admin.do('PATCH', `/v1/projects/${String(project['id'])}`, { description: `of ${name}` });
  const user = await admin.do('POST', '/v1/users', { email: `${name}@example.com`, password: 'correct horse battery' });
  await admin.do('PATCH', `/v1/users/${String(user['id'])}`, { name });
}

/** Compares the state hashes, and the stored idempotency results, which no hash covers. */
async function expectSame(cluster: ClusterOfProcesses, writers: readonly RetryingWriter[]): Promise<void> {
  await Promise.all(writers.map((writer) => writer.pause()));
  await cluster.waitForConvergence();
  const results = `SELECT count(*)::int AS count, md5(string_agg(outcome, ',' ORDER BY index)) AS digest FROM command_outcomes`;
  // The leader may write a system entry between two queries.
  await eventually('all nodes have the same stored results', async () => {
    const stored = await Promise.all(cluster.nodes.map((node) => node.query(results)));
    return new Set(stored.map((rows) => JSON.stringify(rows))).size === 1;
  });
  for (const writer of writers) writer.start();
}

/**
 * Upgrades the nodes one at a time while clients write. The old build runs at cluster version `from`, and the new one
 * at `to`.
 */
async function upgrade(
  cluster: ClusterOfProcesses,
  next: string,
  order: Order,
  from: number,
  to: number,
): Promise<void> {
  const project = await createProject(cluster.admin, 'upgrade', ['one', 'two', 'three', 'four']);
  const urls = (): readonly string[] => cluster.nodes.map(({ url }) => url);
  const writers = await startWriters(cluster.admin, project, urls, { paceMs: 20 });
  const nodes = await order(cluster);
  for (const node of nodes) {
    await Promise.all(writers.map((writer) => writer.next()));
    expect(await clusterVersion(cluster, node)).toBe(from);
    await node.stop();
    expect(node.exitCode).toBe(0);
    node.useBuild(next);
    await node.start();
    await cluster.leader();
    await writeOthers(cluster, `beside-${node.id}`);
    if (node !== nodes.at(-1)) expect((await memberVersions(cluster, node))[nodes.at(-1)?.id ?? '']).toBe(release);
    await expectSame(cluster, writers);
  }
  await eventually('the cluster version is raised', async () => {
    const versions = await Promise.all(cluster.nodes.map((node) => clusterVersion(cluster, node)));
    return versions.every((version) => version === to);
  });
  for (const _ of ['writes in flight', 'writes proposed afterwards'])
    await Promise.all(writers.map((writer) => writer.next()));
  await expectSame(cluster, writers);
  expect(await stopAndVerify(writers)).toEqual([]);
  await expectNewCommandUsed(cluster);
}

/** Checks that the new command version was used after the cluster version was raised, and not before. */
async function expectNewCommandUsed({ nodes: [node] }: ClusterOfProcesses): Promise<void> {
  if (!node) throw new Error('there is no node');
  const [raised] = await node.query(
    `SELECT max(index) AS index FROM audit_records WHERE command = 'cluster.raise-version@1' AND outcome = 'applied'`,
  );
  const updates = await node.query(
    `SELECT index, summary FROM audit_records WHERE command LIKE 'config.update@%' AND outcome = 'applied' ORDER BY index`,
  );
  const isNew = (update: Readonly<Record<string, unknown>>): boolean =>
    String(update['summary']).includes('for its team');
  const [before, since] = [updates.filter((update) => !isNew(update)), updates.filter(isNew)];
  console.log(
    `raised at ${String(raised?.['index'])}: ${before.length} updates with the old command version, ` +
      `${since.length} with the new one`,
  );
  expect(before.length).toBeGreaterThan(100);
  expect(since.length).toBeGreaterThan(10);
  expect(Number(since[0]?.['index'])).toBeGreaterThan(Number(raised?.['index']));
  const teams = await node.query(`SELECT DISTINCT team FROM configs ORDER BY team`);
  expect(teams).toEqual(['four', 'one', 'three', 'two'].map((key) => ({ team: `of ${key}` })));
}

describe('a rolling upgrade of three nodes to a build with new columns and a new command version', () => {
  const next = newestClusterVersion + 1;
  let builds: string;
  beforeAll(() => void (builds = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'))));
  afterAll(() => rmSync(builds, { recursive: true, force: true }));

  const atVersion = (cluster: ClusterOfProcesses, version: number): Promise<true> =>
    eventually(
      'the cluster runs at the newest version of its build',
      async () => (await clusterVersion(cluster, await cluster.leader())) === version,
    );

  it('enables both after the last node, fails no operation, and then rejects the old build', () =>
    withCluster({ size: 3 }, async (cluster) => {
      await atVersion(cluster, newestClusterVersion);
      await upgrade(cluster, writeNextRelease(builds), followersFirst, newestClusterVersion, next);
      await expectOldBuildRefused(cluster);
      await expectJoinRejected(cluster);
    }));

  it('works with a shared database, which the first upgraded node migrates', () =>
    withReplicas(async (cluster) => {
      await atVersion(cluster, newestClusterVersion);
      const build = writeNextRelease(builds);
      // A temporary fourth node migrates the database. The old nodes must still be able to restart on it.
      const fourth = await cluster.add('node-4');
      fourth.useBuild(build);
      await fourth.start();
      const [restarted] = cluster.nodes as [ClusterNode];
      await restarted.stop();
      await restarted.start();
      await cluster.retire(fourth);
      await upgrade(cluster, build, leaderFirst, newestClusterVersion, next);
      await expectOldBuildRefused(cluster);
    }));
});

/** Restarts a node with its old build, which must fail. */
async function expectOldBuildRefused(cluster: ClusterOfProcesses): Promise<void> {
  const [downgraded] = await cluster.followers();
  if (!downgraded) throw new Error('there is no follower');
  await downgraded.stop();
  downgraded.useBuild(undefined);
  await downgraded.spawn();
  await eventually(`${downgraded.id} exits`, () => !downgraded.isRunning);
  expect(downgraded.exitCode).toBe(1);
  await cluster.waitForLog(
    downgraded,
    `the cluster runs at cluster version ${newestClusterVersion + 1}, but this build (${release}) supports up to ${newestClusterVersion}`,
  );
}

/** Tries to join a node with the old build, which must be rejected. */
async function expectJoinRejected(cluster: ClusterOfProcesses): Promise<void> {
  const joining = await cluster.join('node-4');
  await joining.spawn();
  await eventually('the old build logs why it cannot join', () =>
    joining.log.includes(
      `understands cluster version ${newestClusterVersion}; the cluster runs at ${newestClusterVersion + 1}`,
    ),
  );
  expect(await joining.isReady()).toBe(false);
}
