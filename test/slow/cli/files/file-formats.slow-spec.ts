import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { JsonValue } from '@config-guardian/values';
import { CommandLine, type CommandOutput, like } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { TestProject, World } from '../../../support/node/world';

let world: World;
let project: TestProject;
let anything: Awaited<ReturnType<World['aSchema']>>;
let shell: CommandLine;

beforeAll(async () => {
  world = await sharedWorld();
  anything = await world.aSchema({});
});
beforeEach(async () => {
  project = await world.aProject();
  shell = CommandLine.in(world, project);
});
afterEach(() => shell.remove());

async function cg(...args: readonly string[]): Promise<CommandOutput> {
  const result = await shell.cg(...args);
  if (result.code !== 0) throw new Error(`cg ${args.join(' ')} exited with ${result.code}: ${result.err}`);
  return result;
}

const create = (key: string, content: JsonValue) => world.aConfig(project, anything, key, content);
const contentOf = async (key: string, { id }: { readonly id: string } = project): Promise<unknown> =>
  (await world.asAdmin('get', `/v1/projects/${id}/configs/${key}`).expect(200)).body.content as unknown;
const servedText = async (key: string): Promise<string> =>
  (await world.http('get', `/v1/read/${key}?format=text`).set('X-API-Key', project.apiKey).expect(200)).text;
const ownedSchemas = async (): Promise<readonly string[]> => {
  const { body } = await world.asAdmin('get', `/v1/schemas?projectId=${project.id}`).expect(200);
  return (body as { items: { name: string }[] }).items.map(({ name }) => name);
};
const protect = ({ id }: { readonly id: string }) =>
  world.asAdmin('put', `/v1/projects/${id}/protection`).send({ approvals: 1 }).expect(200);
const anEnvironment = async (name: string): Promise<{ readonly id: string }> =>
  (await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name }).expect(201)).body as {
    id: string;
  };
const asMember = async (role: 'admin' | 'editor'): Promise<Record<string, string>> => ({
  CG_TOKEN: (await world.aMember(project, role)).accessToken,
});

/** Runs `cg edit` with a shell script as the editor. */
const edit = (key: string, script: string): Promise<CommandOutput> =>
  shell.bash(`cg edit ${key}`, { EDITOR: 'editor' }, { editor: script });

const site = 'server {\n  listen 80;\n  root /srv;\n  index a;\n}\n';

