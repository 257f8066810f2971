import * as fc from 'fast-check';
import { acceptingRisks } from '../../support/http/accepted-risks';
import { cases } from '../../support/runner/cases';
import { EventStream } from '../../support/delivery/event-stream';
import { type JsonSample, jsonTexts } from '../../support/common/json-texts';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { type TestProject, unique, type World } from '../../support/node/world';

let world: World;
let project: TestProject;
beforeAll(async () => {
  world = await sharedWorld();
  project = await world.aProject();
});

/** A busy node may respond to a write with 503, which the client should retry. */
const isBusy = (_error: unknown, response?: { readonly status: number }): boolean => response?.status === 503;

const withJson = (method: 'post' | 'put', path: string, body: string) =>
  world.asAdmin(method, path).set('Content-Type', 'application/json').retry(10, isBusy).send(body);

it('preserves the exact notation of any value in every response that includes config content', async () => {
  const { id } = await world.aSchema(true);
  const key = unique('exact');
  const configs = `/v1/projects/${project.id}/configs`;
  const config = `${configs}/${key}`;
  await withJson('post', configs, `{"key":"${key}","schemaId":"${id}","content":0}`).expect(201);
  const stream = await EventStream.open(`${world.url}/v1/watch/${project.apiKey}?keys=${key}`);
  let streamed = '';
  stream.response.on('data', (text: string) => (streamed += text));
  let version = 1;
  const check = async ({ sent, canonical }: JsonSample): Promise<void> => {
    const put = await withJson('put', config, `{"expectedVersion":${version}.0,"content":${sent}}`).query(
      acceptingRisks,
    );
    expect([put.status, put.text]).toEqual([200, expect.stringContaining(`"content":${canonical}`)]);
    version += 1;
    const paths = [
      config,
      `${configs}?include=content`,
      `${config}/revisions?limit=1`,
      `${config}/revisions/${version}`,
    ];
    const diff = `${config}/diff?from=1&to=${version}`;
    const responses = await Promise.all([...paths, diff].map((path) => world.asAdmin('get', path).expect(200)));
    for (const { text } of responses.slice(0, -1)) expect(text).toContain(`"content":${canonical}`);
    if (canonical !== '0') expect(responses.at(-1)?.text).toContain(`"after":${canonical}`);
    const read = await world.http('get', `/v1/read/${project.apiKey}/${key}?raw=true`).expect(200);
    expect(read.text).toBe(canonical);
    const all = await world.http('get', `/v1/read/${project.apiKey}`).expect(200);
    expect(all.text).toContain(`"content":${canonical}`);
    const waiting = `/v1/read/${project.apiKey}/${key}?waitIndex=${put.body.modIndex - 1}&wait=5s`;
    expect((await world.http('get', waiting).expect(200)).text).toContain(`"content":${canonical}`);
    await stream.until('the change', () => streamed.includes(`"version":${version},"content":${canonical}}\n\n`));
    const target = { targetVersion: version, expectedVersion: version };
    const rollback = await world.asAdmin('post', `${config}/rollback`).retry(10, isBusy).send(target).expect(200);
    version += 1;
    expect(rollback.text).toContain(`"content":${canonical}`);
  };
  try {
    await fc.assert(fc.property(jsonTexts, check), { numRuns: cases(4) });
  } finally {
    stream.close();
  }
});

it('preserves the exact notation of schema content in every response that includes it', async () => {
  const name = unique('exact');
  const { id } = await world.aSchema(true, name);
  const path = `/v1/schemas/${id}`;
  let version = 1;
  const check = async ({ sent, canonical }: JsonSample): Promise<void> => {
    const put = await withJson('put', path, `{"expectedVersion":${version},"content":{"default":${sent}}}`);
    const expected = `"content":{"default":${canonical}}`;
    expect([put.status, put.text]).toEqual([200, expect.stringContaining(expected)]);
    version += 1;
    const others = [`/v1/schemas?q=${name}`, `${path}/versions?limit=1`, `${path}/versions/${version}`];
    for (const url of [path, ...others]) expect((await world.asAdmin('get', url).expect(200)).text).toContain(expected);
  };
  await fc.assert(fc.property(jsonTexts, check), { numRuns: cases(2) });
});

