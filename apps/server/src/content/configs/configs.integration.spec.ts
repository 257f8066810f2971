import { PostgresQueryRunner } from 'typeorm/driver/postgres/PostgresQueryRunner';
import { aWorld, type TestProject, type TestSchema, type World } from '../../../../../test/support/node/world';

let world: World;
let project: TestProject;
let anySchema: TestSchema;
beforeAll(async () => {
  world = await aWorld({ MAX_RESPONSE_BYTES: '64KiB' });
  project = await world.aProject();
  anySchema = await world.aSchema({});
});
afterAll(() => world?.close());

const configsUrl = (path = '') => `/v1/projects/${project.id}/configs${path}`;
const addConfig = (key: string, content: unknown = 1) => world.aConfig(project, anySchema, key, content);
const listKeys = async (query: string): Promise<string[]> => {
  const { body } = await world.asAdmin('get', configsUrl(`?${query}`)).expect(200);
  return (body.items as { key: string }[]).map(({ key }) => key);
};

describe('listing configs', () => {
  it('searches keys and contents, treating LIKE wildcards literally', async () => {
    await addConfig('find.alpha', { text: '100% of it_all', path: 'C:\\temp' });
    await addConfig('find.beta', { text: '100 of itxall' });
    await addConfig('find.gamma-ALPHA', { nested: ['Alpha Centauri'] });
    await addConfig('other.alpha');
    expect(await listKeys('q=ALPHA&prefix=find.')).toEqual(['find.alpha', 'find.gamma-ALPHA']);
    expect(await listKeys('q=alpha')).toEqual(['find.alpha', 'find.gamma-ALPHA', 'other.alpha']);
    expect(await listKeys('q=Centauri')).toEqual(['find.gamma-ALPHA']);
    expect(await listKeys(`q=${encodeURIComponent('100%')}`)).toEqual(['find.alpha']);
    expect(await listKeys('q=it_all')).toEqual(['find.alpha']);
    expect(await listKeys(`q=${encodeURIComponent('C:\\\\temp')}`)).toEqual(['find.alpha']);
    expect(await listKeys(`q=${encodeURIComponent("'; DROP TABLE configs; --")}`)).toEqual([]);
    expect(await listKeys('q=al&prefix=find.g')).toEqual(['find.gamma-ALPHA']);
    expect(await listKeys('q=Ce')).toEqual(['find.gamma-ALPHA']);
  });

  it('reflects creates, updates and deletes immediately', async () => {
    const { version } = await addConfig('fresh', 'needle in a haystack');
    expect(await listKeys('q=needle')).toEqual(['fresh']);
    await world.asAdmin('put', configsUrl('/fresh')).send({ content: 'nothing', expectedVersion: version }).expect(200);
    expect(await listKeys('q=needle')).toEqual([]);
    await world.asAdmin('delete', configsUrl('/fresh')).expect(204);
    expect(await listKeys('q=nothing')).toEqual([]);
  });

  it.each(['prefix=page.', 'prefix=page.&q=same', 'prefix=page.&q=ag'])('paginates with %s', async (query) => {
    if ((await listKeys('prefix=page.')).length === 0)
      for (const suffix of ['a', 'B', 'c', 'D', 'e']) await addConfig(`page.${suffix}`, 'the same');
    const listedKeys: string[] = [];
    let cursor: string | null = '';
    while (cursor !== null) {
      const { body } = await world
        .asAdmin('get', configsUrl(`?${query}&limit=2${cursor && `&cursor=${cursor}`}`))
        .expect(200);
      listedKeys.push(...(body.items as { key: string }[]).map(({ key }) => key));
      cursor = body.nextCursor as string | null;
    }
    expect(listedKeys).toEqual(['page.B', 'page.D', 'page.a', 'page.c', 'page.e']);
  });

  it('includes contents on request and ends the page at the response size limit', async () => {
    for (const suffix of ['a', 'b', 'c']) await addConfig(`large.${suffix}`, suffix.repeat(30_000));
    const first = await world.asAdmin('get', configsUrl('?prefix=large.&include=content')).expect(200);
    expect((first.body.items as { content: string }[]).map(({ content }) => content[0])).toEqual(['a', 'b']);
    const rest = await world
      .asAdmin('get', configsUrl(`?prefix=large.&include=content&cursor=${first.body.nextCursor}`))
      .expect(200);
    expect(rest.body).toMatchObject({ items: [{ key: 'large.c' }], nextCursor: null });
    expect((await world.asAdmin('get', configsUrl('?prefix=large.'))).body.items[0]).not.toHaveProperty('content');
  });

  it('rejects a malformed cursor', async () => {
    const malformedCursor = Buffer.from(JSON.stringify(['\u0000'])).toString('base64url');
    const { body } = await world.asAdmin('get', configsUrl(`?q=alpha&cursor=${malformedCursor}`)).expect(400);
    expect(body).toMatchObject({ code: 'validation-failed', errors: [{ parameter: 'cursor' }] });
  });
});

