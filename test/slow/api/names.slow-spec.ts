import { sharedWorld } from '../../support/runner/shared-node';
import {
  adminEmail,
  type Session,
  type TestProject,
  type TestSchema,
  unique,
  type World,
} from '../../support/node/world';

type Caller = Pick<Session, 'accessToken'>;

let world: World;
let shop: TestProject;
let schema: TestSchema;
beforeAll(async () => {
  world = await sharedWorld();
  [shop, schema] = [await world.aProject(), await world.aSchema()];
});

const loginOf = (email: string): string => email.split('@')[0] ?? '';

/** Returns the names of a config's creator and last editor from every route that reports them. */
async function namesFor(reader: Caller, key: string): Promise<readonly (readonly [string | null, string | null])[]> {
  const get = async (path: string) => (await world.as(reader, 'get', path).expect(200)).body;
  const configsUrl = `/v1/projects/${shop.id}/configs`;
  const views = [
    await get(`${configsUrl}/${key}`),
    (await get(`${configsUrl}?prefix=${key}`)).items[0],
    (await get(`${configsUrl}?q=${key}&include=content`)).items[0],
    (await get(`/v1/configs?q=${key}`)).items[0],
  ];
  const [newest, oldest] = (await get(`${configsUrl}/${key}/revisions`)).items;
  expect(await get(`${configsUrl}/${key}/revisions/1`)).toEqual(oldest);
  return [
    ...views.map(({ createdByName, updatedByName }) => [createdByName, updatedByName] as const),
    [oldest.createdByName, newest.createdByName],
  ];
}

describe('the author of a change', () => {
  it('is shown by email address to users who may see it, and by login name to all others', async () => {
    const [editor, viewer, lead] = [
      await world.aMember(shop, 'editor'),
      await world.aMember(shop, 'viewer'),
      await world.aMember(shop, 'admin'),
    ];
    const { key } = await world.aConfig(shop, schema);
    const path = `/v1/projects/${shop.id}/configs/${key}`;
    const change = { content: { port: 1 }, expectedVersion: 1 };
    const changed = await world.as(editor, 'put', path).send(change).expect(200);
    expect(changed.body).toMatchObject({ createdByName: loginOf(adminEmail), updatedByName: editor.email });

    const token = await world.as(viewer, 'post', `/v1/users/${viewer.userId}/tokens`).send({ name: unique('ci') });
    const tokenSession = { accessToken: token.body.token };
    const everywhere = <T>(names: T): readonly T[] => Array.from({ length: 5 }, () => names);
    // A system administrator is not a project member, so the member list does not reveal their address.
    expect(await namesFor(viewer, key)).toEqual(everywhere([loginOf(adminEmail), editor.email]));
    expect(await namesFor(lead, key)).toEqual(everywhere([adminEmail, editor.email]));
    expect(await namesFor(world.admin, key)).toEqual(everywhere([adminEmail, editor.email]));
    expect(await namesFor(tokenSession, key)).toEqual(everywhere([loginOf(adminEmail), loginOf(editor.email)]));

    await world.asAdmin('delete', `/v1/projects/${shop.id}/roles/${editor.userId}`).expect(204);
    expect(await namesFor(viewer, key)).toEqual(everywhere([loginOf(adminEmail), loginOf(editor.email)]));
    await world.asAdmin('delete', `/v1/users/${editor.userId}`).expect(204);
    expect(await namesFor(lead, key)).toEqual(everywhere([adminEmail, null]));
  });

  it('is named the same way in changesets', async () => {
    const [viewer, lead] = [await world.aMember(shop, 'viewer'), await world.aMember(shop, 'admin')];
    const { key } = await world.aConfig(shop, schema);
    const item = { projectId: shop.id, key, operation: 'update', content: { port: 2 }, expectedVersion: 1 };
    const changeset = { title: 'Move', items: [item] };
    const dryRun = await world.asAdmin('post', '/v1/changesets').send({ ...changeset, dryRun: true });
    const created = await world.asAdmin('post', '/v1/changesets').send(changeset).expect(201);
    for (const { body } of [dryRun, created]) expect(body).toMatchObject({ createdByName: adminEmail });
    for (const [reader, name] of [
      [viewer, loginOf(adminEmail)],
      [lead, adminEmail],
    ] as const) {
      const listed = await world.as(reader, 'get', `/v1/changesets?projectId=${shop.id}&limit=1`).expect(200);
      const found = await world.as(reader, 'get', `/v1/changesets/${created.body.id}`).expect(200);
      expect([listed.body.items[0].createdByName, found.body.createdByName]).toEqual([name, name]);
    }
  });
});