it('preserves the exact notation of any value in changeset, promotion and import diffs', async () => {
  const name = unique('exact');
  const { id: schemaId } = await world.aSchema(true, name);
  const path = `/v1/projects/${project.id}`;
  const { body: staging } = await world.asAdmin('post', `${path}/environments`).send({ name }).expect(201);
  const promotions = `/v1/projects/${staging.id}/promotions`;
  const check = async ({ sent, canonical }: JsonSample): Promise<void> => {
    const key = unique('exact');
    const item = `{"projectId":"${project.id}","key":"${key}","operation":"create","schemaId":"${schemaId}","content":${sent}}`;
    const changeset = (extraFields: string) => `{"title":"Exact",${extraFields}"items":[${item}]}`;
    const file = `{"format":1,"schemas":{},"configs":{"${key}":{"schema":"${name}","content":${sent}}}}`;
    const dryRuns = [
      await withJson('post', '/v1/changesets', changeset('"dryRun":true,')).expect(200),
      await withJson('post', `${path}/import?dryRun=true`, file).expect(200),
    ];
    const { body } = await withJson('post', '/v1/changesets', changeset('')).expect(201);
    const changesetUrl = `/v1/changesets/${body.id}`;
    dryRuns.push(
      await world.asAdmin('get', changesetUrl).expect(200),
      await world
        .asAdmin('post', promotions)
        .send({ keys: [key], dryRun: true })
        .expect(200),
    );
    for (const { text } of dryRuns) expect(text).toContain(`"after":${canonical}`);
    await world
      .asAdmin('post', promotions)
      .send({ keys: [key] })
      .expect(200);
    const stagingUrl = `/v1/projects/${staging.id}/configs/${key}`;
    const promoted = await world.asAdmin('get', stagingUrl).expect(200);
    expect(promoted.text).toContain(`"content":${canonical}`);
    await world
      .asAdmin('put', stagingUrl)
      .query(acceptingRisks)
      .send({ expectedVersion: 1, content: `not ${key}` })
      .expect(200);
    expect((await world.asAdmin('get', `${stagingUrl}/overrides`).expect(200)).text).toContain(
      `"parentValue":${canonical}`,
    );
    const undone = await world.asAdmin('post', `${changesetUrl}/revert`).send({ dryRun: true }).expect(200);
    expect(undone.text).toContain(`"before":${canonical}`);
  };
  await fc.assert(fc.property(jsonTexts, check), { numRuns: cases(2) });
});

it('accepts 1.0 as an integer field and rejects an integer that it cannot represent', async () => {
  const config = await world.aConfig(project, await world.aSchema(true), unique('count'), 1);
  const path = `/v1/projects/${project.id}/configs/${config.key}`;
  await withJson('put', path, '{"expectedVersion":1.0,"content":2}').expect(200);
  const rejected = await withJson('put', path, '{"expectedVersion":9007199254740993,"content":2}');
  expectProblem(rejected, 422, 'value-not-representable');
  expect(rejected.body.errors).toEqual([expect.objectContaining({ pointer: '/expectedVersion' })]);
});

it('accepts content saved with a byte-order mark and CRLF, and explains an unsupported encoding', async () => {
  const { key } = await world.aConfig(project, await world.aSchema(true));
  const put = (content: Buffer) =>
    world
      .asAdmin('put', `/v1/projects/${project.id}/configs/${key}`)
      .set('If-Match', '*')
      .type('application/json')
      .serialize((bytes: unknown) => bytes as string)
      .send(Buffer.concat([Buffer.from('{"content":'), content, Buffer.from('}')]));
  const text = '{\r\n\t"café": 1\r\n}\r\n';
  expect((await put(Buffer.from(`\ufeff${text}`)).expect(200)).text).toContain('"content":{"café":1}');
  for (const [encoding, detail] of [
    ['utf16le', 'Save the file as UTF-8'],
    ['latin1', 'not valid UTF-8 at line 2'],
  ] as const)
    expect(expectProblem(await put(Buffer.from(text, encoding)), 400, 'malformed-json').detail).toContain(detail);
});
