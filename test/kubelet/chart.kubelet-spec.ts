import { chart } from '../helm/chart';
import { eventually } from '../support/common/eventually';
import { Guardian, release } from './guardian';
import { Load } from './load';
import { Namespace } from './namespace';

describe('the chart', () => {
  let namespace: Namespace;
  let guardian: Guardian;

  beforeAll(async () => {
    namespace = await Namespace.create();
    guardian = await namespace.explainFailureOf(() => Guardian.install(namespace));
  });
  afterAll(async () => {
    guardian?.close();
    await namespace?.delete();
  });

  const scaleTo = (count: number): Promise<string> =>
    namespace.helm('upgrade', release, chart, '--reuse-values', `--set=members.count=${count}`, '--wait');

  it('installs and passes helm test', () =>
    namespace.explainFailureOf(async () => {
      // Helm also exits with 0 if a chart has no tests.
      expect(await namespace.helm('test', release)).toMatch(/Phase:\s+Succeeded/);
    }));

  it('fails no read while a node is removed and its pod deleted, as its README describes', () =>
    namespace.explainFailureOf(async () => {
      const lastNode = `${release}-3`;
      const apiKey = await guardian.createProject('shop', 'env', { GREETING: 'first' });
      await scaleTo(4);
      await eventually('all nodes are healthy', async (seen) => {
        const { code, out } = seen(await guardian.attempt('cluster', 'status'));
        return code === 0 && out.includes(lastNode);
      });
      const load = await Load.start(namespace, { service: release, path: '/v1/read/env', apiKey });
      await load.continueFor(5);

      await guardian.cg('cluster', 'remove', lastNode, '--yes');
      // An operator does not lower the count in the same second, and the pod's deletion would hide a late probe.
      await load.continueFor(15);
      await scaleTo(3);
      await namespace.waitFor(`pod/${lastNode}`, 'delete');
      await load.continueFor(5);
      await load.expectNoFailure(250);
    }));
});
