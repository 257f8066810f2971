import type { Response } from 'supertest';
import { eventually } from '../../support/common/eventually';
import { expectProblem } from '../../support/http/problem';
import { sharedWorld } from '../../support/runner/shared-node';
import { type Method, type TestProject, unique, type World } from '../../support/node/world';

let world: World;
let project: TestProject;
let key: string;
let config: string;

beforeAll(async () => {
  world = await sharedWorld();
  project = await world.aProject();
  ({ key } = await world.aConfig(project, await world.aSchema({})));
  config = `/v1/projects/${project.id}/configs/${key}`;
});

describe('X-Request-Id', () => {
  it('is taken from the client if valid, and appears in the response and the audit log', async () => {
    const requestId = unique('request:1/a+b=@');
    const { headers } = await world
      .asAdmin('patch', `/v1/projects/${project.id}`)
      .set('X-Request-Id', requestId)
      .send({ description: 'new' });
    expect(headers['x-request-id']).toBe(requestId);
    const { body } = await world.asAdmin('get', '/v1/audit?limit=1').expect(200);
    expect(body.items[0]).toMatchObject({ requestId, command: 'project.update@2', actorId: world.admin.userId });
  });
});

describe('X-Config-Index', () => {
  const indexOf = ({ headers }: Response): number => Number(headers['x-config-index']);

  it('reports the log index of a response and never decreases', async () => {
    const before = indexOf(await world.asAdmin('get', config).expect(200));
    const changed = await world
      .asAdmin('put', `${config}?expectedVersion=1`)
      .send({ content: { port: 1 } })
      .expect(200);
    expect(indexOf(changed)).toBeGreaterThan(before);
    expect(changed.body.modIndex).toBeLessThanOrEqual(indexOf(changed));
    for (const path of [config, '/v1/projects', '/v1/audit', `${config}/revisions`, '/v1/auth/me'])
      expect(indexOf(await world.asAdmin('get', path).expect(200))).toBeGreaterThanOrEqual(indexOf(changed));
  });

  it('is accompanied by X-Config-Age on local reads', async () => {
    for (const path of [config, '/v1/projects', `${config}/revisions`, '/v1/cluster']) {
      const { headers } = await world.asAdmin('get', `${path}?consistency=local`).expect(200);
      expect(headers['x-config-age']).toMatch(/^\d+$/);
      expect((await world.asAdmin('get', path).expect(200)).headers).not.toHaveProperty('x-config-age');
    }
    const missing = await world.asAdmin('get', `${config}-not-there?consistency=local`).expect(404);
    expect(missing.headers['x-config-age']).toMatch(/^\d+$/);
    const { headers } = await world.http('get', `/v1/read/${project.apiKey}?consistency=local`).expect(200);
    expect(headers['x-config-age']).toMatch(/^\d+$/);
  });

  it('is accepted as minIndex on any read', async () => {
    const index = indexOf(await world.asAdmin('get', config));
    await world.asAdmin('get', `${config}?consistency=local&minIndex=${index}`).expect(200);
    await world.http('get', `/v1/read/${project.apiKey}?minIndex=${index}`).expect(200);
  });
});

