import { LogClock } from '../../../apps/server/src/consensus/log-clock';
import { eventually } from '../../support/eventually';
import { expectProblem } from '../../support/problem';
import { longStages, quickStages, Rollouts } from '../../support/rollouts';
import { replace, ValueChanges } from '../../support/value-changes';
import { discount, initial, RolloutSuite } from './suite';

/** The node's clock stands still, so that a busy machine cannot make a step late. */
let nowMs = Date.now();
const inSeconds = (seconds: number): string => new Date(nowMs + seconds * 1_000).toISOString();
const skipSeconds = (seconds: number): void => void (nowMs += seconds * 1_000);
beforeAll(() => void jest.spyOn(LogClock.prototype, 'now', 'get').mockImplementation(() => nowMs));

const suite = new RolloutSuite();
beforeEach(() => suite.rollouts.connectMany(2));
const title = (value: string) => [replace('/title', value)];

async function expectHalted(id: string, reason: string): Promise<void> {
  await suite.rollouts.waitFor(id, { state: 'halted', reason });
  await eventually(() => suite.rollouts.holders.every(({ held }) => held?.id !== id));
}

describe('during a rollout', () => {
  it('other writes to its configs are refused, naming it', async () => {
    const { world, menu, rollouts } = suite;
    const id = await suite.roll();
    const second = await menu.open(title('Lunch'), { stages: longStages });
    for (const response of [
      await menu.put({}),
      await menu.patch(title('Lunch')),
      await world.asAdmin('delete', menu.path),
      await rollouts.start(second),
    ])
      expect(expectProblem(response, 409, 'rollout-running').errors).toMatchObject([{ rolloutId: id }]);
    expect(await menu.request(id)).toMatchObject({
      isBehind: false,
      items: [{ errors: [] }],
      rollout: { state: 'running' },
    });
    await world.aConfig(suite.shop, suite.anySchema);
  });

  it('an emergency halts it and goes ahead, also without protection', async () => {
    const id = await suite.roll();
    const { body } = await suite.menu.patch(title('Lunch'), { dryRun: true, emergency: 'Checkout is down.' });
    expect(body.items).toMatchObject([{ errors: [], affectedRequests: [{ id, isRollingOut: true }] }]);
    expect(await suite.menu.put({ discount: 0 }, { emergency: 'Checkout is down.' })).toMatchObject({ status: 200 });
    await expectHalted(id, 'menu was changed by an emergency change.');
    expect(await suite.served()).toEqual({ discount: 0 });
  });

  it('a refused emergency leaves it running', async () => {
    const { world, shop, menu, requests, rollouts } = suite;
    const id = await suite.roll();
    await requests.protect(shop).expect(200);
    const response = await menu.put({}, { emergency: 'Hurry.' }, await world.aMember(shop, 'editor'));
    expectProblem(response, 403, 'forbidden');
    expect(await rollouts.get(id)).toMatchObject({ state: 'running' });
  });

  it('an undo halts it and goes ahead', async () => {
    const { menu } = suite;
    await menu.patch(title('Lunch')).expect(201);
    const index = await menu.lastIndex();
    const id = await suite.roll();
    expect(await menu.undo(index)).toMatchObject({ status: 201 });
    await expectHalted(id, 'menu was changed by an undo.');
    expect(await suite.served()).toEqual(initial);
  });

  it('the preview of an undo reports a missing approval, but no conflict with the rollout', async () => {
    const { menu, requests, shop } = suite;
    await menu.patch(title('Lunch')).expect(201);
    const index = await menu.lastIndex();
    const id = await suite.roll();
    expect((await menu.planUndo(index)).preview).toMatchObject([{ errors: [], affectedRequests: [{ id }] }]);
    await requests.protect(shop).expect(200);
    expect((await menu.planUndo(index)).preview).toMatchObject([{ errors: [{ keyword: 'approval-required' }] }]);
  });

  it('an expiry halts it, and a new attempt builds on the restored value', async () => {
    const { menu, rollouts } = suite;
    await menu.open(title('Sale'), { until: inSeconds(5) });
    const id = await suite.roll();
    skipSeconds(5);
    await expectHalted(id, 'menu was changed by the expiry of a temporary change.');
    await rollouts.start(id);
    await rollouts.control(id, 'finish').expect(200);
    expect(await suite.served()).toEqual({ ...initial, discount: 20 });
  });

  it('a due schedule halts it, and starts its own rollout if it has stages', async () => {
    const { menu, rollouts } = suite;
    const id = await suite.roll();
    const staged = await menu.open(title('Lunch'), { publishAt: inSeconds(5), stages: longStages });
    await menu.open(title('Dinner'), { publishAt: inSeconds(10) });
    skipSeconds(5);
    await expectHalted(id, 'The rollout "Edit" took over menu.');
    await rollouts.waitFor(staged, { state: 'running' });
    skipSeconds(5);
    await expectHalted(staged, 'menu was changed by a scheduled change.');
    expect(await suite.served()).toEqual({ ...initial, title: 'Dinner' });
  });

  it('editing, rejecting or withdrawing the change request halts it', async () => {
    const { world, menu, rollouts, requests } = suite;
    const id = await suite.roll();
    const edit = { title: 'Edit', items: [menu.item(...discount(30))], stages: longStages };
    await world.asAdmin('put', `/v1/requests/${id}`).send(edit).expect(200);
    await expectHalted(id, 'The change request was edited.');
    await rollouts.start(id);
    await requests.decide(id, 'reject', world.admin);
    await expectHalted(id, 'The change request was rejected.');
    await world.asAdmin('put', `/v1/requests/${id}`).send(edit).expect(200);
    await rollouts.start(id);
    await world.asAdmin('post', `/v1/requests/${id}/withdraw`).expect(200);
    await expectHalted(id, 'The change request was withdrawn.');
    expect(await menu.read()).toMatchObject({ version: 1 });
  });

  it('deleting the project halts it, so that a restore does not resume it', async () => {
    const { world, shop, menu, rollouts } = suite;
    const id = await suite.roll();
    await world.asAdmin('delete', `/v1/projects/${shop.id}`).expect(204);
    await world.asAdmin('post', `/v1/projects/${shop.id}/restore`).expect(200);
    expect(await rollouts.get(id)).toMatchObject({ state: 'halted', reason: 'The project was deleted.' });
    await menu.patch(title('Lunch')).expect(201);
  });

  it('a rotated secret reaches the candidate, and cannot be deleted', async () => {
    const { world, shop, menu, rollouts } = suite;
    const path = `/v1/projects/${shop.id}/secrets/code`;
    await world.asAdmin('put', path).send({ value: 'one' }).expect(200);
    await menu.patch([replace('/title', { $secret: 'code' })]).expect(201);
    await world.asAdmin('put', `${path}2`).send({ value: 'new' }).expect(200);
    const id = await suite.roll({ $secret: 'code2' });
    await world.asAdmin('put', path).send({ value: 'two' }).expect(200);
    await world.asAdmin('put', `${path}2`).send({ value: 'newer' }).expect(200);
    const expected = { discount: 'newer', title: 'two' };
    await eventually(
      (seen) => seen(JSON.stringify(rollouts.holders[0]?.held?.candidates[0]?.content)) === JSON.stringify(expected),
    );
    expectProblem(await world.asAdmin('delete', `${path}2`), 409, 'secret-in-use');
    expect((await rollouts.control(id, 'finish').expect(200)).body).toMatchObject({ state: 'finished' });
    expect(await suite.served()).toEqual(expected);
  });

  it("a candidate's template is resolved for its holders, and stays one when it is published", async () => {
    const { world, shop, rollouts } = suite;
    const path = `/v1/projects/${shop.id}/secrets/code`;
    await world.asAdmin('put', path).send({ value: 'one' }).expect(200);
    const id = await suite.roll({ $template: '?code={{secret code | url}}' });
    await world.asAdmin('put', path).send({ value: 't/o' }).expect(200);
    await eventually((seen) =>
      seen(JSON.stringify(rollouts.holders[0]?.held?.candidates[0]?.content ?? null)).includes('"?code=t%2Fo"'),
    );
    expectProblem(await world.asAdmin('delete', path), 409, 'secret-in-use');
    await rollouts.control(id, 'finish').expect(200);
    expect(await suite.served()).toMatchObject({ discount: '?code=t%2Fo' });
  });

  it('a schema change must accept the candidate', async () => {
    const { world, menu, rollouts } = suite;
    const schema = await world.aSchema({});
    await menu.put(initial, { schemaId: schema.id });
    const id = await suite.roll(90);
    const narrow = (maximum: number) =>
      world
        .asAdmin('put', `/v1/schemas/${schema.id}`)
        .send({ content: { properties: { discount: { maximum } } }, expectedVersion: 1 });
    expect((await narrow(50)).text).toContain(`in the rollout ${id}`);
    await narrow(95).expect(200);
    expect((await rollouts.control(id, 'finish').expect(200)).body).toMatchObject({ state: 'finished' });
  });
});

