import { setTimeout as wait } from 'node:timers/promises';
import { Chance } from '../sim/chance';
import { eventually } from '../support/eventually';
import type { Administrator } from './clients/administrator';
import { backupOf, restoreOn } from './clients/backups';
import type { ConfigPlace } from './clients/config-client';
import { LibraryService } from './clients/library-service';
import { startedWriters, verifiedWriters } from './clients/retrying-writer';
import { aPlace } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import type { ClusterOfProcesses } from './processes/cluster-of-processes';
import { withCluster } from './processes/cluster-of-processes';

/** How often each fault is injected per run. Only the order is random. */
const times = { kill: 20, cut: 3, restart: 3, 'replace the key': 1, 'revoke the key': 1 };
type Fault = keyof typeof times;

const seed = Number(process.env.CLUSTER_SEED ?? Date.now() % 1_000_000);
const services = 20;
/** Longer than an election takes. */
const cutMs = 3_000;
const graceSeconds = 5;

const shuffledFaults = (): readonly Fault[] =>
  new Chance(seed).shuffled(
    (Object.keys(times) as Fault[]).flatMap((fault) => Array.from({ length: times[fault] }, () => fault)),
  );

async function strikeLeader(cluster: ClusterOfProcesses, fault: 'kill' | 'cut' | 'restart'): Promise<void> {
  const leader = await cluster.leader();
  if (fault === 'cut') {
    cluster.links.partition([leader.id]);
    await wait(cutMs);
    return cluster.links.healAll();
  }
  await (fault === 'kill' ? leader.kill() : leader.stop());
  await leader.start();
}

async function newKey(admin: Administrator, { projectId }: ConfigPlace, gracePeriodSeconds: number): Promise<string> {
  const answer = await admin.do('POST', `/v1/projects/${projectId}/api-key/regenerate`, { gracePeriodSeconds });
  return String(answer['apiKey']);
}

/** Updates each config to contain its current version number, as the writers do. */
async function write(admin: Administrator, { projectId, keys }: ConfigPlace, versions: readonly number[]) {
  for (const [n, key] of keys.entries()) {
    const body = { content: { n: versions[n] }, expectedVersion: versions[n] };
    await admin.do('PUT', `/v1/projects/${projectId}/configs/${key}`, body);
  }
}

/** Waits until all services have these values, and asserts that none has recorded a failure. */
async function haveArrived(
  all: readonly LibraryService[],
  { keys }: ConfigPlace,
  numbers: readonly number[],
): Promise<void> {
  for (const service of all)
    await eventually(`a service has ${numbers.join()}`, (seen) => {
      const { versions } = seen({ versions: service.versions, failures: service.failures });
      return versions.size > 0 && keys.every((key, n) => service.number(key) === numbers[n]);
    });
  expect(all.flatMap(({ failures }) => failures)).toEqual([]);
}

const sum = <Key extends string>(all: readonly Readonly<Record<Key, number>>[], key: Key): number =>
  all.reduce((total, one) => total + one[key], 0);

it(`${services} SDK clients receive every change once and in order across ${times.kill} killed leaders, partitions, restarts, API key rotation and revocation, and a restore`, () =>
  withCluster({ size: 3 }, (cluster) =>
    withCluster({ size: 1 }, async (spare) => {
      const [spareNode] = spare.nodes as [ClusterNode];
      // The services are configured with this node's address from the start, but it only runs after the restore.
      await spareNode.stop();
      const place = await aPlace(cluster.admin, 'services', ['one', 'two']);
      const urls = cluster.nodes.map(({ url }) => url);
      const writers = await startedWriters(cluster.admin, place, () => urls, { paceMs: 20 });
      let { apiKey } = place;
      const running = await Promise.all(
        Array.from({ length: services }, (_, n) =>
          LibraryService.start(`service-${n}`, [...urls, spareNode.url], () => apiKey, place.keys),
        ),
      );
      for (const fault of shuffledFaults()) {
        await Promise.all(writers.map((writer) => writer.next()));
        if (fault === 'replace the key') apiKey = await newKey(cluster.admin, place, graceSeconds);
        else if (fault === 'revoke the key') apiKey = await newKey(cluster.admin, place, 0);
        else await strikeLeader(cluster, fault);
      }
      await Promise.all(writers.map((writer) => writer.next()));
      expect(await verifiedWriters(writers)).toEqual([]);
      const written = writers.map(({ acknowledged }) => acknowledged);
      await haveArrived(running, place, written);
      const [told, leftOut, reconnects] = [
        sum(running, 'changes'),
        sum(running, 'leftOut'),
        sum(running, 'reconnects'),
      ];
      console.log(
        `seed ${seed}: ${JSON.stringify(times)}, ${sum(writers, 'acknowledged')} changes; ${services} services ` +
          `received ${told} and skipped ${leftOut} after ${reconnects} reconnects`,
      );
      expect(reconnects).toBeGreaterThan(times.kill);
      expect(Math.max(...running.map(({ mostStreams }) => mostStreams))).toBe(1);
      expect(told).toBeGreaterThan(leftOut);

      const { bytes } = await backupOf(cluster, await cluster.leader());
      const versions = written.map((n) => n + 1);
      await write(cluster.admin, place, versions);
      await haveArrived(running, place, versions);
      await spareNode.start();
      await spare.admin.logIn();
      expect((await restoreOn(spare, spareNode, bytes)).status).toBe(200);
      await spareNode.untilReady();
      await spare.admin.logIn();
      for (const service of running) service.awaitOtherHistory();
      await Promise.all(cluster.nodes.map((node) => node.kill()));
      await haveArrived(running, place, written);
      await write(spare.admin, place, versions);
      await haveArrived(running, place, versions);
      expect(await running[0]?.confirmed('one')).toBe(versions[0]);
      await Promise.all(running.map((service) => service.stop()));
    }),
  ));
