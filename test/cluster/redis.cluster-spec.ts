import { setTimeout as wait } from 'node:timers/promises';
import { Random } from '../sim/random';
import { eventually } from '../support/common/eventually';
import { describeUnless } from '../support/runner/skip-reasons';
import { type RedisServer, withoutRedis } from '../support/storage/redis-server';
import type { TestedProject } from './clients/config-client';
import { overflowLog } from './clients/overflow-log';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject, Workload } from './clients/workload';
import { configsOf, readMirroredConfigs, waitForMirror } from './mirror/mirror-contents';
import { MirrorObserver } from './mirror/mirror-observer';
import type { ClusterNode } from './processes/cluster-node';
import type { ClusterOfProcesses } from './processes/cluster-of-processes';
import { withRedis } from './processes/with-redis';
import { seed } from './seed';

const mirror = { REDIS_MIRROR: 'true' };
const kills = Number(process.env.CLUSTER_KILLS ?? 3);
const pauseMs = 3_000;

const shuffledUrls = (cluster: ClusterOfProcesses, random: Random) => (): readonly string[] =>
  random.shuffle(cluster.nodes.map(({ url }) => url));

/** Waits until the mirror is up to date, and expects it to match the API for these projects. */
async function expectMirrorMatches(
  cluster: ClusterOfProcesses,
  redis: RedisServer,
  ...ids: readonly string[]
): Promise<void> {
  await waitForMirror(cluster);
  for (const id of ids) expect(await readMirroredConfigs(redis.client, id)).toEqual(await configsOf(cluster, id));
}

async function startObservers(
  redis: RedisServer,
  ...projects: readonly TestedProject[]
): Promise<readonly MirrorObserver[]> {
  const observers = projects.map(({ projectId, keys }) => new MirrorObserver(redis, projectId, keys));
  for (const observer of observers) await observer.start();
  return observers;
}

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);

describeUnless(withoutRedis, 'the Redis mirror of three nodes', () => {
  it(`never goes back in time while ${kills} leaders are killed or paused, and ends up matching the nodes`, () =>
    withRedis({ variables: mirror }, async (cluster, redis) => {
      const random = new Random(seed);
      const writersProject = await createProject(cluster.admin, 'own', ['own-1', 'own-2', 'own-3', 'own-4']);
      const workloadProject = await createProject(cluster.admin, 'shared', ['shared-1', 'shared-2']);
      const observers = await startObservers(redis, writersProject, workloadProject);
      const urls = shuffledUrls(cluster, random);
      const writers = await startWriters(cluster.admin, writersProject, urls, { paceMs: 2 });
      const targets = (): readonly ClusterNode[] => cluster.running;
      // These clients create, delete and roll back configs.
      const workload = new Workload(workloadProject, targets, cluster.admin, random, 3);
      workload.start();
      const leaders = new Set<string>();
      for (let kill = 0; kill < kills; kill += 1) {
        await wait(random.between(200, 1_500));
        const leader = await cluster.leader();
        leaders.add(`${leader.id} ${(await cluster.status(leader))?.term}`);
        // A paused leader resumes with the changes that it was about to write, even though there is a new leader.
        if (kill % 3 === 2) leader.pause();
        else await leader.kill();
        await Promise.all(writers.map((writer) => writer.next()));
        if (leader.isPaused) await wait(pauseMs);
        await cluster.heal();
        await cluster.caughtUp([leader]);
      }
      expect(await stopAndVerify(writers)).toEqual([]);
      expect((await workload.stop()).failures).toEqual([]);
      await cluster.waitForConvergence();
      await expectMirrorMatches(cluster, redis, writersProject.projectId, workloadProject.projectId);
      expect(await Promise.all(observers.map((observer) => observer.stop()))).toEqual([[], []]);
      const values = sum(observers.map((observer) => observer.values));
      const notices = sum(observers.map((observer) => observer.notices));
      const acknowledged = sum(writers.map((writer) => writer.acknowledged));
      console.log(
        `seed ${seed}: ${leaders.size} leaders, ${acknowledged} writes to unshared keys; ${values} values read ` +
          `from Redis and ${notices} notifications received, none out of order`,
      );
      expect(leaders.size).toBeGreaterThan(kills / 2);
      expect(notices).toBeGreaterThan(10 * kills);
      expect(values).toBeGreaterThan(notices);
    }));

  it('is correct, including deletions, when the next leader got its state from a snapshot', () =>
    withRedis({ isPersistent: true, variables: mirror }, async (cluster, redis) => {
      const { admin } = cluster;
      const { projectId, schemaId } = await createProject(admin, 'kept', []);
      const deletedProject = await createProject(admin, 'gone', []);
      const configs = `/v1/projects/${projectId}/configs`;
      const create = (key: string, project = projectId): Promise<unknown> =>
        admin.do('POST', `/v1/projects/${project}/configs`, { key, schemaId, content: { at: 'first' } });
      for (const key of ['same', 'large', 'changed', 'deleted', 'recreated']) await create(key);
      await create('gone', deletedProject.projectId);
      await expectMirrorMatches(cluster, redis, projectId, deletedProject.projectId);

      const [lagging] = (await cluster.followers()) as [ClusterNode];
      await lagging.kill();
      // The next leader does not know which changes the previous one was about to write.
      await redis.kill();
      const version = await overflowLog(admin, { projectId }, 'large', 1);
      await admin.do('PUT', `${configs}/changed`, { content: { at: 'second' }, expectedVersion: 1 });
      for (const key of ['deleted', 'recreated'])
        await admin.do('DELETE', `${configs}/${key}?accept=deletes-followed-config`);
      for (const key of ['recreated', 'new']) await create(key);
      await admin.do('DELETE', `/v1/projects/${deletedProject.projectId}?accept=deletes-followed-config`);

      await lagging.start();
      await cluster.waitForConvergence();
      await cluster.waitForLog(lagging, 'state replaced by a snapshot from the leader');
      await admin.do('POST', '/v1/cluster/leader/transfer', { to: lagging.id });
      await eventually(`${lagging.id} is the leader`, async () => (await cluster.leaderNow()) === lagging);
      await redis.start();
      await expectMirrorMatches(cluster, redis, projectId);
      expect(Object.keys(await readMirroredConfigs(redis.client, projectId)).sort()).toEqual(
        ['changed', 'large', 'new', 'recreated', 'same'].sort(),
      );
      expect(await readMirroredConfigs(redis.client, deletedProject.projectId)).toEqual({});
      // It continued from the mirror's position without a rebuild, and wrote only the keys that changed since.
      const reply = await admin.send(lagging.url, 'GET', '/v1/cluster/mirror');
      expect(reply).toMatchObject({ body: { isWriting: true, rebuilds: 0, writtenChanges: 6 } });

      await admin.do('PUT', `${configs}/large`, { content: { at: 'last' }, expectedVersion: version });
      await expectMirrorMatches(cluster, redis, projectId);
    }));
});
