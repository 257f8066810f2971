import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, like } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import { itUnless, withoutTools } from '../../../support/runner/skip-reasons';
import { type TestProject, unique, type World } from '../../../support/node/world';
import { acceptingRisks } from '../../../support/http/accepted-risks';

let world: World;
let project: TestProject;
let schema: string;
let schemaId: string;
let shell: CommandLine;

beforeAll(async () => {
  world = await sharedWorld();
  schema = unique('any');
  schemaId = (await world.aSchema({ properties: { port: { type: 'integer' } } }, schema)).id;
});
beforeEach(async () => {
  project = await world.aProject();
  shell = CommandLine.in(world, project);
  mkdirSync(pathOf(''));
});
afterEach(() => shell.remove());

const nginx = 'worker_processes 1;\nlisten 80;\nroot /srv;\ngzip on;\n';

const pathOf = (name: string): string => join(shell.folder, 'configs', name);
const write = (name: string, text: string | Buffer): void => shell.write(`configs/${name}`, text);
const read = (name: string): string => shell.read(`configs/${name}`);
const urlOf = (key: string): string => `/v1/projects/${project.id}/configs/${key}`;
const contentOf = async (key: string): Promise<unknown> => (await world.asAdmin('get', urlOf(key))).body.content;
const create = (key: string, content: unknown) =>
  world.asAdmin('post', `/v1/projects/${project.id}/configs`).send({ key, schemaId, content }).expect(201);

async function update(key: string, content: unknown, newSchemaId = schemaId): Promise<void> {
  const { version: expectedVersion } = (await world.asAdmin('get', urlOf(key)).expect(200)).body;
  const items = [{ projectId: project.id, key, operation: 'update', content, schemaId: newSchemaId, expectedVersion }];
  await world.asAdmin('post', '/v1/changesets').query(acceptingRisks).send({ title: 'Update', items }).expect(201);
}

/** Runs a command on `configs/`, which must succeed. */
async function run(command: string, ...args: readonly string[]): Promise<string> {
  const result = await shell.cg(command, 'configs', ...args);
  expect(result).toEqual({ code: 0, out: result.out, err: result.err });
  return result.out + result.err;
}

async function commit(): Promise<string> {
  await shell.git('init', '--quiet');
  await shell.git('add', 'configs');
  await shell.git('commit', '--quiet', '-m', 'configs');
  return shell.git('rev-parse', 'HEAD');
}

it('applies only mapped files, and pulls only the lines that changed', async () => {
  const [toml, certificate] = ['# Ours\r\nport = 1 # low\r\nhost = "a"\r\n', '\ufeffone\r\ntwo\nthree'];
  const properties = Buffer.from('! Ours\nport : 1\ncity Köln\nzip=50667\n', 'latin1');
  mkdirSync(pathOf('certs'));
  write('app.toml', toml);
  write('java.properties', properties);
  write('certs/ca.pem', certificate);
  write('README.md', 'Ours');
  write('.schemas.yaml', `app: ${schema}\njava: ${schema}\nca.pem: ${schema}\n`);
  const unmapped = await shell.cg('diff', 'configs', '-o', 'json');
  expect(unmapped).toMatchObject({ code: 0, out: '[]\n', err: expect.not.stringContaining('README') });
  write('.files.yaml', unmapped.err.slice(unmapped.err.indexOf('\napp.toml:'), unmapped.err.indexOf('No differences')));
  expect(await run('apply')).toContain('Changed 3 configs');
  expect(await contentOf('java')).toEqual({ port: 1, city: 'Köln', zip: '50667' });
  expect(await contentOf('ca.pem')).toBe(certificate);
  await update('app', { port: 2, host: 'a' });
  await update('java', { port: 2, city: 'Köln', zip: '50667' });
  await update('ca.pem', certificate.replace('two', '2'));
  await run('pull');
  expect(read('app.toml')).toBe(toml.replace('1', '2'));
  expect(readFileSync(pathOf('java.properties'), 'latin1')).toBe('! Ours\nport : 2\ncity Köln\nzip=50667\n');
  expect(read('certs/ca.pem')).toBe(certificate.replace('two', '2'));
  await run('diff');
  write('app.toml', '# Ours\n\nport = "x"\n');
  expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 1, err: like(/configs\/app.toml:3: \/port /) });
});

