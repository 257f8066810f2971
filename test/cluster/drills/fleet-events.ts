// Good changes, during which unrelated things happen to the fleet.
import assert from 'node:assert/strict';
import { eventually } from '../../support/common/eventually';
import { AppRollout } from './app-rollout';
import { type App, apps } from './apps';
import type { Drill } from './drill';

/** An app's only instance waits for the last stage, which must outlast the 30 s after which a process is lost. */
const longLastStage = { percents: [100], seconds: 55 };

/** The neighbor's processes keep ending, and have done so before the rollout. */
const withNeighbor = (name: string, description: string, app: App, neighbor: App): Drill => ({
  name,
  description,
  apps: [app, neighbor],
  async run(deployment) {
    const service = await deployment.addService(neighbor);
    await eventually(`${neighbor} has ended three times`, () => service.restarts >= 3);
    const rollout = await AppRollout.start(deployment, app, {}, longLastStage);
    const lost =
      apps[neighbor].ending !== 'crash' ? '(?!Crashed).*' : `Crashed or went silent with the change: ${neighbor}/.*`;
    return rollout
      .expectFinish(new RegExp(`^finished. ${lost}Never read the change: ${neighbor}`))
      .finally(() => service.stop());
  },
});

export const fleetEventDrills: readonly Drill[] = [
  {
    name: 'growth',
    description: 'is good, and the app grows from 1 to 19 in the 10% stage',
    apps: ['tickets'],
    async run(deployment) {
      const rollout = await AppRollout.start(deployment, 'tickets', {}, { seconds: 600 });
      for (let n = 0; n < 18; n++) await (await deployment.addService('tickets')).untilResponding();
      const {
        state,
        apps: [tickets],
      } = await rollout.untilStage(1);
      const touched = rollout.touched.length;
      await rollout.halt();
      assert.deepEqual([state, tickets?.total], ['running', 19]);
      // Each new instance has a chance of 10%, so more than seven of them are picked once in 5,000 runs.
      assert(touched >= 1 && touched <= 8, `${touched} of 19 instances loaded the change`);
      return { touched, total: 19, summary: 'kept to its share', failures: [] };
    },
  },
  withNeighbor('cron', 'is good, and a cron job runs to its end', 'mail', 'digest'),
  withNeighbor('cron-exit', 'is good, and a cron job calls `process.exit(0)`', 'files', 'cleanup'),
  withNeighbor('crash-loop', 'is good, and another app was already crashing', 'users', 'legacy'),
  {
    name: 'rare-cron-exit',
    description: 'is good, and a cron job that has not run lately calls `process.exit(0)`',
    apps: ['stock', 'export'],
    async run(deployment) {
      const rollout = await AppRollout.start(deployment, 'stock', {}, longLastStage);
      const job = await deployment.addService('export');
      await eventually('the job has run', () => job.restarts > 0);
      await job.stop();
      return rollout.expectFinish(/^finished. Never read the change: export/);
    },
  },
  {
    name: 'other-rollout',
    description: 'is good, and another rollout crashes an app that never reads it',
    apps: ['prices', 'ads'],
    async run(deployment) {
      const rollout = await AppRollout.start(deployment, 'prices');
      // In the last stage, the instance that crashes is sure to hold both changes.
      await rollout.untilStage(3);
      await (await AppRollout.start(deployment, 'ads', { fault: 'crash' })).expectHalt(/^ads: .* crashed/);
      return rollout.expectFinish(/Never read the change: ads/);
    },
  },
  {
    name: 'drain',
    description: 'is good, and its first pod drains for 9 s before the sidecar gets SIGTERM',
    apps: ['payroll'],
    async run(deployment) {
      const rollout = await AppRollout.start(deployment, 'payroll');
      const holder = await eventually('a pod has the change', () => rollout.touched[0]);
      // By then, the sidecar has seen the service healthy with the change.
      await rollout.untilStage(2);
      await deployment.replace(holder);
      return rollout.expectFinish();
    },
  },
];
