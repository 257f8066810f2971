import type { Response } from 'supertest';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { type Method, type TestProject, type TestSchema, unique, type World } from '../../support/node/world';

let world: World;
let project: TestProject;
let schema: TestSchema;
let projectUrl: string;

beforeAll(async () => {
  world = await sharedWorld();
  project = await world.aProject();
  schema = await world.aSchema(true);
  await world.aConfig(project, schema, 'app', { text: 'x'.repeat(5_000) });
  projectUrl = `/v1/projects/${project.id}`;
});

const etagOf = ({ headers }: Response): string => String(headers['etag']);
const read = (path: string, headers: Record<string, string> = {}) => world.asAdmin('get', path).set(headers);

/** Returns write requests on fresh resources, each with the URL of the resource that it changes. */
async function createWriteCases(): Promise<readonly (readonly [Method, string, object, resource: string])[]> {
  const fresh = await world.aProject();
  const freshUrl = `/v1/projects/${fresh.id}`;
  const { key } = await world.aConfig(fresh, schema);
  const [user, unused] = [await world.aUser(), await world.aSchema(true)];
  const config = `${freshUrl}/configs/${key}`;
  return [
    ['patch', freshUrl, { description: 'new' }, freshUrl],
    ['post', `${freshUrl}/api-key/regenerate`, {}, freshUrl],
    ['put', config, { content: 2, expectedVersion: 1 }, config],
    ['post', `${config}/rollback`, { targetVersion: 1, expectedVersion: 1 }, config],
    ['delete', config, {}, config],
    ['patch', `/v1/users/${user.userId}`, { name: 'new' }, `/v1/users/${user.userId}`],
    ['put', `/v1/schemas/${unused.id}`, { content: {}, expectedVersion: 1 }, `/v1/schemas/${unused.id}`],
    ['delete', `/v1/schemas/${unused.id}`, {}, `/v1/schemas/${unused.id}`],
    ['delete', freshUrl, {}, freshUrl],
  ];
}

describe('If-None-Match', () => {
  it.each(['*', 'the current ETag'])('returns 412 for a write with %s and changes nothing', async (header) => {
    for (const [method, path, body, resource] of await createWriteCases()) {
      const before = await read(resource).expect(200);
      const ifNoneMatch = header === '*' ? header : etagOf(before);
      const rejected = await world.asAdmin(method, path).set('If-None-Match', ifNoneMatch).send(body);
      expectProblem(rejected, 412, 'version-conflict');
      const after = await read(resource).expect(200);
      expect([path, after.text, etagOf(rejected)]).toEqual([path, before.text, etagOf(before)]);
    }
  });

  it('counts as a precondition without expectedVersion or If-Match, and returns 404 for a missing config', async () => {
    const put = (key: string) => world.asAdmin('put', `${projectUrl}/configs/${key}`).set('If-None-Match', '*');
    expectProblem(await put('app').send({ content: 1 }), 412, 'version-conflict');
    expectProblem(await put('not-there').send({ content: 1 }), 404, 'config-not-found');
  });

  it('allows a write if the ETag is outdated', async () => {
    const { key } = await world.aConfig(project, schema);
    const path = `${projectUrl}/configs/${key}`;
    const earlier = etagOf(await read(path).expect(200));
    await world.asAdmin('put', path).send({ content: 2, expectedVersion: 1 }).expect(200);
    const change = world.asAdmin('put', path).set('If-None-Match', earlier);
    await change.send({ content: 3, expectedVersion: 2 }).expect(200);
  });

  it('with * creates a resource only if it does not exist', async () => {
    const name = unique('new');
    const email = `${name}@example.com`.toLowerCase();
    const { userId } = await world.aUser();
    const creations: readonly (readonly [string, object, string])[] = [
      ['/v1/projects', { name }, 'name-taken'],
      ['/v1/schemas', { name, content: true }, 'name-taken'],
      ['/v1/users', { email, password: 'correct horse battery' }, 'email-taken'],
      [`${projectUrl}/configs`, { key: name, schemaId: schema.id, content: 1 }, 'key-taken'],
      [`${projectUrl}/roles`, { userId, role: 'viewer' }, 'role-exists'],
    ];
    for (const [path, body, code] of creations) {
      const create = () => world.asAdmin('post', path);
      await create().set('If-None-Match', '*').send(body).expect(201);
      expectProblem(await create().set('If-None-Match', '*').send(body), 409, code);
    }
  });
});

