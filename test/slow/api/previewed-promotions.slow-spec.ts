import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import type { TestProject, TestSchema, World } from '../../support/node/world';

let world: World;
let anySchema: TestSchema;
let project: TestProject;
let live: TestProject;
beforeAll(async () => {
  world = await sharedWorld();
  anySchema = await world.aSchema({});
});
beforeEach(async () => {
  project = await world.aProject();
  live = (await post(`/v1/projects/${project.id}/environments`, { name: 'live' }).expect(201)).body;
});

type Item = Readonly<Record<string, unknown>>;
const post = (path: string, body: object) => world.asAdmin('post', path).send(body);
const change = ({ id: projectId }: TestProject, items: readonly Item[]) =>
  post('/v1/changesets', { title: 'Change', items: items.map((item) => ({ projectId, ...item })) }).expect(201);
const creation = (key: string): Item => ({ key, operation: 'create', schemaId: anySchema.id, content: { n: 1 } });
const update = (key: string, content: object): Item => ({ key, operation: 'update', expectedVersion: 1, content });
const promote = (body: object) => post(`/v1/projects/${live.id}/promotions`, body);
const itemsOf = async (body: object): Promise<readonly Item[]> =>
  (await promote(body).expect(200)).body.changesets.flatMap(({ items }: { items: readonly Item[] }) => items);
/** Runs a dry run and returns its items in the format of `expected`. */
const preview = async (body: object = {}): Promise<readonly object[]> =>
  (await itemsOf({ ...body, dryRun: true })).map(({ key, baseVersion, previousVersion }) => ({
    key,
    baseVersion,
    previousVersion,
  }));

describe('a promotion with expected items from a dry run', () => {
  it('promotes only those items, or reports which of them have changed', async () => {
    await change(project, ['a', 'b', 'c'].map(creation));
    await promote({ keys: ['b', 'c'] }).expect(200);
    await change(project, [update('b', { n: 2 }), { key: 'c', operation: 'delete' }]);
    const expected = await preview();
    expect(expected).toEqual([
      { key: 'a', baseVersion: 1, previousVersion: null },
      { key: 'b', baseVersion: 2, previousVersion: 1 },
      { key: 'c', baseVersion: 2, previousVersion: 1 },
    ]);
    await change(project, [creation('unseen'), update('a', { n: 3 })]);
    await change(live, [update('b', { n: 1, own: true })]);
    const { errors } = expectProblem(await promote({ expected }), 409, 'version-conflict');
    const now = { currentVersion: 2 };
    expect(errors).toEqual([
      { pointer: '/expected/0', message: 'Expected to promote version 1 of a, but the current version is 2.', ...now },
      { pointer: '/expected/1', message: 'Expected to replace version 1 of b, but the current version is 2.', ...now },
    ]);
    expect(await itemsOf({ keys: ['a'], dryRun: true })).toMatchObject([
      { operation: 'create', previousVersion: null },
    ]);

    const again = await preview({ keys: ['a', 'b', 'c'] });
    const operations = (await itemsOf({ expected: again })).map(
      ({ operation, key }) => `${String(operation)} ${String(key)}`,
    );
    expect(operations).toEqual(['create a', 'update b', 'delete c']);
    expect(await preview()).toMatchObject([{ key: 'unseen' }]);
    // Items that are already promoted are skipped, as when resuming an interrupted promotion.
    expect(await itemsOf({ expected: again })).toEqual([]);
  });

  it('still succeeds after a secret of the environment is rotated', async () => {
    const putSecret = ({ id }: TestProject, value: string) =>
      world.asAdmin('put', `/v1/projects/${id}/secrets/db`).send({ value }).expect(200);
    for (const target of [project, live]) await putSecret(target, 'first');
    await change(project, [{ ...creation('login'), content: { password: { $secret: 'db' } } }]);
    await promote({}).expect(200);
    await change(project, [update('login', { password: { $secret: 'db' }, user: 'shop' })]);
    const expected = await preview();
    await putSecret(live, 'second');
    expect(await itemsOf({ expected })).toMatchObject([{ key: 'login', operation: 'update', version: 3 }]);
  });

  it('reports invalid expected items', async () => {
    const good = { key: 'a', baseVersion: 1, previousVersion: null };
    const expected = [good, good, { ...good, key: 'b', operation: 'create' }, { key: 'c', baseVersion: 0 }, 'd'];
    const { errors } = expectProblem(await promote({ expected }), 400, 'validation-failed');
    expect(errors?.map(({ pointer }) => pointer)).toEqual([
      '/expected/1',
      '/expected/2/operation',
      '/expected/3/baseVersion',
      '/expected/3/previousVersion',
      '/expected/4',
    ]);
    const empty = expectProblem(await promote({ expected: [] }), 400, 'validation-failed');
    expect(empty.errors).toMatchObject([{ pointer: '/expected' }]);
    const missing = expectProblem(await promote({ expected: [good] }), 409, 'version-conflict');
    const message = 'Expected to promote version 1 of a, but that config does not exist.';
    expect(missing.errors).toEqual([{ pointer: '/expected/0', message }]);
  });
});
