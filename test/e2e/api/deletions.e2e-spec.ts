import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { type Session, type TestProject, type TestSchema, unique, type World } from '../../support/node/world';

let world: World;
let schema: TestSchema;
beforeAll(async () => {
  world = await sharedWorld();
  schema = await world.aSchema();
});

const anEnvironment = async (shop: TestProject): Promise<TestProject> =>
  (
    await world
      .asAdmin('post', `/v1/projects/${shop.id}/environments`)
      .send({ name: unique('live') })
      .expect(201)
  ).body;
const previewOf = async (path: string) =>
  (await world.asAdmin('delete', `${path}?dryRun=true`).set('If-Match', '"0"').expect(200)).body;
const isInADay = (text = ''): boolean => Math.abs(Date.parse(text) - Date.now() - 24 * 3_600_000) < 3_600_000;

describe('a deletion dry run', () => {
  it('reports a project, its environments and the restore deadline', async () => {
    const shop = await world.aProject();
    const live = await anEnvironment(shop);
    for (const project of [shop, shop, live]) await world.aConfig(project, schema);
    const { restorableUntil, ...preview } = await previewOf(`/v1/projects/${shop.id}`);
    const environment = { projectId: live.id, name: live.name, configs: 1, instances: 0 };
    expect(preview).toMatchObject({ name: shop.name, configs: 2, environments: [environment], instances: 0 });
    expect(isInADay(restorableUntil)).toBe(true);
    expect(await previewOf(`/v1/projects/${live.id}`)).toMatchObject({
      name: live.name,
      projectId: shop.id,
      projectName: shop.name,
      configs: 1,
      environments: [],
    });
    await world.asAdmin('get', `/v1/projects/${live.id}`).expect(200);
  });

  it("reports a config's project and the environments that have it", async () => {
    const shop = await world.aProject();
    const live = await anEnvironment(shop);
    const { key } = await world.aConfig(shop, schema);
    await world.asAdmin('post', `/v1/projects/${live.id}/promotions`).send({}).expect(200);
    expect(await previewOf(`/v1/projects/${shop.id}/configs/${key}`)).toMatchObject({
      name: key,
      projectId: shop.id,
      projectName: shop.name,
      configs: 1,
      environments: [{ projectId: live.id, name: live.name, configs: 1 }],
    });
    expect(await previewOf(`/v1/projects/${live.id}/configs/${key}`)).toMatchObject({
      projectName: live.name,
      parentName: shop.name,
      environments: [],
    });
    await world.asAdmin('get', `/v1/projects/${shop.id}/configs/${key}`).expect(200);
  });

  it('counts the open change requests that need a schema', async () => {
    const [project, needed, unused] = [await world.aProject(), await world.aSchema({}), await world.aSchema()];
    const items = ['a', 'b'].map((key) => ({
      projectId: project.id,
      key,
      operation: 'create',
      schemaId: needed.id,
      content: {},
    }));
    const { body } = await world
      .asAdmin('post', '/v1/requests')
      .send({ title: 'Add', items, publishAt: '2090-01-01T00:00:00Z' })
      .expect(201);
    expect(await previewOf(`/v1/schemas/${needed.id}`)).toMatchObject({ changeRequests: 1 });
    expect(await previewOf(`/v1/schemas/${unused.id}`)).not.toHaveProperty('changeRequests');
    await world.asAdmin('post', `/v1/requests/${body.id}/withdraw`).send({}).expect(200);
    expect(await previewOf(`/v1/schemas/${needed.id}`)).not.toHaveProperty('changeRequests');
  });

  it("names a user's tokens, and the projects of which they are the only admin", async () => {
    const [project, shared] = [await world.aProject(), await world.aProject()];
    const [user, colleague] = [await world.aMember(project, 'admin'), await world.aUser()];
    const { body: team } = await world.asAdmin('post', '/v1/teams').send({ name: shared.name }).expect(201);
    for (const { userId } of [user, colleague])
      await world.asAdmin('put', `/v1/teams/${team.id}/members/${userId}`).expect(204);
    const grant = { teamId: team.id, role: 'admin' };
    await world.asAdmin('post', `/v1/projects/${shared.id}/team-roles`).send(grant).expect(201);
    await world.as(user, 'post', `/v1/users/${user.userId}/tokens`).send({ name: 'deploy' }).expect(201);

    expect(await previewOf(`/v1/users/${user.userId}`)).toMatchObject({
      tokens: [{ name: 'deploy', lastUsedOn: null }],
      soleAdminOf: [{ projectId: project.id, projectName: project.name }],
    });
    await world.asAdmin('delete', `/v1/users/${user.userId}`).expect(204);
    expect(await previewOf(`/v1/users/${colleague.userId}`)).toMatchObject({ soleAdminOf: [{ projectId: shared.id }] });
  });

  it('fails in the same cases as the deletion', async () => {
    const unused = await world.aSchema();
    const user = await world.aUser();
    const { restorableUntil, ...preview } = await previewOf(`/v1/schemas/${unused.id}`);
    expect([preview, isInADay(restorableUntil)]).toMatchObject([{ name: unused.name, configs: 0 }, true]);
    expect(await previewOf(`/v1/users/${user.userId}`)).toMatchObject({ name: user.email });
    await world.aConfig(await world.aProject(), schema);
    expectProblem(await world.asAdmin('delete', `/v1/schemas/${schema.id}?dryRun=true`), 409, 'schema-in-use');
    expectProblem(await world.asAdmin('delete', `/v1/projects/none?dryRun=true`), 404, 'project-not-found');
    const { errors } = expectProblem(
      await world.asAdmin('delete', `/v1/users/${user.userId}?dryRun=yes`),
      400,
      'validation-failed',
    );
    expect(errors).toEqual([expect.objectContaining({ parameter: 'dryRun' })]);
    await world.asAdmin('get', `/v1/users/${user.userId}`).expect(200);
  });
});

