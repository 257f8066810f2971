// The operators' dashboard: cluster health, client traffic, replication, external services and resources.
import {
  clientRoutes,
  errorRatio,
  graph,
  processMetric,
  clusterLabels,
  rate,
  requestDurationMetric,
  series,
  latencyQuantile,
  p99PerNode,
  readMatchers,
  stat,
  writeMatchers,
} from './selectors.mjs';

/** A cluster's log starts at a large index, so a joining node, which is at 0 until it has a snapshot, has no lag yet. */
const logIndex = (name) => `(${series(name)} > 0)`;

export const operators = {
  uid: 'config-guardian-operators',
  title: 'Config Guardian: cluster',
  rows: [
    {
      title: 'Health',
      panels: [
        stat('Nodes up', `sum(up{${clusterLabels}})`),
        stat('Leaders', `sum(${series('raft_is_leader')})`, { redWhen: { below: 1 } }),
        stat('Diverged nodes', `max(${series('state_members_apart')})`, { redWhen: { from: 1 } }),
        stat('Databases connected', `sum(${series('persister_connected')})`),
        stat('Term', `max(${series('raft_term')})`),
        stat('Errors', errorRatio, { unit: 'percentunit', redWhen: { from: 0.02 } }),
      ],
    },
    {
      title: 'Client traffic',
      panels: [
        graph('Requests by status', 'reqps', {
          expr: `sum by (status) (${rate(series(`${requestDurationMetric}_count`, clientRoutes))})`,
          legend: '{{status}}',
        }),
        graph(
          'Read latency',
          's',
          ...[0.5, 0.99, 0.999].map((q) => ({
            expr: latencyQuantile(q, readMatchers),
            legend: `${q * 100} %`,
          })),
        ),
        graph(
          'Write latency',
          's',
          ...[0.5, 0.99].map((q) => ({
            expr: latencyQuantile(q, writeMatchers),
            legend: `${q * 100} %`,
          })),
        ),
        graph('Commands by outcome', 'ops', {
          expr: `max by (type, outcome) (${rate(series('commands_total'))})`,
          legend: '{{type}} {{outcome}}',
        }),
        graph('Watchers', 'short', {
          expr: `sum by (instance, kind) (${series('watchers')})`,
          legend: '{{instance}} {{kind}}',
        }),
        graph('Slow streams closed', 'ops', {
          expr: `sum by (instance) (${rate(series('watchers_cut_off_total'))})`,
          legend: '{{instance}}',
        }),
      ],
    },
    {
      title: 'Replication',
      panels: [
        graph('Leader', 'short', { expr: series('raft_is_leader'), legend: '{{instance}}' }),
        graph('Apply lag (entries)', 'short', {
          expr: `scalar(max(${series('raft_commit_index')})) - ${logIndex('raft_applied_index')}`,
          legend: '{{instance}}',
        }),
        graph('Pending proposals', 'short', { expr: series('raft_pending_proposals'), legend: '{{instance}}' }),
        graph('PostgreSQL lag (entries)', 'short', {
          expr: `${series('raft_applied_index')} - ${logIndex('raft_flushed_index')}`,
          legend: '{{instance}}',
        }),
        graph('PostgreSQL queue size', 'bytes', {
          expr: series('persister_pending_bytes'),
          legend: '{{instance}}',
        }),
        graph('Rejected peer connections', 'ops', {
          expr: `sum by (instance, reason) (${rate(series('peer_refused_connections_total'))})`,
          legend: '{{instance}} {{reason}}',
        }),
        // With a shared PostgreSQL, the read round measures its commits, and the nodes have no fsync of their own.
        graph('Read round latency (p99)', 's', {
          expr: p99PerNode('read_round_duration_seconds'),
          legend: '{{instance}}',
        }),
        graph('fsync latency (p99)', 's', { expr: p99PerNode('log_sync_duration_seconds'), legend: '{{instance}}' }),
        graph('PostgreSQL batch latency (p99)', 's', {
          expr: p99PerNode('persister_batch_duration_seconds'),
          legend: '{{instance}}',
        }),
      ],
    },
    {
      title: 'Rollouts',
      panels: [
        graph('Active rollouts', 'short', {
          expr: `max by (state) (${series('rollouts_active')})`,
          legend: '{{state}}',
        }),
        graph('Halts in the last hour', 'short', {
          expr: `max(increase(${series('rollout_halts_total')}[1h]))`,
          legend: 'halts',
        }),
        graph('Longest wait to start or pass a stage', 's', {
          expr: `max(${series('rollout_wait_seconds')})`,
          legend: 'wait',
        }),
      ],
    },
    {
      title: 'External services',
      panels: [
        graph('Redis mirror lag', 's', { expr: series('mirror_lag_seconds'), legend: '{{instance}}' }),
        graph('Circuit breaker state (2 = open)', 'short', {
          expr: series('circuit_state'),
          legend: '{{instance}} {{to}} {{use}}',
        }),
        graph('Calls by outcome', 'ops', {
          expr: `sum by (to, use, outcome) (${rate(series('outside_calls_total'))})`,
          legend: '{{to}} {{use}} {{outcome}}',
        }),
        graph(
          'Webhooks that do not deliver',
          'short',
          { expr: `max(${series('webhooks_failing')})`, legend: 'failing' },
          { expr: `max(${series('webhooks_without_secret')})`, legend: 'without a secret' },
        ),
        graph('Webhook deliveries by outcome', 'ops', {
          expr: `sum by (outcome) (${rate(series('webhook_attempts_total'))})`,
          legend: '{{outcome}}',
        }),
      ],
    },
    {
      title: 'Resources',
      panels: [
        graph('CPU', 'percentunit', { expr: rate(processMetric('process_cpu_seconds_total')), legend: '{{instance}}' }),
        graph('Memory', 'bytes', { expr: processMetric('process_resident_memory_bytes'), legend: '{{instance}}' }),
        graph('State, as a share of the memory budget', 'percentunit', {
          expr: `${series('state_bytes')} / ${series('state_budget_bytes')}`,
          legend: '{{instance}}',
        }),
        graph('Event loop lag (p99)', 's', {
          expr: processMetric('nodejs_eventloop_lag_p99_seconds'),
          legend: '{{instance}}',
        }),
        graph('Garbage collection', 'percentunit', {
          expr: `sum by (instance, kind) (${rate(processMetric('nodejs_gc_duration_seconds_sum'))})`,
          legend: '{{instance}} {{kind}}',
        }),
        graph('Open files', 'percentunit', {
          expr: `${processMetric('process_open_fds')} / ${processMetric('process_max_fds')}`,
          legend: '{{instance}}',
        }),
        graph(
          'Free disk space',
          'percentunit',
          {
            expr: `${series('database_volume_free_bytes')} / ${series('database_volume_size_bytes')}`,
            legend: '{{instance}} database',
          },
          {
            expr: `${series('data_directory_free_bytes')} / ${series('data_directory_size_bytes')}`,
            legend: '{{instance}} DATA_DIR',
          },
        ),
        graph('Entries not yet durable in PostgreSQL', 'short', {
          expr: series('persister_pending_entries'),
          legend: '{{instance}}',
        }),
      ],
    },
  ],
};