describe('an ETag', () => {
  it('works in If-Match and If-None-Match until the resource changes', async () => {
    const { headers, body } = await world.asAdmin('get', config).expect(200);
    const etag = String(headers['etag']);
    expect(etag).toBe(`"${body.modIndex}"`);
    const again = await world.asAdmin('get', config).set('If-None-Match', etag).expect(304);
    expect(again.text).toBe('');
    const put = await world.asAdmin('put', config).set('If-Match', etag).send({ content: 2 }).expect(200);
    expect(put.headers['etag']).not.toBe(etag);
    await world.asAdmin('get', config).set('If-None-Match', etag).expect(200);
    expectProblem(
      await world.asAdmin('put', config).set('If-Match', etag).send({ content: 3 }),
      412,
      'version-conflict',
    );
    const both = world.asAdmin('put', config).set('If-Match', String(put.headers['etag']));
    expectProblem(await both.send({ content: 3, expectedVersion: 1 }), 409, 'version-conflict');
  });

  it('may be one of a list in If-Match, but must not be weak', async () => {
    const { headers } = await world.asAdmin('get', config).expect(200);
    const put = (ifMatch: string, content: number) =>
      world.asAdmin('put', config).set('If-Match', ifMatch).send({ content });
    expectProblem(await put(`W/${headers['etag']}`, 4), 412, 'version-conflict');
    await put(`"1", ${headers['etag']}, "elsewhere"`, 4).expect(200);
    await put('*', 5).expect(200);
    expectProblem(await put(`"1", ${headers['etag']}`, 6), 412, 'version-conflict');
    expect(expectProblem(await put('"1", *', 6), 400, 'validation-failed').errors).toMatchObject([
      { header: 'If-Match' },
    ]);
  });

  it('is returned on a failed If-Match, even for resources without a version', async () => {
    const fresh = await world.aProject();
    const schema = await world.aSchema({});
    const user = await world.aMember(fresh, 'viewer');
    const { key } = await world.aConfig(fresh, schema);
    const projectUrl = `/v1/projects/${fresh.id}`;
    const changes: readonly [Method, string, object, string?][] = [
      ['patch', `/v1/users/${user.userId}`, { name: 'new' }],
      ['delete', `/v1/users/${user.userId}`, {}],
      ['patch', projectUrl, { description: 'new' }],
      ['delete', projectUrl, {}],
      ['post', `${projectUrl}/api-key/regenerate`, {}, projectUrl],
      ['put', `${projectUrl}/configs/${key}`, { content: 1 }],
      ['post', `${projectUrl}/configs/${key}/rollback`, { targetVersion: 1 }, `${projectUrl}/configs/${key}`],
      ['delete', `${projectUrl}/configs/${key}`, {}],
      ['put', `/v1/schemas/${schema.id}`, { content: true }],
      ['delete', `/v1/schemas/${schema.id}`, {}],
    ];
    for (const [method, path, body, resource = path] of changes) {
      const failed = await world.asAdmin(method, path).set('If-Match', '"1"').send(body);
      const hasVersion = /configs|schemas/.test(path);
      expect([path, expectProblem(failed, 412, 'version-conflict').currentVersion]).toEqual([
        path,
        hasVersion ? 1 : undefined,
      ]);
      const { headers } = await world.asAdmin('get', resource).expect(200);
      expect([path, failed.headers['etag']]).toEqual([path, headers['etag']]);
    }
    const role = `${projectUrl}/roles/${user.userId}`;
    const failed = await world.asAdmin('patch', role).set('If-Match', '"1"').send({ role: 'admin' });
    expectProblem(failed, 412, 'version-conflict');
    const etag = String(failed.headers['etag']);
    await world.asAdmin('delete', role).set('If-Match', etag).expect(204);
  });

  it.each(['/v1/auth/me', '/v1/projects'])('is not set on %s, which is not a single resource', async (path) => {
    expect((await world.asAdmin('get', path).expect(200)).headers['etag']).toBeUndefined();
  });

  it('is returned with Location on creation and matches the resource at that URL', async () => {
    const created = await world
      .asAdmin('post', '/v1/schemas')
      .send({ name: unique('schema'), content: true })
      .expect(201);
    const found = await world.asAdmin('get', String(created.headers['location'])).expect(200);
    // Only the response to a write includes warnings.
    expect({ ...found.body, warnings: [] }).toEqual(created.body);
    expect(found.headers['etag']).toBe(created.headers['etag']);
  });
});

