import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fastDirectory } from '../../support/postgres/postgres-directory';
import { describeUnless } from '../../support/runner/skip-reasons';
import { buildRelease, releasedBuilds, withoutRelease } from '../builds/released-build';
import { withCluster } from '../processes/cluster-of-processes';
import { waitForVersion } from '../rollouts/mixed-builds';
import { type RestartedProject, withRestartedProject } from './restarted-project';

const release = '0.8.0';
/** Without the random delay, the restarts overlap however slow the machine is. */
const flags = ['--spread', '0s'];

let directory: string;
let releasedServer: string;

/** Without turns, a change restarts all instances at once, and a rollout still halts on a failed start. */
async function expectReleasedBehavior(project: RestartedProject): Promise<void> {
  const { app } = project;
  app.hold();
  await project.publish('hi', { HOLD_FILE: 'hold' });
  await app.waitUntil('all instances restart', () => app.listStarts().length === 8);
  const { items, restarts = [] } = await project.listInstances();
  expect([app.fewestServing, restarts, items.filter(({ unreadKeys }) => unreadKeys)]).toEqual([0, [], []]);
  app.release();
  await app.waitUntilAllServe('hi');
  await project.waitUntilSettled();
  for (const { agent } of app.instances) expect(agent.err).not.toMatch(/Draining|Waiting for a turn/);

  const rollout = await project.startRollout(
    'broken',
    [25, 100].map((percent) => ({ percent, seconds: 60 })),
  );
  expect(await project.waitForEnd(rollout)).toMatchObject({ state: 'halted' });
  await app.waitUntilAllServe('hi');
}

describeUnless(withoutRelease(release), `restarts and release ${release}`, () => {
  beforeAll(() => {
    directory = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'));
    releasedServer = buildRelease(release, directory);
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  it('its agent behaves as before with a current node', () => {
    const releasedCg = join(directory, release, 'dist/apps/cli/cg.js');
    return withCluster({ size: 1 }, (cluster) =>
      withRestartedProject(cluster, 'shop', expectReleasedBehavior, { releasedCg, flags }),
    );
  });

  it('the current agent takes no turns with its node, and warns once', () =>
    withCluster({ size: 1, entryOf: () => releasedServer }, async (cluster) => {
      await waitForVersion(cluster, releasedBuilds[release].clusterVersion);
      const expectWarning = async (project: RestartedProject): Promise<void> => {
        await expectReleasedBehavior(project);
        for (const { agent } of project.app.instances)
          expect(agent.err.match(/Ignoring --max-unavailable/g)).toHaveLength(1);
      };
      await withRestartedProject(cluster, 'shop', expectWarning, { flags });
    }));
});
