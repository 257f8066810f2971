import type { SeededData } from './queries-seed';
import { keyOf } from './queries-seed';

/** Returns the path for the nth request of a kind. It differs each time, to defeat caching. */
export type QueryKind = (n: number) => string;

/** Every admin API query, with every filter and with deep pagination. */
export function queryKinds({
  projects,
  users,
  configsOf,
  deepVersion,
  firstAt,
  lastAt,
  lastIndex,
}: SeededData): Record<string, QueryKind> {
  const largeProjectConfigs = `/v1/projects/${projects[0]}/configs`;
  const configPath = (n: number): string => `${largeProjectConfigs}/${keyOf((n * 7_919) % configsOf(0))}`;
  const cursor = (...position: readonly (string | number)[]): string =>
    Buffer.from(JSON.stringify(position)).toString('base64url');
  const smallProjectId = (n: number): string => projects[1 + (n % (projects.length - 1))] ?? '';
  const span = Date.parse(lastAt) - Date.parse(firstAt);
  const timeFrom = (start: number, n: number): string =>
    new Date(Date.parse(firstAt) + (start + (1 - start) * (((n * 104_729) % 100_000) / 100_000)) * span).toISOString();
  const timeAt = (n: number): string => timeFrom(0, n);
  const busyActor = (n: number): string => users[2 + (n % 50)] ?? '';
  return {
    'configs: first page': () => `${largeProjectConfigs}?limit=50`,
    'configs: page after a cursor': (n) =>
      `${largeProjectConfigs}?limit=50&cursor=${cursor(keyOf((n * 7_919) % configsOf(0)))}`,
    'configs: with content': (n) => `${largeProjectConfigs}?limit=50&include=content&cursor=${cursor(keyOf(n * 31))}`,
    'configs: prefix': (n) => `${largeProjectConfigs}?limit=50&prefix=service-${n % 97}.`,
    'configs: q in keys, found': (n) => `${largeProjectConfigs}?limit=50&q=area-${n % 13}.config`,
    'configs: q in contents, rare': () => `${largeProjectConfigs}?limit=50&q=needle`,
    'configs: q found once, large project': (n) =>
      `${largeProjectConfigs}?limit=50&q=config-${String((n * 7_919) % configsOf(0)).padStart(6, '0')}`,
    'configs: q found nowhere, large project': (n) => `${largeProjectConfigs}?limit=50&q=nothing-${n}`,
    'configs: q found nowhere, small project': (n) =>
      `/v1/projects/${smallProjectId(n)}/configs?limit=50&q=nothing-${n}`,
    'configs: as they were': (n) => `${largeProjectConfigs}?limit=50&at=${timeAt(n)}`,
    'configs: as they were, with content, after a cursor': (n) =>
      `${largeProjectConfigs}?limit=50&include=content&at=${timeAt(n)}&cursor=${cursor(keyOf((n * 7_919) % configsOf(0)))}`,
    'all projects: q found once': (n) => `/v1/configs?limit=50&q=${keyOf((n * 7_919) % configsOf(0))}`,
    'all projects: words': (n) => `/v1/configs?limit=20&match=words&q=needle%20service-${n % 97}`,
    'last changes': () => `/v1/configs/last-changes?projectIds=${projects.join()}`,
    config: configPath,
    // The config may not exist yet in the first half of the time range.
    'config: with many revisions, as it was': (n) => `${largeProjectConfigs}/${keyOf(0)}?at=${timeFrom(0.5, n)}`,
    'compare: projects': (n) => `/v1/compare?limit=50&left=${projects[0]}&right=${smallProjectId(n)}`,
    'compare: with an earlier moment': (n) =>
      `/v1/compare?limit=50&differing=true&left=${projects[0]}@${timeAt(n)}&right=${projects[0]}`,
    'compare: with an earlier moment, after a cursor': (n) =>
      `/v1/compare?limit=50&differing=true&left=${projects[0]}@${timeAt(n)}&right=${projects[0]}&cursor=${cursor(keyOf((n * 7_919) % configsOf(0)))}`,
    'activity: newest': () => '/v1/activity?limit=50',
    'activity: page after a cursor': (n) =>
      `/v1/activity?limit=50&cursor=${cursor(lastIndex - ((n * 7_919) % (deepVersion * 10)))}`,
    'activity: large project': () => `/v1/activity?limit=50&projectId=${projects[0]}`,
    'activity: small project, since': (n) => `/v1/activity?limit=50&projectId=${smallProjectId(n)}&since=${timeAt(n)}`,
    'activity: busy actor': (n) => `/v1/activity?limit=50&actorId=${busyActor(n)}`,
    'activity: rare actor': () => `/v1/activity?limit=50&projectId=${projects[0]}&actorId=${users[1]}`,
    'activity: until': (n) => `/v1/activity?limit=50&until=${timeAt(n)}`,
    'activity: config, until': (n) => `/v1/activity?limit=50&key=${keyOf(0)}&until=${timeAt(n)}`,
    'activity: config, rare actor': () => `/v1/activity?limit=50&key=${keyOf(0)}&actorId=${users[1]}`,
    'revisions: first page': (n) => `${configPath(n)}/revisions?limit=50`,
    'revisions: of a config with many': () => `${largeProjectConfigs}/${keyOf(0)}/revisions?limit=50`,
    'revisions: page after a cursor': (n) =>
      `${largeProjectConfigs}/${keyOf(0)}/revisions?limit=50&cursor=${cursor(1 + (n % deepVersion))}`,
    revision: (n) => `${largeProjectConfigs}/${keyOf(0)}/revisions/${1 + (n % deepVersion)}`,
    diff: (n) =>
      `${largeProjectConfigs}/${keyOf(0)}/diff?from=${1 + (n % deepVersion)}&to=${1 + ((n * 31) % deepVersion)}`,
    'audit: newest': () => '/v1/audit?limit=50',
    'audit: page after a cursor': (n) =>
      `/v1/audit?limit=50&cursor=${cursor(lastIndex - ((n * 7_919) % (deepVersion * 10)))}`,
    'audit: large project': () => `/v1/audit?limit=50&projectId=${projects[0]}`,
    'audit: project and its environments': () => `/v1/audit?limit=50&include=environments&projectId=${projects[0]}`,
    'audit: small project': (n) => `/v1/audit?limit=50&projectId=${smallProjectId(n)}`,
    'audit: busy actor': (n) => `/v1/audit?limit=50&actorId=${busyActor(n)}`,
    'audit: rare actor': () => `/v1/audit?limit=50&actorId=${users[1]}`,
    'audit: actor who did nothing': (n) => `/v1/audit?limit=50&actorId=${users[60 + n]}`,
    'audit: frequent command': () => '/v1/audit?limit=50&command=config.update',
    'audit: rare command': () => '/v1/audit?limit=50&command=config.delete',
    'audit: since': (n) => `/v1/audit?limit=50&since=${timeAt(n)}`,
    'audit: until': (n) => `/v1/audit?limit=50&until=${timeAt(n)}`,
    'audit: project, rare actor': () => `/v1/audit?limit=50&projectId=${projects[0]}&actorId=${users[1]}`,
    'audit: project, rare command': () => `/v1/audit?limit=50&projectId=${projects[0]}&command=project.create`,
    'audit: actor, rare command': (n) => `/v1/audit?limit=50&actorId=${busyActor(n)}&command=config.rollback`,
    'audit: project, command, until': (n) =>
      `/v1/audit?limit=50&projectId=${smallProjectId(n)}&command=config.update&until=${timeAt(n)}`,
    'audit: one config': (n) =>
      `/v1/audit?limit=50&projectId=${projects[0]}&configKey=${keyOf((n * 7_919) % configsOf(0))}`,
    'audit: config with many changes, rare actor': () =>
      `/v1/audit?limit=50&projectId=${projects[0]}&configKey=${keyOf(0)}&actorId=${users[1]}`,
    'audit: config with many changes, another command': () =>
      `/v1/audit?limit=50&projectId=${projects[0]}&configKey=${keyOf(0)}&command=config.create`,
    // All configs were created before the much more numerous updates.
    'audit: project, long ago': () => `/v1/audit?limit=50&projectId=${projects[0]}&command=config.create`,
    'audit: busy actor, long ago': (n) => `/v1/audit?limit=50&actorId=${busyActor(n)}&command=config.create`,
    'audit: project, all about configs': (n) => `/v1/audit?limit=50&projectId=${smallProjectId(n)}&command=config`,
    'audit: everything given': (n) =>
      `/v1/audit?limit=50&projectId=${projects[0]}&actorId=${busyActor(n)}&command=config.update&since=${timeAt(n)}&until=${lastAt}`,
    'schemas: first page': () => '/v1/schemas?limit=50',
    'schemas: q': (n) => `/v1/schemas?limit=50&q=schema ${n % 500}`.replace(' ', '%20'),
    'schema versions': (n) => `/v1/schemas/schema-${n % 500}/versions?limit=50`,
    'schema version': (n) => `/v1/schemas/schema-${n % 500}/versions/1`,
    'users: first page': () => '/v1/users?limit=50',
    'users: q found': (n) => `/v1/users?limit=50&q=team-${n % 40}.`,
    'users: q found nowhere': (n) => `/v1/users?limit=50&q=nobody-${n}`,
    'roles of a project': (n) => `/v1/projects/${smallProjectId(n)}/roles?limit=50`,
    'roles of a user': (n) => `/v1/users/${busyActor(n)}/roles`,
    'projects: first page': () => '/v1/projects?limit=50',
    'projects: q': (n) => `/v1/projects?limit=50&q=project%20${n % 50}`,
  };
}
