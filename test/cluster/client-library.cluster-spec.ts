import { setTimeout as wait } from 'node:timers/promises';
import { Random } from '../sim/random';
import { eventually } from '../support/common/eventually';
import type { Administrator } from './clients/administrator';
import { takeBackup, restoreBackup } from './clients/backups';
import type { TestedProject } from './clients/config-client';
import { SdkService } from './clients/sdk-service';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import { seed } from './seed';

/** How often each fault is injected per run. Only the order is random. */
const faultCounts = { kill: 4, cut: 1, restart: 1, 'replace the key': 1, 'revoke the key': 1 };
type Fault = keyof typeof faultCounts;

const serviceCount = 20;
/** Longer than an election takes. */
const partitionMs = 3_000;
const graceSeconds = 5;

const shuffledFaults = (): readonly Fault[] =>
  new Random(seed).shuffle(
    (Object.keys(faultCounts) as Fault[]).flatMap((fault) => Array.from({ length: faultCounts[fault] }, () => fault)),
  );

async function injectLeaderFault(cluster: ClusterOfProcesses, fault: 'kill' | 'cut' | 'restart'): Promise<void> {
  const leader = await cluster.leader();
  if (fault === 'cut') {
    cluster.links.partition([leader.id]);
    await wait(partitionMs);
    return cluster.links.healAll();
  }
  await (fault === 'kill' ? leader.kill() : leader.stop());
  await leader.start();
}

async function rotateKey(
  admin: Administrator,
  { projectId }: TestedProject,
  gracePeriodSeconds: number,
): Promise<string> {
  const response = await admin.do('POST', `/v1/projects/${projectId}/api-key/regenerate?accept=key-in-use`, {
    gracePeriodSeconds,
  });
  return String(response['apiKey']);
}

/** Updates each config to contain its current version number, as the writers do. */
async function write(admin: Administrator, { projectId, keys }: TestedProject, versions: readonly number[]) {
  for (const [n, key] of keys.entries()) {
    const body = { content: { n: versions[n] }, expectedVersion: versions[n] };
    await admin.do('PUT', `/v1/projects/${projectId}/configs/${key}`, body);
  }
}

/** Waits until all services have these values, and asserts that none has recorded a failure. */
async function waitForValues(
  all: readonly SdkService[],
  { keys }: TestedProject,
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
  all.reduce((total, item) => total + item[key], 0);

it(`${serviceCount} SDK clients receive every change once and in order across ${faultCounts.kill} killed leaders, partitions, restarts, API key rotation and revocation, and a restore`, () =>
  withCluster({ size: 3 }, (cluster) =>
    withCluster({ size: 1 }, async (spare) => {
      const [spareNode] = spare.nodes as [ClusterNode];
      // The services are configured with this node's address from the start, but it only runs after the restore.
      await spareNode.stop();
      const project = await createProject(cluster.admin, 'services', ['one', 'two']);
      const urls = cluster.nodes.map(({ url }) => url);
      const writers = await startWriters(cluster.admin, project, () => urls, { paceMs: 20 });
      let { apiKey } = project;
      const sdkServices = await Promise.all(
        Array.from({ length: serviceCount }, (_, n) =>
          SdkService.start(`service-${n}`, [...urls, spareNode.url], () => apiKey, project.keys),
        ),
      );
      for (const fault of shuffledFaults()) {
        await Promise.all(writers.map((writer) => writer.next()));
        if (fault === 'replace the key') apiKey = await rotateKey(cluster.admin, project, graceSeconds);
        else if (fault === 'revoke the key') apiKey = await rotateKey(cluster.admin, project, 0);
        else await injectLeaderFault(cluster, fault);
      }
      await Promise.all(writers.map((writer) => writer.next()));
      expect(await stopAndVerify(writers)).toEqual([]);
      const written = writers.map(({ acknowledged }) => acknowledged);
      await waitForValues(sdkServices, project, written);
      const [received, skipped, reconnects] = [
        sum(sdkServices, 'changes'),
        sum(sdkServices, 'skipped'),
        sum(sdkServices, 'reconnects'),
      ];
      console.log(
        `seed ${seed}: ${JSON.stringify(faultCounts)}, ${sum(writers, 'acknowledged')} changes; ${serviceCount} services ` +
          `received ${received} and skipped ${skipped} after ${reconnects} reconnects`,
      );
      expect(reconnects).toBeGreaterThan(faultCounts.kill);
      expect(Math.max(...sdkServices.map(({ maxConcurrentStreams }) => maxConcurrentStreams))).toBe(1);
      expect(received).toBeGreaterThan(skipped);

      const { bytes } = await takeBackup(cluster, await cluster.leader());
      const versions = written.map((n) => n + 1);
      await write(cluster.admin, project, versions);
      await waitForValues(sdkServices, project, versions);
      await spareNode.start();
      await spare.admin.logIn();
      expect((await restoreBackup(spare, spareNode, bytes)).status).toBe(200);
      await spareNode.untilReady();
      await spare.admin.logIn();
      for (const service of sdkServices) service.expectRestore();
      await Promise.all(cluster.nodes.map((node) => node.kill()));
      await waitForValues(sdkServices, project, written);
      await write(spare.admin, project, versions);
      await waitForValues(sdkServices, project, versions);
      expect(await sdkServices[0]?.confirmed('one')).toBe(versions[0]);
      await Promise.all(sdkServices.map((service) => service.stop()));
    }),
  ));
