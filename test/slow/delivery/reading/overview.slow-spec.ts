import type { OverviewDto } from '../../../../apps/server/src/views/overview/overview.dto';
import { ChangeRequests } from '../../../support/changes/change-requests';
import { eventually } from '../../../support/common/eventually';
import { longStages, Rollouts } from '../../../support/safety/rollouts';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { TestProject, TestSchema, World } from '../../../support/node/world';

let world: World;
let project: TestProject;
let schema: TestSchema;

beforeEach(async () => {
  world = await sharedWorld();
  project = await world.aProject();
  schema = await world.aSchema();
  await world.aConfig(project, schema, 'web', { port: 1 });
});

const anEnvironment = async (name: string): Promise<TestProject> =>
  (await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name }).expect(201)).body;
const overview = async (session = world.admin, { id } = project): Promise<OverviewDto['items']> =>
  (await world.as(session, 'get', `/v1/overview?ids=${id}`).expect(200)).body.items;
const connections = async () => (await overview())[0]?.environments[0]?.connections;

it('lists environments with their protection, except deleted ones', async () => {
  const [production, staging] = [await anEnvironment('production'), await anEnvironment('staging')];
  await new ChangeRequests(world, schema).protect(production).expect(200);
  await new Rollouts(world, production).setSafeguards({ stages: longStages }).expect(200);
  await world.asAdmin('delete', `/v1/projects/${staging.id}`).expect(204);
  const environments = [
    { id: project.id, environment: null, isProtected: false, requiresRollouts: false },
    { id: production.id, environment: 'production', isProtected: true, requiresRollouts: true },
  ];
  expect(await overview()).toMatchObject([{ name: project.name, environments }]);
});

it('shows only the projects and environments that the caller can read', async () => {
  const production = await anEnvironment('production');
  const [ofBase, ofProduction] = [await world.aMember(project, 'admin'), await world.aMember(production, 'viewer')];
  expect(await overview(ofBase)).toMatchObject([{ environments: [{ id: project.id }] }]);
  expect(await overview(ofProduction)).toEqual([]);
  expect(await overview(ofProduction, production)).toMatchObject([
    { parentName: project.name, environments: [{ id: production.id }] },
  ]);
  const { body } = await world
    .as(ofProduction, 'get', `/v1/projects?include=environments&ids=${project.id},${production.id}`)
    .expect(200);
  expect(body.items).toMatchObject([{ id: production.id }]);
});

it("groups by the caller's teams, then by other teams, across pages", async () => {
  const user = await world.aUser({ isAdmin: true });
  const prefix = project.name;
  const aTeam = async (name: string): Promise<{ id: string; name: string }> =>
    (
      await world
        .asAdmin('post', '/v1/teams')
        .send({ name: `${prefix} ${name}` })
        .expect(201)
    ).body;
  const [billing, platform, web] = [await aTeam('billing'), await aTeam('platform'), await aTeam('web')];
  for (const team of [platform, web])
    await world.asAdmin('put', `/v1/teams/${team.id}/members/${user.userId}`).expect(204);
  const aService = async (name: string, ...grants: readonly (readonly [{ id: string }, string])[]) => {
    const service = await world.aProject(`${prefix} ${name}`);
    for (const [{ id: teamId }, role] of grants)
      await world.asAdmin('post', `/v1/projects/${service.id}/team-roles`).send({ teamId, role }).expect(201);
    return service;
  };
  await aService('a', [billing, 'admin']);
  const direct = await aService('b');
  await aService('c', [platform, 'viewer'], [web, 'editor'], [billing, 'admin']);
  await aService('d', [platform, 'admin']);
  const grant = { userId: user.userId, role: 'viewer' };
  await world.asAdmin('post', `/v1/projects/${direct.id}/roles`).send(grant).expect(201);

  const pageAfter = async (cursor?: string | null): Promise<OverviewDto> =>
    (
      await world
        .as(user, 'get', '/v1/overview')
        .query({ grouped: true, q: `${prefix} `, limit: 3, cursor })
        .expect(200)
    ).body;
  const first = await pageAfter();
  const items = [...first.items, ...(await pageAfter(first.nextCursor)).items];
  expect(items.map(({ name, section, team }) => [name.at(-1), section, team?.id])).toEqual([
    ['d', 'team', platform.id],
    ['c', 'team', web.id],
    ['b', 'own', undefined],
    ['a', 'other', billing.id],
  ]);
});

