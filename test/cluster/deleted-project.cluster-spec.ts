import { join } from 'node:path';
import { eventually } from '../support/eventually';
import type { ClusterOfProcesses } from './processes/cluster-of-processes';
import { withCluster } from './processes/cluster-of-processes';
import { hangTimeoutMs } from './timeout';

const clockAhead = join(__dirname, '..', 'support', 'clock-ahead.cjs');
const aDayLater = { CLOCK_AHEAD_MS: String(25 * 3_600_000) };
const configsPerProject = 2_000;

/** Creates a project and an environment, each with many configs. */
async function aLargeProject({ admin }: ClusterOfProcesses): Promise<{ readonly id: string; readonly live: string }> {
  const { id } = await admin.do('POST', '/v1/projects', { name: 'large' });
  const { id: live } = await admin.do('POST', `/v1/projects/${String(id)}/environments`, { name: 'live' });
  const configs = Array.from(
    { length: configsPerProject },
    (_, n) => [`key-${n}`, { schema: 'any', content: n }] as const,
  );
  const file = { format: 1, schemas: { any: true }, configs: Object.fromEntries(configs) };
  // A retry would conflict with an import that is still running.
  for (const project of [id, live])
    await admin.do('POST', `/v1/projects/${String(project)}/import`, file, { timeoutMs: hangTimeoutMs });
  return { id: String(id), live: String(live) };
}

const removals = async ({ admin }: ClusterOfProcesses): Promise<number> =>
  ((await admin.do('GET', '/v1/audit?command=project.remove'))['items'] as readonly object[]).length;

describe('a deleted project on three nodes', () => {
  it('can be restored after a leader failure, and its purge resumes on the next leader', () =>
    withCluster({ size: 3, variables: { CLOCK_AHEAD_MS: '0' }, entryOf: () => clockAhead }, async (cluster) => {
      const { admin, nodes } = cluster;
      const { id, live } = await aLargeProject(cluster);
      const last = `/v1/projects/${live}/configs/key-${configsPerProject - 1}`;
      await admin.do('DELETE', `/v1/projects/${id}?include=environments`);
      const oldLeader = await cluster.leader();
      await oldLeader.kill();
      await admin.do('POST', `/v1/projects/${id}/restore`, {});
      expect(await admin.do('GET', last)).toMatchObject({ content: configsPerProject - 1, version: 1 });
      await oldLeader.start();
      await cluster.waitForConvergence();

      await admin.do('DELETE', `/v1/projects/${id}?include=environments`);
      await Promise.all(nodes.map((node) => node.kill()));
      await Promise.all(nodes.map((node) => node.start(aDayLater)));
      await admin.logIn();
      await eventually('the environment is removed', async () => (await removals(cluster)) > 0);
      const leader = await cluster.leader();
      await leader.kill();
      await eventually('the project is removed', async () => (await removals(cluster)) === 2);
      await leader.start(aDayLater);
      await cluster.waitForConvergence();
      const [schema] = (await admin.do('GET', '/v1/schemas'))['items'] as readonly { readonly id: string }[];
      await admin.do('DELETE', `/v1/schemas/${schema?.id}`);
    }));
});
