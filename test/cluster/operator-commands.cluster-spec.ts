import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../support/common/eventually';
import { itUnless } from '../support/runner/skip-reasons';
import { OperatorCommand } from '../support/node/operator-command';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { buildRelease, withoutRelease } from './builds/released-build';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import { withCluster } from './processes/cluster-of-processes';

describe('operator commands on one of three nodes', () => {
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
