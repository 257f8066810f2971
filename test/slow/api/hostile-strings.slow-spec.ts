import { ConsensusNode } from '../../../apps/server/src/storage/consensus/consensus-node';
import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { type Method, type TestProject, type TestSchema, unique, type World } from '../../support/node/world';

let world: World;
let project: TestProject;
let schema: TestSchema;
beforeAll(async () => {
  world = await sharedWorld();
  project = await world.aProject();
  schema = await world.aSchema({});
});

/** Written as JSON text, because JSON.stringify would not produce all of these. */
const strings = {
  'a NUL': '"a\\u0000b"',
  'a lone surrogate': '"\\ud800"',
  'a lone low surrogate': '"x\\udfff"',
  '9 kB': JSON.stringify('n'.repeat(9000)),
  '9 kB of four-byte characters': JSON.stringify('😀'.repeat(2250)),
};

/** Every request field that stores a string. `*` is replaced by the quoted string and `~` by its unquoted content. */
const stringFields: Readonly<Record<string, () => readonly [Method, string, string]>> = {
  'the email of a user': () => ['post', '/v1/users', '{"email":*,"password":"12345678"}'],
  'the name of a user': () => [
    'post',
    '/v1/users',
    `{"email":"${unique('u')}@example.com","password":"nine purple lanterns","name":*}`,
  ],
  'an updated user name': () => ['patch', `/v1/users/${world.admin.userId}`, '{"name":*}'],
  'an updated email': () => ['patch', `/v1/users/${world.admin.userId}`, '{"email":*}'],
  'the name of a project': () => ['post', '/v1/projects', '{"name":*}'],
  'the description of a project': () => ['patch', `/v1/projects/${project.id}`, '{"description":*}'],
  'the user of a role': () => ['post', `/v1/projects/${project.id}/roles`, '{"userId":*,"role":"viewer"}'],
  'the email of a role': () => ['post', `/v1/projects/${project.id}/roles`, '{"email":*,"role":"viewer"}'],
  'the name of a schema': () => ['post', '/v1/schemas', '{"name":*,"content":{}}'],
  'the description of a schema': () => [
    'post',
    '/v1/schemas',
    `{"name":"${unique('s')}","description":*,"content":{}}`,
  ],
  'the $id of a schema': () => [
    'post',
    '/v1/schemas',
    `{"name":"${unique('s')}","content":{"$id":"https://example.com/~"}}`,
  ],
  'the key of a config': () => [
    'post',
    `/v1/projects/${project.id}/configs`,
    `{"key":*,"schemaId":"${schema.id}","content":1}`,
  ],
  'the schema of a config': () => [
    'post',
    `/v1/projects/${project.id}/configs`,
    '{"key":"x","schemaId":*,"content":1}',
  ],
  'a login email': () => ['post', '/v1/auth/login', '{"email":*,"password":"x"}'],
  'a login password': () => ['post', '/v1/auth/login', `{"email":"${unique('u')}@example.com","password":*}`],
  'a refresh token': () => ['post', '/v1/auth/refresh', '{"refreshToken":*}'],
};

async function expectHealthy(): Promise<void> {
  const node = world.app.get(ConsensusNode);
  await world
    .asAdmin('patch', `/v1/projects/${project.id}`)
    .send({ description: unique('text') })
    .expect(200);
  await node.waitForFlush(node.appliedIndex);
  await world.waitUntilReady();
  expect(world.fatal).toEqual([]);
}

describe.each(Object.entries(strings))('%s', (_name, json) => {
  it.each(Object.entries(stringFields))(
    'is rejected cleanly as %s, and the database keeps accepting writes',
    async (_field, buildRequest) => {
      const [method, path, body] = buildRequest();
      const response = await world
        .asAdmin(method, path)
        .type('application/json')
        .send(body.replace('*', () => json).replace('~', () => json.slice(1, -1)));
      // A URI can escape a NUL, and the normalized form is what gets indexed.
      if (response.status === 201 && body.includes('~'))
        expect(response.body.schemaUri).toBe('https://example.com/a%00b');
      else {
        expect(response.status).toBeLessThan(500);
        expectProblem(response, response.status, response.body.code);
      }
      await expectHealthy();
    },
  );

  it('is either rejected or preserved exactly in config content', async () => {
    const body = (key: string) => `{"key":"${key}","schemaId":"${schema.id}","content":{"v":${json},"n":{${json}:1}}}`;
    const key = unique('config');
    const response = await world
      .asAdmin('post', `/v1/projects/${project.id}/configs`)
      .type('application/json')
      .send(body(key));
    if (response.status === 201) {
      const { body: config } = await world.asAdmin('get', `/v1/projects/${project.id}/configs/${key}`).expect(200);
      expect(config.content).toEqual(JSON.parse(body(key)).content);
      await world.asAdmin('get', `/v1/projects/${project.id}/configs/${key}/revisions/1`).expect(200);
    } else expectProblem(response, 422, 'value-not-representable');
    await expectHealthy();
  });
});

describe('hostile strings outside the body', () => {
  it.each([
    ['a path', () => world.asAdmin('get', `/v1/projects/${project.id}/configs/a%00b`)],
    ['a long path', () => world.asAdmin('get', `/v1/users/${'x'.repeat(5000)}`)],
    ['a surrogate in a path', () => world.asAdmin('get', '/v1/users/%ed%a0%80')],
    ['a deleted key', () => world.asAdmin('delete', `/v1/projects/${project.id}/configs/${'x'.repeat(900)}`)],
    [
      'a long key in a revisions path',
      () => world.asAdmin('get', `/v1/projects/${project.id}/configs/${'x'.repeat(900)}/revisions`),
    ],
    ['a long search', () => world.asAdmin('get', `/v1/projects?q=${'x'.repeat(5000)}`)],
    ['a NUL in a filter', () => world.asAdmin('get', '/v1/audit?actorId=%00')],
    [
      'a cursor with a NUL',
      () => world.asAdmin('get', `/v1/users?cursor=${Buffer.from('["\\u0000"]').toString('base64url')}`),
    ],
  ])('do not cause a server error in %s', async (_name, send) => {
    const response = await send();
    expect(response.status).toBeLessThan(500);
    await expectHealthy();
  });

  it('are stored if they are merely unusual', async () => {
    const name = '\u202eevil\u2028\ufeff 😀 \u0001';
    const { body } = await world.asAdmin('post', '/v1/projects').send({ name }).expect(201);
    expect((await world.asAdmin('get', `/v1/projects/${body.id}`).expect(200)).body.name).toBe(name.trim());
    await expectHealthy();
    await eventually('the audit record exists', async () => {
      const found = await world.asAdmin('get', `/v1/audit?projectId=${body.id}`);
      return found.body.items.length === 1;
    });
  });
});
