import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { newestClusterVersion } from '../../apps/server/src/common/release';
import { maxRank, rankOf } from '../../apps/server/src/safety/rollouts/rule/cuts.rules';
import { connect } from '../../libs/client/src';
import { eventually } from '../support/common/eventually';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { describeUnless } from '../support/runner/skip-reasons';
import { buildRelease, releasedBuilds, previousRelease as release, withoutRelease } from './builds/released-build';
import { Rollout } from './clients/rollout';
import { engines } from './rollouts/engines';
import {
  fragileKey,
  key,
  startAgent,
  startFragileService,
  startService,
  upgrade,
  waitForInstances,
  waitForVersion,
  withStagedProject,
} from './rollouts/mixed-builds';
import type { StagedProject } from './rollouts/staged-project';
import { sampleBySeed } from './seed';
import { hangTimeoutMs } from './timeout';

const stages = [
  { percent: 10, seconds: 15 },
  { percent: 50, seconds: 2 },
  { percent: 100, seconds: 2 },
];
const switched = ['initial', 'candidate'];

let directory: string;
let releasedDist: string;
let releasedServer: string;
let connectReleased: typeof connect;
const releasedFile = (path: string): string => join(releasedDist, path);
const namesOf = (count: number): readonly string[] => Array.from({ length: count }, (_, n) => `pod-${n}`);

/** Starts ten services, half of them with the released library, two released agents and four fragile services. */
async function startFleet(staged: StagedProject) {
  await staged.createConfig(fragileKey);
  const services = await Promise.all(
    namesOf(10).map((name, n) => startService(n % 2 === 0 ? connectReleased : connect, staged, 'mixed', name)),
  );
  const agents = namesOf(2).map((name) => startAgent(releasedFile('apps/cli/cg.js'), staged, name));
  await eventually('the agents have started their services', () => agents.every((starts) => starts().length > 0));
  await waitForInstances(staged, 12, 'connected');
  const fragile = await Promise.all(
    namesOf(4).map((name) => startFragileService(releasedFile('libs/client'), staged, name)),
  );
  const histories = (): readonly (readonly string[])[] => [
    ...services.map(({ seen }) => seen),
    ...agents.map((starts) => starts()),
  ];
  const countReached = (): number => histories().filter((origins) => origins.includes('candidate')).length;
  return { services, fragile, histories, countReached };
}

type MixedFleet = Awaited<ReturnType<typeof startFleet>>;

async function startPaused(staged: StagedProject, configKey: string): Promise<Rollout> {
  const rollout = await staged.start(configKey, stages);
  await rollout.control('pause');
  return rollout;
}

/** Every instance must have switched exactly once. */
async function expectFinish(rollout: Rollout, { services, histories, countReached }: MixedFleet) {
  expect(await rollout.untilEnded()).toMatchObject({ state: 'finished', reason: null });
  await eventually(() => countReached() === 12 && services.every(({ config }) => config.version(key) === 2));
  expect(histories()).toEqual(Array(12).fill(switched));
}

/** The controls would count as lost too if the released library did not report for them. */
async function expectHaltAfterOneCrash(rollout: Rollout, { fragile }: MixedFleet) {
  const { state, stage, reason } = await rollout.untilEnded();
  const crashed = fragile.filter(({ hasCrashed }) => hasCrashed()).map(({ instance }) => instance);
  expect({ state, stage, reason, crashes: crashed.length }).toEqual({
    state: 'halted',
    stage: 1,
    reason: expect.stringContaining(
      `fragile: 1 of 1 processes crashed or went silent with the change, 0 of 3 without: ${crashed[0]}.`,
    ),
    crashes: 1,
  });
}

async function expectHealthFromAllClients(staged: StagedProject, { services }: MixedFleet): Promise<void> {
  for (const { config } of services)
    config.on(key, () => {
      throw new Error('Unusable.');
    });
  const index = await staged.publish(key, { origin: 'emergency' }, 2);
  await eventually(() => services.every(({ config }) => config.version(key) === 3));
  await staged.waitForHealth(index, 'worse');
  const worseApps = (await staged.healthOf(index))?.apps.filter(({ state }) => state === 'worse');
  expect(worseApps).toMatchObject([{ app: 'mixed', signal: 'listener', after: { all: 10 } }]);
}

