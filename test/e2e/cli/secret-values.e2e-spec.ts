import { CommandLine, like } from '../../support/cli/command-line';
import { sharedWorld } from '../../support/runner/shared-node';
import { type TestProject, unique, type World } from '../../support/node/world';

let world: World;
let project: TestProject;
let shell: CommandLine;
let schema: string;

beforeAll(async () => {
  world = await sharedWorld();
  schema = unique('login');
  await world.aSchema({ properties: { password: { type: 'string', minLength: 4 } } }, schema);
});
beforeEach(async () => {
  project = await world.aProject();
  shell = CommandLine.in(world, project);
});
afterEach(() => shell.remove());

const reference = '{"$secret":"db"}';

/** Runs a command that must succeed, and returns its stdout and stderr. */
async function cg(...args: readonly string[]): Promise<string> {
  const { code, out, err } = await shell.cg(...args);
  if (code !== 0) throw new Error(`cg ${args.join(' ')}: ${err}`);
  return out + err;
}
const setSecret = (value: string, ...args: readonly string[]) => shell.with({}, value, 'secret', 'set', ...args);
const readAsService = async (key: string): Promise<unknown> =>
  (await world.http('get', `/v1/read/${project.apiKey}/${key}`).expect(200)).body.content;
const createLoginConfig = (content = `{"user":"shop","password":${reference}}`) =>
  cg('set', 'app', content, '--schema', schema);

