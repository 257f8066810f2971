// Release 0.9.0 hid a stop as soon as its config was edited, and deleted the row only with the app's next turn. An upgrade
// must tell such rows from those of a stop that still holds.
import { newestClusterVersion } from '../../../apps/server/src/common/release';
import { eventually } from '../../support/common/eventually';
import { HealthReporter } from '../../support/safety/health-reporter';
import type { ClusterOfProcesses } from '../processes/cluster-of-processes';
import { upgrade, waitForVersion } from '../rollouts/mixed-builds';
import { RestartedProject } from './restarted-project';

/** Sends the requests of 0.9.0's Spring starter, which exits in order to restart, and never reports `unready`. */
class Starters {
  readonly #connected: HealthReporter[] = [];

  constructor(
    private readonly cluster: ClusterOfProcesses,
    private readonly apiKey: string,
  ) {}

  /** Connects a new process of the instance. */
  async start(instance: string): Promise<HealthReporter> {
    const { url } = await this.cluster.leader();
    const starter = await HealthReporter.connect(url, this.apiKey, { instance, takesTurns: true });
    this.#connected.push(starter);
    return starter;
  }

  async startWaiting(instance: string, index: number): Promise<HealthReporter> {
    const starter = await this.start(instance);
    await starter.post('applied', { index, unreadKeys: ['env'] });
    return starter;
  }

  /** Takes a turn, exits, and starts again with this result. */
  async restart(starter: HealthReporter, index: number, result: 'healthy' | 'failed'): Promise<void> {
    const { instance } = starter.identity;
    await eventually(`${instance} has a turn`, async (seen) => {
      const { status } = seen(await starter.askForTurn({ index, keys: ['env'], exits: true }));
      expect(status).not.toBe('stopped');
      return status === 'granted';
    });
    await starter.post('applied', { index, leaving: true });
    starter.stream.close();

    const successor = await this.start(instance);
    const failure = result === 'failed' ? { kind: 'start' } : undefined;
    await successor.reportRestart(result, { index, failure, serviceUptimeMs: 0 });
    await successor.post('applied', { index, leaving: result === 'failed' });
    if (result === 'failed') successor.stream.close();
  }

  close(): void {
    for (const { stream } of this.#connected) stream.close();
  }
}

/** Returns the log index of the edit that released the stop. No instance asks for it, so the stop's row stays. */
async function stopAndRelease(project: RestartedProject, starters: Starters): Promise<number> {
  const broken = await project.publish('broken');
  await starters.restart(await starters.startWaiting('web-1', broken), broken, 'failed');
  expect((await project.listInstances()).restarts).toMatchObject([{ state: 'stopped' }]);
  const fix = await project.publish('hi');
  expect((await project.listInstances()).restarts).toEqual([]);
  return fix;
}

async function expectStopToHoldUntilHolderIsBack(project: RestartedProject, broken: number): Promise<void> {
  const { app } = project;
  const [holder] = app.listStarts();
  const waitForFailedStarts = async (): Promise<void> => {
    const startCount = app.listStarts().length;
    await app.waitUntil('the holder has started three more times', () => app.listStarts().length >= startCount + 3);
  };
  // The leader upgrades the rows within two seconds, and each start of the holder takes longer.
  await waitForFailedStarts();
  const edit = await project.publish('broken', { HARMLESS: 'edit' });
  await waitForFailedStarts();
  expect(await project.waitUntilStopped()).toMatchObject({ changes: [broken], laterChanges: [edit] });

  app.hold();
  await project.publish('hi', { HOLD_FILE: 'hold' });
  await app.waitUntil('the holder starts with the fix', () => app.listStarts('hi').length > 0);
  expect((await project.listInstances()).restarts).toMatchObject([
    { blockers: [{ instance: holder, reason: 'failed' }] },
  ]);
  expect(new Set(app.listStarts())).toEqual(new Set([holder]));

  app.release();
  await app.waitUntilAllServe('hi');
  await project.waitUntilSettled();
  expect(app.fewestServing).toBe(app.instances.length - 1);
}

/** The cluster has one node of the previous release, and `cg` is the path of that release's program. */
export async function upgradeWithStops(cluster: ClusterOfProcesses, cg: string): Promise<void> {
  const agents = { size: 3, startMs: 500, flags: ['--max-unavailable', '1', '--unready-for', '0s'], cg };
  const stopped = await RestartedProject.create(cluster, 'stopped', agents);
  const released = await RestartedProject.create(cluster, 'released', { size: 0 });
  const starters = new Starters(cluster, released.project.apiKey);
  for (const project of [stopped, released]) await project.createConfig('env', { GREETING: 'hello' });

  const work = async (): Promise<void> => {
    const broken = await stopped.publish('broken');
    await stopped.waitUntilStopped();
    const fix = await stopAndRelease(released, starters);

    await upgrade(await cluster.leader());
    await waitForVersion(cluster, newestClusterVersion);

    // Both wait from the start, because a stop also ends once no instance waits.
    const waiting = [await starters.startWaiting('web-2', fix), await starters.startWaiting('web-3', fix)];
    for (const starter of waiting) await starters.restart(starter, fix, 'healthy');
    expect((await released.listInstances()).restarts).toEqual([]);

    await expectStopToHoldUntilHolderIsBack(stopped, broken);
  };
  try {
    await stopped.run(work);
  } finally {
    starters.close();
    await released.app.close();
  }
}
