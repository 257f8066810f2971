import type { AppInstance } from '../../support/cli/restarting-app';
import { withCluster } from '../processes/cluster-of-processes';
import { engines } from '../rollouts/engines';
import { type RestartedProject, withRestartedProject } from './restarted-project';

const hasDrained = ({ agent }: AppInstance): boolean => agent.output.includes('Draining');

describe.each(Object.entries(engines))('with %s', (_engine, withEngine) => {
  it('a change that breaks the start stays at one instance, despite later edits, until it is undone', () =>
    withEngine(
      (cluster) =>
        withRestartedProject(
          cluster,
          'shop',
          async (project) => {
            const { app } = project;
            const index = await project.publish('broken');
            await project.waitUntilStopped();
            let failed = app.instance(app.listStarts()[0]);

            /** The agent of the failed instance stays up, and starts its service again. */
            const expectOneInstanceDown = async (keys: string[]): Promise<void> => {
              const startCount = app.listStarts().length;
              await app.waitUntil('the service has started again', () => app.listStarts().length > startCount);
              const stop = { kind: 'exit', exitCode: 1 };
              expect(await project.waitUntilStopped(keys)).toMatchObject({ stop, changes: [index] });
              const others = app.instances.filter((instance) => instance !== failed);
              expect(others.filter(hasDrained)).toEqual([]);
              expect(await Promise.all(others.map((other) => app.readinessOf(other)))).toEqual(Array(7).fill(200));
              expect([app.fewestServing, app.greetings]).toEqual([7, Array(7).fill('hello')]);
            };
            await expectOneInstanceDown(['env']);

            await project.publish('broken', { HARMLESS: 'edit' });
            await expectOneInstanceDown(['env']);

            await project.createConfig('mail', { MAIL_HOST: 'mail.example.com' });
            await expectOneInstanceDown(['env', 'mail']);

            const leader = await cluster.leader();
            await leader.kill();
            await cluster.leader();
            await expectOneInstanceDown(['env', 'mail']);
            await leader.start();

            failed = await app.replace(failed);
            await expectOneInstanceDown(['env', 'mail']);

            // The later changes still need their restarts, which continue after the undo. The replaced instance still counts, so they
            // go one at a time.
            await project.undo(index);
            await project.waitUntilSettled();
            expect(app.greetings).toEqual(Array(8).fill('hello'));
            expect(new Set(app.listStarts('broken')).size).toBe(2);
            expect(app.fewestServing).toBeGreaterThanOrEqual(6);
          },
          { startMs: 1_000 },
        ),
      {},
    ));
});

it('without a node, a holder drops its candidate, and an instance that waits for its turn does nothing', () =>
  withCluster({ size: 1 }, (cluster) => {
    const loseNode = async (project: RestartedProject): Promise<void> => {
      const { app } = project;
      await project.startRollout('hi', [{ percent: 100, seconds: 600 }]);
      await app.waitUntil('two instances have the candidate', () => app.listStarts('hi').length === 2);
      await (await cluster.leader()).kill();
      await app.waitUntilAllServe('hello');
      expect(app.listStarts('hello').toSorted()).toEqual(app.listStarts('hi').toSorted());
      expect(app.listStarts()).toHaveLength(4);
    };
    return withRestartedProject(cluster, 'shop', loseNode, { size: 3, startMs: 0 });
  }));
