import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { newestClusterVersion } from '../../apps/server/src/common/release';
import { connect } from '../../libs/client/src';
import { eventually } from '../support/common/eventually';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { describeUnless } from '../support/runner/skip-reasons';
import { buildRelease, releasedBuilds, withoutRelease } from './builds/released-build';
import type { ClusterNode } from './processes/cluster-node';
import { withCluster } from './processes/cluster-of-processes';
import {
  key,
  startAgent,
  startService,
  upgrade,
  waitForInstances,
  waitForVersion,
  withStagedProject,
} from './rollouts/mixed-builds';
import { hasEnded } from './rollouts/staged-project';

const release = '0.3.0';
/** In the only stage, every instance that can take part has the candidate. */
const longStage = [{ percent: 100, seconds: 3_600 }];
const shortStage = [{ percent: 100, seconds: 1 }];

let directory: string;
let releasedServer: string;
const releasedFile = (path: string): string => join(directory, release, 'dist', path);

describeUnless(withoutRelease(release), `rollouts and release ${release}`, () => {
  beforeAll(() => {
    directory = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'));
    releasedServer = buildRelease(release, directory);
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  it('its library and agent are named as bystanders, ignore a halted rollout, and switch at the finish', () =>
    withCluster({ size: 3 }, (cluster) =>
      withStagedProject(cluster, async (staged) => {
        const { admin } = cluster;
        await waitForVersion(cluster, newestClusterVersion);
        const library = createRequire(__filename)(releasedFile('libs/client')) as { connect: typeof connect };
        const released = await startService(library.connect, staged, 'released-library');
        const agentStarts = startAgent(releasedFile('apps/cli/cg.js'), staged);
        await eventually(() => agentStarts().length > 0);
        await waitForInstances(staged, 2, 'before');

        const { id, hash } = await admin.do('POST', '/v1/requests', staged.toRequest(key, longStage));
        const start = () => staged.send('POST', '/v1/rollouts', { requestId: id, hash });
        const { status, body } = await start();
        expect([status, body['code']]).toEqual([409, 'no-participants']);
        for (const name of ['released-library/one', 'released-agent/one']) expect(body['detail']).toContain(name);

        const current = await startService(connect, staged, 'current');
        await waitForInstances(staged, 3, 'joined');
        expect(await start()).toMatchObject({ status: 201 });
        await eventually(() => current.config.isCandidate(key));
        const { bystanders, apps } = await staged.get(String(id));
        expect(bystanders.map(({ app }) => app).sort()).toEqual(['released-agent', 'released-library']);
        expect(apps).toMatchObject([{ app: 'current', total: 1, holders: 1 }]);
        // Ordinary changes still reach them during the rollout.
        await waitForInstances(staged, 3, 'during');
        expect(released.config.get('during')).toEqual({ origin: 'initial' });

        await admin.do('POST', `/v1/rollouts/${String(id)}/halt`, {});
        await waitForInstances(staged, 3, 'halted');
        expect([released.seen, agentStarts()]).toEqual([['initial'], ['initial']]);

        const second = await staged.start(key, shortStage);
        expect(await staged.waitFor(second, 'has ended', hasEnded)).toMatchObject({ state: 'finished' });
        await eventually(() => released.seen.length > 1 && agentStarts().length > 1);
        await waitForInstances(staged, 3, 'finished');
        const switched = ['initial', 'candidate'];
        expect([released.seen, agentStarts(), released.warnings]).toEqual([switched, switched, []]);
        expect([released.config.version(key), current.seen]).toEqual([2, [...switched, ...switched]]);
      }),
    ));

  it('its nodes serve the current library, and stages are refused until the last of them is upgraded', () =>
    withCluster({ size: 3, entryOf: () => releasedServer }, async (cluster) => {
      await waitForVersion(cluster, releasedBuilds[release].clusterVersion);
      await withStagedProject(cluster, async (staged) => {
        const { admin, nodes } = cluster;
        const { projectId } = staged.project;
        const { config, seen, warnings } = await startService(connect, staged, 'current');
        config.validate(key, () => true);
        await waitForInstances(staged, 1, 'released');
        expect([config.get('released'), config.reject(key, 'There is no candidate.')]).toEqual([
          { origin: 'initial' },
          false,
        ]);

        const statusesOf = async ({ url }: ClusterNode): Promise<readonly string[]> => {
          const replies = [
            await admin.send(url, 'POST', '/v1/requests', { body: staged.toRequest(key, shortStage) }),
            await admin.send(url, 'PUT', `/v1/projects/${projectId}/safeguards`, { body: { stages: shortStage } }),
            await admin.send(url, 'POST', '/v1/rollouts', { body: { requestId: projectId, hash: '0'.repeat(64) } }),
          ];
          return replies.map((it) => (it.type === 'response' ? `${it.status} ${String(it.body['code'])}` : it.type));
        };
        for (const node of nodes.slice(0, 2)) {
          await upgrade(node);
          await cluster.waitForConvergence();
          expect(await statusesOf(node)).toEqual(Array(3).fill('503 cluster-upgrading'));
          await waitForInstances(staged, 1, `after-${node.id}`);
        }
        // A released node must not ignore the stages, or the change would be published to all instances.
        const lastNode = cluster.node('node-3');
        expect((await statusesOf(lastNode)).map((text) => text.slice(0, 3))).toEqual(['400', '404', '404']);
        expect(await admin.do('GET', `/v1/requests?projectId=${projectId}`)).toMatchObject({ items: [] });

        await upgrade(lastNode);
        await waitForVersion(cluster, newestClusterVersion);
        await waitForInstances(staged, 1, 'upgraded');
        const id = await staged.start(key, shortStage);
        expect(await staged.waitFor(id, 'has ended', hasEnded)).toMatchObject({ state: 'finished', unstaged: false });
        await eventually(() => config.version(key) === 2);
        expect([seen, warnings]).toEqual([['initial', 'candidate'], []]);
        await cluster.waitForConvergence();
      });
    }));
});