describe('cg secret', () => {
  it('reveals a value only to services, and lists the configs that reference it', async () => {
    expect(await setSecret('first\n', 'db')).toMatchObject({
      code: 0,
      out: like(/^Set secret db in .* \(version 1\)/),
    });
    await createLoginConfig();
    expect(await readAsService('app')).toEqual({ user: 'shop', password: 'first' });
    const second = await setSecret('second\r\n', 'db');
    expect(second).toMatchObject({
      code: 0,
      err: like(/\nPublished a new version of the config that references it: app\.\n/),
    });
    expect(await readAsService('app')).toEqual({ user: 'shop', password: 'second' });
    const output = `${await cg('get', 'app')}${await cg('secret', 'list')}${await cg('history', 'app')}`;
    expect(output).toMatch(/^db +2 .* app$/m);
    expect(output).not.toMatch(/first|second/);
    expect((await shell.cg('complete', '--', 'secret', 'set', '')).out).toMatch(/^db\t/);
  });

  it('rejects a value as an argument, and lists the alternatives', async () => {
    const result = await shell.cg('secret', 'set', 'db', 'typed-here');
    expect(result).toMatchObject({
      code: 2,
      out: '',
      err: like(/^Do not pass the value as an argument: .*standard input or --file\.\n$/),
    });
    expect(result.err).not.toContain('typed-here');
    expect(await cg('secret', 'list')).toContain('has no secrets');
    await createLoginConfig('{"password":"none"}');
    const early = await shell.cg('set', 'app#/password', '--secret', 'db', '-p', project.name);
    expect(early).toMatchObject({
      code: 1,
      out: '',
      err: like(/has no secrets yet.*\nTo create it, run: cg secret set db -p /),
    });
  });

  it('undoes a rotation in a protected project, which the activity feed offers until then', async () => {
    const listUndoable = async (): Promise<unknown> => {
      const { body } = await world.asAdmin('get', `/v1/activity?projectId=${project.id}`).expect(200);
      return body.items.flatMap(({ undoableSecret }: { undoableSecret?: object }) => undoableSecret ?? []);
    };
    await setSecret('first', 'db');
    await createLoginConfig();
    await setSecret('right', 'db');
    await world
      .asAdmin('put', `/v1/projects/${project.id}/protection`)
      .send({ approvals: 1, secrets: false })
      .expect(200);
    expect((await setSecret('wrong', 'db')).err).toMatch(/cg secret set db --request.*cg secret undo db/s);
    expect(await setSecret('wrong', 'db')).toMatchObject({ code: 0, out: like(/already has this value/) });
    expect(await listUndoable()).toEqual([{ projectId: project.id, name: 'db', version: 3 }]);
    expect(await cg('secret', 'undo', 'db')).toContain('(version 4)');
    expect([await readAsService('app'), await listUndoable()]).toEqual([{ user: 'shop', password: 'right' }, []]);
  });

  it('stores a multi-line value unchanged, from a file and from standard input', async () => {
    const key = '-----BEGIN KEY-----\nabc\n';
    shell.write('key.pem', key);
    await createLoginConfig('{"password":"none"}');
    expect(await cg('secret', 'set', 'db', '--file', 'key.pem')).toContain("cg set 'KEY#/PATH' --secret db");
    await cg('set', 'app#/password', '--secret', 'db');
    expect(await readAsService('app')).toEqual({ password: key });
    expect(await setSecret(`${key}def\n`, 'db')).toMatchObject({ code: 0 });
    expect(await readAsService('app')).toEqual({ password: `${key}def\n` });
    shell.write('one-line', 'word\n');
    expect(await cg('secret', 'set', 'db', '-f', 'one-line')).toContain('ends with a line break');
    shell.write('bytes', Buffer.from([0xff, 0x00]));
    const wrong = [
      ['bytes', like(/not valid UTF-8/)],
      ['nowhere', like(/Cannot read nowhere/)],
    ] as const;
    for (const [file, err] of wrong) expect(await shell.cg('secret', 'set', 'db', '-f', file)).toMatchObject({ err });
    expect(await setSecret('', 'db')).toMatchObject({
      code: 2,
      err: 'Standard input is empty. Nothing was changed.\n',
    });
  });

  it('removes a byte-order mark, and warns about surrounding whitespace', async () => {
    await setSecret('first', 'db');
    await createLoginConfig();
    shell.write('notepad.txt', '\ufeffword');
    await cg('secret', 'set', 'db', '-f', 'notepad.txt');
    expect(await readAsService('app')).toMatchObject({ password: 'word' });
    shell.write('powershell.txt', Buffer.from('\ufeffwörd', 'utf16le'));
    await cg('secret', 'set', 'db', '-f', 'powershell.txt');
    expect(await readAsService('app')).toMatchObject({ password: 'wörd' });
    expect(await setSecret('\ufeffword \n', 'db')).toMatchObject({
      code: 0,
      err: like(/^The value ends with a space/),
    });
    expect(await readAsService('app')).toMatchObject({ password: 'word ' });
  });

  it('does not overwrite a concurrent change with --create or --expected-version', async () => {
    await setSecret('first', 'db', '--create');
    expect(await setSecret('second', 'db', '--create')).toMatchObject({
      code: 1,
      err: like(/Secret db already exists/),
    });
    expect(await setSecret('second', 'db', '--expected-version', '1')).toMatchObject({ code: 0 });
    expect(await setSecret('third', 'db', '--expected-version', '1')).toMatchObject({
      code: 1,
      err: like(/version is 2/),
    });
  });

  it('deletes only an unreferenced secret, and only with --yes', async () => {
    await setSecret('first', 'db');
    await createLoginConfig();
    expect(await shell.cg('secret', 'delete', 'db', '--yes')).toMatchObject({
      code: 2,
      err: like(/is referenced by app\./),
    });
    await cg('set', 'app#/password', 'readable', '--plain');
    expect(await shell.cg('secret', 'delete', 'db')).toMatchObject({
      code: 2,
      err: like(/cannot be restored\.\n.*--yes/),
    });
    await cg('secret', 'delete', 'db', '--yes');
    expect(await shell.cg('secret', 'delete', 'db', '--yes')).toMatchObject({ code: 2, err: like(/has no secret db/) });
  });
});