describe('cg set -f', () => {
  it('stores text byte for byte, as a config and as a field', async () => {
    const text = '\ufeff-----BEGIN-----\r\nä  \r\n\r\n-----END-----';
    shell.write('ca.pem', text);
    await create('tls', { port: 443 });
    await cg('set', 'ca', '-f', 'ca.pem', '--schema', anything.id);
    await cg('set', 'tls#/ca', '-f', 'ca.pem');
    expect((await cg('get', 'ca', '--text', '--version', '1')).out).toBe(text);
    expect((await cg('get', 'tls#/ca', '--text')).out).toBe(text);
    expect(await shell.cg('get', 'tls', '--text')).toMatchObject({ code: 2, out: '', err: like(/^tls is not text/) });
  });

  it('types properties by the schema, and names the line of an invalid value', async () => {
    const schema = await world.aSchema({ properties: { port: { type: 'integer' } } });
    shell.write('app.properties', '! comment\npin 1234\nport: 80\n');
    await cg('set', 'app', '-f', 'app.properties', '--schema', schema.id);
    expect(await contentOf('app')).toEqual({ pin: '1234', port: 80 });
    shell.write('app.toml', 'pin = "1"\n\nport = "x"\n');
    for (const flags of [[], ['--at', '+1h']])
      expect(await shell.cg('set', 'app', '-f', 'app.toml', ...flags)).toMatchObject({
        code: 1,
        err: '/port must be integer, is string (app.toml, line 3)\n',
      });
  });

  it.each<[string, string, JsonValue, JsonValue | undefined, string, JsonValue]>([
    ['a.conf', 'port=80\n', { type: 'object' }, undefined, 'env', { port: '80' }],
    ['a.conf', 'port=80\n', { properties: { port: { type: 'integer' } } }, undefined, 'env', { port: 80 }],
    ['a.ini', 'port=80\n', {}, { port: '1' }, 'env', { port: '80' }],
    ['a.txt', '80\n', {}, 1, 'json', 80],
    ['a.txt', 'v1.2.3\n', {}, 'v1.2.2', 'yaml', 'v1.2.3'],
  ])(
    'needs --format for %s with %j, the schema %j and the value %j',
    async (file, text, rules, current, format, value) => {
      const schema = await world.aSchema(rules);
      if (current !== undefined) await world.aConfig(project, schema, 'app', current);
      shell.write(file, text);
      const command = ['set', 'app', '-f', file, '--schema', schema.id];
      expect(await shell.cg(...command)).toMatchObject({ code: 2, err: like(/Add --format/) });
      await cg(...command, '--format', format);
      expect(await contentOf('app')).toEqual(value);
    },
  );

  it('stores a .conf file of NAME=value lines as text if the config is text, or with --format', async () => {
    await Promise.all([create('text', 'port=1\n'), create('values', { port: '1' })]);
    shell.write('a.conf', 'port=80\n');
    await cg('set', 'text', '-f', 'a.conf');
    await cg('set', 'values', '-f', 'a.conf', '--format', 'text');
    expect([await contentOf('text'), await contentOf('values')]).toEqual(['port=80\n', 'port=80\n']);
  });
});

describe('a .env file that refers to its own names', () => {
  const text = 'HOST=db\nURL=postgres://${HOST}/x\n';
  const refusal = { code: 1, err: like(/2: The value of URL refers to HOST.*--expand.*--no-expand/) };

  it('is refused by cg set until a flag decides', async () => {
    shell.write('.env', text);
    const command = ['set', 'app', '-f', '.env', '--schema', anything.id];
    expect(await shell.cg(...command)).toMatchObject(refusal);
    await cg(...command, '--no-expand');
    expect(await contentOf('app')).toEqual({ HOST: 'db', URL: 'postgres://${HOST}/x' });
    await cg(...command, '--expand');
    expect(await contentOf('app')).toEqual({ HOST: 'db', URL: 'postgres://db/x' });
    expect(await shell.cg(...command, '--expand', '--secrets', 'HOST')).toMatchObject({
      code: 2,
      err: like(/would copy HOST into URL as plain text/),
    });
  });

  it('is refused in a directory until a flag decides, and keeps its references in a pull', async () => {
    mkdirSync(join(shell.folder, 'configs'));
    shell.write('configs/app.env', text);
    for (const verb of ['apply', 'diff', 'pull']) expect(await shell.cg(verb, 'configs')).toMatchObject(refusal);
    await cg('apply', 'configs', '--infer-schema', '--expand');
    expect(await contentOf('app')).toEqual({ HOST: 'db', URL: 'postgres://db/x' });
    await cg('set', 'app#/PORT', '80');
    await cg('pull', 'configs', '--expand');
    await cg('diff', 'configs', '--expand');
    expect(readFileSync(join(shell.folder, 'configs/app.env'), 'utf8')).toBe(`${text}PORT=80\n`);
  });
});

