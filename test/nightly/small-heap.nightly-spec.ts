import { contentShapes, repeated } from '../support/limits/large-contents';
import { createProject, longSecret, type SecretProject } from '../support/limits/large-state';
import type { RawResponse } from '../support/limits/raw-client';
import { bodyOf, maxResponseBytes, mebibyte, SmallHeapNode } from '../support/limits/small-heap-node';

const node = new SmallHeapNode();
const { get, post } = node;
beforeEach(() => node.ensureReady());
afterAll(() => node.close());

describe('a node with a 512 MB heap', () => {
  let project: SecretProject;
  let configs: string;
  beforeEach(async () => {
    project = await createProject(node.client);
    configs = `/v1/projects/${project.projectId}/configs`;
  });
  const create = (key: string, content: string) =>
    node.client.ok('POST', configs, `{"key":"${key}","schemaId":"${project.schemaId}","content":${content}}`);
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
    const { status, text } = await node.client.send({ method: 'POST', path, body: `{"content":${content}}` });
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
    await node.client.ok('POST', `${environment}/promotions`, {});
    await node.client.ok('PUT', `${environment}/configs/large`, `{"expectedVersion":1,"content":${content(2)}}`);
    await node.client.ok('PUT', `${configs}/large`, `{"expectedVersion":1,"content":${content(3)}}`);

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
    const { modIndex } = await node.client.ok<{ modIndex: number }>('PUT', `${configs}/deep`, update);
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
    await node.client.ok('POST', '/v1/schemas', { name, content: { required } });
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
    await node.client.ok('PUT', `${configs}/large`, `{"expectedVersion":1,"content":${content('needle')}}`);
    const pointer = `/${'n'.repeat(254)}…`;
    const { items: changes } = bodyOf(await get(`/v1/activity?projectId=${project.projectId}&limit=1`), 200, 10_000);
    expect(changes[0].items[0].changes).toMatchObject([{ pointer, after: 'needle', isCut: true }]);
    const { items } = bodyOf(await get('/v1/configs?q=needle&match=words'), 200, 10_000);
    expect(items[0].matches).toEqual([{ pointer, text: 'needle' }]);
  });

  it('serves and rotates a secret that expands 12 small configs to a megabyte each', async () => {
    const content = `[${repeated(15, () => '{"$secret":"long"}')}]`;
    bodyOf(await importConfigs('', 12, project.schemaName, content), 200);
    expect((await get(`/v1/read/${project.apiKey}`)).bytes).toBeGreaterThan(12 * 15 * longSecret.length);
    const { modIndex } = await node.client.ok<{ modIndex: number }>('GET', `${configs}/c11`);
    await node.client.ok('PUT', `/v1/projects/${project.projectId}/secrets/long`, { value: longSecret.toUpperCase() });
    const headers = { 'last-event-id': String(modIndex) };
    const { text } = await node.client.send({ method: 'GET', path: `/v1/watch/${project.apiKey}?keys=c11`, headers });
    expect(text.includes(longSecret.toUpperCase())).toBe(true);
  });
});
