import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { cases, isNightly, sampleUnlessNightly } from '../support/cases';
import { contentShapes, repeated } from '../support/limits/large-contents';
import type { LargeInput } from '../support/limits/large-requests';
import { contentFreeOperations, oversizedBodiesFor, largeRequests, pathOf } from '../support/limits/large-requests';
import type { LargeState, SecretProject } from '../support/limits/large-state';
import { createLargeState, createProject, longSecret } from '../support/limits/large-state';
import type { RawResponse } from '../support/limits/raw-client';
import { RawClient } from '../support/limits/raw-client';
import { NodeProcess } from '../support/node-process';
import type { Operation } from '../support/operations';
import { allOperations } from '../support/operations';
import { adminPassword } from '../support/remote-world';

const mebibyte = 1024 ** 2;
/** The default of MAX_RESPONSE_BYTES. */
const maxResponseBytes = 8 * mebibyte;
/** A nightly case takes about a minute, so twenty for each content shape would exceed the job's time limit. */
const casesPerShape = Math.ceil(cases(1) / 10);
// Each test handles megabytes, which takes long on a busy machine.
jest.setTimeout(1_200_000 * casesPerShape);

const variables = {
  NODE_OPTIONS: '--max-old-space-size=512',
  ADMIN_PASSWORD: adminPassword,
  ACCESS_TOKEN_TTL: '1d',
  SECRETS_KEYS: `test:${'k'.repeat(32)}`,
};

let directory: string;
let node: NodeProcess | undefined;
let client: RawClient;

async function startNode(): Promise<void> {
  await node?.kill();
  node = await NodeProcess.onTestServer(mkdtempSync(join(directory, 'node-')), variables);
  await node.start();
  client = await RawClient.logIn(node.url, adminPassword);
}

beforeAll(() => void (directory = mkdtempSync(join(tmpdir(), 'limits-'))));
// A crash fails only the test that caused it.
beforeEach(async () => ((await node?.isReady()) ? undefined : startNode()));
afterAll(async () => {
  await node?.kill();
  rmSync(directory, { recursive: true, force: true });
});

const post = (path: string, body: string | object): Promise<RawResponse> =>
  client.sendUntilServed({ method: 'POST', path, body: typeof body === 'string' ? body : JSON.stringify(body) });
const get = (path: string): Promise<RawResponse> => client.sendUntilServed({ method: 'GET', path });

/** Checks the size first, so that a failure does not print megabytes. */
function bodyOf({ status, bytes, text }: RawResponse, expectedStatus: number, maxBytes = maxResponseBytes) {
  expect(bytes).toBeLessThanOrEqual(maxBytes);
  expect({ status, text: text.slice(0, 500) }).toMatchObject({ status: expectedStatus });
  return JSON.parse(text);
}

