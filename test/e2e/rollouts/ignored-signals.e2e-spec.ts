import { expectProblem } from '../../support/http/problem';
import { longStages } from '../../support/safety/rollouts';
import { discount, initial, RolloutSuite } from './suite';
import { editRequest } from '../../support/changes/change-requests';

const suite = new RolloutSuite();
const ignore = ['refusals', 'latency'];

const get = async (path: string) => (await suite.world.asAdmin('get', path).expect(200)).body;

function toBody(fields: object): object {
  const item = { projectId: suite.shop.id, key: 'menu', operation: 'update', expectedVersion: 1 };
  return {
    title: 'Discount',
    items: [{ ...item, content: { ...initial, discount: 20 } }],
    stages: longStages,
    ...fields,
  };
}

async function open(fields: object): Promise<{ id: string; hash: string }> {
  return (await suite.world.asAdmin('post', '/v1/requests').send(toBody(fields)).expect(201)).body;
}

it('names the user whose API token has finished a rollout early', async () => {
  const { world, rollouts } = suite;
  const tokens = `/v1/users/${world.admin.userId}/tokens`;
  const { token } = (await world.asAdmin('post', tokens).send({ name: 'deploy "now"' }).expect(201)).body;
  await rollouts.connect({ instance: 'only' });
  const { id } = await open({});
  expect((await rollouts.start(id)).body).toMatchObject({ state: 'running' });
  await rollouts.control(id, 'finish', { accessToken: token }).send({}).expect(200);
  expect((await rollouts.get(id)).events.at(-1)).toMatchObject({ type: 'finished', actorId: world.admin.userId });
});

describe('the signals that a change request ignores', () => {
  it('reach a rollout that the server starts with required stages, and stay after a restart and the finish', async () => {
    const { rollouts, menu, shop } = suite;
    await rollouts.connect({ instance: 'only' });
    await rollouts.setSafeguards({ stages: longStages }).expect(200);

    const id = await menu.open(discount(20), { stages: longStages, ignore, publishOnApproval: true });
    expect(await rollouts.get(id)).toMatchObject({ state: 'running', ignore });
    await rollouts.control(id, 'halt').expect(200);
    expect((await rollouts.start(id)).body).toMatchObject({ state: 'running', ignore });
    await rollouts.control(id, 'finish').send({ emergency: 'The sale starts now.' }).expect(200);
    expect((await rollouts.get(id)).events.at(-1)).toMatchObject({
      type: 'finished',
      actorId: suite.world.admin.userId,
    });

    expect((await get(`/v1/rollouts?projectId=${shop.id}`)).items).toMatchObject([{ state: 'finished', ignore }]);
    expect(await get(`/v1/requests/${id}`)).toMatchObject({ state: 'published', ignore });
  });

  it('are covered by its approval in any order, and are removed by an edit that omits them', async () => {
    const { world, shop } = suite;
    await world.asAdmin('put', `/v1/projects/${shop.id}/protection`).send({ approvals: 1 }).expect(200);
    const reviewer = await world.aMember(shop, 'editor');
    const { id, hash } = await open({});
    const approve = () => world.as(reviewer, 'post', `/v1/requests/${id}/approve`).send({ hash });
    const edit = async (fields: object) => (await editRequest(world, world.admin, id, toBody(fields))).body;
    await approve().expect(200);

    const edited = await edit({ ignore });

    expect(edited).toMatchObject({ ignore, approvals: [] });
    expectProblem(await approve(), 409, 'request-changed');
    expect(await edit({ ignore: ['latency', 'refusals', 'latency'] })).toMatchObject({ ignore, hash: edited.hash });
    expect(await edit({})).toMatchObject({ ignore: [], hash });
  });

  it('are kept when it is rebased or reopened', async () => {
    const { world, shop } = suite;
    const author = await world.aMember(shop, 'editor');
    const { id, hash } = (await world.as(author, 'post', '/v1/requests').send(toBody({ ignore })).expect(201)).body;
    const renamed = { content: { ...initial, title: 'Lunch' }, expectedVersion: 1 };
    await world.asAdmin('put', `/v1/projects/${shop.id}/configs/menu`).send(renamed).expect(200);

    const { body: rebased } = await world.as(author, 'post', `/v1/requests/${id}/update`).send({ hash });
    expect(rebased).toMatchObject({ ignore, items: [{ expectedVersion: 2 }] });

    await world.asAdmin('delete', `/v1/projects/${shop.id}/roles/${rebased.createdBy}`).expect(204);
    const { body: reopened } = await world.asAdmin('post', `/v1/requests/${id}/reopen`).send({ hash: rebased.hash });
    expect(reopened).toMatchObject({ ignore });
  });

  it.each([
    [{ ignore: ['latency', 'responses'] }, '/ignore/1', 'failed responses cannot be ignored'],
    [{ ignore: ['refusal'] }, '/ignore/0', 'must be one of stalls, outcomes, calls, probes, refusals, latency, reads'],
    [{ ignore: 'latency' }, '/ignore', 'must be a list of signals'],
    [{ ignore, stages: null }, '/ignore', 'requires stages'],
  ])('are rejected as %j', async (fields, pointer, message) => {
    const response = await suite.world.asAdmin('post', '/v1/requests').send(toBody(fields));
    expect(expectProblem(response, 400, 'validation-failed').errors).toMatchObject([{ pointer, message }]);
  });
});