it('marks a project as a template only while it has no configs', async () => {
  const named = await world.aProject(`${project.name}-template`);
  const copyable = await world.aProject();
  await world.asAdmin('put', `/v1/projects/${copyable.id}/delegation`).send({ adminsCopyProject: true }).expect(200);
  const isTemplate = async (each: TestProject) => (await overview(world.admin, each))[0]?.isTemplate;
  expect(await Promise.all([named, copyable, await world.aProject()].map(isTemplate))).toEqual([true, true, false]);
  await world.aConfig(named, schema);
  expect(await isTemplate(named)).toBe(false);
});

it('lists a share for the admins who may link it, until it is linked, and not after an unlink', async () => {
  const consumer = await world.aProject();
  const [admin, editor] = [await world.aMember(consumer, 'admin'), await world.aMember(consumer, 'editor')];
  const waitingFor = async (session = admin) => {
    const { body } = await world.as(session, 'get', '/v1/overview?waitingLinks=true&limit=1').expect(200);
    return (body as OverviewDto).waitingLinks?.filter((link) => link.consumer.projectId === consumer.id);
  };
  const share = () => world.asAdmin('put', `/v1/projects/${project.id}/shares/web/${consumer.id}`).expect(200);
  await share();
  expect(await waitingFor()).toMatchObject([{ key: 'web', source: { projectName: project.name } }]);
  expect(await waitingFor(editor)).toEqual([]);

  const linkPath = `/v1/projects/${consumer.id}/links/web`;
  await world.as(admin, 'put', linkPath).send({ sourceProjectId: project.id }).expect(200);
  expect(await waitingFor()).toEqual([]);
  await world.as(admin, 'delete', `${linkPath}?confirm=true`).expect(204);
  expect(await waitingFor()).toEqual([]);

  for (const each of [project, consumer]) await new ChangeRequests(world, schema).protect(each).expect(200);
  await share();
  expect(await waitingFor()).toHaveLength(1);
  // In a protected project, the user who shared a config cannot link it.
  expect(await waitingFor(world.admin)).toEqual([]);
});

it('counts instances until they disconnect', async () => {
  const rollouts = new Rollouts(world, project);
  await rollouts.connectMany(2);
  expect(await connections()).toMatchObject({
    instanceCount: 2,
    appCount: 1,
    apps: ['shop'],
    apiKeyUsedAt: expect.any(String),
  });
  await rollouts.close();
  await eventually(async () => (await connections())?.instanceCount === 0);
});

it.each(['/v1/read', '/v1/read/web', '/spring/web/default'])(
  'reports %s as a use of the API key, without an instance',
  async (path) => {
    expect(await connections()).toMatchObject({ apiKeyUsedAt: null });
    await world
      .http('get', path)
      .set(
        path.startsWith('/spring')
          ? { Authorization: `Basic ${btoa(`web:${project.apiKey}`)}` }
          : { 'X-API-Key': project.apiKey },
      )
      .expect(200);
    expect(await connections()).toMatchObject({ instanceCount: 0, apiKeyUsedAt: expect.any(String) });
  },
);

it('lists a halted rollout as unfinished until its change request is withdrawn', async () => {
  const rollouts = new Rollouts(world, project);
  await rollouts.connectMany(2);
  const item = {
    projectId: project.id,
    key: 'web',
    operation: 'update',
    expectedVersion: 1,
    content: { port: 2 },
  } as const;
  const { id } = (await new ChangeRequests(world, schema).open(world.admin, [item], { stages: longStages }).expect(201))
    .body;
  const list = async (only: string) =>
    (await world.asAdmin('get', `/v1/rollouts?projectId=${project.id}&only=${only}`).expect(200)).body.items;
  await rollouts.start(id);
  expect(await list('unfinished')).toMatchObject([{ state: 'running' }]);
  await rollouts.control(id, 'halt').send({}).expect(200);
  await rollouts.close();
  expect([await list('active'), await list('unfinished')]).toMatchObject([[], [{ state: 'halted' }]]);
  await world.asAdmin('post', `/v1/requests/${id}/withdraw`).send({}).expect(200);
  expect(await list('unfinished')).toEqual([]);
});
