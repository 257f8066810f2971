import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { problemCodes } from '../../../apps/server/src/common/problems/problems';
import { expectProblem } from '../../support/http/problem';
import { sendRaw } from '../../support/http/raw-http';
import { root, testFiles } from '../../support/runner/test-files.cjs';
import { aWorld, unique, type World } from '../../support/node/world';
import { accessProblems } from '../../e2e/problem-cases/access';
import { badRequests } from '../../e2e/problem-cases/bad-requests';
import { ProblemFixture } from '../../e2e/problem-cases/case';
import { conflicts } from '../../e2e/problem-cases/conflicts';
import { nested, unacceptable } from '../../e2e/problem-cases/unacceptable';

let world: World;
let shop: ProblemFixture;

beforeAll(async () => {
  world = await aWorld({
    MAX_CONTENT_BYTES: '2KiB',
    MAX_SCHEMA_BYTES: '3KiB',
    MAX_REQUEST_BYTES: '8KiB',
    MAX_RESPONSE_BYTES: '64KiB',
  });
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
    const assertions = testFiles(['apps/server', 'test'])
      .flatMap(
        (file) => readFileSync(join(root, file), 'utf8').match(/(expectProblem|code|formatOutcome).*\s*.*/g) ?? [],
      )
      .join('\n');
    const isCovered = (code: string): boolean =>
      problemCases.some((row) => row.code === code) || new RegExp(`['\`]${code}(?![\\w-])`).test(assertions);
    expect([...problemCodes].filter((code) => !isCovered(code))).toEqual([]);
  });
});

describe('problem details', () => {
  it('list the allowed methods of a path', async () => {
    const { headers } = await shop.asAdmin('patch', shop.configPath());
    expect(headers['allow']).toBe('DELETE, GET, HEAD, PUT');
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

it('ends an oversized page early, with a cursor', async () => {
  const [project, schema] = [await world.aProject(), await world.aSchema({})];
  for (let n = 0; n < 34; n++) await world.aConfig(project, schema, `key-${n}`, 'x'.repeat(2_000));
  const path = `/v1/projects/${project.id}/configs?limit=200&include=content`;
  const { body: first } = await world.asAdmin('get', path).expect(200);
  const { body: rest } = await world.asAdmin('get', `${path}&cursor=${first.nextCursor}`).expect(200);
  expect([first.items.length + rest.items.length, rest.nextCursor]).toEqual([34, null]);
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