describe('a deleted project', () => {
  it('is hidden everywhere and can be restored with its environments, configs, members and API keys', async () => {
    const shop = await world.aProject();
    const live = await anEnvironment(shop);
    const member = await world.aMember(shop, 'viewer');
    const { key } = await world.aConfig(live, schema);
    const read = () => world.http('get', `/v1/read/${live.apiKey}/${key}`);
    const { text } = await read().expect(200);
    const listed = async (query: string): Promise<readonly { readonly id: string }[]> =>
      (await world.asAdmin('get', `/v1/projects?${query}&q=${shop.name}`).expect(200)).body.items;

    await world.asAdmin('delete', `/v1/projects/${shop.id}?include=environments`).expect(204);
    await read().expect(401);
    expectProblem(await world.as(member, 'get', `/v1/projects/${shop.id}`), 404, 'project-not-found');
    expectProblem(await world.asAdmin('get', `/v1/projects/${live.id}/configs/${key}`), 404, 'project-not-found');
    expect((await world.asAdmin('get', `/v1/configs?q=${key}`).expect(200)).body.items).toEqual([]);
    expect(await listed('include=environments')).toEqual([]);
    expect((await world.as(member, 'get', '/v1/auth/me').expect(200)).body.roles).toEqual([]);
    const [deleted, ...others] = (await listed('deleted=true')) as readonly Readonly<Record<string, string>>[];
    expect([deleted, others]).toMatchObject([{ id: shop.id, name: shop.name, deletedByName: world.admin.email }, []]);
    expect(isInADay(deleted?.['restorableUntil'])).toBe(true);

    await world.asAdmin('post', '/v1/projects').send({ name: shop.name }).expect(201);
    const restore = (body: object) => world.asAdmin('post', `/v1/projects/${shop.id}/restore`).send(body);
    expectProblem(await restore({}), 409, 'name-taken');
    const name = unique('old shop');
    expect((await restore({ name }).expect(200)).body).toMatchObject({ id: shop.id, name });
    expect((await read().expect(200)).text).toBe(text);
    await world.as(member, 'get', `/v1/projects/${shop.id}`).expect(200);
    expectProblem(await restore({}), 404, 'project-not-found');
  });
});

