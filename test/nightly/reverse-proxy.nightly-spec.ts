import { execFileSync } from 'node:child_process';
import { createHash, createPublicKey } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect, type LiveConfigs } from '@config-guardian/client';
import { aCertificateAuthority } from '../../libs/raft-node/test/test-certificates';
import { CommandLine, like, waitForExit } from '../support/cli/command-line';
import { eventually } from '../support/common/eventually';
import { freePort } from '../support/common/free-port';
import { ConsoleUser, field, publish } from '../support/console/console-page';
import { DocumentationPage, withoutChromium } from '../support/docs/documentation-page';
import { startServerProcess } from '../support/http/server-process';
import { OperatorCommand } from '../support/node/operator-command';
import { aWorld, type TestProject, type World } from '../support/node/world';
import { describeUnless, itUnless, withoutTools } from '../support/runner/skip-reasons';

const withoutNginx = existsSync('/usr/sbin/nginx') ? undefined : withoutTools('nginx');
const [, documentedLocation = ''] = /```nginx\n([^`]+)```/.exec(readFileSync('docs/operate/proxies.md', 'utf8')) ?? [];

function issueCertificates(caName: string) {
  const { ca, issue } = aCertificateAuthority(caName);
  return { ca, server: issue('127.0.0.1'), client: issue('shop') };
}
type Certificates = ReturnType<typeof issueCertificates>;

/** Chromium takes no CA file, so it is told to trust the server's keys. */
const fingerprintOf = ({ server }: Certificates): string =>
  createHash('sha256')
    .update(createPublicKey(server.key).export({ type: 'spki', format: 'der' }))
    .digest('base64');

const nginxConfig = (port: number, location: string): string => `
  daemon off;
  master_process off;
  pid nginx.pid;
  events {}
  http {
    ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path temp;`).join(' ')}
    log_format paths '$request_uri $ssl_client_i_dn';
    access_log access.log paths;
    server {
      listen 127.0.0.1:${port} ssl;
      ssl_certificate server.pem;
      ssl_certificate_key server.pem;
      ssl_client_certificate client-ca.pem;
      ssl_verify_client optional;
      ${location}
    }
  }`;

describeUnless(withoutChromium ?? withoutNginx, 'behind nginx, under a path and with a private CA', () => {
  const first = issueCertificates('first');
  const second = issueCertificates('second');
  const cleanups: (() => unknown)[] = [];
  let world: World;
  let project: TestProject;
  let shell: CommandLine;
  let port: number;
  let url: string;
  let stopNginx: (() => Promise<void>) | undefined;
  let documentation: DocumentationPage;
  let user: ConsoleUser;
  let sdk: LiveConfigs;

  /** A restart closes all connections, so every client needs a new handshake. */
  async function restartNginx({ ca, server }: Certificates, location = documentedLocation): Promise<void> {
    await stopNginx?.();
    shell.write('server.pem', server.cert + server.key);
    shell.write('client-ca.pem', ca);
    shell.write('nginx.conf', nginxConfig(port, location.replace('http://127.0.0.1:8080', world.url)));
    stopNginx = await startServerProcess(['nginx', '-p', shell.folder, '-c', 'nginx.conf', '-e', 'stderr'], port);
  }

  function writeClientFiles({ ca, client }: Certificates): void {
    shell.write('ca.pem', ca);
    shell.write('cert.pem', client.cert);
    shell.write('key.pem', client.key);
  }

  async function waitForServices(value: number): Promise<void> {
    await eventually('the SDK has the value', () => sdk.text('app').includes(String(value)));
    await eventually('the agent writes the value', () => shell.read('app.json').includes(String(value)));
  }

  async function expectBackup(): Promise<void> {
    const { email, password } = world.admin;
    const variables = {
      ADMIN_EMAIL: email,
      ADMIN_PASSWORD: password,
      NODE_EXTRA_CA_CERTS: join(shell.folder, 'ca.pem'),
    };
    const args = ['--url', url, '--out', join(shell.folder, 'backup.gz'), '--force'];
    expect(await new OperatorCommand('backup-command', args, variables).ended).toEqual({
      code: 0,
      output: like(/^Saved and verified/),
    });
  }

  beforeAll(async () => {
    port = await freePort();
    url = `https://127.0.0.1:${port}/cfg`;
    world = await aWorld({ TRUST_PROXY: 'true', PUBLIC_URL: url });
    cleanups.push(() => world.close());
    project = await world.aProject();
    await world.aConfig(project, await world.aSchema(), 'app', { port: 1111 });
    shell = new CommandLine({
      CG_PROJECT: project.name,
      CG_CA: 'ca.pem',
      CG_CERT: 'cert.pem',
      CG_CERT_KEY: 'key.pem',
    });
    cleanups.push(
      () => shell.remove(),
      () => stopNginx?.(),
    );
    writeClientFiles(first);
    await restartNginx(first);
    const trustedKeys = [first, second].map(fingerprintOf).join();
    documentation = await DocumentationPage.open(`${url}/docs`, [
      `--ignore-certificate-errors-spki-list=${trustedKeys}`,
    ]);
    cleanups.push(() => documentation.close());
    user = await ConsoleUser.with(documentation.browser, url);
  });
  afterAll(async () => {
    for (const cleanUp of cleanups.toReversed()) await cleanUp();
  });

  it('Swagger UI creates a project, whose Location has the prefix', async () => {
    await documentation.authorize(world.admin.accessToken);
    const [response] = await Promise.all([
      documentation.page.waitForResponse(`${url}/v1/projects`),
      documentation.execute('createProject', { replace: { shop: 'billing' } }),
    ]);
    expect(response.headers()['location']).toContain('/cfg/v1/projects/');
  });

  it('the problem and download pages link below the prefix', async () => {
    const { page } = documentation;
    for (const path of ['/problems', '/problems/timeout', '/downloads']) {
      await page.goto(url + path);
      const links = await page.evaluate<string[]>('[...document.links].map((link) => link.href)');
      expect(new Set(links.map((link) => link.slice(0, url.length)))).toEqual(new Set([url]));
    }
  });

  it('cg logs in and makes a change, which reaches the agent and the SDK', async () => {
    shell.write('api-key', project.apiKey);
    shell.write('app.json', '');
    const agent = shell.start([
      'agent',
      '--url',
      url,
      '--api-key-file',
      'api-key',
      '--app',
      'shop',
      '--write',
      'app=app.json',
    ]);
    const exited = waitForExit(agent);
    cleanups.push(
      () => exited,
      () => agent.kill(),
    );
    sdk = await connect({
      urls: url,
      apiKey: project.apiKey,
      app: 'cart',
      waitMs: 60_000,
      tls: () => ({ ca: shell.read('ca.pem') }),
    });
    cleanups.push(() => sdk.close());
    const { email, password } = world.admin;
    expect(await shell.with({}, password, 'login', url, '--email', email, '--password-stdin')).toMatchObject({
      code: 0,
    });
    expect(await shell.cg('set', 'app#/port', '2222')).toMatchObject({ code: 0 });
    await waitForServices(2222);
  });

  it('a backup succeeds', expectBackup);

  it('the console publishes, and stays signed in after a reload', async () => {
    const { page } = user;
    await page.goto(`${url}/`);
    await page.waitForURL(`${url}/console`);
    await user.signIn(world.admin, `/projects/${project.id}/configs`);
    await page.getByRole('link', { name: 'app', exact: true }).click();
    await page.waitForURL(`${url}/console/projects/${project.id}/configs/app`);
    await page.reload();
    await field(page, 'port').fill('3333');
    await publish(page);
    await page.getByRole('navigation').getByRole('link', { name: 'Settings' }).click();
    await page.getByRole('navigation').getByRole('link', { name: 'API key' }).click();
    await page.getByRole('tab', { name: 'curl' }).click();
    await page.getByText(`curl ${url}/v1/read`).waitFor();
    expect(user.browserErrors).toEqual([]);
  });

  itUnless(withoutTools('python3', 'go', 'curl'), "the console's Python and Go snippets read a config", async () => {
    // The shell has its own home, where Go would compile its standard library again.
    const GOCACHE = execFileSync('go', ['env', 'GOCACHE'], { encoding: 'utf8' }).trim();
    const variables = {
      API_KEY: project.apiKey,
      PIP_CERT: 'ca.pem',
      CURL_CA_BUNDLE: 'ca.pem',
      GOPROXY: 'off',
      GOCACHE,
    };
    for (const [name, file, setup] of [
      ['Python', 'service.py', 'python3 -m venv venv; . venv/bin/activate'],
      // Go ignores a module whose root is TMPDIR.
      ['Go', 'main.go', 'unset TMPDIR; go telemetry off; go mod init shop'],
    ] as const) {
      await user.page.getByRole('tab', { name }).click();
      const panel = user.page.getByRole('tabpanel', { name });
      const read = (label: string) => panel.getByLabel(label, { exact: true }).innerText();
      shell.write(file, await read('code'));
      // The service ends at its next write after grep has exited.
      const run = `${await read('command')} app 2>&1 | grep -m 1 -B 20 3333 || true`;
      const script = [setup, await read('installation'), run].join('\n');
      expect(await shell.bash(script, variables)).toMatchObject({ code: 0, out: like(/app .*port.*3333/) });
    }
  });

  it("cg and the console report a redirect to the proxy's sign-in page", async () => {
    await restartNginx(first, 'return 302 /sign-in;');
    expect(await shell.cg('get', 'app')).toMatchObject({ code: 2, err: like(/redirect to .*sign-in.* A proxy/) });
    await user.page.getByText('A proxy redirected the request').first().waitFor();
  });

  it('all clients follow a new CA, without a restart or a new login', async () => {
    writeClientFiles(second);
    await restartNginx(second);
    expect(await shell.cg('set', 'app#/port', '4444')).toMatchObject({ code: 0 });
    await waitForServices(4444);
    await expectBackup();
    const { page } = user;
    await page.reload();
    await page.getByRole('button', { name: 'Your account' }).click();
    await page.getByRole('menuitem', { name: 'Sign out' }).click();
    await page.getByLabel('Email').waitFor();
    await page.waitForURL(`${url}/console/`);
  });

  it('no request has left the prefix', () => {
    const requests = shell.read('access.log').trimEnd().split('\n');
    expect(requests).toContainEqual(like(/^\/cfg\/.* CN=second$/));
    expect(requests.filter((line) => !line.startsWith('/cfg/'))).toEqual([]);
  });
});
