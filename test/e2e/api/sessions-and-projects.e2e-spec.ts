import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { accessTokenMs, adminEmail, adminPassword, unique, type World } from '../../support/node/world';

let world: World;
beforeAll(async () => void (world = await sharedWorld()));

describe('a session', () => {
  const post = (path: string, body?: object) => world.http('post', path).send(body);
  const login = async () =>
    (await post('/v1/auth/login', { email: adminEmail, password: adminPassword }).expect(200)).body;

  it('starts with uncacheable tokens and a user without a password hash', async () => {
    const response = await post('/v1/auth/login', { email: adminEmail, password: adminPassword }).expect(200);
    expect(response.headers).toMatchObject({ 'cache-control': 'no-store', 'x-config-index': expect.any(String) });
    expect(response.body).toMatchObject({
      tokenType: 'Bearer',
      expiresIn: accessTokenMs / 1000,
      user: { email: adminEmail, isAdmin: true },
    });
    expect(JSON.stringify(response.body)).not.toMatch(/hash/i);
    await world.as(response.body, 'get', '/v1/auth/me').expect(200);
  });

  it('is not created for an invalid login request', async () => {
    await post('/v1/auth/login', { email: adminEmail }).expect(400);
    await post('/v1/auth/login', { email: adminEmail, password: 'x', more: 1 }).expect(400);
    const wrong = await post('/v1/auth/login', { email: adminEmail, password: 'x' }).expect(401);
    expect(wrong.body.code).toBe('invalid-credentials');
    await world.http('get', '/v1/auth/me').expect(401).expect('WWW-Authenticate', 'Bearer');
    await login();
  });

  it('rotates refresh tokens, and ends when one is reused', async () => {
    const { refreshToken: first } = await login();
    const { refreshToken: second } = (await post('/v1/auth/refresh', { refreshToken: first }).expect(200)).body;
    const reused = await post('/v1/auth/refresh', { refreshToken: first }).expect(401);
    expect(reused.body.code).toBe('token-reused');
    expect((await post('/v1/auth/refresh', { refreshToken: second }).expect(401)).body.code).toBe('unauthenticated');
  });

  it('ends on logout, which needs no access token and is idempotent', async () => {
    const { refreshToken } = await login();
    await post('/v1/auth/logout', { refreshToken }).expect(204);
    await post('/v1/auth/logout', { refreshToken }).expect(204);
    await post('/v1/auth/refresh', { refreshToken }).expect(401);
  });
});

describe('a project', () => {
  it('can be created, given members, updated, have its API key rotated, and be deleted', async () => {
    const name = unique('shop');
    const created = await world
      .asAdmin('post', '/v1/projects')
      .send({ name: ` ${name} ` })
      .expect(201);
    const { id, apiKey, ...project } = created.body;
    expect(created.headers['location']).toBe(`/v1/projects/${id}`);
    expect(project).toMatchObject({ name, description: null, myRole: null, apiKeyHint: apiKey.slice(-4) });
    const email = `${unique('ada')}@example.com`;
    const register = world.asAdmin('post', '/v1/auth/register');
    const user = (await register.send({ email, password: 'correct horse' }).expect(201)).body;
    const grant = world.asAdmin('post', `/v1/projects/${id}/roles`);
    const granted = await grant.send({ email, role: 'viewer' }).expect(201);
    expect(granted.headers['location']).toBe(`/v1/projects/${id}/roles/${user.id}`);
    const role = { projectId: id, projectName: name, role: 'viewer' };

    const ada = await world.logIn(email, 'correct horse');
    expect((await world.as(ada, 'get', '/v1/auth/me').expect(200)).body).toMatchObject({ id: user.id, roles: [role] });
    expect((await world.as(ada, 'get', `/v1/users/${user.id}/roles`).expect(200)).body.items).toEqual([role]);
    expect((await world.as(ada, 'get', '/v1/projects').expect(200)).body.items).toMatchObject([
      { id, myRole: 'viewer' },
    ]);
    const permissions = (await world.as(ada, 'get', `/v1/projects/${id}/permissions`).expect(200)).body;
    expect(permissions).toMatchObject({ role: 'viewer', isAdmin: false });
    await world.as(ada, 'post', `/v1/projects/${id}/api-key/regenerate`).expect(403);
    await world.as(ada, 'delete', `/v1/projects/${id}`).expect(403);

    const renamed = await world
      .asAdmin('patch', `/v1/projects/${id}`)
      .set('If-Match', created.headers['etag'] ?? '')
      .send({ description: 'sells' });
    expect([renamed.status, renamed.body.description]).toEqual([200, 'sells']);
    await world
      .asAdmin('patch', `/v1/projects/${id}`)
      .set('If-Match', created.headers['etag'] ?? '')
      .send({ name })
      .expect(412);
    await world.asAdmin('patch', `/v1/projects/${id}/roles/${user.id}`).send({ role: 'admin' }).expect(200);
    await world.asAdmin('delete', `/v1/projects/${id}/roles/${user.id}`).expect(204);
    const notFound = await world.as(await world.logIn(email, 'correct horse'), 'get', `/v1/projects/${id}`).expect(404);
    expect(notFound.body.code).toBe('project-not-found');

    await world.http('get', '/v1/read').set('X-API-Key', apiKey).expect(200);
    const regenerate = (body?: object) =>
      world.asAdmin('post', `/v1/projects/${id}/api-key/regenerate?accept=key-in-use`).send(body);
    const read = (key: string) => world.http('get', '/v1/read').set('X-API-Key', key);
    const first = await regenerate({ gracePeriodSeconds: 3600 }).expect(200);
    expect(Date.parse(first.body.previousKeyExpiresAt)).toBeGreaterThan(Date.now());
    await read(apiKey).expect(200);
    await read(first.body.apiKey).expect(200);
    const second = await regenerate({ gracePeriodSeconds: 1 }).expect(200);
    await eventually('the old key has expired', async () => (await read(first.body.apiKey)).status === 401);
    const { now } = world.app.get(ConsensusService);
    expect(now).toBeGreaterThanOrEqual(Date.parse(second.body.previousKeyExpiresAt));
    const { body } = await regenerate().expect(200);
    expect(body.previousKeyExpiresAt).toBeNull();
    await read(second.body.apiKey).expect(401);
    await world.asAdmin('delete', `/v1/projects/${id}`).expect(204);
    await world.http('get', '/v1/read').set('X-API-Key', body.apiKey).expect(401);
  });

  it.each([
    ['{}', {}],
    ['a blank name', { name: ' \t' }],
    ['a long name', { name: 'x'.repeat(201) }],
    ['a name that is not a string', { name: 7 }],
    ['an unknown field', { name: 'x', apiKey: 'cfg_' }],
  ])('cannot be created with %s', async (_label, body) => {
    await world.asAdmin('post', '/v1/projects').send(body).expect(400);
  });

  it.each([
    { gracePeriodSeconds: -1 },
    { gracePeriodSeconds: 604_801 },
    { gracePeriodSeconds: 1.5 },
    { gracePeriodSeconds: null },
    { more: 1 },
  ])('does not rotate its API key with %j', async (body) => {
    const { id } = await world.aProject();
    await world.asAdmin('post', `/v1/projects/${id}/api-key/regenerate`).send(body).expect(400);
  });
});