describe('a deleted schema', () => {
  it('is hidden everywhere and can be restored with its versions, optionally under a new name', async () => {
    const { id, name } = await world.aSchema();
    const path = `/v1/schemas/${id}`;
    const $id = `https://example.com/${name}`;
    const content = { $id, type: 'string' };
    await world.asAdmin('put', path).send({ content, expectedVersion: 1 }).expect(200);
    await world.asAdmin('delete', path).expect(204);
    expectProblem(await world.asAdmin('get', path), 404, 'schema-not-found');
    const listed = async (actor: Session, query: string) =>
      (await world.as(actor, 'get', `/v1/schemas?q=${name}&${query}`).expect(200)).body.items;
    expect(await listed(world.admin, '')).toEqual([]);
    const [deleted, ...others] = await listed(world.admin, 'deleted=true&sort=name');
    const expected = { id, name, version: 2, schemaUri: $id, content, deletedByName: world.admin.email };
    expect([deleted, others, isInADay(deleted.restorableUntil)]).toMatchObject([expected, [], true]);
    expect(await listed(await world.aUser(), 'deleted=true')).toEqual([]);

    const restore = (body: object) => world.asAdmin('post', `${path}/restore`).send(body);
    const { body: next } = await world.asAdmin('post', '/v1/schemas').send({ name, content }).expect(201);
    expect(expectProblem(await restore({}), 409, 'name-taken').detail).toContain('Set "name"');
    expect(expectProblem(await restore({ name: unique('old') }), 409, 'schema-id-taken').detail).toContain(next.id);
    await world.asAdmin('put', `/v1/schemas/${next.id}`).send({ content: {}, expectedVersion: 1 }).expect(200);
    const old = unique('old');
    expect((await restore({ name: old }).expect(200)).body).toMatchObject({ id, name: old, version: 2, content });
    const { items } = (await world.asAdmin('get', `${path}/versions`).expect(200)).body;
    expect(items).toMatchObject([{ version: 2 }, { version: 1 }]);
    expectProblem(await restore({}), 404, 'schema-not-found');
  });

  it('cannot be restored before the schemas that it references', async () => {
    const $id = `https://example.com/${unique('base')}`;
    const create = async (content: object) =>
      (
        await world
          .asAdmin('post', '/v1/schemas')
          .send({ name: unique('schema'), content })
          .expect(201)
      ).body;
    const [base, derived] = [await create({ $id }), await create({ $ref: $id })];
    for (const { id } of [derived, base]) await world.asAdmin('delete', `/v1/schemas/${id}`).expect(204);
    const restore = ({ id }: TestSchema) => world.asAdmin('post', `/v1/schemas/${id}/restore`);
    expect(expectProblem(await restore(derived), 422, 'schema-invalid').errors).toEqual([
      expect.objectContaining({ pointer: '/content/$ref', message: expect.stringContaining($id) }),
    ]);
    for (const item of [base, derived]) await restore(item).expect(200);
  });
});

describe('a deleted user', () => {
  it('loses access immediately and can be restored with password and roles, but without sessions or tokens', async () => {
    const shop = await world.aProject();
    const before = await world.aMember(shop, 'editor');
    const { userId, email, password } = before;
    const token = await world.as(before, 'post', `/v1/users/${userId}/tokens`).send({ name: 'CI' }).expect(201);
    const tokenSession = { ...before, accessToken: token.body.token };
    const logIn = () => world.http('post', '/v1/auth/login').send({ email, password });
    const refresh = () => world.http('post', '/v1/auth/refresh').send({ refreshToken: before.refreshToken });
    const expectOldCredentialsRejected = async (): Promise<void> => {
      for (const item of [before, tokenSession])
        expectProblem(await world.as(item, 'get', '/v1/auth/me'), 401, 'unauthenticated');
      expectProblem(await refresh(), 401, 'unauthenticated');
    };
    const path = `/v1/users/${userId}`;
    await world.asAdmin('delete', path).expect(204);
    await expectOldCredentialsRejected();
    expectProblem(await logIn(), 401, 'invalid-credentials');
    expectProblem(await world.asAdmin('get', path), 404, 'user-not-found');
    const listed = async () => (await world.asAdmin('get', `/v1/users?deleted=true&q=${email}`).expect(200)).body.items;
    const [deleted, ...others] = await listed();
    const expected = { id: userId, email, deletedByName: world.admin.email };
    expect([deleted, others, isInADay(deleted.restorableUntil)]).toMatchObject([expected, [], true]);

    await world.aUser({ email });
    const restore = (body: object) => world.asAdmin('post', `${path}/restore`).send(body);
    expect(expectProblem(await restore({}), 409, 'email-taken').detail).toContain('Set "email"');
    const { body: next } = await world.asAdmin('get', `/v1/users?q=${email}`).expect(200);
    await world.asAdmin('delete', `/v1/users/${next.items[0].id}`).expect(204);
    const { body: restored } = await restore({}).expect(200);
    expect(Object.keys(restored).sort()).toEqual(
      Object.keys((await world.asAdmin('get', path).expect(200)).body).sort(),
    );
    await expectOldCredentialsRejected();
    const again = await world.logIn(email, password);
    await world.as(again, 'get', `/v1/projects/${shop.id}`).expect(200);
    expect((await world.as(again, 'get', '/v1/auth/me').expect(200)).body).toMatchObject({
      roles: [{ projectId: shop.id, role: 'editor' }],
    });
    expect((await world.as(again, 'get', `${path}/tokens`).expect(200)).body.items).toEqual([]);
    expectProblem(await restore({}), 404, 'user-not-found');
  });
});