describe('--template', () => {
  it('is the only way to make a template, and to keep it one', async () => {
    const text = 'user app\npassword {{secret db}}\n';
    shell.write('db.conf', text);
    await create('db', '');
    expect(await shell.cg('set', 'db', '-f', 'db.conf', '--template')).toMatchObject({
      code: 1,
      err: like(/cg secret set db/),
    });
    await shell.with({}, 'hunter2', 'secret', 'set', 'db');
    expect((await cg('set', 'db', '-f', 'db.conf', '--yes')).err).toMatch(/is not a template.* add --template\.\n$/s);
    expect(await servedText('db')).toBe(text);

    expect(await cg('set', 'db', '-f', 'db.conf', '--template')).toMatchObject({
      out: like(/\(plain text becomes a template\)/),
      err: '',
    });
    expect((await cg('get', 'db', '--text')).out).toBe(text);
    expect(await shell.cg('set', 'db', '-f', 'db.conf')).toMatchObject({
      code: 2,
      err: like(/add --template\..*replaces the secret db/s),
    });
    expect(await edit('db', 'sed -i s/app/shop/ "$1"')).toMatchObject({
      code: 0,
      err: like(/@@ -1,2 \+1,2 @@\n +-user app\n +\+user shop\n/),
    });
    expect(await servedText('db')).toBe('user shop\npassword hunter2\n');

    await shell.with({}, 'hunter3', 'secret', 'set', 'db');
    expect((await shell.cg('rollback', 'db')).err).toMatch(/the last change to db was a new value of the secret db/);
    await cg('set', 'db', '-f', 'db.conf', '--plain', '--accept', 'placeholder-unresolved');
    expect(await servedText('db')).toBe(text);
  });

  it('is needed even if a text file looks like a template in JSON', async () => {
    const text = '{"$template": "{{secret db}}"}\n';
    shell.write('note.txt', text);
    await create('note', null);
    await cg('set', 'note', '-f', 'note.txt', '--accept', 'placeholder-unresolved');
    expect(await contentOf('note')).toBe(text);
  });

  it('is also needed to add the first placeholder to a template', async () => {
    const args = ['set', 'url', 'app@db', '--template', '--schema', anything.id];
    expect((await cg(...args)).err).toMatch(/so it is stored as plain text/);
    expect(await servedText('url')).toBe('app@db');
    await shell.with({}, 'hunter2', 'secret', 'set', 'db');
    await cg('set', 'url', '{{secret db}}', '--template');
    await cg(...args, '--accept', 'secret-replaced');
    expect(await shell.cg('set', 'url', 'app:{{secret db}}@db')).toMatchObject({
      code: 2,
      err: like(/add --template/),
    });
  });

  it('fails if the server stores the template as plain data', async () => {
    await create('app', { greeting: { $template: 'hello' } });
    await shell.with({}, 'hunter2', 'secret', 'set', 'db');
    await cg('set', 'app#/greeting', '{{secret db}}', '--template');
    expect(await shell.cg('set', 'app#/greeting', 'hello', '--template', '--yes')).toMatchObject({
      code: 1,
      err: like(/stored the template in app as plain data/),
    });
  });

  it('in .files.yaml gives services the text of a file without placeholders', async () => {
    await world.aConfig(project, await world.aSchema({ type: 'string' }), 'db.ini', 'a=1\n');
    mkdirSync(join(shell.folder, 'configs'));
    shell.write('configs/.files.yaml', 'db.ini: { template: true }\n');
    await cg('pull', 'configs');
    shell.write('configs/db.ini', 'a=2\n');
    await cg('apply', 'configs');
    expect(await servedText('db.ini')).toBe('a=2\n');
    await cg('diff', 'configs');
  });

  it('takes an argument literally, and warns that the replaced password is in the history', async () => {
    await create('app', { url: 'hunter2@db' });
    await shell.with({}, 'hunter3', 'secret', 'set', 'db');
    expect((await cg('set', 'app#/url', '{{secret db}}@db', '--template')).err).toMatch(/still visible in the history/);
    expect(await contentOf('app')).toEqual({ url: { $template: '{{secret db}}@db' } });
  });
});

