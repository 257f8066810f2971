import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { documentedUrl, parseSessionSteps } from '../../support/docs/documented-session';
import { expectExampleToWork } from '../../support/docs/examples';
import { freePort } from '../../support/common/free-port';
import { GuideReader, readGuide, shellStep } from '../../support/docs/guide-reader';
import { describeUnless, itUnless, withoutTools } from '../../support/runner/skip-reasons';
import { NodeProcess } from '../../support/node/node-process';

const root = join(__dirname, '..', '..', '..');
const clientStories = join(root, 'test/interop/generated/stories');
const quickstart = 'docs/quickstart.md';
const httpTutorial = 'docs/clients/http-tutorial.md';
const cliLogin = parseSessionSteps(readGuide(quickstart)).slice(0, 1);
/** Defines `api`, then logs in. */
const httpLogin = parseSessionSteps(readGuide(httpTutorial)).slice(0, 2);

const guides = [
  // The README comes first: its example names no project, so there must be only one.
  ...['README.md', quickstart, httpTutorial].map((path) => ({ path, before: [] })),
  { path: 'docs/clients/http.md', before: httpLogin },
  ...[
    'docs/guides/command-line.md',
    'docs/guides/schemas.md',
    'docs/guides/file-formats.md',
    'docs/guides/environments.md',
    'docs/guides/changesets.md',
    'docs/guides/change-requests.md',
    'docs/guides/rollouts.md',
    'docs/guides/undo-and-rollback.md',
    'docs/guides/secrets.md',
    'docs/guides/shared-configs.md',
    'docs/guides/flags.md',
    'docs/guides/directories.md',
    'docs/guides/export-and-import.md',
    'docs/migrate/configmaps.md',
    'docs/guides/webhooks.md',
    'docs/clients/node.md',
    'docs/clients/reading.md',
    'docs/clients/agent.md',
    'docs/admin/users-and-roles.md',
    'docs/admin/api-tokens.md',
    'docs/admin/company.md',
  ].map((path) => ({ path, before: cliLogin })),
];

describeUnless(withoutTools('bash', 'curl', 'jq', 'npm'), 'the manual, followed page by page on one node', () => {
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-session-'));
  let node: NodeProcess;
  let reader: GuideReader;
  let installCommand: string;

  beforeAll(async () => {
    // The SDK packages are copied: through symlinks, they would resolve each other inside the checkout.
    const modules = join(directory, 'node_modules');
    mkdirSync(modules);
    symlinkSync(root, join(modules, 'config-guardian'));
    symlinkSync(join(root, 'node_modules', '@openfeature'), join(modules, '@openfeature'));
    for (const name of ['client', 'openfeature'])
      cpSync(join(root, 'dist', 'libs', name), join(modules, '@config-guardian', name), { recursive: true });
    cpSync(join(root, 'examples/company'), join(directory, 'examples/company'), { recursive: true });
    node = await NodeProcess.onTestServer(join(directory, 'data'), {
      LOG_LEVEL: 'trace',
      // The receiver in docs/guides/webhooks.md runs on this machine.
      WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
    });
    await node.start();
    reader = new GuideReader(directory, node.url);
    installCommand = reader.installCli();
  });
  afterAll(async () => {
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  it.each(guides)(
    '$path shows the actual output (update it with npm run generate -- sessions)',
    async ({ path, before }) => {
      const { actual, documented } = await reader.follow(path, {
        before,
        ports: { 8016: await freePort(), 9000: await freePort() },
      });
      expect(documented).not.toEqual([]);
      expect(actual).toEqual(documented);
    },
  );

  it('installs cg with the same command in the README and the guides', () => {
    for (const path of [quickstart, 'docs/guides/command-line.md']) expect(readGuide(path)).toContain(installCommand);
  });

  itUnless(withoutTools('python3'), 'reads a config with the Python example of docs/clients/reading.md', async () => {
    const [, program = ''] = /^```python.*?\n(.*?)^```$/ms.exec(readGuide('docs/clients/reading.md')) ?? [];
    const setup = shellStep(`
      export CG_PROJECT=python API_KEY=$(cg project create python)
      cg schema create python true
      cg set web '{"port": 8443}' --schema python\n`);
    const outputs = await reader.run([...cliLogin, setup, shellStep(`python3 - <<'END'\n${program}\nEND\n`)]);
    expect(outputs.at(-1)).toBe('8443\n');
  });

  // The other examples install from a registry, so they run nightly.
  for (const [name, tools] of Object.entries({ gitops: ['git'], nginx: ['nginx', 'openssl'] }))
    itUnless(withoutTools(...tools), `examples/${name} works as its README shows`, () =>
      expectExampleToWork(reader, directory, name),
    );

  itUnless(withoutTools('checkstyle'), 'the Spring examples and the client story pass Checkstyle', async () => {
    const step = shellStep(`checkstyle -c /google_checks.xml '${root}'/examples/spring*/src '${clientStories}'\n`);
    expect(await reader.run([step])).toEqual(['Starting audit...\nAudit done.\n']);
  });

  it('reports a failed login in the HTTP tutorial, and leaves the token empty', async () => {
    const steps = httpLogin.map(({ commands }) => shellStep(commands.replace('$(cat data/admin-password)', 'wrong')));
    const [, error, token] = await reader.run([...steps, shellStep('echo "token: $TOKEN"\n')]);
    expect(error).toMatch(/^jq: error .*password/);
    expect(token).toBe('token: \n');
  });

  it('prints the startup banner that the quickstart shows', () => {
    const [, keyNotice = 'nothing', banner = 'nothing'] =
      /^```text\n(Created the encryption key .*?)(Config Guardian {2}.*?)^```/ms.exec(readGuide(quickstart)) ?? [];
    const dataDir = join(directory, 'data');
    const output = node.output
      .replaceAll(node.url, documentedUrl)
      .replace(/^(Data in +)\S+/m, '$1/home/ada/config-guardian/data')
      // The default is './data', which is printed without the dot.
      .replaceAll(dataDir, 'data');
    expect(output).toContain(banner);
    expect(output.replace(' data/secrets-keys', ' /home/ada/config-guardian/data/secrets-keys')).toContain(keyNotice);
  });

  it('never writes the generated password to a pipe or the log, even at trace level', () => {
    const password = readFileSync(join(directory, 'data', 'admin-password'), 'utf8').trim();
    expect(password).toMatch(/^[\w-]{24}$/);
    expect(node.output).toContain('"level":');
    expect(node.output).not.toContain(password);
  });
});
