import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import type { Session, TestProject, TestSchema, World } from '../../support/node/world';

let world: World;
let anySchema: TestSchema;
let project: TestProject;
beforeAll(async () => {
  world = await sharedWorld();
  anySchema = await world.aSchema({});
});
beforeEach(async () => void (project = await world.aProject()));

const create = ({ id }: TestProject, key: string, content: unknown, schema = anySchema) =>
  world.asAdmin('post', `/v1/projects/${id}/configs`).send({ key, schemaId: schema.id, content }).expect(201);
const update = ({ id }: TestProject, key: string, expectedVersion: number, content: unknown) =>
  world.asAdmin('put', `/v1/projects/${id}/configs/${key}`).send({ content, expectedVersion }).expect(200);
const compare = (left: string, right: string, rest = '', session: Pick<Session, 'accessToken'> = world.admin) =>
  world.as(session, 'get', `/v1/compare?left=${left}&right=${right}${rest}`);

describe('a comparison', () => {
  it('returns paginated diffs, optionally only for configs that differ', async () => {
    const other = await world.aProject();
    for (const key of ['a', 'c', 'e']) await create(project, key, { n: 1, list: [1, 2] });
    for (const key of ['b', 'c']) await create(other, key, { n: 1, list: [1, 2] });
    await create(other, 'e', { list: [1, 2, 3], n: 2 });
    const { body } = await compare(project.id, other.id).expect(200);
    const n = { n: 1, list: [1, 2] };
    expect(body).toMatchObject({
      items: [
        { key: 'a', differs: true, left: { version: 1 }, right: null, changes: [{ kind: 'removed', before: n }] },
        { key: 'b', differs: true, left: null, right: { version: 1 }, changes: [{ kind: 'added', after: n }] },
        { key: 'c', differs: false, left: { version: 1 }, right: { version: 1 }, changes: [] },
        {
          key: 'e',
          differs: true,
          changes: [
            { pointer: '/n', kind: 'changed', before: 1, after: 2 },
            { pointer: '/list/2', kind: 'added', after: 3 },
          ],
        },
      ],
      nextCursor: null,
    });
    const differingKeys: string[] = [];
    for (let cursor = ''; ;) {
      const page = (await compare(project.id, other.id, `&differing=true&limit=1${cursor}`).expect(200)).body;
      differingKeys.push(...page.items.map(({ key }: { key: string }) => key));
      if (page.nextCursor === null) break;
      cursor = `&cursor=${page.nextCursor}`;
    }
    expect(differingKeys).toEqual(['a', 'b', 'e']);
    expect((await compare(project.id, project.id, '&differing=true').expect(200)).body.items).toEqual([]);
  });

  it('compares points in time and ignores field order', async () => {
    await create(project, 'app', { a: 1, b: 1 });
    await create(project, 'back', 1);
    await create(project, 'moved', 1);
    const pointInTime = new Date().toISOString();
    await eventually('the clock has advanced', () => new Date().toISOString() > pointInTime);
    await update(project, 'app', 1, { b: 1, a: 1 });
    await update(project, 'back', 1, 2);
    await update(project, 'back', 2, 1);
    await create(project, 'new', 1);
    const other = await world.aSchema(true);
    const moved = { schemaId: other.id, content: 1, expectedVersion: 1 };
    await world.asAdmin('put', `/v1/projects/${project.id}/configs/moved`).send(moved).expect(200);
    const { items } = (await compare(`${project.id}@${pointInTime}`, project.id, '&differing=true').expect(200)).body;
    expect(items).toMatchObject([
      { key: 'moved', changes: [], left: { schema: { id: anySchema.id } }, right: { schema: { id: other.id } } },
      { key: 'new', left: null },
    ]);
    const reversed = (await compare(project.id, `${project.id}@${pointInTime}`, '&differing=true').expect(200)).body
      .items;
    expect(reversed).toMatchObject([{ key: 'moved' }, { key: 'new', right: null }]);
  });

  it("reports an environment's overrides and whether it is behind base", async () => {
    const path = `/v1/projects/${project.id}/environments`;
    const environments: TestProject[] = [];
    for (const name of ['staging', 'live'])
      environments.push((await world.asAdmin('post', path).send({ name }).expect(201)).body);
    const [first, second] = environments as [TestProject, TestProject];
    await create(project, 'app', { host: 'a', n: 1 });
    for (const { id } of environments)
      await world.asAdmin('post', `/v1/projects/${id}/promotions`).send({}).expect(200);
    await update(first, 'app', 1, { host: 'staging', n: 1 });
    await update(project, 'app', 1, { host: 'a', n: 2 });
    await world.asAdmin('post', `/v1/projects/${second.id}/promotions`).send({}).expect(200);
    const { items } = (await compare(first.id, second.id).expect(200)).body;
    expect(items).toMatchObject([
      {
        left: { baseVersion: 1, isOlder: true, ownValues: ['/host'] },
        right: { baseVersion: 2, isOlder: false, ownValues: [] },
        changes: [{ pointer: '/host' }, { pointer: '/n', before: 1, after: 2 }],
      },
    ]);
    const member = await world.aUser();
    for (const { id } of environments)
      await world
        .asAdmin('post', `/v1/projects/${id}/roles`)
        .send({ userId: member.userId, role: 'viewer' })
        .expect(201);
    const [memberView] = (await compare(first.id, second.id, '', member).expect(200)).body.items;
    expect(memberView.left).not.toHaveProperty('ownValues');
  });

  it('requires access to both sides and names the invalid parameter', async () => {
    const member = await world.aMember(project, 'viewer');
    const other = await world.aProject();
    await compare(project.id, project.id, '', member).expect(200);
    for (const [right, status, code] of [
      [other.id, 404, 'project-not-found'],
      ['nothing', 404, 'project-not-found'],
      [`${project.id}@soon`, 400, 'validation-failed'],
      [`${project.id}@2999-01-01T00:00:00Z`, 400, 'validation-failed'],
    ] as const) {
      const { errors } = expectProblem(await compare(project.id, right, '', member), status, code);
      expect(errors).toMatchObject([{ parameter: 'right' }]);
    }
  });
});
