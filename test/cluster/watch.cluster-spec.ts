import { setTimeout as wait } from 'node:timers/promises';
import { Random } from '../sim/random';
import { EventStream } from '../support/delivery/event-stream';
import { eventually } from '../support/common/eventually';
import { Administrator } from './clients/administrator';
import { ChurningConfig } from './clients/churning-config';
import { ResumingWatcher } from './clients/resuming-watcher';
import { overflowLog } from './clients/overflow-log';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import { seed } from './seed';

const faults = Number(process.env.CLUSTER_KILLS ?? 5);
const clients = 100;
const cutMs = 3_000;
/** `CLUSTER_READ_WORKERS` sets the number of read workers in front of each node. */
const variables = { READ_WORKERS: process.env.CLUSTER_READ_WORKERS ?? '0' };

/** Kills and restarts the leader, or partitions it for longer than an election takes. */
async function disruptLeader(cluster: ClusterOfProcesses, isPartition: boolean): Promise<void> {
  const leader = await cluster.leader();
  if (isPartition) {
    cluster.links.partition([leader.id]);
    await wait(cutMs);
    return cluster.links.healAll();
  }
  await leader.kill();
  await cluster.leader();
  await leader.start();
}

const sum = <Key extends string>(all: readonly Readonly<Record<Key, number>>[], key: Key): number =>
  all.reduce((total, item) => total + item[key], 0);

it(`${clients} clients watching three nodes get every change exactly once while ${faults} leaders are killed or partitioned`, () =>
  withCluster({ size: 3, variables }, async (cluster) => {
    const random = new Random(seed);
    const project = await createProject(cluster.admin, 'watched', ['one', 'two', 'three', 'four']);
    const urls = (): readonly string[] => cluster.nodes.map(({ url }) => url);
    const transient = new ChurningConfig(cluster.admin, project, 'guest');
    // Every fourth watcher selects only some of the configs.
    const selectedKeys = ['one', 'three', transient.key];
    const watchers = Array.from(
      { length: clients },
      (_, n) => new ResumingWatcher(project, urls, n, n % 4 === 0 ? selectedKeys : []),
    );
    for (const watcher of watchers) watcher.start();
    const writers = await startWriters(cluster.admin, project, urls, { paceMs: 10 });
    transient.start();
    for (let fault = 0; fault < faults; fault += 1) {
      await Promise.all(writers.map((writer) => writer.next()));
      await disruptLeader(cluster, fault % 3 === 1);
      await wait(random.below(500));
    }
    await Promise.all(writers.map((writer) => writer.next()));
    expect(await stopAndVerify(writers)).toEqual([]);
    await transient.stop();
    expect(transient.failures).toEqual([]);
    const last = new Map(project.keys.map((key, n) => [key, (writers[n]?.acknowledged ?? 0) + 1]));
    last.set(transient.key, transient.version);
    for (const watcher of watchers)
      await eventually('the client is up to date', (seen) => {
        watcher.readEvents();
        const { received } = seen({ received: watcher.versions, last });
        return watcher.filterWatched([...last.keys()]).every((key) => received.get(key) === last.get(key));
      });
    await Promise.all(watchers.map((watcher) => watcher.stop()));
    expect(watchers.flatMap(({ failures }) => failures)).toEqual([]);
    const [changes, reconnects, resyncs] = [
      sum(watchers, 'changes'),
      sum(watchers, 'reconnects'),
      sum(watchers, 'resyncs'),
    ];
    const versions = (keys: readonly string[]): number => keys.reduce((total, key) => total + (last.get(key) ?? 0), 0);
    const due = watchers.reduce((total, watcher) => total + versions(watcher.filterWatched([...last.keys()])), 0);
    console.log(
      `seed ${seed}: ${faults} faults, ${sum(writers, 'acknowledged')} writes, ${transient.version} creations and ` +
        `deletions; ${clients} clients received ${changes} of ${due} changes, with ${reconnects} reconnects and ` +
        `${resyncs} resyncs`,
    );
    expect(reconnects).toBeGreaterThan(faults);
    // A resync replaces individual changes. If every reconnect started with one, this test would prove nothing.
    expect(changes).toBeGreaterThan(0.9 * due);
  }));

