import { aContext } from '../../support/storage/consensus';
import { aWorld, portSchema, type TestProject, type TestSchema, type World } from '../../support/node/world';
import type { RequestContext } from '../../../apps/server/src/common/http/request-context';
import type { Rejected } from '../../../apps/server/src/common/problems/rejected';
import type { ChangesetResponse } from '../../../apps/server/src/changes/changesets/changeset-history';
import { ChangesetSeries, type SeriesInput } from '../../../apps/server/src/changes/changeset-api/changeset-series';
import type { ChangeInput } from '../../../apps/server/src/changes/changesets/change-input';

let world: World;
let series: ChangesetSeries;
let schema: TestSchema;
let project: TestProject;
beforeAll(async () => {
  world = await aWorld({ MAX_RESPONSE_BYTES: '64KiB' });
  series = world.app.get(ChangesetSeries, { strict: false });
  schema = await world.aSchema(portSchema);
});
beforeEach(async () => (project = await world.aProject()));
afterAll(() => world?.close());

const asAdmin = (overrides: Partial<RequestContext> = {}) => aContext({ actorId: world.admin.userId, ...overrides });
const idempotentContext = (commandId: string) =>
  asAdmin({ commandId, idempotencyKey: commandId, fingerprint: commandId });
const keyOf = (position: number): string => `k${String(position).padStart(4, '0')}`;
const creation = (position: number, port: number | string = position): ChangeInput => ({
  projectId: project.id,
  key: keyOf(position),
  operation: 'create',
  schemaId: schema.id,
  content: { port },
});
const creations = (count: number, from = 0) =>
  Array.from({ length: count }, (_, position) => creation(from + position + 1));
const seriesOf = (items: SeriesInput['items']): SeriesInput => ({ title: 'Many', note: 'why', items });
const itemCountsOf = (changesets: readonly Pick<ChangesetResponse, 'items'>[]) =>
  changesets.map(({ items }) => items.length);
const projectKeys = async (): Promise<readonly string[]> => {
  const { body } = await world.http('get', `/v1/read/${project.apiKey}`).expect(200);
  return (body.items as { key: string }[]).map(({ key }) => key);
};

/**
 * Yields the same items on both passes. On the second (write) pass, calls `interfere` before the item at `position`.
 */
function withInterference(items: readonly ChangeInput[], position: number, interfere: () => Promise<unknown>) {
  let passes = 0;
  return {
    async *[Symbol.asyncIterator]() {
      passes += 1;
      for (const [index, item] of items.entries()) {
        if (passes === 2 && index === position) await interfere();
        yield item;
      }
    },
  };
}

