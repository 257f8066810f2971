// A release before the previous one cannot run alongside this build, so its cluster is stopped for the upgrade.
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { clusterVersionFloor, newestClusterVersion } from '../../apps/server/src/common/release';
import { eventually } from '../support/common/eventually';
import { OperatorCommand } from '../support/node/operator-command';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { describeUnless } from '../support/runner/skip-reasons';
import { buildRelease, type ReleasedBuild, releasedBuilds, withoutRelease } from './builds/released-build';
import { send } from './clients/request';
import { withReplicas } from './database-engine/with-replicas';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, type ClusterOptions, withCluster } from './processes/cluster-of-processes';
import { hangTimeoutMs } from './timeout';

const upgradeStep = 'stop all nodes first';
const timeoutMs = 3 * hangTimeoutMs;

const withRaft = (work: (cluster: ClusterOfProcesses) => Promise<void>, options: Partial<ClusterOptions>) =>
  withCluster({ size: 3, ...options }, work);

/** The versions of one config, each of which a node has acknowledged. */
class WrittenVersions {
  #count = 1;

  private constructor(
    private readonly cluster: ClusterOfProcesses,
    private readonly path: string,
  ) {}

  static async create(cluster: ClusterOfProcesses): Promise<WrittenVersions> {
    const { admin } = cluster;
    const schema = await admin.do('POST', '/v1/schemas', { name: 'menu', content: { type: 'object' } });
    const project = await admin.do('POST', '/v1/projects', { name: 'shop' });
    const configs = `/v1/projects/${String(project['id'])}/configs`;
    await admin.do('POST', configs, { key: 'menu', schemaId: schema['id'], content: { step: 1 } });
    const versions = new WrittenVersions(cluster, `${configs}/menu`);
    await versions.write();
    return versions;
  }

