import { Driver } from '../conformance/driver';
import type { ListenerCall } from '../conformance/protocol';
import { eventually } from '../support/common/eventually';
import { itUnless, withoutTools } from '../support/runner/skip-reasons';
import { createProject } from './clients/workload';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';

const key = 'counter';

/** Reads the bound value until it is `next`, while the driver's clock follows real time. No read may fail. */
async function untilChanged(driver: Driver, next: number): Promise<void> {
  let advancedAt = performance.now();
  await eventually(`the service has ${next}`, async () => {
    const ms = Math.floor(performance.now() - advancedAt);
    advancedAt += ms;
    await driver.send({ command: 'advance', ms });
    const value = Number(await driver.send<string>({ command: 'bound', key }));
    expect([next - 1, next]).toContain(value);
    return value === next;
  });
}

async function expectFailover(cluster: ClusterOfProcesses, driver: Driver): Promise<void> {
  const { admin, nodes } = cluster;
  const { projectId, apiKey } = await createProject(admin, 'services', []);
  const schema = await admin.do('POST', '/v1/schemas', { name: 'number', content: { type: 'number' } });
  const configs = `/v1/projects/${projectId}/configs`;
  await admin.do('POST', configs, { key, schemaId: schema['id'], content: 1 });
  // A driver tries the nodes in order, so its first stream is on the leader.
  const urls = [...new Set([await cluster.leader(), ...nodes].map(({ url }) => url))];
  await driver.send({ command: 'connect', options: { urls, apiKey, app: 'shop' }, env: {} });
  await driver.send({ command: 'listen', key });

  const versions = [2, 3, 4];
  for (const version of versions) {
    const leader = await cluster.leader();
    await leader.kill();
    const write = admin.do('PUT', `${configs}/${key}`, { content: version, expectedVersion: version - 1 });
    await Promise.all([write, untilChanged(driver, version)]);
    await leader.start();
  }
  const calls = await driver.send<ListenerCall[]>({ command: 'calls' });
  expect(calls.map(({ after }) => Number(after))).toEqual(versions);
}

for (const [sdk, tool] of Object.entries({ go: 'go', java: 'javac', python: 'python3' }))
  itUnless(withoutTools(tool), `the ${sdk} SDK keeps its values and gets each change once as leaders are killed`, () =>
    withCluster({ size: 3 }, async (cluster) => {
      const driver = new Driver(sdk);
      try {
        await expectFailover(cluster, driver);
      } finally {
        driver.kill();
      }
    }),
  );
