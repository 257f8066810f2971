import { randomBytes } from 'node:crypto';
import { setPriority } from 'node:os';
import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../../support/eventually';
import { codeOf, replyText } from './request';
import { startWriters, stopAndVerify } from './retrying-writer';
import { createProject } from './workload';
import type { ClusterNode } from '../processes/cluster-node';
import type { ClusterOfProcesses } from '../processes/cluster-of-processes';

/** More than the 64 MiB that the log retains, so that a joining node needs a snapshot. */
const logFill = { updates: 90, contentBytes: 900 * 1024 };
/** Additional configs, to make the snapshot larger. */
const configs = { count: 3_000, concurrency: 32 };
const baselineMs = 15_000;
/**
 * Each of the four writers starts a write at this interval, whether or not the previous one has finished. Latency is
 * measured from when a write was due.
 */
const everyMs = 20;
const joinTimeoutMs = 120_000;

async function fillLog(cluster: ClusterOfProcesses, projectId: string, schemaId: string): Promise<void> {
  const configs = `/v1/projects/${projectId}/configs`;
  const content = (): object => ({ text: randomBytes(logFill.contentBytes / 2).toString('hex') });
  await cluster.admin.do('POST', configs, { key: 'large', schemaId, content: content() });
  for (let version = 1; version <= logFill.updates; version += 1)
    await cluster.admin.do('PUT', `${configs}/large`, { content: content(), expectedVersion: version });
}

async function fillState(cluster: ClusterOfProcesses, projectId: string, schemaId: string): Promise<void> {
  let next = 0;
  const create = async (): Promise<void> => {
    for (let n = next++; n < configs.count; n = next++)
      await cluster.admin.do('POST', `/v1/projects/${projectId}/configs`, {
        key: `config-${n}`,
        schemaId,
        content: { n, text: 'x'.repeat(1_000) },
      });
  };
  await Promise.all(Array.from({ length: configs.concurrency }, create));
}

/** Starts a node that waits to join, so that its startup is not part of the measurement. */
async function startWaitingNode(cluster: ClusterOfProcesses, id: string, priority?: number): Promise<ClusterNode> {
  const node = await cluster.add(id, { CLUSTER_JOIN: '127.0.0.1:1', LOG_LEVEL: 'info' });
  await node.spawn();
  if (node.pid !== undefined && priority !== undefined) setPriority(node.pid, priority);
  await eventually('it waits', () => /not added to the cluster yet/.test(node.log));
  return node;
}

async function addMember(cluster: ClusterOfProcesses, leader: ClusterNode, node: ClusterNode): Promise<void> {
  const body = { id: node.id, raftAddress: node.raftAddress, apiAddress: node.url };
  const reply = await cluster.admin.send(leader.url, 'POST', '/v1/cluster/members', { body, timeoutMs: joinTimeoutMs });
  // Joining may outlast the request, and continues in the background.
  const isAccepted = reply.type === 'response' && (reply.status === 200 || codeOf(reply) === 'outcome-unknown');
  if (!isAccepted) throw new Error(replyText(reply));
  await eventually(
    'it is a voter',
    async () => {
      const members = (await cluster.status(leader))?.members ?? [];
      return members.some(({ id, role }) => id === node.id && role === 'voter');
    },
    joinTimeoutMs,
  );
}

export interface JoinResult {
  readonly joinedMs: number;
  /** Write latencies in milliseconds, before and during the join. */
  readonly before: readonly number[];
  readonly during: readonly number[];
  /** Lost or duplicated writes. */
  readonly problems: readonly string[];
  readonly hasSameLeader: boolean;
}

/** Adds a fourth node while clients write to the leader. Throws unless it installs a snapshot and converges. */
export async function joinUnderLoad(cluster: ClusterOfProcesses, priority?: number): Promise<JoinResult> {
  const project = await createProject(cluster.admin, 'joined', ['one', 'two', 'three', 'four']);
  await fillState(cluster, project.projectId, project.schemaId);
  await fillLog(cluster, project.projectId, project.schemaId);
  const leader = await cluster.leader();
  const fourth = await startWaitingNode(cluster, 'node-4', priority);
  const writers = await startWriters(cluster.admin, project, () => [leader.url], { everyMs });
  const drainLatencies = (): number[] => writers.flatMap((writer) => writer.drainLatencies());
  await wait(2_000);
  drainLatencies();
  await wait(baselineMs);
  const before = drainLatencies();
  const startedAt = performance.now();
  await addMember(cluster, leader, fourth);
  const joinedMs = performance.now() - startedAt;
  // Include the writes that were due before the join finished, and none due later.
  await Promise.all(writers.map((writer) => writer.pause()));
  const during = drainLatencies();
  const problems = await stopAndVerify(writers);
  await cluster.waitForLog(fourth, 'state replaced by a snapshot from the leader');
  await cluster.waitForConvergence();
  return { joinedMs, before, during, problems, hasSameLeader: (await cluster.leader()) === leader };
}
