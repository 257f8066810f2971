import { type Case, cases } from './case';

const malformed = cases(400, 'malformed-json');
const invalid = cases(400, 'validation-failed');
const invalidBody = (what: string, pointer: string, send: Case['send']): Case => invalid(what, send, [{ pointer }]);
const invalidParameter = (path: string, name: string): Case =>
  invalid(
    `the query parameter in ${path}`,
    (shop) => shop.asAdmin('get', path.replace('{project}', shop.project.id).replace('{key}', shop.key)),
    [{ parameter: name }],
  );

const unparsableBodies: readonly Case[] = [
  malformed('a body that is not JSON', (shop) => shop.sendText('post', '/v1/projects', '{"name":}')),
  malformed('a blank body', (shop) => shop.sendText('post', '/v1/projects', ' ')),
  cases(400, 'malformed-file')('a YAML file indented with a tab', (shop) =>
    shop.sendText('post', shop.projectPath('/import'), 'format: 1\n\tproject: shop\n'),
  ),
  malformed('two values', (shop) => shop.sendText('post', '/v1/projects', '{} {}')),
  malformed('bytes that are not UTF-8', ({ world }) =>
    world
      .asAdmin('post', '/v1/projects')
      .type('application/json')
      .serialize((bytes: unknown) => bytes as string)
      .send(Buffer.from([0x22, 0xff, 0x22])),
  ),
];

const bodies: readonly Case[] = [
  invalidBody('a body that is not an object', '', (shop) => shop.sendText('post', '/v1/projects', '[]')),
  invalidBody('no body', '', (shop) => shop.asAdmin('post', '/v1/projects')),
  invalidBody('an unknown field', '/colour', (shop) =>
    shop.asAdmin('post', '/v1/projects', { name: 'x', colour: 'red' }),
  ),
  invalidBody('a field named __proto__', '/__proto__', (shop) =>
    shop.sendText('post', '/v1/projects', '{"name":"x","__proto__":{}}'),
  ),
  invalid('a missing field', (shop) => shop.asAdmin('post', '/v1/projects', { description: 'x' }), [
    { pointer: '/name', keyword: 'required', message: 'is required' },
  ]),
  invalid('a field of the wrong type', (shop) => shop.asAdmin('post', '/v1/projects', { name: 7 }), [
    { pointer: '/name', keyword: 'isString', message: 'must be a string' },
  ]),
  ...['/v1/projects', '/v1/schemas', '/v1/users'].map((path) =>
    invalid(
      `a whitespace-only name at ${path}`,
      (shop) => {
        const extraFields = {
          '/v1/schemas': { content: {} },
          '/v1/users': { email: 'b@example.com', password: 'nine purple lanterns' },
        };
        return shop.asAdmin('post', path, { name: ' \t ', ...(extraFields as Record<string, object>)[path] });
      },
      [{ pointer: '/name', keyword: 'matches', message: 'must not be blank' }],
    ),
  ),
  ...(['/configs/{key}', '', '/roles/{viewer}'] as const).map((path) =>
    invalidBody(`an unknown field when deleting ${path || 'a project'}`, '/nonsense', (shop) =>
      shop.asAdmin(
        'delete',
        shop.projectPath(path.replace('{key}', shop.key).replace('{viewer}', shop.viewer.userId)),
        {
          nonsense: 1,
        },
      ),
    ),
  ),
  invalidBody('a delete with an array body', '', (shop) => shop.sendText('delete', shop.projectPath(''), '[]')),
  invalidBody('an invalid version in a delete', '/expectedVersion', (shop) =>
    shop.asAdmin('delete', shop.configPath(), { expectedVersion: '1' }),
  ),
  invalid(
    'a delete with different versions in the query and the body',
    (shop) => shop.asAdmin('delete', `${shop.configPath()}?expectedVersion=1`, { expectedVersion: 2 }),
    [{ parameter: 'expectedVersion' }],
  ),
  invalidBody('missing content', '/content', (shop) => shop.asAdmin('put', shop.configPath(), { expectedVersion: 1 })),
  ...[0, 1.5, '1', -1].map((expectedVersion) =>
    invalidBody(`the version ${JSON.stringify(expectedVersion)}`, '/expectedVersion', (shop) =>
      shop.asAdmin('put', shop.configPath(), { content: { port: 1 }, expectedVersion }),
    ),
  ),
  invalidBody('an invalid key', '/key', (shop) =>
    shop.asAdmin('post', shop.projectPath('/configs'), { key: '.x', schemaId: shop.schema.id, content: 1 }),
  ),
  invalid(
    'a key with non-Latin letters',
    (shop) =>
      shop.asAdmin('post', shop.projectPath('/configs'), { key: 'настройки', schemaId: shop.schema.id, content: 1 }),
    [{ pointer: '/key', keyword: 'matches', message: expect.stringContaining('ASCII letters') }],
  ),
  invalidBody('an invalid role', '/role', (shop) =>
    shop.asAdmin('post', shop.projectPath('/roles'), { userId: shop.viewer.userId, role: 'owner' }),
  ),
  invalidBody('neither userId nor email', '', (shop) =>
    shop.asAdmin('post', shop.projectPath('/roles'), { role: 'viewer' }),
  ),
  ...['seven77', 'x'.repeat(129)].map((password) =>
    invalidBody(`a password of ${password.length} characters`, '/password', (shop) =>
      shop.asAdmin('post', '/v1/users', { email: 'a@example.com', password }),
    ),
  ),
  invalidBody('an invalid email address', '/email', (shop) =>
    shop.asAdmin('post', '/v1/users', { email: 'a', password: 'nine purple lanterns' }),
  ),
  invalidBody('changing one’s own password without the current one', '/currentPassword', (shop) =>
    shop.asViewer('patch', `/v1/users/${shop.viewer.userId}`, { password: 'another password' }),
  ),
];

