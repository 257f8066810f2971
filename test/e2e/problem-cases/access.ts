import type { Method } from '../../support/node/world';
import { adminPassword } from '../../support/node/remote-world';
import { type Case, cases } from './case';

const unauthenticated = cases(401, 'unauthenticated');
const invalidApiKey = cases(401, 'invalid-api-key');
const forbidden = cases(403, 'forbidden');
const missing = (what: string, code: string, send: Case['send']): Case => cases(404, code)(what, send);
const wrongMethod = (method: Method, path: string): Case =>
  cases(405, 'method-not-allowed')(`${method.toUpperCase()} ${path}`, (shop) =>
    shop.asAdmin(method, path.replace('{project}', shop.project.id).replace('{key}', shop.key)),
  );
const unknownId = '00000000-0000-4000-8000-000000000000';

export const accessProblems: readonly Case[] = [
  unauthenticated('no token', ({ world }) => world.http('get', '/v1/auth/me')),
  cases(403, 'config-not-permitted')('a limited API key', async ({ world, project }) => {
    const apiKey = await world.anApiKey(project, 'mail', ['mail']);
    return world.http('get', '/v1/read/other').set('X-API-Key', apiKey);
  }),
  unauthenticated('a malformed token', ({ world }) => world.as({ accessToken: 'x.y.z' }, 'get', '/v1/auth/me')),
  unauthenticated('another scheme', ({ world }) =>
    world.http('get', '/v1/auth/me').auth('admin@example.com', adminPassword),
  ),
  unauthenticated('a malformed refresh token', ({ world }) =>
    world.http('post', '/v1/auth/refresh').send({ refreshToken: 'x' }),
  ),
  cases(401, 'invalid-credentials')('a wrong password', ({ world, viewer }) =>
    world.http('post', '/v1/auth/login').send({ email: viewer.email, password: 'wrong password' }),
  ),
  cases(401, 'invalid-credentials')(
    'a wrong current password',
    (shop) =>
      shop.asViewer('patch', `/v1/users/${shop.viewer.userId}`, { password: 'another one', currentPassword: 'wrong' }),
    [{ pointer: '/currentPassword' }],
  ),
  invalidApiKey('an unknown API key', ({ world }) => world.http('get', '/v1/read/cfg_x/app')),
  invalidApiKey('no API key', ({ world }) => world.http('get', '/v1/read')),
  forbidden('a delete by a viewer', (shop) => shop.asViewer('delete', shop.configPath())),
  forbidden('listing users as a non-administrator', (shop) => shop.asViewer('get', '/v1/users')),
  forbidden('a user making themselves an administrator', (shop) =>
    shop.asViewer('patch', `/v1/users/${shop.viewer.userId}`, { isAdmin: true }),
  ),
  cases(403, 'login-not-granted')('a CLI login that has not been approved', ({ world }) =>
    world.http('post', '/v1/auth/exchange').send({ secret: 'x'.repeat(43) }),
  ),
  missing('an unknown route', 'route-not-found', (shop) => shop.asAdmin('get', '/v1/nowhere')),
  missing('an unknown route without a token', 'route-not-found', ({ world }) => world.http('post', '/nowhere')),
  missing('an unknown user', 'user-not-found', (shop) => shop.asAdmin('get', `/v1/users/${unknownId}`)),
  missing('an unknown project', 'project-not-found', (shop) => shop.asAdmin('get', `/v1/projects/${unknownId}`)),
  missing('a user without a role', 'role-not-found', (shop) =>
    shop.asAdmin('delete', shop.projectPath(`/roles/${shop.world.admin.userId}`)),
  ),
  missing('an unknown team', 'team-not-found', (shop) => shop.asAdmin('get', `/v1/teams/${unknownId}`)),
  missing('an unknown schema', 'schema-not-found', (shop) => shop.asAdmin('get', `/v1/schemas/${unknownId}`)),
  missing('an unknown schema for a config', 'schema-not-found', (shop) =>
    shop.asAdmin('post', shop.projectPath('/configs'), { key: 'x', schemaId: unknownId, content: 1 }),
  ),
  missing('an unknown schema version', 'schema-version-not-found', (shop) =>
    shop.asAdmin('get', `/v1/schemas/${shop.schema.id}/versions/9`),
  ),
  missing('an unknown config', 'config-not-found', (shop) => shop.asAdmin('get', shop.projectPath('/configs/none'))),
  missing('the history of a config that never existed', 'config-not-found', (shop) =>
    shop.asAdmin('get', shop.projectPath('/configs/none/revisions')),
  ),
  missing('an unknown config in the read API', 'config-not-found', ({ world, project }) =>
    world.http('get', '/v1/read/none').set('X-API-Key', project.apiKey),
  ),
  missing("an unknown label in Spring's protocol", 'label-not-found', ({ world, project }) =>
    world.http('get', '/spring/orders/default/develop').auth('user', project.apiKey),
  ),
  missing('an unknown changeset', 'changeset-not-found', (shop) => shop.asAdmin('get', '/v1/changesets/nothing')),
  missing('an unknown revision', 'revision-not-found', (shop) => shop.asAdmin('get', shop.configPath('/revisions/9'))),
  cases(410, 'version-gone')('an erased version', async (shop) => {
    const { key } = await shop.world.aConfig(shop.project, await shop.world.aSchema());
    const path = shop.projectPath(`/configs/${key}`);
    await shop.asAdmin('put', path, { content: { port: 2 }, expectedVersion: 1 }).expect(200);
    await shop.asAdmin('post', `${path}/erasures`, { versions: [1] }).expect(200);
    return shop.asAdmin('get', `${path}/revisions/1`);
  }),
  missing('a rollback to an unknown version', 'revision-not-found', (shop) =>
    shop.asAdmin('post', shop.configPath('/rollback'), { targetVersion: 9, expectedVersion: 1 }),
  ),
  missing('removing an unknown node', 'member-not-found', (shop) =>
    shop.asAdmin('delete', '/v1/cluster/members/node-9'),
  ),
  missing('an unknown problem', 'problem-not-found', (shop) => shop.asAdmin('get', '/problems/none')),
  wrongMethod('delete', '/v1/projects'),
  wrongMethod('post', '/v1/projects/{project}'),
  wrongMethod('put', '/v1/projects/{project}/configs'),
  wrongMethod('patch', '/v1/projects/{project}/configs/{key}'),
  wrongMethod('get', '/v1/auth/login'),
  wrongMethod('post', '/v1/read/x/y'),
  wrongMethod('post', '/health'),
];