async function rollOutToMixedFleet(staged: StagedProject): Promise<void> {
  const { admin } = staged.cluster;
  const fleet = await startFleet(staged);
  const good = await Rollout.open(admin, staged.toRequest(key, stages));
  const startRanked = (count: number, from: number, to: number) => {
    const names = namesOf(1_000).filter((instance) => {
      const share = rankOf(good.id, { app: 'growing', instance }) / maxRank;
      return share > from && share < to;
    });
    return Promise.all(names.slice(0, count).map((name) => startService(connectReleased, staged, 'growing', name)));
  };
  // High ranks put this app's cut above all instances that start later.
  const early = await startRanked(2, 0.9, 1);
  await good.start();
  await good.control('pause');
  const growing = [early, await startRanked(1, 0, 0.1), await startRanked(17, 0.1, 0.9)];

  for (const { startWork } of fleet.fragile) startWork();
  await expectHaltAfterOneCrash(await staged.start(fragileKey, stages), fleet);

  expect(growing.map((batch) => batch.filter(({ seen }) => seen.includes('candidate')).length)).toEqual([1, 1, 0]);
  expect(fleet.countReached()).toBe(2);
  expect(await good.get()).toMatchObject({
    bystanders: [],
    apps: [
      { app: 'growing', total: 20, holders: 2 },
      { app: 'mixed', total: 10, holders: 1 },
      { app: 'released-agent', total: 2, holders: 1 },
    ],
  });
  await good.control('resume');
  await expectFinish(good, fleet);
  expect([...fleet.services, ...growing.flat()].flatMap(({ warnings }) => warnings)).toEqual([]);
}

async function upgradeDuringRollouts(staged: StagedProject): Promise<void> {
  const { cluster } = staged;
  await staged.createConfig('rejected');
  const fleet = await startFleet(staged);
  const good = await startPaused(staged, key);
  const crashing = await startPaused(staged, fragileKey);
  const rejected = await startPaused(staged, 'rejected');
  await eventually(() => fleet.countReached() === 2);

  const [leader, [first, last]] = [await cluster.leader(), await cluster.followers()];
  await upgrade(first!);
  await upgrade(leader);
  expect(fleet.services.filter(({ config }) => config.reject('rejected', 'Too large.'))).toHaveLength(1);
  expect((await rejected.untilEnded()).reason).toContain('Too large.');
  for (const { startWork } of fleet.fragile) startWork();
  await upgrade(last!);
  await waitForVersion(cluster, newestClusterVersion);
  expect(fleet.countReached()).toBe(2);

  await good.control('resume');
  await expectFinish(good, fleet);
  await expectHaltAfterOneCrash(crashing, fleet);
  await expectHealthFromAllClients(staged, fleet);
  await cluster.waitForConvergence();
}

describeUnless(withoutRelease(release), `rollouts and release ${release}`, () => {
  beforeAll(() => {
    directory = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'));
    releasedServer = buildRelease(release, directory);
    releasedDist = join(directory, release, 'dist');
    connectReleased = (createRequire(__filename)(releasedFile('libs/client')) as { connect: typeof connect }).connect;
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  describe.each(sampleBySeed(Object.entries(engines)))('with %s', (_engine, withEngine) => {
    it(
      'its library and agent are holders and controls, and keep to the share in a growing app',
      () => withEngine((cluster) => withStagedProject(cluster, rollOutToMixedFleet), { size: 1 }),
      2 * hangTimeoutMs,
    );

    it(
      'its rollouts survive a rolling upgrade, and then a good one finishes and a bad one halts',
      () =>
        withEngine(
          async (cluster) => {
            await waitForVersion(cluster, releasedBuilds[release].clusterVersion);
            await withStagedProject(cluster, upgradeDuringRollouts);
          },
          { entryOf: () => releasedServer },
        ),
      2 * hangTimeoutMs,
    );
  });
});
