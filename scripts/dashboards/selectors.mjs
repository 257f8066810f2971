// Label matchers for the cluster that is selected in the dashboard.
export const clusterLabels = 'job="config-guardian",namespace="$namespace",service="$service"';
/** Selects one of Config Guardian's metrics for the cluster, with optional extra label matchers. */
export const series = (name, matchers = '') => `config_guardian_${name}{${clusterLabels}${matchers && `,${matchers}`}}`;
/** Selects a standard Node.js process metric for the cluster. */
export const processMetric = (name) => `${name}{${clusterLabels}}`;
export const requestDurationMetric = 'http_request_duration_seconds';
export const clientRoutes = 'route!~"/health|/ready|/metrics|/v1/watch.*"';
// These select the same requests as the SLOs in the chart's recording rules.
export const readMatchers = 'method="GET",route=~"(/v1/read|/spring/)[^?]*"';
export const writeMatchers =
  'method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/(watch|auth|cluster|schemas)/.+|/v1/users.*|.*/(validate|rollout-previews|approvers)"';
export const rate = (selector) => `rate(${selector}[$__rate_interval])`;
export const latencyQuantile = (q, matchers) =>
  `histogram_quantile(${q}, sum by (le) (${rate(series(`${requestDurationMetric}_bucket`, matchers))}))`;
/** The p99 of a histogram, per node. */
export const p99PerNode = (name) =>
  `histogram_quantile(0.99, sum by (instance, le) (${rate(series(`${name}_bucket`))}))`;

export const stat = (title, expr, overrides = {}) => ({
  title,
  type: 'stat',
  width: 4,
  height: 4,
  queries: [{ expr }],
  ...overrides,
});
export const graph = (title, unit, ...queries) => ({ title, type: 'timeseries', unit, width: 8, height: 8, queries });

const serviceLabels = '{namespace="$namespace",service="$service"}';
/** Selects a recording rule's series for the cluster. */
export const recordingRule = (name) => `service:config_guardian_${name}${serviceLabels}`;
/** The fraction of client requests that failed with a 5xx. */
export const errorRatio = `${recordingRule('http_errors:rate5m')} / (${recordingRule('http_requests:rate5m')} > 0)`;
