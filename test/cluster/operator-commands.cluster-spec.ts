import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { itUnless } from '../support/runner/skip-reasons';
import { OperatorCommand } from '../support/node/operator-command';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { buildRelease, previousRelease, withoutRelease } from './builds/released-build';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import { withCluster } from './processes/cluster-of-processes';

/** The name of each file starts with the timestamp that ends the name of its migration. */
const migrationsOf = (checkout: string): string[] =>
  readdirSync(join(checkout, 'migrations'))
    .filter((file) => /^\d/.test(file))
    .sort();

describe('operator commands on one of three nodes', () => {
  itUnless(
    withoutRelease(previousRelease),
    'downgrade an upgraded node to the previous release while other nodes still run it',
    async () => {
      const builds = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'));
      try {
        const released = buildRelease(previousRelease, builds);
        await withCluster({ size: 3, entryOf: () => released }, async (cluster) => {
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

          const newer = migrationsOf(process.cwd()).slice(migrationsOf(join(builds, previousRelease)).length);
          for (const file of newer.reverse()) {
            const { code, output } = await new OperatorCommand(
              'migration-command',
              ['revert'],
              await node.environment(),
            ).ended;
            expect({ code, output }).toEqual({ code: 0, output: expect.stringContaining(`${parseInt(file)}.`) });
          }

          node.useBuild(released);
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
