import { anyJsonSchemaId } from '@config-guardian/values';
import type { Test } from 'supertest';
import { eventually } from '../../support/common/eventually';
import { EventStream } from '../../support/delivery/event-stream';
import { Rollouts } from '../../support/safety/rollouts';
import { WebhookReceiver } from '../../support/delivery/webhook-receiver';
import { expectProblem } from '../../support/http/problem';
import type { Session, TestProject, TestSchema, World } from '../../support/node/world';
import { sharedWorld } from '../../support/runner/shared-node';

let world: World;
let schema: TestSchema;
let platform: TestProject;
let shop: TestProject;
/** Each of them is an admin of only one of the two projects. */
let platformAdmin: Session;
let shopAdmin: Session;

const content = { brokers: 'kafka-1', password: { $secret: 'token' } };
const pathOf = ({ id }: TestProject, path: string): string => `/v1/projects/${id}/${path}`;
const inPlatform = (method: 'get' | 'put' | 'post' | 'delete', path: string): Test =>
  world.as(platformAdmin, method, pathOf(platform, path));
const inShop = (method: 'get' | 'put' | 'post' | 'delete', path: string): Test =>
  world.as(shopAdmin, method, pathOf(shop, path));
const read = (path: string): Test => world.http('get', path).set('X-API-Key', shop.apiKey);
const share = (key: string): Test => inPlatform('put', `shares/${key}/${shop.id}`);
const link = (key: string): Test => inShop('put', `links/${key}`).send({ sourceProjectId: platform.id });
const itemsOf = async (request: Test) => (await request.expect(200)).body.items;

beforeAll(async () => {
  world = await sharedWorld();
  schema = await world.aSchema({});
  [platform, shop] = [await world.aProject(), await world.aProject()];
  [platformAdmin, shopAdmin] = [await world.aMember(platform, 'admin'), await world.aMember(shop, 'admin')];
  await inPlatform('put', 'secrets/token').send({ value: 'shared' }).expect(200);
  await inShop('put', 'secrets/token').send({ value: 'own' }).expect(200);
});

