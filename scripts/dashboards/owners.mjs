import {
  errorRatio,
  graph,
  rate,
  recordingRule,
  requestDurationMetric,
  series,
  latencyQuantile,
  readMatchers,
  stat,
  writeMatchers,
} from './selectors.mjs';

const totalRate = (name, matchers) => `sum(${rate(series(name, matchers))})`;

// The service owners' dashboard: SLOs, reads and writes.
export const owners = {
  uid: 'config-guardian-owners',
  title: 'Config Guardian: service owners',
  rows: [
    {
      title: 'Service levels',
      panels: [
        stat('Failed requests', errorRatio, { unit: 'percentunit', redWhen: { from: 0.001 } }),
        stat('Reads over 100 ms (30 min)', recordingRule('read_slow:ratio_rate30m'), {
          unit: 'percentunit',
          redWhen: { from: 0.001 },
        }),
        stat('Writes over 500 ms (30 min)', recordingRule('write_slow:ratio_rate30m'), {
          unit: 'percentunit',
          redWhen: { from: 0.01 },
        }),
        stat('Reads', totalRate(`${requestDurationMetric}_count`, readMatchers), { unit: 'reqps' }),
        stat('Writes', totalRate(`${requestDurationMetric}_count`, writeMatchers), { unit: 'reqps' }),
        stat('Open streams', `sum(${series('watchers', 'kind="stream"')})`),
      ],
    },
    {
      title: 'Reads',
      panels: [
        graph('Reads by status', 'reqps', {
          expr: `sum by (status) (${rate(series(`${requestDurationMetric}_count`, readMatchers))})`,
          legend: '{{status}}',
        }),
        graph(
          'Read latency',
          's',
          ...[0.5, 0.95, 0.999].map((q) => ({ expr: latencyQuantile(q, readMatchers), legend: `${q * 100} %` })),
        ),
        graph('Watchers', 'short', {
          expr: `sum by (kind) (${series('watchers')})`,
          legend: '{{kind}}',
        }),
      ],
    },
    {
      title: 'Changes',
      panels: [
        // Every node counts every change.
        graph('Config changes', 'ops', { expr: `max(${rate(series('config_changes_total'))})`, legend: 'configs' }),
        graph('Version conflicts', 'ops', {
          expr: totalRate('http_problems_total', 'code="version-conflict"'),
          legend: 'version-conflict',
        }),
        graph('Validation errors', 'ops', {
          expr: totalRate('http_problems_total', 'code="content-invalid"'),
          legend: 'content-invalid',
        }),
        graph(
          'Write latency',
          's',
          ...[0.5, 0.95].map((q) => ({ expr: latencyQuantile(q, writeMatchers), legend: `${q * 100} %` })),
        ),
        graph('Errors by code', 'reqps', {
          expr: `sum by (code) (${rate(series('http_problems_total'))})`,
          legend: '{{code}}',
        }),
      ],
    },
  ],
};
