import { mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, like } from '../../../support/cli/command-line';
import {
  hardCases,
  readRecording,
  serveRecording,
  type SpringRecording,
} from '../../../support/cli/recorded-spring-server';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { TestProject, World } from '../../../support/node/world';

let world: World;
let project: TestProject;
let shell: CommandLine;
let recording: SpringRecording;
let oldServer: Awaited<ReturnType<typeof serveRecording>>;

beforeEach(async () => {
  world = await sharedWorld();
  project = await world.aProject();
  shell = CommandLine.in(world, project);
  recording = readRecording();
  oldServer = await serveRecording(recording);
});
afterEach(() => {
  oldServer.close();
  shell.remove();
});

const { user, password } = hardCases.basicAuth;
const credentials = { SPRING_CLOUD_CONFIG_USERNAME: user, SPRING_CLOUD_CONFIG_PASSWORD: password };
const acceptance = ['--accept', 'plain-password'];
const command = [
  'import',
  'spring',
  hardCases.directory,
  '--out',
  'configs',
  '--search-paths',
  hardCases.searchPaths,
  ...acceptance,
];
const importWith = (...args: readonly string[]) => shell.with(credentials, '', ...command, ...args);

function changeOldSource(file: string, change: Readonly<Record<string, string | number | undefined>>): void {
  const name = Object.keys(recording.sources).find((each) => each.endsWith(`/${file}`)) ?? '';
  Object.assign(recording.sources[name] ?? {}, change);
}

