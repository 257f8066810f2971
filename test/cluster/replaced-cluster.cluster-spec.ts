import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect, type LiveConfigs } from '../../libs/client/src';
import { aCertificateAuthority } from '../../libs/raft-node/test/test-certificates';
import { CommandLine, type CommandOutput, like } from '../support/cli/command-line';
import { eventually } from '../support/common/eventually';
import { type CommandExit, OperatorCommand } from '../support/node/operator-command';
import { itUnless, withoutTools } from '../support/runner/skip-reasons';
import { MonitoringStack } from '../alert-rules/monitoring-stack';
import { restoreBackup, takeBackup } from './clients/backups';
import { replyText, send } from './clients/request';
import { createProject } from './clients/workload';
import { findShellBlock, substitute } from './install-guide/shell-blocks';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import { refusedConnections } from './processes/refused-connections';
import { countWorkerReads } from './processes/worker-reads';
import { hangTimeoutMs } from './timeout';

type ThreeNodes = readonly [ClusterNode, ClusterNode, ClusterNode];
type ShopConfigs = Record<'db', { readonly login: string }>;

const { cert, key, ca } = aCertificateAuthority('the cluster').issue('127.0.0.1');
const variables = { RAFT_TLS_CERT: cert, RAFT_TLS_KEY: key, RAFT_TLS_CA: ca };
const stopReason = /Cluster \S+ was replaced by cluster \S+: this node has stopped serving/;
const twoClustersAlert = 'ALERTS{alertname="ConfigGuardianTwoClusters",alertstate="firing",severity="critical"}';

async function run(node: ClusterNode, entry: 'recover' | 'restore', ...args: readonly string[]): Promise<CommandExit> {
  return new OperatorCommand(entry, args, await node.environment()).ended;
}

async function recover(node: ClusterNode): Promise<void> {
  await node.kill();
  expect(await run(node, 'recover', '--yes')).toMatchObject({ code: 0 });
  await node.start();
}

async function get(node: ClusterNode, path: string, apiKey = ''): Promise<string> {
  const headers = { 'x-api-key': apiKey, authorization: `Basic ${btoa(`service:${apiKey}`)}` };
  return replyText(await send(node.url, { method: 'GET', path, headers, timeoutMs: hangTimeoutMs }));
}

async function clusterIdOf(node: ClusterNode): Promise<string> {
  const { clusterId } = (await (await fetch(`${node.url}/ready`)).json()) as { readonly clusterId: string };
  return clusterId;
}

async function untilStopped(node: ClusterNode): Promise<void> {
  await eventually(`${node.id} has stopped`, async (seen) => stopReason.test(seen(await get(node, '/ready'))));
}

/** Waits for several rejections, so that the node has had time to act on the first one. */
async function untilRejects(node: ClusterNode, reason: string): Promise<void> {
  const count = async (): Promise<number> => (await refusedConnections(node))[reason] ?? 0;
  const before = await count();
  await eventually(`${node.id} rejects peers (${reason})`, async () => (await count()) >= before + 6);
}

async function joinThrough(cluster: ClusterOfProcesses, member: ClusterNode, port?: number): Promise<ClusterNode> {
  const node = await cluster.add('node-4', { CLUSTER_JOIN: member.raftAddress });
  if (port !== undefined) node.moveTo(port);
  await node.start();
  return node;
}

async function checkStatus(nodes: readonly ClusterNode[]): Promise<CommandOutput> {
  const shell = new CommandLine();
  return shell.cg('cluster', 'status', ...nodes.map(({ url }) => url)).finally(() => shell.remove());
}

/** Stores the config `db`, and returns the project's API key and the path for updating it. */
async function storeOldPassword(cluster: ClusterOfProcesses): Promise<{ apiKey: string; path: string }> {
  const { projectId, schemaId, apiKey } = await createProject(cluster.admin, 'shop', []);
  const configs = `/v1/projects/${projectId}/configs`;
  await cluster.admin.do('POST', configs, { key: 'db', schemaId, content: { login: 'old' } });
  await cluster.waitForConvergence();
  return { apiKey, path: `${configs}/db` };
}

/** The SDK picks one of the nodes at random. */
function connectToOldCluster(urls: readonly string[], apiKey: string): Promise<LiveConfigs<ShopConfigs>> {
  return eventually('a service has the old value', async () => {
    const service = await connect<ShopConfigs>({ urls, apiKey, app: 'shop', warn: () => undefined });
    if (service.get('db').login === 'old') return service;
    await service.close();
    return undefined;
  });
}

