import { connect, type LiveConfigs } from '@config-guardian/client';
import { rankOf as serverRankOf } from '../../../apps/server/src/safety/rollouts/rule/cuts.rules';
import { rankOf } from '../../../libs/client/src/rollouts/rollout-offer';
import { eventually } from '../../support/common/eventually';
import { expectProblem } from '../../support/http/problem';
import { type OfferedRollout, RolloutHolder } from '../../support/safety/rollout-holder';
import { longStages, quickStages } from '../../support/safety/rollouts';
import { discount, initial, RolloutSuite } from './suite';
import { editRequest } from '../../support/changes/change-requests';

const suite = new RolloutSuite();
const changed = { ...initial, discount: 20 };
const containing = (text: string): unknown => expect.stringContaining(text);

describe('a good rollout', () => {
  it('offers its candidates at the index of its start, so that they differ from the change before it', async () => {
    const { rollouts } = suite;
    const { stream } = await rollouts.connect({ instance: 'only' });
    const id = await suite.roll();
    await rollouts.holdersOf(id);
    const [started] = (await rollouts.get(id)).events;
    expect((stream.events.at(-1)!.data as { index: number }).index).toBeGreaterThanOrEqual(started.index);
  });

  it('reaches exact shares of each app, and is then published once as the change of its author', async () => {
    const { world, shop, menu, rollouts } = suite;
    const author = await world.aMember(shop, 'editor');
    await rollouts.connectMany(10);
    await rollouts.connectMany(3, { app: 'mail' });
    const only = await rollouts.connect({ app: 'cron', instance: 'only' });
    only.isUsed = false;
    const old = await rollouts.connect({ app: 'legacy', instance: 'old', supportsRollouts: false });
    const id = await menu.open(discount(20), { stages: quickStages }, author);
    const { body: started } = await rollouts.start(id);
    expect(started).toMatchObject({ state: 'running', stage: 1, bystanders: [{ app: 'legacy', instance: 'old' }] });

    await rollouts.waitFor(id, { state: 'finished' });
    await eventually(() => rollouts.holders.length === 0 && old.stream.events.length > 0);

    const offersTo = ({ stream }: RolloutHolder): readonly OfferedRollout[] =>
      stream.events.flatMap(({ data }) => (data as { rollouts?: OfferedRollout[] }).rollouts ?? []);
    const holdersIn = (stage: number): string =>
      rollouts.instances.flatMap((it) => (offersTo(it)[stage]?.candidates.length ? it.identity.app[0] : [])).join('');
    expect([0, 1, 2].map(holdersIn)).toEqual(['sm', 'sssssmm', 'ssssssssssmmmc']);
    expect((await rollouts.get(id)).untried).toMatchObject([
      { code: 'unread', apps: ['cron'], message: 'Never read the change: cron.' },
      { code: 'bystanders', apps: ['legacy'] },
      { code: 'not-measured', apps: ['mail', 'shop'] },
    ]);
    expect(only.stream.events.map(({ event }) => event).slice(-2)).toEqual(['change', 'candidates']);
    expect(old.stream.events).toMatchObject([{ event: 'change', data: { version: 2, content: changed } }]);
    expect(await menu.read()).toMatchObject({ version: 2, content: changed, updatedBy: author.userId });
    expect(await menu.request(id)).toMatchObject({ state: 'published', stages: quickStages });
    expect((await rollouts.get(id)).events.map(({ type }: { type: string }) => type)).toEqual([
      'started',
      'advanced',
      'advanced',
      'finished',
    ]);
    expect((await world.asAdmin('get', '/v1/audit/verify').expect(200)).body).toMatchObject({ valid: true });
    expect(await menu.undo(await menu.lastIndex())).toMatchObject({ status: 201 });
    expect(await suite.served()).toEqual(initial);
  });

  it('offers a candidate only to the streams that follow its config', async () => {
    const { rollouts } = suite;
    const other = await rollouts.connect({ instance: 'other', keys: 'prices' });
    await rollouts.connect({ instance: 'menu', keys: 'menu,prices' });
    const id = await suite.roll();
    expect((await rollouts.get(id)).apps).toMatchObject([{ total: 1, instances: [{ instance: 'menu' }] }]);
    await eventually(() => rollouts.holders.length === 1);
    expect(other.offered).toEqual([]);
  });
});

