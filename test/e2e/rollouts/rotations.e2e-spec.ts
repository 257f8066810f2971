import { chatEventTypes } from '@config-guardian/values';
import { hash } from 'node:crypto';
import { reencryptAllSecrets } from '../../../apps/server/src/content/secret-values/commands/reencrypt-secrets.command';
import { identityOf } from '../../../apps/server/src/content/secret-values/encrypted-secrets';
import { pendingSecrets } from '../../../apps/server/src/content/secret-values/secrets.table';
import { ReportTexts } from '../../../apps/server/src/safety/instances/report-texts';
import { webhooks } from '../../../apps/server/src/webhooks/webhooks.table';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { replace } from '../../support/changes/value-changes';
import { CommandLine, like } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { expectProblem } from '../../support/http/problem';
import { longStages } from '../../support/safety/rollouts';
import { WebhookReceiver } from '../../support/delivery/webhook-receiver';
import type { Session } from '../../support/node/world';
import { RolloutSuite } from './suite';
import { editRequest } from '../../support/changes/change-requests';

const suite = new RolloutSuite(() => ({ WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' }));
let editor: Session;
let path: string;

const put = (body: object, by = editor) => suite.world.as(by, 'put', path).send(body);
const rotate = (fields: object = {}) =>
  suite.world.as(editor, 'post', `${path}/rotations`).send({ value: 'pending-password', ...fields });
const undoInEmergency = (by: Session) =>
  suite.world.as(by, 'post', `${path}/undo`).send({ emergency: 'Login is down.' });
const open = async (fields?: object) => (await rotate(fields).expect(201)).body;
const approve = (id: string) => suite.requests.decide(id, 'approve', suite.world.admin);
const get = async (route: string) => (await suite.world.asAdmin('get', route).expect(200)).body;
const pendingValues = () => [
  ...suite.world.app.get(ConsensusService).state.of(pendingSecrets).list('byProject', [suite.shop.id]),
];

async function createRotatedSecret(): Promise<void> {
  const { world, shop, menu } = suite;
  editor = await world.aMember(shop, 'editor');
  path = `/v1/projects/${shop.id}/secrets/db`;
  for (const value of ['first', 'current']) await put({ value }).expect(200);
  await menu.put({ $secret: 'db' });
}

describe('an unprotected secret', () => {
  beforeEach(createRotatedSecret);

  it('accepts its current value without a change, and records that in the audit log', async () => {
    expect((await put({ value: 'current' }).expect(200)).body).toMatchObject({ version: 2, isUnchanged: true });
    const { items } = await get(`/v1/audit?projectId=${suite.shop.id}&limit=1`);
    expect(items).toMatchObject([{ actorId: editor.userId, summary: 'repeat the current value of secret db' }]);
  });

  it('opens no rotation that is based on an earlier version', async () => {
    expectProblem(await rotate({ expectedVersion: 1 }), 409, 'version-conflict');
    await open({ expectedVersion: 2 });
  });

  it('stays undoable after a rollout of its current value', async () => {
    const { world, rollouts } = suite;
    await rollouts.connect({ instance: 'only' });
    const { id } = await open({ value: 'current', stages: longStages, publishOnApproval: true });
    await rollouts.control(id, 'finish');
    expect(await get(`/v1/requests/${id}`)).toMatchObject({ state: 'published' });
    expect([await suite.served(), pendingValues()]).toEqual(['current', []]);

    await world.as(editor, 'post', `${path}/undo`).send({}).expect(200);
    expect(await suite.served()).toBe('first');
  });

  it('is listed with its pending rotation, until that is outdated', async () => {
    const { rollouts, shop } = suite;
    const listed = async () => (await get(`/v1/projects/${shop.id}/secrets`)).items[0].pendingRotations;
    await rollouts.connect({ instance: 'only' });
    const { id: requestId } = await open({ stages: longStages });
    expect(await listed()).toEqual([{ requestId, state: 'waiting' }]);
    await rollouts.start(requestId);
    expect(await listed()).toEqual([{ requestId, state: 'running' }]);
    await rollouts.control(requestId, 'halt');
    expect(await listed()).toEqual([{ requestId, state: 'halted' }]);
    await put({ value: 'newer' }).expect(200);
    expect(await listed()).toBeUndefined();
  });

  it('is rotated by cg after a warning about each expiry and schedule that would halt the rollout', async () => {
    const { world, rollouts, requests, menu, shop } = suite;
    const inHours = (hours: number): string => new Date(Date.now() + hours * 3_600_000).toISOString();
    const change = (title: string, fields: object) => menu.open([replace(`/${title}`, 2)], { title, ...fields });
    await menu.put({ password: { $secret: 'db' }, sale: 1, launch: 1, later: 1, rejected: 1 });
    await change('sale', { until: inHours(2) });
    await change('launch', { publishAt: inHours(2) });
    await change('later', { publishAt: inHours(5) });
    await requests.decide(await change('rejected', { publishAt: inHours(2) }), 'reject', editor);
    await rollouts.connect({ instance: 'only' });
    const unrelated = { keys: ['other'], stages: longStages };
    expect(
      (await world.asAdmin('post', `/v1/projects/${shop.id}/rollout-previews`).send(unrelated)).body.warnings,
    ).toMatchObject([{ code: 'counting-unknown' }]);

    const shell = CommandLine.in(world, shop);
    try {
      const { err } = await shell.with({}, 'newer', 'secret', 'set', 'db', '--stages', '100%/180m', '--detach');
      expect(err).toMatch(/Warning: .*"sale" expires at .* changes menu, and halts this rollout.*Started rollout/s);
      expect(err).toMatch(/Warning: .*"launch" is scheduled for .*Started rollout/s);
      expect(err).not.toMatch(/"later"|"rejected"/);
      expect((await shell.cg('secret', 'list')).err).toMatch(/db has a running rotation: change request \w{8}/);
    } finally {
      shell.remove();
    }
  });
});

describe('a protected secret', () => {
  beforeEach(async () => {
    await createRotatedSecret();
    await suite.requests.protect(suite.shop).expect(200);
  });

  it('changes after an approval, and the change can be undone once', async () => {
    const { requests, world, menu } = suite;
    const request = await open();
    expect(request).toMatchObject({
      title: 'Rotate secret db',
      items: [],
      rotation: { name: 'db', usedBy: ['menu'] },
      actions: ['reject', 'withdraw'],
    });
    expectProblem(await requests.decide(request.id, 'publish', editor), 403, 'approval-required');
    await approve(request.id);
    expect((await requests.decide(request.id, 'publish', editor)).body.state).toBe('published');
    expect([await suite.served(), pendingValues()]).toEqual(['pending-password', []]);

    await world.as(editor, 'post', `${path}/undo`).send({}).expect(200);
    expectProblem(await world.as(editor, 'post', `${path}/undo`).send({}), 409, 'secret-not-kept');
    expect(await suite.served()).toBe('current');
    expect((await menu.activity()).slice(0, 2)).toMatchObject([
      { rotation: { name: 'db', isUndo: true } },
      { rotation: { isUndo: false }, changeRequestId: request.id },
    ]);
  });

  it('has no undo window for a rotation from before the protection', async () => {
    expectProblem(await suite.world.as(editor, 'post', `${path}/undo`).send({}), 403, 'approval-required');
  });

  it('keeps the previous value if its current one is published again', async () => {
    const { id } = await open({ value: 'current' });
    await approve(id);
    expect((await suite.requests.decide(id, 'publish', editor)).body.state).toBe('published');

    await undoInEmergency(suite.world.admin).expect(200);
    expect(await suite.served()).toBe('first');
  });

  it('responds alike to a right and a wrong guess, and keeps the value out of the hash', async () => {
    for (const value of ['current', 'wrong']) {
      expectProblem(await put({ value, keepPrevious: true }), 403, 'approval-required');
      expectProblem(await put({ value, keepPrevious: true, emergency: 'A guess' }), 403, 'forbidden');
      const request = await open({ value });
      expect(request).toMatchObject({ state: 'open', hash: hash('sha256', request.id, 'hex') });
    }
  });

  it('keeps its rollout if a second rotation is refused, whether its guess is right or wrong', async () => {
    await suite.rollouts.connect({ instance: 'only' });
    for (const value of ['current', 'wrong']) {
      const { id } = await open({ stages: longStages, publishOnApproval: true });
      await approve(id);
      const guess = { value, stages: longStages };
      const warnings = [{ code: 'rollout-interrupted', requestId: id }];

      expect((await rotate(guess)).body).toMatchObject({ code: 'risky-change', warnings });
      expect(await get(`/v1/requests/${id}`)).toMatchObject({ rollout: { state: 'running' } });
      const accepted = await rotate(guess).query({ accept: 'rollout-interrupted' });
      expect(accepted.body).toMatchObject({ state: 'open', warnings });
      expect(await get(`/v1/requests/${id}`)).toMatchObject({ state: 'withdrawn' });
    }
  });

  it('can be created directly, but not replaced while it is unused or deleted', async () => {
    path += '-spare';
    expectProblem(await rotate(), 404, 'secret-not-found');
    await put({ value: 'one' }).expect(200);
    expectProblem(await put({ value: 'two' }), 403, 'approval-required');
    await suite.world.as(editor, 'delete', path).expect(204);
    expectProblem(await put({ value: 'two' }), 403, 'approval-required');
    const { id } = await open({ publishOnApproval: true });
    expect((await approve(id)).body.state).toBe('published');
  });

  it('loses its pending value when the change request is replaced, rejected or withdrawn', async () => {
    const { world, requests } = suite;
    await open();
    const { id } = await open();
    expect(pendingValues()).toMatchObject([{ requestId: id }]);
    await requests.decide(id, 'reject', world.admin);
    expect(pendingValues()).toEqual([]);
    await world
      .as(editor, 'post', `/v1/requests/${(await open()).id}/withdraw`)
      .send({})
      .expect(200);
    expect(pendingValues()).toEqual([]);
  });

  it('has a change request that cannot be scheduled, edited, updated or reopened', async () => {
    const { world, requests, menu } = suite;
    expectProblem(await rotate({ publishAt: '2099-01-01T00:00:00Z' }), 400, 'validation-failed');
    const { id } = await open();
    const edit = { title: 'Other', items: [menu.item({ op: 'replace', path: '', value: 1 })] };
    expectProblem(await editRequest(world, editor, id, edit, 409), 409, 'request-not-ready');
    for (const action of ['update', 'reopen'] as const)
      expect((await requests.decide(id, action, editor)).body.detail).toContain('A rotation cannot be');
  });

  it('opens one change request for a retried HTTP request', async () => {
    const first = await rotate().set('Idempotency-Key', suite.shop.id).expect(201);
    const second = await rotate().set('Idempotency-Key', suite.shop.id).expect(201);
    expect(second.body).toMatchObject({ id: first.body.id, state: 'open' });
  });

  it('is validated, and needs stages, according to its use at publication', async () => {
    const { world, requests, rollouts, shop } = suite;
    path += '-spare';
    await put({ value: 'short' }).expect(200);
    await rollouts.setSafeguards({ stages: longStages }).expect(200);
    const { id } = await open();
    await approve(id);
    const { id: schemaId } = await world.aSchema({ maxLength: 5 });
    await world
      .asAdmin('post', `/v1/projects/${shop.id}/configs`)
      .send({ key: 'spare', schemaId, content: { $secret: 'db-spare' }, emergency: 'Now' })
      .expect(201);
    expectProblem(await requests.decide(id, 'publish', editor), 409, 'stages-required');
    await rollouts.setSafeguards({ stages: null }).expect(200);
    expectProblem(await requests.decide(id, 'publish', editor), 422, 'content-invalid');
    expectProblem(await rotate(), 422, 'content-invalid');
  });

  it('rejects an undo during its rollout and after a halt, which would publish the value before the current one', async () => {
    const { world, rollouts, requests, shop } = suite;
    await requests.protect(shop, { emergency: 'nobody' }).expect(200);
    await approve((await open({ value: 'approved', publishOnApproval: true })).id);
    await rollouts.connect({ instance: 'only' });
    const { id } = await open({ stages: longStages, publishOnApproval: true });
    await approve(id);

    expectProblem(await world.as(editor, 'post', `${path}/undo`).send({}), 409, 'rollout-running');
    await rollouts.control(id, 'halt');
    expectProblem(await world.as(editor, 'post', `${path}/undo`).send({}), 409, 'rollout-not-ready');
    expectProblem(await undoInEmergency(world.admin), 403, 'approval-required');
    expect(await suite.served()).toBe('approved');

    await world.as(editor, 'post', `/v1/requests/${id}/withdraw`).send({}).expect(200);
    await world.as(editor, 'post', `${path}/undo`).send({}).expect(200);
    expect(await suite.served()).toBe('current');
  });

  it('halts its rollout at an emergency rotation, which a late re-encryption does not overwrite', async () => {
    const { world, rollouts, menu } = suite;
    await rollouts.connect({ instance: 'only' });
    const { id } = await open({ stages: longStages, publishOnApproval: true });
    await approve(id);
    const [holder] = await rollouts.holdersOf(id);
    expect(holder?.held?.candidates).toEqual([{ key: 'menu', hasSecrets: true, content: 'pending-password' }]);
    expect(await suite.served()).toBe('current');
    expectProblem(await menu.put(1), 409, 'rollout-running');
    const items = pendingValues().map((pending) => ({ ...identityOf(pending), sealed: pending.sealed }));

    await put({ value: 'urgent', emergency: 'It has leaked.' }, world.admin).expect(200);
    await world.app.get(ConsensusService).executeAsSystem(reencryptAllSecrets, { items });

    expect(await suite.served()).toBe('urgent');
    expect(await get(`/v1/requests/${id}`)).toMatchObject({
      isBehind: true,
      rollout: { state: 'halted', reason: 'The secret db was changed.' },
    });
    expectProblem(await rollouts.start(id), 409, 'version-conflict');
  });

  it("hides the pending value in an instance's rejection, and in a problem that it reports after the halt", async () => {
    const { world, rollouts, shop } = suite;
    const holder = await rollouts.connect({ instance: 'only' });
    const { id } = await open({ stages: longStages, publishOnApproval: true });
    await approve(id);
    await rollouts.holdersOf(id);
    const problem = 'WRONGPASS pending-pass…';
    await holder.reject(problem);
    const { appliedIndex: index } = world.app.get(ConsensusService);
    await world
      .http('post', '/v1/watch/applied')
      .set('X-API-Key', shop.apiKey)
      .send({ ...holder.identity, index, problem })
      .expect(204);

    const rollout = await rollouts.get(id);
    const instances = await get(`/v1/projects/${shop.id}/instances`);
    expect([rollout.state, instances.items[0].problem]).toEqual(['halted', expect.any(String)]);
    expect(JSON.stringify([rollout, instances])).not.toContain('pending-pass');
    expect(world.app.get(ReportTexts).sanitizeOutcomeName('AUTH pending-password', shop.id)).toBe('***');
  });

  it('is announced in Slack and Teams, with its approvers and one message for the finished rollout', async () => {
    const { world, rollouts, requests, shop } = suite;
    await requests.protect(shop, { approvers: [world.admin.email, editor.email, 'group:sre'] }).expect(200);
    await rollouts.connect({ instance: 'only' });
    const receiver = await WebhookReceiver.start();
    const bodiesOf = (format: string) =>
      receiver.received.filter((delivery) => delivery.path?.endsWith(format)).map(({ body }) => JSON.parse(body));
    try {
      for (const format of ['slack', 'teams'])
        await world
          .asAdmin('post', `/v1/projects/${shop.id}/webhooks`)
          .send({ url: `${receiver.url}?${format}`, format, events: chatEventTypes })
          .expect(201);
      const { id } = await open({ stages: longStages, publishOnApproval: true });
      await approve(id);
      await rollouts.control(id, 'finish').expect(200);
      await world.as(editor, 'post', `${path}/undo`).send({}).expect(200);
      await put({ value: 'urgent', emergency: 'It has leaked.' }, world.admin).expect(200);
      await eventually(() => receiver.received.filter(({ body }) => body.includes('Emergency')).length === 2);
    } finally {
      await receiver.stop();
    }

    const expected = [
      /requested approval for “Rotate secret db” in \S+\nApprovers: admin and the group sre/,
      /approved/,
      /started the rollout/,
      /finished the rollout “Rotate secret db”/,
      /undid the rotation of the secret `db`/,
      /Emergency: admin rotated the secret `db`/,
    ];
    expect(bodiesOf('slack')).toEqual(expected.map((pattern) => ({ text: expect.stringMatching(pattern) })));
    expect(bodiesOf('teams')).toMatchObject(
      expected.map(() => ({ attachments: [{ content: { type: 'AdaptiveCard' } }] })),
    );
    const stored = [...world.app.get(ConsensusService).state.of(webhooks).list('byProject', [shop.id])];
    expect(stored.map(({ url }) => url.includes('?'))).toEqual([false, false]);
  });
});

describe('the approvers of a protection', () => {
  it('are stored by ID, kept if omitted, and left out of the response once cleared', async () => {
    const { world, requests, shop } = suite;
    const { email, userId } = await world.aMember(shop, 'editor');
    const released = { approvals: 1, undoHours: 24, emergency: 'admin' };
    const extended = { ...released, secrets: true, approvers: [`user:${userId}`, 'group:sre'] };
    await requests
      .protect(shop, { secrets: true, approvers: [email.toUpperCase(), email, 'group:sre'] })
      .expect(200, extended);
    await requests.protect(shop).expect(200, extended);
    const {
      items: [record],
    } = await get(`/v1/audit?projectId=${shop.id}&limit=1`);
    expect(record.summary).toContain(`user:${userId}`);
    expect(record.summary).not.toContain('@');
    await world.asAdmin('delete', `/v1/users/${userId}`).expect(204);
    await requests.protect(shop, extended).expect(200, extended);
    await requests.protect(shop, { secrets: false, approvers: [] }).expect(200, released);
    await requests.protect(shop, { undoHours: 1 }).expect(200, { ...released, undoHours: 1 });
    for (const entry of ['nobody@example.com', 'sre', 'group:', 'group: ', 'user:none', 7])
      expect((await requests.protect(shop, { approvers: [entry] }).expect(400)).body.errors).toMatchObject([
        { pointer: '/approvers/0' },
      ]);
  });

  it('are set by cg, which warns if too few can approve', async () => {
    const { world, shop } = suite;
    const viewer = await world.aMember(shop, 'viewer');
    await world.aMember(shop, 'editor');
    const shell = CommandLine.in(world, shop);
    try {
      const warning = like(/needs 1 approval, but no other user can approve/);
      expect(await shell.cg('protect', shop.name, '--approvers', `${viewer.email},group:cn=sre\\,ou=it`)).toMatchObject(
        { code: 0, out: expect.stringContaining(`Approvers: ${viewer.email}, group:cn=sre,ou=it.`), err: warning },
      );
      expect(await shell.cg('set', 'menu#/discount', '20', '--request')).toMatchObject({ code: 0, err: warning });
      await shell.cg('protect', shop.name, '--no-approvers');
      expect(await get(`/v1/projects/${shop.id}/protection`)).not.toHaveProperty('approvers');
    } finally {
      shell.remove();
    }
  });
});