describe('--infer-schema', () => {
  it('types values only if they print back the same, and keeps the schema on a second run', async () => {
    shell.write('.env', 'PORT=80\nRATE=0.5\nON=true\nZIP=007\nV=1.10\nBIG=9007199254740993\nDIR=${HOME}\n');
    expect((await cg('set', 'app', '-f', '.env', '--infer-schema')).err).toMatch(/^Warning: \.env, line 7: /);
    expect(await contentOf('app')).toEqual({
      PORT: 80,
      RATE: 0.5,
      ON: true,
      ZIP: '007',
      V: '1.10',
      BIG: '9007199254740993',
      DIR: '${HOME}',
    });
    shell.write('.env', 'PORT=eighty\n');
    expect(await shell.cg('set', 'app', '-f', '.env', '--infer-schema')).toMatchObject({
      code: 1,
      err: 'app already exists, so it keeps its schema.\n/PORT must be number, is string (.env, line 1)\n',
    });
    expect(await ownedSchemas()).toEqual([`${project.name}.app`]);
  });

  it('shares the schema of the base project between environments, and needs an admin', async () => {
    const [, production] = [await anEnvironment('staging'), await anEnvironment('production')];
    const editor = await asMember('editor');
    const setIn = (name: string) => ['set', 'app', '{"port": 1}', '--infer-schema', '-p', `${project.name}${name}`];
    expect(await shell.with(editor, '', ...setIn(''))).toMatchObject({ code: 2, err: like(/needs the role admin/) });
    await cg(...setIn('/staging'));
    expect((await cg(...setIn('/production'))).err).toMatch(/^Using the existing schema/);
    expect(await contentOf('app', production)).toEqual({ port: 1 });
    expect(await ownedSchemas()).toEqual([`${project.name}.app`]);
  });

  it('chooses free names if a renamed project has left its schemas behind', async () => {
    const { id, name } = project;
    for (const key of ['app', 'web']) await cg('set', key, '1', '--infer-schema');
    await cg('project', 'rename', id, `${name}-old`);
    project = (await world.asAdmin('post', '/v1/projects').send({ name }).expect(201)).body as TestProject;
    await cg('set', 'app', 'true', '--infer-schema', '-p', project.id);
    shell.write('web.json', 'true');
    await cg('apply', '.', 'web', '--infer-schema', '-p', project.id);
    expect((await ownedSchemas()).toSorted()).toEqual([`${name}.app~2`, `${name}.web~2`]);
  });

  it('leaves no schema if a protected project rejects the config, and keeps it for a change request', async () => {
    await protect(project);
    shell.write('site.conf', site);
    const args = ['set', 'site', '-f', 'site.conf', '--infer-schema'];
    expect(await shell.cg(...args)).toMatchObject({ code: 2, err: like(/requires approval/) });
    expect(await ownedSchemas()).toEqual([]);
    const { out, err } = await cg(...args, '--publish-on-approval');
    expect(out).toContain('    @@ -0,0 +1,5 @@\n    +server {\n');
    const [id = ''] = /(?<=cg approve )\w+/.exec(err) ?? [];
    expect(await shell.with(await asMember('admin'), '', 'approve', id, '--yes')).toMatchObject({
      code: 0,
      err: 'Approved and published.\n',
    });
    expect(await servedText('site')).toBe(site);
  });
});

describe('cg edit of text', () => {
  const concurrently = (script: string): string =>
    `sed '${script}' "$1" | cg set site.conf -f - --format text > /dev/null`;

  it('edits the raw text under the name of the key, and merges a concurrent change of other lines', async () => {
    await create('site.conf', site.replaceAll('\n', '\r\n'));
    const { code, out } = await edit('site.conf', `basename "$1"; ${concurrently('s/80/81/')}; sed -i s/srv/www/ "$1"`);
    expect({ code, out }).toEqual({ code: 0, out: 'site.conf\n' });
    expect(await contentOf('site.conf')).toBe(site.replace('80', '81').replace('srv', 'www').replaceAll('\n', '\r\n'));
  });

  it('keeps the file if a concurrent change has the same line, or the schema rejects the text', async () => {
    await world.aConfig(project, await world.aSchema({ maxLength: 60 }), 'site.conf', site);
    expect(await edit('site.conf', `${concurrently('s/80/81/')}; sed -i s/80/82/ "$1"`)).toMatchObject({
      code: 1,
      err: like(/^Your edits are saved in .*\n.* also changed line 2 of site\.conf\.\n$/),
    });
    expect(await edit('site.conf', 'seq 100 >> "$1"')).toMatchObject({
      code: 1,
      err: like(/60.*\nNothing was changed\. Your edits are saved in /),
    });
    expect(await contentOf('site.conf')).toBe(site.replace('80', '81'));
  });

  it('edits a one-line string as JSON, so that the newline of an editor is not stored', async () => {
    await create('level', 'info');
    expect(await edit('level', `echo '"debug"' > "$1"`)).toMatchObject({ code: 0 });
    expect(await contentOf('level')).toBe('debug');
  });
});

