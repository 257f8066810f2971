import { expectProblem } from '../../support/http/problem';
import { longStages } from '../../support/safety/rollouts';
import { initial, RolloutSuite } from './suite';
import { editRequest } from '../../support/changes/change-requests';

const suite = new RolloutSuite();
const oneStage = [{ percent: 100, seconds: 1 }];
const noFailures = { with: 0, without: 0, after: 0 };

function toBody(fields: object): object {
  const item = { projectId: suite.shop.id, key: 'menu', operation: 'update', expectedVersion: 1 };
  return {
    title: 'Discount',
    items: [{ ...item, content: { ...initial, discount: 20 } }],
    stages: longStages,
    ...fields,
  };
}

describe('a rollout of a config that is read at startup', () => {
  it('waits for a restart, and after a halt names the holder that kept the candidate', async () => {
    const { rollouts } = suite;
    const holder = await rollouts.connect({ instance: 'a', failures: noFailures });
    Object.assign(holder, { isUsed: false, unreadKeys: ['menu'] });
    const id = await suite.roll(20, { stages: oneStage });
    await rollouts.waitFor(id, {
      waitingCause: 'restart',
      waitingFor: expect.stringContaining('shop/a'),
      assessments: [expect.objectContaining({ code: 'unread' })],
    });

    await rollouts.control(id, 'pause').expect(200);
    await holder.leave();
    const restarted = await rollouts.connect({ instance: 'a', failures: noFailures });
    await rollouts.waitFor(id, { assessments: [expect.objectContaining({ code: 'good' })] });
    restarted.unreadKeys = ['another', 'menu'];
    await rollouts.control(id, 'halt').expect(200);

    await rollouts.waitFor(id, { recovery: expect.objectContaining({ needRestart: ['shop/a'], final: false }) });
    await suite.world.asAdmin('post', `/v1/requests/${id}/withdraw`).send({}).expect(200);
    const message = expect.stringMatching(/^When the watch ended, these were running with the change.*: shop\/a\./);
    await rollouts.waitFor(id, { recovery: expect.objectContaining({ final: true, message }) });
  });
});

describe('a rollout that measures nothing', () => {
  it('is published untested', async () => {
    await suite.rollouts.connect({ instance: 'a' });
    const id = await suite.roll(20, { stages: oneStage });
    expect((await suite.rollouts.waitFor(id, { state: 'finished' })).untested).toMatch(/^No app was seen/);
  });

  it('waits if the safeguards require work, until an instance does some', async () => {
    const { rollouts } = suite;
    await rollouts.setSafeguards({ requireWork: true }).expect(200);
    await rollouts.connect({ instance: 'a' });
    const id = await suite.roll(20, { stages: oneStage });
    await rollouts.waitFor(id, { requireWork: true, waitingCause: 'no-work' });

    await rollouts.connect({ instance: 'b', failures: noFailures });

    expect(await rollouts.waitFor(id, { state: 'finished' })).toMatchObject({ untested: null });
  });
});

describe('a rollout in an app that counts requests and gets none', () => {
  const connectIdle = async () =>
    Object.assign(await suite.rollouts.connect({ instance: 'a', failures: noFailures }), { isIdle: true });

  it('waits for work by default', async () => {
    const holder = await connectIdle();
    const id = await suite.roll(20, { stages: oneStage });
    await suite.rollouts.waitFor(id, { requireWork: true, waitingCause: 'no-work' });

    holder.isIdle = false;

    expect(await suite.rollouts.waitFor(id, { state: 'finished' })).toMatchObject({ untested: null });
  });

  it.each([{ requireWork: false }, { ignore: ['reads'] }])('is published untested with %j', async (options) => {
    await connectIdle();
    const id = await suite.roll(20, { stages: oneStage, ...options });
    const expected = { requireWork: false, ignore: options.ignore ?? [], untested: expect.stringMatching(/^No app/) };
    expect(await suite.rollouts.waitFor(id, { state: 'finished' })).toMatchObject(expected);
  });

  it.each(['undo', 'rollback'])('does not wait for work if it is a recovery: %s', async (kind) => {
    const { world, rollouts, shop } = suite;
    const change = { content: { ...initial, discount: 20 }, expectedVersion: 1 };
    const { body: bad } = await world.asAdmin('put', `/v1/projects/${shop.id}/configs/menu`).send(change).expect(200);
    const { items, reverts } = (await world.asAdmin('post', `/v1/activity/${bad.modIndex}/undo`).expect(200)).body;
    await connectIdle();
    const mark = kind === 'undo' ? { reverts } : { isRollback: true };
    const request = toBody({ items, stages: oneStage, ...mark });
    const { id } = (await world.asAdmin('post', '/v1/requests').send(request).expect(201)).body;

    expect(await rollouts.start(id)).toMatchObject({ status: 201 });

    expect((await rollouts.waitFor(id, { state: 'finished' })).untested).toMatch(/^No app/);
  });
});

describe('requireWork', () => {
  it('stays in safeguards that omit it, and only a system administrator turns it off', async () => {
    const { rollouts, world, shop } = suite;
    const admin = await world.aMember(shop, 'admin');
    await rollouts.setSafeguards({ requireWork: true }, admin).expect(200);

    expect((await rollouts.setSafeguards({}, admin).expect(200)).body.requireWork).toBe(true);
    expectProblem(await rollouts.setSafeguards({ requireWork: false }, admin), 403, 'forbidden');
    await rollouts.setSafeguards({ requireWork: false }).expect(200);
    expect((await world.asAdmin('get', `/v1/projects/${shop.id}/safeguards`)).body.requireWork).toBe(false);
  });

  it('is part of the hash of a change request, and stays after an edit that omits it', async () => {
    const { world } = suite;
    const { id, hash } = (await world.asAdmin('post', '/v1/requests').send(toBody({})).expect(201)).body;
    const edit = async (fields: object) => (await editRequest(world, world.admin, id, toBody(fields))).body;

    const required = await edit({ requireWork: true });

    expect(required.hash).not.toBe(hash);
    expect(await edit({})).toMatchObject({ requireWork: true, hash: required.hash });
    const waived = await edit({ requireWork: false });
    expect(waived.hash).not.toBe(hash);
    expect(await edit({})).toMatchObject({ requireWork: false, ignore: [], hash: waived.hash });
    expect(await edit({ requireWork: null })).toMatchObject({ hash });
  });

  it('needs stages, and excludes ignoring reads, even if the safeguards get it later', async () => {
    const { world, rollouts } = suite;
    const open = (fields: object) => world.asAdmin('post', '/v1/requests').send(toBody(fields));
    expectProblem(await open({ requireWork: true, stages: null }), 400, 'validation-failed');
    expectProblem(await open({ requireWork: true, ignore: ['reads'] }), 400, 'validation-failed');
    const { id } = (await open({ ignore: ['reads'] }).expect(201)).body;
    const { body: scheduled } = await open({ ignore: ['reads'], publishAt: '2099-01-01T00:00:00Z' }).expect(201);

    const { body } = await rollouts.setSafeguards({ requireWork: true }).expect(200);

    expect(body.blockedSchedules).toMatchObject([{ id: scheduled.id }]);
    expect(expectProblem(await rollouts.start(id), 400, 'validation-failed').detail).toMatch(/^The safeguards/);
  });
});
