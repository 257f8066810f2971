import { History } from '../../../apps/server/src/storage/consensus/history';
import { CommandLine } from '../../support/cli/command-line';
import { recordRequests } from '../../support/cli/recorded-requests';
import { type TestProject, type TestSchema, type World, aWorld } from '../../support/node/world';

let world: World;
let schema: TestSchema;

beforeAll(async () => {
  world = await aWorld();
  schema = await world.aSchema({});
});
afterAll(() => world.close());
afterEach(() => jest.restoreAllMocks());

const keysOf = (count: number): readonly string[] => Array.from({ length: count }, (_, n) => `k${1_000 + n}`);

async function writeConfigs({ id }: TestProject, count: number, content: object): Promise<void> {
  const configs = Object.fromEntries(keysOf(count).map((key) => [key, { schema: schema.name, content }]));
  const file = { format: 1, schemas: { [schema.name]: {} }, configs };
  await world.asAdmin('post', `/v1/projects/${id}/import?onConflict=replace`).send(file).expect(200);
}

const listActivity = async ({ id }: TestProject, query = '') =>
  (await world.asAdmin('get', `/v1/activity?projectId=${id}${query}`).expect(200)).body.items;

/** Counts the queries of the history that the work causes, and the rows that they return. */
async function countQueries(work: () => PromiseLike<unknown>): Promise<{ queries: number; rows: number }> {
  const counts = { queries: 0, rows: 0 };
  const history = world.app.get(History);
  const at = history.at.bind(history);
  const spy = jest.spyOn(history, 'at').mockImplementation((index, deadline, read) =>
    at(index, deadline, (transaction) => {
      const query = transaction.query.bind(transaction);
      jest.spyOn(transaction, 'query').mockImplementation(async (...args) => {
        const rows = await query<unknown[]>(...args);
        counts.queries += 1;
        counts.rows += rows.length;
        return rows;
      });
      return read(transaction);
    }),
  );
  await work();
  spy.mockRestore();
  return counts;
}

it('previews a rollback of 40 configs with as many queries as one of 4', async () => {
  async function preview(count: number): Promise<number> {
    const project = await world.aProject();
    const { id: projectId } = project;
    await writeConfigs(project, count, { port: 1 });
    const [{ index }] = await listActivity(project);
    await writeConfigs(project, count, { port: 2 });
    const deletions = keysOf(count / 2).map((key) => ({ projectId, key, operation: 'delete', expectedVersion: 2 }));
    await world.asAdmin('post', '/v1/changesets').send({ title: 'Delete', items: deletions }).expect(201);
    const pending = {
      projectId,
      key: keysOf(count).at(-1),
      operation: 'update',
      content: { port: 3 },
      expectedVersion: 2,
    };
    await world
      .asAdmin('post', '/v1/requests')
      .send({ title: 'Pending', items: [pending] })
      .expect(201);
    const { queries } = await countQueries(async () => {
      const { body } = await world
        .asAdmin('post', `/v1/projects/${projectId}/restorations`)
        .send({ index })
        .expect(200);
      const dryRun = { title: 'Roll back', items: body.items, dryRun: true };
      const { items } = (await world.asAdmin('post', '/v1/changesets').send(dryRun).expect(200)).body;
      for (const previews of [body.preview, items]) {
        expect(previews).toHaveLength(count);
        expect(previews.filter((item: object) => 'affectedRequests' in item)).toMatchObject([{ key: pending.key }]);
      }
    });
    return queries;
  }
  expect(await preview(40)).toBe(await preview(4));
});

it('cg rollback --as-of reads the history of each config a fixed number of times', async () => {
  async function rollBack(count: number): Promise<number> {
    const project = await world.aProject();
    await writeConfigs(project, count, { port: 1 });
    const [{ at }] = await listActivity(project);
    await writeConfigs(project, count, { port: 2 });
    const shell = CommandLine.in(world, project);
    const { rows } = await countQueries(async () => {
      const { code, err } = await recordRequests(shell, 'rollback', '--as-of', at, '--yes');
      expect({ code, err }).toEqual({ code: 0, err: `Changed ${count} configs.\n` });
    }).finally(() => shell.remove());
    return rows;
  }
  // Each batch of 200 reads up to 500 versions without their contents, and up to 250 contents.
  expect(await rollBack(1_000)).toBeLessThan(5 * 750);
});

it('lists a rotation of 60 configs with as many rows as one of 6', async () => {
  async function listRotation(count: number): Promise<number> {
    const project = await world.aProject();
    const rotate = (value: string) =>
      world.asAdmin('put', `/v1/projects/${project.id}/secrets/db`).send({ value }).expect(200);
    await rotate('first value');
    await writeConfigs(project, count, { password: { $secret: 'db' } });
    await rotate('second value');
    const lastKey = keysOf(count).at(-1);
    const rotation = { rotation: { name: 'db' }, configs: count, hasMore: true, undo: null };
    const [{ index, items, ...entry }] = await listActivity(project, `&key=${lastKey}`);
    expect(entry).toMatchObject(rotation);
    expect(items).toMatchObject([{ key: lastKey, version: 2 }, {}, {}, {}, {}]);
    const { rows } = await countQueries(async () =>
      expect(await listActivity(project, `&index=${index}`)).toMatchObject([rotation]),
    );
    return rows;
  }
  expect(await listRotation(60)).toBe(await listRotation(6));
});
