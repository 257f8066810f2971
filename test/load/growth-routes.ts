import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import type { SeededData } from './queries-seed';
import { apiKeyOf, keyOf } from './queries-seed';
import { queryKinds } from './query-kinds';

/** One kind of request, which can be repeated. */
export interface RouteCase {
  readonly path: (n: number) => string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Whether to omit the administrator's credentials. */
  readonly isPublic?: boolean;
  /** The data that the route scans beyond what it returns. If unset, its time may grow only with the response size. */
  readonly scans?: string;
}

/** The `queryKinds` that have to scan to find their few results. */
const searches: Readonly<Record<string, string>> = {
  'configs: q in contents, rare': 'every config until the page is full',
  'configs: q found once, large project': 'every config of the project',
  'configs: q found nowhere, large project': 'every config of the project',
  'configs: q found nowhere, small project': 'every config of the project',
  'all projects: q found once': 'every config',
  'all projects: words': 'every config',
};

/** Returns a benchmark case for every GET route. */
export function routeCases(seeded: SeededData): Readonly<Record<string, RouteCase>> {
  const [apiKey, project, user] = [apiKeyOf(0), seeded.projects[0] ?? '', seeded.users[2] ?? ''];
  const largeProjectKey = (n: number): string => keyOf((n * 7_919) % seeded.configsOf(0));
  const read = `/v1/read/${apiKey}`;
  const basicAuth = { authorization: `Basic ${btoa(`user:${apiKey}`)}` };
  const publicRoute = (
    path: string | ((n: number) => string),
    headers: Readonly<Record<string, string>> = {},
  ): RouteCase => ({
    path: typeof path === 'string' ? () => path : path,
    headers,
    isPublic: true,
  });
  const routeAt = (path: string, scans?: string): RouteCase => ({
    path: () => path,
    ...(scans !== undefined && { scans }),
  });
  const lists = Object.entries(queryKinds(seeded)).map(([name, path]): [string, RouteCase] => [
    name,
    { path, ...(name in searches && { scans: searches[name] }) },
  ]);
  return {
    'read: one config': publicRoute((n) => `${read}/${largeProjectKey(n)}`),
    'read: one config, by header': publicRoute((n) => `/v1/read/${largeProjectKey(n)}`, { 'x-api-key': apiKey }),
    'read: all configs': publicRoute('/v1/read', { 'x-api-key': apiKey }),
    'read: all configs, gzip': publicRoute(read, { 'accept-encoding': 'gzip' }),
    'spring: properties': publicRoute((n) => `/spring/${largeProjectKey(n)}/default`, basicAuth),
    'spring: properties at a label': publicRoute((n) => `/spring/${largeProjectKey(n)}/default/main`, basicAuth),
    'spring: a text': publicRoute('/spring/orders/default/main/logback.xml', basicAuth),
    'watch: start over': publicRoute(`/v1/watch/${apiKey}`, { 'last-event-id': '0' }),
    'watch: start over, one key': publicRoute(`/v1/watch?keys=${largeProjectKey(1)}`, {
      'last-event-id': '0',
      'x-api-key': apiKey,
    }),
    'watch: by a member': { path: () => `/v1/projects/${project}/watch`, headers: { 'last-event-id': '0' } },
    ...Object.fromEntries(lists),
    'configs: q in all projects, found nowhere': routeAt('/v1/configs?q=found-nowhere', 'every config'),
    'configs: words in all projects, found nowhere': routeAt(
      '/v1/configs?q=found%20nowhere&match=words',
      'every config',
    ),
    'configs: deleted': routeAt(
      `/v1/projects/${project}/configs?deleted=true`,
      'every deleted config of the project, for its deletion time',
    ),
    schema: routeAt('/v1/schemas/schema-7'),
    project: routeAt(`/v1/projects/${project}`),
    'roles of groups': routeAt(`/v1/projects/${project}/group-roles`),
    overview: routeAt('/v1/overview'),
    instances: routeAt(`/v1/projects/${project}/instances`),
    'permissions in a project': routeAt(`/v1/projects/${project}/permissions`),
    user: routeAt(`/v1/users/${user}`),
    'names of deleted users': routeAt(`/v1/deleted-users?ids=${seeded.users.slice(0, 100).join()}`),
    people: routeAt(`/v1/people?ids=${seeded.users.slice(0, 100).join()}`),
    me: routeAt('/v1/auth/me'),
    sessions: routeAt('/v1/auth/sessions'),
    'tokens of a user': routeAt(`/v1/users/${user}/tokens`),
    'audit: verify': routeAt('/v1/audit/verify', 'every record, to recompute its hash'),
    'export: json': routeAt(`/v1/projects/${project}/export`),
    'export: yaml': routeAt(`/v1/projects/${project}/export?format=yaml`),
    changesets: routeAt('/v1/changesets'),
    changeset: routeAt(`/v1/changesets/${seeded.changesetId}`),
    requests: routeAt('/v1/requests', 'every open change request, for its creation time'),
    'requests of a project': routeAt(`/v1/requests?projectId=${project}`),
    request: routeAt(`/v1/requests/${seeded.requestId}`),
    comments: routeAt(`/v1/requests/${seeded.requestId}/comments`),
    approvers: routeAt(`/v1/requests/${seeded.requestId}/approvers`),
    rollouts: routeAt('/v1/rollouts', 'every rollout event, for the latest of each change request'),
    rollout: routeAt(`/v1/rollouts/${seeded.rolloutId}`),
    safeguards: routeAt(`/v1/projects/${project}/safeguards`),
    retention: routeAt(`/v1/projects/${project}/retention`),
    protection: routeAt(`/v1/projects/${project}/protection`),
    secrets: routeAt(`/v1/projects/${project}/secrets`, 'every config of the project, for its references'),
    environments: routeAt(`/v1/projects/${project}/environments`),
    values: routeAt(`/v1/projects/${project}/values`, 'every key of the project, for the natural order'),
    'revision of values': routeAt(`/v1/projects/${project}/values/revision`),
    overrides: routeAt(`/v1/projects/${seeded.environmentId}/configs/own/overrides`),
    webhooks: routeAt(`/v1/projects/${project}/webhooks`),
    webhook: routeAt(`/v1/projects/${project}/webhooks/${seeded.webhookId}`),
    'deliveries of a webhook': routeAt(`/v1/projects/${project}/webhooks/${seeded.webhookId}/deliveries`),
    'a delivery': routeAt(`/v1/projects/${project}/webhooks/${seeded.webhookId}/deliveries/${seeded.deliveryId}`),
    cluster: routeAt('/v1/cluster'),
    'mirror: status': routeAt('/v1/cluster/mirror'),
    backup: routeAt('/v1/cluster/backup'),
    metrics: publicRoute('/metrics'),
    health: publicRoute('/health'),
    ready: publicRoute('/ready'),
    problems: publicRoute('/problems'),
    problem: publicRoute('/problems/config-not-found'),
  };
}

interface ApiDocument {
  readonly paths: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
}

/** The GET routes in the OpenAPI document that none of these cases covers. */
export function routesWithoutCase(cases: Readonly<Record<string, RouteCase>>): readonly string[] {
  const text = readFileSync(join(process.cwd(), 'openapi', 'openapi.yaml'), 'utf8');
  const { paths } = parse(text) as ApiDocument;
  const routes = Object.keys(paths).filter((path) => 'get' in (paths[path] ?? {}));
  const patterns = routes.map((path) => ({ path, pattern: new RegExp(`^${path.replaceAll(/\{[^}]+\}/g, '[^/]+')}$`) }));
  // A literal path takes precedence over a parameterized one that also matches.
  const routeOf = (requestPath: string): string | undefined =>
    patterns
      .filter(({ pattern }) => pattern.test(requestPath))
      .sort((a, b) => parameterCount(a.path) - parameterCount(b.path))[0]?.path;
  const covered = new Set(Object.values(cases).map(({ path }) => routeOf(path(1).replace(/\?.*$/, ''))));
  return routes.filter((path) => !covered.has(path));
}

const parameterCount = (path: string): number => path.split('{').length;
