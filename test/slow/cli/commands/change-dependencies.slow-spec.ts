import { ChangeRequests } from '../../../support/changes/change-requests';
import { update } from '../../../support/changes/changesets';
import { CommandLine, like } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { TestProject, TestSchema, World } from '../../../support/node/world';

let world: World;
let schema: TestSchema;
let requests: ChangeRequests;
let project: TestProject;
let admin: CommandLine;

beforeAll(async () => {
  world = await sharedWorld();
  schema = await world.aSchema({});
  requests = new ChangeRequests(world, schema);
});
beforeEach(async () => {
  project = await world.aProject();
  await world.aConfig(project, schema, 'web', { port: 1 });
  admin = new CommandLine({ CG_URL: world.url, CG_TOKEN: world.admin.accessToken, CG_PROJECT: project.name });
});
afterEach(() => admin.remove());

it('shows the approvals of each project, and warns before undoing half of the approved change', async () => {
  const others = [await world.aProject(), await world.aProject()];
  const reviewer = await world.aUser();
  for (const other of others) {
    await world.aConfig(other, schema, 'web', { port: 1 });
    const grant = { userId: reviewer.userId, role: 'editor' };
    await world.asAdmin('post', `/v1/projects/${other.id}/roles`).send(grant).expect(201);
  }
  for (const each of [project, ...others]) await requests.protect(each).expect(200);
  const items = [project, ...others].map((each) => update(each, 'web', 2));
  const { id } = (await requests.open(world.admin, items)).body;
  await requests.decide(id, 'approve', await world.aMember(project, 'editor'));
  const { out } = await admin.cg('requests', 'show', id);
  const otherNames = others.map(({ name }) => name).toSorted();
  expect(out).toContain('open: 1 of 3 projects approved.');
  expect(out).toContain(`${project.name}: approved (`);
  expect(out).toContain(`${otherNames.join(', ')}: 0 of 1 approvals. Can approve: ${reviewer.email}`);
  expect((await admin.cg('requests', '-p', project.name)).out).toContain('1 of 3 projects');
  await requests.decide(id, 'approve', reviewer);
  await requests.decide(id, 'publish', world.admin);
  expect(await admin.cg('rollback', 'web')).toMatchObject({
    code: 0,
    err: like(/undoes only part of the approved change/),
  });
  expect((await admin.cg('activity')).out).toContain('(partly undone)');
});

it('exits with 1 if an undo cannot reach a deleted project', async () => {
  const other = await world.aProject();
  await world.aConfig(other, schema, 'web', { port: 1 });
  const { index } = (await requests.post([update(project, 'web', 2), update(other, 'web', 2)]).expect(201)).body;
  await world.asAdmin('delete', `/v1/projects/${other.id}`).expect(204);
  expect(await admin.cg('undo', String(index))).toMatchObject({
    code: 1,
    err: like(/^Leaving a deleted project alone.*\nChanged 1 config\.\n.*cannot be fully undone/),
  });
});

it('names a secret that a rollback cannot restore', async () => {
  const setSecret = (value: string) =>
    world.asAdmin('put', `/v1/projects/${project.id}/secrets/password`).send({ value });
  await setSecret('good');
  const content = { password: { $secret: 'password' } };
  const path = `/v1/projects/${project.id}/configs/web`;
  const { updatedAt } = (await world.asAdmin('put', path).send({ content, expectedVersion: 1 }).expect(200)).body;
  await admin.cg('get', 'web');
  await setSecret('bad');
  const named = { code: 1, err: like(/cg secret set password/) };
  expect(await admin.cg('rollback', 'web')).toMatchObject({ err: named.err });
  expect(await admin.cg('rollback', '--as-of', updatedAt, '--yes')).toMatchObject(named);
  expect(await admin.cg('compare', '--as-of', updatedAt)).toMatchObject({
    code: 1,
    out: like(/secret password has a new value/),
  });
  expect((await requests.configOf(project, 'web')).body.content).toEqual(content);
});

it('lists the open change requests of a deleted user, and reopens one', async () => {
  await requests.protect(project).expect(200);
  const author = await world.aMember(project, 'editor');
  const { id } = (await requests.open(author, [update(project, 'web', 2)]).expect(201)).body;
  const deleted = await admin.cg('user', 'delete', author.email, '--yes');
  expect(deleted.err).toContain(`${id.slice(0, 8)}  Raise the port`);
  expect(await admin.cg('requests', 'reopen', id)).toMatchObject({ code: 0, err: like(/as your change request/) });
});
