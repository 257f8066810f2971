// Tells a service's real work from health probes, and from management requests such as metrics scrapes.
import type { Family } from './families';
import { findLabel, type Labels } from './sample';

/** The paths that the agent itself requests. */
export interface AgentPaths {
  readonly metrics: string;
  readonly probes: readonly string[];
}

const routeLabels = ['uri', 'http_route', 'http_target', 'route', 'handler', 'path', 'url_rule', 'endpoint', 'view'];
const grpcServiceLabels = ['grpc_service', 'service'];
const methodLabels = ['http_request_method', 'http_method', 'method'];

const healthRoutes = [
  // The last part of a path (`/api/ready`), a Django view name (`ops:health`) or a gRPC service (`grpc.health.v1.Health`)
  /(^|[/.:])_?(health[yz]?|health[-_]?check|readyz?|readiness|livez|liveness|startupz|ping)\/?$/i,
  // Only at the root or below `health`, because a path such as `/events/live` is real work
  /(^|(^|\/)healthz?)\/(a?live|up|startup|started)\/?$/i,
  // Any path below `/health/`, also with the prefix of Spring (`/actuator`) or Quarkus (`/q`)
  /^(\/actuator|\/q)?\/health\//i,
  // The views of django-health-check
  /(^|:)health_check(:|_home$)/i,
];
/** Every series is tested, and one combined pattern is faster than several. */
const healthRoute = new RegExp(healthRoutes.map(({ source }) => source).join('|'), 'i');
/** Matches `{id}`, `<int:id>`, `/:id` and `*`, and a number or UUID from an exporter that reports raw paths. */
const routeParameter = /[{<*]|\/:|\/(\d+|[\da-f-]{36})(\/|$)/i;
/** Spring reports all health groups, such as `liveness`, under one template. */
const actuatorTemplate = /^\/actuator\/health\/|^\/health\/(\*\*|\{\*path\})$/;
/** Matches Spring's `/actuator/…`, `/metrics`, and view names such as `prometheus-django-metrics`. */
const managementRoute = /^\/actuator(\/|$)|^(\/|prometheus[-_](django-)?)?metrics$/;

export function routeOf({ subject }: Family, labels: Labels): string {
  return findLabel(labels, subject === 'gRPC responses' ? grpcServiceLabels : routeLabels);
}

export function purposeOf(family: Family, labels: Labels, paths: AgentPaths): 'work' | 'probe' | 'management' {
  if (family.subject === 'outcomes' || family.subject === 'outgoing calls') return 'work';
  const route = routeOf(family, labels);
  // Even if the agent requests the root, users do too, and many routers report it for every path.
  if (route === '/') return 'work';
  if (route === paths.metrics) return 'management';
  if ((paths.probes.includes(route) || isHealthRoute(route)) && hasProbeMethod(family, labels)) return 'probe';
  return managementRoute.test(route) ? 'management' : 'work';
}

/** A probe has a fixed path, so `/orders/{id}/ready` is work. */
function isHealthRoute(route: string): boolean {
  if (!healthRoute.test(route)) return false;
  return !routeParameter.test(route) || actuatorTemplate.test(route);
}

/** In gRPC, the method is the name of a procedure. */
function hasProbeMethod({ subject }: Family, labels: Labels): boolean {
  if (subject === 'gRPC responses') return true;
  const method = findLabel(labels, methodLabels).toUpperCase();
  return method === '' || method === 'GET' || method === 'HEAD';
}