it('shows changes of text by lines, from a promotion to an undo', async () => {
  // Previews omit values of this length, so the activity depends on the server's diff.
  const long = site + '# comment\n'.repeat(200);
  const forward = like(/@@ -1,5 \+1,5 @@\n +server \{\n *- {2}listen 80;\n *\+ {2}listen 81;\n/);
  const backward = like(/\n +- {2}listen 81;\n +\+ {2}listen 80;\n/);
  await create('site', long);
  await anEnvironment('production');
  await cg('promote', 'production');
  shell.write('site.conf', long.replace('80', '81'));
  expect((await cg('set', 'site', '-f', 'site.conf')).out).toEqual(forward);
  expect((await cg('history', 'site', '1')).out).toEqual(forward);
  expect((await shell.cg('compare', 'production')).out).toEqual(forward);
  const { out: activity } = await cg('activity', '-n', '1');
  expect(activity).toEqual(forward);
  expect((await cg('promote', 'production', '--dry-run')).out).toEqual(forward);

  shell.write('site.conf', long.replace('80', '81').replace('index a', 'index b'));
  await cg('set', 'site', '-f', 'site.conf');
  expect((await cg('undo', activity.split(' ')[0] ?? '', '--yes')).out).toEqual(backward);
  expect(await contentOf('site')).toBe(long.replace('index a', 'index b'));
  expect((await cg('rollback', 'site', '2')).out).toContain('\n  -  index b;\n  +  index a;\n');

  shell.write('site.conf', long);
  const [id = ''] = /(?<=cg withdraw )\w+/.exec((await cg('set', 'site', '-f', 'site.conf', '--at', '+1h')).err) ?? [];
  expect((await cg('requests', 'show', id)).out).toEqual(backward);
});

it('names the lines that an undo leaves alone', async () => {
  await create('site', site);
  await cg('set', 'site', JSON.stringify(site.replace('80', '81').replace('index a', 'index b')));
  const [change = ''] = (await cg('activity', '-n', '1')).out.split(' ');
  await cg('set', 'site', JSON.stringify(site.replace('80', '82').replace('index a', 'index b')));
  expect(await shell.cg('undo', change, '--yes')).toMatchObject({
    code: 1,
    err: like(/^Leaving site \(line 2\) alone/),
  });
});

it('expires only the lines of a temporary change of a text', async () => {
  await create('site', site);
  const { err } = await cg('set', 'site', JSON.stringify(site.replace('80', '81')), '--until', '+1h');
  await cg('set', 'site', JSON.stringify(site.replace('80', '81').replace('srv', 'www')));
  await cg('requests', 'expire', /(?<=cg requests expire )\w+/.exec(err)?.[0] ?? '');
  expect(await contentOf('site')).toBe(site.replace('srv', 'www'));
});

it('keeps a text a text if its file has an unknown extension', async () => {
  await create('relay.cf', 'host = a\nport = 25\n');
  shell.write('relay.cf', 'host = b\nport = 25\n');
  await cg('set', 'relay.cf', '-f', 'relay.cf');
  expect(await contentOf('relay.cf')).toBe('host = b\nport = 25\n');
});
