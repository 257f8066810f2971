import { anyJsonSchemaId } from '@config-guardian/values';
import type { Response } from 'supertest';
import { expectProblem } from '../../support/http/problem';
import { type Session, type TestProject, type TestSchema, unique, type World } from '../../support/node/world';
import { sharedWorld } from '../../support/runner/shared-node';

let world: World;
let base: TestProject;
let production: TestProject;
/** A project that the editor of `production` administers, so they can write its schemas. */
let own: TestProject;
let editor: Session;

const content = { $secret: 'db' };

beforeAll(async () => {
  world = await sharedWorld();
  [base, own] = [await world.aProject(), await world.aProject()];
  editor = await world.aMember(base, 'editor');
  await world
    .asAdmin('post', `/v1/projects/${own.id}/roles`)
    .send({ userId: editor.userId, role: 'admin' })
    .expect(201);
  const environments = `/v1/projects/${base.id}/environments`;
  production = (await world.asAdmin('post', environments).send({ name: 'production' }).expect(201)).body;
  await world
    .asAdmin('put', `/v1/projects/${production.id}/delegation`)
    .send({ editorsCreateConfigs: true })
    .expect(200);
  await world.asAdmin('put', `/v1/projects/${production.id}/secrets/db`).send({ value: 'hunter2' }).expect(200);
  await world.asAdmin('put', `/v1/projects/${base.id}/secrets/db`).send({ value: 'hunter3' }).expect(200);
});

type Schema = Pick<TestSchema, 'id' | 'name'>;

const post = (path: string, body: object): Promise<Response> => world.as(editor, 'post', path).send(body);
const changeset = ({ id: schemaId }: Schema, key: string) => ({
  title: 'New config',
  items: [{ projectId: production.id, key, operation: 'create', schemaId, content }],
});
const importFile = ({ name }: Schema, key: string, query = '') =>
  post(`/v1/projects/${production.id}/import${query}`, { format: 1, configs: { [key]: { schema: name, content } } });

async function promote(schema: Schema, key: string, dryRun: boolean): Promise<Response> {
  await world.aConfig(base, schema as TestSchema, key, content);
  return post(`/v1/projects/${production.id}/promotions`, { keys: [key], dryRun });
}

describe.each<[string, (schema: Schema, key: string) => Promise<Response>]>([
  ['directly', ({ id }, key) => post(`/v1/projects/${production.id}/configs`, { key, schemaId: id, content })],
  ['in a changeset', (schema, key) => post('/v1/changesets', changeset(schema, key))],
  ["in a changeset's dry run", (schema, key) => post('/v1/changesets', { ...changeset(schema, key), dryRun: true })],
  ['in a change request', (schema, key) => post('/v1/requests', changeset(schema, key))],
  ['in an import', (schema, key) => importFile(schema, key)],
  ["in an import's dry run", (schema, key) => importFile(schema, key, '?dryRun=true')],
  ['in a promotion', (schema, key) => promote(schema, key, false)],
  ["in a promotion's dry run", (schema, key) => promote(schema, key, true)],
])('an editor who creates a config %s', (_way, create) => {
  it('can use the built-in schema', async () => {
    const { status, text } = await create({ id: anyJsonSchemaId, name: 'any-json' }, unique('config'));
    expect({ isSuccess: status < 300, text }).toEqual({
      isSuccess: true,
      text: expect.not.stringMatching(/"valid":false/),
    });
  });

  it('cannot tell a right guess of a secret from a wrong one with a schema of their own', async () => {
    const key = unique('config');
    const responses: string[] = [];
    // Both patterns accept the secret of the base project, so that the config can be stored there for a promotion.
    for (const pattern of ['^hunter[23]$', '^hunter[13]$']) {
      const guess = { name: unique('guess'), projectId: own.id, content: { pattern } };
      const schema: Schema = (await world.as(editor, 'post', '/v1/schemas').send(guess).expect(201)).body;
      const { status, body } = await create(schema, `${key}-${responses.length}`);
      const varying = [schema.name, schema.id, `${key}-\\d`, '"(requestId|instance|createdAt)":"[^"]*"'];
      responses.push(JSON.stringify({ status, body }).replaceAll(new RegExp(varying.join('|'), 'g'), ''));
    }
    expect(responses[0]).toContain('comes from another project');
    expect(responses[1]).toBe(responses[0]);
  });
});

it("an editor cannot bring a schema in an import's dry run", async () => {
  const name = unique('guess');
  const file = { format: 1, schemas: { [name]: { pattern: '^h' } }, configs: { app: { schema: name, content } } };
  expectProblem(await post(`/v1/projects/${production.id}/import?dryRun=true`, file), 403, 'forbidden');
});

it('lists the projects that an admin may copy', async () => {
  const copyable = async (): Promise<readonly string[]> => {
    const { body } = await world.as(editor, 'get', '/v1/projects?copyable=true').expect(200);
    return (body.items as readonly TestProject[]).map(({ id }) => id);
  };
  expect(await copyable()).toEqual([]);
  for (const { id } of [own, base])
    await world.asAdmin('put', `/v1/projects/${id}/delegation`).send({ adminsCopyProject: true }).expect(200);
  expect(await copyable()).toEqual([own.id]);
  expect((await world.as(editor, 'get', `/v1/projects/${own.id}/permissions`).expect(200)).body.mayCopy).toBe(true);
});

it('the audit log names no other project to a manage token that is limited to one', async () => {
  const items = [base, own].map(({ id: projectId }) => ({
    projectId,
    key: unique('config'),
    operation: 'create',
    schemaId: anyJsonSchemaId,
    content: 1,
  }));
  await world.asAdmin('post', '/v1/changesets').send({ title: 'Both', items }).expect(201);
  const token = { name: unique('token'), scope: 'manage', projectId: own.id };
  const { body } = await world.asAdmin('post', `/v1/users/${world.admin.userId}/tokens`).send(token).expect(201);
  const { text } = await world.as({ accessToken: body.token }, 'get', `/v1/audit?projectId=${own.id}`).expect(200);
  expect(text).toContain('Both');
  expect(text).not.toContain(base.id);
});

it('offers only admins to end a temporary creation early, because that deletes the config', async () => {
  const items = [
    { projectId: production.id, key: 'trial', operation: 'create', schemaId: anyJsonSchemaId, content: 1 },
  ];
  const until = new Date(Date.now() + 3_600_000).toISOString();
  const { body } = await post('/v1/requests', { title: 'Trial', items, until });
  expect(body).toMatchObject({ state: 'published', actions: [] });
  expect((await world.asAdmin('get', `/v1/requests/${body.id}`)).body.actions).toEqual(['expire']);
});
