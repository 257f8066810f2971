// An operator may leave one node on the previous release for as long as a downgrade should stay possible.
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../support/common/eventually';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { RolloutHolder } from '../support/safety/rollout-holder';
import { describeUnless } from '../support/runner/skip-reasons';
import { buildRelease, previousRelease as release, releasedBuilds, withoutRelease } from './builds/released-build';
import { withCluster } from './processes/cluster-of-processes';
import { waitForVersion } from './rollouts/mixed-builds';
import { StagedProject } from './rollouts/staged-project';

const stages = [10, 50, 100].map((percent) => ({ percent, seconds: 1 }));

/** Rolls a good and a crashing change out to four instances that are connected to one node. */
async function rollOutThrough(staged: StagedProject, nodeId: string): Promise<void> {
  const [good, bad] = [`good-${nodeId}`, `bad-${nodeId}`];
  for (const key of [good, bad]) await staged.createConfig(key);
  const instances: RolloutHolder[] = [];
  const connect = async (instance: string): Promise<RolloutHolder> => {
    const options = { instance, group: instance.slice(0, 2), keys: `${good},${bad}` };
    const holder = await RolloutHolder.connect(staged.cluster.node(nodeId).url, staged.project.apiKey, options);
    instances.push(holder);
    return holder;
  };
  try {
    for (const name of ['eu-1', 'eu-2', 'us-1', 'us-2']) await connect(name);
    const goodRollout = await staged.start(good, stages);
    const finished = await goodRollout.untilEnded();
    expect(finished).toMatchObject({ state: 'finished', apps: [{ holders: 4 }] });
    expect(JSON.stringify(finished)).not.toContain('unread');

    const badRollout = await staged.start(
      bad,
      [10, 100].map((percent) => ({ percent, seconds: 600 })),
    );
    let holder = await eventually(() => instances.find(({ held }) => held?.id === badRollout.id));
    for (let crashes = 0; crashes < 2; crashes++) {
      await holder.crash();
      holder = await connect(holder.identity.instance);
    }
    expect(await badRollout.untilEnded()).toMatchObject({
      state: 'halted',
      reason: expect.stringContaining(holder.identity.instance),
      // Each of the two groups has a holder.
      apps: [{ holders: 2 }],
    });
  } finally {
    await Promise.all(instances.map((instance) => instance.crash()));
  }
}

describeUnless(withoutRelease(release), `a cluster with a node of release ${release}`, () => {
  let directory: string;
  beforeAll(() => void (directory = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'))));
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  it('finishes a good rollout and halts a crashing one, whichever release leads', async () => {
    const releasedServer = buildRelease(release, directory);
    await withCluster({ size: 3, entryOf: (id) => (id === 'node-2' ? releasedServer : undefined) }, async (cluster) => {
      await waitForVersion(cluster, releasedBuilds[release].clusterVersion);
      const staged = await StagedProject.create(cluster);
      for (const [leader, other] of [
        ['node-1', 'node-2'],
        ['node-2', 'node-1'],
      ] as const) {
        if ((await cluster.leader()).id !== leader)
          await cluster.admin.do('POST', '/v1/cluster/leader/transfer', { to: leader });
        await rollOutThrough(staged, other);
        expect((await cluster.leader()).id).toBe(leader);
      }
    });
  });
});