it("serves a linked config with the owner's secret under the consumer's API key, until it is unshared", async () => {
  await world.aConfig(platform, schema, 'kafka', content);
  expectProblem(await link('kafka'), 404, 'share-not-found');
  const consumer = { projectId: shop.id, projectName: shop.name, environment: null };
  const source = { projectId: platform.id, projectName: platform.name, environment: null, version: 1 };
  expect((await share('kafka').expect(200)).body).toMatchObject({ key: 'kafka', consumer, isLinked: false });
  expect(await itemsOf(inShop('get', 'links'))).toMatchObject([{ key: 'kafka', source, isLinked: false }]);
  await link('kafka').expect(200);
  expect(await itemsOf(inPlatform('get', 'shares?key=kafka'))).toMatchObject([{ consumer, isLinked: true }]);
  const { body: copy } = await inShop('get', 'configs/kafka').expect(200);
  expect(copy).toMatchObject({ content, source });
  await eventually('the clock has advanced', () => Date.now() > Date.parse(copy.updatedAt));
  expect(await itemsOf(inShop('get', 'secrets'))).toMatchObject([{ name: 'token', usedBy: [], namedBy: [] }]);

  const first = await read('/v1/read/kafka').expect(200);
  expect(first.text).toContain('"password":"shared"');
  const stream = await EventStream.open(`${world.url}/v1/watch`, { headers: { 'X-API-Key': shop.apiKey } });
  const waitFor = (text: string) => stream.until(text, () => JSON.stringify(stream.events).includes(text));
  const receiver = await WebhookReceiver.start();
  try {
    const { body: webhook } = await world
      .asAdmin('post', pathOf(shop, 'webhooks'))
      .send({ url: receiver.url })
      .expect(201);
    await inPlatform('put', 'secrets/token').send({ value: 'rotated' }).expect(200);
    const { event } = await receiver.waitFor('the rotation', () => true);
    expect(event).toMatchObject({ type: 'config.changed', data: { changes: [{ key: 'kafka', version: 2 }] } });
    await world.asAdmin('delete', pathOf(shop, `webhooks/${webhook.id}`)).expect(204);
    await waitFor('"password":"rotated"');
    const second = await read('/v1/read/kafka').set('If-None-Match', String(first.headers['etag'])).expect(200);
    expect(second.text).toContain('"password":"rotated"');
    const spring = world.http('get', '/spring/kafka/default').auth('shop', shop.apiKey);
    expect((await spring.expect(200)).text).toContain('"password":"rotated"');
    const comparison = world.as(shopAdmin, 'get', `/v1/compare?left=${shop.id}@${copy.updatedAt}&right=${shop.id}`);
    expect(await itemsOf(comparison)).toMatchObject([{ key: 'kafka', changedSecrets: ['token'] }]);

    await inPlatform('delete', `shares/kafka/${shop.id}?confirm=true`).expect(204);
    await waitFor('"deleted"');
  } finally {
    stream.close();
    await receiver.stop();
  }
  expectProblem(await read('/v1/read/kafka'), 404, 'config-not-found');
  const summaries = (await itemsOf(world.as(shopAdmin, 'get', `/v1/audit?projectId=${shop.id}&limit=6`)))
    .map(({ summary }: { summary: string }) => summary)
    .filter((summary: string) => !summary.includes('webhook'));
  expect(summaries).toEqual([
    `stop sharing config kafka with ${shop.name}`,
    'update linked config kafka: The secret token has a new value.',
    `link config kafka from ${platform.name}`,
    `share config kafka with ${shop.name}`,
  ]);
  const linkRecords = world.as(platformAdmin, 'get', `/v1/audit?projectId=${platform.id}&command=link`);
  expect(await itemsOf(linkRecords)).toMatchObject([{ outcome: 'applied', actorId: shopAdmin.userId }]);
});

it("shows the source's change in the consumer's history, where only its author can undo it", async () => {
  await world.aConfig(platform, schema, 'pool', { size: 1 });
  await share('pool').expect(200);
  await link('pool').expect(200);
  const { body: linked } = await inShop('get', 'configs/pool').expect(200);
  await eventually('the clock has advanced', () => Date.now() > Date.parse(linked.updatedAt));
  const update = { content: { size: 2 }, expectedVersion: 1, note: 'More load.' };
  const { body: changed } = await inPlatform('put', 'configs/pool').send(update).expect(200);
  expect((await itemsOf(inShop('get', 'configs/pool/revisions?changes=true')))[0]).toMatchObject({
    changes: [{ pointer: '/size', before: 1, after: 2 }],
    createdByName: platformAdmin.email,
    note: 'More load.',
    source: { projectId: platform.id, version: 2 },
  });
  expect((await inShop('get', `configs/pool?at=${linked.updatedAt}`)).body.source).toMatchObject({ version: 1 });
  const byAuthor = `/v1/activity?actorId=${platformAdmin.userId}`;
  expect((await itemsOf(world.as(shopAdmin, 'get', `${byAuthor}&projectId=${shop.id}`)))[0]).toMatchObject({
    index: changed.modIndex,
    items: [{ projectId: shop.id, key: 'pool' }],
  });
  expect(await itemsOf(world.asAdmin('get', `${byAuthor}&index=${changed.modIndex}`))).toMatchObject([
    { items: [{ projectId: platform.id }] },
  ]);

  const undoPath = `/v1/activity/${changed.modIndex}/undo`;
  expectProblem(await world.as(shopAdmin, 'post', undoPath), 409, 'config-linked');
  expectProblem(await inShop('put', 'configs/pool').send({ content, expectedVersion: 2 }), 409, 'config-linked');
  const rollback = inShop('post', 'configs/pool/rollback').send({ targetVersion: 1, expectedVersion: 2 });
  expectProblem(await rollback, 409, 'config-linked');
  const { body: proposal } = await world.as(platformAdmin, 'post', undoPath).expect(200);
  const undo = { title: 'Undo', items: proposal.items, reverts: changed.modIndex };
  await world.as(platformAdmin, 'post', '/v1/changesets').send(undo).expect(201);
  expect((await inShop('get', 'configs/pool')).body).toMatchObject({ content: { size: 1 }, version: 3 });

  const items = [
    { projectId: platform.id, key: 'pool', operation: 'update', content: { size: 3 }, expectedVersion: 3 },
  ];
  const emergency = { title: 'PRIVATE title', note: 'Public.', emergency: 'PRIVATE reason', items };
  await world.asAdmin('put', pathOf(platform, 'protection')).send({ approvals: 1 }).expect(200);
  await world.as(platformAdmin, 'post', '/v1/changesets').send(emergency).expect(201);
  await world.asAdmin('delete', pathOf(platform, 'protection')).expect(204);
  const audit = `/v1/audit?projectId=${shop.id}`;
  for (const path of [audit, `${audit}&configKey=pool`, '/v1/activity', pathOf(shop, 'configs/pool/revisions')]) {
    const { text } = await world.as(shopAdmin, 'get', path).expect(200);
    expect(text).toContain('Public.');
    expect(text).not.toContain('PRIVATE');
  }
  expect((await itemsOf(world.asAdmin('get', audit)))[0].summary).toContain('PRIVATE reason');
});