describe('a node with a 512 MB heap', () => {
  let project: SecretProject;
  let configs: string;
  beforeEach(async () => {
    project = await createProject(client);
    configs = `/v1/projects/${project.projectId}/configs`;
  });
  const create = (key: string, content: string) =>
    client.ok('POST', configs, `{"key":"${key}","schemaId":"${project.schemaId}","content":${content}}`);
  const importConfigs = (query: string, count: number, schema: string, content: string): Promise<RawResponse> =>
    post(
      `/v1/projects/${project.projectId}/import?${query}`,
      `{"format":1,"configs":{${repeated(count, (index) => `"c${index}":{"schema":"${schema}","content":${content}}`)}}}`,
    );
  const longName = 'n'.repeat(100_000);

  it('reports 100 errors with truncated paths for 10,000 unknown secrets under a long field name', async () => {
    const content = `{"${longName}":[${repeated(10_000, () => '{"$secret":"x"}')}]}`;
    await create('any', '1');
    const verdict = bodyOf(await post(`${configs}/any/validate`, `{"content":${content}}`), 200, 100_000);
    expect(verdict).toMatchObject({ valid: false, hasMoreErrors: true, errors: { length: 100 } });
    expect(verdict.errors[0]).toMatchObject({ pointer: expect.stringMatching(/^\/content\/n{246}…$/), missing: 'x' });
    const body = `{"key":"new","schemaId":"${project.schemaId}","content":${content}}`;
    expect(bodyOf(await post(configs, body), 422, 100_000).errors.at(-1)).toEqual({
      message: 'validation stopped here; there may be more errors',
    });
  });

  it('keeps validating after a short content with thousands of errors under a long field name', async () => {
    const content = `{"${'/'.repeat(30_000)}":[${repeated(15_000, () => '1')}]}`;
    const path = `${configs}/strict/validate`;
    const { status, text } = await client.send({ method: 'POST', path, body: `{"content":${content}}` });
    // The machine's load decides which limit stops the worker: CPU time or memory (422), or wall-clock time (503).
    expect(`${status} ${text.slice(0, 1_000)}`).toMatch(
      /^200 .*"valid":false|^422 .*"validation-cut-off"|^503 .*(The machine is too busy|"timeout")/,
    );
    expect(bodyOf(await post(path, { content: { name: [1] } }), 200)).toMatchObject({ valid: false });
  });

  it('rejects 100,000 inexact numbers under a long field name outside of config content', async () => {
    const body = `{"${longName}":{"list":[${repeated(100_000, () => '1e400')}]}}`;
    expect(bodyOf(await post(configs, body), 422, 100_000).errors.at(-1)).toEqual({ message: 'and 99900 more' });
  });

  it('rejects replacing each of 500,000 numbers with 1,000 digits', async () => {
    await create('numbers', `[${repeated(500_000, () => '1')}]`);
    const replacement = { find: '1', replace: '2'.repeat(1_000), projectIds: [project.projectId] };
    expect(bodyOf(await post('/v1/replacements', replacement), 413).code).toBe('payload-too-large');
  });

  it('collapses 5,000 overrides under a long field name in comparisons, lists and promotions', async () => {
    const { projectId, environmentId } = project;
    const content = (value: number) => `{"${'n'.repeat(30_000)}":{${repeated(5_000, (n) => `"${n}":${value}`)}}}`;
    const environment = `/v1/projects/${environmentId}`;
    await create('large', content(1));
    await client.ok('POST', `${environment}/promotions`, {});
    await client.ok('PUT', `${environment}/configs/large`, `{"expectedVersion":1,"content":${content(2)}}`);
    await client.ok('PUT', `${configs}/large`, `{"expectedVersion":1,"content":${content(3)}}`);

    const { items } = bodyOf(await get(`/v1/compare?left=${projectId}&right=${environmentId}&differing=true`), 200);
    expect(items[0].right).toMatchObject({ ownValues: [''], ownValuesCombined: 5_000 });
    const combined = { pointer: '', value: JSON.parse(content(2)), combines: 5_000 };
    expect(bodyOf(await get(`${environment}/configs/large/overrides`), 200)).toMatchObject([combined]);
    expect(bodyOf(await post(`${environment}/promotions`, {}), 200).kept).toMatchObject([combined]);
    expect(bodyOf(await get(`${environment}/configs/large`), 200).content).toEqual(combined.value);
  });

  it('checks the length of a list before validating its items', async () => {
    const emptyItems = (count: number): string => `[${repeated(count, () => '{}')}]`;
    for (const path of ['/v1/changesets', '/v1/requests']) {
      const many = bodyOf(await post(path, `{"title":"t","items":${emptyItems(50_000)}}`), 413);
      expect(many.detail).toContain('this one has 50000 items');
      const oversized = bodyOf(await post(path, `{"title":"t","items":${emptyItems(2_700_000)}}`), 413);
      expect(oversized.errors).toEqual([{ pointer: '/items', message: expect.stringContaining('has 2700000 items') }]);
    }
    const authors = Array.from({ length: 100_000 }, () => 'no address');
    expect(bodyOf(await post('/v1/requests', { title: 't', items: [], authors }), 400).errors).toMatchObject([
      { pointer: '/authors', keyword: 'arrayMaxSize' },
    ]);
    const promotion = await post(
      `/v1/projects/${project.environmentId}/promotions`,
      `{"expected":${emptyItems(50_000)}}`,
    );
    expect(bodyOf(promotion, 400).errors.at(-1).message).toBe('validation stopped here; there may be more errors');
  });

  it('measures depth from the content, so that a change to maximally nested content can be undone', async () => {
    const nested = (depth: number, value: number): string => `${'['.repeat(depth)}${value}${']'.repeat(depth)}`;
    await create('deep', nested(100, 1));
    const update = `{"expectedVersion":1,"content":${nested(100, 2)}}`;
    const { modIndex } = await client.ok<{ modIndex: number }>('PUT', `${configs}/deep`, update);
    const { items } = bodyOf(await post(`/v1/activity/${modIndex}/undo`, {}), 200);
    bodyOf(await post('/v1/changesets', { title: 'Undo', items }), 201);
    expect(JSON.stringify(bodyOf(await get(`${configs}/deep`), 200).content)).toBe(nested(100, 1));

    const item = { ...items[0], expectedVersion: 3 };
    bodyOf(
      await post('/v1/requests', { title: 'Again', items: [{ ...item, content: JSON.parse(nested(100, 3)) }] }),
      201,
    );
    const content = JSON.parse(nested(101, 1));
    for (const [path, body] of [
      ['/v1/changesets', { title: 'Too deep', items: [{ ...item, content }] }],
      [`${configs}/deep/validate`, { content }],
    ] as const)
      expect(bodyOf(await post(path, body), 422).detail).toContain(
        'more than 100 levels deep, counted from the content',
      );
  });

  it('shares one budget among the errors of all items in a dry run', async () => {
    const required = Array.from({ length: 100 }, (_, index) => `${'r'.repeat(60)}${index}`);
    const name = `required-${project.projectId}`;
    await client.ok('POST', '/v1/schemas', { name, content: { required } });
    const count = 1_000;
    const result = bodyOf(await importConfigs('dryRun=true', count, name, '{}'), 200, maxResponseBytes + count * 1_000);
    expect(result.changesets[0].items[0].errors).toHaveLength(100);
    expect(result.changesets.at(-1).items.at(-1).errors).toEqual([
      { pointer: '/configs/c999', message: expect.stringContaining('do not fit in this response') },
    ]);
  });

  it('lists 100 of the configs that a schema change would break and sets hasMoreBreaks', async () => {
    bodyOf(await importConfigs('', 101, project.schemaName, '1'), 200);
    const impact = bodyOf(await post(`/v1/schemas/${project.schemaId}/impact`, { content: { type: 'string' } }), 200);
    expect(impact).toMatchObject({ breaks: { length: 100 }, hasMoreBreaks: true });
  });

  it('rejects an imported config with 200,000 unknown fields', async () => {
    const file = `{"format":1,"configs":{"a":{${repeated(200_000, (index) => `"f${index}":1`)}}}}`;
    bodyOf(await post(`/v1/projects/${project.projectId}/import`, file), 400, 100_000);
  });

  it('exports a content that is both deep and wide so that it can be imported again', async () => {
    await create('deep', contentShapes['deep nesting over many numbers']({ nameLength: 0, fill: 0.25 }, 1));
    for (const format of ['json', 'yaml']) {
      const { bytes, text } = await get(`/v1/projects/${project.projectId}/export?format=${format}`);
      expect(bytes).toBeLessThan(mebibyte);
      expect(bodyOf(await post(`/v1/projects/${project.projectId}/import`, text), 200).changesets).toEqual([]);
    }
  });

  it('truncates long paths in search results and in the activity feed', async () => {
    const content = (value: string) => `{"${longName}":{"list":[${repeated(100_000, () => '0')}],"a":"${value}"}}`;
    await create('large', content('old'));
    await client.ok('PUT', `${configs}/large`, `{"expectedVersion":1,"content":${content('needle')}}`);
    const pointer = `/${'n'.repeat(254)}…`;
    const { items: changes } = bodyOf(await get(`/v1/activity?projectId=${project.projectId}&limit=1`), 200, 10_000);
    expect(changes[0].items[0].changes).toMatchObject([{ pointer, after: 'needle', isCut: true }]);
    const { items } = bodyOf(await get('/v1/configs?q=needle&match=words'), 200, 10_000);
    expect(items[0].matches).toEqual([{ pointer, text: 'needle' }]);
  });

  it('serves and rotates a secret that expands 600 small configs to a megabyte each', async () => {
    const content = `[${repeated(15, () => '{"$secret":"long"}')}]`;
    bodyOf(await importConfigs('', 600, project.schemaName, content), 200);
    expect((await get(`/v1/read/${project.apiKey}`)).bytes).toBeGreaterThan(600 * 15 * longSecret.length);
    const { modIndex } = await client.ok<{ modIndex: number }>('GET', `${configs}/c599`);
    await client.ok('PUT', `/v1/projects/${project.projectId}/secrets/long`, { value: longSecret.toUpperCase() });
    const headers = { 'last-event-id': String(modIndex) };
    const { text } = await client.send({ method: 'GET', path: `/v1/watch/${project.apiKey}?keys=c599`, headers });
    expect(text.includes(longSecret.toUpperCase())).toBe(true);
  });
});

