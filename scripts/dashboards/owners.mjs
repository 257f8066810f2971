import { errors, graph, rate, record, requests, series, latencyQuantile, stat } from './selectors.mjs';

const reads = 'method="GET",route=~"/v1/read[^?]*"';
const changes = 'method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+"';
const total = (name, more) => `sum(${rate(series(name, more))})`;

// The service owners' dashboard: SLOs, reads and writes.
export const owners = {
  uid: 'config-guardian-owners',
  title: 'Config Guardian: service owners',
  rows: [
    {
      title: 'Service levels',
      panels: [
        stat('Failed requests', errors, { unit: 'percentunit', worst: { from: 0.001 } }),
        stat('Reads over 100 ms (30 min)', record('read_slow:ratio_rate30m'), {
          unit: 'percentunit',
          worst: { from: 0.001 },
        }),
        stat('Changes over 500 ms (30 min)', record('write_slow:ratio_rate30m'), {
          unit: 'percentunit',
          worst: { from: 0.01 },
        }),
        stat('Reads', total(`${requests}_count`, reads), { unit: 'reqps' }),
        stat('Changes', total(`${requests}_count`, changes), { unit: 'reqps' }),
        stat('Open streams', `sum(${series('watchers', 'kind="stream"')})`),
      ],
    },
    {
      title: 'Reads',
      panels: [
        graph('Reads by status', 'reqps', {
          expr: `sum by (status) (${rate(series(`${requests}_count`, reads))})`,
          legend: '{{status}}',
        }),
        graph(
          'Read latency',
          's',
          ...[0.5, 0.95, 0.999].map((q) => ({ expr: latencyQuantile(q, reads), legend: `${q * 100} %` })),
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
        graph('Config changes by outcome', 'ops', {
          expr: `max by (type, outcome) (${rate(series('commands_total', 'type=~"config.*"'))})`,
          legend: '{{type}} {{outcome}}',
        }),
        graph('Version conflicts', 'ops', {
          expr: total('http_problems_total', 'code="version-conflict"'),
          legend: 'version-conflict',
        }),
        graph('Validation errors', 'ops', {
          expr: total('http_problems_total', 'code="content-invalid"'),
          legend: 'content-invalid',
        }),
        graph(
          'Write latency',
          's',
          ...[0.5, 0.95].map((q) => ({ expr: latencyQuantile(q, changes), legend: `${q * 100} %` })),
        ),
        graph('Errors by code', 'reqps', {
          expr: `sum by (code) (${rate(series('http_problems_total'))})`,
          legend: '{{code}}',
        }),
      ],
    },
  ],
};
