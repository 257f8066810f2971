import type { Response } from 'supertest';
import { ConsensusService } from '../../../apps/server/src/consensus/consensus.service';
import { eventually } from '../../support/eventually';
import { sharedWorld } from '../../support/shared-node';
import { allOperations, fillPath } from '../../support/operations';
import type { Operation } from '../../support/operations';
import { expectProblem } from '../../support/problem';
import type { World } from '../../support/world';
import type { Actor, MatrixFixture } from '../permission-matrix/actors';
import { createMatrixFixture, actorNames } from '../permission-matrix/actors';
import type { Row } from '../permission-matrix/row';
import { rows } from '../permission-matrix/rows';
import type { Verdict } from '../permission-matrix/rules';

const operations = allOperations();

let world: World;
let fixture: MatrixFixture;
let key: string;
beforeAll(async () => {
  world = await sharedWorld();
  fixture = await createMatrixFixture(world);
  ({ key } = await world.aConfig(fixture.project, fixture.schema));
});

async function prepareRequest(actor: Actor, { method, path }: Operation, row: Row): Promise<() => Promise<Response>> {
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
  const accessToken = tokens[actor];
  return async () => {
    const request = accessToken === null ? world.http(method, url) : world.as({ accessToken }, method, url);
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
    case 'unauthenticated':
    case 'token-expired':
      return void expectProblem(response, 401, verdict);
    default:
      throw new Error(`unknown verdict: ${String(verdict satisfies never)}`);
  }
}

it('has a row for every operation', () => {
  const operationIds = new Set(Object.keys(rows).map((name) => name.split(' ')[0]));
  expect([...operationIds].sort()).toEqual(operations.map(({ operationId }) => operationId).sort());
});

describe.each(Object.keys(rows))('%s', (name) => {
  it.each(actorNames)('as %s', async (actor) => {
    const row = rows[name];
    const operation = operations.find(({ operationId }) => operationId === name.split(' ')[0]);
    if (!row || !operation) throw new Error(`openapi.yaml has no operation ${name}`);
    const send = await prepareRequest(actor, operation, row);
    const { auditHead } = world.app.get(ConsensusService);
    const response = await (name === 'getReadiness' ? whenReady(send) : send());
    expectVerdict(response, row.rule[actor], row.success ?? operation.success);
    // Authenticated responses must not be cached.
    if (response.status < 300 && row.rule.nobody !== 'allowed')
      expect(response.headers['cache-control']).toMatch(/^(private, )?no-store$/);
    // A rejected request is never written to the log. Webhook progress recorded in the meantime has no audit record.
    if (row.rule[actor] !== 'allowed') expect(world.app.get(ConsensusService).auditHead).toEqual(auditHead);
  });
});
