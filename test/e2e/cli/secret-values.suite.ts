import { CommandLine, endOf, like } from '../../support/command-line';
import { describeUnless, withoutTools } from '../../support/lacking';
import { sharedWorld } from '../../support/one-node';
import type { TestProject, World } from '../../support/world';
import { unique } from '../../support/world';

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

/** Runs a command that has to succeed, and returns all that it says. */
async function cg(...given: readonly string[]): Promise<string> {
  const { code, out, err } = await shell.cg(...given);
  if (code !== 0) throw new Error(`cg ${given.join(' ')}: ${err}`);
  return out + err;
}
const piped = (value: string, ...given: readonly string[]) => shell.with({}, value, 'secret', 'set', ...given);
const got = async (key: string): Promise<unknown> =>
  (await world.http('get', `/v1/read/${project.apiKey}/${key}`).expect(200)).body.content;
const aLogin = (content = `{"user":"shop","password":${reference}}`) => cg('set', 'app', content, '--schema', schema);

describe('cg secret', () => {
  it('gives a value to services alone, and names the configs that take it', async () => {
    expect(await piped('first\n', 'db')).toMatchObject({ code: 0, out: like(/^db is at version 1 in /) });
    await aLogin();
    expect(await got('app')).toEqual({ user: 'shop', password: 'first' });
    const second = await piped('second\r\n', 'db');
    expect(second).toMatchObject({ code: 0, err: like(/^This config has a new version with it: app\.\n/) });
    expect(await got('app')).toEqual({ user: 'shop', password: 'second' });
    const told = `${await cg('get', 'app')}${await cg('secret', 'list')}${await cg('history', 'app')}`;
    expect(told).toMatch(/^db +2 .* app$/m);
    expect(told).not.toMatch(/first|second/);
    expect((await shell.cg('complete', '--', 'secret', 'set', '')).out).toMatch(/^db\t/);
  });

  it('takes a value from no argument, and says what works', async () => {
    const refused = await shell.cg('secret', 'set', 'db', 'typed-here');
    expect(refused).toMatchObject({
      code: 2,
      out: '',
      err: like(/^The value is no argument: .*a pipe or --file\.\n$/),
    });
    expect(refused.err).not.toContain('typed-here');
    expect(await cg('secret', 'list')).toContain('has no secrets');
    await aLogin('{"password":"none"}');
    const early = await shell.cg('set', 'app#/password', '--secret', 'db', '-p', project.name);
    expect(early).toMatchObject({
      code: 1,
      out: '',
      err: like(/has no secret yet.*\nTo put it: cg secret set db -p /),
    });
  });

  it('keeps a multi-line value as it is, from a file and from a pipe', async () => {
    const key = '-----BEGIN KEY-----\nabc\n';
    shell.write('key.pem', key);
    await aLogin('{"password":"none"}');
    expect(await cg('secret', 'set', 'db', '--file', 'key.pem')).toContain("cg set 'KEY#/PLACE' --secret db");
    await cg('set', 'app#/password', '--secret', 'db');
    expect(await got('app')).toEqual({ password: key });
    expect(await piped(`${key}def\n`, 'db')).toMatchObject({ code: 0 });
    expect(await got('app')).toEqual({ password: `${key}def\n` });
    shell.write('one-line', 'word\n');
    expect(await cg('secret', 'set', 'db', '-f', 'one-line')).toContain('ends with a line break');
    shell.write('bytes', Buffer.from([0xff, 0x00]));
    const wrong = [
      ['bytes', like(/no text in UTF-8/)],
      ['nowhere', like(/nowhere cannot be read/)],
    ] as const;
    for (const [file, err] of wrong) expect(await shell.cg('secret', 'set', 'db', '-f', file)).toMatchObject({ err });
    expect(await piped('', 'db')).toMatchObject({ code: 2, err: 'The pipe is empty. Nothing was changed.\n' });
  });

  it('removes a byte-order mark, and warns about surrounding whitespace', async () => {
    await piped('first', 'db');
    await aLogin();
    shell.write('notepad.txt', '\ufeffword');
    await cg('secret', 'set', 'db', '-f', 'notepad.txt');
    expect(await got('app')).toMatchObject({ password: 'word' });
    shell.write('powershell.txt', Buffer.from('\ufeffwörd', 'utf16le'));
    await cg('secret', 'set', 'db', '-f', 'powershell.txt');
    expect(await got('app')).toMatchObject({ password: 'wörd' });
    expect(await piped('\ufeffword \n', 'db')).toMatchObject({ code: 0, err: like(/^The value ends with a space/) });
    expect(await got('app')).toMatchObject({ password: 'word ' });
  });

  it('replaces no value that somebody else has put', async () => {
    await piped('first', 'db', '--create');
    expect(await piped('second', 'db', '--create')).toMatchObject({ code: 1, err: like(/has a secret db already/) });
    expect(await piped('second', 'db', '--expected-version', '1')).toMatchObject({ code: 0 });
    expect(await piped('third', 'db', '--expected-version', '1')).toMatchObject({ code: 1, err: like(/version is 2/) });
  });

  it('deletes what no config refers to, after a yes', async () => {
    await piped('first', 'db');
    await aLogin();
    expect(await shell.cg('secret', 'delete', 'db', '--yes')).toMatchObject({ code: 2, err: like(/in use: app\./) });
    await cg('set', 'app#/password', 'readable', '--plain');
    expect(await shell.cg('secret', 'delete', 'db')).toMatchObject({
      code: 2,
      err: like(/cannot come back\.\n.*--yes/),
    });
    await cg('secret', 'delete', 'db', '--yes');
    expect(await shell.cg('secret', 'delete', 'db', '--yes')).toMatchObject({ code: 2, err: like(/has no secret db/) });
  });
});