describe('a bad rollout', () => {
  it('withholds the texts of rejections once a candidate has used a secret, even a withdrawn one', async () => {
    const { world, shop, rollouts } = suite;
    await world.asAdmin('put', `/v1/projects/${shop.id}/secrets/db`).send({ value: 'hunter2-hunter2' }).expect(200);
    const apiKey = await world.anApiKey(shop, 'menu', ['menu']);
    const holder = await RolloutHolder.connect(world.url, apiKey, { instance: 'only' });
    rollouts.instances.push(holder);
    const rejectRolloutOf = async (candidate: unknown): Promise<string> => {
      const id = await suite.roll(candidate);
      await rollouts.holdersOf(id);
      await holder.reject('menu: Validation failed: Unexpected token "hunter"');
      await world.asAdmin('post', `/v1/requests/${id}/withdraw`).send({}).expect(200);
      return JSON.stringify(await rollouts.get(id));
    };

    for (const candidate of [{ $secret: 'db' }, 20]) {
      const rollout = await rejectRolloutOf(candidate);
      expect(rollout).toContain("rejected the change: menu: Validation failed. See the instance's log.");
      expect(rollout).not.toContain('hunter');
    }
  });

  it('halts on a rejection, writes nothing, and can be started again', async () => {
    const { world, shop, menu, rollouts } = suite;
    await rollouts.connectMany(3);
    const id = await suite.roll();
    const [holder] = await rollouts.holdersOf(id);
    const first = holder?.held;
    expect(await holder?.reject('cannot log in\u001b[31m')).toBe(204);

    const reason = `shop/${holder?.identity.instance} rejected the change: cannot log in [31m`;
    expect(await rollouts.get(id)).toMatchObject({
      state: 'halted',
      reason,
      apps: [{ instances: [{ state: 'rejected' }] }],
    });
    await eventually(() => rollouts.instances.every(({ offered }) => offered.length === 0));
    expect(await menu.read()).toMatchObject({ version: 1, content: initial });
    expect(await menu.request(id)).toMatchObject({
      state: 'approved',
      rollout: { state: 'halted', reason },
      actions: expect.arrayContaining(['start']),
    });

    expect((await rollouts.start(id)).body).toMatchObject({ state: 'running', reason: null, earlierReason: reason });
    expect(await holder?.reject('a late repetition', first)).toBe(204);
    const { body } = await world.asAdmin('get', `/v1/rollouts?projectId=${shop.id}`).expect(200);
    expect(body.items).toMatchObject([{ requestId: id, state: 'running' }]);
  });

  it('halts when a holder restarts twice without a goodbye, even if it never reports', async () => {
    const { rollouts } = suite;
    let holder = await rollouts.connect({ instance: 'a', status: 'silent' });
    const id = await suite.roll();
    for (let restart = 0; restart < 2; restart++) {
      await holder.crash();
      holder = await rollouts.connect({ instance: 'a', status: 'silent' });
    }
    const reason = expect.stringContaining('shop: 2 of 3 processes crashed or went silent with the change: a.');
    await rollouts.waitFor(id, { state: 'halted', reason });
  });

  it('is tried in every group, whose failed responses are compared with those of its controls', async () => {
    const { rollouts } = suite;
    for (const n of [0, 1, 2, 3]) await rollouts.connect({ instance: `pod-${n}`, group: n < 2 ? 'eu/1' : 'us/1' });
    const id = await suite.roll(20, {
      stages: [
        { percent: 10, seconds: 60 },
        { percent: 100, seconds: 60 },
      ],
    });
    expect(await rollouts.holdersOf(id)).toHaveLength(2);
    for (const [n, instance] of rollouts.instances.entries())
      instance.failures = { with: n < 2 ? 2 : 0, without: 0, after: 0 };
    const waitingFor = expect.stringMatching(
      /^shop \(eu\/1\): [\d,]+ of [\d,]+ responses failed with the change, 0 of [\d,]+ without/,
    );
    const { apps } = await rollouts.waitFor(id, { waitingFor });
    const states = apps[0].instances.map(({ state }: { state: string }) => state);
    expect(states.sort()).toEqual(['candidate', 'candidate', 'value', 'value']);
    const counters = { before: { seconds: 0 }, since: { seconds: 1, responses: { all: 1, bad: -1 } } };
    expect(await rollouts.holders[0]?.report({ rollout: id, attempt: 1, status: 'healthy', counters })).toBe(400);
  });

  it('ignores a rejection with the API key of another project', async () => {
    const { world, rollouts } = suite;
    const holder = await rollouts.connect({ instance: 'a' });
    const id = await suite.roll();
    await rollouts.holdersOf(id);
    const report = { ...holder.identity, rollout: id, attempt: holder.held?.attempt, status: 'rejected' };
    const post = (apiKey: string) => world.http('post', '/v1/watch/health').set('X-API-Key', apiKey).send(report);
    await post((await world.aProject()).apiKey).expect(204);
    expectProblem(await post('wrong'), 401, 'invalid-api-key');
    expect(await rollouts.get(id)).toMatchObject({ state: 'running' });
  });
});