describe('ChangesetSeries.write', () => {
  it('splits the items into changesets of at most 200', async () => {
    const written = await series.write(seriesOf(creations(450)), asAdmin());
    expect(itemCountsOf(written)).toEqual([200, 200, 50]);
    expect(await projectKeys()).toEqual(creations(450).map(({ key }) => key));
    for (const { id, index, ...response } of written) {
      const { body } = await world.asAdmin('get', `/v1/changesets/${id}`).expect(200);
      expect(body).toMatchObject({ index, title: 'Many', note: 'why', createdAt: response.createdAt });
      expect(body.items).toHaveLength(response.items.length);
    }
  });

  it('also splits by size, counting the replaced content', async () => {
    const anySchema = await world.aSchema({});
    const items = (content: string): ChangeInput[] =>
      Array.from({ length: 6 }, (_, n) => ({ ...creation(n + 1), schemaId: anySchema.id, content }) as ChangeInput);
    expect(itemCountsOf(await series.write(seriesOf(items('x'.repeat(1_000_000))), asAdmin()))).toEqual([4, 2]);
    const removals = items('').map(({ projectId, key }) => ({ projectId, key, operation: 'delete' as const }));
    const removed = await series.write(seriesOf(removals), asAdmin());
    expect(itemCountsOf(removed)).toEqual([4, 2]);
    for (const { id } of removed) await world.asAdmin('post', `/v1/changesets/${id}/revert`).expect(201);
  });

  it('writes nothing if any item is invalid, and reports all invalid items', async () => {
    const items = [...creations(300), creation(301, 'x'), creation(302, 0)];
    const pointerOf = ({ key }: ChangeInput) => `/configs/${key}`;
    await expect(series.write({ ...seriesOf(items), pointerOf }, asAdmin())).rejects.toMatchObject({
      code: 'content-invalid',
      detail: { errors: [{ pointer: '/configs/k0301/content/port' }, { pointer: '/configs/k0302/content/port' }] },
    });
    expect(await projectKeys()).toEqual([]);
  });

  it('reports at most 100 errors', async () => {
    const items = Array.from({ length: 300 }, (_, position) => creation(position, 'x'));
    const problem = await series.write(seriesOf(items), asAdmin()).catch((error: unknown) => error as Rejected);
    const { errors = [] } = (problem as Rejected).detail;
    expect([errors.length, errors.at(-1)?.message]).toEqual([100, expect.stringContaining('may be more errors')]);
  });

  it('requires the role that each item needs', async () => {
    const { userId: actorId } = await world.aMember(project, 'editor');
    await expect(series.write(seriesOf(creations(1)), asAdmin({ actorId }))).rejects.toMatchObject({
      code: 'forbidden',
      detail: { errors: [{ pointer: '/items/0' }] },
    });
  });

  it('reports the applied changesets on a conflict and resumes after them', async () => {
    const all = creations(450);
    const createConflictingKey = () =>
      world
        .asAdmin('post', `/v1/projects/${project.id}/configs`)
        .send({ key: keyOf(301), schemaId: schema.id, content: { port: 9 } })
        .expect(201);
    const request = idempotentContext('midway');
    const problem = await series
      .write(seriesOf(withInterference(all, 250, createConflictingKey)), request)
      .catch((error: unknown) => error);
    expect(problem).toMatchObject({
      code: 'key-taken',
      detail: {
        errors: [{ pointer: '/items/300' }],
        changesets: [expect.any(String)],
        detail: expect.stringContaining('Changesets applied before the failure: 1.'),
      },
    });
    expect(await projectKeys()).toHaveLength(201);
    await expect(series.findFinished(request)).resolves.toBeUndefined();

    const rest = all.slice(200).filter(({ key }) => key !== keyOf(301));
    const responses = await series.write(seriesOf(rest), request);
    expect(itemCountsOf(responses)).toEqual([200, 200, 49]);
    expect(responses[0]?.id).toBe((problem as { detail: { changesets: string[] } }).detail.changesets[0]);
    expect(await projectKeys()).toHaveLength(450);
    expect(await series.findFinished(request)).toEqual(responses);
  });

  it('applies a retried request only once', async () => {
    const first = await series.write(seriesOf(creations(201)), idempotentContext('once'));
    expect(await series.write(seriesOf([]), idempotentContext('once'))).toEqual(first);
    const other = { ...idempotentContext('once'), fingerprint: 'other' };
    await expect(series.findFinished(other)).rejects.toMatchObject({ code: 'idempotency-mismatch' });
  });
});

describe('ChangesetSeries.dryRun', () => {
  it('returns the diff and errors of each changeset without writing', async () => {
    const { key } = await world.aConfig(project, schema);
    const update = { projectId: project.id, key, operation: 'update', content: { port: 2 }, expectedVersion: 1 };
    const items = [...creations(199), update as ChangeInput, creation(200, 'x')];
    const [first, second, ...others] = await series.dryRun(seriesOf(items), asAdmin());
    expect(others).toEqual([]);
    expect(first).toMatchObject({ valid: true, title: 'Many', note: 'why', revertedBy: null });
    expect(JSON.parse(JSON.stringify(first?.items.at(-1)))).toMatchObject({
      key,
      version: 2,
      previousVersion: 1,
      errors: [],
      changes: [{ pointer: '/port', kind: 'changed', before: 8080, after: 2 }],
    });
    expect(second).toMatchObject({ valid: false, items: [{ errors: [{ pointer: '/items/200/content/port' }] }] });
    expect(await projectKeys()).toEqual([key]);
  });

  it('omits values that exceed the response size limit', async () => {
    const anySchema = await world.aSchema({});
    const items = creations(3).map((item) => ({ ...item, schemaId: anySchema.id, content: 'x'.repeat(30_000) }));
    const [response] = await series.dryRun(seriesOf(items as ChangeInput[]), asAdmin());
    const changes = response?.items.map((item) => JSON.parse(item.changes.text) as object[]);
    expect(changes?.map(([change]) => Object.keys(change ?? {}))).toEqual([
      ['pointer', 'kind', 'after'],
      ['pointer', 'kind', 'after'],
      ['pointer', 'kind', 'isCut'],
    ]);
  });
});
