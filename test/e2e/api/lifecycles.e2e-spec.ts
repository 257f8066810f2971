import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { portSchema, type Session, unique, type World } from '../../support/node/world';

let world: World;
beforeAll(async () => {
  world = await sharedWorld();
});

const refresh = (refreshToken: string) => world.http('post', '/v1/auth/refresh').send({ refreshToken });

it("supports an account's lifecycle from registration to deletion", async () => {
  const email = `${unique('Ada')}@Example.com`;
  const account = { email, password: 'the first password', name: 'Ada' };
  expectProblem(await world.http('post', '/v1/auth/register').send(account), 401, 'unauthenticated');
  const registered = await world.asAdmin('post', '/v1/auth/register').send(account).expect(201);
  expect(registered.body).toMatchObject({ email: email.toLowerCase(), name: 'Ada', isAdmin: false });
  const { id } = registered.body;

  let ada = await world.logIn(email, 'the first password');
  expect((await world.as(ada, 'get', '/v1/auth/me').expect(200)).body).toMatchObject({ id, roles: [] });
  const renewed = (await refresh(ada.refreshToken).expect(200)).body;
  await world.as(renewed, 'get', '/v1/auth/me').expect(200);

  const change = (body: object) => world.as(renewed, 'patch', `/v1/users/${id}`).send(body);
  await change({ name: 'Ada King' }).expect(200);
  expectProblem(await change({ isAdmin: true }), 403, 'forbidden');
  expectProblem(
    await change({ password: 'the second password', currentPassword: 'wrong' }),
    401,
    'invalid-credentials',
  );
  await change({ password: 'the second password', currentPassword: 'the first password' }).expect(200);
  expectProblem(await refresh(renewed.refreshToken), 401, 'unauthenticated');
  const old = world.http('post', '/v1/auth/login').send({ email, password: 'the first password' });
  expectProblem(await old, 401, 'invalid-credentials');

  ada = await world.logIn(email, 'the second password');
  await world.asAdmin('patch', `/v1/users/${id}`).send({ isAdmin: true }).expect(200);
  await world.as(ada, 'get', '/v1/users').expect(200);
  await world.asAdmin('patch', `/v1/users/${id}`).send({ isAdmin: false }).expect(200);
  expectProblem(await world.as(ada, 'get', '/v1/users'), 401, 'unauthenticated');
  expectProblem(await refresh(ada.refreshToken), 401, 'unauthenticated');

  const { refreshToken } = await world.logIn(email, 'the second password');
  await world.http('post', '/v1/auth/logout').send({ refreshToken }).expect(204);
  expectProblem(await refresh(refreshToken), 401, 'unauthenticated');
  const last = await world.logIn(email, 'the second password');
  await world.asAdmin('delete', `/v1/users/${id}`).expect(204);
  expectProblem(await world.as(last, 'get', '/v1/auth/me'), 401, 'unauthenticated');
  expectProblem(await refresh(last.refreshToken), 401, 'unauthenticated');
  expectProblem(await world.asAdmin('get', `/v1/users/${id}`), 404, 'user-not-found');
});

