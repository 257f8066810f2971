import { aContext } from '../../../../test/support/consensus';
import type { TestProject, TestSchema, World } from '../../../../test/support/world';
import { aWorld, portSchema } from '../../../../test/support/world';
import type { RequestContext } from '../common/http/request-context';
import type { Rejected } from '../common/problems/rejected';
import type { ChangesetAnswer } from './changeset-history';
import type { WantedSeries } from './changeset-series';
import { ChangesetSeries } from './changeset-series';
import type { WantedChange } from './wanted-change';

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

const asAdmin = (given: Partial<RequestContext> = {}) => aContext({ actorId: world.admin.userId, ...given });
const repeatable = (commandId: string) => asAdmin({ commandId, idempotencyKey: commandId, fingerprint: commandId });
const keyOf = (place: number): string => `k${String(place).padStart(4, '0')}`;
const creation = (place: number, port: number | string = place): WantedChange => ({
  ...{ projectId: project.id, key: keyOf(place), operation: 'create' },
  ...{ schemaId: schema.id, content: { port } },
});
const creations = (count: number, from = 0) => Array.from({ length: count }, (_, place) => creation(from + place + 1));
const wanting = (items: WantedSeries['items']): WantedSeries => ({ title: 'Many', note: 'why', items });
const lengths = (changesets: readonly Pick<ChangesetAnswer, 'items'>[]) => changesets.map(({ items }) => items.length);
const keysOfProject = async (): Promise<readonly string[]> => {
  const { body } = await world.http('get', `/v1/read/${project.apiKey}`).expect(200);
  return (body.items as { key: string }[]).map(({ key }) => key);
};

/**
 * Yields the same items on both passes. On the second (write) pass, calls `interfere` before the item at `position`.
 */
function disturbed(items: readonly WantedChange[], place: number, happen: () => Promise<unknown>) {
  let walks = 0;
  return {
    async *[Symbol.asyncIterator]() {
      walks += 1;
      for (const [at, item] of items.entries()) {
        if (walks === 2 && at === place) await happen();
        yield item;
      }
    },
  };
}