describe('the Node SDK', () => {
  const clients: LiveConfigs[] = [];
  afterEach(() => Promise.all(clients.splice(0).map((client) => client.close())));

  async function start(instance: string): Promise<LiveConfigs<{ menu: typeof initial }>> {
    const options = { urls: suite.world.url, apiKey: suite.shop.apiKey, app: 'shop', instance, warn: () => undefined };
    const client = await connect<{ menu: typeof initial }>(options);
    clients.push(client as LiveConfigs);
    return client;
  }

  it('computes the same ranks as the server', () => {
    const names = ['a', 'pod-1', 'ü"\\', '😀'].map((instance) => ({ app: 'shöp', instance }));
    expect(names.map((name) => rankOf('id', name))).toEqual(names.map((name) => serverRankOf('id', name)));
  });

  it('finishes a good rollout with one listener call on each instance', async () => {
    const configs = await Promise.all(['a', 'b', 'c'].map(start));
    const calls: (readonly [discount: number | undefined, version: number])[] = [];
    for (const config of configs)
      config.on('menu', ({ after }) => calls.push([after?.discount, config.version('menu') ?? 0]));
    const id = await suite.roll(20, { stages: [{ percent: 100, seconds: 1 }] });
    await suite.rollouts.waitFor(id, { state: 'finished' });
    await eventually(() => configs.every((config) => config.version('menu') === 2 && !config.isCandidate('menu')));
    expect(calls).toEqual(configs.map(() => [20, 1]));
  });

  it('halts a rollout whose candidate makes a listener throw, on the only picked instance', async () => {
    const configs = await Promise.all(['a', 'b', 'c'].map(start));
    const seen: unknown[] = [];
    for (const config of configs)
      config.on('menu', ({ after }) => {
        seen.push(after?.discount);
        if (after?.discount === 200) throw new Error('a discount above 100 %');
      });
    await suite.rollouts.waitFor(await suite.roll(200), { state: 'halted', reason: containing('above 100 %') });
    expect(seen).toEqual([200, 10]);
  });
});

