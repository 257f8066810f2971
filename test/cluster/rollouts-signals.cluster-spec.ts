// Real HTTP services report signals while the releases of the libraries and nodes differ, or the leader changes.
import { mkdtempSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { newestClusterVersion } from '../../apps/server/src/common/release';
import { eventually } from '../support/common/eventually';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { describeUnless } from '../support/runner/skip-reasons';
import { buildRelease, releasedBuilds, previousRelease as release, withoutRelease } from './builds/released-build';
import { withCluster } from './processes/cluster-of-processes';
import { engines } from './rollouts/engines';
import { key, startAgent, waitForVersion, withStagedProject } from './rollouts/mixed-builds';
import type { StagedProject } from './rollouts/staged-project';
import { WebApp, type WebAppOptions } from './rollouts/web-app';
import { sampleBySeed } from './seed';
import { hangTimeoutMs } from './timeout';

jest.setTimeout(3 * hangTimeoutMs);

const currentLibrary = resolve('dist/libs/client');
const allCurrent = { holder: currentLibrary, control: currentLibrary };
const failedResponses = /responses failed with the change/;
const refusedRequests = /refused .*--ignore refusals/;
const longStage = [{ percent: 100, seconds: 3_600 }];
const sampledEngines = sampleBySeed(Object.entries(engines));

let directory: string;
let releasedServer: string;
let releasedHolder: WebAppOptions['libraries'];
let releasedControl: WebAppOptions['libraries'];
const releasedFile = (path: string): string => join(directory, release, 'dist', path);

async function expectAgentRejection(staged: StagedProject): Promise<void> {
  const validate = `grep -q initial '${join(staged.cluster.directory, 'strict-menu.json')}'`;
  const starts = startAgent(releasedFile('apps/cli/cg.js'), staged, 'strict', ['--validate', validate]);
  await eventually('the agent has started its service', () => starts().length > 0);
  await eventually('the agent can take part', async () => {
    const path = `/v1/projects/${staged.project.projectId}/rollout-previews`;
    return (await staged.send('POST', path, { keys: [key] })).status === 200;
  });
  const rollout = await staged.start(key, longStage);
  const { reason } = await rollout.untilEnded();
  expect(reason).toContain('released-agent/strict rejected the change');
  expect(starts()).toEqual(['initial']);
}

async function rollOutToMixedApps(staged: StagedProject): Promise<void> {
  await waitForVersion(staged.cluster, newestClusterVersion);
  const [good, releasedErrors, releasedStalls, currentErrors] = await Promise.all([
    WebApp.rollOut(staged, 'good', { libraries: releasedHolder }),
    WebApp.rollOut(staged, 'released-errors', { libraries: releasedHolder, fault: 'some errors' }),
    WebApp.rollOut(staged, 'released-stalls', { libraries: releasedHolder, fault: 'stalls' }),
    WebApp.rollOut(staged, 'current-errors', { libraries: releasedControl, fault: 'errors' }),
  ]);
  const comparedWithControl = /responses failed with the change, 0 of [\d,]+ without/;
  await good.expectFinish();
  await releasedErrors.expectHalt(comparedWithControl);
  await releasedStalls.expectHalt(/seconds were stalled with the change/);
  await currentErrors.expectHalt(comparedWithControl);
  // The agent starts last, because it follows every config and would take part in the other rollouts.
  await expectAgentRejection(staged);
}

/** The services connect to a node of one release, while a node of the other release leads. */
async function rollOutThroughOtherRelease(staged: StagedProject): Promise<void> {
  const { cluster } = staged;
  await waitForVersion(cluster, releasedBuilds[release].clusterVersion);
  for (const [leader, other] of [
    ['node-1', 'node-2'],
    ['node-2', 'node-1'],
  ] as const) {
    if ((await cluster.leader()).id !== leader)
      await cluster.admin.do('POST', '/v1/cluster/leader/transfer', { to: leader });
    const options = { libraries: releasedControl, urls: [cluster.node(other).url] };
    const [good, bad] = await Promise.all([
      WebApp.rollOut(staged, `good-${other}`, options),
      WebApp.rollOut(staged, `bad-${other}`, { ...options, fault: 'errors' }),
    ]);
    await good.expectFinish();
    await bad.expectHalt(failedResponses);
    expect((await cluster.leader()).id).toBe(leader);
  }
}

async function replaceLeaderDuringRollouts(staged: StagedProject): Promise<void> {
  const { cluster } = staged;
  await waitForVersion(cluster, newestClusterVersion);
  // A failure that begins late does not halt immediately, so the next leader inherits it.
  const late = await WebApp.rollOut(staged, 'late', { libraries: allCurrent, firstStageSeconds: 400 });
  await late.waitForWork(45);
  late.setFault('errors');
  const [errors, refusals, intended] = await Promise.all([
    WebApp.rollOut(staged, 'errors', { libraries: allCurrent, fault: 'some errors' }),
    WebApp.rollOut(staged, 'refusals', { libraries: allCurrent, fault: 'refusals' }),
    WebApp.rollOut(staged, 'intended', { libraries: allCurrent, fault: 'refusals', ignore: ['refusals'] }),
  ]);
  // A new leader that forgot the debts would pass these stages.
  await errors.waitUntilOverdue(failedResponses);
  await refusals.waitUntilOverdue(refusedRequests);
  expect(await late.rollout.get()).toMatchObject({ state: 'running' });

  const leader = await cluster.leader();
  await leader.kill();
  expect((await cluster.leader()).id).not.toBe(leader.id);
  await cluster.heal();

  await intended.expectFinish();
  await errors.expectHalt(failedResponses);
  await late.expectHalt(failedResponses);
  // Inherited refusals halt only after ten minutes.
  await refusals.waitUntilOverdue(refusedRequests);
  await cluster.waitForConvergence();
}

describeUnless(withoutRelease(release), `signals and release ${release}`, () => {
  beforeAll(() => {
    directory = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'));
    releasedServer = buildRelease(release, directory);
    releasedHolder = { ...allCurrent, holder: releasedFile('libs/client') };
    releasedControl = { ...allCurrent, control: releasedFile('libs/client') };
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  describe.each(sampledEngines)('with %s', (_engine, withEngine) => {
    it('its library and agent halt bad changes in a mixed fleet, and let a good one finish', () =>
      withEngine((cluster) => withStagedProject(cluster, rollOutToMixedApps), { size: 1 }));
  });

  it('its nodes exchange signals with current nodes, whichever release leads', () =>
    withCluster({ size: 3, entryOf: (id) => (id === 'node-2' ? releasedServer : undefined) }, (cluster) =>
      withStagedProject(cluster, rollOutThroughOtherRelease),
    ));
});

describe.each(sampledEngines)('signals and a killed leader, with %s', (_engine, withEngine) => {
  it('the next leader halts or holds the failing rollouts in the same stage, unless they ignore the signal', () =>
    withEngine((cluster) => withStagedProject(cluster, replaceLeaderDuringRollouts), {}));
});