describe('the last change in a project', () => {
  it('is reported to project members, including deletions', async () => {
    const [busy, quiet, hidden] = [await world.aProject(), await world.aProject(), await world.aProject()];
    const viewer = await world.aMember(busy, 'viewer');
    const lead = await world.aMember(busy, 'admin');
    const { key } = await world.aConfig(busy, schema);
    await world.aConfig(busy, schema);
    await world.aConfig(hidden, schema);
    await world.as(lead, 'delete', `/v1/projects/${busy.id}/configs/${key}`).expect(204);
    const path = `/v1/configs/last-changes?projectIds=${[busy, quiet, hidden].map(({ id }) => id).join()},none`;
    const { body } = await world.as(viewer, 'get', path).expect(200);
    const { items: revisions } = (await world.as(lead, 'get', `/v1/projects/${busy.id}/configs/${key}/revisions`)).body;
    const { createdAt } = revisions[0];
    const last = { projectId: busy.id, key, version: 2, operation: 'delete', createdAt, createdByName: lead.email };
    expect(body).toEqual({ items: [{ ...last, createdBy: lead.userId }] });
    expect((await world.asAdmin('get', path).expect(200)).body.items).toHaveLength(2);
  });

  it('can come from an environment that the caller can see', async () => {
    const busy = await world.aProject();
    const viewer = await world.aMember(busy, 'viewer');
    const baseConfig = await world.aConfig(busy, schema);
    const created = world.asAdmin('post', `/v1/projects/${busy.id}/environments`).send({ name: 'live' });
    const live = { ...busy, ...(await created.expect(201)).body };
    const override = await world.aConfig(live, schema);
    const last = async (reader: Caller, query: string) =>
      (await world.as(reader, 'get', `/v1/configs/last-changes?projectIds=${busy.id}${query}`).expect(200)).body.items;
    expect(await last(world.admin, '&environments=true')).toMatchObject([
      { projectId: busy.id, environment: 'live', key: override.key },
    ]);
    for (const query of ['', '&environments=false']) {
      const [{ key, environment }] = await last(world.admin, query);
      expect([key, environment]).toEqual([baseConfig.key, undefined]);
    }
    await world.asAdmin('delete', `/v1/projects/${live.id}/roles/${viewer.userId}`).expect(204);
    expect(await last(viewer, '&environments=true')).toMatchObject([{ key: baseConfig.key }]);
  });
});