it("supports a config's lifecycle and keeps every version readable", async () => {
  const [project, schema] = [await world.aProject(), await world.aSchema()];
  const [editor, viewer] = [await world.aMember(project, 'editor'), await world.aMember(project, 'viewer')];
  const [configs, app] = [`/v1/projects/${project.id}/configs`, `/v1/projects/${project.id}/configs/app`];
  const wrong = { key: 'app', schemaId: schema.id, content: { port: 0 } };
  expectProblem(await world.asAdmin('post', configs).send(wrong), 422, 'content-invalid');
  await world.aConfig(project, schema, 'app', { port: 1 });
  const validate = (content: unknown) => world.as(viewer, 'post', `${app}/validate`).send({ content }).expect(200);
  expect((await validate({ port: 2 })).body).toEqual({ valid: true, errors: [] });
  expect((await validate({ port: 'x' })).body).toMatchObject({
    valid: false,
    errors: [{ pointer: '/content/port', keyword: 'type' }],
  });

  const put = (session: Session, content: object, expectedVersion: number) =>
    world.as(session, 'put', app).send({ content, expectedVersion });
  expectProblem(await put(viewer, { port: 2 }, 1), 403, 'forbidden');
  expect((await put(editor, { port: 2 }, 1).expect(200)).body).toMatchObject({ version: 2, updatedBy: editor.userId });
  expect(expectProblem(await put(editor, { port: 3 }, 1), 409, 'version-conflict').currentVersion).toBe(2);
  const diff = await world.as(viewer, 'get', `${app}/diff?from=1&to=2`).expect(200);
  const schemaRef = { id: schema.id, name: schema.name, version: 1 };
  expect(diff.body).toEqual({
    from: 1,
    to: 2,
    previousSchema: schemaRef,
    schema: schemaRef,
    patch: [{ op: 'replace', path: '/port', value: 2 }],
    changes: [{ pointer: '/port', kind: 'changed', before: 1, after: 2 }],
  });

  await world.asAdmin('delete', `${app}?expectedVersion=2`).expect(204);
  expectProblem(await world.as(viewer, 'get', app), 404, 'config-not-found');
  expectProblem(await world.http('get', `/v1/read/${project.apiKey}/app`), 404, 'config-not-found');
  expectProblem(await world.as(viewer, 'get', `${app}/diff?from=2&to=3`), 404, 'revision-not-found');
  expect((await world.aConfig(project, schema, 'app', { port: 4 })).version).toBe(4);
  expectProblem(await put(editor, { port: 5 }, 1), 409, 'version-conflict');
  const { body } = await world.as(viewer, 'get', `${app}/revisions`).expect(200);
  expect(body.items).toMatchObject([
    { version: 4, operation: 'create', content: { port: 4 } },
    { version: 3, operation: 'delete', content: null },
    { version: 2, operation: 'update', content: { port: 2 }, createdBy: editor.userId },
    { version: 1, operation: 'create', content: { port: 1 } },
  ]);
});

it('rolls back to old content as a new version, if it is still valid', async () => {
  const [project, schema] = [await world.aProject(), await world.aSchema()];
  const lead = await world.aMember(project, 'admin');
  const { key } = await world.aConfig(project, schema, unique('config'), { port: 1 });
  const path = `/v1/projects/${project.id}/configs/${key}`;
  const rollback = (targetVersion: number, expectedVersion: number) =>
    world.as(lead, 'post', `${path}/rollback`).send({ targetVersion, expectedVersion });
  await world
    .as(lead, 'put', path)
    .send({ content: { port: 2, host: 'x' }, expectedVersion: 1 })
    .expect(200);
  expectProblem(await rollback(1, 1), 409, 'version-conflict');
  expect((await rollback(1, 2).expect(200)).body).toMatchObject({ version: 3, content: { port: 1 } });
  const revision = await world.as(lead, 'get', `${path}/revisions/3`).expect(200);
  expect(revision.body).toMatchObject({ operation: 'rollback', targetVersion: 1, content: { port: 1 } });
  expectProblem(await rollback(9, 3), 404, 'revision-not-found');

  await world
    .as(lead, 'put', path)
    .send({ content: { port: 2, host: 'x' }, expectedVersion: 3 })
    .expect(200);
  const stricter = { ...portSchema, required: ['port', 'host'] };
  await world.asAdmin('put', `/v1/schemas/${schema.id}`).send({ content: stricter, expectedVersion: 1 }).expect(200);
  expect(expectProblem(await rollback(1, 4), 422, 'content-invalid').errors).toMatchObject([{ keyword: 'required' }]);
  await world.as(lead, 'delete', path).expect(204);
  await world.aConfig(project, schema, key, { port: 6, host: 'x' });
  expectProblem(await rollback(5, 6), 404, 'revision-not-found');
  expect((await rollback(4, 6).expect(200)).body.version).toBe(7);
});

