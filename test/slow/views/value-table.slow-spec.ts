import type { ValueTableDto } from '../../../apps/server/src/views/value-table/value-table.dto';
import { ConfigSearch } from '../../../apps/server/src/content/configs/search/config-search';
import { aWorld, type Session, type TestProject, type TestSchema, type World } from '../../support/node/world';

describe('values by environment', () => {
  let world: World;
  let schema: TestSchema;
  let base: TestProject;
  let staging: TestProject;
  let production: TestProject;

  const post = async (path: string, body: object) => (await world.asAdmin('post', path).send(body).expect(201)).body;
  beforeAll(async () => {
    world = await aWorld();
    schema = await world.aSchema({});
  });
  afterAll(() => world.close());
  beforeEach(async () => {
    base = await world.aProject();
    staging = await post(`/v1/projects/${base.id}/environments`, { name: 'staging' });
    production = await post(`/v1/projects/${base.id}/environments`, { name: 'production' });
  });

  const createEverywhere = async (contents: Readonly<Record<string, unknown>>): Promise<void> => {
    for (const [key, content] of Object.entries(contents)) await world.aConfig(base, schema, key, content);
    for (const { id } of [staging, production])
      await world.asAdmin('post', `/v1/projects/${id}/promotions`).send({}).expect(200);
  };
  const update = ({ id }: TestProject, key: string, content: unknown) =>
    world.asAdmin('put', `/v1/projects/${id}/configs/${key}`).send({ content, expectedVersion: 1 }).expect(200);
  const get = (rest: string, session: Pick<Session, 'accessToken'> = world.admin) =>
    world.as(session, 'get', `/v1/projects/${staging.id}/values${rest}`);
  const list = async (query = '', session?: Session): Promise<ValueTableDto> =>
    (await get(`?${query}`, session).expect(200)).body;
  const revision = async (session?: Session): Promise<string> =>
    (await get('/revision', session).expect(200)).body.revision;
  const pagesOf = async (query: string): Promise<readonly (readonly string[])[]> => {
    const pages = [await list(query)];
    while (pages.at(-1)?.nextCursor) pages.push(await list(`${query}&cursor=${pages.at(-1)?.nextCursor}`));
    return pages.map(({ items }) => items.map(({ key }) => key));
  };

  it('scans the keys once for all pages, and again after a change', async () => {
    await createEverywhere({ a: 1, c: 1, e: 1 });
    const { nextCursor } = await list('limit=1');
    const keysAfterFirst = async () => (await list(`cursor=${nextCursor}`)).items.map(({ key }) => key);
    const scan = jest.spyOn(ConfigSearch.prototype, 'scan');
    try {
      expect(await keysAfterFirst()).toEqual(['c', 'e']);
      expect(scan).not.toHaveBeenCalled();
    } finally {
      scan.mockRestore();
    }
    await world.aConfig(production, schema, 'd', 1);
    expect(await keysAfterFirst()).toEqual(['c', 'd', 'e']);
  });

  it('lists differing fields first, and keeps every digit', async () => {
    await createEverywhere({ app: { on: true, pool: { size: 1 }, hosts: ['a'], text: 'a\nb' } });
    await world
      .asAdmin('put', `/v1/projects/${staging.id}/configs/app`)
      .type('json')
      .send('{"expectedVersion":1,"content":{"on":true,"pool":{"size":9223372036854775807},"hosts":["a"]}}')
      .expect(200);
    const { environments, items } = await list();
    expect(environments.map(({ environment }) => environment)).toEqual([null, 'production', 'staging']);
    expect(
      items[0]?.fields.map(({ pointer, values }) => [pointer, values[0]?.kind, values[2]?.preview, values[2]?.variant]),
    ).toEqual([
      ['/pool/size', 'number', '9223372036854775807', 2],
      ['/text', 'text', '', 2],
      ['/on', 'boolean', 'true', 0],
      ['/hosts', 'array', '["a"]', 0],
    ]);
    expect((await list('q=HOSTS&fields=1')).items).toMatchObject([
      { fields: [{ pointer: '/hosts' }], fieldCount: 4, differingCount: 2 },
    ]);
  });

  it('compares only the requested environments, and ignores the order of fields', async () => {
    await createEverywhere({ behind: 1, changed: { a: 1, b: 2 }, reordered: { a: 1, b: 2 }, same: 1 });
    await update(base, 'behind', 2);
    await update(staging, 'changed', { a: 1, b: 3 });
    await update(staging, 'reordered', { b: 2, a: 1 });
    await world.aConfig(staging, schema, 'extra', 1);
    expect(await pagesOf('differing=true')).toEqual([['behind', 'changed', 'extra']]);
    expect((await list(`differing=true&environments=${staging.id},${production.id}`)).items).toMatchObject([
      { key: 'changed', fields: [{ pointer: '/b', values: [{ preview: '3' }, { preview: '2' }] }] },
      { key: 'extra', cells: [{ version: 1 }, { version: null }] },
    ]);
  });

  it('marks exactly the affected fields, and changes its revision with each mark', async () => {
    const content = { own: 1, old: 1, sale: 1, later: 1, plain: 1 };
    await createEverywhere({ app: content });
    const tomorrow = new Date(Date.now() + 86_400_000).toISOString();
    const open = (path: string, times: object) => {
      const item = {
        projectId: staging.id,
        key: 'app',
        operation: 'patch',
        patch: [{ op: 'replace', path, value: 2 }],
      };
      return post('/v1/requests', { title: path, items: [item], ...times });
    };
    const revisions = new Set([await revision()]);
    for (const step of [
      () => update(staging, 'app', { ...content, own: 2 }),
      () => update(base, 'app', { ...content, old: 2 }),
      () => open('/sale', { until: tomorrow }),
      () => open('/later', { publishAt: tomorrow }),
    ]) {
      await step();
      revisions.add(await revision());
    }
    const table = await list(`environments=${staging.id}`);
    expect([revisions.size, table.revision, table.hasAllMarks]).toEqual([5, await revision(), true]);
    const [row] = table.items;
    const marks = row?.fields.map(({ pointer, values }) => [
      pointer,
      values[0]?.marks.map((n) => row.cells[0]?.marks[n]),
    ]);
    expect(Object.fromEntries(marks ?? [])).toMatchObject({
      '/own': [{ type: 'override' }],
      '/old': [{ type: 'behind-base' }],
      '/sale': [{ type: 'override' }, { type: 'temporary', at: tomorrow }],
      '/later': [{ type: 'change-request', title: '/later', at: tomorrow }],
      '/plain': [],
    });
  });

  it('does not mark a config as behind a base that has returned to the promoted content', async () => {
    await createEverywhere({ app: { size: 1 } });
    await update(base, 'app', { size: 2 });
    await world
      .asAdmin('put', `/v1/projects/${base.id}/configs/app`)
      .send({ content: { size: 1 }, expectedVersion: 2 })
      .expect(200);
    expect((await list(`environments=${staging.id}`)).items).toMatchObject([{ cells: [{ marks: [] }] }]);
  });

  it('reveals nothing about environments that the caller cannot read', async () => {
    await createEverywhere({ app: { host: 'base' } });
    await update(staging, 'app', { host: 'staging' });
    const viewer = await world.aMember(staging, 'viewer');
    const before = await revision(viewer);
    await update(production, 'app', { host: 'hidden' });
    await world.aConfig(base, schema, 'hidden', 1);
    expect(await list('', viewer)).toMatchObject({
      revision: before,
      total: 1,
      environments: [{ id: staging.id, canEdit: false }],
      items: [{ key: 'app', differs: false, cells: [{ marks: [] }] }],
    });
    for (const query of ['q=hidden', 'key=hidden']) expect((await list(query, viewer)).items).toEqual([]);
    await get(`?environments=${production.id}`, viewer).expect(404);
  });

  it('pages in natural order, and skips the rest of a collapsed folder', async () => {
    await createEverywhere({ 'a.x.19': 1, 'a.x.2': 1, 'a.y': 1, 'b.1': 1, 'b.2': 1, 'c.1': 1 });
    expect(await pagesOf('limit=4')).toEqual([
      ['a.x.2', 'a.x.19', 'a.y', 'b.1'],
      ['b.2', 'c.1'],
    ]);
    expect(await pagesOf('limit=1&collapseAbove=1&expanded=b.')).toEqual([['a.x.2'], ['b.1'], ['b.2'], ['c.1']]);
    expect(await pagesOf('collapseAbove=2&collapsed=b.')).toEqual([['a.x.2', 'b.1', 'c.1']]);
    const folder = { prefix: 'a.x.', count: 2 };
    expect((await list('prefix=a.')).items.map((row) => row.folder)).toEqual([folder, folder, undefined]);
  });

  it('lists an exact key first and only once, outside its folder', async () => {
    await createEverywhere({ app: 'db.Main', 'db.backup': 'db.Main', 'db.Main': 1, 'db.main-2': 1 });
    expect(await pagesOf('q=DB.main&limit=1')).toEqual([['db.Main'], ['app'], ['db.backup'], ['db.main-2']]);
    expect((await list('q=db.main&collapsed=db.')).items.map(({ key, folder }) => [key, folder?.count])).toEqual([
      ['db.Main', undefined],
      ['app', undefined],
      ['db.backup', 2],
    ]);
  });

  it('bounds the response for large configs, and finds a difference beyond the preview', async () => {
    const text = 'x'.repeat(900_000);
    const wide = Object.fromEntries(Array.from({ length: 9_000 }, (_, n) => [`f${n}`, 'y'.repeat(80)]));
    await createEverywhere({ a: text, b: wide, c: { ['n'.repeat(30_000)]: 1 } });
    await update(staging, 'a', `${text}!`);
    const table = await list();
    expect(JSON.stringify(table).length).toBeLessThan(10_000);
    expect(table.items).toMatchObject([{ differs: true }, { differs: false, fieldCount: 9_000 }]);
    expect(table.items[0]?.fields[0]?.values[2]).toMatchObject({
      isTruncated: true,
      variant: 2,
      difference: { line: 1 },
    });
    expect((await list(`cursor=${table.nextCursor}`)).items).toMatchObject([{ key: 'c', fields: [], fieldCount: 1 }]);
  });

  it.each(['fields=0', 'fields=501', 'differing=maybe', 'cursor=x'])('rejects %s', async (query) => {
    expect((await get(`?${query}`)).body.code).toBe('validation-failed');
  });
});
