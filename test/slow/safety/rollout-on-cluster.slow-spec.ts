// The one cluster test that runs for every change. Those in test/cluster add faults and other releases.
import { resolve } from 'node:path';
import { withCluster } from '../../cluster/processes/cluster-of-processes';
import { withStagedProject } from '../../cluster/rollouts/mixed-builds';
import type { StagedProject } from '../../cluster/rollouts/staged-project';
import { WebApp } from '../../cluster/rollouts/web-app';
import { eventually } from '../../support/common/eventually';
import { HealthReporter } from '../../support/safety/health-reporter';

const sdk = resolve('dist/libs/client');
const libraries = { holder: sdk, control: sdk };

/** Behind a load balancer, an instance's stream and its reports can reach different nodes. */
async function expectCountingAcrossNodes({ cluster, project }: StagedProject): Promise<void> {
  const instance = await HealthReporter.connect(cluster.node('node-2').url, project.apiKey, {
    instance: 'a',
    keys: 'other',
  });
  const preview = cluster.admin.do('POST', `/v1/projects/${project.projectId}/rollout-previews`, { keys: ['other'] });
  const { id, change } = await eventually(() => instance.window ?? undefined);
  const period = { seconds: 0, responses: { all: 0, bad: 0 } };
  const counters = { before: period, recent: period, since: period };
  await fetch(`${cluster.node('node-3').url}/v1/watch/counters`, {
    method: 'POST',
    headers: { 'X-API-Key': project.apiKey, 'Content-Type': 'application/json' },
    body: JSON.stringify({ ...instance.identity, window: id, change: change.index, used: [], counters }),
  });
  expect(await preview).toMatchObject({ countsWork: true, warnings: [] });
  await eventually('the node stops asking', () => instance.window === null);
  instance.stream.close();
}

it('halts a bad change and publishes a good one, with three nodes and real services under load', () =>
  withCluster({ size: 3 }, (cluster) =>
    withStagedProject(cluster, async (staged) => {
      await expectCountingAcrossNodes(staged);
      const [good, bad] = await Promise.all([
        WebApp.rollOut(staged, 'good', { libraries }),
        WebApp.rollOut(staged, 'bad', { libraries, fault: 'errors' }),
      ]);
      await bad.expectHalt(/responses failed with the change, 0 of [\d,]+ without/);
      await good.expectFinish();
    }),
  ));
