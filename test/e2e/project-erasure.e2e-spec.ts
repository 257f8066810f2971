import { maxRowsPerPart } from '../../apps/server/src/changes/retention/deleted-projects/deleted-projects.service';
import { ConsensusNode } from '../../apps/server/src/storage/consensus/consensus-node';
import { deleteAndPurge } from '../support/changes/purged-projects';
import { replace, ValueChanges } from '../support/changes/value-changes';
import { CommandLine, like } from '../support/cli/command-line';
import { expectProblem } from '../support/http/problem';
import { aWorld, type TestProject, type TestSchema, unique, type World } from '../support/node/world';
import { queryOnce } from '../support/postgres/postgres-directory';
import { downloadBackup, tablesContaining } from '../support/storage/stored-values';

let world: World;
let schema: TestSchema;
beforeAll(async () => {
  world = await aWorld();
  schema = await world.aSchema({});
});
afterAll(() => world.close());
afterEach(() => expect(world.fatal).toEqual([]));

const post = (path: string, body: object = {}) => world.asAdmin('post', path).send(body);
const erase = ({ id }: Pick<TestProject, 'id'>) => post(`/v1/deleted-projects/${id}/erasures`);
const tablesWith = (value: string) => tablesContaining((text) => queryOnce(world.databaseUrl, text), value);
const erasableIds = async (): Promise<readonly string[]> =>
  (await world.asAdmin('get', '/v1/deleted-projects').expect(200)).body.items.map(({ id }: TestProject) => id);

async function aProjectWith(value: string): Promise<ValueChanges> {
  const menu = new ValueChanges(world, await world.aProject());
  await menu.create({ url: value }, schema.id);
  return menu;
}

async function anEnvironmentOf({ project }: ValueChanges): Promise<TestProject> {
  const { body } = await post(`/v1/projects/${project.id}/environments`, { name: 'staging' }).expect(201);
  await post(`/v1/projects/${body.id}/promotions`).expect(200);
  return body;
}

it("erases a deleted project's values from every table and new backup, with its environments and nothing else", async () => {
  const [leaked, kept] = [unique('leaked'), unique('kept')];
  const [menu, other, alsoDeleted] = [
    await aProjectWith(leaked),
    await aProjectWith(kept),
    await aProjectWith(`${kept}-too`),
  ];
  await anEnvironmentOf(menu);
  const { clock } = world.app.get(ConsensusNode);
  const inAnHour = new Date(clock.now + 3_600_000).toISOString();
  const scheduled = await menu.open([replace('/url', `${leaked}-2`)], { publishAt: inAnHour });
  await post(`/v1/requests/${scheduled}/comments`, { text: `Was it ${leaked}?` }).expect(200);
  await post(`/v1/requests/${scheduled}/withdraw`).expect(200);
  const { hash } = await menu.request(scheduled);
  await menu.open([replace('/url', 'temporary')], { until: inAnHour });
  // This takes the value over, which stores the original.
  await menu.put({ url: 'next' });
  await deleteAndPurge(world, menu.project, alsoDeleted.project);
  expect(await erasableIds()).toEqual([menu.project.id, alsoDeleted.project.id]);
  expect(await tablesWith(leaked)).toEqual(['config_revisions', 'request_comments', 'request_items', 'takeovers']);
  expect(await tablesWith(hash)).toContain('closed_requests');

  const purgeLog = jest.spyOn(world.app.get(ConsensusNode).log as Required<ConsensusNode['log']>, 'purge');
  await erase(menu.project).expect(200, { isComplete: true });
  expect(await tablesWith(leaked)).toEqual([]);
  expect(await tablesWith(hash)).not.toContain('closed_requests');
  expect(purgeLog).toHaveBeenCalled();
  expect((await downloadBackup(world.url, `Bearer ${world.admin.accessToken}`)).text).not.toContain(leaked);
  expect((await world.asAdmin('get', `${other.path}/revisions/1`)).body.content).toEqual({ url: kept });
  expect(await tablesWith(`${kept}-too`)).toEqual(['config_revisions']);
  expect(await erasableIds()).toEqual([alsoDeleted.project.id]);
  expect((await world.asAdmin('get', '/v1/audit/verify').expect(200)).body).toMatchObject({ valid: true });
});

it('refuses a project that exists, can still be restored, or never existed', async () => {
  const { project } = await aProjectWith('value');
  expectProblem(await erase(project), 409, 'version-in-use');
  await world.asAdmin('delete', `/v1/projects/${project.id}`).expect(204);
  expectProblem(await erase(project), 409, 'version-in-use');
  expectProblem(await erase({ id: 'unknown' }), 404, 'project-not-found');
});

it('erases a long history in several parts', async () => {
  const leaked = unique('long');
  const { project } = await aProjectWith(leaked);
  await post(`/v1/projects/${project.id}/configs`, { key: 'last', schemaId: schema.id, content: leaked }).expect(201);
  await world.asAdmin('get', `/v1/projects/${project.id}/configs/last/revisions`).expect(200);
  // Copies of the first version fill a part, and are faster to write than real ones.
  await queryOnce(
    world.databaseUrl,
    `INSERT INTO config_revisions (project_id, key, version, operation, content, schema_id, schema_version, mod_index, created_at)
     SELECT project_id, key || n, version, operation, content, schema_id, schema_version, mod_index, created_at
     FROM config_revisions, generate_series(1, ${maxRowsPerPart}) AS n WHERE project_id = '${project.id}' AND key = 'menu'`,
  );
  await deleteAndPurge(world, project);
  await erase(project).expect(200, { isComplete: true });
  expect(await tablesWith(leaked)).toEqual([]);
  const parts = await queryOnce(world.databaseUrl, `SELECT FROM project_erasures WHERE project_id = '${project.id}'`);
  expect(parts).toHaveLength(2);
});

it('cg project erase lists a deleted environment, and erases it after a confirmation', async () => {
  const menu = await aProjectWith('value');
  const { id } = await anEnvironmentOf(menu);
  await deleteAndPurge(world, { id });
  const shell = CommandLine.in(world, menu.project);
  try {
    expect(await shell.cg('project', 'erase')).toMatchObject({
      code: 0,
      out: like(new RegExp(`${id} .* staging .* ${menu.project.name}`)),
    });
    expect(await shell.cg('project', 'erase', id)).toMatchObject({ code: 2, err: like(/Add --yes/) });
    expect(await shell.cg('project', 'erase', id, '--yes')).toMatchObject({
      code: 0,
      err: like(/^Erased the history/),
    });
    expect(await erasableIds()).not.toContain(id);
    expect((await world.asAdmin('get', `${menu.path}/revisions/1`)).body.content).toEqual({ url: 'value' });
  } finally {
    shell.remove();
  }
});
