import type { Response } from 'supertest';
import { ConsensusService } from '../../../../apps/server/src/storage/consensus/consensus.service';
import { eventually } from '../../../support/common/eventually';
import { allOperations, fillPath, type Operation } from '../../../support/http/operations';
import { expectProblem } from '../../../support/http/problem';
import { aWorld, type World } from '../../../support/node/world';
import {
  type Actor,
  actorNames,
  createMatrixFixture,
  type MatrixFixture,
  signingSecret,
} from '../../../e2e/permission-matrix/actors';
import type { Row } from '../../../e2e/permission-matrix/row';
import { rows } from '../../../e2e/permission-matrix/rows';
import type { Verdict } from '../../../e2e/permission-matrix/rules';

const operations = allOperations();

let world: World;
let fixture: MatrixFixture;
let key: string;
beforeAll(async () => {
  world = await aWorld({
    JWT_SECRETS: `${signingSecret.kid}:${signingSecret.secret}`,
    WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
  });
  fixture = await createMatrixFixture(world);
  ({ key } = await world.aConfig(fixture.project, fixture.schema));
});
afterAll(() => world.close());

type Send = (caller: Actor) => Promise<Response>;

async function prepareRequest(actor: Actor, { method, path }: Operation, row: Row): Promise<Send> {
  const { project, schema, viewer, tokens } = fixture;
  const { apiKey } = project;
  const defaults = {
    projectId: project.id,
    schemaId: schema.id,
    userId: viewer.userId,
    key,
    version: 1,
    code: 'forbidden',
    nodeId: 'node-1',
  };
  const { parameters, query = '', body } = await row.call(fixture, actor);
  const url = fillPath(path, { ...defaults, apiKey, apiKeyOrKey: apiKey, ...parameters }) + query;
  return async (caller) => {
    const accessToken = tokens[caller];
    const request = accessToken === null ? world.http(method, url) : world.as({ accessToken }, method, url);
    // `limitedKeyCases` covers the routes that accept API keys.
    if (caller === 'limited API key' && row.rule.nobody !== 'allowed')
      void request.set('X-API-Key', String(accessToken));
    return request.send(body);
  };
}

/** On a busy machine the node may briefly be unready. */
const whenReady = (send: () => Promise<Response>): Promise<Response> =>
  eventually('the node is ready', async () => {
    const response = await send();
    return response.status === 200 ? response : undefined;
  });

function expectVerdict(response: Response, verdict: Verdict, success: number): void {
  switch (verdict) {
    case 'allowed':
      if (response.status !== success)
        throw new Error(`expected ${success}, but got ${response.status} ${response.text}`);
      return;
    case 'forbidden':
      return void expectProblem(response, 403, 'forbidden');
    case 'hidden':
      return void expectProblem(response, 404, 'project-not-found');
    case 'hidden changeset':
      return void expectProblem(response, 404, 'changeset-not-found');
    case 'hidden request':
      return void expectProblem(response, 404, 'request-not-found');
    case 'hidden rollout':
      return void expectProblem(response, 404, 'rollout-not-found');
    case 'hidden team':
      return void expectProblem(response, 404, 'team-not-found');
    case 'unauthenticated':
    case 'token-expired':
      return void expectProblem(response, 401, verdict);
    default:
      throw new Error(`unknown verdict: ${String(verdict satisfies never)}`);
  }
}

describe.each(Object.keys(rows))('%s', (name) => {
  /** Reads and rejected requests change nothing, so their callers share one prepared request. */
  let shared: Send | undefined;

  it.each(actorNames)('as %s', async (actor) => {
    const row = rows[name];
    const operation = operations.find(({ operationId }) => operationId === name.split(' ')[0]);
    if (!row || !operation) throw new Error(`openapi.yaml has no operation ${name}`);
    const isWrite = operation.method !== 'get' && row.rule[actor] === 'allowed';
    const prepare = () => prepareRequest(actor, operation, row);
    const send = isWrite ? await prepare() : (shared ??= await prepare());
    const { auditHead } = world.app.get(ConsensusService);
    const response = await (name === 'getReadiness' ? whenReady(() => send(actor)) : send(actor));
    expectVerdict(response, row.rule[actor], row.success ?? operation.success);
    // Authenticated responses must not be cached.
    if (response.status < 300 && row.rule.nobody !== 'allowed')
      expect(response.headers['cache-control']).toMatch(/^(private, )?no-store$/);
    // A rejected request is never written to the log. Webhook progress recorded in the meantime has no audit record.
    if (row.rule[actor] !== 'allowed') expect(world.app.get(ConsensusService).auditHead).toEqual(auditHead);
  });
});
