import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { codesPrintedIn, MistakeScene } from '../../../support/changes/mistakes';
import { CommandLine, like } from '../../../support/cli/command-line';
import { longStages } from '../../../support/safety/rollouts';
import type { TestProject, World } from '../../../support/node/world';
import { sharedWorld } from '../../../support/runner/shared-node';

let world: World;
let project: TestProject;
let shell: CommandLine;

beforeEach(async () => {
  world = await sharedWorld();
  project = await world.aProject();
  shell = CommandLine.in(world, project);
});
afterEach(() => shell.remove());

const create = async (key: string, content: unknown) => world.aConfig(project, await world.aSchema(true), key, content);
const get = async (path: string) => (await world.asAdmin('get', path).expect(200)).body;
const stored = async (key: string): Promise<unknown> =>
  (await get(`/v1/projects/${project.id}/configs/${key}`)).content;
const served = async (key: string): Promise<unknown> =>
  (await world.http('get', `/v1/read/${project.apiKey}/${key}`).expect(200)).body.content;
const secretCount = async (): Promise<number> => (await get(`/v1/projects/${project.id}/secrets`)).items.length;
const refusal = (code: string) => ({ code: 2, err: like(new RegExp(`\\[${code}\\].*add --accept ${code}\\n`, 's')) });

describe('a risky write', () => {
  it('is refused in a script, until --accept names its code', async () => {
    await create('oven', { degrees: 220 });
    const empty = (...flags: readonly string[]) => shell.with({}, '{}', 'set', 'oven', '-f', '-', ...flags);
    expect(await empty()).toMatchObject(refusal('config-emptied'));
    expect(await empty('--accept', 'config-shrunk')).toMatchObject(refusal('config-emptied'));
    expect(await stored('oven')).toEqual({ degrees: 220 });
    const { code, err } = await empty('--accept', 'config-emptied');
    expect([code, codesPrintedIn(err), await stored('oven')]).toEqual([0, ['config-emptied'], {}]);
  });

  it('is confirmed on a terminal', async () => {
    await create('oven', { degrees: 220 });
    expect(await shell.onTerminal(['unset', 'oven#/degrees'], [['Continue?', 'n\n']])).toMatchObject({ code: 2 });
    expect(await stored('oven')).toEqual({ degrees: 220 });
    expect(await shell.onTerminal(['unset', 'oven#/degrees'], [['Continue?', 'y\n']])).toMatchObject({ code: 0 });
    expect(await stored('oven')).toEqual({});
  });

  it('from a cut-off file needs --confirm', async () => {
    const lines = Array.from({ length: 20 }, (_, n) => `NAME_${n}=value\n`);
    shell.write('.env', lines.join(''));
    await create('env', {});
    await shell.cg('set', 'env', '-f', '.env');
    shell.write('.env', lines.slice(0, 3).join(''));
    expect(await shell.cg('set', 'env', '-f', '.env')).toMatchObject(refusal('config-shrunk'));
    expect(await shell.cg('set', 'env', '-f', '.env', '--confirm')).toMatchObject({ code: 0 });
  });

  it('is not accepted by the --yes that confirms a replacement', async () => {
    await create('app', { url: 'https://HOST/api' });
    const replace = (...flags: readonly string[]) => shell.cg('replace', 'HOST', '{{secret host}}', ...flags);
    expect(await replace()).toMatchObject({ code: 0, err: like(/Add --yes --accept placeholder-unresolved to/) });
    expect(await replace('--yes')).toMatchObject(refusal('placeholder-unresolved'));
    expect(await replace('--yes', '--accept', 'placeholder-unresolved')).toMatchObject({ code: 0 });
  });

  it('in the last part of an apply is refused before the first, also in a dry run, which shows its diff', async () => {
    await create('zone', { name: 'eu' });
    await shell.cg('pull', 'configs');
    for (let n = 0; n < 200; n++) shell.write(`configs/app-${n}.json`, '1');
    shell.write('configs/zone.json', '{}');
    const apply = ['apply', 'configs', '--in-parts', '--infer-schema'];
    expect(await shell.cg(...apply, '--dry-run')).toMatchObject({ ...refusal('config-emptied'), out: like(/~ zone/) });
    const result = await shell.cg(...apply);
    expect(result).toMatchObject(refusal('config-emptied'));
    expect(result.err).not.toContain('schema');
    expect((await get(`/v1/projects/${project.id}/configs`)).items).toHaveLength(1);
  });

  it('is judged by a dry run as the change request that the real run would open', async () => {
    const scene = await MistakeScene.create(world, await world.aSchema(true));
    await scene.startAndHalt((await scene.request({ host: 'bad' }, { stages: longStages })).id);
    const cg = (...args: readonly string[]) => shell.cg(...args, '-p', scene.project.name);
    await cg('pull', 'configs');
    shell.write('configs/app.json', '{"host": "bad"}');
    const dryRun = ['apply', 'configs', '--dry-run', '--stages', '--unstaged'];
    expect(await cg(...dryRun)).toMatchObject(refusal('halted-change-repeated'));
    expect(await cg(...dryRun, '--ignore', 'latency')).toMatchObject({ code: 0 });
  });
});

