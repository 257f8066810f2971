import { setTimeout as wait } from 'node:timers/promises';
import { Random } from '../sim/random';
import { eventually } from '../support/eventually';
import { describeUnless } from '../support/skip-reasons';
import type { RedisServer } from '../support/redis-server';
import { withoutRedis } from '../support/redis-server';
import type { TestedProject } from './clients/config-client';
import { overflowLog } from './clients/overflow-log';
import { RetryingReader } from './clients/retrying-reader';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject, Workload } from './clients/workload';
import { configsOf, readMirroredConfigs, waitForMirror } from './mirror/mirror-contents';
import { MirrorObserver } from './mirror/mirror-observer';
import type { ClusterNode } from './processes/cluster-node';
import type { ClusterOfProcesses } from './processes/cluster-of-processes';
import { withRedis } from './processes/with-redis';

const mirror = { REDIS_MIRROR: 'true' };
const seed = Number(process.env.CLUSTER_SEED ?? Date.now() % 1_000_000);
/** Set `CLUSTER_KILLS` to shorten the run. */
const kills = Math.min(10, Number(process.env.CLUSTER_KILLS ?? 10));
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
      for (const key of ['deleted', 'recreated']) await admin.do('DELETE', `${configs}/${key}`);
      for (const key of ['recreated', 'new']) await create(key);
      await admin.do('DELETE', `/v1/projects/${deletedProject.projectId}`);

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

  it('recovers from a lost or hung Redis without affecting requests, and can be rebuilt by a follower', () => {
    const limits = { RATE_LIMIT_ADMIN: '1000000', RATE_LIMIT_READ: '1000000' };
    // The long election timeout prevents spurious elections on a busy machine.
    return withRedis({ variables: { ...mirror, ...limits, ELECTION_MS: '4000' } }, async (cluster, redis) => {
      const project = await createProject(cluster.admin, 'undisturbed', ['one', 'two', 'three', 'four']);
      const urls = shuffledUrls(cluster, new Random(seed));
      const [observer] = await startObservers(redis, project);
      const writers = await startWriters(cluster.admin, project, urls, { paceMs: 10, requestMs: 5_000 });
      const readers = writers.map((writer) => new RetryingReader('linearizable', project, writer, urls));
      for (const reader of readers) reader.start();
      const waitForProgress = async (): Promise<void> => {
        await Promise.all([...writers, ...readers].map((client) => client.next()));
      };
      for (let round = 0; round < 3; round += 1) {
        await redis.client.set('kept', 'no');
        await redis.kill();
        await wait(1_500);
        await waitForProgress();
        await redis.start();
        expect(await redis.client.exists('kept')).toBe(0);
        await waitForMirror(cluster);
        redis.pause();
        await wait(pauseMs);
        await waitForProgress();
        redis.resume();
        await waitForMirror(cluster);
      }
      expect(await observer?.stop()).toEqual([]);

      // Corrupt the mirror while writes continue, and ask a follower to rebuild it.
      await redis.client.hset(`cfg:${project.projectId}:stray`, 'content', '1');
      await redis.client.hset(`cfg-fences:${project.projectId}`, 'stray', '999999999', 'one', '999999999');
      const [follower] = (await cluster.followers()) as [ClusterNode];
      await cluster.admin.send(follower.url, 'POST', '/v1/cluster/mirror/rebuild');
      await eventually(async () => {
        const reply = await cluster.admin.send(follower.url, 'GET', '/v1/cluster/mirror');
        return reply.type === 'response' && reply.body['rebuilds'] === 1;
      });
      await waitForProgress();
      await Promise.all(readers.map((reader) => reader.stop()));
      expect(await stopAndVerify(writers)).toEqual([]);
      await expectMirrorMatches(cluster, redis, project.projectId);

      const clients = [...writers, ...readers];
      expect(clients.flatMap(({ failures }) => failures)).toEqual([]);
      const done = sum([...writers.map((client) => client.acknowledged), ...readers.map((client) => client.answered)]);
      const slowestMs = Math.max(...clients.map((client) => client.slowestMs));
      console.log(
        `${done} requests while Redis was killed and paused 3 times: no retries, slowest ${Math.round(slowestMs)} ` +
          `ms; ${observer?.values} values read from Redis`,
      );
      expect(sum(clients.map(({ attempts }) => attempts))).toBe(done);
      expect(done).toBeGreaterThan(500);
    });
  });
});