describe('a config that refers to a secret', () => {
  it('is written to files and back as it is, and says how to put what is missing', async () => {
    await piped('first', 'db');
    await aLogin();
    await cg('pull', 'configs');
    expect(JSON.parse(shell.read('configs/app.json'))).toEqual({ user: 'shop', password: { $secret: 'db' } });
    expect(await cg('diff', 'configs')).toContain('Nothing differs');
    shell.write('configs/app.json', '{"user":"shop",\n"password":{"$secret":"mail"}}');
    const way = `To put it: cg secret set mail -p ${project.name}\n`;
    for (const more of [['--dry-run'], []]) {
      const refused = await shell.cg('apply', 'configs', '-p', project.name, ...more);
      expect(refused).toMatchObject({
        code: 1,
        err: like(/app\.json:2: \/password refers to the secret "mail", which does not/),
      });
      expect(refused.err).toContain(way);
    }
    const set = await shell.cg('set', 'app#/password', '--secret', 'mail', '-p', project.name);
    expect([set.code, set.err]).toEqual([1, like(/refers to the secret "mail"/)]);
    expect(set.err).toContain(way);
    expect(await cg('get', 'app', '-o', 'env')).toContain('because they refer to secrets: password.');
    shell.write('configs/app.json', '{"user":"other","password":{"$secret":"db"}}');
    await cg('apply', 'configs');
    expect(await got('app')).toEqual({ user: 'other', password: 'first' });
  });

  it('keeps the secret when somebody types a password in its place', async () => {
    await aLogin('{"password":"plain"}');
    await piped('first', 'db');
    const moved = await cg('set', 'app#/password', '--secret', 'db');
    expect(moved).toMatch(/The history still shows what stood at app#\/password\..*cg secret set db/);
    for (const [place, value] of [
      ['app#/password', 'typed'],
      ['app', '{"password":"typed"}'],
    ] as const) {
      const refused = await shell.cg('set', place, value);
      expect(refused).toMatchObject({
        code: 2,
        err: like(/^app#\/password is the secret db\. Nothing was changed\.\n/),
      });
      expect(refused.err).not.toContain('typed');
    }
    expect(await got('app')).toEqual({ password: 'first' });
  });

  it('starts no program with a name in place of a value', async () => {
    await piped('first', 'db');
    await aLogin();
    const run = ['run', 'app', '--', 'sh', '-c', 'echo "$user $password"'];
    expect(await shell.cg(...run)).toMatchObject({
      ...{ code: 2, out: '' },
      err: like(/^app#\/password is a secret\. Only services get its value: they read with the API key of /),
    });
    expect(await shell.with({ password: 'mine' }, '', ...run)).toEqual({ code: 0, out: 'shop mine\n', err: '' });
    const mounted = await shell.with({ password: 'mine' }, '', 'run', '--mount', 'app.json', ...run.slice(1));
    expect(mounted).toMatchObject({ code: 2, out: '' });
    expect(() => shell.read('app.json')).toThrow('ENOENT');
  });

  it('brings its name to an environment, which needs a value of its own', async () => {
    await piped('first', 'db');
    await aLogin();
    await cg('env', 'create', 'production');
    const place = `${project.name}/production`;
    for (const more of [['--dry-run'], []]) {
      const refused = await shell.cg('promote', 'production', ...more);
      expect([refused.code, refused.err]).toEqual([1, like(/refers to the secret "db", which does not exist/)]);
      expect(refused.err).toContain(`To put it: cg secret set db -p ${place}\n`);
    }
    expect(await cg('secret', 'list', '-p', place)).toContain('production lacks what its project has: db.');
    expect(await piped('second', 'db', '-p', place)).toMatchObject({ code: 0 });
    await cg('promote', 'production');
    expect(await cg('get', 'app', '--raw', '-p', place)).toContain(reference);
  });

  it('is published again where it is older than the first secret', async () => {
    await world.aConfig(project, await world.aSchema({}), 'old', { 'pass word': { $secret: 'db' } });
    const { err } = await piped('first', 'db');
    expect(await got('old')).toEqual({ 'pass word': { $secret: 'db' } });
    const [, command = ''] = /Publish it again: cg (.*)\n/.exec(err) ?? [];
    expect(await shell.bash(`cg ${command}`, {})).toMatchObject({ code: 0, out: 'old is at version 2.\n' });
    expect(await got('old')).toEqual({ 'pass word': 'first' });
  });
});

describeUnless(withoutTools('script'), 'on a terminal', () => {
  it('the value is typed unseen, on one line', async () => {
    const set = ['secret', 'set', 'db'];
    const typed = await shell.onTerminal(set, [['Value of db: ', 'unseen\r']]);
    expect(typed).toMatchObject({ code: 0, out: like(/db is at version 1 in /) });
    expect(typed.written).not.toContain('unseen');
    const pasted = await shell.onTerminal(set, [['Value of db: ', 'BEGIN\rmore\rEND\r']]);
    expect(pasted).toMatchObject({ code: 2, out: like(/These were several lines.* Use a pipe or --file\./) });
    expect(pasted.written).not.toContain('more');
  });

  it('watch says that only the value is new', async () => {
    await piped('first', 'db');
    await aLogin();
    const child = shell.start(['watch', 'app']);
    child.stderr?.once('data', () => void piped('second', 'db'));
    child.stdout?.once('data', () => child.kill('SIGINT'));
    const { out } = await endOf(child);
    expect(out).toBe('app 2  the same content; a secret in it may have a new value\n');
  });
});
