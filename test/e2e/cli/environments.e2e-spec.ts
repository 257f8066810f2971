import { CommandLine, like } from '../../support/cli/command-line';
import { sharedWorld } from '../../support/runner/shared-node';
import { type TestProject, unique, type World } from '../../support/node/world';

let world: World;
let project: TestProject;
let schema: string;
let shell: CommandLine;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  project = await world.aProject();
  schema = unique('service');
  await world.aSchema(undefined, schema);
  shell = CommandLine.in(world, project);
});
afterEach(() => shell.remove());

const success = { code: 0, err: '' };
const createConfig = (key: string, content: unknown): Promise<unknown> =>
  shell.cg('set', key, JSON.stringify(content), '--schema', schema);

describe('environments', () => {
  it("set creates a config that the base has with the base's schema, and promotions then reach it", async () => {
    await createConfig('app', { port: 1, host: 'a' });
    await shell.cg('env', 'create', 'production');
    const inProduction = ['-p', `${project.name}/production`];
    shell.write('.env', 'port=9\nhost=a\n');
    expect(await shell.cg('set', 'app', '-f', '.env', ...inProduction)).toMatchObject({
      code: 0,
      out: 'Created app at version 1.\n',
    });
    await shell.cg('set', 'app', '{"port": 2, "host": "b"}');
    expect(await shell.cg('promote', 'production')).toMatchObject({ code: 0 });
    expect((await shell.cg('get', 'app', '--raw', ...inProduction)).out).toBe('{"port":9,"host":"b"}\n');
  });

  it('env create and promote preview and apply changes, and keep overrides', async () => {
    await createConfig('app', { port: 1 });
    const created = await shell.cg('env', 'create', 'production');
    expect(created).toMatchObject({ code: 0, out: like(/^cfg_.{43}\n$/) });
    expect((await shell.cg('env', 'list')).out).toMatch(/^NAME .*\nproduction .*\n$/);
    const dryRun = await shell.cg('promote', 'production', '--dry-run');
    expect(dryRun).toMatchObject({ code: 0, out: 'create app 1\n    + {"port":1}\n' });
    expect(await shell.cg('promote', 'production', '--note', 'go')).toMatchObject({ code: 0, out: 'create app 1\n' });
    const inProduction = ['-p', `${project.name}/production`];
    const other = unique('other');
    await world.aSchema({}, other);
    const switched = await shell.cg('set', 'app', '{"port":1}', '--schema', other);
    expect(switched.out).toBe(`Updated app to version 2.\n  schema changed to ${other}\n`);
    const schemaChange = await shell.cg('promote', 'production', '--dry-run');
    expect(schemaChange).toMatchObject({
      code: 0,
      out: like(new RegExp(`^update app 2\\n    schema .* 1 → ${other} 1\\n$`)),
    });
    expect(await shell.cg('promote', 'production')).toMatchObject({ code: 0 });
    expect(await shell.cg('set', 'app#/port', '9', ...inProduction)).toMatchObject(success);
    await shell.cg('set', 'app#/port', '2');
    const promotion = await shell.cg('promote', 'production', 'app');
    expect(promotion).toMatchObject({ code: 0, err: like(/keeps its override of app\/port: 9, not 2/) });
    expect((await shell.cg('get', 'app', '--raw', ...inProduction)).out).toBe('{"port":9}\n');
    const differing = { code: 1, out: '~ app\n    /port 9 → 2\n', err: '' };
    expect(await shell.cg('compare', 'production')).toEqual(differing);
    expect(await shell.cg('promote', 'prod')).toMatchObject({
      code: 2,
      err: like(/Available environments: production/),
    });
  });

  it('opens a change request for a promotion whose body exceeds 64 KiB', async () => {
    await createConfig('app', { port: 1 });
    const created = await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name: 'production' });
    const promotion = { projectId: created.body.id, keys: Array(12_000).fill('app') };
    const { status, body } = await world.asAdmin('post', '/v1/requests').send({ title: 'Promote', promotion });
    expect({ status, body }).toMatchObject({ status: 201, body: { items: [{ key: 'app' }] } });
  });

  it("promote --from promotes another environment's versions, not later ones", async () => {
    await createConfig('app', { port: 1 });
    for (const name of ['staging', 'production']) await shell.cg('env', 'create', name);
    expect(await shell.cg('promote', 'staging')).toMatchObject({ code: 0, out: 'create app 1\n' });
    await shell.cg('set', 'app#/port', '2');
    const fromStaging = ['promote', 'production', '--from', 'staging'];
    expect(await shell.cg(...fromStaging, '--dry-run')).toMatchObject({
      code: 0,
      out: 'create app 1\n    + {"port":1}\n',
      err: 'Dry run: the promotion to production is valid.\n',
    });
    expect(await shell.cg(...fromStaging)).toMatchObject({ code: 0, out: 'create app 1\n' });
    expect((await shell.cg('get', 'app', '--raw', '-p', `${project.name}/production`)).out).toBe('{"port":1}\n');
    const unknown = await shell.cg('promote', 'production', '--from', 'stagin');
    expect(unknown).toMatchObject({ code: 2, out: '', err: like(/stagin/) });
  });

  it('promote works for a member of the environment who can only view the base project', async () => {
    await createConfig('app', { port: 1 });
    await shell.cg('env', 'create', 'staging');
    const ada = await world.aUser();
    const { body } = await world.asAdmin('get', `/v1/projects/${project.id}/environments`).expect(200);
    for (const [id, role] of [
      [project.id, 'viewer'],
      [body.items[0].id, 'admin'],
    ])
      await world.asAdmin('post', `/v1/projects/${id}/roles`).send({ userId: ada.userId, role }).expect(201);
    const promoted = await shell.with({ CG_TOKEN: ada.accessToken }, '', 'promote', 'staging');
    expect(promoted).toMatchObject({ code: 0, out: 'create app 1\n' });
  });
});

it('promote warns if a dotted field hides an override from Spring clients', async () => {
  await shell.cg('schema', 'create', `${schema}.any`, '{}');
  await shell.cg('set', 'app', '{"retry": {"max": 1}}', '--schema', `${schema}.any`);
  await shell.cg('env', 'create', 'live');
  await shell.cg('promote', 'live');
  await shell.cg('set', 'app#/retry/max', '9', '-p', `${project.name}/live`);
  // The padding moves the check to the worker thread.
  await shell.cg('set', 'app', JSON.stringify({ retry: { max: 1 }, 'retry.max': 2, padding: 'x'.repeat(20_000) }));
  for (const flags of [['--dry-run'], []])
    expect(await shell.cg('promote', 'live', ...flags)).toMatchObject({
      code: 0,
      err: like(/^Warning: In app, \/retry\/max and \/retry\.max .* get only \/retry\.max\./),
    });
});
