import { existsSync, readdirSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { send } from './clients/request';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import { storedRows } from './processes/stored-rows';

const checkHealth = (node: ClusterNode, timeoutMs = 500) =>
  send(node.url, { method: 'GET', path: '/health', timeoutMs });

describe.each(['shared', 'own'] as const)('a node in its own process (%s database)', (databases) => {
  const directories: string[] = [];
  let cluster: ClusterOfProcesses;
  let node: ClusterNode;

  beforeAll(async () => {
    cluster = await ClusterOfProcesses.create({ size: 1, databases });
    directories.push(cluster.directory);
    await cluster.start();
    [node] = cluster.nodes as [ClusterNode];
  });

  afterAll(async () => {
    await cluster.close();
    expect(directories.filter((directory) => existsSync(directory))).toEqual([]);
  });

  it('becomes the leader and serves admin requests', async () => {
    expect(await cluster.leader()).toBe(node);
    const { items } = await cluster.admin.do('GET', '/v1/users');
    expect(items).toHaveLength(1);
  });

  it('does not respond while paused, and then resumes', async () => {
    node.pause();
    expect(await checkHealth(node)).toMatchObject({ type: 'lost' });
    expect(cluster.running).toEqual([]);
    node.resume();
    await node.untilReady();
    expect(await checkHealth(node, 5_000)).toMatchObject({ status: 200 });
  });

  it('restarts after kill -9 at the same address with its data', async () => {
    const project = await createProject(cluster.admin, 'kept', ['one', 'two']);
    const writers = await startWriters(cluster.admin, project, () => [node.url]);
    for (let kill = 0; kill < 2; kill += 1) {
      await Promise.all(writers.map((writer) => writer.next()));
      await node.kill();
      expect(await checkHealth(node)).toEqual({ type: 'refused' });
      await node.start();
    }
    await node.killDatabase();
    await Promise.all(writers.map((writer) => writer.next()));
    expect(await stopAndVerify(writers)).toEqual([]);
    await node.untilReady();
    const rows = await storedRows(node);
    expect(rows['configs']).toMatchObject({ rows: 2 });
    expect(rows['config_revisions']).toMatchObject({
      rows: writers.reduce((sum, { acknowledged }) => sum + acknowledged + 1, 0),
    });
    expect(await storedRows(node)).toEqual(rows);
  });

  it('exits cleanly when stopped', async () => {
    await node.stop();
    expect(node.exitCode).toBe(0);
    await node.start();
  });

  it('starts empty after being wiped', async () => {
    const { items: before } = await cluster.admin.do('GET', '/v1/projects');
    expect(before).not.toEqual([]);
    await node.kill();
    await node.wipe();
    await node.start();
    await cluster.admin.logIn();
    expect(await cluster.admin.do('GET', '/v1/projects')).toMatchObject({ items: [] });
  });
});

describe('a failing cluster test', () => {
  it('prints and keeps the node logs', async () => {
    let directory = '';
    const failing = withCluster({ size: 1 }, async (cluster) => {
      directory = cluster.directory;
      throw new Error('not what was expected');
    });
    await expect(failing).rejects.toThrow(/not what was expected\n--- node-1: (.*)\n[^]*process \d+ starts/);
    expect(readdirSync(directory)).toContain('logs');
    expect(readdirSync(directory)).not.toContain('node-1');
    rmSync(directory, { recursive: true });
    expect(existsSync(dirname(directory))).toBe(true);
  });
});
