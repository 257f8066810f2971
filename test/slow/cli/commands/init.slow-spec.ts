import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, type CommandOutput, like } from '../../../support/cli/command-line';
import { type Session, unique, type World } from '../../../support/node/world';
import { sharedWorld } from '../../../support/runner/shared-node';

let world: World;
let shell: CommandLine;
let name: string;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(() => {
  name = unique('shop');
  shell = CommandLine.in(world);
  shell.write('staging.env', 'TZ=UTC\nWORKERS=2\nDB_PASSWORD=first\n');
  shell.write('production.env', 'TZ=UTC\nWORKERS=8\nDB_PASSWORD=second\n');
});
afterEach(() => shell.remove());

const bothFiles = ['staging.env', 'production.env'];
const init = (...args: readonly string[]): Promise<CommandOutput> => shell.cg('init', name, ...args, '--yes');
const as = ({ accessToken }: Session, ...args: readonly string[]): Promise<CommandOutput> =>
  shell.with({ CG_TOKEN: accessToken }, '', ...args);

async function cg(...args: readonly string[]): Promise<CommandOutput> {
  const output = await shell.cg(...args);
  expect(output).toMatchObject({ code: 0 });
  return output;
}

const readWith = async (apiKey: string): Promise<unknown> =>
  (await world.http('get', '/v1/read/env').set('X-API-Key', apiKey.trim())).body.content;
const servedIn = (environment: string): Promise<unknown> => readWith(shell.read(`${name}.${environment}.key`));
const contentOf = async (project: string): Promise<unknown> => JSON.parse((await cg('get', 'env', '-p', project)).out);
const readFolder = (): readonly (readonly string[])[] =>
  readdirSync(shell.folder).map((file) => [file, shell.read(file)]);

/** Runs a command, and checks that it writes neither a file nor an entry of the audit log. */
async function withoutChanges(run: () => Promise<CommandOutput>): Promise<CommandOutput> {
  const readState = async (): Promise<unknown> => [
    readFolder(),
    (await world.asAdmin('get', '/v1/audit?limit=1')).body,
  ];
  const before = await readState();
  const output = await run();
  expect(await readState()).toEqual(before);
  return output;
}

