import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { Random } from '../sim/random';
import { eventually } from '../support/common/eventually';
import { describeUnless, withoutProc, withoutTools } from '../support/runner/skip-reasons';
import { ServiceWithAgent } from './agents/service-with-agent';
import { takeBackup, restoreBackup } from './clients/backups';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { withCluster } from './processes/cluster-of-processes';
import { seed } from './seed';

const faultCounts = { 'kill the leader': 2, 'kill the agents': 4, 'replace the key': 1 };
type Fault = keyof typeof faultCounts;
const minChanges = 300;
const graceSeconds = 5;
/** Roughly the time from a change to the agent's reload. */
const maxKillDelayMs = 500;

const folder = mkdtempSync(join(tmpdir(), 'agent-cluster-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describeUnless(withoutProc ?? withoutTools('python3', 'sh'), 'agents for a Python service and a shell service', () => {
  it(`deliver ${minChanges} changes across killed nodes and agents, key rotations and a restore, without stale values, partial files or missed reloads`, () =>
    withCluster({ size: 3 }, (cluster) =>
      withCluster({ size: 1 }, async (spare) => {
        const [spareNode] = spare.nodes as [ClusterNode];
        // The agents are configured with this node's address from the start, but it only runs after the restore.
        await spareNode.stop();
        const project = await createProject(cluster.admin, 'agents', ['one', 'two']);
        const keyFile = join(folder, 'key');
        const writeKey = (apiKey: string): void => {
          writeFileSync(`${keyFile}.new`, apiKey);
          renameSync(`${keyFile}.new`, keyFile);
        };
        writeKey(project.apiKey);
        const random = new Random(seed);
        const writers = await startWriters(cluster.admin, project, () => cluster.nodes.map(({ url }) => url), {
          paceMs: 20,
        });
        const urls = [...cluster.nodes, spareNode].map(({ url }) => url);
        const services = (['py', 'sh'] as const).map(
          (language, n) => new ServiceWithAgent({ language, folder, urls, keyFile, key: project.keys[n] ?? '' }),
        );
        const waitForValues = async (numbers: readonly number[]): Promise<void> => {
          for (const [n, service] of services.entries())
            await eventually(
              `the service has loaded ${numbers[n]}`,
              (seen) => seen({ loaded: service.loadedValue, log: service.agentLog }).loaded === numbers[n],
            );
          expect(services.flatMap(({ failures }) => failures)).toEqual([]);
        };
        try {
          for (const service of services) service.startAgent();
          for (const service of services) {
            await eventually('the file is written', () => service.isWritten);
            service.startService();
          }
          const faults = (Object.keys(faultCounts) as Fault[]).flatMap((fault) =>
            Array.from({ length: faultCounts[fault] }, () => fault),
          );
          for (const fault of random.shuffle(faults)) {
            await Promise.all(writers.map((writer) => writer.next()));
            if (fault === 'replace the key') {
              const path = `/v1/projects/${project.projectId}/api-key/regenerate?accept=key-in-use`;
              writeKey(String((await cluster.admin.do('POST', path, { gracePeriodSeconds: graceSeconds }))['apiKey']));
            } else if (fault === 'kill the leader') {
              const leader = await cluster.leader();
              await leader.kill();
              await leader.start();
            } else {
              // Pause the writers, so that no later change hides a reload that the restarted agent has missed.
              await Promise.all(writers.map((writer) => writer.pause()));
              await wait(random.below(maxKillDelayMs));
              await Promise.all(services.map((service) => service.killAgent()));
              for (const service of services) service.startAgent();
              await waitForValues(writers.map(({ acknowledged }) => acknowledged));
              for (const writer of writers) writer.start();
            }
          }
          const changes = (): number => writers.reduce((sum, { acknowledged }) => sum + acknowledged, 0);
          await eventually('enough changes were written', () => changes() >= minChanges);
          expect(await stopAndVerify(writers)).toEqual([]);
          const writtenValues = writers.map(({ acknowledged }) => acknowledged);
          await waitForValues(writtenValues);
          console.log(
            `seed ${seed}: ${changes()} changes, of which the services saw ${services.map(({ seenCount }) => seenCount).join(' and ')}`,
          );

          const { bytes } = await takeBackup(cluster, await cluster.leader());
          for (const [n, key] of project.keys.entries()) {
            const version = (writtenValues[n] ?? 0) + 1;
            const body = { content: { n: version }, expectedVersion: version };
            await cluster.admin.do('PUT', `/v1/projects/${project.projectId}/configs/${key}`, body);
          }
          await waitForValues(writtenValues.map((n) => n + 1));
          await spareNode.start();
          await spare.admin.logIn();
          expect((await restoreBackup(spare, spareNode, bytes)).status).toBe(200);
          await spareNode.untilReady();
          for (const service of services) service.expectRestore();
          await Promise.all(cluster.nodes.map((node) => node.kill()));
          await waitForValues(writtenValues);
        } finally {
          await Promise.all(services.map((service) => service.stop()));
        }
      }),
    ));
});
