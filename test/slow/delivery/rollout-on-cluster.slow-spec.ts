// The one cluster test that runs for every change. Those in test/cluster add faults and other releases.
import { resolve } from 'node:path';
import { withCluster } from '../../cluster/processes/cluster-of-processes';
import { withStagedProject } from '../../cluster/rollouts/mixed-builds';
import { WebApp } from '../../cluster/rollouts/web-app';

const sdk = resolve('dist/libs/client');
const libraries = { holder: sdk, control: sdk };

it('halts a bad change and publishes a good one, with three nodes and real services under load', () =>
  withCluster({ size: 3 }, (cluster) =>
    withStagedProject(cluster, async (staged) => {
      const [good, bad] = await Promise.all([
        WebApp.rollOut(staged, 'good', { libraries }),
        WebApp.rollOut(staged, 'bad', { libraries, fault: 'errors' }),
      ]);
      await bad.expectHalt(/responses failed with the change, 0 of [\d,]+ without/);
      await good.expectFinish();
    }),
  ));
