import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { documentedUrl, normalised, runSession, sessionOf, withOutputs } from '../support/documented-session';
import { describeUnless, itUnless, withoutTools } from '../support/lacking';
import { NodeProcess } from '../support/node-process';

const root = join(__dirname, '..', '..');
const readme = readFileSync(join(root, 'README.md'), 'utf8');

const firstSession = 'docs/clients/http-tutorial.md';
const documents = [
  firstSession,
  'docs/clients/http.md',
  'docs/guides/secrets.md',
  'docs/guides/changesets.md',
  'docs/guides/environments.md',
  'docs/guides/gitops.md',
  'docs/clients/reading.md',
  'docs/clients/node.md',
  'docs/admin/users-and-roles.md',
  'docs/guides/webhooks.md',
  'docs/guides/command-line.md',
  'docs/guides/change-requests.md',
];
/** The guides go on in the shell in which the first session defined its shortcuts and logged in. */
const beginning = sessionOf(readFileSync(join(root, firstSession), 'utf8')).slice(0, 2);

const lacking = withoutTools('bash', 'curl', 'git');

describeUnless(lacking, 'the sessions of the documents, one after the other on one node', () => {
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-session-'));
  let node: NodeProcess;

  beforeAll(async () => {
    // As if the packages were installed there. A link would have them look for each other in the checkout.
    const installed = join(directory, 'node_modules');
    mkdirSync(installed);
    symlinkSync(root, join(installed, 'config-guardian'));
    symlinkSync(join(root, 'node_modules', '@openfeature'), join(installed, '@openfeature'));
    for (const name of ['client', 'openfeature'])
      cpSync(join(root, 'dist', 'libs', name), join(installed, '@config-guardian', name), { recursive: true });
    mkdirSync(join(installed, '.bin'));
    symlinkSync(join(root, 'dist', 'apps', 'cli', 'cg.js'), join(installed, '.bin', 'cg'));
    node = await NodeProcess.onTestServer(join(directory, 'data'), {
      LOG_LEVEL: 'trace',
      // The receiver of docs/guides/webhooks.md is on this machine.
      WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
    });
    await node.start();
  });
  afterAll(async () => {
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  it.each(documents)('%s: prints what the document shows (npm run docs:sessions renews that)', async (path) => {
    const file = join(root, path);
    const markdown = readFileSync(file, 'utf8');
    const steps = sessionOf(markdown);
    const before = path === firstSession ? [] : beginning;
    const all = await runSession([...before, ...steps], { cwd: directory, url: node.url });
    const printed = all.slice(before.length);
    if (process.env['UPDATE_SESSIONS'] === 'true') writeFileSync(file, withOutputs(markdown, steps, printed));
    const shown = sessionOf(readFileSync(file, 'utf8'));
    expect(shown.length).toBeGreaterThan(3);
    expect(normalised(printed)).toEqual(normalised(shown.map(({ output }) => output)));
  });

  itUnless(withoutTools('python3'), 'docs/clients/reading.md: a config is read in Python', async () => {
    const reading = readFileSync(join(root, 'docs', 'clients', 'reading.md'), 'utf8');
    const [, program = ''] = /^```python\n(.*?)^```$/ms.exec(reading) ?? [];
    const commands = `
      CREATED=$(api /v1/projects -d '{"name": "snakes"}')
      SCHEMA=$(api /v1/schemas -d '{"name": "any snake", "content": true}' | json id)
      CONFIG='{"key": "checkout", "schemaId": "'$SCHEMA'", "content": {"port": 8443}}'
      api /v1/projects/$(echo "$CREATED" | json id)/configs -d "$CONFIG" > /dev/null
      API_KEY=$(echo "$CREATED" | json apiKey) python3 - <<'END'\n${program}\nEND\n`;
    const steps = [...beginning, { commands, output: '', start: 0, end: 0 }];
    expect((await runSession(steps, { cwd: directory, url: node.url })).at(-1)).toBe('8443\n');
  });

  it('the first session: a login that fails is told, and leaves no token', async () => {
    const login = `api /v1/auth/login -d '{"email": "admin@example.com", "password": "wrong"}'`;
    const commands = `TOKEN=$(${login} | json accessToken)\necho "token: $TOKEN"\n`;
    const steps = [...beginning.slice(0, 1), { commands, output: '', start: 0, end: 0 }];
    const [, printed] = await runSession(steps, { cwd: directory, url: node.url });
    expect(printed).toMatch(/^No accessToken: \w.+\ntoken: \n$/);
  });

  it('the node begins as README says: the addresses and how to log in', () => {
    const [, keyNotice = 'nothing', announcement = 'nothing'] =
      /^```text\n(Created the encryption key .*?)(Config Guardian {2}.*?)^```/ms.exec(readme) ?? [];
    const dataDir = join(directory, 'data');
    const printed = node.output
      .replaceAll(node.url, documentedUrl)
      .replace(/^(Data in +)\S+/m, '$1/home/ada/config-guardian/data')
      // A real start has the default './data', which is shown without the dot.
      .replaceAll(dataDir, 'data');
    expect(printed).toContain(announcement);
    expect(printed.replace(' data/secrets-keys', ' /home/ada/config-guardian/data/secrets-keys')).toContain(keyNotice);
  });

  it('the node shows the generated password to no pipe and no log, at any level', () => {
    const password = readFileSync(join(directory, 'data', 'admin-password'), 'utf8').trim();
    expect(password).toMatch(/^[\w-]{24}$/);
    expect(node.output).toContain('"level":');
    expect(node.output).not.toContain(password);
  });
});

describe('the table of dependencies', () => {
  it('names every package of package.json, each once, and no other', () => {
    const section = readFileSync(join(root, 'docs', 'internals', 'dependencies.md'), 'utf8');
    const rows = [...section.matchAll(/^\| (`.*?) +\| +(\S.*?) +\|$/gm)];
    const named = rows.flatMap(([, names = '']) => [...names.matchAll(/`([^`]+)`/g)].map(([, name]) => name));
    const { dependencies, optionalDependencies, devDependencies } = JSON.parse(
      readFileSync(join(root, 'package.json'), 'utf8'),
    ) as Record<string, Record<string, string>>;
    const wanted = Object.keys({ ...dependencies, ...optionalDependencies, ...devDependencies });
    expect(named.sort()).toEqual(wanted.sort());
  });
});
