import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../support/eventually';
import { itUnless } from '../support/skip-reasons';
import { OperatorCommand } from '../support/operator-command';
import { fastDirectory } from '../support/postgres-directory';
import { buildRelease, withoutRelease } from './builds/released-build';
import { adminEmail } from './clients/administrator';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import { send } from './clients/request';
import type { ClusterNode } from './processes/cluster-node';
import { withCluster } from './processes/cluster-of-processes';

async function logIn(node: ClusterNode, password: string): Promise<unknown> {
  const body = { email: adminEmail, password };
  const reply = await send(node.url, { method: 'POST', path: '/v1/auth/login', body, timeoutMs: 60_000 });
  return reply.type === 'response' ? reply.status : reply.type;
}

describe('operator commands on one of three nodes', () => {
  it('reset a password from a follower', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const [follower] = await cluster.followers();
      const variables = { DATA_DIR: follower?.dataDir };
      const newPassword = 'a better horse, a better battery';
      const done = await new OperatorCommand('reset-password', ['--password-stdin'], variables, newPassword).ended;
      expect(done).toEqual({ code: 0, output: expect.stringContaining(`Changed the password of ${adminEmail}`) });
      for (const node of cluster.nodes) expect(await logIn(node, newPassword)).toBe(200);
    }));

  itUnless(
    withoutRelease('0.1.0'),
    'downgrade an upgraded node to the first release while other nodes still run it',
    async () => {
      const builds = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'));
      try {
        const first = buildRelease('0.1.0', builds);
        await withCluster({ size: 3, entryOf: () => first }, async (cluster) => {
          const project = await createProject(cluster.admin, 'there-and-back', ['one', 'two']);
          const urls = (): readonly string[] => cluster.nodes.map(({ url }) => url);
          const writers = await startWriters(cluster.admin, project, urls, { paceMs: 20 });
          const [node] = await cluster.followers();
          if (!node) throw new Error('there is no follower');
          await node.stop();
          node.useBuild(undefined);
          await node.start();
          await Promise.all(writers.map((writer) => writer.next()));
          await node.stop();

          node.useBuild(first);
          await node.spawn();
          await eventually('the first release exits', () => !node.isRunning);
          const [, names = ''] = /migrated by a newer build \(([^)]*)\)/.exec(node.log) ?? [];
          const newer = names.split(', ');
          expect(newer.length).toBeGreaterThan(2);
          for (const name of newer.reverse()) {
            const { code, output } = await new OperatorCommand(
              'migration-command',
              ['revert'],
              await node.environment(),
            ).ended;
            expect({ code, output }).toEqual({ code: 0, output: expect.stringContaining(`Reverted ${name}.`) });
          }

          await node.start();
          await Promise.all(writers.map((writer) => writer.next()));
          expect(await stopAndVerify(writers)).toEqual([]);
          await cluster.waitForConvergence();
        });
      } finally {
        rmSync(builds, { recursive: true, force: true });
      }
    },
  );
});