it('a stream on a node that installs a snapshot is resynced and continues, without affecting other nodes', () =>
  withCluster({ size: 3, variables: { ...variables, LOG_LEVEL: 'info' } }, async (cluster) => {
    const project = await createProject(cluster.admin, 'watched', ['app']);
    const app = `/v1/projects/${project.projectId}/configs/app`;
    const body = { key: 'app', schemaId: project.schemaId, content: { n: 1 } };
    await cluster.admin.do('POST', `/v1/projects/${project.projectId}/configs`, body);
    const [lagging, other] = (await cluster.followers()) as [ClusterNode, ClusterNode];
    // Avoid the partitioned node, which would delay every write.
    const admin = new Administrator(() => cluster.nodes.filter((node) => node !== lagging).map(({ url }) => url));
    await admin.logIn();
    const update = (version: number) => admin.do('PUT', app, { content: { n: version + 1 }, expectedVersion: version });
    const [laggingWatcher, otherWatcher] = [lagging, other].map(
      ({ url }) => new ResumingWatcher(project, () => [url], 0),
    ) as [ResumingWatcher, ResumingWatcher];
    const waitForVersion = (watcher: ResumingWatcher, version: number) =>
      eventually(`version ${version} has arrived`, () => {
        watcher.readEvents();
        return watcher.versions.get('app') === version;
      });
    for (const watcher of [laggingWatcher, otherWatcher]) watcher.start();
    for (const watcher of [laggingWatcher, otherWatcher]) await waitForVersion(watcher, 1);
    cluster.links.partition([lagging.id]);
    await update(1);
    const large = await createProject(admin, 'large', ['large']);
    const largeBody = { key: 'large', schemaId: large.schemaId, content: {} };
    await admin.do('POST', `/v1/projects/${large.projectId}/configs`, largeBody);
    await overflowLog(admin, large, 'large', 1);
    await update(2);
    cluster.links.healAll();
    await cluster.waitForLog(lagging, 'state replaced by a snapshot from the leader');
    await waitForVersion(laggingWatcher, 3);
    await update(3);
    for (const watcher of [laggingWatcher, otherWatcher]) await waitForVersion(watcher, 4);
    await Promise.all([laggingWatcher, otherWatcher].map((watcher) => watcher.stop()));
    expect([...laggingWatcher.failures, ...otherWatcher.failures]).toEqual([]);
    // Each watcher started with a resync.
    expect([laggingWatcher.resyncs, otherWatcher.resyncs]).toEqual([2, 1]);
    expect(otherWatcher.changes).toBe(3);
    // The snapshot may have been taken just before the third change.
    expect([1, 2]).toContain(laggingWatcher.changes);
    expect([laggingWatcher.reconnects, otherWatcher.reconnects]).toEqual([0, 0]);
  }));

it("a lagging node resumes a client from another node's position, and resyncs a client from another cluster", () =>
  withCluster({ size: 3 }, async (cluster) => {
    const project = await createProject(cluster.admin, 'behind', ['app']);
    const configs = `/v1/projects/${project.projectId}/configs`;
    await cluster.admin.do('POST', configs, { key: 'app', schemaId: project.schemaId, content: { n: 1 } });
    const [lagging] = (await cluster.followers()) as [ClusterNode];
    const admin = new Administrator(() => cluster.nodes.filter((node) => node !== lagging).map(({ url }) => url));
    await admin.logIn();
    const update = (version: number) =>
      admin.do('PUT', `${configs}/app`, { content: { n: version + 1 }, expectedVersion: version });
    cluster.links.partition([lagging.id]);
    const newest = Number((await update(1))['modIndex']);
    const watch = (lastEventId: number) =>
      EventStream.open(`${lagging.url}/v1/watch/${project.apiKey}?consistency=local`, {
        lastEventId: `${lastEventId}`,
      });
    const [own, foreign] = [await watch(newest), await watch(newest + 1_000_000)];
    expect([own.events, foreign.events]).toEqual([[], []]);
    cluster.links.healAll();
    await foreign.until('it has been resynced', () => foreign.events.some(({ event }) => event === 'resync'));
    await update(2);
    expect(await own.first(1)).toMatchObject([{ event: 'change', data: { key: 'app', version: 3 } }]);
    for (const stream of [own, foreign]) stream.close();
  }));