describe('ChangesetSeries.write', () => {
  it('splits the items into changesets of at most 200', async () => {
    const written = await series.write(wanting(creations(450)), asAdmin());
    expect(lengths(written)).toEqual([200, 200, 50]);
    expect(await keysOfProject()).toEqual(creations(450).map(({ key }) => key));
    for (const { id, index, ...answer } of written) {
      const { body } = await world.asAdmin('get', `/v1/changesets/${id}`).expect(200);
      expect(body).toMatchObject({ index, title: 'Many', note: 'why', createdAt: answer.createdAt });
      expect(body.items).toHaveLength(answer.items.length);
    }
  });

  it('also splits by size, counting the replaced content', async () => {
    const any = await world.aSchema({});
    const items = (content: string): WantedChange[] =>
      Array.from({ length: 6 }, (_, n) => ({ ...creation(n + 1), schemaId: any.id, content }) as WantedChange);
    expect(lengths(await series.write(wanting(items('x'.repeat(1_000_000))), asAdmin()))).toEqual([4, 2]);
    const removals = items('').map(({ projectId, key }) => ({ projectId, key, operation: 'delete' as const }));
    const removed = await series.write(wanting(removals), asAdmin());
    expect(lengths(removed)).toEqual([4, 2]);
    for (const { id } of removed) await world.asAdmin('post', `/v1/changesets/${id}/revert`).expect(201);
  });

  it('writes nothing if any item is invalid, and reports all invalid items', async () => {
    const items = [...creations(300), creation(301, 'x'), creation(302, 0)];
    const pointerOf = ({ key }: WantedChange) => `/configs/${key}`;
    await expect(series.write({ ...wanting(items), pointerOf }, asAdmin())).rejects.toMatchObject({
      code: 'content-invalid',
      detail: { errors: [{ pointer: '/configs/k0301/content/port' }, { pointer: '/configs/k0302/content/port' }] },
    });
    expect(await keysOfProject()).toEqual([]);
  });

  it('reports at most 100 errors', async () => {
    const items = Array.from({ length: 300 }, (_, place) => creation(place, 'x'));
    const problem = await series.write(wanting(items), asAdmin()).catch((error: unknown) => error as Rejected);
    const { errors = [] } = (problem as Rejected).detail;
    expect([errors.length, errors.at(-1)?.message]).toEqual([100, expect.stringContaining('may be more errors')]);
  });

  it('requires the role that each item needs', async () => {
    const { userId: actorId } = await world.aMember(project, 'editor');
    await expect(series.write(wanting(creations(1)), asAdmin({ actorId }))).rejects.toMatchObject({
      code: 'forbidden',
      detail: { errors: [{ pointer: '/items/0' }] },
    });
  });

  it('reports the applied changesets on a conflict and resumes after them', async () => {
    const all = creations(450);
    const steal = () =>
      world
        .asAdmin('post', `/v1/projects/${project.id}/configs`)
        .send({ key: keyOf(301), schemaId: schema.id, content: { port: 9 } })
        .expect(201);
    const request = repeatable('midway');
    const problem = await series.write(wanting(disturbed(all, 250, steal)), request).catch((error: unknown) => error);
    expect(problem).toMatchObject({
      code: 'key-taken',
      detail: {
        errors: [{ pointer: '/items/300' }],
        changesets: [expect.any(String)],
        detail: expect.stringContaining('Changesets applied before the failure: 1.'),
      },
    });
    expect(await keysOfProject()).toHaveLength(201);
    await expect(series.findFinished(request)).resolves.toBeUndefined();

    const rest = all.slice(200).filter(({ key }) => key !== keyOf(301));
    const answers = await series.write(wanting(rest), request);
    expect(lengths(answers)).toEqual([200, 200, 49]);
    expect(answers[0]?.id).toBe((problem as { detail: { changesets: string[] } }).detail.changesets[0]);
    expect(await keysOfProject()).toHaveLength(450);
    expect(await series.findFinished(request)).toEqual(answers);
  });

  it('applies a retried request only once', async () => {
    const first = await series.write(wanting(creations(201)), repeatable('once'));
    expect(await series.write(wanting([]), repeatable('once'))).toEqual(first);
    const other = { ...repeatable('once'), fingerprint: 'other' };
    await expect(series.findFinished(other)).rejects.toMatchObject({ code: 'idempotency-mismatch' });
  });
});

describe('ChangesetSeries.dryRun', () => {
  it('returns the diff and errors of each changeset without writing', async () => {
    const { key } = await world.aConfig(project, schema);
    const update = { projectId: project.id, key, operation: 'update', content: { port: 2 }, expectedVersion: 1 };
    const items = [...creations(199), update as WantedChange, creation(200, 'x')];
    const [first, second, ...others] = await series.dryRun(wanting(items), asAdmin());
    expect(others).toEqual([]);
    expect(first).toMatchObject({ valid: true, title: 'Many', note: 'why', revertedBy: null });
    expect(JSON.parse(JSON.stringify(first?.items.at(-1)))).toMatchObject({
      ...{ key, version: 2, previousVersion: 1, errors: [] },
      changes: [{ pointer: '/port', kind: 'changed', before: 8080, after: 2 }],
    });
    expect(second).toMatchObject({ valid: false, items: [{ errors: [{ pointer: '/items/200/content/port' }] }] });
    expect(await keysOfProject()).toEqual([key]);
  });

  it('omits values that exceed the response size limit', async () => {
    const any = await world.aSchema({});
    const items = creations(3).map((item) => ({ ...item, schemaId: any.id, content: 'x'.repeat(30_000) }));
    const [answer] = await series.dryRun(wanting(items as WantedChange[]), asAdmin());
    const changes = answer?.items.map((item) => JSON.parse(item.changes.text) as object[]);
    expect(changes?.map(([change]) => Object.keys(change ?? {}))).toEqual([
      ['pointer', 'kind', 'after'],
      ['pointer', 'kind', 'after'],
      ['pointer', 'kind', 'isCut'],
    ]);
  });
});
