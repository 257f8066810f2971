import { once } from 'node:events';
import { type IncomingMessage, request as httpRequest } from 'node:http';
import { gunzipSync } from 'node:zlib';
import { waitTimeoutMs } from '../support/common/eventually';
import { logIn, type RecordedUser, recordedUsers } from './recorded-users';
import type { Scenario } from './scenario';
import { changeRequestStates, type PendingChange } from './scenario/change-requests';
import type { ScenarioApiKey } from './scenario/basics';
import type { PendingRotation } from './scenario/rotations';
import type { SsoCredentials } from './scenario/sso';
import type { SeededWebhook } from './scenario/webhooks';

/** A read-only request that was recorded against a release, and is replayed against every later build. */
export interface RecordedRequest {
  readonly path: string;
  /** If set, the request is a POST: a validation, a dry run or an idempotent retry. It writes nothing. */
  readonly body?: unknown;
  /** The user to log in as. Undefined if the credential is in the path or in `headers`. */
  readonly as?: RecordedUser;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface RecordedResponse {
  readonly status: number;
  readonly type: string;
  readonly etag: string | null;
  readonly text: string;
}

export type RecordedExchange = RecordedRequest & RecordedResponse;

/** The content of `answers.json.br`. */
export interface Recording {
  /** The node's clock at the time of the recording. */
  readonly askedAt: string;
  /** The recorded requests, each with its response. */
  readonly answers: readonly RecordedExchange[];
  /** Present for releases that have webhooks. */
  readonly webhooks?: readonly SeededWebhook[];
  /** Releases from 0.3.0 on have the following fields. */
  readonly secretsKeys?: string;
  readonly pendingChanges?: readonly PendingChange[];
  readonly sso?: SsoCredentials;
  /** Present from 0.6.0 on. */
  readonly pendingRotation?: PendingRotation;
}

export type Tokens = Readonly<Record<RecordedUser, string>>;

/** Yields requests for every read route. `until` is the end of the scenario, and excludes later audit records. */
export function* requestsFor(scenario: Scenario, until: string): Generator<RecordedRequest> {
  for (const path of ['/health', '/ready', '/metrics', '/problems', '/problems/version-conflict']) yield { path };
  for (const as of Object.keys(recordedUsers) as RecordedUser[]) {
    for (const request of requestsForEveryUser(scenario, until)) yield { ...request, as };
    // All of these need the same permission, so they are requested as only one user.
    if (as === 'admin') for (const request of requestsForAdmin(scenario, until)) yield { ...request, as };
  }
  for (const token of scenario.tokens)
    for (const request of requestsForApiTokens(scenario, until))
      yield { ...request, headers: { ...request.headers, authorization: `Bearer ${token}` } };
  for (const apiKey of scenario.apiKeys) yield* requestsForApiKey(apiKey);
  const headers = { authorization: `Basic ${btoa(`orders:${scenario.springApiKey}`)}` };
  for (const suffix of ['', '/main', '/main/nginx.conf', '/nginx.conf?useDefaultLabel'])
    yield { path: `/spring/orders/default${suffix}`, headers };
}

function* requestsForEveryUser(scenario: Scenario, until: string): Generator<RecordedRequest> {
  const { users, projects, schemas, changesets, webhooks, changeRequests, rollouts, watchedChanges } = scenario;
  const get = function* (base: string, suffixes: readonly string[]): Generator<RecordedRequest> {
    for (const suffix of suffixes) yield { path: `${base}${suffix}` };
  };
  yield* get('/v1/auth', ['/me', '/sessions?limit=200']);
  yield* get('/v1/users?limit=200', ['', '&q=example.com', '&q=%C3%9Cmit']);
  for (const id of users) yield* get(`/v1/users/${id}`, ['', '/roles', '/tokens', '/teams', '/leftovers']);
  yield* get('/v1/teams', ['', '?name=bakers', ...scenario.teams.map((id) => `/${id}`)]);
  yield* get('/v1/projects?limit=200', [
    '',
    '&q=SHOP',
    '&q=%F0%9F%9B%92',
    '&include=environments',
    '&copyable=true',
    '&include=environments-without-base',
  ]);
  for (const { id } of projects) {
    const project = `/v1/projects/${id}`;
    yield* get(project, ['', '/permissions', '/roles', '/environments', '/instances', '/webhooks']);
    yield* get(project, ['/protection', '/secrets', '/group-roles', '/retention', '/safeguards', '/api-keys']);
    yield* get(project, ['/team-roles', '/delegation', '/shares', '/links', `/roles/${users[0]}/leftovers`]);
    yield* get(`${project}/values`, ['?limit=200', '/revision']);
    yield* get(`${project}/configs`, ['', '?include=content&limit=200']);
    yield* get(`${project}/configs`, ['?prefix=a.&limit=1', '?q=%D0%9A%D0%B0', '?q=443']);
    yield* get(`${project}/export`, ['', '?format=yaml']);
    yield { path: `${project}/watch`, headers: resyncHeaders };
    yield* get('', [`/v1/audit?projectId=${id}&until=${until}`, `/v1/changesets?projectId=${id}&limit=200`]);
  }
  for (const { id, projectId, deliveryId } of webhooks) {
    const webhook = `/v1/projects/${projectId}/webhooks/${id}`;
    yield* get(webhook, ['', '/deliveries?limit=200']);
    if (deliveryId !== undefined) yield { path: `${webhook}/deliveries/${deliveryId}` };
  }
  const filters = ['', '&waitingFor=me', '&only=active', ...changeRequestStates.map((state) => `&state=${state}`)];
  yield* get('/v1/requests?limit=200', filters);
  for (const id of changeRequests) yield* get(`/v1/requests/${id}`, ['', '/comments', '/approvers']);
  yield* get('/v1/rollouts', ['', '?only=active', '?only=unfinished', '?shared=true']);
  for (const id of rollouts) yield* get(`/v1/rollouts/${id}`, ['', '?series=true']);
  yield* get('/v1', ['/overview?limit=200', `/deleted-users?ids=${users.join(',')}`, '/activity?key=prices']);
  yield* get('/v1', ['/activity?limit=200', `/people?ids=${users.join(',')}`]);
  yield* get('/v1/activity', ['?worse=true', ...watchedChanges.map((index) => `?index=${index}`)]);
  yield* get('/v1/changesets', ['?limit=200', ...changesets.map((id) => `/${id}`)]);
  yield* get('/v1/configs', ['?q=443&limit=200', '?q=e&in=key&limit=200']);
  yield { path: `/v1/configs/last-changes?projectIds=${projects.map(({ id }) => id).join(',')}` };
  yield* get('/v1/schemas?limit=200', ['', '&q=DRAFT']);
  for (const { id, versions } of schemas) {
    const numbers = Array.from({ length: versions }, (_, i) => `/versions/${i + 1}`);
    yield* get(`/v1/schemas/${id}`, ['', '/versions', ...numbers]);
    yield { path: `/v1/schemas/${id}/validate`, body: { content: { host: 'a.example', port: 0, leaves: 'none' } } };
  }
  yield* get(`/v1/audit?until=${until}`, ['&limit=200', '&command=config.rollback', `&actorId=${users[0]}&limit=3`]);
  yield* get('/v1', ['/access-review?limit=200', `/audit?until=${until}&production=true`]);
  yield* get('/v1', ['/audit/verify', '/cluster', '/cluster/mirror']);
}

function* requestsForAdmin(
  { projects, schemas, changesets, activity, repeats }: Scenario,
  until: string,
): Generator<RecordedRequest> {
  for (const { id, configs } of projects) {
    const project = `/v1/projects/${id}`;
    for (const [key, newest] of Object.entries(configs)) {
      const config = `${project}/configs/${key}`;
      const versions = Array.from({ length: newest }, (_, i) => i + 1);
      for (const suffix of ['', '/overrides', '/revisions?limit=200']) yield { path: `${config}${suffix}` };
      for (const version of versions) yield { path: `${config}/revisions/${version}` };
      for (const version of versions.slice(1)) yield { path: `${config}/diff?from=${version - 1}&to=${version}` };
      yield { path: `${config}/validate`, body: { content: 8 } };
      if (key === 'database') yield { path: `${config}/erasures`, body: { versions: [1], dryRun: true } };
    }
    yield { path: '/v1/approvers', body: { changes: [{ projectId: id, operation: 'patch' }] } };
    yield { path: `${project}/promotions`, body: { dryRun: true, mergeText: true } };
    yield { path: `${project}/rollout-previews`, body: { keys: [] } };
    yield { path: `${project}/restorations`, body: { at: until } };
    yield { path: `/v1/compare?left=${id}@${until}&right=${id}` };
  }
  yield { path: '/v1/replacements', body: { find: 'db.live', replace: 'db2.live' } };
  for (const { id } of schemas) yield { path: `/v1/schemas/${id}/impact`, body: { content: { type: 'null' } } };
  for (const id of changesets) yield { path: `/v1/changesets/${id}/revert`, body: { dryRun: true } };
  for (const index of activity) yield { path: `/v1/activity/${index}/undo`, body: {} };
  yield* repeats;
}

function* requestsForApiTokens(
  { projects, tokenProjects, schemas, changesets }: Scenario,
  until: string,
): Generator<RecordedRequest> {
  const globalPaths = ['/auth/me', '/projects?include=environments&limit=200', '/schemas?limit=200', '/changesets'];
  for (const path of [...globalPaths, '/configs?q=443', '/users', '/teams', '/cluster']) yield { path: `/v1${path}` };
  for (const path of [`/audit?until=${until}`, '/access-review?production=true']) yield { path: `/v1${path}` };
  // The permissions show what a token may do in each project. A few projects show that the routes enforce them.
  for (const { id } of projects) yield { path: `/v1/projects/${id}/permissions` };
  for (const id of tokenProjects)
    for (const suffix of ['', '/configs?include=content', '/export', '/environments', '/webhooks'])
      yield { path: `/v1/projects/${id}${suffix}` };
  yield { path: `/v1/schemas/${schemas[0]?.id}` };
  for (const id of changesets.slice(-3)) yield { path: `/v1/changesets/${id}` };
}

function* requestsForApiKey({ apiKey, configs }: ScenarioApiKey): Generator<RecordedRequest> {
  const headers = { 'x-api-key': apiKey };
  yield* [{ path: `/v1/read/${apiKey}` }, { path: '/v1/read', headers }];
  yield* [
    { path: `/v1/watch/${apiKey}`, headers: resyncHeaders },
    { path: '/v1/watch', headers: { ...headers, ...resyncHeaders } },
  ];
  for (const key of configs)
    for (const query of ['', '?raw=true', '?format=text']) yield { path: `/v1/read/${apiKey}/${key}${query}` };
  yield { path: '/v1/read/web', headers };
}

/** Makes a stream start with a resync of everything that it watches. */
const resyncHeaders = { 'last-event-id': '0' };

export const logInAll = async (url: string): Promise<Tokens> => ({
  admin: await logIn(url, 'admin'),
  olga: await logIn(url, 'olga'),
});

/** Uses `node:http`, because thousands of calls to `fetch` take several times the CPU time. */
export async function sendRequest(
  url: string,
  { path, as, headers, body }: RecordedRequest,
  tokens: Tokens,
): Promise<RecordedResponse> {
  const outgoing = httpRequest(`${url}${path}`, {
    method: body === undefined ? 'GET' : 'POST',
    headers: {
      accept: '*/*',
      'accept-encoding': 'gzip',
      ...headers,
      ...(body !== undefined && { 'content-type': 'application/json' }),
      ...(as && { authorization: tokens[as] }),
    },
    timeout: waitTimeoutMs,
  });
  outgoing.on('timeout', () => outgoing.destroy(new Error(`${path} timed out`))).end(JSON.stringify(body));
  const [response] = (await once(outgoing, 'response')) as [IncomingMessage];
  const [type = ''] = (response.headers['content-type'] ?? '').split(';');
  const text = await (type === 'text/event-stream' ? firstEvent(response) : readText(response));
  return { status: response.statusCode ?? 0, type, etag: response.headers.etag ?? null, text };
}

async function readText(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  await once(
    response.on('data', (chunk: Buffer) => chunks.push(chunk)),
    'end',
  );
  const bytes = Buffer.concat(chunks);
  return (response.headers['content-encoding'] === 'gzip' ? gunzipSync(bytes) : bytes).toString();
}

/** Returns the data of the first event of an open-ended stream, and closes it. */
async function firstEvent(response: IncomingMessage): Promise<string> {
  let text = '';
  for await (const chunk of response.setEncoding('utf8')) {
    const event = /^event: \w+\ndata: ([^\n]*)\n\n/m.exec((text += chunk as string));
    if (event?.[1] !== undefined) return event[1];
  }
  throw new Error(`the stream ended before its first event: ${text}`);
}
