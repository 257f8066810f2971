import type { InstancesDto } from '../../apps/server/src/safety/instances/instances.dto';
import { connect } from '../../libs/client/src';
import { EventStream } from '../support/delivery/event-stream';
import { eventually } from '../support/common/eventually';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { withCluster } from './processes/cluster-of-processes';

it('every node lists the instances of all nodes, wherever their reports arrive, and reports unreachable nodes', () =>
  withCluster({ size: 3 }, async (cluster) => {
    const { admin, nodes } = cluster;
    const project = await createProject(admin, 'instances', ['app']);
    const configs = `/v1/projects/${project.projectId}/configs`;
    await admin.do('POST', configs, { key: 'app', schemaId: project.schemaId, content: { n: 1 } });
    const listAt = async (node: ClusterNode): Promise<InstancesDto> => {
      const path = `${node.url}/v1/projects/${project.projectId}/instances`;
      return (await (await fetch(path, { headers: admin.authorization })).json()) as InstancesDto;
    };
    const start = (url: string, instance: string) =>
      connect({ urls: url, apiKey: project.apiKey, app: 'shop', instance, waitMs: 60_000 });
    const clients = await Promise.all(nodes.map(({ url, id }) => start(url, id)));
    for (const node of nodes)
      await eventually(`${node.id} lists all`, async () => {
        const { items } = await listAt(node);
        return items.every((item) => item.node === item.instance && !item.lost) && items.length === 3;
      });
    const { modIndex } = await admin.do('PUT', `${configs}/app`, { content: { n: 2 }, expectedVersion: 1 });
    await eventually('all instances have applied the change', async () => {
      const { items } = await listAt(nodes[0] as ClusterNode);
      return items.length === 3 && items.every(({ appliedIndex }) => appliedIndex >= Number(modIndex));
    });
    // The stream and the report reach different nodes, as they can behind a load balancer.
    const [first, second, third] = nodes as [ClusterNode, ClusterNode, ClusterNode];
    const headers = { 'X-API-Key': project.apiKey, 'X-Config-App': 'far', 'X-Config-Instance': 'one' };
    const stream = await EventStream.open(`${first.url}/v1/watch`, { headers, lastEventId: '0' });
    await stream.first(1);
    const listFar = async () => (await listAt(third)).items.filter(({ app }) => app === 'far');
    expect(await listFar()).toMatchObject([{ node: first.id, appliedIndex: 0 }]);
    const report = { app: 'far', instance: 'one', index: Number(stream.lastEventId) };
    const sent = await fetch(`${second.url}/v1/watch/applied`, {
      method: 'POST',
      headers: { 'X-API-Key': project.apiKey, 'Content-Type': 'application/json' },
      body: JSON.stringify(report),
    });
    expect(sent.status).toBe(204);
    const [only, ...others] = await listFar();
    expect([only?.node, others]).toEqual([first.id, []]);
    expect(only?.appliedIndex).toBeGreaterThanOrEqual(report.index);
    stream.close();
    const follower = (await cluster.followers())[0] as ClusterNode;
    await follower.kill();
    const survivor = nodes.find((node) => node !== follower) ?? first;
    await eventually('the dead node is reported as unreachable', async () => {
      return (await listAt(survivor)).unreachableNodes.join() === follower.id;
    });
    await Promise.all(clients.map((client) => client.close()));
  }));

it('does not report a node that shut down cleanly as unreachable, even after a restart of the node that is asked', () =>
  withCluster({ size: 3 }, async (cluster) => {
    const { projectId } = await createProject(cluster.admin, 'instances', ['app']);
    const [stopped, asked] = (await cluster.followers()) as [ClusterNode, ClusterNode];
    await stopped.stop();
    await asked.stop();
    await asked.start();
    await eventually('no node is unreachable', async () => {
      const headers = cluster.admin.authorization;
      const response = await fetch(`${asked.url}/v1/projects/${projectId}/instances`, { headers });
      return response.ok && ((await response.json()) as InstancesDto).unreachableNodes.length === 0;
    });
  }));