describe("a response's ETag", () => {
  it("changes with the caller's role in a project", async () => {
    const member = await world.aMember(project, 'viewer');
    const asMember = (headers: Record<string, string> = {}) => world.as(member, 'get', projectUrl).set(headers);
    const before = await asMember().expect(200);
    await asMember({ 'If-None-Match': etagOf(before) }).expect(304);
    await world.asAdmin('patch', `${projectUrl}/roles/${member.userId}`).send({ role: 'admin' }).expect(200);
    const after = await asMember({ 'If-None-Match': etagOf(before) }).expect(200);
    expect([before.body.myRole, after.body.myRole]).toEqual(['viewer', 'admin']);
    const change = world.as(member, 'patch', projectUrl).set('If-Match', etagOf(before));
    const changed = await change.send({ description: 'the project itself is unchanged' }).expect(200);
    expect(etagOf(changed)).toBe(etagOf(await asMember().expect(200)));
  });

  it('changes with the versions of referenced schemas', async () => {
    const $id = `https://example.com/${unique('part')}`;
    const part = await world.aSchema({ $id });
    const { id } = await world.aSchema({ $ref: $id });
    const before = await read(`/v1/schemas/${id}`).expect(200);
    expect(before.body.references).toEqual([{ schemaId: part.id, version: 1 }]);
    await read(`/v1/schemas/${id}`, { 'If-None-Match': etagOf(before) }).expect(304);
    const change = { content: { $id, title: 'new' }, expectedVersion: 1 };
    await world.asAdmin('put', `/v1/schemas/${part.id}`).send(change).expect(200);
    const after = await read(`/v1/schemas/${id}`, { 'If-None-Match': etagOf(before) }).expect(200);
    expect(after.body.references).toEqual([{ schemaId: part.id, version: 2 }]);
    const put = world.asAdmin('put', `/v1/schemas/${id}`).set('If-Match', etagOf(before));
    await put.send({ content: { $ref: $id, title: 'new' } }).expect(200);
  });

  it('differs per content encoding, and all variants work in If-None-Match and If-Match', async () => {
    const path = `${projectUrl}/configs/app`;
    const getEncoded = (coding: string) => read(path, { 'Accept-Encoding': coding }).expect(200);
    const plain = etagOf(await getEncoded('identity'));
    const etags = [plain];
    for (const coding of ['gzip', 'br', 'deflate']) {
      const response = await getEncoded(coding);
      expect(response.headers).toMatchObject({ 'content-encoding': coding, etag: plain.replace(/"$/, `-${coding}"`) });
      etags.push(etagOf(response));
    }
    for (const etag of etags) {
      for (const ifNoneMatch of [etag, `"1", W/${etag}`]) {
        const notModified = await read(path, { 'Accept-Encoding': 'gzip', 'If-None-Match': ifNoneMatch }).expect(304);
        expect(notModified.headers).toMatchObject({ etag, vary: expect.stringContaining('Accept-Encoding') });
        expect(notModified.headers['content-encoding']).toBeUndefined();
      }
    }
    for (const coding of ['identity', 'gzip', 'br', 'deflate']) {
      const etag = etagOf(await getEncoded(coding));
      const content = { text: coding.repeat(1_000) };
      await world.asAdmin('put', path).set('If-Match', etag).send({ content }).expect(200);
      await read(path, { 'If-None-Match': etag }).expect(200);
    }
  });
});