describe('a first run', () => {
  it('gives a service under the agent exactly the text of its file', async () => {
    const variables = {
      ZIP: '007',
      VERSION: '1.10',
      RATE: '0.000001',
      ON: 'true',
      DEBUG: 'False',
      LIMIT: '1e3',
      ZERO: '-0',
      BIG: '9007199254740993',
      NOTHING: 'null',
      HOSTS: '["a", "b"]',
      REFERENCE: '{"$template": "a"}',
      GREETING: ' Grüße #1\nand $HOME ',
      DB_PASSWORD: '',
      CARD_PIN: '0012',
      PRIVATE_KEY: 'line 1\nline 2\n',
      NODE_OPTIONS: '--max-old-space-size=200',
    };
    const lines = Object.entries(variables).map(([variable, text]) => `export ${variable}='${text}'\n`);
    shell.write('.env', Buffer.from(`\ufeff# Saved on Windows\n${lines.join('')}`.replaceAll('\n', '\r\n'), 'utf16le'));
    expect(await init('.env')).toMatchObject({
      code: 0,
      err: like(/^Empty .*\n {2}DB_PASSWORD\nCan load code.*\n {2}NODE_OPTIONS\n$/m),
    });
    const { out } = await cg(
      'agent',
      '--config',
      `${name}.yaml`,
      '--once',
      '--',
      'node',
      '-p',
      'JSON.stringify(process.env)',
    );
    expect(JSON.parse(out)).toMatchObject(variables);
  });

  it('leaves no secret readable, on the server or in its output', async () => {
    const text = [
      'SECRET_KEY_BASE=hidden-a',
      'SLACK_WEBHOOK_URL=https://chat.example.com/hidden-b',
      'DB_PASS=hidden-c',
      'MIGRATE="migrate -p ${DB_PASS}"',
      'PARTNER=hidden-d',
      'HOST=visible',
    ].join('\n');
    shell.write('staging.env', `${text}\nCACHE_URL=redis://hidden-e`);
    shell.write('production.env', `${text}\nCACHE_URL=redis://:hidden-f@cache`);
    const outputs = [await init(...bothFiles, '--expand', '--secrets', 'PARTNER', '--secrets', 'DB_*')];
    shell.write('qa.env', text);
    shell.write('staging.env', text.replaceAll('hidden', 'hidden-too'));
    outputs.push(await init('staging.env', 'qa.env', '--expand'));
    expect(outputs).toMatchObject([{ code: 0 }, { code: 1 }]);

    const get = async (path: string): Promise<string> => (await world.asAdmin('get', path).expect(200)).text;
    const { items } = JSON.parse(await get('/v1/projects?include=environments&limit=200&q=' + name)) as {
      items: { id: string }[];
    };
    const environments = JSON.parse(await get(`/v1/projects/${items[0]?.id}/environments`)) as { items: typeof items };
    const paths = [...items, ...environments.items].flatMap(({ id }) =>
      ['export', 'secrets', 'configs/env/revisions', 'configs/env/revisions/1'].map(
        (path) => `/v1/projects/${id}/${path}`,
      ),
    );
    const responses = await Promise.all([...paths, '/v1/audit?limit=200', '/v1/activity?limit=20'].map(get));
    const agentFile = shell.read(`${name}.production.yaml`);
    expect(environments.items).toHaveLength(3);
    expect(responses.join()).toContain('visible');
    expect(JSON.stringify([outputs, responses, agentFile])).not.toContain('hidden-');
    expect(await servedIn('qa')).toMatchObject({ MIGRATE: 'migrate -p hidden-c', PARTNER: 'hidden-d' });
  });

  it('stores a password as plain text if --plain names it', async () => {
    expect(await init(...bothFiles, '--plain', 'DB_PASSWORD')).toMatchObject({ code: 0 });
    expect(await contentOf(`${name}/staging`)).toMatchObject({ DB_PASSWORD: 'first' });
  });

  it.each([
    ['a syntax error', 'A=1\nDB_PASSWORD="hidden\n', /^production\.env, line 2: .*unmatched quote\.\n$/],
    ['a reference', 'HOST=db\nURL=http://${HOST}\n', /^production\.env, line 2: .*Add --expand/],
    ['a secret that is too long', `A=1\nAPP_KEY=${'a'.repeat(70_000)}`, /^production\.env, line 2: APP_KEY exceeds/],
    ['a value that is too long', `A=1\nB=${'z'.repeat(140_000)}`, /^production\.env, line 2: B cannot be a variable/],
  ])('changes nothing if the last file has %s', async (_problem, text, message) => {
    shell.write('production.env', text);
    expect(await withoutChanges(() => init(...bothFiles))).toMatchObject({ code: 1, err: like(message) });
  });

  it('changes nothing if the last file is for an environment named base', async () => {
    shell.write('base.env', 'A=1\n');
    const result = await withoutChanges(() => init(...bothFiles, 'base.env'));
    expect(result).toMatchObject({ code: 2, err: like(/base\.env must not be "base"/) });
  });

  it('settles the risks of values before it changes anything', async () => {
    shell.write('production.env', 'BANNER={cipher}abc\n');
    expect(await withoutChanges(() => init(...bothFiles))).toMatchObject({ code: 2, err: like(/cipher-unresolved/) });
    expect(await init(...bothFiles, '--accept', 'cipher-unresolved')).toMatchObject({ code: 0 });
  });

  it('asks on a terminal, and otherwise needs --yes', async () => {
    const args = ['init', name, ...bothFiles];
    expect(await withoutChanges(() => shell.cg(...args))).toMatchObject({ code: 2, err: like(/Add --yes/) });
    expect(await withoutChanges(() => shell.onTerminal(args, [['Continue?', 'n\n']]))).toMatchObject({ code: 2 });
    expect(await shell.onTerminal(args, [['Continue?', 'y\n']])).toMatchObject({ code: 0, out: like(/is ready/) });
  });

  it("refuses another project's key file", async () => {
    shell.write(`${name}.production.key`, (await world.aProject()).apiKey);
    expect(await withoutChanges(() => init(...bothFiles))).toMatchObject({ code: 2, err: like(/Move it away/) });
  });

  it('adds to a project with other configs only if that risk is accepted', async () => {
    const project = await world.aProject(name);
    await world.aConfig(project, await world.aSchema());
    expect(await withoutChanges(() => init(...bothFiles))).toMatchObject({ code: 2, err: like(/project-in-use/) });
    expect(await init(...bothFiles, '--accept', 'project-in-use')).toMatchObject({ code: 0 });
  });

  it('needs a system administrator, or the admin of an existing project', async () => {
    const args = ['init', name, ...bothFiles, '--yes'];
    const outsider = await world.aUser();
    const foldersBefore = readFolder();
    expect(await as(outsider, ...args)).toMatchObject({ code: 2, err: like(/Ask a system administrator/) });
    expect(readFolder()).toEqual(foldersBefore);
    const project = await world.aProject(name);
    const editor = await world.aMember(project, 'editor');
    expect(await withoutChanges(() => as(editor, ...args))).toMatchObject({ code: 2, err: like(/not its admin/) });
    expect(await as(await world.aMember(project, 'admin'), ...args)).toMatchObject({ code: 0 });
  });
});

