import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { type Session, type TestProject, type TestSchema, unique, type World } from '../../support/node/world';

let world: World;
let shop: TestProject;
let schema: TestSchema;
let ada: Session;
let adaTokensPath: string;
beforeAll(async () => {
  world = await sharedWorld();
  [shop, schema] = [await world.aProject(), await world.aSchema()];
  ada = await world.aMember(shop, 'admin');
  adaTokensPath = `/v1/users/${ada.userId}/tokens`;
});

interface ApiToken {
  readonly id: string;
  readonly name: string;
  readonly accessToken: string;
}

async function anApiToken(limits: object = {}, user = ada): Promise<ApiToken> {
  const input = { name: unique('program'), ...limits };
  const { body } = await world.as(user, 'post', `/v1/users/${user.userId}/tokens`).send(input).expect(201);
  return { id: body.id, name: body.name, accessToken: body.token };
}

describe('an API token', () => {
  it('is listed and can be revoked while its project is deleted', async () => {
    const project = await world.aProject();
    const owner = await world.aMember(project, 'editor');
    const tokensPath = `/v1/users/${owner.userId}/tokens`;
    const revoked = await anApiToken({ projectId: project.id }, owner);
    const kept = await anApiToken({ projectId: project.id }, owner);
    await world.asAdmin('delete', `/v1/projects/${project.id}`).expect(204);
    expect((await world.asAdmin('get', tokensPath)).body.items).toHaveLength(2);
    expectProblem(await world.as(ada, 'delete', `${adaTokensPath}/${revoked.id}`), 404, 'token-not-found');
    await world.asAdmin('delete', `${tokensPath}/${revoked.id}`).expect(204);
    await world.asAdmin('post', `/v1/projects/${project.id}/restore`).expect(200);
    await world.as(revoked, 'get', `/v1/projects/${project.id}`).expect(401);
    await world.as(kept, 'get', `/v1/projects/${project.id}`).expect(200);
  });

  it('is returned only once, and is listed with its last-used date', async () => {
    const createToken = () =>
      world.as(ada, 'post', adaTokensPath).set('Idempotency-Key', 'once').send({ name: 'ci', expiresInDays: 1 });
    const { body, headers } = await createToken().expect(201);
    const { token, ...metadata } = body;
    expect(token).toMatch(/^cgt_[\w-]{43}$/);
    expect(headers).toMatchObject({ location: `${adaTokensPath}/${body.id}`, 'cache-control': 'no-store' });
    expect(Date.parse(body.expiresAt) - Date.parse(body.createdAt)).toBe(24 * 3_600_000);
    expect((await createToken().expect(201)).body).toEqual(metadata);
    const today = () => new Date(world.app.get(ConsensusService).now).toISOString().slice(0, 10);
    const before = today();
    await world.as({ accessToken: token }, 'get', '/v1/projects').expect(200);
    await eventually('its use is recorded', async () => {
      const list = await world.as(ada, 'get', adaTokensPath).expect(200);
      expect(list.text).not.toContain(token);
      const listed = list.body.items.find(({ id }: { id: string }) => id === body.id);
      return [before, today()].includes(listed.lastUsedOn);
    });
  });

  it('changes a config on behalf of its owner, and is named in the audit log', async () => {
    const apiToken = await anApiToken({ projectId: shop.id, role: 'editor' });
    const { key } = await world.aConfig(shop, schema);
    const put = (expectedVersion: number) =>
      world
        .as(apiToken, 'put', `/v1/projects/${shop.id}/configs/${key}`)
        .send({ content: { port: 1 }, expectedVersion });
    expect((await put(1).expect(200)).body).toMatchObject({ updatedBy: ada.userId });
    const { body } = await world.as(ada, 'get', `/v1/audit?projectId=${shop.id}&limit=1`).expect(200);
    const summary = `with token "${apiToken.name}": update config ${key}`;
    expect(body.items).toMatchObject([{ actorEmail: ada.email, summary }]);
    expectProblem(await world.as(apiToken, 'delete', `/v1/projects/${shop.id}/configs/${key}`), 403, 'forbidden');
  });

  it('reports its restricted permissions', async () => {
    const other = await world.aProject();
    await world.asAdmin('post', `/v1/projects/${other.id}/roles`).send({ userId: ada.userId, role: 'viewer' });
    const apiToken = await anApiToken({ projectId: shop.id, role: 'editor' });
    const getBody = async (path: string, caller: Pick<Session, 'accessToken'> = apiToken) =>
      (await world.as(caller, 'get', path).expect(200)).body;
    expect((await getBody('/v1/projects')).items).toMatchObject([{ id: shop.id, myRole: 'editor' }]);
    expect((await getBody('/v1/auth/me')).roles).toEqual([
      { projectId: shop.id, projectName: shop.name, role: 'editor' },
    ]);
    expect(await getBody(`/v1/projects/${shop.id}/permissions`)).toEqual({
      role: 'editor',
      group: null,
      isAdmin: false,
      permissions: ['project.read', 'config.read', 'config.validate', 'config.update'],
      mayCopy: false,
    });
    expectProblem(await world.as(apiToken, 'get', `/v1/projects/${other.id}/configs`), 404, 'project-not-found');
    const admin = await anApiToken({ projectId: shop.id });
    const input = { name: unique('environment') };
    const created = await world.as(admin, 'post', `/v1/projects/${shop.id}/environments`).send(input).expect(201);
    expect(created.body).toMatchObject({ parentId: shop.id, myRole: 'admin' });
    // The restriction also applies to a system administrator's token, and to other projects' changesets.
    const systemAdminToken = await anApiToken({ projectId: shop.id }, world.admin);
    expect((await getBody('/v1/projects?include=environments', systemAdminToken)).items).toHaveLength(2);
    const item = { projectId: other.id, key: unique('config'), operation: 'create', schemaId: schema.id };
    const changeset = { title: 'elsewhere', items: [{ ...item, content: { port: 1 } }] };
    const { body } = await world.asAdmin('post', '/v1/changesets').send(changeset).expect(201);
    expectProblem(await world.as(systemAdminToken, 'get', `/v1/changesets/${body.id}`), 404, 'changeset-not-found');
    expectProblem(await world.as(systemAdminToken, 'post', '/v1/changesets').send(changeset), 404, 'project-not-found');
  });

  it('does not share Idempotency-Keys with its owner', async () => {
    const apiToken = await anApiToken();
    const create = (caller: Pick<Session, 'accessToken'>, content: object) =>
      world
        .as(caller, 'post', `/v1/projects/${shop.id}/configs`)
        .set('Idempotency-Key', 'the-same')
        .send({ key: 'once', schemaId: schema.id, content });
    await create(ada, { port: 1 }).expect(201);
    expectProblem(await create(apiToken, { port: 1 }), 409, 'key-taken');
  });

  it('stops working when revoked, and cannot be revoked by other users', async () => {
    const apiToken = await anApiToken();
    const revoke = (caller: Session) => world.as(caller, 'delete', `${adaTokensPath}/${apiToken.id}`);
    expectProblem(await revoke(await world.aUser()), 403, 'forbidden');
    await revoke(world.admin).expect(204);
    expectProblem(await revoke(ada), 404, 'token-not-found');
    expectProblem(await world.as(apiToken, 'get', '/v1/projects'), 401, 'unauthenticated');
    const validate = `/v1/projects/${shop.id}/configs/any/validate`;
    expectProblem(await world.as(apiToken, 'post', validate).send({ content: 1 }), 401, 'unauthenticated');
  });

  it('expires with an error that names it', async () => {
    const apiToken = await anApiToken({ expiresInDays: 1 });
    const consensus = world.app.get(ConsensusService);
    const now = jest.spyOn(consensus, 'now', 'get').mockReturnValue(consensus.now + 24 * 3_600_000);
    try {
      const { detail } = expectProblem(await world.as(apiToken, 'get', '/v1/projects'), 401, 'token-expired');
      expect(detail).toContain(apiToken.name);
    } finally {
      now.mockRestore();
    }
  });

  it.each([
    [{}, '/name'],
    [{ name: ' ' }, '/name'],
    [{ name: 'x', expiresInDays: 366 }, '/expiresInDays'],
    [{ name: 'x', expiresInDays: 1.5 }, '/expiresInDays'],
    [{ name: 'x', expiresInDays: null }, '/expiresInDays'],
    [{ name: 'x', role: 'owner' }, '/role'],
    [{ name: 'x', projectId: 7 }, '/projectId'],
    [{ name: 'x', scopes: [] }, '/scopes'],
  ])('cannot be created with %j', async (input, pointer) => {
    const { errors } = expectProblem(await world.as(ada, 'post', adaTokensPath).send(input), 400, 'validation-failed');
    expect(errors).toMatchObject([{ pointer }]);
  });
});