it('reports a secret that is added to a shared config as a risk that names the consumers', async () => {
  await inPlatform('put', 'secrets/root').send({ value: 'not for consumers' }).expect(200);
  await world.aConfig(platform, schema, 'mailer', content);
  const write = (fields: object, query = '?strict=true'): Test =>
    inPlatform('put', `configs/mailer${query}`)
      .set('If-Match', '*')
      .send({ content: { ...content, ...fields } });
  await write({ extra: { $secret: 'root' } }).expect(200);
  await write({ extra: { $secret: 'token' } }, '').expect(200);
  await share('mailer').expect(200);

  const warnings = [{ code: 'secret-shared', secret: 'root', message: expect.stringContaining(shop.name) }];
  for (const other of [{ $secret: 'root' }, { $template: 'root:{{secret root | url}}' }]) {
    const { body } = await write({ extra: { $secret: 'token' }, other });
    expect(body).toMatchObject({ code: 'risky-change', warnings });
  }
  await write({ extra: { $secret: 'token' }, other: { $secret: 'token' } }).expect(200);
  await inPlatform('delete', `shares/mailer/${shop.id}`).expect(204);
});

it('links an existing config once both resolve to the same bytes', async () => {
  await inPlatform('put', 'secrets/dsn').send({ value: 'one' }).expect(200);
  await inShop('put', 'secrets/old-dsn').send({ value: 'another' }).expect(200);
  await world.aConfig(platform, schema, 'sentry', { $secret: 'dsn' });
  await world.aConfig(shop, schema, 'sentry', { $secret: 'old-dsn' });
  await share('sentry').expect(200);
  expectProblem(await link('sentry'), 409, 'link-conflict');
  await inShop('put', 'secrets/old-dsn').send({ value: 'one' }).expect(200);
  const items = [{ projectId: shop.id, key: 'sentry', operation: 'update', content: 'later', expectedVersion: 2 }];
  const scheduled = { title: 'Later', items, publishAt: new Date(Date.now() + 3_600_000).toISOString() };
  const { body: request } = await world
    .as(shopAdmin, 'post', '/v1/requests?accept=secret-replaced')
    .send(scheduled)
    .expect(201);
  const refusal = await link('sentry');
  expectProblem(refusal, 409, 'link-conflict');
  expect(refusal.body.detail).toContain(request.id);
  await world.as(shopAdmin, 'post', `/v1/requests/${request.id}/withdraw`).send({}).expect(200);
  await link('sentry').expect(200);
  await inShop('delete', 'secrets/old-dsn').expect(204);
  expect((await read('/v1/read/sentry').expect(200)).text).toContain('"one"');
});