describe('starting', () => {
  it('is refused if no instance can take part, unless the change may go out unstaged', async () => {
    const { menu, rollouts, requests, world } = suite;
    await rollouts.connect({ instance: 'old', supportsRollouts: false });
    const id = await menu.open(discount(20), { stages: longStages });
    expectProblem(await requests.decide(id, 'publish', world.admin), 409, 'request-not-ready');
    expect(expectProblem(await rollouts.start(id), 409, 'no-participants').detail).toContain('shop/old');
    expect((await rollouts.start(id, { unstaged: true })).body).toMatchObject({ state: 'finished', unstaged: true });
    expect(await suite.served()).toEqual(changed);
  });

  it('records why an automatic start failed, without the advice for API callers', async () => {
    const { world, shop, menu, requests } = suite;
    const fields = { stages: longStages, publishOnApproval: true };
    const note = 'No connected instance follows these configs.';
    const body = { title: 'Edit', items: [menu.item(...discount(20))], ...fields };
    const refused = await world.asAdmin('post', '/v1/requests').send(body);
    expect(expectProblem(refused, 409, 'no-participants').detail).toContain('"unstaged": true');
    const listed = await world.asAdmin('get', `/v1/requests?projectId=${shop.id}`).expect(200);
    expect(listed.body.items).toMatchObject([{ state: 'withdrawn', problem: note }]);

    await requests.protect(shop).expect(200);
    const id = await menu.open(discount(20), fields, await world.aMember(shop, 'editor'));
    await requests.decide(id, 'approve', world.admin);
    await menu.waitForState(id, 'failed');
    expect((await menu.request(id)).events.at(-1)).toMatchObject({ type: 'failed', note });
  });

  it('needs the approvals, which then hold even if the author is deleted', async () => {
    const { world, shop, menu, rollouts, requests } = suite;
    const [author, viewer] = [await world.aMember(shop, 'editor'), await world.aMember(shop, 'viewer')];
    await requests.protect(shop).expect(200);
    await rollouts.connectMany(2);
    const id = await menu.open(discount(20), { stages: longStages }, author);
    expect(await rollouts.start(id)).toMatchObject({ body: { code: 'approval-required' } });
    await requests.decide(id, 'approve', world.admin);
    expectProblem(await rollouts.start(id, {}, viewer), 403, 'forbidden');
    expect(await rollouts.start(id, {}, author)).toMatchObject({ status: 201 });
    expectProblem(await rollouts.control(id, 'halt', viewer), 403, 'forbidden');
    expectProblem(await rollouts.control(id, 'halt', await world.aUser()), 404, 'rollout-not-found');
    await world.asAdmin('delete', `/v1/users/${author.userId}`).expect(204);
    expect((await rollouts.control(id, 'finish').expect(200)).body).toMatchObject({ state: 'finished' });
    expect(await suite.served()).toEqual(changed);
  });

  it.each([
    ['stages', { stages: quickStages }],
    ['checks', { checks: [{ name: 'up', query: 'up', min: 0 }] }],
  ])('needs new approvals after only the %s were edited', async (_, edited) => {
    const { world, shop, menu, rollouts, requests } = suite;
    const author = await world.aMember(shop, 'editor');
    await requests.protect(shop).expect(200);
    const fields = { stages: longStages, checks: [{ name: 'up', query: 'up', min: 1 }] };
    const id = await menu.open(discount(20), fields, author);
    const { hash, state } = (await requests.decide(id, 'approve', world.admin)).body;
    const edit = { title: 'Edit', items: [menu.item(...discount(20))], ...fields, ...edited };
    const { body } = await editRequest(world, author, id, edit);
    expect([state, body.state]).toEqual(['approved', 'open']);
    // An approval of what the reviewer saw before the edit must not count either.
    expect(await requests.decide(id, 'approve', world.admin, { hash })).toMatchObject({ status: 409 });
    expect(await rollouts.start(id, {}, author)).toMatchObject({ body: { code: 'approval-required' } });
  });

  it.each([
    [{ stages: [{ percent: 50, seconds: 1 }] }, '/stages/0/percent'],
    [{ stages: [quickStages[1], quickStages[0], quickStages[2]] }, '/stages/1/percent'],
    [{ stages: [{ percent: 100, seconds: '1m' }] }, '/stages/0/seconds'],
    [{ stages: [null] }, '/stages/0'],
    [{ stages: quickStages, until: '2999-01-01T00:00:00Z' }, '/until'],
    [{ stages: quickStages, checks: [{ name: 'errors', query: 'up' }] }, '/checks/0'],
    [{ checks: [{ name: 'errors', query: 'up', max: 1 }] }, '/checks'],
  ])('rejects %j at %s', async (fields, pointer) => {
    const { world, menu } = suite;
    const response = await world
      .asAdmin('post', '/v1/requests')
      .send({ title: 'Edit', items: [menu.item(...discount(20))], ...fields });
    expect(expectProblem(response, 400, 'validation-failed').errors).toMatchObject([{ pointer }]);
  });

  it('rejects stages for a deletion', async () => {
    const { world, shop } = suite;
    const items = [{ projectId: shop.id, key: 'menu', operation: 'delete' }];
    const response = await world.asAdmin('post', '/v1/requests').send({ title: 'Edit', items, stages: quickStages });
    expect(expectProblem(response, 400, 'validation-failed').detail).toContain('only updates existing configs');
  });
});
