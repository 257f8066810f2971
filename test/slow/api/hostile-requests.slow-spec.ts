import type { Server } from 'node:http';
import { gzipSync } from 'node:zlib';
import { applyPatch } from 'rfc6902';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { sendRaw } from '../../support/http/raw-http';
import { type TestProject, type TestSchema, unique, type World } from '../../support/node/world';

let world: World;
let project: TestProject;
let anySchema: TestSchema;

beforeAll(async () => {
  world = await sharedWorld();
  project = await world.aProject();
  anySchema = await world.aSchema({});
});

const maxErrorBytes = 100_000;
const name = 'k'.repeat(10_000);

describe('a diff', () => {
  const numbered = (letter: string) =>
    Object.fromEntries(Array.from({ length: 30_000 }, (_, n) => [`${letter}${n}`, n]));

  it.each<[string, object, object]>([
    [
      'many changes under a long field name',
      { [name]: new Array(30_000).fill(0) },
      { [name]: new Array(30_000).fill(1) },
    ],
    ['every field renamed', numbered('k'), numbered('j')],
    [
      'one change',
      { rows: Array.from({ length: 50_000 }, (_, n) => n), port: 1 },
      { rows: Array.from({ length: 50_000 }, (_, n) => n), port: 2 },
    ],
  ])('is small and correct for large contents with %s', async (_name, from, to) => {
    const { key } = await world.aConfig(project, anySchema, unique('large'), from);
    const path = `/v1/projects/${project.id}/configs/${key}`;
    await world.asAdmin('put', path).send({ content: to, expectedVersion: 1 }).expect(200);
    const { body, text, headers } = await world.asAdmin('get', `${path}/diff?from=1&to=2`).expect(200);
    expect(text.length).toBeLessThan(3_000_000);
    expect(headers['content-type']).toBe('application/json; charset=utf-8');
    expect(body).toMatchObject({ from: 1, to: 2 });
    const wrapper = { root: from };
    applyPatch(
      wrapper,
      body.patch.map((operation: { path: string }) => ({ ...operation, path: `/root${operation.path}` })),
    );
    expect(wrapper.root).toEqual(to);
  });
});

describe('an error', () => {
  it('truncates long names', async () => {
    const { id } = await world.aSchema({ additionalProperties: { items: { type: 'integer' } } });
    const content = { ['k'.repeat(500_000)]: new Array(100).fill('x') };
    const { text } = await world.asAdmin('post', `/v1/schemas/${id}/validate`).send({ content }).expect(200);
    expect(text.length).toBeLessThan(maxErrorBytes);
    const schema = { name: unique('schema'), content: { type: 'x'.repeat(900_000) } };
    const rejected = await world.asAdmin('post', '/v1/schemas').send(schema);
    expectProblem(rejected, 422, 'schema-invalid');
    expect(rejected.text.length).toBeLessThan(maxErrorBytes);
  });

  it('reports the number of omitted errors', async () => {
    const postUnknownFields = async (fieldCount: number) => {
      const body = Object.fromEntries(Array.from({ length: fieldCount }, (_, n) => [`m${n}`, 0]));
      return expectProblem(await world.asAdmin('post', '/v1/projects').send(body), 400, 'validation-failed');
    };
    const { errors = [] } = await postUnknownFields(1_000);
    expect(errors).toHaveLength(101);
    expect(errors[100]?.message).toMatch(/^and 90\d more$/);
    expect((await postUnknownFields(50_000)).detail).toContain('has 50000 fields');
  });
});

describe('an unauthenticated request body', () => {
  const gzipped = gzipSync(`{"content":${'['.repeat(2_000_000)}`);
  const post = (path: string, authorization = '') =>
    sendRaw(
      world.url,
      `POST ${path} HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Encoding: gzip\r\n${authorization}Content-Length: ${gzipped.length}\r\n\r\n`,
      gzipped,
    );

  it.each([
    ['/v1/auth/login', 415, ''],
    ['/v1/projects', 401, ''],
    ['/v1/schemas/x/validate', 401, 'Authorization: Bearer a.b.c\r\n'],
    ['/nowhere', 404, ''],
    ['/health', 405, ''],
  ])('is not decompressed: %s returns %i', async (path, status, authorization) => {
    const parse = jest.spyOn(JSON, 'parse');
    expect((await post(path, authorization)).status).toBe(status);
    expect(parse.mock.calls.filter(([text]) => text.length > 100_000)).toEqual([]);
    parse.mockRestore();
  });

  it('is rejected by size on the login route', async () => {
    const login = world.http('post', '/v1/auth/login').send({ email: 'a', password: 'x'.repeat(20_000) });
    expectProblem(await login, 413, 'payload-too-large');
  });
});

it('keeps serving after the operating system fails to accept a connection', async () => {
  const server = world.app.getHttpServer() as Server;
  server.emit('error', Object.assign(new Error('accept ENOBUFS'), { syscall: 'accept' }));
  await world.http('get', '/health').expect(200);
});
