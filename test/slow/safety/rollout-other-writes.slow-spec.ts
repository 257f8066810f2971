import { eventually } from '../../support/common/eventually';
import { freezeLogClock, inSeconds, skipSeconds } from '../../support/common/frozen-clock';
import { expectProblem } from '../../support/http/problem';
import { longStages, quickStages } from '../../support/safety/rollouts';
import { replace } from '../../support/changes/value-changes';
import { discount, initial, RolloutSuite } from '../../e2e/rollouts/suite';

freezeLogClock();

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

  it('the preview of an undo reports a missing approval, but no conflict with the rollout', async () => {
    const { menu, requests, shop } = suite;
    await menu.patch(title('Lunch')).expect(201);
    const index = await menu.lastIndex();
    const id = await suite.roll();
    expect((await menu.planUndo(index)).preview).toMatchObject([{ errors: [], affectedRequests: [{ id }] }]);
    await requests.protect(shop).expect(200);
    expect((await menu.planUndo(index)).preview).toMatchObject([{ errors: [{ keyword: 'approval-required' }] }]);
  });

  it('deleting the project halts it, so that a restore does not resume it', async () => {
    const { world, shop, menu, rollouts } = suite;
    const id = await suite.roll();
    await world.asAdmin('delete', `/v1/projects/${shop.id}?accept=deletes-followed-config`).expect(204);
    await world.asAdmin('post', `/v1/projects/${shop.id}/restore`).expect(200);
    expect(await rollouts.get(id)).toMatchObject({ state: 'halted', reason: 'The project was deleted.' });
    await menu.patch(title('Lunch')).expect(201);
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
    await world.asAdmin('delete', `/v1/projects/${shop.id}/configs/${key}?accept=deletes-followed-config`).expect(204);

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
    const off = { stages: null, sizeGuard: false, checks: [] };
    expect((await rollouts.setSafeguards(off).expect(200)).body).toMatchObject(off);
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
      await world.asAdmin('post', '/v1/requests?accept=config-shrunk').send(request),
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

it('a dry run gives the reason for a halt only if it sets a value of that rollout', async () => {
  const { menu, rollouts } = suite;
  await rollouts
    .control(await suite.roll(20), 'halt')
    .send({ note: 'Too cheap.' })
    .expect(200);
  await menu.patch(title('Lunch')).expect(201);
  const reasonFor = async (value: number) => {
    const { body } = await menu.patch([...discount(value), ...title(initial.title)], { dryRun: true });
    return body.items[0].affectedRequests[0].haltReason;
  };
  expect([await reasonFor(20), await reasonFor(15)]).toEqual(['Too cheap.', undefined]);
});

it('a halted rollout needs no attention once a later change has set its field, but repeating it stays a risk', async () => {
  const { world, shop, menu, rollouts } = suite;
  const id = await suite.roll(20);
  await rollouts.control(id, 'halt').send({ note: 'Too cheap.' }).expect(200);
  const count = async (path: string) => (await world.asAdmin('get', `${path}&projectId=${shop.id}`)).body.items.length;
  const dryRun = async (value: number) => (await menu.patch(discount(value), { dryRun: true })).body;
  const countMentions = async () => [
    await count('/v1/rollouts?only=unfinished'),
    await count('/v1/requests?waitingFor=me'),
    (await dryRun(12)).items[0].affectedRequests?.length ?? 0,
  ];

  await menu.patch(title('Lunch')).expect(201);
  expect(await countMentions()).toEqual([1, 1, 1]);
  await menu.patch(discount(15)).expect(201);
  expect(await countMentions()).toEqual([0, 0, 0]);
  expect((await world.asAdmin('get', `/v1/requests/${id}`)).body).toMatchObject({ isSuperseded: true });
  expect(await dryRun(20)).toMatchObject({
    items: [{ affectedRequests: [{ id, haltReason: 'Too cheap.' }] }],
    warnings: [{ code: 'halted-change-repeated' }],
  });
});

it('the activity lists each step of a rollout once, on the page of its time, and active rollouts first', async () => {
  const { world, shop, menu, rollouts } = suite;
  await suite.roll();
  await menu.put({ discount: 0 }, { emergency: 'Checkout is down.' });
  await rollouts.control(await suite.roll(30), 'finish').expect(200);
  await suite.roll(40);
  const pagesOf = async (filter: object, cursor?: string): Promise<string[][]> => {
    const query = { projectId: shop.id, rollouts: true, limit: 2, cursor, ...filter };
    const { body } = await world.asAdmin('get', '/v1/activity').query(query).expect(200);
    const types = [...body.activeRollouts, ...body.rolloutEvents].map(({ type }) => type);
    return [types, ...(body.nextCursor ? await pagesOf(filter, body.nextCursor) : [])];
  };
  expect(await pagesOf({})).toEqual([['running', 'started', 'finished'], ['started', 'halted'], ['started']]);
  const { key } = await world.aConfig(shop, suite.anySchema);
  for (const filter of [{ key }, { production: true }, { actorId: 'nobody' }, { until: '2000-01-01T00:00:00Z' }])
    expect(await pagesOf(filter)).toEqual([[]]);
});