  async write(): Promise<void> {
    await this.cluster.admin.do('PUT', this.path, { content: { step: this.#count + 1 }, expectedVersion: this.#count });
    this.#count += 1;
  }

  /** Uses the access token that the old release issued. */
  async expectOn(nodes: readonly ClusterNode[]): Promise<void> {
    for (const { url } of nodes) {
      const read = (path: string) => this.cluster.admin.send(url, 'GET', path, { timeoutMs: hangTimeoutMs });
      expect(await read(this.path)).toMatchObject({ body: { version: this.#count, content: { step: this.#count } } });
      for (let step = 1; step <= this.#count; step += 1)
        expect(await read(`${this.path}/revisions/${step}`)).toMatchObject({ body: { content: { step } } });
    }
  }
}

async function waitForVersion({ admin }: ClusterOfProcesses, version: number): Promise<void> {
  // Release 0.1.0 has only version 1, and does not report it.
  await eventually(async (seen) => seen((await admin.do('GET', '/v1/cluster'))['clusterVersion'] ?? 1) === version);
}

async function upgradeTogether(nodes: readonly ClusterNode[]): Promise<void> {
  await Promise.all(nodes.map((node) => node.stop()));
  for (const node of nodes) node.useBuild(undefined);
  await Promise.all(nodes.map((node) => node.start()));
}

async function expectUpgradeCompletes(cluster: ClusterOfProcesses, versions: WrittenVersions): Promise<void> {
  await waitForVersion(cluster, newestClusterVersion);
  await versions.write();
  await cluster.waitForConvergence();
  await versions.expectOn(cluster.nodes);
}

/** Starts the current build on one node while the others keep running, and waits until it names the upgrade step. */
async function upgradeAlone(node: ClusterNode): Promise<void> {
  await node.stop();
  node.useBuild(undefined);
  await node.spawn();
  await eventually(
    'the readiness probe names the upgrade step',
    async (seen) => {
      const reply = await send(node.url, { method: 'GET', path: '/ready', timeoutMs: 2_000 });
      return reply.type === 'response' && seen(JSON.stringify(reply.body)).includes(upgradeStep);
    },
    hangTimeoutMs,
  );
}

for (const [name, { clusterVersion }] of Object.entries(releasedBuilds)) {
  const release = name as ReleasedBuild;

  describeUnless(withoutRelease(release), `three nodes of ${release}`, () => {
    let directory: string;
    let server: string;
    beforeAll(() => {
      directory = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'));
      server = buildRelease(release, directory);
    });
    afterAll(() => rmSync(directory, { recursive: true, force: true }));

    function scenario(
      title: string,
      withEngine: typeof withRaft,
      work: (cluster: ClusterOfProcesses, versions: WrittenVersions) => Promise<void>,
    ): void {
      const run = async (cluster: ClusterOfProcesses): Promise<void> => {
        await waitForVersion(cluster, clusterVersion);
        await work(cluster, await WrittenVersions.create(cluster));
      };
      it(title, () => withEngine(run, { entryOf: () => server }), timeoutMs);
    }

    scenario('are stopped, and start with this build and all their data', withRaft, async (cluster, versions) => {
      await upgradeTogether(cluster.nodes);
      await expectUpgradeCompletes(cluster, versions);
    });

    // The remaining scenarios do not depend on the release, so they use only the oldest and the newest one below the floor.
    if (clusterVersion === 1 || clusterVersion === clusterVersionFloor - 1) {
      scenario('reach the floor without a dead member, which can return later', withRaft, async (cluster, versions) => {
        const [dead, ...survivors] = cluster.nodes as [ClusterNode, ...ClusterNode[]];
        await dead.kill();
        await versions.write();
        await upgradeTogether(survivors);
        await versions.write();
        await versions.expectOn(survivors);
        expect(await cluster.admin.do('GET', '/v1/cluster')).toMatchObject({ clusterVersion: clusterVersionFloor });

        await upgradeTogether([dead]);
        await expectUpgradeCompletes(cluster, versions);
      });

      scenario('lose nothing in an attempt to upgrade them one by one', withRaft, async (cluster, versions) => {
        const [first, second, third] = cluster.nodes as [ClusterNode, ClusterNode, ClusterNode];
        await upgradeAlone(first);
        await cluster.waitForLog(first, new RegExp(`node-[23] runs a release that is too old.*${upgradeStep}`));
        await versions.write();
        await versions.expectOn([second, third]);
        expect(await first.isReady()).toBe(false);

        // The upgraded nodes are now a quorum, and the old one is cut off.
        await upgradeTogether([second]);
        await first.untilReady();
        await versions.write();
        await versions.expectOn([first, second]);
        await eventually('the old node is not ready', async () => !(await third.isReady()));

        await upgradeTogether([third]);
        await expectUpgradeCompletes(cluster, versions);
      });
    }

    if (clusterVersion === clusterVersionFloor - 1) {
      scenario('keep serving from a shared database until all are stopped', withReplicas, async (cluster, versions) => {
        const [first, ...oldReplicas] = cluster.nodes as [ClusterNode, ...ClusterNode[]];
        await upgradeAlone(first);
        await cluster.admin.do('POST', '/v1/cluster/leader/transfer', { to: first.id });
        await cluster.waitForLog(first, new RegExp(`node-[23] runs a release that is too old.*${upgradeStep}`));
        await eventually('an old replica has the lease again', async () => {
          const statuses = await cluster.statuses(oldReplicas);
          return statuses.some(({ role }) => role === 'leader');
        });
        await versions.write();
        await versions.expectOn(oldReplicas);
        expect(await first.isReady()).toBe(false);

        await Promise.all(oldReplicas.map((replica) => replica.kill()));
        await first.untilReady();
        await upgradeTogether(oldReplicas);
        await expectUpgradeCompletes(cluster, versions);
      });

      scenario('lose their quorum, and this build recovers the survivor', withRaft, async (cluster, versions) => {
        const [survivor] = cluster.nodes as [ClusterNode];
        await cluster.waitForConvergence();
        await Promise.all(cluster.nodes.map((node) => node.kill()));
        const recovery = new OperatorCommand('recover', ['--yes'], await survivor.environment());
        expect(await recovery.ended).toMatchObject({ code: 0 });
        await upgradeTogether([survivor]);
        await waitForVersion(cluster, newestClusterVersion);
        await versions.write();
        await versions.expectOn([survivor]);
      });

      scenario('upgrade without their read replica, which catches up later', withRaft, async (cluster, versions) => {
        const voters = cluster.nodes;
        const CLUSTER_JOIN = voters.map(({ raftAddress }) => raftAddress).join();
        const replica = await cluster.add('node-4', { CLUSTER_JOIN, CLUSTER_ROLE: 'learner' });
        await replica.start();
        await replica.stop();
        await upgradeTogether(voters);
        await versions.write();

        await upgradeTogether([replica]);
        await expectUpgradeCompletes(cluster, versions);
        expect(await cluster.status(replica)).toMatchObject({ role: 'learner' });
      });
    }
  });
}