async function expectServesNothing(cluster: ClusterOfProcesses, node: ClusterNode, apiKey: string): Promise<void> {
  const rejected = like(new RegExp(`^503 .*${stopReason.source}`));
  for (const path of ['/v1/read/db', '/v1/read/db?consistency=local', '/v1/read', '/v1/watch', '/spring/db/default'])
    expect([path, await get(node, path, apiKey)]).toEqual([path, rejected]);
  const write = await cluster.admin.send(node.url, 'POST', '/v1/projects', { body: { name: 'lost' } });
  expect(replyText(write)).toEqual(rejected);
  await eventually(`${node.id} has left its cluster`, async () => {
    const metrics = await (await fetch(`${node.url}/metrics`)).text();
    return /^config_guardian_raft_knows_leader 0$/m.test(metrics);
  });
}

describe('old nodes that return', () => {
  const variablesOf = (id: string) => ({ READ_WORKERS: id === 'node-3' ? '1' : '0' });

  itUnless(
    withoutTools('prometheus', 'prometheus-alertmanager'),
    'stop when they reach the recovered cluster, until the stop is lifted',
    () =>
      withCluster({ size: 3, variables, variablesOf }, async (cluster) => {
        const [survivor, second, third] = cluster.nodes as ThreeNodes;
        const lost = [second, third];
        const { apiKey, path } = await storeOldPassword(cluster);
        await using prometheus = await MonitoringStack.start({
          directory: join(cluster.directory, 'monitoring'),
          clusters: { 'config-guardian': cluster.nodes.map(({ url }) => url) },
        });
        await prometheus.waitFor(`count(config_guardian_cluster_info) == 3 unless on () ${twoClustersAlert}`);
        expect(await checkStatus(cluster.nodes)).toMatchObject({ code: 0 });
        await Promise.all(lost.map((node) => node.kill()));
        await recover(survivor);
        await cluster.admin.do('PUT', path, { content: { login: 'new' }, expectedVersion: 1 });

        // Until they reach the new cluster, only the status and the alert can reveal them.
        cluster.links.partition([survivor.id]);
        await Promise.all(lost.map((node) => node.start()));
        expect(await checkStatus(cluster.nodes)).toMatchObject({ code: 1, out: like(/2 different clusters/) });
        await prometheus.waitFor(twoClustersAlert);
        await eventually('a read worker serves', async () => {
          expect(await get(third, '/v1/read/db?consistency=local', apiKey)).toContain('"old"');
          return (await countWorkerReads([third])) > 0;
        });
        const service = await connectToOldCluster([second.url, survivor.url], apiKey);
        try {
          const headers = { 'x-api-key': apiKey };
          const stream = (await fetch(`${third.url}/v1/watch`, { headers })).text();
          const index = (await fetch(`${third.url}/v1/read/db`, { headers })).headers.get('x-config-index');
          const longPoll = get(third, `/v1/read/db?waitIndex=${index}&wait=5m`, apiKey);

          // The third node reaches only the second one.
          cluster.links.link(second.id, survivor.id).heal();
          await Promise.all(lost.map(untilStopped));
          // This resolves only once the node has ended the stream.
          expect(await stream).toContain(': watching');
          expect(await longPoll).toMatch(stopReason);
          await eventually('the service has the new value', () => service.get('db').login === 'new');
        } finally {
          await service.close();
        }
        for (const node of lost) await expectServesNothing(cluster, node, apiKey);
        expect(await survivor.isReady()).toBe(true);

        await Promise.all(lost.map((node) => node.kill()));
        await prometheus.waitFor(`absent(${twoClustersAlert})`);
        cluster.links.partition([survivor.id]);
        await Promise.all(lost.map((node) => node.spawn()));
        await Promise.all(lost.map(untilStopped));
        for (const node of lost) await expectServesNothing(cluster, node, apiKey);
        await prometheus.waitFor(twoClustersAlert);
        expect(await checkStatus(cluster.nodes)).toMatchObject({ code: 1, out: like(stopReason) });

        await Promise.all(cluster.nodes.map((node) => node.stop()));
        expect(lost.map(({ exitCode }) => exitCode)).toEqual([0, 0]);
        expect(await run(second, 'recover', '--yes')).toMatchObject({ code: 1, output: like(/already replaced/) });
        const liftStop = findShellBlock('docs/runbook.md', 'replaced.json');
        for (const { dataDir } of lost)
          execFileSync('sh', ['-ec', substitute(liftStop, { '/var/lib/config-guardian': dataDir })]);
        await Promise.all(lost.map((node) => node.start()));
        expect(await get(second, '/v1/read/db', apiKey)).toContain('"old"');
      }),
  );

  it('never serve if a node that joined later has an old address, also after a second recovery', () =>
    withCluster({ size: 3, variables }, async (cluster) => {
      const [survivor, second, third] = cluster.nodes as ThreeNodes;
      const { apiKey } = await storeOldPassword(cluster);
      const firstId = await clusterIdOf(survivor);
      await Promise.all([second.kill(), third.kill()]);
      await recover(survivor);
      const secondId = await clusterIdOf(survivor);
      const joined = await joinThrough(cluster, survivor, Number(third.raftAddress.split(':')[1]));
      await cluster.waitForConvergence([survivor, joined]);
      // The survivor's CLUSTER_PEERS still lists node-3 at that address.
      expect(await refusedConnections(survivor)).toEqual({});

      await survivor.kill();
      await recover(joined);
      const thirdId = await clusterIdOf(joined);
      expect(await cluster.admin.do('GET', '/v1/cluster')).toMatchObject({ replacedClusterIds: [secondId, firstId] });
      await second.spawn();
      await eventually('the old node has stopped', async () => {
        const reply = await get(second, '/v1/read/db?consistency=local', apiKey);
        expect(reply).not.toMatch(/^200/);
        return reply.includes(`Cluster ${firstId} was replaced by cluster ${thirdId}`);
      });

      const { bytes } = await takeBackup(cluster, joined);
      await Promise.all([second.kill(), joined.kill()]);
      for (const [query, expected] of [
        ['', undefined],
        ['?replacesCluster=true', [thirdId, secondId, firstId]],
      ] as const)
        await withCluster({ size: 1 }, async (target) => {
          expect(await restoreBackup(target, target.node('node-1'), bytes, query)).toMatchObject({ status: 200 });
          await target.admin.logIn();
          expect((await target.admin.do('GET', '/v1/cluster'))['replacedClusterIds']).toEqual(expected);
        });
    }));
});