it('rolls back the schema too with withSchema, unless it was deleted', async () => {
  const [project, loose, strict] = [await world.aProject(), await world.aSchema({}), await world.aSchema()];
  const [lead, editor] = [await world.aMember(project, 'admin'), await world.aMember(project, 'editor')];
  const { key } = await world.aConfig(project, loose, unique('config'), 'free');
  const path = `/v1/projects/${project.id}/configs/${key}`;
  const change = { content: { port: 1 }, schemaId: strict.id, expectedVersion: 1 };
  await world.as(lead, 'put', path).send(change).expect(200);
  const rollback = (targetVersion: number, expectedVersion: number, user = lead) =>
    world.as(user, 'post', `${path}/rollback`).send({ targetVersion, expectedVersion, withSchema: true });
  expectProblem(await rollback(1, 2, editor), 403, 'forbidden');
  expectProblem(await rollback(1, 1), 409, 'version-conflict');
  expect((await rollback(1, 2).expect(200)).body).toMatchObject({ version: 3, content: 'free', schemaId: loose.id });
  expect((await rollback(2, 3).expect(200)).body).toMatchObject({ content: { port: 1 }, schemaId: strict.id });
  await world.asAdmin('delete', `/v1/schemas/${loose.id}`).expect(204);
  const { detail } = expectProblem(await rollback(1, 4), 404, 'schema-not-found');
  expect(detail).toBe('The schema used by version 1 has been deleted.');
});

it('serves single configs, snapshots and conditional reads, and honors API key regeneration', async () => {
  const [project, schema] = [await world.aProject(), await world.aSchema({})];
  const content = { b: [1.5, null, 'ü\u2028'], a: { toString: 1 }, '2': 'x' };
  await world.aConfig(project, schema, 'app', content);
  await world.aConfig(project, schema, 'db', 7);
  const [byPath, byHeader] = [
    `/v1/read/${project.apiKey}/app`,
    world.http('get', '/v1/read/app').set('X-API-Key', project.apiKey),
  ];
  const plain = await world.http('get', byPath).expect(200);
  expect(plain.body).toEqual({ key: 'app', version: 1, content });
  expect((await byHeader.expect(200)).text).toBe(plain.text);
  const raw = await world.http('get', `${byPath}?raw=true`).expect(200);
  expect(raw.text).toBe(JSON.stringify(content));
  expect(raw.headers['etag']).not.toBe(plain.headers['etag']);
  await world.http('get', byPath).set('If-None-Match', String(plain.headers['etag'])).expect(304);
  const head = await world.http('head', byPath).expect(200);
  expect([head.headers['etag'], head.headers['content-length']]).toEqual([
    plain.headers['etag'],
    plain.headers['content-length'],
  ]);

  const snapshot = async () => world.http('get', `/v1/read/${project.apiKey}`).expect(200);
  const before = await snapshot();
  expect(before.body.items).toEqual([
    { key: 'app', version: 1, content },
    { key: 'db', version: 1, content: 7 },
  ]);
  await world.asAdmin('delete', `/v1/projects/${project.id}/configs/db`).expect(204);
  const after = await snapshot();
  expect(after.body.items).toHaveLength(1);
  expect(after.headers['etag']).not.toBe(before.headers['etag']);
  expect(after.body.index).toBeGreaterThan(before.body.index);
  const index = Number(after.headers['x-config-index']);
  for (const query of ['consistency=linearizable', 'consistency=local&maxStaleness=10s', `minIndex=${index}`])
    await world.http('get', `${byPath}?${query}`).expect(200);

  const regenerateKey = (gracePeriodSeconds: number) =>
    world
      .asAdmin('post', `/v1/projects/${project.id}/api-key/regenerate?accept=key-in-use`)
      .send({ gracePeriodSeconds })
      .expect(200);
  const read = (apiKey: string) => world.http('get', '/v1/read/app').set('X-API-Key', apiKey);
  const { apiKey: second } = (await regenerateKey(3600)).body;
  await read(project.apiKey).expect(200);
  await read(second).expect(200);
  const { apiKey: third } = (await regenerateKey(1)).body;
  await eventually('the old key expires', async () => (await read(second)).status === 401);
  const { apiKey: last, previousKeyExpiresAt: none } = (await regenerateKey(0)).body;
  expect(none).toBeNull();
  expectProblem(await read(third), 401, 'invalid-api-key');
  await read(last).expect(200);
});