const parameters: readonly Case[] = [
  invalidParameter('/v1/projects?limit=0', 'limit'),
  invalidParameter('/v1/projects?limit=201', 'limit'),
  invalidParameter('/v1/projects?limit=1e1', 'limit'),
  invalidParameter('/v1/projects?limit=1&limit=2', 'limit'),
  invalidParameter('/v1/projects?cursor=nonsense', 'cursor'),
  invalidParameter('/v1/schemas?cursor=W10', 'cursor'),
  invalidParameter('/v1/users?cursor=bnVsbA', 'cursor'),
  invalidParameter('/v1/audit?cursor=WyJ4Il0', 'cursor'),
  invalidParameter('/v1/projects/{project}/roles?cursor=e30', 'cursor'),
  invalidParameter('/v1/projects/{project}/configs?cursor=WyIuIl0', 'cursor'),
  invalidParameter('/v1/projects/{project}/configs/{key}/revisions?cursor=WyJ4Il0', 'cursor'),
  invalidParameter('/v1/projects/{project}/configs?include=all', 'include'),
  invalidParameter('/v1/projects?colour=red', 'colour'),
  invalidParameter('/v1/configs/last-changes?projectIds=a,,b', 'projectIds'),
  invalidParameter('/v1/schemas?sort=age', 'sort'),
  invalidParameter('/v1/projects/{project}?colour=red', 'colour'),
  invalidParameter('/v1/projects?q=%00', 'q'),
  invalidParameter('/v1/projects?consistency=eventual', 'consistency'),
  invalidParameter('/v1/projects?maxStaleness=1s', 'maxStaleness'),
  invalidParameter('/v1/projects?consistency=local&maxStaleness=soon', 'maxStaleness'),
  invalidParameter('/v1/projects?minIndex=-1', 'minIndex'),
  invalidParameter('/v1/audit?since=yesterday', 'since'),
  invalidParameter('/v1/audit?configKey={key}', 'configKey'),
  invalidParameter('/v1/audit?projectId={project}&configKey=never.was', 'configKey'),
  invalidParameter('/v1/audit/verify?fast=true', 'fast'),
  invalidParameter('/v1/projects/{project}/configs/{key}/diff?from=1', 'to'),
  invalidParameter('/v1/projects/{project}/configs/{key}/diff?from=1&to=x', 'to'),
  invalidParameter('/v1/projects/{project}/configs/{key}/revisions/0', 'version'),
  invalid(
    'different versions in the query and the body',
    (shop) =>
      shop.asAdmin('put', `${shop.configPath()}?expectedVersion=2`, { content: { port: 1 }, expectedVersion: 1 }),
    [{ parameter: 'expectedVersion' }],
  ),
  invalid(
    'an expectedVersion for an unversioned resource',
    (shop) => shop.asAdmin('delete', `${shop.projectPath('')}?expectedVersion=1`),
    [{ parameter: 'expectedVersion' }],
  ),
  ...(['put', 'patch', 'delete'] as const).map((method) =>
    invalid(
      `a read parameter in a ${method}`,
      (shop) => {
        const path = method === 'patch' ? shop.projectPath('') : shop.configPath();
        const body = { put: { content: { port: 1 }, expectedVersion: 1 }, patch: { description: 'x' }, delete: {} };
        return shop.asAdmin(method, `${path}?minIndex=999999`, body[method]);
      },
      [{ parameter: 'minIndex' }],
    ),
  ),
  invalid('invalid percent-encoding', (shop) => shop.asAdmin('get', '/v1/projects/%ff'), [{ parameter: 'path' }]),
];

const headers: readonly Case[] = [
  invalid(
    'an If-Match that is not an ETag',
    (shop) => shop.asAdmin('put', shop.configPath(), { content: { port: 1 } }).set('If-Match', '42'),
    [{ header: 'If-Match' }],
  ),
  invalid(
    'an Idempotency-Key with a space',
    (shop) => shop.asAdmin('post', '/v1/projects', { name: 'x' }).set('Idempotency-Key', 'a b'),
    [{ header: 'Idempotency-Key' }],
  ),
  invalid(
    'an API key in the header and in the path',
    ({ world, project, key }) =>
      world.http('get', `/v1/read/${project.apiKey}/${key}`).set('X-API-Key', project.apiKey),
    [{ header: 'X-API-Key' }],
  ),
];

export const badRequests: readonly Case[] = [...unparsableBodies, ...bodies, ...parameters, ...headers];