describe('a second run', () => {
  beforeEach(() => cg('init', name, ...bothFiles, '--yes'));

  it('changes nothing and does not ask, also in a protected environment', async () => {
    await cg('protect', `${name}/production`, '--yes');
    expect(await withoutChanges(() => shell.cg('init', name, ...bothFiles))).toMatchObject({
      code: 0,
      out: like(/already matches the files/),
    });
  });

  it('reports other values, secrets and options by their names', async () => {
    shell.write('production.env', 'WORKERS=9\nDB_PASSWORD=third\nAPP_KEY=new\n');
    const agentFile = `${name}.staging.yaml`;
    shell.write(agentFile, `${shell.read(agentFile).replace('restart: true', 'restart: false')}log: json\n`);
    const { code, err } = await withoutChanges(() => init(...bothFiles));
    expect([code, ...err.split('\n').slice(0, 4)]).toEqual([
      1,
      `${agentFile} has other options than a new file would: restart`,
      `${name}/production has other values than production.env: WORKERS, DB_PASSWORD`,
      `Only in production.env, not in ${name}/production: APP_KEY`,
      `Only in ${name}/production, not in production.env: TZ`,
    ]);
  });

  it('fails if --secrets names a value that is already readable, until its advice is followed', async () => {
    const { code, err } = await withoutChanges(() => init('production.env', '--secrets', 'TZ'));
    expect([code, err]).toEqual([1, like(/^TZ is readable in \S+\/production, and stays in its history/)]);
    await shell.with({}, 'UTC', 'secret', 'set', 'env.TZ', '-p', `${name}/production`);
    await cg('set', 'env#/TZ', '{"$secret": "env.TZ"}', '-p', `${name}/production`);
    expect(await init('production.env', '--secrets', 'TZ')).toMatchObject({ code: 0 });
  });

  it('replaces a missing or empty key file with an additional key', async () => {
    const keyFile = `${name}.production.key`;
    const keys = [shell.read(keyFile)];
    for (const lose of [() => rmSync(join(shell.folder, keyFile)), () => shell.write(keyFile, '')]) {
      lose();
      expect(await init(...bothFiles)).toMatchObject({ code: 0 });
      keys.push(shell.read(keyFile));
    }
    expect(new Set(keys).size).toBe(3);
    for (const key of keys) expect(await readWith(key)).toMatchObject({ DB_PASSWORD: 'second' });
    expect(shell.read('.gitignore')).toBe(`${name}.staging.key\n${keyFile}\n`);
  });

  it('adds an environment that has exactly its file, with the types of the schema', async () => {
    await cg('set', 'env#/REGION', 'eu', '-p', name);
    shell.write('qa.env', 'WORKERS=auto\nTZ=0\n');
    expect(await withoutChanges(() => init('qa.env'))).toMatchObject({
      code: 1,
      err: like(/^qa\.env, line 1: \/WORKERS must be number.*\n.*cg schema change/),
    });
    shell.write('qa.env', 'WORKERS=1\nTZ=0\n');
    expect(await init('qa.env')).toMatchObject({ code: 0 });
    expect(await servedIn('qa')).toEqual({ WORKERS: 1, TZ: '0' });
  });

  it('refuses a file without an environment, and a base whose config was deleted', async () => {
    shell.write('.env', 'TZ=UTC\n');
    expect(await withoutChanges(() => init('.env'))).toMatchObject({ code: 2, err: like(/has environments/) });
    await cg('delete', 'env', '-p', name, '--yes');
    expect(await withoutChanges(() => init('qa=.env'))).toMatchObject({ code: 2, err: like(/cg restore env/) });
  });
});

it('opens one change request if an environment is protected, and reports success only after its approval', async () => {
  const approver = await world.aMember(await world.aProject(name), 'admin');
  await cg('env', 'create', 'production', '-p', name);
  await cg('protect', `${name}/production`);
  const opened = await init(...bothFiles);
  const waiting = { code: 1, err: like(/waits for approval/) };
  expect(opened).toMatchObject(waiting);
  expect(await withoutChanges(() => init(...bothFiles))).toMatchObject(waiting);
  const [id = ''] = /(?<=cg approve )\w+/.exec(opened.err) ?? [];
  expect(await as(approver, 'approve', id, '--yes')).toMatchObject({ code: 0 });
  expect(await init(...bothFiles)).toMatchObject({ code: 0 });
  await cg('set', 'env#/TZ', 'CET', '-p', name);
  await cg('promote', 'staging', '-p', name);
  expect(await servedIn('staging')).toEqual({ TZ: 'CET', WORKERS: 2, DB_PASSWORD: 'first' });
});