describe('a list', () => {
  it('paginates consistently while items are added and removed', async () => {
    const fresh = await world.aProject();
    const schema = await world.aSchema({});
    const path = `/v1/projects/${fresh.id}/configs`;
    for (const key of ['a', 'b', 'c', 'd', 'e']) await world.aConfig(fresh, schema, key, key);
    const first = (await world.asAdmin('get', `${path}?limit=2`).expect(200)).body;
    expect(first.items.map((item: { key: string }) => item.key)).toEqual(['a', 'b']);
    await world.asAdmin('delete', `${path}/b`).expect(204);
    await world.aConfig(fresh, schema, 'aa', 1);
    await world.aConfig(fresh, schema, 'f', 1);
    const keys: string[] = [];
    for (let cursor = first.nextCursor; cursor !== null;) {
      const page = (await world.asAdmin('get', `${path}?limit=2&cursor=${cursor}`).expect(200)).body;
      keys.push(...page.items.map((item: { key: string }) => item.key));
      cursor = page.nextCursor;
    }
    expect(keys).toEqual(['c', 'd', 'e', 'f']);
  });

  it('can be sorted by name', async () => {
    const word = unique('Sorted');
    const names = ['b', '10', '9', 'A'].map((end) => `${word}.${end}`);
    for (const key of names) {
      await world.aProject(key);
      await world.aSchema({}, key);
      await world.aUser({ email: `${key.toLowerCase()}@example.com` });
    }
    const namesOf = async (list: string) => {
      const { body } = await world.asAdmin('get', `/v1/${list}?sort=name&q=${word}`).expect(200);
      return body.items.map(({ name: key, email = key }: { name: string; email?: string }) => email);
    };
    const sorted = ['9', '10', 'A', 'b'].map((end) => `${word}.${end}`);
    expect(await namesOf('projects')).toEqual(sorted);
    expect(await namesOf('schemas')).toEqual(sorted);
    expect(await namesOf('users')).toEqual(sorted.map((key) => `${key.toLowerCase()}@example.com`));
  });

  it('can be searched', async () => {
    const key = unique('Needle');
    const { id } = await world.aProject(key);
    const { body } = await world.asAdmin('get', `/v1/projects?q=${key.toUpperCase()}`).expect(200);
    expect(body).toMatchObject({ items: [{ id }], nextCursor: null });
    expect((await world.asAdmin('get', `/v1/users?q=ADMIN@`).expect(200)).body.items).toMatchObject([
      { isAdmin: true },
    ]);
    const schema = await world.aSchema({}, key);
    const found = await world.asAdmin('get', `/v1/schemas?q=${key.toUpperCase()}`).expect(200);
    expect(found.body).toMatchObject({ items: [{ id: schema.id }], nextCursor: null });
  });
});

describe('the server', () => {
  it.each([
    ['/docs', 'text/html'],
    ['/console', 'text/html'],
    ['/openapi.json', 'application/json'],
    ['/openapi.yaml', 'text/yaml'],
    ['/problems', 'application/json'],
    ['/metrics', 'text/plain'],
    ['/health', 'application/json'],
  ])('serves %s as %s', async (path, type) => {
    expect((await world.http('get', path).expect(200)).type).toBe(type);
  });

  it('serves /ready as application/json', async () => {
    const { type } = await eventually('the node is ready', async () => {
      const response = await world.http('get', '/ready');
      return response.status === 200 ? response : undefined;
    });
    expect(type).toBe('application/json');
  });

  it('serves a page for each problem type', async () => {
    const { body } = await world.asAdmin('get', '/v1/nowhere');
    const page = await world.http('get', body.type).set('Accept', 'text/html').expect(200);
    expect(page.text).toContain(body.title);
  });

  it.each(['', '?consistency=local'])('returns the same headers for HEAD as for GET%s', async (query) => {
    const perRequestHeaders = ['date', 'x-config-age', 'x-config-index', 'x-request-id'];
    const headersOf = async (method: Method): Promise<readonly string[]> => {
      const { headers } = await world.asAdmin(method, `${config}${query}`).expect(200);
      const lines = Object.entries(headers).map(([key, value]) =>
        perRequestHeaders.includes(key) ? key : `${key}: ${value}`,
      );
      return lines.sort();
    };
    const headHeaders = await headersOf('head');
    expect(headHeaders).toEqual(await headersOf('get'));
    expect(headHeaders.includes('x-config-age')).toBe(query !== '');
  });
});