it('pulls new text as its own file, unless the key has a file or the directory has no mappings', async () => {
  const contents = {
    'nginx.conf': nginx,
    'values.yaml': 'a: 1\n',
    kept: 'a\nb',
    word: 'a',
    taken: 'a\n',
    app: { a: 1 },
  };
  for (const [key, content] of Object.entries(contents)) await create(key, content);
  write('.files.yaml', '# Ours\napp.toml:\n');
  write('kept.json', '"a\\nb"');
  write('taken', 'Ours');
  await run('pull');
  expect(
    readdirSync(pathOf(''))
      .filter((name) => !name.startsWith('.'))
      .sort()
      .join(' '),
  ).toBe('app.toml kept.json nginx.conf taken taken.json values.yaml.txt word.json');
  expect([read('nginx.conf'), read('app.toml'), read('taken')]).toEqual([nginx, 'a = 1\n', 'Ours']);
  expect(read('.files.yaml')).toBe(
    '# Ours\napp.toml:\nnginx.conf:\n  format: text\nvalues.yaml.txt:\n  key: values.yaml\n  format: text\n',
  );
  await shell.cg('delete', 'values.yaml', '--yes');
  await run('pull');
  expect(read('.files.yaml')).toBe('# Ours\napp.toml:\nnginx.conf:\n  format: text\n');
  expect(await shell.cg('pull', 'plain')).toMatchObject({ code: 0, err: like(/nginx.conf is text/) });
  expect(JSON.parse(shell.read('plain/nginx.conf.json'))).toBe(nginx);
  expect(existsSync(join(shell.folder, 'plain/.files.yaml'))).toBe(false);
  rmSync(join(shell.folder, 'plain/nginx.conf.json'));
  shell.write('plain/.files.yaml', '');
  expect(await shell.cg('pull', 'plain', '--force')).toMatchObject({ code: 0 });
  expect(shell.read('plain/nginx.conf')).toBe(nginx);
});

it('makes text a template only through its mapping, and follows the server', async () => {
  const text = 'user=shop\npassword={{secret db}}\n';
  expect(await shell.with({}, 'long-enough-password', 'secret', 'set', 'db')).toMatchObject({ code: 0 });
  await create('db.ini', { $template: text });
  await run('pull');
  expect([read('db.ini'), read('.files.yaml')]).toEqual([text, like(/template: true/)]);
  await update('db.ini', text);
  await run('pull');
  expect(read('.files.yaml')).not.toContain('template: true');
  write('db.ini', `${text}a=1\n`);
  await run('apply');
  expect(await contentOf('db.ini')).toBe(`${text}a=1\n`);
  write('.files.yaml', 'db.ini: { template: true }\n');
  expect(await run('apply')).toContain('plain text becomes a template');
  expect(await contentOf('db.ini')).toEqual({ $template: `${text}a=1\n` });
  write('db.ini', `${text}a=2\n`);
  expect(await run('apply')).toMatch(/-a=1\n +\+a=2\n/);
});

it('merges concurrent edits by lines, and names the line of a conflict', async () => {
  await create('nginx.conf', nginx);
  write('.files.yaml', '');
  await run('pull');
  write('nginx.conf', nginx.replace('80', '81'));
  await update('nginx.conf', nginx.replace('on;', 'off;'));
  expect(await run('apply')).toMatch(/-listen 80;\n +\+listen 81;\n/);
  const merged = nginx.replace('80', '81').replace('on;', 'off;');
  expect([await contentOf('nginx.conf'), read('nginx.conf')]).toEqual([merged, merged]);
  write('nginx.conf', merged.replace('/srv', '/ours'));
  await update('nginx.conf', `# New\n${merged.replace('/srv', '/theirs')}`);
  const conflict = { code: 1, err: like(/configs\/nginx.conf:3: "root \/ours;\\n" in the file, but "root \/theirs/) };
  expect(await shell.cg('apply', 'configs')).toMatchObject(conflict);
  expect(await shell.cg('pull', 'configs')).toMatchObject(conflict);
  await run('pull', '--force');
  expect([read('nginx.conf'), read('.cg/replaced/nginx.conf')]).toEqual([like(/theirs/), like(/ours/)]);
});

it.each(['the last pull', 'a commit'])('prunes only if both file and entry were removed since %s', async (since) => {
  await create('proxy', nginx);
  write('.files.yaml', '# Ours\nsite.conf: { key: proxy }\n');
  await run('pull');
  const args = since === 'a commit' ? ['--base', await commit()] : [];
  const expectRefusal = async (message: RegExp): Promise<void> =>
    expect(await shell.cg('apply', 'configs', '--prune', ...args)).toMatchObject({ code: 1, err: like(message) });
  renameSync(pathOf('site.conf'), pathOf('site.conf.bak'));
  await expectRefusal(/configs\/.files.yaml:2: configs\/site.conf does not exist/);
  rmSync(pathOf('.files.yaml'));
  await expectRefusal(/site.conf.bak looks like the file for proxy/);
  renameSync(pathOf('site.conf.bak'), pathOf('site.conf'));
  await expectRefusal(/site.conf is no longer mapped to proxy/);
  expect(await run('apply', '--accept', 'file-skipped', ...args)).toContain('site.conf is no longer mapped to proxy');
  expect(await contentOf('proxy')).toBe(nginx);
  rmSync(pathOf('site.conf'));
  expect(await run('apply', '--prune', ...args)).toContain('Deleted proxy');
});

it('rejects a second file for a key, and links that leave the directory', async () => {
  await create('web', { port: 1 });
  shell.write('private.txt', 'not for the server\n');
  symlinkSync('../private.txt', pathOf('link.conf'));
  symlinkSync('..', pathOf('up'));
  write('web.json', '{"port": 1}');
  for (const [command, entry, message] of [
    ['diff', 'web.toml:', /configs\/web.toml and configs\/web.json both define the config web/],
    ['diff', 'link.conf:', /leaves the directory/],
    ['pull', 'up/new/file.conf:', /leaves the directory/],
  ] as const) {
    write('.files.yaml', `# Ours\n${entry}\n`);
    const result = await shell.cg(command, 'configs');
    expect(result).toMatchObject({ code: 1, out: '', err: like(message) });
    expect(result.err).toContain('configs/.files.yaml:2: ');
  }
});

it('keeps text exact in a checkout with core.autocrlf', async () => {
  await create('nginx.conf', nginx);
  await create('win.ini', 'a=1\r\n');
  write('.files.yaml', '');
  await run('pull');
  await shell.git('init', '--quiet');
  await shell.git('config', 'core.autocrlf', 'true');
  const checkOutAgain = async (): Promise<void> => {
    await commit();
    for (const name of ['nginx.conf', 'win.ini', '.files.yaml']) rmSync(pathOf(name));
    await shell.git('checkout', '--', 'configs');
  };
  await checkOutAgain();
  await run('diff', '--base', 'HEAD');
  rmSync(pathOf('.gitattributes'));
  await checkOutAgain();
  expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 1, err: like(/\n\/nginx.conf -text\n/) });
  expect(await contentOf('nginx.conf')).toBe(nginx);
});

