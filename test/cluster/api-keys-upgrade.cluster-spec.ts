import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { newestClusterVersion } from '../../apps/server/src/common/release';
import type { connect } from '../../libs/client/src';
import { eventually } from '../support/common/eventually';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { describeUnless } from '../support/runner/skip-reasons';
import { buildRelease, releasedBuilds, withoutRelease } from './builds/released-build';
import { send } from './clients/request';
import { withReplicas } from './database-engine/with-replicas';
import type { ClusterNode } from './processes/cluster-node';
import { withCluster } from './processes/cluster-of-processes';
import type { ClusterOfProcesses } from './processes/cluster-of-processes';
import { upgrade, waitForVersion } from './rollouts/mixed-builds';
import { StagedProject } from './rollouts/staged-project';
import { hangTimeoutMs } from './timeout';

/** This release has one key per project. Its clients resume with a bare index, and share a cache between keys. */
const release = '0.4.0';
const allKeys = ['billing', 'mail', 'orders'];

let directory: string;
let releasedServer: string;
const releasedFile = (path: string): string => join(directory, release, 'dist', path);

/** Starts the released library and agent, which share one API key file. */
async function startClients(cluster: ClusterOfProcesses, keyFile: string) {
  const library = createRequire(__filename)(releasedFile('libs/client')) as { connect: typeof connect };
  const urls = cluster.nodes.map(({ url }) => url);
  const [cacheFile, folder] = [join(cluster.directory, 'cache'), join(cluster.directory, 'configs')];
  const options = { urls, apiKey: () => readFileSync(keyFile, 'utf8'), app: 'library', cacheFile, warn: jest.fn() };
  const config = await library.connect({ ...options, waitMs: 60_000 });
  const flags = ['--url', urls.join(), '--api-key-file', keyFile, '--app', 'agent', '--write-dir', folder];
  const agent = spawn(process.execPath, [releasedFile('apps/cli/cg.js'), 'agent', ...flags], { stdio: 'ignore' });
  const exited = once(agent, 'exit');
  const keysIn = (text: string): readonly string[] => allKeys.filter((key) => text.includes(key));
  return {
    waitForConfigs: (expected: readonly string[]) =>
      eventually(`the library, its cache and the agent have ${expected.join()}`, (seen) => {
        if (agent.exitCode !== null) throw new Error(`the agent exited with ${agent.exitCode}`);
        if (!existsSync(cacheFile) || !existsSync(folder)) return false;
        const texts = [config.keys().join(), readFileSync(cacheFile, 'utf8'), readdirSync(folder).join()];
        return seen(texts.map(keysIn)).every((keys) => isDeepStrictEqual(keys, expected));
      }),
    restartLibrary: (apiKey: string) => library.connect({ ...options, apiKey, waitMs: 2_000 }),
    stop: () => (agent.kill(), Promise.all([config.close(), exited])),
  };
}

async function upgradeAndSwapKeys(cluster: ClusterOfProcesses): Promise<void> {
  const { admin, nodes } = cluster;
  await waitForVersion(cluster, releasedBuilds[release].clusterVersion);
  const staged = await StagedProject.create(cluster);
  for (const key of allKeys) await staged.createConfig(key);
  const projectPath = `/v1/projects/${staged.project.projectId}`;
  const keysPath = `${projectPath}/api-keys`;
  const createKey = async (name: string, configs?: readonly string[]): Promise<string> =>
    String((await admin.do('POST', keysPath, { name, configs }))['apiKey']);
  const tryCreateAt = ({ url }: ClusterNode) =>
    admin.send(url, 'POST', keysPath, { body: { name: 'early', configs: ['orders'] } });

  for (const [n, node] of nodes.entries()) {
    expect(await tryCreateAt(node)).toMatchObject({ status: 404 });
    if (n > 0) expect(await tryCreateAt(nodes[n - 1]!)).toMatchObject({ body: { code: 'cluster-upgrading' } });
    await upgrade(node);
    await cluster.waitForConvergence();
  }
  await waitForVersion(cluster, newestClusterVersion);

  const keyFile = join(cluster.directory, 'api-key');
  writeFileSync(keyFile, staged.project.apiKey, { mode: 0o600 });
  const clients = await startClients(cluster, keyFile);
  try {
    await clients.waitForConfigs(allKeys);
    let revoke = () => admin.do('POST', `${projectPath}/api-key/regenerate`, {});
    for (const [n, configs] of [['orders'], ['mail', 'orders'], undefined, ['billing']].entries()) {
      writeFileSync(keyFile, await createKey(`key-${n}`, configs));
      await revoke();
      await clients.waitForConfigs(configs ?? allKeys);
      revoke = () => admin.do('DELETE', `${keysPath}/key-${n}`);
    }
  } finally {
    await clients.stop();
  }

  const [sameKey, widerKey] = [await createKey('same', ['billing']), await createKey('wider')];
  // The restarted node loads the keys from its database.
  await upgrade(nodes[0]!);
  await cluster.waitForConvergence();
  for (const { url } of nodes) {
    const reply = await send(url, { method: 'GET', path: `/v1/read/${sameKey}`, timeoutMs: 30_000 });
    expect(reply).toMatchObject({ status: 200, body: { items: [{ key: 'billing' }] } });
  }
  await Promise.all(nodes.map((node) => node.stop()));
  await expect(clients.restartLibrary(widerKey)).rejects.toMatchObject({ code: 'no-values' });
  const cached = await clients.restartLibrary(sameKey);
  expect(cached.keys()).toEqual(['billing']);
  await cached.close();
}

describeUnless(
  withoutRelease(release),
  `named API keys wait for the last node of ${release}, whose clients can swap keys`,
  () => {
    beforeAll(() => {
      directory = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'));
      releasedServer = buildRelease(release, directory);
    });
    afterAll(() => rmSync(directory, { recursive: true, force: true }));
    const entryOf = (): string => releasedServer;

    it('with Raft', () => withCluster({ size: 3, entryOf }, upgradeAndSwapKeys), 2 * hangTimeoutMs);
    it('with a shared database', () => withReplicas(upgradeAndSwapKeys, { size: 2, entryOf }), 2 * hangTimeoutMs);
  },
);
