import { longStages, Rollouts } from '../../support/safety/rollouts';
import type { MatrixFixture } from './actors';
import { type Call, row, type Row } from './row';
import * as may from './rules';

async function aStagedRequest({ world, project, schema }: MatrixFixture) {
  const { key } = await world.aConfig(project, schema);
  const items = [{ projectId: project.id, key, operation: 'update', content: { port: 2 }, expectedVersion: 1 }];
  const input = { title: 'In stages', items, stages: longStages };
  const { body } = await world.asAdmin('post', '/v1/requests').send(input).expect(201);
  return { key, requestId: String(body.id), hash: String(body.hash) };
}

const latestRollouts = new WeakMap<MatrixFixture, string>();

/** The instance leaves cleanly, so the rollout waits. Halts the previous one, so that the node does not judge dozens. */
async function aRollout(fixture: MatrixFixture): Promise<Call> {
  const { key, requestId } = await aStagedRequest(fixture);
  const rollouts = new Rollouts(fixture.world, fixture.project);
  const previous = latestRollouts.get(fixture);
  if (previous) await rollouts.control(previous, 'halt');
  latestRollouts.set(fixture, requestId);
  const instance = await rollouts.connect({ instance: requestId, keys: key });
  expect(await rollouts.start(requestId)).toMatchObject({ status: 201 });
  await instance.leave();
  return { parameters: { requestId } };
}
const restart = { app: 'a', instance: 'b', client: 'c', command: 'd', index: 1 };

export const rolloutRowsForApiTokens: Readonly<Record<string, Row>> = {
  getSafeguards: row(may.members),
  listRollouts: row(may.anyUser),
  'listRollouts of a project': row(may.members, ({ project }) => ({ query: `?projectId=${project.id}` })),
  startRollout: row(may.editorsOfRequest, async (fixture) => {
    const { requestId, hash } = await aStagedRequest(fixture);
    return { body: { requestId, hash, unstaged: true } };
  }),
  previewRollout: row(may.editors, () => ({ body: { keys: [] } })),
  getRollout: row(may.membersOfRollout, aRollout),
  pauseRollout: row(may.editorsOfRollout, aRollout),
  resumeRollout: row(may.editorsOfRollout, aRollout),
  haltRollout: row(may.editorsOfRollout, aRollout),
  finishRollout: row(may.editorsOfRollout, aRollout),
};

const report = { app: 'a', instance: 'b', client: 'c', rollout: 'none', attempt: 1, status: 'healthy' };

export const rolloutRows: Readonly<Record<string, Row>> = {
  setSafeguards: row(may.projectManagers, () => ({ body: { sizeGuard: true } })),
  // It takes an API key, which none of the actors has.
  reportCounters: row(
    may.anybody,
    () => ({ body: { app: 'a', instance: 'b', client: 'c', window: 1, change: 1, used: [] } }),
    401,
  ),
  askForTurn: row(may.anybody, () => ({ body: { ...restart, keys: [], maxUnavailable: '1' } }), 401),
  reportRestart: row(may.anybody, () => ({ body: { ...restart, result: 'healthy' } }), 401),
  reportHealth: row(may.anybody, () => ({ body: report }), 401),
};
