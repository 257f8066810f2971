import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { problemCodes } from '../../../apps/server/src/common/problems/problems';
import type { Response } from 'supertest';
import { checkResponse } from '../../support/openapi-responses';
import { expectProblem } from '../../support/problem';
import { sendRaw } from '../../support/raw-http';
import type { World } from '../../support/world';
import { aWorld, unique } from '../../support/world';
import { accessProblems } from '../problem-cases/access';
import { badRequests } from '../problem-cases/bad-requests';
import { ProblemFixture } from '../problem-cases/case';
import { conflicts } from '../problem-cases/conflicts';
import { nested, unacceptable } from '../problem-cases/unacceptable';

let world: World;
let shop: ProblemFixture;

beforeAll(async () => {
  world = await aWorld({ MAX_CONTENT_BYTES: '2KiB', MAX_SCHEMA_BYTES: '3KiB', MAX_REQUEST_BYTES: '8KiB' });
  shop = await ProblemFixture.open(world);
});
afterAll(() => world.close());

const problemCases = [...badRequests, ...accessProblems, ...conflicts, ...unacceptable];

describe('a problem document', () => {
  it.each(problemCases.map((row) => [row.status, row.code, row.description, row] as const))(
    '%i %s: %s',
    async (status, code, _name, { send, errorLocations }) => {
      const { errors = [] } = expectProblem(await send(shop), status, code);
      if (!errorLocations) return;
      expect(errors).toHaveLength(errorLocations.length);
      for (const location of errorLocations) expect(errors).toContainEqual(expect.objectContaining(location));
    },
  );

  it('is covered by a test for every problem code in the catalog', () => {
    const coveredElsewhere: Readonly<Record<string, readonly string[]>> = {
      'e2e/access/sessions-and-projects.e2e-spec.ts': ['token-expired', 'token-reused'],
      'e2e/access/rate-limits.e2e-spec.ts': ['rate-limited'],
      'slow/operation/faults.slow-spec.ts': [
        'request-timeout',
        'internal-error',
        'no-leader',
        'not-ready',
        'overloaded',
        'too-stale',
        'index-not-reached',
        'timeout',
        'outcome-unknown',
      ],
      'e2e/api/notes.e2e-spec.ts': ['cluster-upgrading'],
      'e2e/operation/backup.e2e-spec.ts': ['backup-invalid'],
      'e2e/operation/cluster.e2e-spec.ts': ['membership-change-pending', 'node-id-used'],
      'cluster/membership.cluster-spec.ts': ['quorum-at-risk'],
      'slow/shared-database.slow-spec.ts': ['replicas-come-and-go'],
      'e2e/operation/webhooks.e2e-spec.ts': [
        'webhook-not-found',
        'delivery-not-found',
        'too-many-webhooks',
        'webhook-disabled',
      ],
      'e2e/access/tokens.e2e-spec.ts': ['token-not-found'],
      'e2e/reading/secrets.e2e-spec.ts': ['secret-not-found', 'secret-in-use'],
      '../apps/server/src/secrets/core/secret-values.spec.ts': ['secrets-key-missing', 'too-many-secrets'],
      'e2e/api/change-requests.e2e-spec.ts': [
        'approval-required',
        'request-changed',
        'request-closed',
        'request-not-ready',
      ],
      'e2e/api/reviews.e2e-spec.ts': ['comment-not-found', 'too-many-comments'],
      'e2e/rollouts/stages.e2e-spec.ts': ['rollout-not-found', 'rollout-not-ready', 'no-participants'],
      'e2e/rollouts/other-writes.e2e-spec.ts': ['rollout-running', 'stages-required', 'suspicious-change'],
      'e2e/operation/change-request-access.e2e-spec.ts': ['too-many-edits', 'too-many-emergencies'],
      'e2e/access/permission-matrix.e2e-spec.ts': ['request-not-found'],
      '../apps/server/src/change-requests/change-request.rules.spec.ts': ['too-many-requests'],
      'e2e/sso-restrictions.e2e-spec.ts': ['provider-away'],
      '../apps/server/src/sso/identity-provider.spec.ts': ['sign-in-refused'],
      '../apps/server/src/sso/sso.spec.ts': ['account-not-linked', 'account-linked'],
      '../apps/server/src/tokens/tokens.spec.ts': ['too-many-tokens'],
      '../apps/server/src/webhooks/webhook-targets.spec.ts': ['webhook-address-refused'],
      '../apps/server/src/webhooks/webhook-commands.spec.ts': ['webhook-busy'],
      '../apps/server/src/cluster/cluster-version.spec.ts': ['cluster-upgrading'],
      'e2e/require-https.e2e-spec.ts': ['https-required'],
      'e2e/client-certificates.e2e-spec.ts': ['client-certificate-required'],
    };
    for (const [file, codes] of Object.entries(coveredElsewhere)) {
      const text = readFileSync(join(__dirname, '..', '..', file), 'utf8');
      const isCovered = (code: string): boolean =>
        new RegExp(`(expectProblem|code|formatOutcome).*\\s*['\`]${code}\\b`).test(text);
      expect([file, codes.filter((code) => !isCovered(code))]).toEqual([file, []]);
    }
    const coveredBelow = ['malformed-request', 'headers-too-large'];
    const covered = new Set([
      ...problemCases.map(({ code }) => code),
      ...Object.values(coveredElsewhere).flat(),
      ...coveredBelow,
    ]);
    expect([...covered].sort()).toEqual([...problemCodes].sort());
  });
});

