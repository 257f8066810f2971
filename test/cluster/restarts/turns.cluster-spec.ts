// The tests mostly wait for services that sleep, so they run concurrently on one node.
import type { RestartingApp } from '../../support/cli/restarting-app';
import { withoutHaproxy } from '../../support/processes/haproxy';
import type { Traffic } from '../../support/processes/traffic';
import { describeUnless } from '../../support/runner/skip-reasons';
import { ClusterOfProcesses } from '../processes/cluster-of-processes';
import { RestartedProject, withRestartedProject } from './restarted-project';

let cluster: ClusterOfProcesses;

/** Runs one change, and prints its row of the table in docs/reference/performance.md. */
async function measure(app: RestartingApp, traffic: Traffic, change: string, work: () => Promise<unknown>) {
  const startedAt = performance.now();
  app.mark();
  await traffic.takeCounts();
  await work();
  const seconds = Math.round((performance.now() - startedAt) / 1_000);
  const { sent, failed } = await traffic.takeCounts();
  const { fewestServing } = app;
  const restarted = new Set(app.listStarts()).size;
  process.stdout.write(`${change}: ${JSON.stringify({ fewestServing, restarted, sent, failed, seconds })}\n`);
  expect(sent).toBeGreaterThan(0);
  return { fewestServing, restarted, failed };
}

describeUnless(withoutHaproxy, 'eight instances that restart in turns behind HAProxy', () => {
  beforeAll(async () => {
    cluster = await ClusterOfProcesses.create({ size: 1 });
    await cluster.start();
  });
  afterAll(() => cluster.close());

  it.concurrent('fail no request for a harmless change, a change that breaks the start, or its undo', () =>
    withRestartedProject(cluster, 'published', async (project) => {
      const { app } = project;
      const traffic = await project.startTraffic();
      const harmless = await measure(app, traffic, 'harmless', async () => {
        await project.publish('hi');
        await app.waitUntilAllServe('hi');
      });
      expect(harmless).toEqual({ fewestServing: 6, restarted: 8, failed: 0 });
      expect(app.listStarts()).toHaveLength(8);
      await project.waitUntilSettled();

      let index = 0;
      const broken = await measure(app, traffic, 'breaks the start', async () => {
        index = await project.publish('broken');
        const { text } = await project.waitUntilStopped();
        expect(text).toContain(`${app.listStarts()[0]} exited with code 1`);
      });
      expect(broken).toEqual({ fewestServing: 7, restarted: 1, failed: 0 });

      const undone = await measure(app, traffic, 'its undo', async () => {
        await project.undo(index);
        await app.waitUntilAllServe('hi');
        await project.waitUntilSettled();
      });
      expect(undone).toEqual({ fewestServing: 7, restarted: 1, failed: 0 });
    }));

  it.concurrent('fail no request in a stage of 100%, and restart only the instances that tried a halted change', () =>
    withRestartedProject(cluster, 'one-stage', async (project) => {
      const { app } = project;
      const traffic = await project.startTraffic();
      const harmless = await measure(app, traffic, 'harmless, in a stage of 100%', async () => {
        const ended = await project.rollOut('hi', [{ percent: 100, seconds: 10 }]);
        // The stage is shorter than the restarts, and must wait for them.
        expect([ended.state, app.greetings]).toEqual(['finished', Array(8).fill('hi')]);
        await project.waitUntilSettled();
      });
      expect(harmless).toEqual({ fewestServing: 6, restarted: 8, failed: 0 });
      expect(app.listStarts()).toHaveLength(8);

      app.mark();
      const rollout = await project.startRollout('hey', [{ percent: 100, seconds: 600 }]);
      await app.waitUntil('three instances have the candidate', () => app.listStarts('hey').length >= 3);
      await rollout.control('halt');
      await app.waitUntilAllServe('hi');
      await project.waitUntilSettled();
      expect(app.listStarts('hi').toSorted()).toEqual(app.listStarts('hey').toSorted());
      expect(app.listStarts('hi').length).toBeLessThan(8);
      expect(app.fewestServing).toBeGreaterThanOrEqual(4);
    }));

  it.concurrent('halt a rollout that breaks the start at one instance, and finish a good one', () =>
    withRestartedProject(cluster, 'two-stages', async (project) => {
      const { app } = project;
      const stages = [50, 100].map((percent) => ({ percent, seconds: 10 }));
      const traffic = await project.startTraffic();
      const broken = await measure(app, traffic, 'breaks the start, in stages', async () => {
        const ended = await project.rollOut('broken', stages);
        expect(ended).toMatchObject({ state: 'halted', reason: expect.stringContaining('exited with code 1') });
        await app.waitUntilAllServe('hello');
        await project.waitUntilSettled();
      });
      expect(broken).toEqual({ fewestServing: 7, restarted: 1, failed: 0 });

      const harmless = await measure(app, traffic, 'harmless, in stages', async () => {
        expect(await project.rollOut('hi', stages)).toMatchObject({ state: 'finished' });
        await app.waitUntilAllServe('hi');
      });
      expect(harmless).toEqual({ fewestServing: 6, restarted: 8, failed: 0 });
    }));

  it.concurrent('give each consumer of a shared config its own turns', async () => {
    const { admin } = cluster;
    const options = { size: 4 };
    const owner = await RestartedProject.create(cluster, 'owner', { size: 0 });
    const first = await RestartedProject.create(cluster, 'first', options);
    const second = await RestartedProject.create(cluster, 'second', options);
    await owner.createConfig('env', { GREETING: 'hello' });
    for (const { path, project } of [first, second]) {
      await admin.do('PUT', `${owner.path}/shares/env/${project.projectId}`);
      await admin.do('PUT', `${path}/links/env`, { sourceProjectId: owner.project.projectId });
    }
    const changeBoth = async (): Promise<void> => {
      // The first consumer's turn stays taken while the second consumer restarts all its instances.
      first.app.hold();
      await owner.publish('hi', { HOLD_FILE: 'hold' });
      await second.app.waitUntilAllServe('hi');
      expect([first.app.listStarts().length, first.app.greetings]).toEqual([1, ['hello', 'hello', 'hello']]);
      first.app.release();
      await first.app.waitUntilAllServe('hi');
      expect([first.app.fewestServing, second.app.fewestServing]).toEqual([3, 3]);
    };
    await first.run(() => second.run(changeBoth)).finally(() => owner.app.close());
  });
});
