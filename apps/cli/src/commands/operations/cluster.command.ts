import type { Command } from 'commander';
import { abortCommand } from '../../terminal/command-error';
import { requireConfirmation } from '../../terminal/prompt';
import { defineCommand, defineGroup, withContext } from '../shared/command';
import { statusCommand } from './cluster-status.command';
import { type Cluster, describeCluster, sharedDatabaseNote, sharesDatabase } from './describe-cluster';

export const clusterCommand = (): Command =>
  defineGroup('cluster', 'Check and manage nodes', [statusCommand(), addCommand(), promoteCommand(), removeCommand()]);

const memberPath = (id: string): string => `/v1/cluster/members/${encodeURIComponent(id)}`;

const addCommand = (): Command =>
  defineCommand('add', 'Add an empty node that runs with CLUSTER_JOIN, if it has not joined by itself', [
    'cg cluster add node-4 10.0.0.4:7400 https://10.0.0.4:8443',
  ])
    .argument('<node>', 'NODE_ID of the new node')
    .argument('<address>', 'Address for other nodes, as HOST:PORT')
    .argument('<url>', 'URL of its API')
    .action(
      withContext(async ({ api, out }, id: string, raftAddress: string, apiAddress: string) => {
        const cluster = await api.change<Cluster>('POST', '/v1/cluster/members', { id, raftAddress, apiAddress });
        out.object(cluster, [`Added ${id}.`, ...describeCluster(cluster)]);
      }),
    );

const promoteCommand = (): Command =>
  defineCommand('promote', 'Make a read replica (learner) a voter', ['cg cluster promote node-4'])
    .argument('<node>', 'Node ID')
    .action(
      withContext(async ({ api, out }, id: string) => {
        const cluster = await api.change<Cluster>('POST', `${memberPath(id)}/promote`);
        out.object(cluster, [`${id} is a voter.`, ...describeCluster(cluster)]);
      }),
    );

const removeCommand = (): Command =>
  defineCommand('remove', 'Remove a node permanently', ['cg cluster remove node-2'])
    .argument('<node>', 'Node ID')
    .option('--yes', 'Confirm the removal')
    .action(
      withContext(async ({ api, out }, id: string, { yes }: { readonly yes?: true }) => {
        if (!yes) await confirmRemoval(await api.get<Cluster>('/v1/cluster', {}, 0), id);
        const cluster = await api.change<Cluster>('DELETE', memberPath(id));
        out.object(cluster, [`Removed ${id}.`, ...describeCluster(cluster)]);
      }),
    );

async function confirmRemoval(cluster: Cluster, id: string): Promise<void> {
  if (sharesDatabase(cluster)) abortCommand('failed', sharedDatabaseNote);
  const ids = cluster.members.map((member) => member.id);
  if (!ids.includes(id)) abortCommand('failed', `Node ${id} was not found. The cluster has: ${ids.join(', ')}.`);
  const warning = `This would remove ${id} permanently. It stops serving, and its ID can never be used again.`;
  await requireConfirmation(`Remove ${id}?`, [...describeCluster(cluster), warning]);
}