describe("a restored node with production's settings, at the address of a production node", () => {
  it('stops production only with --replaces-cluster and the cluster secret', () =>
    withCluster({ size: 3, variables }, async (cluster) => {
      const [first, second, copy] = cluster.nodes as ThreeNodes;
      const production = [first, second];
      const { apiKey } = await storeOldPassword(cluster);
      const file = join(cluster.directory, 'backup.gz');
      writeFileSync(file, (await takeBackup(cluster, first)).bytes);
      const restore = async (...options: readonly string[]): Promise<CommandExit> => {
        await copy.kill();
        await copy.wipe();
        return run(copy, 'restore', file, ...options);
      };
      const expectProductionServes = async (): Promise<void> => {
        for (const node of production) {
          expect(await get(node, '/ready')).not.toMatch(stopReason);
          await eventually(`${node.id} serves`, async () => (await get(node, '/v1/read/db', apiKey)).startsWith('200'));
        }
      };

      expect(await restore()).toMatchObject({ code: 0, output: like(/It is a copy/) });
      await copy.start();
      await untilRejects(copy, 'cluster');
      await expectProductionServes();

      await (await joinThrough(cluster, copy)).kill();
      await recover(copy);
      await untilRejects(copy, 'cluster');
      await expectProductionServes();

      expect(await restore('--replaces-cluster')).toMatchObject({ code: 0, output: like(/It replaces cluster/) });
      await copy.start({ CLUSTER_SECRET: 'not the secret of the production cluster' });
      await untilRejects(copy, 'secret');
      await expectProductionServes();

      await copy.kill();
      await copy.start();
      await Promise.all(production.map(untilStopped));
      for (const node of production) await expectServesNothing(cluster, node, apiKey);
      expect(await get(copy, '/v1/read/db', apiKey)).toMatch(/^200/);
      await Promise.all(production.map((node) => node.stop()));
      expect(production.map(({ exitCode }) => exitCode)).toEqual([0, 0]);
    }));
});
