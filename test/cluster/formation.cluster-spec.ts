import { eventually } from '../support/common/eventually';
import type { Administrator } from './clients/administrator';
import { codeOf, type NodeResponse, replyText } from './clients/request';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import type { ClusterStatus } from './processes/cluster-status';

async function send(
  admin: Administrator,
  node: ClusterNode,
  method: string,
  path: string,
  body?: unknown,
): Promise<NodeResponse> {
  const reply = await admin.send(node.url, method, path, { body, timeoutMs: 15_000 });
  if (reply.type !== 'response') throw new Error(`${node.id}: ${method} ${path}: ${replyText(reply)}`);
  return reply;
}

/** Writes through each node, and expects every node to see all writes. */
async function expectWritesReplicate(cluster: ClusterOfProcesses, round: string, names: string[]): Promise<void> {
  for (const node of cluster.running) {
    const name = `${round} on ${node.id}`;
    expect(await send(cluster.admin, node, 'POST', '/v1/projects', { name })).toMatchObject({ status: 201 });
    names.push(name);
  }
  for (const node of cluster.running) {
    const { body } = await send(cluster.admin, node, 'GET', '/v1/projects?limit=200');
    const projectNames = (body['items'] as { name: string }[]).map((project) => project.name);
    expect({ at: node.id, found: projectNames.sort() }).toEqual({ at: node.id, found: [...names].sort() });
  }
}

const membersAt = async (cluster: ClusterOfProcesses, node: ClusterNode): Promise<readonly string[]> => {
  const { members } = (await send(cluster.admin, node, 'GET', '/v1/cluster')).body as unknown as ClusterStatus;
  return members.map(({ id, role }) => `${id} ${role}`).sort();
};

/** Returns the membership and leadership changes that administrators made, from the audit log, newest first. */
async function adminChanges(cluster: ClusterOfProcesses, node: ClusterNode): Promise<readonly string[]> {
  const { body } = await send(cluster.admin, node, 'GET', '/v1/audit?limit=200');
  const records = body['items'] as { command: string; actorId: string | null; outcome: string }[];
  return records
    .filter(({ command, actorId }) => /^(member|leadership)\./.test(command) && actorId !== null)
    .map(({ command, outcome }) => `${command} ${outcome}`);
}

it('an administrator can add a node that does not know its peers, and transfer leadership to it', () =>
  withCluster({ size: 1 }, async (cluster) => {
    const [one] = cluster.nodes as [ClusterNode];
    // The join address is unreachable, so the node waits.
    const second = await cluster.add('node-2', { CLUSTER_JOIN: '127.0.0.1:1' });
    await second.spawn();
    await eventually('it reports that it is waiting to join', async () => {
      const reply = await cluster.admin.send(second.url, 'GET', '/ready');
      return (
        reply.type === 'response' && /waiting to be added|not added to the cluster yet/.test(JSON.stringify(reply.body))
      );
    });
    expect((await send(cluster.admin, second, 'GET', '/health')).status).toBe(200);
    expect((await send(cluster.admin, second, 'GET', '/v1/projects')).status).toBe(503);
    const dto = { id: 'node-2', raftAddress: second.raftAddress, apiAddress: second.url };
    const wrongId = await send(cluster.admin, one, 'POST', '/v1/cluster/members', { ...dto, id: 'node-3' });
    expect([wrongId.status, codeOf(wrongId)]).toEqual([409, 'node-not-joinable']);
    expect((await send(cluster.admin, one, 'POST', '/v1/cluster/members', dto)).status).toBe(200);
    await second.untilReady();
    expect((await send(cluster.admin, one, 'POST', '/v1/cluster/members', dto)).status).toBe(200);
    await eventually('it is a voter', async () => (await membersAt(cluster, second)).includes('node-2 voter'));
    const moved = await send(cluster.admin, one, 'POST', '/v1/cluster/leader/transfer', { to: 'node-2' });
    expect(moved).toMatchObject({ status: 200, body: { leaderId: 'node-2' } });
    await expectWritesReplicate(cluster, 'both', []);
    // Even the leader can be removed, and the other node continues.
    const removed = await send(cluster.admin, second, 'DELETE', '/v1/cluster/members/node-2');
    expect(removed.status).toBe(200);
    expect(await membersAt(cluster, one)).toEqual(['node-1 voter']);
    const last = await send(cluster.admin, one, 'DELETE', '/v1/cluster/members/node-1');
    expect([last.status, codeOf(last)]).toEqual([409, 'last-voter']);
    expect(await adminChanges(cluster, one)).toEqual([
      'member.remove@1 applied',
      'leadership.transfer@1 applied',
      'member.add@1 applied',
    ]);
  }));

it('a standalone node grows into a cluster and keeps its data', () =>
  withCluster({ size: 1 }, async (cluster) => {
    const [one] = cluster.nodes as [ClusterNode];
    const names: string[] = [];
    await one.stop();
    await one.start({ CLUSTER_SECRET: undefined, RAFT_LISTEN: undefined, RAFT_ADVERTISE: undefined });
    await cluster.admin.logIn();
    await expectWritesReplicate(cluster, 'alone', names);
    await one.stop();
    await one.start();
    await cluster.admin.logIn();
    for (const id of ['node-2', 'node-3']) await (await cluster.join(id)).start();
    await eventually(
      'all three are voters',
      async () => (await membersAt(cluster, one)).join() === 'node-1 voter,node-2 voter,node-3 voter',
    );
    await one.kill();
    await eventually('there is a new leader', async () => ((await cluster.leaderNow()) ?? one) !== one);
    await expectWritesReplicate(cluster, 'without it', names);
    await one.start();
    await cluster.waitForConvergence();
  }));

it('a node with a wrong advertised address cannot join until it is corrected', () =>
  withCluster({ size: 1 }, async (cluster) => {
    const [one] = cluster.nodes as [ClusterNode];
    const second = await cluster.join('node-2');
    // By default a node advertises a loopback address, which every other node takes for its own machine.
    await second.spawn({ RAFT_ADVERTISE: one.raftAddress });
    await cluster.waitForLog(second, `the cluster cannot reach node-2 at ${one.raftAddress}`);
    expect(await membersAt(cluster, one)).toEqual(['node-1 voter']);
    await second.stop();
    await second.start();
    await eventually('it is a voter', async () => (await membersAt(cluster, second)).includes('node-2 voter'));
  }));
