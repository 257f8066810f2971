import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { Chance } from '../sim/chance';
import { eventually } from '../support/eventually';
import { describeUnless, withoutProc, withoutTools } from '../support/lacking';
import { FollowedService } from './agents/followed-service';
import { backupOf, restoreOn } from './clients/backups';
import { startedWriters, verifiedWriters } from './clients/retrying-writer';
import { aPlace } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { withCluster } from './processes/cluster-of-processes';

const times = { 'kill the leader': 8, 'kill the agents': 12, 'replace the key': 2 };
type Fault = keyof typeof times;
const leastChanges = 1_000;
const graceSeconds = 5;
/** Roughly the time from a change to the agent's reload. */
const mostKillAfterMs = 500;
const seed = Number(process.env.CLUSTER_SEED ?? Date.now() % 1_000_000);

const folder = mkdtempSync(join(tmpdir(), 'agent-cluster-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describeUnless(withoutProc ?? withoutTools('python3', 'sh'), 'agents for a Python service and a shell service', () => {
  it(`deliver ${leastChanges} changes across killed nodes and agents, key rotations and a restore, without stale values, partial files or missed reloads`, () =>
    withCluster({ size: 3 }, (cluster) =>
      withCluster({ size: 1 }, async (spare) => {
        const [spareNode] = spare.nodes as [ClusterNode];
        // The agents are configured with this node's address from the start, but it only runs after the restore.
        await spareNode.stop();
        const place = await aPlace(cluster.admin, 'agents', ['one', 'two']);
        const keyFile = join(folder, 'key');
        const putKey = (apiKey: string): void => {
          writeFileSync(`${keyFile}.new`, apiKey);
          renameSync(`${keyFile}.new`, keyFile);
        };
        putKey(place.apiKey);
        const chance = new Chance(seed);
        const writers = await startedWriters(cluster.admin, place, () => cluster.nodes.map(({ url }) => url), {
          paceMs: 20,
        });
        const urls = [...cluster.nodes, spareNode].map(({ url }) => url);
        const services = (['py', 'sh'] as const).map(
          (language, n) => new FollowedService({ language, folder, urls, keyFile, key: place.keys[n] ?? '' }),
        );
        const haveLoaded = async (numbers: readonly number[]): Promise<void> => {
          for (const [n, service] of services.entries())
            await eventually(
              `the service has loaded ${numbers[n]}`,
              (seen) => seen({ loaded: service.loaded, log: service.agentLog }).loaded === numbers[n],
            );
          expect(services.flatMap(({ failures }) => failures)).toEqual([]);
        };
        try {
          for (const service of services) service.startAgent();
          for (const service of services) {
            await eventually('the file is written', () => service.isWritten);
            service.startService();
          }
          const faults = (Object.keys(times) as Fault[]).flatMap((fault) =>
            Array.from({ length: times[fault] }, () => fault),
          );
          for (const fault of chance.shuffled(faults)) {
            await Promise.all(writers.map((writer) => writer.next()));
            if (fault === 'replace the key') {
              const path = `/v1/projects/${place.projectId}/api-key/regenerate`;
              putKey(String((await cluster.admin.do('POST', path, { gracePeriodSeconds: graceSeconds }))['apiKey']));
            } else if (fault === 'kill the leader') {
              const leader = await cluster.leader();
              await leader.kill();
              await leader.start();
            } else {
              // Pause the writers, so that no later change hides a reload that the restarted agent has missed.
              await Promise.all(writers.map((writer) => writer.pause()));
              await wait(chance.below(mostKillAfterMs));
              await Promise.all(services.map((service) => service.killAgent()));
              for (const service of services) service.startAgent();
              await haveLoaded(writers.map(({ acknowledged }) => acknowledged));
              for (const writer of writers) writer.start();
            }
          }
          const changes = (): number => writers.reduce((sum, { acknowledged }) => sum + acknowledged, 0);
          await eventually('enough changes were written', () => changes() >= leastChanges);
          expect(await verifiedWriters(writers)).toEqual([]);
          const written = writers.map(({ acknowledged }) => acknowledged);
          await haveLoaded(written);
          console.log(
            `seed ${seed}: ${changes()} changes, of which the services saw ${services.map(({ seen }) => seen).join(' and ')}`,
          );

          const { bytes } = await backupOf(cluster, await cluster.leader());
          for (const [n, key] of place.keys.entries()) {
            const version = (written[n] ?? 0) + 1;
            const body = { content: { n: version }, expectedVersion: version };
            await cluster.admin.do('PUT', `/v1/projects/${place.projectId}/configs/${key}`, body);
          }
          await haveLoaded(written.map((n) => n + 1));
          await spareNode.start();
          await spare.admin.logIn();
          expect((await restoreOn(spare, spareNode, bytes)).status).toBe(200);
          await spareNode.untilReady();
          for (const service of services) service.awaitOtherHistory();
          await Promise.all(cluster.nodes.map((node) => node.kill()));
          await haveLoaded(written);
        } finally {
          await Promise.all(services.map((service) => service.stop()));
        }
      }),
    ));
});