describe('the schema of a config', () => {
  it('is named in revisions, changesets and dry runs', async () => {
    const [before, after] = [await world.aSchema({}), await world.aSchema({})];
    const { key } = await world.aConfig(shop, before);
    const path = `/v1/projects/${shop.id}/configs/${key}`;
    const update = { projectId: shop.id, key, operation: 'update', content: { port: 8080 }, expectedVersion: 1 };
    const fresh = { projectId: shop.id, key: unique('fresh'), operation: 'create', schemaId: after.id, content: 1 };
    const changeset = { title: 'Other rules', items: [{ ...update, schemaId: after.id }, fresh] };
    const [old, next] = [before, after].map(({ id, name }) => ({ id, name, version: 1 }));
    const items = [
      { key, changes: [], previousSchema: old, schema: next },
      { key: fresh.key, previousSchema: null, schema: next },
    ];
    const dryRun = await world.asAdmin('post', '/v1/changesets').send({ ...changeset, dryRun: true });
    expect(dryRun.body).toMatchObject({ valid: true, items });
    const created = await world.asAdmin('post', '/v1/changesets').send(changeset).expect(201);
    const found = await world.asAdmin('get', `/v1/changesets/${created.body.id}`).expect(200);
    expect(found.body).toMatchObject({ items });

    expect((await world.asAdmin('get', path).expect(200)).body).toMatchObject({ schemaName: after.name });
    const diff = await world.asAdmin('get', `${path}/diff?from=1&to=2`).expect(200);
    expect(diff.body).toEqual({ from: 1, to: 2, previousSchema: old, schema: next, patch: [], changes: [] });
    await world.asAdmin('delete', `/v1/schemas/${before.id}`).expect(204);
    const { items: revisions } = (await world.asAdmin('get', `${path}/revisions`).expect(200)).body;
    expect(revisions.map(({ schemaName }: { schemaName: string | null }) => schemaName)).toEqual([after.name, null]);

    const deletion = { title: 'Away', items: [{ projectId: shop.id, key, operation: 'delete' }] };
    const deletionPreview = await world.asAdmin('post', '/v1/changesets').send({ ...deletion, dryRun: true });
    expect(deletionPreview.body.items).toMatchObject([{ previousSchema: next, schema: null }]);
  });

  it('is the attempted one if a dry run reports errors', async () => {
    const strict = await world.aSchema({ type: 'string' });
    const { key } = await world.aConfig(shop, schema);
    const item = { projectId: shop.id, key, operation: 'update', content: 1, expectedVersion: 1, schemaId: strict.id };
    const changeset = { title: 'Wrong', items: [item], dryRun: true };
    const { body } = await world.asAdmin('post', '/v1/changesets').send(changeset).expect(200);
    expect(body.items).toMatchObject([
      {
        previousSchema: { id: schema.id },
        schema: { id: strict.id, name: strict.name },
        errors: [{ keyword: 'type' }],
      },
    ]);
  });
});

describe('an audit record', () => {
  it('names its subject and project', async () => {
    const lead = await world.aMember(shop, 'admin');
    const live = (await world.as(lead, 'post', `/v1/projects/${shop.id}/environments`).send({ name: 'live' })).body;
    const { key } = await world.aConfig(live, schema);
    const member = await world.aMember(live, 'viewer');
    const recordsOf = async (projectId: string, command: string) => {
      const path = `/v1/audit?projectId=${projectId}&command=${command}`;
      return (await world.as(lead, 'get', path).expect(200)).body.items;
    };
    const location = { projectId: live.id, projectName: shop.name, environment: 'live' };
    expect(await recordsOf(live.id, 'config')).toMatchObject([
      { command: 'config.create@1', subject: { type: 'config', id: key, name: key, ...location } },
    ]);
    expect(await recordsOf(live.id, 'role')).toMatchObject([
      { subject: { type: 'role', id: member.userId, name: member.email, ...location } },
    ]);
    expect(await recordsOf(shop.id, 'environment')).toMatchObject([
      { subject: { id: live.id, name: 'live', projectId: shop.id, projectName: shop.name, environment: null } },
    ]);
    await world.as(lead, 'delete', `/v1/projects/${live.id}`).expect(204);
    const { items } = (await world.asAdmin('get', `/v1/audit?projectId=${live.id}&command=role`).expect(200)).body;
    const deletedSubject = { name: member.email, projectName: null, environment: null };
    expect(items).toMatchObject([{ subject: deletedSubject }]);
  });

  it('names the user for a login, which has no actor', async () => {
    const user = await world.aUser();
    const { items } = (await world.asAdmin('get', '/v1/audit?command=session.begin&limit=1').expect(200)).body;
    expect(items).toMatchObject([
      { actorEmail: null, subject: { type: 'user', name: user.email, projectId: null, projectName: null } },
    ]);
  });
});