it('opens a change request for a merge into a protected environment, with the lines that others changed', async () => {
  await create('nginx.conf', nginx);
  const reviewer = await world.aMember(project, 'admin');
  const production = ['-p', `${project.name}/production`];
  const succeed = async (token: string, ...args: readonly string[]): Promise<string> => {
    const result = await shell.with({ CG_TOKEN: token }, '', ...args);
    expect(result).toEqual({ ...result, code: 0 });
    return result.out;
  };
  const admin = world.admin.accessToken;
  await succeed(admin, 'env', 'create', 'production');
  await succeed(admin, 'promote', 'production');
  write('.files.yaml', '');
  await run('pull', ...production);
  const base = await commit();
  await succeed(admin, 'set', 'nginx.conf', JSON.stringify(nginx.replace('on;', 'off;')), ...production);
  await succeed(admin, 'protect', `${project.name}/production`);
  // The base commit knows the file under its former name.
  rmSync(pathOf('nginx.conf'));
  write('site.conf', nginx.replace('80', '81'));
  write('.files.yaml', 'site.conf: { key: nginx.conf }\n');
  await commit();
  const job = ['--prune', '--base', base, '--request', ...production];
  const { id } = JSON.parse(await succeed(admin, 'apply', 'configs', ...job, '-o', 'json')) as { id: string };
  expect(await run('apply', ...job)).toContain('already contains these changes');
  await succeed(reviewer.accessToken, 'approve', id, '--yes', ...production);
  await succeed(admin, 'publish', id, ...production);
  const published: unknown = JSON.parse(await succeed(admin, 'get', 'nginx.conf', '-o', 'json', ...production));
  expect(published).toBe(nginx.replace('80', '81').replace('on;', 'off;'));
  expect(await contentOf('nginx.conf')).toBe(nginx);
  expect(await run('apply', ...job)).toContain('Nothing to change');
});

itUnless(withoutTools('script'), 'offers to map files on a terminal', async () => {
  write('deploy.sh', 'true\n');
  write('nginx.conf', nginx);
  const answers = [
    ['Map configs/deploy.sh', 'n\n'],
    ['Map configs/nginx.conf', 'y\n'],
  ] as const;
  const { code, out } = await shell.onTerminal(['diff', 'configs'], answers, { NO_COLOR: '1' });
  expect({ code, out }).toEqual({ code: 1, out: like(/Skipped configs\/deploy.sh\.[^]*\+ nginx.conf/) });
  expect(read('.files.yaml')).toMatch(/^#.*\nnginx.conf:\n {2}format: text\n$/);
});

it('pull keeps local edits of .schemas.yaml, and takes the changes of the server', async () => {
  for (const key of ['mail', 'web']) await create(key, { port: 1 });
  await run('pull');
  await commit();
  const other = unique('other');
  await update('mail', { port: 1 }, (await world.aSchema({}, other)).id);
  // The second pull has no record of an earlier one, as in a new clone.
  for (let round = 0; round < 2; round++) {
    write('.schemas.yaml', `mail: ${schema}\nweb: mine # soon\n`);
    expect(await run('pull')).toContain(`Kept the schema mine for web`);
    expect(read('.schemas.yaml')).toBe(`mail: ${other}\nweb: mine # soon\n`);
    rmSync(pathOf('.cg'), { recursive: true });
  }
});