const folderText = (): string =>
  readdirSync(join(shell.folder, 'configs'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'))
    .join();

describe('cg import spring, with recorded responses of Spring Cloud Config Server', () => {
  it('gives the same values after an import, finds later differences, and never shows a decrypted value', async () => {
    shell.write('api-key', project.apiKey);
    const imported = await importWith('--put-secrets', oldServer.url);
    expect(imported).toMatchObject({ code: 0, err: like(/vault.on.default#\/db\/password: Looks like a password/) });
    expect(shell.read('configs/application.yaml')).toContain('# Behind the load balancer');
    expect(await shell.cg('apply', 'configs', ...acceptance)).toMatchObject({ code: 0 });
    const verified = await importWith('--put-secrets', '--verify', oldServer.url, '--api-key-file', 'api-key');
    expect(verified).toMatchObject({ code: 0, out: '', err: like(/Nothing to change[^]*Left 3 existing[^]*Verified/) });
    expect(verified.err).toMatch(/Exception: documents: .* alpha before zeta[^]*matches, with \d+ exceptions?\./);
    expect(verified.err).not.toContain('no differences');

    changeOldSource('vault-docker.properties', { 'db.password': 'rotated-s3cret' });
    changeOldSource('scalars.yml', { 'floats[1]': 1, unicode: undefined });
    recording.resources['logback.xml'] += '\n';
    expect(await shell.cg('set', 'vault-asia', '{"a":1}', '--infer-schema')).toMatchObject({ code: 0 });
    const differing = await importWith('--verify', oldServer.url, '--api-key-file', 'api-key');
    expect(differing.code).toBe(1);
    expect(differing.out.split('\n')).toEqual(
      expect.arrayContaining([
        '~ vault/docker db.password: the values differ',
        '~ scalars/default floats[1]: the values differ',
        like(/^\+ scalars\/default unicode: only in/),
        like(/^\+ vault-asia: only in/),
        '~ logback.xml: the values differ',
      ]),
    );
    const everything = [imported, verified, differing].flatMap(({ out, err }) => [out, err]).join() + folderText();
    for (const secret of [...Object.values(hardCases.secrets), 'rotated-s3cret', password])
      expect(everything).not.toContain(secret);
  });

  it.each([
    ['the same import', false],
    ['an earlier import', true],
  ])('fails while a {cipher} value of %s has the name of an existing secret', async (_name, importsFirst) => {
    expect(await shell.with({}, 'another', 'secret', 'set', 'vault.db.password')).toMatchObject({ code: 0 });
    if (importsFirst) expect(await importWith()).toMatchObject({ code: 0 });
    const collision = {
      code: 1,
      err: like(/secret vault.db.password already exists.*\nBefore .*delete configs\/.cg\/pending-secrets/),
    };
    expect(await importWith('--put-secrets', oldServer.url)).toMatchObject(collision);
    expect(await importWith('--put-secrets', oldServer.url)).toMatchObject(collision);
    rmSync(join(shell.folder, 'configs/.cg/pending-secrets'));
    expect(await importWith('--put-secrets', oldServer.url)).toMatchObject({ code: 0, err: like(/Left 3 existing/) });
  });

  it('gives a new {cipher} value another name than the secret that replaced its plain value', async () => {
    mkdirSync(join(shell.folder, 'repo'));
    const importPassword = (password: string) => {
      shell.write('repo/orders.yml', `db:\n  password: '${password}'\n`);
      return shell.cg('import', 'spring', 'repo', '--out', 'configs', ...acceptance);
    };
    const reference = (name: string) => shell.write('configs/orders.yaml', `db:\n  password: { $secret: ${name} }\n`);
    await importPassword('plain');
    reference('orders.db.password');
    const { code, err } = await importPassword('{cipher}01');
    const [, name = ''] = /\/db\/password \(the source references the secret (\S+)\)/.exec(err) ?? [];
    expect({ code, name }).toEqual({ code: 1, name: like(/^orders.db.password-\w{8}$/) });
    reference(name);
    expect(await importPassword('{cipher}01')).toMatchObject({ code: 0, err: like(/The configs need 1 secret/) });
    expect(shell.read('configs/.import/ciphers')).toContain(`  ${name}  `);
  });

  it('does not give a new {cipher} value the name of a secret that another file references', async () => {
    for (const name of ['repo', 'configs']) mkdirSync(join(shell.folder, name));
    shell.write('configs/mail.json', '{"url": {"$template": "smtp://{{secret orders.token}}@mail"}}');
    shell.write('repo/orders.yml', "token: '{cipher}01'\n");
    for (const outcome of [/Imported/, /Nothing to change/])
      expect(await shell.cg('import', 'spring', 'repo', '--out', 'configs')).toMatchObject({
        code: 0,
        err: like(outcome),
      });
    expect(shell.read('configs/orders.yaml')).toMatch(/\$secret: orders.token-\w{8}\n/);
  });

  it('creates no secret if the old server serves the value of another commit', async () => {
    const file = readFileSync(join(hardCases.directory, 'vault-docker.properties'), 'utf8');
    const [, cipher = ''] = /\{cipher\}(\w+)/.exec(file) ?? [];
    oldServer.close();
    oldServer = await serveRecording(recording, new Map([[cipher, hardCases.secrets['vault-docker.db.password']]]));
    changeOldSource('vault-docker.properties', { 'db.password': 'previous' });
    expect(await importWith('--put-secrets', oldServer.url)).toMatchObject({
      code: 1,
      err: like(/vault-docker.properties:1: db.password .*serves another value.*\nNo secret was created/),
    });

    changeOldSource('vault-docker.properties', { 'db.password': hardCases.secrets['vault-docker.db.password'] });
    expect(await importWith('--put-secrets', oldServer.url)).toMatchObject({ code: 0 });
  });

  it('creates no secret if the old server cannot decrypt one', async () => {
    changeOldSource('vault-docker.properties', { 'db.password': undefined, 'invalid.db.password': '<n/a>' });
    expect(await importWith('--put-secrets', oldServer.url)).toMatchObject({
      code: 1,
      err: like(/vault-docker.properties:1: db.password .*cannot decrypt it.*\nNo secret was created/),
    });
    expect((await world.asAdmin('get', `/v1/projects/${project.id}/secrets`)).body.items).toEqual([]);
    expect(await shell.cg('apply', 'configs', 'vault')).toMatchObject({
      code: 2,
      err: like(/the secret vault.db.password, which does not exist.*\[reference-unresolved\]/),
    });
    await shell.with({}, 'by hand', 'secret', 'set', 'vault-docker.db.password');
    expect(await importWith('--put-secrets', oldServer.url)).toMatchObject({ code: 0 });
  });

  it('compares the folder, with credentials in the URL, and does not count secrets as verified', async () => {
    const url = oldServer.url.replace('//', `//${user}:${encodeURIComponent(password)}@`);
    const { code, out } = await shell.with({ CG_PROJECT: '' }, '', ...command, '--verify', url);
    expect(code).toBe(1);
    expect(out).toMatch(/^(?:! vault\/.* not compared, because it uses a secret.*\n)+$/);
  });

  it.each([
    ['a wrong password', 'hunter2', /returned HTTP 401. Set SPRING_CLOUD_CONFIG_USERNAME/],
    ['a password that is not encoded', 'hunter2/x', /Percent-encode a password/],
  ])('reports %s without printing it', async (_name, text, message) => {
    const { code, err } = await shell.cg(...command, '--verify', oldServer.url.replace('//', `//${user}:${text}@`));
    expect({ code, err }).toEqual({ code: 2, err: like(message) });
    expect(err).not.toContain('hunter2');
  });
});

describe('a Spring repository that stays in use', () => {
  const writeOrders = (pool: number, cipher = '01'): void =>
    shell.write('repo/orders.yml', `pool: ${pool}\npassword: '{cipher}${cipher}'\n`);
  const importAgain = () => shell.cg('import', 'spring', 'repo', '--out', 'repo/configs');
  const apply = (...flags: readonly string[]) => shell.cg('apply', 'repo/configs', ...flags);
  const setSecret = (...flags: readonly string[]) =>
    shell.with({}, 'old', 'secret', 'set', 'orders.password', ...flags);
  const removeFolder = (path: string): void => rmSync(join(shell.folder, path), { recursive: true });
  const commit = () =>
    shell.git('-C', 'repo', 'add', '.').then(() => shell.git('-C', 'repo', 'commit', '-m', 'configs'));

  beforeEach(async () => {
    await shell.git('init', 'repo');
    writeOrders(1);
    await importAgain();
    await setSecret();
    await commit();
    expect(await apply()).toMatchObject({ code: 0 });
  });

  it('follows the recipes of the guide: a check of the generated folder, and approval for production only', async () => {
    const guide = readFileSync(join('docs', 'migrate', 'spring.md'), 'utf8');
    const [check, setUp, promote] = Array.from(guide.matchAll(/^```sh recipe\n(.*?)^```/gms), ([, script]) => script);
    const run = (script = 'false') => shell.bash(`cd repo\n${script}`, {});
    const production = ['-p', `${project.name}/production`];
    const poolInProduction = async () => (await shell.cg('get', 'orders#/pool', ...production)).out;
    writeOrders(2);
    await commit();
    removeFolder('repo/configs/.cg');
    expect(await run(check)).toMatchObject({ code: 1, out: like(/\+pool: 2/) });
    await commit();
    expect(await run(check)).toMatchObject({ code: 0 });
    expect(await apply('--base', 'HEAD~1')).toMatchObject({ code: 0 });

    const reviewer = await world.aMember(project, 'admin');
    expect(await run(setUp)).toMatchObject({ code: 0 });
    await setSecret(...production);
    const { err } = await run(promote);
    expect(err).toContain('cg approve');
    const [, id = ''] = /cg approve (\w+)/.exec(err) ?? [];
    expect(await poolInProduction()).toBe('');
    expect(await shell.with({ CG_TOKEN: reviewer.accessToken }, '', 'approve', id, '--yes')).toMatchObject({ code: 0 });
    expect(await poolInProduction()).toBe('2\n');
  });

  it('reports a rotated {cipher} value that was imported into a new folder, locally and in CI', async () => {
    writeOrders(1, '02');
    removeFolder('repo/configs');
    await importAgain();
    expect(await apply()).toMatchObject({ code: 2, err: like(/orders.password is older than the import/) });
    await commit();
    removeFolder('repo/configs/.cg');
    expect(await apply('--base', 'HEAD~1')).toMatchObject({ code: 2, err: like(/orders.password has changed/) });
  });
});
