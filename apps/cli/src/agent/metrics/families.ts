// The agent measures a service by reading its Prometheus metrics, which each framework names and labels differently. A
// family describes one framework's metrics for one kind of work, and how their labels show whether that work succeeded.
import { classifyResponse, isFailedCall } from '../../../../../libs/client/src/signals/signal-source';
import type { Labels } from './sample';
import { matches, type Selector } from './selector';

/** `refused` is a redirect or a client error, such as 404. `bad` is a failure, such as 500. */
export type Result = 'good' | 'refused' | 'bad';

export interface Family {
  readonly subject: 'HTTP responses' | 'gRPC responses' | 'outgoing calls' | 'outcomes';
  /** The name of the metric that counts the requests or events. */
  readonly counter: string;
  /** A histogram or summary of durations, without `_sum` or `_count`. */
  readonly timer?: string;
  /** Returns undefined for a series without a status. */
  readonly classify: (labels: Labels) => Result | undefined;
}

const statusLabels = ['http_response_status_code', 'http_status_code', 'status_code', 'code', 'status'];
const routeLabels = [
  'uri',
  'http_route',
  'http_target',
  'route',
  'handler',
  'path',
  'url_rule',
  'endpoint',
  'view',
  'grpc_service',
];
const grpcServerErrors = /^(unknown|deadline_?exceeded|unimplemented|internal|unavailable|data_?loss)$/i;

const healthRoutes = [
  // The last part of a path (`/api/ready`), a Django view name (`ops:health`) or a gRPC service (`grpc.health.v1.Health`)
  /(^|[/.:])(healthz?|health[-_]?check|readyz?|readiness|livez|liveness|ping)\/?$/i,
  // Only at the root, because a path such as `/events/live` is real work
  /^\/live$/i,
  // Any path below `/health/`, also with the prefix of Spring (`/actuator`) or Quarkus (`/q`)
  /^(\/actuator|\/q)?\/health\//i,
];
/** Every series is tested, and one combined pattern is faster than three. */
const healthRoute = new RegExp(healthRoutes.map(({ source }) => source).join('|'), 'i');
/** Matches Spring's `/actuator/…`, `/metrics`, and view names such as `prometheus-django-metrics`. */
const managementRoute = /^\/actuator(\/|$)|^(\/|prometheus[-_](django-)?)?metrics$/;

function findLabel(labels: Labels, names: readonly string[]): string {
  for (const name of names) {
    const value = labels.get(name);
    if (value) return value;
  }
  return '';
}

/** FastAPI's exporter groups statuses, as in `5xx`. */
function statusOf(labels: Labels): number | undefined {
  const status = findLabel(labels, statusLabels);
  const code = status.endsWith('xx') ? 100 * Number(status[0]) : Number(status);
  return code >= 100 && code < 600 ? code : undefined;
}

function classifyHttpResponse(labels: Labels): Result | undefined {
  const status = statusOf(labels);
  if (status !== undefined) return classifyResponse(status);
  return labels.get('error_type') ? 'bad' : undefined;
}

function classifyGrpcResponse(labels: Labels): Result | undefined {
  const code = findLabel(labels, ['grpc_code', 'code']);
  if (code === '') return undefined;
  if (code === 'OK') return 'good';
  return grpcServerErrors.test(code) ? 'bad' : 'refused';
}

/** A call without a status got no response. Micrometer labels it `IO_ERROR` or `CLIENT_ERROR`. */
function classifyCall(labels: Labels): Result {
  const status = statusOf(labels);
  return status === undefined || isFailedCall(status) ? 'bad' : 'good';
}

function httpServer(timer: string, counter = `${timer}_count`): Family {
  return { subject: 'HTTP responses', counter, timer, classify: classifyHttpResponse };
}

function httpClient(counter: string): Family {
  return { subject: 'outgoing calls', counter, classify: classifyCall };
}

/** Families with the same subject count the same requests, so only the first one that a page has is used. */
export const knownFamilies: readonly Family[] = [
  // Micrometer
  httpServer('http_server_requests_seconds'),
  httpClient('http_client_requests_seconds_count'),
  // OpenTelemetry's stable conventions, and the earlier ones
  httpServer('http_server_request_duration_seconds'),
  httpClient('http_client_request_duration_seconds_count'),
  httpServer('http_server_duration_milliseconds'),
  httpClient('http_client_duration_milliseconds_count'),
  // prometheus-flask-exporter and django-prometheus
  httpServer('flask_http_request_duration_seconds'),
  httpServer(
    'django_http_requests_latency_seconds_by_view_method',
    'django_http_responses_total_by_status_view_method_total',
  ),
  // prometheus-fastapi-instrumentator, and many services' own metrics
  httpServer('http_request_duration_seconds', 'http_requests_total'),
  {
    subject: 'gRPC responses',
    counter: 'grpc_server_handled_total',
    timer: 'grpc_server_handling_seconds',
    classify: classifyGrpcResponse,
  },
];

/** Builds the family for an --outcome option, whose selector matches the failures: `jobs_total{result="error"}`. */
export function outcomeFamily(selector: Selector): Family {
  return {
    subject: 'outcomes',
    counter: selector.metric,
    classify: (labels) => (matches(selector, labels) ? 'bad' : 'good'),
  };
}

/** The paths that the agent itself requests. */
export interface AgentPaths {
  readonly metrics: string;
  readonly health: string | undefined;
}

/** Tells a service's real work from health probes, and from management requests such as metrics scrapes. */
export function purposeOf({ subject }: Family, labels: Labels, paths: AgentPaths): 'work' | 'probe' | 'management' {
  if (subject === 'outcomes' || subject === 'outgoing calls') return 'work';
  const route = findLabel(labels, routeLabels);
  // Even if the agent requests the root, users do too, and many routers report it for every path.
  if (route === '/') return 'work';
  if (route === paths.metrics) return 'management';
  if (route === paths.health || healthRoute.test(route)) return 'probe';
  return managementRoute.test(route) ? 'management' : 'work';
}

/** The duration of a stream does not show how fast the service is. */
export const isStream = (labels: Labels): boolean => /stream/i.test(labels.get('grpc_type') ?? '');

/** As in Kubernetes, a redirect passes a probe. */
export function isFailedProbe(result: Result, labels: Labels): boolean {
  const status = statusOf(labels);
  return status === undefined ? result !== 'good' : status >= 400;
}