it('deletes a copy that is in use only after a confirmation', async () => {
  await world.aConfig(platform, schema, 'limits');
  await share('limits').expect(200);
  await link('limits').expect(200);
  const rollouts = new Rollouts(world, shop);
  try {
    await rollouts.connect({ instance: 'shop-1', keys: 'limits' });
    expect((await inShop('delete', 'links/limits?dryRun=true').expect(200)).body).toMatchObject({ instances: 1 });
    const refusal = expectProblem(await inShop('delete', 'links/limits'), 409, 'config-in-use');
    expect(refusal).toMatchObject({ warnings: [{ code: 'deletes-followed-config', projectId: shop.id }] });
    expectProblem(await inPlatform('delete', `shares/limits/${shop.id}`), 409, 'config-in-use');
    expectProblem(await inPlatform('delete', 'configs/limits?dryRun=true'), 409, 'config-linked');
    await inShop('delete', 'links/limits?accept=deletes-followed-config').expect(204);
  } finally {
    await rollouts.close();
  }
  expect(await itemsOf(inShop('get', 'links?key=limits'))).toMatchObject([{ isLinked: false }]);
});

it("unlinks a config and keeps its bytes, secrets and history, unless the consumer's secret has another value", async () => {
  const setSecret = (send: typeof inShop, name: string, value: string) =>
    send('put', `secrets/${name}`).send({ value }).expect(200);
  await setSecret(inPlatform, 'db-user', 'reader');
  await setSecret(inPlatform, 'db-password', 'hunter2');
  await setSecret(inShop, 'db-user', 'another');
  const database = { user: { $secret: 'db-user' }, url: { $template: 'pg://{{secret db-password}}@db' } };
  await world.aConfig(platform, schema, 'database', { ...database, pool: 10 });
  await share('database').expect(200);
  await link('database').expect(200);
  await inPlatform('put', 'configs/database')
    .send({ content: { ...database, pool: 0 }, expectedVersion: 1 })
    .expect(200);
  const served = async () => (await read('/v1/read/database').expect(200)).body.content;
  const before = await served();

  for (const query of ['', '&dryRun=true'])
    expect((await inShop('delete', `links/database?keep=true${query}`)).body).toMatchObject({
      code: 'link-conflict',
      detail: expect.stringContaining('other values: db-user.'),
    });
  await setSecret(inShop, 'db-user', 'reader');
  await inShop('delete', 'links/database?keep=true&dryRun=true').expect(200);
  const keep = () => inShop('delete', 'links/database?keep=true').set('Idempotency-Key', 'keep-database');
  await keep().expect(204);
  await keep().expect(204);
  await setSecret(inPlatform, 'db-password', 'rotated');
  expect(await served()).toEqual(before);
  const { body: kept } = await inShop('get', 'configs/database').expect(200);
  expect([kept.version, kept.schemaId, kept.source]).toEqual([3, anyJsonSchemaId, undefined]);

  const [change] = await itemsOf(world.as(shopAdmin, 'get', `/v1/activity?projectId=${shop.id}&key=database`));
  expect(change).toMatchObject({ note: `Unlinked from ${platform.name}, and kept.`, isKeptCopy: true, undo: null });
  expectProblem(await world.as(shopAdmin, 'post', `/v1/activity/${change.index}/undo`).send({}), 409, 'config-linked');
  const ownersLog = world.as(platformAdmin, 'get', `/v1/audit?projectId=${platform.id}&command=link.keep`);
  expect(await itemsOf(ownersLog)).toMatchObject([{ summary: expect.stringMatching(/keep it with the secrets db-/) }]);
  await inShop('post', 'configs/database/rollback').send({ targetVersion: 1, expectedVersion: 3 }).expect(200);
  expect(await served()).toEqual({ user: 'reader', url: 'pg://hunter2@db', pool: 10 });
});