describe('every operation, with inputs and stored state that are large in two dimensions', () => {
  const operations = new Map(allOperations().map((operation) => [operation.operationId, operation]));
  /** These responses are streamed and have no size limit. */
  const unlimited = /^(?:takeBackup|read(?:Snapshot|ConfigOrSnapshot)|watch\w+)$/;
  /** Two versions of a stored content and a schema, with the maximum indentation that an export adds. */
  const maxExportBytes = 16 * mebibyte;
  /** A Spring response has its own limit of 16 million characters, which escapes can double. */
  const maxSpringBytes = 32 * mebibyte;
  const maxProblemBytes = 256 * 1024;

  function maxSuccessBytesOf(operationId: string): number {
    if (unlimited.test(operationId)) return Infinity;
    if (operationId.startsWith('readSpring')) return maxSpringBytes;
    return operationId === 'exportConfigs' ? maxExportBytes : maxResponseBytes;
  }

  beforeAll(startNode);

  it('has a generator', () => {
    expect([...Object.keys(largeRequests), ...contentFreeOperations].sort()).toEqual([...operations.keys()].sort());
  });

  async function faultsOf(
    operation: Operation,
    state: LargeState,
    input: LargeInput,
    wrongStatuses = [500],
  ): Promise<readonly string[]> {
    const { operationId, method, path } = operation;
    const request = { ...input, method: method.toUpperCase(), path: pathOf(path, state, input) };
    const { status, bytes, text } = await client.sendUntilServed(request).catch((cause: unknown) => {
      throw new Error(`${operationId} got no response. The node printed:\n${node?.output.slice(-3_000)}`, { cause });
    });
    const maxBytes = status >= 400 ? maxProblemBytes : maxSuccessBytesOf(operationId);
    return [
      ...(wrongStatuses.includes(status)
        ? [`${operationId}: ${text.slice(0, 500)}\n${node?.output.slice(-1_500)}`]
        : []),
      ...(bytes > maxBytes ? [`${operationId}: ${status} with ${bytes} bytes`] : []),
    ];
  }

  /** Builds an oversized body for an operation that takes one, or an oversized query for a read. */
  function floodOf({ method, members, query }: Operation, state: LargeState, choice: number): LargeInput {
    const floods = oversizedBodiesFor(members, state);
    if (method !== 'get')
      return method === 'delete' ? { query: 'unknown=1' } : { body: floods[choice % floods.length]?.() ?? '' };
    return { query: query.map((name) => `${name}=${'a,'.repeat(4_000 / query.length)}`).join('&') };
  }

  const sampledShapes: readonly string[] = [
    'a long name over many fields',
    'many references to a long secret',
  ] satisfies (keyof typeof contentShapes)[];
  const shapes = sampleUnlessNightly(Object.entries(contentShapes), ([name]) => sampledShapes.includes(name));
  const dimensions = fc.record({
    nameLength: fc.constantFrom(240, 3_000, 30_000, 300_000),
    // Full-size contents take minutes, so only the nightly run uses them.
    fill: fc.constantFrom(0.02, ...(isNightly ? [0.1, 0.3, 1] : [])),
  });

  it.each(shapes.map(([name, shape], shapeIndex) => ({ name, shape, shapeIndex })))(
    'does not crash, fail or exceed its response limit for $name',
    ({ shape, shapeIndex }) => {
      // Each shape draws its own sample from the same seed.
      const samples = fc.tuple(...shapes.map(() => fc.tuple(dimensions, fc.nat(1_000))));
      const property = fc.asyncProperty(
        samples.map((all) => all[shapeIndex]!),
        async ([size, choice]) => {
          const state = await createLargeState(client, shape, size);
          const faults: string[] = [];
          // Oversized inputs barely depend on the stored state, so in CI the operations are divided among the shapes.
          for (const [offset, operation] of [...operations.values()].entries())
            if (isNightly || offset % shapes.length === shapeIndex)
              faults.push(...(await faultsOf(operation, state, floodOf(operation, state, choice + offset))));
          // 401 and 404 also count as failures here, because such a request would not exercise anything.
          for (const [operationId, generate] of Object.entries(largeRequests))
            for (const input of generate(state))
              faults.push(...(await faultsOf(operations.get(operationId)!, state, input, [401, 404, 500])));
          expect(faults).toEqual([]);
        },
      );
      return fc.assert(property, { numRuns: casesPerShape, endOnFailure: true, unbiased: true });
    },
  );
});
