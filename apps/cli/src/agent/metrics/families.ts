// The agent measures a service by reading its Prometheus metrics, which each framework names and labels differently. A
// family describes one framework's metrics for one kind of work, and how their labels show whether that work succeeded.
import { classifyResponse, isFailedCall } from '../../../../../libs/client/src/signals/signal-source';
import { findLabel, type Labels } from './sample';
import { matches, requiredLabelsOf, type Selector } from './selector';

/** `refused` is a redirect or a client error, such as 404. `bad` is a failure, such as 500. */
export type Result = 'good' | 'refused' | 'bad';

export interface Family {
  readonly subject: 'HTTP responses' | 'gRPC responses' | 'outgoing calls' | 'outcomes';
  /** The name of the metric that counts the requests or events. */
  readonly counter: string;
  /** A histogram or summary of durations, without `_sum` or `_count`. */
  readonly timer?: string;
  /** A counter of the failed requests that `counter` omits. */
  readonly exceptionCounter?: string;
  /** The labels without which `classify` cannot tell good from bad. */
  readonly requiredLabels?: readonly string[];
  /** Returns undefined for a series without a status. */
  readonly classify: (labels: Labels) => Result | undefined;
}

const statusLabels = ['http_response_status_code', 'http_status_code', 'status_code', 'code', 'status'];
const grpcServerErrors = /^(unknown|deadline_?exceeded|unimplemented|internal|unavailable|data_?loss)$/i;

/** FastAPI's exporter groups statuses, as in `5xx`. */
function statusOf(labels: Labels): number | undefined {
  const status = findLabel(labels, statusLabels);
  const code = status.endsWith('xx') ? 100 * Number(status[0]) : Number(status);
  return code >= 100 && code < 600 ? code : undefined;
}

function classifyHttpResponse(labels: Labels): Result | undefined {
  const status = statusOf(labels);
  if (status !== undefined) return classifyResponse(status);
  // Quarkus reports RESET if the connection closes before the response has ended.
  return labels.get('error_type') || labels.get('status') === 'RESET' ? 'bad' : undefined;
}

function classifyGrpcResponse(labels: Labels): Result | undefined {
  const code = findLabel(labels, ['grpc_code', 'statusCode', 'code']);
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

function grpcServer(timer: string, counter = `${timer}_count`): Family {
  return { subject: 'gRPC responses', counter, timer, classify: classifyGrpcResponse };
}

function httpClient(counter: string): Family {
  return { subject: 'outgoing calls', counter, classify: classifyCall };
}

/** Families with the same subject count the same requests, so only the first one that a page has is used. */
export const knownFamilies: readonly Family[] = [
  // Micrometer
  httpServer('http_server_requests_seconds'),
  httpClient('http_client_requests_seconds_count'),
  // OpenTelemetry's stable conventions
  httpServer('http_server_request_duration_seconds'),
  httpClient('http_client_request_duration_seconds_count'),
  // The exporter for Node omits the unit, which is seconds too.
  httpServer('http_server_request_duration'),
  httpClient('http_client_request_duration_count'),
  // OpenTelemetry's earlier conventions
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
  // prometheus-net
  httpServer('http_request_duration_seconds', 'http_requests_received_total'),
  // The Rack collector of Ruby's prometheus-client
  {
    ...httpServer('http_server_request_duration_seconds', 'http_server_requests_total'),
    exceptionCounter: 'http_server_exceptions_total',
  },
  // go-grpc-middleware and Micrometer
  grpcServer('grpc_server_handling_seconds', 'grpc_server_handled_total'),
  grpcServer('grpc_server_processing_duration_seconds'),
];

/** Builds the family for an --outcome option, whose selector matches the failures: `jobs_total{result="error"}`. */
export function outcomeFamily(selector: Selector): Family {
  return {
    subject: 'outcomes',
    counter: selector.metric,
    requiredLabels: requiredLabelsOf(selector),
    classify: (labels) => (matches(selector, labels) ? 'bad' : 'good'),
  };
}

/** The duration of a stream does not show how fast the service is. */
export const isStream = (labels: Labels): boolean => /stream/i.test(findLabel(labels, ['grpc_type', 'methodType']));

/** As in Kubernetes, a redirect passes a probe. */
export function isFailedProbe(result: Result, labels: Labels): boolean {
  const status = statusOf(labels);
  return status === undefined ? result !== 'good' : status >= 400;
}
