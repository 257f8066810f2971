import { setTimeout as wait } from 'node:timers/promises';
import type { ClusterDto } from '../../apps/server/src/node/cluster/cluster.dto';
import { eventually } from '../support/common/eventually';
import { type RetryingWriter, startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import { replyText } from './clients/request';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import type { ClusterStatus } from './processes/cluster-status';
import { membersOf } from './processes/members-of';
import { storedRows } from './processes/stored-rows';

/** Several election timeouts: long enough for a disruptive node to cause an election. */
const settleMs = 5_000;

async function writersOn(cluster: ClusterOfProcesses, nodes = cluster.nodes): Promise<readonly RetryingWriter[]> {
  const project = await createProject(cluster.admin, 'membership', ['one', 'two']);
  return startWriters(cluster.admin, project, () => nodes.map(({ url }) => url));
}

async function leadership(cluster: ClusterOfProcesses): Promise<Pick<ClusterStatus, 'term' | 'leaderId'>> {
  const status = await cluster.status(await cluster.leader());
  return { term: status?.term ?? 0, leaderId: status?.leaderId ?? null };
}

/** Returns the audit records about a node, newest first, and checks that all nodes agree on them. */
async function auditRecordsOf(
  cluster: ClusterOfProcesses,
  nodes: readonly ClusterNode[],
  id: string,
): Promise<unknown> {
  const recordsOf = async ({ url }: ClusterNode, command: string): Promise<readonly AuditRecord[]> => {
    const reply = await cluster.admin.send(url, 'GET', `/v1/audit?command=member.${command}`);
    if (reply.type !== 'response' || reply.status !== 200) throw new Error(replyText(reply));
    return (reply.body['items'] as readonly AuditRecord[]).filter(({ subject }) => subject.id === id);
  };
  const commands = ['remove', 'promote', 'demote', 'add', 'announce'];
  const recordsByNode = await Promise.all(
    nodes.map(async (node) => (await Promise.all(commands.map((command) => recordsOf(node, command)))).flat()),
  );
  for (const other of recordsByNode.slice(1)) expect(other).toEqual(recordsByNode[0]);
  return recordsByNode[0]?.map(({ command, outcome, actorId }) => [
    command,
    outcome,
    actorId === null ? 'node' : 'user',
  ]);
}

interface AuditRecord {
  readonly command: string;
  readonly outcome: string;
  readonly actorId: string | null;
  readonly subject: { readonly id: string };
}

const lastFollower = async (cluster: ClusterOfProcesses): Promise<ClusterNode> =>
  (await cluster.followers()).at(-1) as ClusterNode;

const nodesExcept = (cluster: ClusterOfProcesses, node: ClusterNode): readonly ClusterNode[] =>
  cluster.nodes.filter((other) => other !== node);

describe('membership', () => {
  it('a node that was removed while down learns of it and does not disrupt the cluster', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const removed = await lastFollower(cluster);
      const others = nodesExcept(cluster, removed);
      const writers = await writersOn(cluster, others);
      const leader = await cluster.leader();
      const other = others.find((node) => node !== leader) as ClusterNode;
      await removed.kill();
      await wait(settleMs); // Let the leader notice that the node is down.
      const removalReply = await cluster.admin.send(leader.url, 'DELETE', `/v1/cluster/members/${other.id}`);
      expect(removalReply).toMatchObject({ status: 409, body: { code: 'quorum-at-risk' } });
      const transfer = { body: { to: removed.id } };
      const transferReply = await cluster.admin.send(leader.url, 'POST', '/v1/cluster/leader/transfer', transfer);
      expect(transferReply).toMatchObject({
        status: 503,
        body: { detail: expect.stringContaining('cannot be reached') },
      });
      await cluster.admin.do('DELETE', `/v1/cluster/members/${removed.id}`);
      const before = await leadership(cluster);
      await removed.spawn();
      await eventually('it logs its removal', () =>
        removed.log.includes(`Node ${removed.id} was removed from its cluster and has stopped serving.`),
      );
      await wait(settleMs);
      expect(await leadership(cluster)).toEqual(before);
      expect(await removed.isReady()).toBe(false);
      expect(await stopAndVerify(writers)).toEqual([]);
      await cluster.waitForConvergence(others);
    }));

  it('a wiped node that still has CLUSTER_PEERS neither forms a cluster nor votes', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const wiped = await lastFollower(cluster);
      const [survivor, down] = nodesExcept(cluster, wiped) as [ClusterNode, ClusterNode];
      await wiped.kill();
      await wiped.wipe();
      await wiped.spawn();
      await eventually('it logs that it must rejoin', () => /rejoin|CLUSTER_JOIN/i.test(wiped.log));
      expect(await wiped.isReady()).toBe(false);
      // If the wiped node voted, the remaining node would have a majority.
      await down.kill();
      if (!wiped.isRunning) await wiped.spawn();
      const statuses = async (): Promise<readonly ClusterStatus[]> => cluster.statuses([survivor, wiped]);
      await eventually('the remaining node has no leader', async () =>
        (await statuses()).some(({ nodeId, leaderId }) => nodeId === survivor.id && leaderId === null),
      );
      for (const until = performance.now() + settleMs; performance.now() < until; await wait(100))
        expect((await statuses()).filter(({ role }) => role === 'leader')).toEqual([]);
      const reply = await cluster.admin.send(survivor.url, 'GET', '/v1/projects', { timeoutMs: 15_000 });
      expect(reply.type === 'response' ? reply.status : replyText(reply)).toBe(503);
      await wiped.kill();
      await down.start();
      await cluster.leader();
      await cluster.waitForConvergence([survivor, down]);
    }));

  it('the other nodes find a node that restarts at a new address', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const moved = await lastFollower(cluster);
      const writers = await writersOn(cluster, nodesExcept(cluster, moved));
      const old = moved.raftAddress;
      await moved.stop();
      await cluster.move(moved.id);
      await moved.start();
      expect(moved.raftAddress).not.toBe(old);
      await eventually('the cluster knows its new address', async () => {
        const { members } = (await cluster.admin.do('GET', '/v1/cluster')) as unknown as ClusterStatus;
        return members.find(({ id }) => id === moved.id)?.raftAddress === moved.raftAddress;
      });
      expect(await stopAndVerify(writers)).toEqual([]);
      await cluster.waitForConvergence();
      // It can become the leader, which proves that the others connect to its new address.
      await cluster.admin.do('POST', '/v1/cluster/leader/transfer', { to: moved.id });
      await eventually('it is the leader', async () => (await cluster.leaderNow()) === moved);
    }));

  it('nodes that all restart at new addresses find each other through CLUSTER_PEERS', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const writers = await writersOn(cluster);
      await Promise.all(writers.map((writer) => writer.next()));
      await Promise.all(writers.map((writer) => writer.pause()));
      await Promise.all(cluster.nodes.map((node) => node.kill()));
      for (const { id } of cluster.nodes) await cluster.move(id);
      // All nodes move at once, so none knows the new addresses. Each must be configured with all of them.
      await Promise.all(cluster.nodes.map((node) => node.start()));
      await eventually('the cluster knows the new addresses', async () => {
        const { members } = (await cluster.admin.do('GET', '/v1/cluster')) as unknown as ClusterStatus;
        const moved = members.filter(({ id, raftAddress }) => raftAddress === cluster.node(id).raftAddress);
        return moved.length === 3;
      });
      for (const writer of writers) writer.start();
      await Promise.all(writers.map((writer) => writer.next()));
      expect(await stopAndVerify(writers)).toEqual([]);
      await cluster.waitForConvergence();
    }));

  it('a dead node is replaced under load by a new one, which votes only after the removal', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const dead = await lastFollower(cluster);
      const writers = await writersOn(cluster, nodesExcept(cluster, dead));
      await dead.kill();
      const reason = `node-4 cannot become a voter while another voter is unreachable. Restart or remove ${dead.id} first.`;
      await eventually('the leader misses the dead node', async () => {
        const { members } = (await cluster.admin.do('GET', '/v1/cluster')) as unknown as ClusterDto;
        return members.some(({ id, lastContactMs }) => id === dead.id && (lastContactMs ?? Infinity) > settleMs);
      });
      const fresh = await cluster.join('node-4');
      await fresh.start();
      await cluster.waitForLog(fresh, reason);
      await eventually('the status and a promotion report the reason', async (seen) => {
        const { promotionWarning } = await cluster.admin.do('GET', '/v1/cluster');
        const reply = await cluster.admin.send(fresh.url, 'POST', '/v1/cluster/members/node-4/promote');
        return promotionWarning === reason && reply.type === 'response' && seen(reply.body['detail']) === reason;
      });
      await wait(settleMs);
      expect((await membersOf(cluster))['node-4']).toBe('learner');
      await cluster.admin.do('DELETE', `/v1/cluster/members/${dead.id}`);
      await eventually('the new node is a voter', async () => (await membersOf(cluster))['node-4'] === 'voter');
      const alive = nodesExcept(cluster, dead);
      expect(await membersOf(cluster)).toEqual(Object.fromEntries(alive.map(({ id }) => [id, 'voter'])));
      await cluster.admin.do('POST', '/v1/cluster/members/node-4/demote');
      expect((await membersOf(cluster))['node-4']).toBe('learner');
      await cluster.admin.do('POST', '/v1/cluster/members/node-4/promote');
      expect((await membersOf(cluster))['node-4']).toBe('voter');
      expect(await auditRecordsOf(cluster, alive, 'node-4')).toEqual([
        ['member.promote@1', 'applied', 'user'],
        ['member.demote@1', 'applied', 'user'],
        ['member.announce@1', 'applied', 'node'],
      ]);
      // The leader may announce a founding member while that member announces itself.
      expect(await auditRecordsOf(cluster, alive, dead.id)).toEqual(
        expect.arrayContaining([
          ['member.remove@1', 'applied', 'user'],
          ['member.announce@1', 'applied', 'node'],
        ]),
      );
      expect(await stopAndVerify(writers)).toEqual([]);
      await cluster.waitForConvergence(alive);
      const [first, ...others] = await Promise.all(alive.map((node) => storedRows(node)));
      for (const other of others) expect(other).toEqual(first);
    }));

  it('a machine that lost its disk rejoins at its old address with a new node ID', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const wiped = await lastFollower(cluster);
      const writers = await writersOn(cluster, nodesExcept(cluster, wiped));
      const allAddresses = cluster.nodes.map(({ raftAddress }) => raftAddress).join();
      await wiped.kill();
      await wiped.wipe();
      await cluster.admin.do('DELETE', `/v1/cluster/members/${wiped.id}`);
      await wiped.start({ NODE_ID: 'node-2b', CLUSTER_PEERS: undefined, CLUSTER_JOIN: allAddresses });
      await eventually('it is a voter', async () => (await membersOf(cluster))['node-2b'] === 'voter');
      const names = [...nodesExcept(cluster, wiped).map(({ id }) => id), 'node-2b'].sort();
      expect(await membersOf(cluster)).toEqual(Object.fromEntries(names.map((id) => [id, 'voter'])));
      expect(await stopAndVerify(writers)).toEqual([]);
      await cluster.waitForConvergence();
    }));

  it('any node, including the leader, can be removed under load without client errors', () =>
    withCluster({ size: 4 }, async (cluster) => {
      const writers = await writersOn(cluster);
      const leader = await cluster.leader();
      const [follower] = (await cluster.followers()) as [ClusterNode];
      for (const leaving of [follower, leader]) {
        await Promise.all(writers.map((writer) => writer.next()));
        await cluster.admin.do('DELETE', `/v1/cluster/members/${leaving.id}`);
        expect(Object.keys(await membersOf(cluster))).not.toContain(leaving.id);
        await eventually(`${leaving.id} is out of service`, async () => !(await leaving.isReady()));
        await leaving.stop();
        expect(leaving.exitCode).toBe(0);
      }
      await Promise.all(writers.map((writer) => writer.next()));
      expect(await stopAndVerify(writers)).toEqual([]);
      const slowest = Math.max(...writers.map(({ slowestMs }) => slowestMs));
      console.log(`a follower and the leader left: 0 failed, slowest write ${Math.round(slowest)} ms`);
      const remaining = cluster.running;
      expect(remaining).toHaveLength(2);
      await cluster.waitForConvergence(remaining);
    }));
});