describe('config history', () => {
  it('lists, gets and diffs versions, even after deletion', async () => {
    await addConfig('story', { port: 1 });
    await world
      .asAdmin('put', configsUrl('/story'))
      .send({ content: { port: 2, host: 'a' }, expectedVersion: 1 })
      .expect(200);
    const rollback = await world
      .asAdmin('post', configsUrl('/story/rollback'))
      .send({ targetVersion: 1, expectedVersion: 2 })
      .expect(200);
    expect(rollback.body).toMatchObject({ version: 3, content: { port: 1 } });
    expect(rollback.headers['etag']).toBe(`"${rollback.body.modIndex}"`);
    await world.asAdmin('delete', configsUrl('/story?expectedVersion=3')).expect(204);

    const { body } = await world.asAdmin('get', configsUrl('/story/revisions?limit=3')).expect(200);
    expect(body.items).toMatchObject([
      { version: 4, operation: 'delete', content: null, targetVersion: null },
      { version: 3, operation: 'rollback', content: { port: 1 }, targetVersion: 1 },
      { version: 2, operation: 'update', content: { port: 2, host: 'a' } },
    ]);
    const rest = await world.asAdmin('get', configsUrl(`/story/revisions?cursor=${body.nextCursor}`)).expect(200);
    expect(rest.body).toMatchObject({ items: [{ version: 1, operation: 'create' }], nextCursor: null });

    const diff = await world.asAdmin('get', configsUrl('/story/diff?from=1&to=2')).expect(200);
    expect(diff.body).toMatchObject({ from: 1, to: 2 });
    expect(diff.body.patch).toEqual(
      expect.arrayContaining([
        { op: 'add', path: '/host', value: 'a' },
        { op: 'replace', path: '/port', value: 2 },
      ]),
    );
    expect(diff.body.changes).toEqual(
      expect.arrayContaining([
        { pointer: '/host', kind: 'added', after: 'a' },
        { pointer: '/port', kind: 'changed', before: 1, after: 2 },
      ]),
    );
    await world.asAdmin('get', configsUrl('/story/diff?from=1&to=4')).expect(404);
    await world.asAdmin('get', configsUrl('/story/revisions/5')).expect(404);
    await world.asAdmin('get', configsUrl('/story/revisions/x')).expect(400);
    await world.asAdmin('get', configsUrl('/never/revisions')).expect(404);
    await world.asAdmin('get', configsUrl('/story')).expect(404);

    expect(await addConfig('story', 'again')).toMatchObject({ version: 5 });
    const rejected = await world
      .asAdmin('post', configsUrl('/story/rollback'))
      .send({ targetVersion: 4, expectedVersion: 5 })
      .expect(404);
    expect(rejected.body).toMatchObject({ code: 'revision-not-found' });
  });

  it('ends a page at the response size limit', async () => {
    await addConfig('long', 'a'.repeat(30_000));
    for (const expectedVersion of [1, 2])
      await world
        .asAdmin('put', configsUrl('/long'))
        .send({ content: 'b'.repeat(30_000), expectedVersion })
        .expect(200);
    const { body } = await world.asAdmin('get', configsUrl('/long/revisions')).expect(200);
    expect((body.items as { version: number }[]).map(({ version }) => version)).toEqual([3, 2]);
    const rest = await world.asAdmin('get', configsUrl(`/long/revisions?cursor=${body.nextCursor}`)).expect(200);
    expect(rest.body).toMatchObject({ items: [{ version: 1 }], nextCursor: null });
  });

  it('does not read contents with content=false, so the page is not cut short', async () => {
    const content = { description: 'c'.repeat(30_000) };
    const schema = await world.aSchema(content);
    await addConfig('listed', content);
    for (const expectedVersion of [1, 2, 3]) {
      const change = { content, expectedVersion };
      await world.asAdmin('put', configsUrl('/listed')).send(change).expect(200);
      await world.asAdmin('put', `/v1/schemas/${schema.id}`).send(change).expect(200);
    }
    const queries = jest.spyOn(PostgresQueryRunner.prototype, 'query');
    try {
      for (const path of [configsUrl('/listed/revisions'), `/v1/schemas/${schema.id}/versions`]) {
        const list = async (query: string) => (await world.asAdmin('get', `${path}?${query}`).expect(200)).body;
        const [withContent, withoutContent] = [await list('content=true'), await list('content=false')];
        expect(withContent.items.map(({ version }: { version: number }) => version)).toEqual([4, 3]);
        expect(withoutContent).toMatchObject({ items: [4, 3, 2, 1].map((version) => ({ version })), nextCursor: null });
        expect(withoutContent.items[0]).toEqual({ ...withContent.items[0], content: undefined });
        expect(withoutContent.items[0]).not.toHaveProperty('content');
        const first = await list('content=false&limit=3');
        const rest = await list(`content=false&limit=3&cursor=${first.nextCursor}`);
        expect([first.items.length, rest]).toMatchObject([3, { items: [{ version: 1 }], nextCursor: null }]);
        await world.asAdmin('get', `${path}?content=no`).expect(400);
      }
      const historyQueries = queries.mock.calls.map(([query]) => query).filter((query) => query.includes(' DESC'));
      const contentQueries = historyQueries.filter((query) => query.includes('"content"'));
      // Each of the two listings with contents makes two queries: one for sizes and one for rows.
      expect([historyQueries.length, contentQueries.length]).toEqual([10, 4]);
    } finally {
      queries.mockRestore();
    }
  });

  it('includes the changes of each version with changes=true', async () => {
    const [first, second] = [
      { hosts: ['a'], port: 1 },
      { hosts: ['a', 'b'], port: 2 },
    ];
    await addConfig('changing', first);
    const put = (content: unknown, expectedVersion: number) =>
      world.asAdmin('put', configsUrl('/changing')).send({ content, expectedVersion }).expect(200);
    await put(second, 1);
    await world.asAdmin('delete', configsUrl('/changing')).expect(204);
    await addConfig('changing', Object.fromEntries(Array.from('abcdefg', (name) => [name, 1])));
    await put(Object.fromEntries(Array.from('abcdefg', (name) => [name, 2])), 4);
    await put('x'.repeat(40_000), 5);
    await put('y'.repeat(60_000), 6);
    const page = await world
      .asAdmin('get', configsUrl('/changing/revisions?content=false&changes=true&limit=6'))
      .expect(200);
    const rest = await world
      .asAdmin('get', configsUrl(`/changing/revisions?content=false&changes=true&cursor=${page.body.nextCursor}`))
      .expect(200);
    const [tooLong, truncated, many, recreated, deletion, changed, created] = [...page.body.items, ...rest.body.items];
    expect(tooLong).not.toHaveProperty('changes');
    expect(truncated).toMatchObject({ changes: [{ pointer: '', isCut: true }], hasMoreChanges: false });
    expect(many).toMatchObject({ changes: { length: 5 }, hasMoreChanges: true });
    expect(many.changes[0]).toEqual({ pointer: '/a', kind: 'changed', before: 1, after: 2, isCut: false });
    expect(recreated).toMatchObject({ changes: [{ pointer: '', kind: 'added' }] });
    expect(deletion).toMatchObject({ changes: [{ pointer: '', kind: 'removed', before: second }] });
    expect(changed).toMatchObject({
      changes: [
        { pointer: '/hosts/1', positions: [1], kind: 'added', after: 'b' },
        { pointer: '/port', kind: 'changed', before: 1, after: 2 },
      ],
      hasMoreChanges: false,
    });
    expect(created).toMatchObject({ version: 1, changes: [{ pointer: '', kind: 'added', after: first }] });
    const { body } = await world.asAdmin('get', configsUrl('/changing/revisions')).expect(200);
    for (const item of body.items) expect(item).not.toHaveProperty('changes');
  });

  it('rejects a rollback to content that violates the current schema', async () => {
    const schema = await world.aSchema({ type: 'object' });
    await world.aConfig(project, schema, 'strict', { a: 1 });
    await world
      .asAdmin('put', configsUrl('/strict'))
      .send({ content: { b: 1 }, expectedVersion: 1 })
      .expect(200);
    const content = { type: 'object', required: ['b'] };
    await world.asAdmin('put', `/v1/schemas/${schema.id}`).send({ content, expectedVersion: 1 }).expect(200);
    const rejected = await world
      .asAdmin('post', configsUrl('/strict/rollback'))
      .send({ targetVersion: 1, expectedVersion: 2 })
      .expect(422);
    expect(rejected.body).toMatchObject({
      code: 'content-invalid',
      errors: [{ pointer: '/content', keyword: 'required' }],
    });
    const { body } = await world.asAdmin('get', `/v1/schemas/${schema.id}/versions`).expect(200);
    expect(body.items).toMatchObject([
      { version: 2, content },
      { version: 1, content: { type: 'object' } },
    ]);
    await world.asAdmin('get', `/v1/schemas/${schema.id}/versions/3`).expect(404);
  });
});

