import { codesPrintedIn } from '../../../support/changes/mistakes';
import { CommandLine } from '../../../support/cli/command-line';
import { type TestProject, unique, type World } from '../../../support/node/world';
import { sharedWorld } from '../../../support/runner/shared-node';

const values = { PORT: 8080, DB_PASSWORD: 'hidden #1', JWT_SECRET: 'hidden\n2' };
const references = {
  PORT: 8080,
  DB_PASSWORD: { $secret: 'app.DB_PASSWORD' },
  JWT_SECRET: { $secret: 'app.JWT_SECRET' },
};
let world: World;
let project: TestProject;
let shell: CommandLine;

beforeEach(async () => {
  world = await sharedWorld();
  project = await world.aProject();
  shell = CommandLine.in(world, project);
  shell.write('.env', 'PORT=8080\nDB_PASSWORD="hidden #1"\nJWT_SECRET="hidden\n2"\n');
});
afterEach(() => shell.remove());

async function setWithSecrets(...flags: readonly string[]) {
  const result = await shell.cg('set', 'app', '-f', '.env', '--secrets', '*_PASSWORD,JWT_SECRET', ...flags);
  expect(result.out + result.err).not.toContain('hidden');
  return result;
}

const get = async (path: string) => (await world.asAdmin('get', `/v1/projects/${project.id}/${path}`).expect(200)).body;
const secretNames = async (): Promise<readonly string[]> =>
  (await get('secrets')).items.map(({ name }: { name: string }) => name);
const servedContent = async (): Promise<unknown> =>
  (await world.http('get', `/v1/read/${project.apiKey}/app`).expect(200)).body.content;

it('stores the matching fields as secrets, which services get unchanged', async () => {
  expect(await setWithSecrets('--infer-schema')).toMatchObject({ code: 0 });
  expect((await get('configs/app')).content).toEqual(references);
  expect(await servedContent()).toEqual(values);
});

it('points out plain passwords, and moves them to secrets without printing their old values', async () => {
  const { code, err } = await shell.cg('set', 'app', '-f', '.env', '--infer-schema', '--accept', 'plain-password');
  expect([code, codesPrintedIn(err)]).toEqual([0, ['plain-password', 'plain-password']]);
  expect(err).toContain('--secrets');
  expect(await setWithSecrets('--publish-on-approval')).toMatchObject({ code: 0 });
  expect((await get('configs/app')).content).toEqual(references);
});

it('never rotates a secret, and says so', async () => {
  await setWithSecrets('--infer-schema');
  shell.write('.env', 'PORT=9090\nDB_PASSWORD=hidden3\nJWT_SECRET=hidden4\n');
  const warning = expect.stringContaining('cg secret set app.DB_PASSWORD');
  expect(await setWithSecrets()).toMatchObject({ code: 2, err: warning });
  expect(await setWithSecrets('--accept', 'secret-kept')).toMatchObject({ code: 0, err: warning });
  expect(await servedContent()).toEqual({ ...values, PORT: 9090 });
});

describe('a .env file for a config with secrets', () => {
  const keptLine =
    "app keeps DB_PASSWORD, JWT_SECRET, because the file cannot hold secret references. To remove one, run: cg unset 'app#/DB_PASSWORD'";
  const safeWayFirst = expect.stringMatching(
    /delete their lines from the file.*cg secret set NAME[^]*--accept secret-/,
  );
  beforeEach(() => setWithSecrets('--infer-schema'));

  it('is refused by cg set with its passwords, and keeps the secrets without them', async () => {
    expect(await shell.cg('set', 'app', '-f', '.env')).toMatchObject({ code: 2, err: safeWayFirst });
    expect(await setWithSecrets()).toMatchObject({ code: 2, err: safeWayFirst });
    shell.write('.env', 'PORT=9090\n');
    const kept = { code: 0, err: expect.stringContaining(keptLine) };
    expect(await shell.cg('set', 'app', '-f', '.env')).toMatchObject(kept);
    expect(await setWithSecrets()).toMatchObject(kept);
    expect(await servedContent()).toEqual({ ...values, PORT: 9090 });
  });

  it('is treated the same by cg apply, and cg pull leaves the references out of it', async () => {
    await shell.cg('pull', 'configs');
    await shell.bash('rm configs/app.json', {});
    shell.write('configs/app.env', shell.read('.env'));
    expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 2, err: safeWayFirst });
    shell.write('configs/app.env', 'PORT=9090\n');
    expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 0, err: expect.stringContaining(keptLine) });
    expect(await servedContent()).toEqual({ ...values, PORT: 9090 });
    await shell.cg('set', 'app#/PORT', '7070');
    expect(await shell.cg('pull', 'configs')).toMatchObject({ code: 0 });
    expect(shell.read('configs/app.env')).toBe('PORT=7070\n');
  });
});

it('leaves an existing secret of the same name alone', async () => {
  await shell.with({}, 'other', 'secret', 'set', 'app.DB_PASSWORD');
  await setWithSecrets('--infer-schema');
  expect((await get('configs/app')).content.DB_PASSWORD).toEqual({ $secret: 'app.DB_PASSWORD-2' });
  expect(await servedContent()).toEqual(values);
});

it('deletes its secrets again if the schema rejects one', async () => {
  const name = unique('long');
  await world.aSchema({ properties: { JWT_SECRET: { minLength: 32 } } }, name);
  expect(await setWithSecrets('--schema', name)).toMatchObject({ code: 1, err: expect.stringContaining('minLength') });
  expect(await secretNames()).toEqual([]);
});

it('can be repeated as a change request after a project with protected secrets rejected it', async () => {
  await world.aMember(project, 'editor');
  expect(await shell.cg('protect', project.name, '--secrets')).toMatchObject({ code: 0 });
  expect(await setWithSecrets('--infer-schema')).toMatchObject({ code: 2, err: expect.stringContaining('--request') });
  expect(await secretNames()).toEqual([]);
  expect(await setWithSecrets('--infer-schema', '--request')).toMatchObject({ code: 0 });
  expect(await secretNames()).toEqual(['app.DB_PASSWORD-2', 'app.JWT_SECRET-2']);
});

it('quotes no password in a syntax error', async () => {
  shell.write('app.yaml', 'password: *hidden\n');
  const { code, err } = await shell.cg('set', 'app', '-f', 'app.yaml', '--secrets', 'password', '--infer-schema');
  expect([code, err]).toEqual([1, expect.stringContaining('app.yaml, line 1')]);
  expect(err).not.toContain('hidden');
});