describe('a recovery', () => {
  beforeEach(async () => {
    await create('app', {});
    await shell.cg('set', 'app#/mode', 'bad');
  });

  it.each([
    ['rollback app'],
    ['rollback app --request'],
    ['undo INDEX'],
    ['undo INDEX --until +1h'],
    ['set app {} --emergency Outage'],
  ])('only reports its risks, without a question: cg %s', async (command) => {
    const { modIndex } = await get(`/v1/projects/${project.id}/configs/app`);
    const args = command.replace('INDEX', modIndex).split(' ');
    const { code, out } = await shell.onTerminal(args, [], { CG_STRICT: '1' });
    expect([code, codesPrintedIn(out)]).toEqual([0, ['config-emptied']]);
  });

  it('needs a version to roll a rollback back', async () => {
    await shell.cg('rollback', 'app');
    expect(await shell.cg('rollback', 'app', '--yes')).toMatchObject({ code: 2, err: like(/: cg rollback app 2\n$/) });
    expect(await stored('app')).toEqual({});
    const { code, err } = await shell.cg('rollback', 'app', '2');
    expect([code, codesPrintedIn(err)]).toEqual([0, ['rollback-reversed']]);
  });
});

describe('a password in plain text', () => {
  const password = 'k3Jx9Qm2';
  const yaml = `# The database\nhost: db\npassword: ${password}\n`;

  it('is refused before its schema is created, and becomes a secret with --secrets', async () => {
    shell.write('.env', `HOST=db\nDB_PASSWORD=480213\nCACHE_URL=redis://:${password}@cache\n`);
    const refused = await shell.cg('set', 'env', '-f', '.env', '--infer-schema');
    expect(refused).toMatchObject(refusal('plain-password'));
    expect(refused.err).toContain('add --secrets');
    expect(refused.err).not.toContain('schema');
    expect(await shell.cg('set', 'env', '-f', '.env', '--infer-schema', '--secrets')).toMatchObject({ code: 0 });
    expect(JSON.stringify(await stored('env'))).not.toMatch(/480213|k3Jx/);
    expect(await served('env')).toEqual({ HOST: 'db', DB_PASSWORD: '480213', CACHE_URL: `redis://:${password}@cache` });
  });

  it.each([
    ['set', ['set', 'app#/password', password]],
    ['edit', ['edit', 'app']],
    ['apply', ['apply', 'configs']],
  ])('becomes a secret on a terminal, in cg %s', async (_name, args) => {
    await create('app', { host: 'db' });
    await shell.cg('pull', 'configs');
    shell.write('configs/app.json', JSON.stringify({ host: 'db', password }));
    const { code, out } = await shell.onTerminal(args, [['as a secret?', 'y\n']], { EDITOR: 'cp configs/app.json' });
    expect([code, out.includes(password)]).toEqual([0, false]);
    expect(await stored('app')).toEqual({ host: 'db', password: { $secret: 'app.password' } });
    expect(await served('app')).toEqual({ host: 'db', password });
  });

  it('is masked in diffs, and only a hint once it is stored', async () => {
    mkdirSync(join(shell.folder, 'configs'));
    shell.write('configs/app.yaml', yaml);
    const apply = (...flags: readonly string[]) => shell.cg('apply', 'configs', '--infer-schema', ...flags);
    const results = [await shell.cg('diff', 'configs'), await apply('--dry-run')];
    results.push(await apply('--accept', 'plain-password'));
    shell.write('configs/app.yaml', yaml.replace(password, `${password}-2`));
    results.push(await apply(), await shell.cg('history', 'app', '1', '2'));
    expect(results.map(({ code }) => code)).toEqual([1, 2, 0, 0, 0]);
    for (const { out, err } of results)
      expect([out.includes('********'), out + err]).toEqual([true, expect.not.stringContaining(password)]);
  });

  it('moves out of its file with cg apply --secrets, unless that fails or is a dry run', async () => {
    await create('zone', { name: 'eu' });
    await shell.cg('pull', 'configs');
    shell.write('configs/app.yaml', yaml);
    const apply = (...flags: readonly string[]) =>
      shell.cg('apply', 'configs', '--infer-schema', '--secrets', ...flags);
    expect(await apply('--dry-run')).toMatchObject({ code: 0 });
    shell.write('configs/zone.json', '{}');
    expect(await apply()).toMatchObject(refusal('config-emptied'));
    expect([shell.read('configs/app.yaml'), await secretCount()]).toEqual([yaml, 0]);

    expect(await apply('--yes')).toMatchObject({ code: 0 });
    expect(shell.read('configs/app.yaml')).toMatch(
      /^# The database\nhost: db\npassword:\s+\{?\s*\$secret: app\.password/,
    );
    expect(await served('app')).toEqual({ host: 'db', password });
    expect(await shell.cg('diff', 'configs')).toMatchObject({ code: 0 });
  });

  it('stops an import, and stays out of its folder with --secrets, also when it is repeated', async () => {
    shell.write(
      'export.json',
      JSON.stringify([{ key: 'db/password', value: Buffer.from(password).toString('base64') }]),
    );
    const importConsul = ['import', 'consul', 'export.json', '--out', 'configs'];
    expect(await shell.cg(...importConsul)).toMatchObject(refusal('plain-password'));
    expect(existsSync(join(shell.folder, 'configs'))).toBe(false);
    expect(await shell.cg(...importConsul, '--secrets')).toMatchObject({ code: 0 });
    expect(await shell.cg(...importConsul)).toMatchObject({ code: 0 });
    expect(shell.read('configs/db.yaml')).not.toContain(password);
    expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 0 });
    expect([await served('db'), await secretCount()]).toEqual([{ password }, 1]);
  });
});

it('applies the documents from schemastore.org without accepting a risk, once their passwords are secrets', async () => {
  const store = join(__dirname, '..', '..', '..', 'schemastore');
  mkdirSync(join(shell.folder, 'configs'));
  const paths = readdirSync(store, { recursive: true, encoding: 'utf8' }).filter((path) => path.includes('/valid/'));
  const keys = paths.map((path) => `${path.split('/')[0]}.${basename(path, '.json')}`);
  for (const [n, path] of paths.entries()) shell.write(`configs/${keys[n]}.json`, readFileSync(join(store, path)));
  const { id } = await world.aSchema(true);
  shell.write('configs/.schemas.yaml', keys.map((key) => `${key}: ${id}\n`).join(''));
  const { err } = await shell.cg('apply', 'configs');
  expect(err.match(/(?<=^Warning: )\S+/gm)).toEqual([
    'appsettings.elmahio#/ElmahIo/ApiKey',
    'appsettings.nlog#/NLog/targets/database/connectionString',
  ]);
  expect(await shell.cg('apply', 'configs', '--secrets')).toMatchObject({ code: 0, err: like(/Changed 72 configs/) });
});