it('checks problem responses against the codes listed in the OpenAPI document', async () => {
  const path = '/v1/projects/none';
  const { status, type, text } = await shop.asAdmin('get', path).expect(404);
  checkResponse('get', path, { status, type, text });
  const another = { status, type, text: text.replaceAll('project-not-found', 'schema-not-found') };
  expect(() => checkResponse('get', path, another)).toThrow(/404 schema-not-found.*does not list/);
});

describe('problem details', () => {
  it('describe the first error in a sentence', async () => {
    const detailOf = async (response: Promise<Response>) =>
      expectProblem(await response, 400, 'validation-failed').detail;
    const create = (body: string) => shop.sendText('post', '/v1/projects', body).then((response) => response);
    expect(await detailOf(create('[]'))).toBe('The body must be a JSON object.');
    expect(await detailOf(create('{"name":7}'))).toBe('/name: must be a string');
    const granted = shop.asAdmin('post', shop.projectPath('/roles'), { role: 'viewer' }).then((response) => response);
    expect(await detailOf(granted)).toBe('The body must have either userId or email.');
    const listed = shop.asAdmin('get', '/v1/projects?cursor=nonsense').then((response) => response);
    expect(await detailOf(listed)).toBe('cursor: must be a nextCursor returned by this list');
  });

  it('list the allowed methods of a path', async () => {
    const { headers } = await shop.asAdmin('patch', shop.configPath());
    expect(headers['allow']).toBe('DELETE, GET, HEAD, PUT');
  });

  it('include the current version', async () => {
    const stale = shop.asAdmin('put', shop.configPath(), { content: { port: 1 }, expectedVersion: 7 });
    expect(expectProblem(await stale, 409, 'version-conflict').currentVersion).toBe(1);
    const mismatch = shop.asAdmin('delete', shop.configPath()).set('If-Match', '"1"');
    expect(expectProblem(await mismatch, 412, 'version-conflict').currentVersion).toBe(1);
  });

  it('name an unresolvable reference', async () => {
    const missingUri = 'https://schemas.example.com/lost';
    const response = shop.asAdmin('post', '/v1/schemas', { name: unique('schema'), content: { $ref: missingUri } });
    expect(JSON.stringify(expectProblem(await response, 422, 'schema-invalid').errors)).toContain(missingUri);
  });

  it('list the configs that a schema change would break', async () => {
    const { schema, project, key } = shop;
    const response = shop.asAdmin('put', `/v1/schemas/${schema.id}`, {
      content: { type: 'string' },
      expectedVersion: 1,
    });
    expect(expectProblem(await response, 409, 'schema-breaks-configs').breaks).toEqual([
      { projectId: project.id, key, errors: [expect.objectContaining({ pointer: '/content' })] },
    ]);
  });

  it('never include the API key', async () => {
    const { apiKey } = shop.project;
    const response = await world.http('get', `/v1/read/${apiKey}/none`);
    expectProblem(response, 404, 'config-not-found');
    expect(response.text).not.toContain(apiKey);
  });
});

it('accepts values that only look dangerous', async () => {
  for (const value of ['1.0', '1E2', '-0', '9007199254740991', '"\\ud83d\\ude00"', '"\\u0000"', nested(100)])
    await shop.validateContent(value).expect(200);
});

it('responds to raw requests that no client library would send', async () => {
  const head = (...lines: readonly string[]): string => [...lines, '', ''].join('\r\n');
  expect((await sendRaw(world.url, head('GET /v1/auth/me HTTP/1.0'))).status).toBe(401);
  const unreadable = await sendRaw(world.url, head('nonsense'));
  expect([unreadable.status, JSON.parse(unreadable.body)]).toMatchObject([400, { code: 'malformed-request' }]);
  const large = head('GET / HTTP/1.1', 'Host: x', `X-Large: ${'x'.repeat(20_000)}`);
  const rejected = await sendRaw(world.url, large);
  expect([rejected.status, JSON.parse(rejected.body)]).toMatchObject([431, { code: 'headers-too-large' }]);
  const endless = head('POST /v1/auth/login HTTP/1.1', 'Host: x', 'Content-Length: 99999999');
  expect((await sendRaw(world.url, endless)).status).toBe(413);
});
