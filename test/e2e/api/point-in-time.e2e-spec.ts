import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import type { TestProject, TestSchema, World } from '../../support/node/world';

let world: World;
let anySchema: TestSchema;
let project: TestProject;
beforeAll(async () => {
  world = await sharedWorld();
  anySchema = await world.aSchema({});
});
beforeEach(async () => void (project = await world.aProject()));

const path = (rest = '') => `/v1/projects/${project.id}/configs${rest}`;
const get = (rest: string) => world.asAdmin('get', path(rest));

/** Returns the current time and waits for the clock to advance, so that later changes have a later timestamp. */
async function captureTime(): Promise<string> {
  const at = new Date().toISOString();
  await eventually('the clock has advanced', () => new Date().toISOString() > at);
  return at;
}

type Contents = Readonly<Record<string, unknown>>;

/** Reads all pages of the list, with contents. */
async function contentsAt(at: string, limit = 2): Promise<Contents> {
  const contents: Record<string, unknown> = {};
  for (let cursor = ''; ;) {
    const { body } = await get(`?include=content&limit=${limit}&at=${at}${cursor}`).expect(200);
    for (const { key, content } of body.items) contents[key] = content;
    if (body.nextCursor === null) return contents;
    cursor = `&cursor=${body.nextCursor}`;
  }
}

const create = (key: string, content: unknown) =>
  world.asAdmin('post', path()).send({ key, schemaId: anySchema.id, content }).expect(201);
const update = (key: string, expectedVersion: number, content: unknown) =>
  world
    .asAdmin('put', path(`/${key}`))
    .send({ content, expectedVersion })
    .expect(200);
const remove = (key: string) => world.asAdmin('delete', path(`/${key}`)).expect(204);

describe('a project at a point in time', () => {
  it('has the contents, versions and authors that it had at that time', async () => {
    await create('changed', { n: 1 });
    await create('deleted', { n: 1 });
    await create('still', { n: 1 });
    const first = await captureTime();
    await update('changed', 1, { n: 2 });
    await remove('deleted');
    await create('new', { n: 1 });
    const second = await captureTime();
    await create('deleted', { n: 3 });
    await update('changed', 2, { n: 3 });
    expect(await contentsAt(first)).toEqual({ changed: { n: 1 }, deleted: { n: 1 }, still: { n: 1 } });
    expect(await contentsAt(second)).toEqual({ changed: { n: 2 }, new: { n: 1 }, still: { n: 1 } });
    const { body } = await get(`?at=${first}&prefix=d`).expect(200);
    const revision = (await get('/deleted/revisions/1').expect(200)).body;
    const { createdAt, createdBy, createdByName, modIndex } = revision;
    const stamp = { createdAt, createdBy, createdByName, modIndex };
    const updated = { updatedAt: createdAt, updatedBy: createdBy, updatedByName: createdByName };
    expect(body).toMatchObject({ items: [{ key: 'deleted', version: 1, ...stamp, ...updated }], nextCursor: null });
    expect(body.items[0]).not.toHaveProperty('content');
    const changed = (await get(`/changed?at=${second}`).expect(200)).body;
    expect(changed).toMatchObject({ version: 2, content: { n: 2 }, schemaName: anySchema.name });
    expect(changed.createdAt < changed.updatedAt).toBe(true);
  });

  it('finds the right version in a long history', async () => {
    await create('app', 1);
    const snapshots: string[] = [];
    const versionCount = 70;
    for (let version = 1; version < versionCount; version += 1) {
      if (version % 16 < 2) snapshots[version] = await captureTime();
      await update('app', version, version + 1);
    }
    for (const [version, at] of snapshots.entries())
      if (at !== undefined)
        expect((await get(`/app?at=${at}`).expect(200)).body).toMatchObject({ version, content: version });
  });

  it('is empty before the project was created, and returns 404 for its configs', async () => {
    const before = await captureTime();
    project = await world.aProject();
    await create('app', 1);
    expect((await get(`?at=${before}`).expect(200)).body).toEqual({ items: [], nextCursor: null });
    expect(expectProblem(await get(`/app?at=${before}`), 404, 'config-not-found').detail).toContain(before);
    expect(expectProblem(await get(`/none?at=${before}`), 404, 'config-not-found').detail).toContain('none');
  });

  it('rejects a future time, an invalid time and a search', async () => {
    const errorsFor = async (query: string) => expectProblem(await get(query), 400, 'validation-failed').errors;
    const later = new Date(Date.now() + 3_600_000).toISOString();
    const future = [
      { parameter: 'at', message: expect.stringMatching(/^must not be in the future \(the current time is 2/) },
    ];
    expect(await errorsFor(`?at=${later}`)).toEqual(future);
    expect(await errorsFor(`/app?at=${later}`)).toEqual(future);
    expect(await errorsFor('?at=yesterday')).toMatchObject([{ parameter: 'at' }]);
    expect(await errorsFor(`?at=${new Date().toISOString()}&q=x`)).toMatchObject([{ parameter: 'q' }]);
  });
});