describe('preconditions', () => {
  it('are accepted in the body, the query and If-Match, and must all match', async () => {
    const { modIndex } = await addConfig('guarded');
    const put = (body: object, query = '') =>
      world.asAdmin('put', configsUrl(`/guarded${query}`)).send({ content: 2, ...body });
    expect((await put({}).expect(428)).body).toMatchObject({ code: 'version-required' });
    expect((await put({ expectedVersion: 2 }).expect(409)).body).toMatchObject({
      code: 'version-conflict',
      currentVersion: 1,
    });
    expect((await put({}).set('If-Match', '"1"').expect(412)).body).toMatchObject({
      code: 'version-conflict',
      currentVersion: 1,
    });
    await put({ expectedVersion: 1 }, '?expectedVersion=2').expect(400);
    await put({ expectedVersion: 1 }).set('If-Match', '"1"').expect(412);
    const { body } = await put({ expectedVersion: 1 }, '?expectedVersion=1')
      .set('If-Match', `"${modIndex}"`)
      .expect(200);
    expect(body).toMatchObject({ version: 2, content: 2 });
    await world.asAdmin('delete', configsUrl('/guarded?expectedVersion=1')).expect(409);
    await world.asAdmin('delete', configsUrl('/guarded')).set('If-Match', `"${modIndex}"`).expect(412);
  });
});
