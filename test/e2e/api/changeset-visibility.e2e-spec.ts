import { Changesets, update } from '../../support/changes/changesets';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { type Session, type TestProject, unique, type World } from '../../support/node/world';

interface AuditItem {
  readonly outcome: string;
  readonly subject: { readonly id: string };
}

let world: World;
let changesets: Changesets;
beforeAll(async () => {
  world = await sharedWorld();
  changesets = new Changesets(world, await world.aSchema());
});

describe("a user with access to only one of a changeset's projects", () => {
  it("sees only that project's items in lists, in the changeset and in the audit log", async () => {
    const [visible, hidden] = [await world.aProject(), await world.aProject()];
    const [admin, stranger] = [await world.aMember(visible, 'admin'), await world.aUser()];
    const [key, other] = [await changesets.aConfig(visible), await changesets.aConfig(hidden)];
    const { body: created } = await changesets.post([update(hidden, other, 1), update(visible, key, 1)]).expect(201);

    const listed = await world.as(admin, 'get', '/v1/changesets').expect(200);
    const found = await world.as(admin, 'get', `/v1/changesets/${created.id}`).expect(200);
    for (const { items } of [listed.body.items[0], found.body])
      expect(items).toMatchObject([{ projectId: visible.id, key }]);
    const { body: audit } = await world.as(admin, 'get', `/v1/audit?projectId=${visible.id}&limit=1`).expect(200);
    expect(audit.items).toMatchObject([
      {
        index: created.index,
        command: 'changeset.apply@4',
        subject: { type: 'changeset', id: created.id, projectId: null },
      },
    ]);
    for (const response of [listed, found, { text: JSON.stringify(audit) }])
      for (const secret of [hidden.id, hidden.name, other]) expect(response.text).not.toContain(secret);
    expectProblem(await world.as(admin, 'post', `/v1/changesets/${created.id}/revert`), 403, 'forbidden');

    expectProblem(await world.as(stranger, 'get', `/v1/changesets/${created.id}`), 404, 'changeset-not-found');
    expectProblem(await world.as(stranger, 'get', `/v1/changesets?projectId=${visible.id}`), 404, 'project-not-found');
    expect((await world.as(stranger, 'get', '/v1/changesets').expect(200)).body).toEqual({
      items: [],
      nextCursor: null,
    });
  });

  it('cannot apply a changeset that includes the other project', async () => {
    const [singleProjectId, foreign] = [await world.aProject(), await world.aProject()];
    const admin = await world.aMember(singleProjectId, 'admin');
    const [key, other] = [await changesets.aConfig(singleProjectId), await changesets.aConfig(foreign)];
    const rejected = expectProblem(
      await changesets.post([update(singleProjectId, key, 1), update(foreign, other, 1)], {}, admin),
      404,
      'project-not-found',
    );
    expect(rejected.errors).toMatchObject([{ pointer: '/items/1' }]);
    expect((await changesets.configOf(singleProjectId, key)).body.version).toBe(1);
  });
});

describe('a changeset rejected with a version conflict', () => {
  it("appears in its projects' audit logs only for users who can see all of them", async () => {
    const [one, other] = [await world.aProject(), await world.aProject()];
    const [bothProjectsUser, oneProjectUser] = [await world.aMember(one, 'admin'), await world.aMember(one, 'admin')];
    const role = { userId: bothProjectsUser.userId, role: 'viewer' };
    await world.asAdmin('post', `/v1/projects/${other.id}/roles`).send(role).expect(201);
    const [crossProjectId, singleProjectId] = [
      await changesets.proposeConflicting(one, other),
      await changesets.proposeConflicting(one),
    ];
    const rejectionsSeenBy = async (session: Pick<Session, 'accessToken'>, { id }: TestProject) => {
      const path = `/v1/audit?projectId=${id}&command=changeset.apply`;
      const { body } = await world.as(session, 'get', path).expect(200);
      return body.items.map(({ outcome, subject }: AuditItem) => [outcome, subject.id]);
    };
    const [crossProjectRecord, singleProjectRecord] = [crossProjectId, singleProjectId].map((id) => ['rejected', id]);
    expect(await rejectionsSeenBy(world.admin, one)).toEqual([singleProjectRecord, crossProjectRecord]);
    expect(await rejectionsSeenBy(world.admin, other)).toEqual([crossProjectRecord]);
    expect(await rejectionsSeenBy(bothProjectsUser, one)).toEqual([singleProjectRecord, crossProjectRecord]);
    expect(await rejectionsSeenBy(oneProjectUser, one)).toEqual([singleProjectRecord]);
  });
});

describe('listing changesets', () => {
  it('paginates, newest first', async () => {
    const project = await world.aProject();
    const viewer = await world.aMember(project, 'viewer');
    const created: string[] = [];
    for (const _ of [1, 2, 3])
      created.unshift((await changesets.post([changesets.create(project, unique('new'))]).expect(201)).body.id);
    const listedIds: string[] = [];
    for (let path = '?limit=2', pages = 0; path !== ''; pages++) {
      const { body } = await world.as(viewer, 'get', `/v1/changesets${path}`).expect(200);
      listedIds.push(...body.items.map(({ id }: { id: string }) => id));
      path = body.nextCursor === null ? '' : `?limit=2&cursor=${body.nextCursor}`;
      expect(pages).toBeLessThan(2);
    }
    expect(listedIds).toEqual(created);
  });
});