describe('a config with a secret reference', () => {
  it('is not replaced by plain text under a dotted name', async () => {
    await setSecret('first', 'db');
    await cg('schema', 'create', `${schema}.any`, '{}');
    await cg('set', 'app', `{"db":{"password":${reference}}}`, '--schema', `${schema}.any`);
    expect(await shell.cg('set', 'app', '{"db.password":"readable"}')).toMatchObject({
      code: 2,
      err: expect.stringContaining('replaces the secret db in app#/db/password'),
    });
    expect(await readAsService('app')).toEqual({ db: { password: 'first' } });
  });

  it('round-trips through files, and shows how to create a missing secret', async () => {
    await setSecret('first', 'db');
    await createLoginConfig();
    await cg('pull', 'configs');
    expect(JSON.parse(shell.read('configs/app.json'))).toEqual({ user: 'shop', password: { $secret: 'db' } });
    expect(await cg('diff', 'configs')).toContain('No differences');
    shell.write('configs/app.json', '{"user":"shop",\n"password":{"$secret":"mail"}}');
    const hint = `To create it, run: cg secret set mail -p ${project.name}\n`;
    for (const flags of [['--dry-run'], []]) {
      const result = await shell.cg('apply', 'configs', '-p', project.name, ...flags);
      expect(result).toMatchObject({
        code: 1,
        err: like(/app\.json:2: \/password references the secret "mail", which does not/),
      });
      expect(result.err).toContain(hint);
    }
    const set = await shell.cg('set', 'app#/password', '--secret', 'mail', '-p', project.name);
    expect([set.code, set.err]).toEqual([1, like(/references the secret "mail"/)]);
    expect(set.err).toContain(hint);
    expect(await cg('get', 'app', '-o', 'env')).toContain('Skipped fields that are secret references: password.');
    shell.write('configs/app.json', '{"user":"other","password":{"$secret":"db"}}');
    await cg('apply', 'configs');
    expect(await readAsService('app')).toEqual({ user: 'other', password: 'first' });
  });

  it('keeps the reference when a plain password is typed in its place', async () => {
    await cg('set', 'app', '{"password":"plain"}', '--schema', schema, '--accept', 'plain-password');
    await setSecret('first', 'db');
    const moved = await cg('set', 'app#/password', '--secret', 'db');
    expect(moved).toMatch(/The previous value of app#\/password is still visible in the history\..*cg secret set db/);
    for (const [target, value] of [
      ['app#/password', 'typed'],
      ['app', '{"password":"typed"}'],
    ] as const) {
      const result = await shell.cg('set', target, value);
      expect(result).toMatchObject({
        code: 2,
        err: like(/\[secret-replaced\]\nTo rotate the secret instead, run: cg secret set db\n/),
      });
      expect(result.err).not.toContain('typed');
    }
    expect(await readAsService('app')).toEqual({ password: 'first' });
  });

  it('is not passed to a program unresolved', async () => {
    await setSecret('first', 'db');
    await createLoginConfig();
    const run = ['run', 'app', '--', 'sh', '-c', 'echo "$user $password"'];
    expect(await shell.cg(...run)).toMatchObject({
      code: 2,
      out: '',
      err: like(/^app#\/password is a secret\. Only services can read its value, using the API key of /),
    });
    expect(await shell.with({ password: 'mine' }, '', ...run)).toEqual({ code: 0, out: 'shop mine\n', err: '' });
    const mounted = await shell.with({ password: 'mine' }, '', 'run', '--mount', 'app.json', ...run.slice(1));
    expect(mounted).toMatchObject({ code: 2, out: '' });
    expect(() => shell.read('app.json')).toThrow('ENOENT');
  });

  it('is not passed to a program inside a list', async () => {
    await setSecret('first', 'db');
    await createLoginConfig(`{"logins":[${reference}]}`);
    const run = ['run', 'app', '--', 'sh', '-c', 'echo "$logins"'];
    expect(await shell.cg(...run)).toMatchObject({ code: 2, out: '', err: like(/set the variable logins/) });
    expect(await shell.with({ logins: 'mine' }, '', ...run)).toEqual({ code: 0, out: 'mine\n', err: '' });
  });

  it('is replaced for a program by a local override, whose values are literal', async () => {
    await setSecret('first', 'db');
    await createLoginConfig(`{"a":${reference},"b":${reference},"c":[${reference}],"d":1}`);
    const run = ['--mount', 'app.json', 'app', '--', 'cat', 'app.json'];
    shell.write('local.json', '{"app": {"a": "mine", "c": {}}}');
    const partial = await shell.with({ CG_OVERRIDES: 'local.json' }, '', 'run', ...run);
    expect(partial).toMatchObject({ code: 2, err: like(/^app#\/b is a secret/m) });
    const app = { a: { $secret: 'db' }, b: { file: 'mine' }, c: [] };
    shell.write('local.json', JSON.stringify({ app }));
    expect(JSON.parse((await shell.cg('run', '--overrides', 'local.json', ...run)).out)).toEqual({ ...app, d: 1 });
  });

  it('can only be promoted once the environment has its own value for the secret', async () => {
    await setSecret('first', 'db');
    await createLoginConfig();
    await cg('env', 'create', 'production');
    const target = `${project.name}/production`;
    for (const flags of [['--dry-run'], []]) {
      const result = await shell.cg('promote', 'production', ...flags);
      expect([result.code, result.err]).toEqual([1, like(/references the secret "db", which does not exist/)]);
      expect(result.err).toContain(`To create it, run: cg secret set db -p ${target}\n`);
    }
    expect(await cg('secret', 'list', '-p', target)).toContain(
      'production is missing these secrets of its base project: db.',
    );
    expect(await setSecret('second', 'db', '-p', target)).toMatchObject({ code: 0 });
    await cg('promote', 'production');
    expect(await cg('get', 'app', '--raw', '-p', target)).toContain(reference);
  });
});