it('a staged promotion leaves no overrides', async () => {
  const { world, shop, menu } = suite;
  const { body: project } = await world.asAdmin('post', `/v1/projects/${shop.id}/environments`).send({ name: 'live' });
  const [live, rollouts] = [new ValueChanges(world, project), new Rollouts(world, project)];
  await world.asAdmin('post', `/v1/projects/${project.id}/promotions`).send({}).expect(200);
  await menu.patch(discount(20)).expect(201);
  await rollouts.connectMany(2);
  const request = {
    title: 'Promote',
    promotion: { projectId: project.id },
    stages: longStages,
    publishOnApproval: true,
  };
  const { body } = await world.asAdmin('post', '/v1/requests').send(request).expect(201);
  await rollouts.control(body.id, 'finish').expect(200);
  await rollouts.close();
  expect(await live.content()).toMatchObject({ discount: 20 });
  expect((await world.asAdmin('get', `${live.path}/overrides`).expect(200)).body).toEqual([]);
});

describe('safeguards', () => {
  it('require stages for updates, but not for creations, deletions, undo and emergencies', async () => {
    const { world, shop, menu, rollouts } = suite;
    const editor = await world.aMember(shop, 'editor');
    const scheduled = await menu.open(title('Lunch'), { publishAt: inSeconds(5) });
    await rollouts.setSafeguards({ stages: longStages }).expect(200);
    const open = (fields: object) =>
      world.asAdmin('post', '/v1/requests').send({ title: 'Edit', items: [menu.item(...discount(20))], ...fields });
    for (const response of [
      await menu.put({}),
      await open({}),
      await open({ stages: quickStages }),
      await open({ until: inSeconds(60) }),
    ])
      expectProblem(response, 409, 'stages-required');
    skipSeconds(5);
    await menu.waitForState(scheduled, 'failed');
    expect((await menu.request(scheduled)).events.at(-1).note).toMatch(/requires a rollout[^"]*$/);
    const { key } = await world.aConfig(shop, suite.anySchema);
    await world.asAdmin('delete', `/v1/projects/${shop.id}/configs/${key}`).expect(204);

    const id = await suite.roll();
    expectProblem(await rollouts.control(id, 'finish'), 409, 'stages-required');
    expectProblem(await rollouts.control(id, 'finish', editor).send({ emergency: 'Hurry.' }), 403, 'forbidden');
    await rollouts.control(id, 'finish').send({ emergency: 'Hurry.' }).expect(200);
    expect(await menu.undo(await menu.lastIndex(), editor)).toMatchObject({ status: 201 });
    expect(await menu.put({ discount: 0 }, { emergency: 'Down.' })).toMatchObject({ status: 200 });
    const { body } = await world.as(editor, 'get', `/v1/requests?waitingFor=me&projectId=${shop.id}`).expect(200);
    expect(body.items.map(({ emergency }: { emergency: string }) => emergency)).toEqual(['Down.', 'Hurry.']);
  });

  it('can be weakened only by a system administrator, and survive a change of protection', async () => {
    const { world, shop, rollouts, requests } = suite;
    const admin = await world.aMember(shop, 'admin');
    const strict = { stages: longStages, sizeGuard: true, checks: [{ name: 'up', query: 'up', min: 1 }] };
    await rollouts.setSafeguards({ stages: [longStages[1]] }, admin).expect(200);
    await rollouts.setSafeguards(strict, admin).expect(200);
    for (const weaker of [{ stages: quickStages }, { stages: null }, { sizeGuard: false }, { checks: [] }])
      expectProblem(await rollouts.setSafeguards({ ...strict, ...weaker }, admin), 403, 'forbidden');
    await requests.protect(shop).expect(200);
    expect((await world.asAdmin('get', `/v1/projects/${shop.id}/safeguards`)).body).toMatchObject(strict);
    expect((await rollouts.setSafeguards({}).expect(200)).body).toMatchObject({ stages: null, sizeGuard: false });
  });

  it('refuse to empty or double a list without confirmation, but allow its undo', async () => {
    const { world, menu, rollouts } = suite;
    const list = (length: number) => Array.from({ length }, (_, n) => n);
    await rollouts.setSafeguards({ sizeGuard: true }).expect(200);
    await menu.patch(discount(list(10))).expect(201);
    const request = { title: 'Edit', items: [menu.item(...discount([]))], stages: longStages };
    const refused = [
      await menu.put({}),
      await menu.patch(discount(list(20))),
      await world.asAdmin('post', '/v1/requests').send(request),
    ];
    for (const response of refused)
      expect(expectProblem(response, 409, 'suspicious-change').errors).toMatchObject([
        { cause: expect.stringMatching(/^menu#\/discount .* entries\.$/) as string },
      ]);
    await rollouts.control(await suite.roll(list(40), { confirm: true }), 'finish').expect(200);
    expect(await menu.undo(await menu.lastIndex())).toMatchObject({ status: 201 });
    expect(await suite.served()).toMatchObject({ discount: list(10) });
  });
});

it('previews the diff and the need for approval of a change that the size guard rejects', async () => {
  const { world, shop, rollouts, requests } = suite;
  const schema = await world.aSchema({ type: 'object' });
  await world.aConfig(shop, schema, 'access', { host: 'a', allowed: Array.from({ length: 10 }, (_, n) => n) });
  await rollouts.setSafeguards({ sizeGuard: true }).expect(200);
  await requests.protect(shop).expect(200);
  const importWith = (name: string, query: string) =>
    world.asAdmin('post', `/v1/projects/${shop.id}/import?onConflict=replace&${query}`).send({
      format: 1,
      schemas: { [name]: { type: 'object' } },
      configs: { access: { schema: name, content: { host: 'b', allowed: [] } } },
    });
  for (const name of [schema.name, `${schema.name}-new`]) {
    const { body } = await importWith(name, 'dryRun=true');
    expect(body.valid).toBe(false);
    const [{ changes, errors }] = body.changesets[0].items;
    expect(changes).toContainEqual(expect.objectContaining({ pointer: '/host', after: 'b' }));
    expect(errors).toMatchObject([{ keyword: 'suspicious-change' }, { keyword: 'approval-required' }]);
  }
  for (const query of ['request=true', 'emergency=Outage'])
    expectProblem(await importWith(schema.name, query), 409, 'suspicious-change');
});

it('does not offer to publish a change request that the safeguards block', async () => {
  const { world, menu, rollouts } = suite;
  await world.asAdmin('put', `/v1/projects/${suite.shop.id}/protection`).send({ approvals: 1 }).expect(200);
  const id = await menu.open([{ op: 'replace', path: '/discount', value: 5 }]);
  const { hash } = await menu.request(id);
  const reviewer = await world.aMember(suite.shop, 'editor');
  await world.as(reviewer, 'post', `/v1/requests/${id}/approve`).send({ hash }).expect(200);
  expect((await menu.request(id)).actions).toContain('publish');
  await rollouts.setSafeguards({ stages: [{ percent: 100, seconds: 60 }] }).expect(200);
  expect((await menu.request(id)).actions).not.toContain('publish');
});

it('reports who may make an emergency change', async () => {
  const { world, shop, rollouts } = suite;
  const path = `/v1/projects/${shop.id}`;
  const callers = [await world.aMember(shop, 'viewer'), await world.aMember(shop, 'editor'), world.admin];
  const permitted = (): Promise<unknown> =>
    Promise.all(
      callers.map(async (caller) => (await world.as(caller, 'get', `${path}/safeguards`)).body.canMakeEmergency),
    );
  expect(await permitted()).toEqual([false, true, true]);
  await rollouts.setSafeguards({ stages: [{ percent: 100, seconds: 60 }] }).expect(200);
  expect(await permitted()).toEqual([false, false, true]);
  await world.asAdmin('put', `${path}/protection`).send({ approvals: 1, emergency: 'nobody' }).expect(200);
  expect(await permitted()).toEqual([false, false, false]);
});