describe('a backup token', () => {
  const scope = 'backup';

  it('can be created only by a system administrator, and without a project or role', async () => {
    expectProblem(await world.as(ada, 'post', adaTokensPath).send({ name: 'nightly', scope }), 403, 'forbidden');
    for (const limits of [{ role: 'viewer' }, { projectId: shop.id }, { scope: 'restore' }]) {
      const request = world.asAdmin('post', `/v1/users/${world.admin.userId}/tokens`);
      expectProblem(await request.send({ name: 'nightly', scope, ...limits }), 400, 'validation-failed');
    }
  });

  it('is listed with its scope, and works only while its owner is a system administrator', async () => {
    const owner = await world.aUser();
    const ownerPath = `/v1/users/${owner.userId}`;
    await world.asAdmin('patch', ownerPath).send({ isAdmin: true }).expect(200);
    const token = await anApiToken({ scope }, owner);
    const { body } = await world.asAdmin('get', `${ownerPath}/tokens`).expect(200);
    expect(body.items).toMatchObject([{ id: token.id, scope, role: null, projectId: null }]);
    const takeBackup = () => world.as(token, 'get', '/v1/cluster/backup');
    await takeBackup().expect(200);
    await world.asAdmin('patch', ownerPath).send({ isAdmin: false }).expect(200);
    const demoted = await takeBackup();
    expectProblem(demoted, 403, 'forbidden');
    expect(demoted.body.detail).toContain('no longer a system administrator');
    await world.asAdmin('delete', ownerPath).expect(204);
    expectProblem(await takeBackup(), 401, 'unauthenticated');
  });

  it('does not have the format that releases before 0.4.0 accept as an API token', async () => {
    const { accessToken } = await anApiToken({ scope }, world.admin);
    expect(accessToken).not.toMatch(/^cgt_[\w-]{43}$/);
    const shortened = { accessToken: accessToken.replace('backup_', '') };
    expectProblem(await world.as(shortened, 'get', '/v1/projects'), 401, 'unauthenticated');
  });
});
