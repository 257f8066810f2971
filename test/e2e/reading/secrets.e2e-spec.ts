import { EventStream } from '../../support/delivery/event-stream';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { type TestProject, unique, type World } from '../../support/node/world';

let world: World;
let shop: TestProject;
beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => void (shop = await world.aProject()));

const reference = { $secret: 'db' };
const loginSchema = { type: 'object', properties: { password: { type: 'string', minLength: 4 } } };

const put = (value: string, { name = 'db', project = shop, ...fields }: Record<string, unknown> = {}) =>
  world
    .asAdmin('put', `/v1/projects/${(project as TestProject).id}/secrets/${String(name)}`)
    .send({ value, ...fields });
const read = (key: string, project = shop) => world.http('get', `/v1/read/${project.apiKey}/${key}`);

async function aLoginConfig(content: object = { password: reference }, schema: object = loginSchema): Promise<string> {
  const { key } = await world.aConfig(shop, await world.aSchema(schema), unique('login'), content);
  return key;
}

describe('a secret', () => {
  it('is resolved in configs for services, and never shown to users', async () => {
    await put('s3cret').expect(200);
    const key = await aLoginConfig();
    expect((await read(key).expect(200)).body).toEqual({ key, version: 1, content: { password: 's3cret' } });
    expect((await read(`${key}?raw=true`).expect(200)).text).toBe('{"password":"s3cret"}');
    expect((await world.http('get', `/v1/read/${shop.apiKey}`)).body.items).toEqual([
      { key, version: 1, hasSecrets: true, content: { password: 's3cret' } },
    ]);
    const selected = await world.http('get', `/v1/read/${shop.apiKey}?keys=${key}`);
    expect(selected.text).toContain('s3cret');
    const path = `/v1/projects/${shop.id}`;
    const adminResponses = await Promise.all(
      [
        `${path}/configs/${key}`,
        `${path}/configs?include=content`,
        `${path}/configs/${key}/revisions/1`,
        `${path}/export`,
        `${path}/secrets`,
        `/v1/audit?projectId=${shop.id}`,
      ].map((route) => world.asAdmin('get', route).expect(200)),
    );
    for (const { text } of adminResponses) expect(text).not.toContain('s3cret');
    expect(adminResponses[0]?.body.content).toEqual({ password: reference });
    expect(adminResponses[4]?.body.items).toMatchObject([{ name: 'db', version: 1, usedBy: [key], namedBy: [] }]);
    expect(adminResponses[4]?.body.items[0]).not.toHaveProperty('sealed');
  });

  it('creates a new version of each referencing config when rotated, even if only configs are protected', async () => {
    await put('first').expect(200);
    const [key, other] = [await aLoginConfig(), await aLoginConfig({ password: 'plain' })];
    await world.asAdmin('put', `/v1/projects/${shop.id}/protection`).send({ approvals: 1, secrets: false }).expect(200);
    const service = await EventStream.open(`${world.url}/v1/watch`, { headers: { 'X-API-Key': shop.apiKey } });
    const userStream = await EventStream.open(`${world.url}/v1/projects/${shop.id}/watch`, {
      headers: { Authorization: `Bearer ${world.admin.accessToken}` },
    });
    await put('second').expect(200);
    expect((await read(key)).body).toEqual({ key, version: 2, content: { password: 'second' } });
    expect((await read(other)).body.version).toBe(1);
    await Promise.all([service.first(1), userStream.first(1)]);
    expect(service.events).toMatchObject([{ data: { key, version: 2, content: { password: 'second' } } }]);
    expect(userStream.events).toMatchObject([{ data: { key, version: 2, content: { password: reference } } }]);
    service.close();
    userStream.close();
    const { body } = await world.asAdmin('get', `/v1/projects/${shop.id}/configs/${key}/revisions`).expect(200);
    expect(body.items[0]).toMatchObject({ version: 2, note: 'The secret db has a new value.' });
  });

  it('does not cause a version conflict for a concurrent edit when rotated', async () => {
    await put('first').expect(200);
    const key = await aLoginConfig({ password: reference, user: 'a' });
    await put('second').expect(200);
    const edit = { content: { password: reference, user: 'b' }, expectedVersion: 1 };
    await world.asAdmin('put', `/v1/projects/${shop.id}/configs/${key}`).send(edit).expect(200);
    expectProblem(
      await world.asAdmin('put', `/v1/projects/${shop.id}/configs/${key}`).send(edit),
      409,
      'version-conflict',
    );
  });

  it('does not make change requests for its configs outdated when rotated', async () => {
    await put('first').expect(200);
    const key = await aLoginConfig();
    await world.asAdmin('put', `/v1/projects/${shop.id}/protection`).send({ approvals: 1, secrets: false }).expect(200);
    const change = (user: string) => ({ content: { password: reference, user }, expectedVersion: 1 });
    const items = [{ projectId: shop.id, key, operation: 'update', ...change('a') }];
    const author = await world.aMember(shop, 'editor');
    const { id } = (await world.as(author, 'post', '/v1/requests').send({ title: 'Ask', items }).expect(201)).body;
    const listed = async () => (await world.asAdmin('get', `/v1/requests?projectId=${shop.id}`).expect(200)).body.items;
    await put('second').expect(200);
    const waiting = { id, isBehind: false, actions: expect.arrayContaining(['approve']) };
    const { body } = await world.asAdmin('get', `/v1/requests/${id}`).expect(200);
    expect(body).toMatchObject({ ...waiting, items: [{ expectedVersion: 1, currentVersion: 1 }] });
    expect(await listed()).toMatchObject([waiting]);
    const emergency = { ...change('b'), emergency: 'Production is down.' };
    await world.asAdmin('put', `/v1/projects/${shop.id}/configs/${key}`).send(emergency).expect(200);
    expect(await listed()).toContainEqual(expect.objectContaining({ id, isBehind: true }));
  });

  it('must match the schemas, and validation errors do not reveal it', async () => {
    await put('long enough').expect(200);
    const key = await aLoginConfig();
    const rejected = await put('xyz');
    expectProblem(rejected, 422, 'content-invalid');
    expect(rejected.text).toContain(key);
    expect(rejected.text).not.toContain('xyz');
    const strict = await world.aSchema({ properties: { password: { pattern: '^x' } } });
    const creation = { key: unique('config'), schemaId: strict.id, content: { password: reference } };
    const broken = await world.asAdmin('post', `/v1/projects/${shop.id}/configs`).send(creation);
    expect(expectProblem(broken, 422, 'content-invalid').errors).toEqual([
      {
        pointer: '/content/password',
        keyword: 'pattern',
        message: 'is the secret "db", whose value does not satisfy "pattern" in the schema',
      },
    ]);
    expect(broken.text).not.toContain('long enough');
  });

  it('matches any schema in a validation request, so that its value cannot be probed', async () => {
    await put('s3cret').expect(200);
    const key = await aLoginConfig();
    const validate = async (content: object) => {
      const { body } = await world
        .asAdmin('post', `/v1/projects/${shop.id}/configs/${key}/validate`)
        .send({ content })
        .expect(200);
      return [body.valid, body.errors.map(({ pointer }: { pointer: string }) => pointer)];
    };
    expect(await validate({ password: reference })).toEqual([true, []]);
    expect(await validate({ password: { $secret: 'mail' } })).toEqual([false, ['/content/password']]);
    expect(await validate({ password: 7 })).toEqual([false, ['/content/password']]);
  });

  it('is validated against a schema imported together with its config', async () => {
    await put('s3cret').expect(200);
    const [name, key] = [unique('schema'), unique('login')];
    const file = (pattern: string) => ({
      format: 1,
      schemas: { [name]: { properties: { password: { type: 'string', pattern } } } },
      configs: { [key]: { schema: name, content: { password: reference } } },
    });
    const importFile = (pattern: string, query = '') =>
      world.asAdmin('post', `/v1/projects/${shop.id}/import${query}`).send(file(pattern));
    const rejected = await importFile('^x', '?dryRun=true').expect(200);
    expect(rejected.text).toContain('does not satisfy \\"pattern\\"');
    expect(rejected.text).not.toContain('s3cret');
    await importFile('^s').expect(200);
    expect((await read(key)).body.content).toEqual({ password: 's3cret' });
  });

  it('must exist in the project that references it, and is not copied by a promotion', async () => {
    await put('of base').expect(200);
    const key = await aLoginConfig();
    const missing = await world
      .asAdmin('put', `/v1/projects/${shop.id}/configs/${key}`)
      .send({ content: { password: { $secret: 'mail' } }, expectedVersion: 1 });
    expect(expectProblem(missing, 422, 'content-invalid').errors).toMatchObject([{ pointer: '/content/password' }]);
    const environment = await world
      .asAdmin('post', `/v1/projects/${shop.id}/environments`)
      .send({ name: 'production' })
      .expect(201);
    const production = environment.body as TestProject;
    const promote = () => world.asAdmin('post', `/v1/projects/${production.id}/promotions`).send({ keys: [key] });
    expect((await promote()).text).toContain('which does not exist');
    await put('of production', { project: production }).expect(200);
    await promote().expect(200);
    expect((await read(key, production)).body.content).toEqual({ password: 'of production' });
  });

  it('cannot be deleted while referenced, and never reuses a version', async () => {
    await put('one').expect(200);
    expectProblem(await put('two', { expectedVersion: 0 }), 409, 'version-conflict');
    const key = await aLoginConfig({ password: reference }, {});
    const path = `/v1/projects/${shop.id}/secrets/db`;
    expect(expectProblem(await world.asAdmin('delete', path), 409, 'secret-in-use').detail).toContain(key);
    await world
      .asAdmin('put', `/v1/projects/${shop.id}/configs/${key}?accept=config-emptied`)
      .send({ content: {}, expectedVersion: 1 })
      .expect(200);
    await world.asAdmin('delete', path).expect(204);
    expectProblem(await world.asAdmin('delete', path), 404, 'secret-not-found');
    expect((await put('again').expect(200)).body).toMatchObject({ version: 3, usedBy: [] });
  });

  it('does not affect configs written before the project had secrets, where a reference is plain content', async () => {
    const key = await aLoginConfig({ password: reference }, {});
    expect((await read(key)).body.content).toEqual({ password: reference });
    expect((await put('later').expect(200)).body).toMatchObject({ usedBy: [], namedBy: [key] });
    expect((await read(key)).body.content).toEqual({ password: reference });
  });

  it('is resolved once such a config is published again, including in a changeset', async () => {
    const key = await aLoginConfig({ password: reference }, {});
    await put('later').expect(200);
    const items = [
      { projectId: shop.id, key, operation: 'update', expectedVersion: 1, content: { password: reference } },
    ];
    await world.asAdmin('post', '/v1/changesets').send({ title: 'Again', items }).expect(201);
    expect((await read(key)).body).toMatchObject({ version: 2, content: { password: 'later' } });
  });

  it.each([
    ['', 'must not be empty'],
    ['x'.repeat(65_537), 'the maximum is 65536'],
    ['\ud800', 'UTF-8'],
  ])('must be a non-empty string of at most 64 KiB', async (value, message) => {
    const rejected = await put(value);
    expect([400, 422]).toContain(rejected.status);
    if (value !== '\ud800') expect(rejected.text).toContain(message);
  });
});
