import { readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { aCertificateAuthority } from '../../../libs/raft-node/test/test-certificates';
import { CommandLine, waitForExit, like } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { NodeProcess } from '../../support/node/node-process';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';
import { adminEmail, adminPassword } from '../../support/node/remote-world';

/** The node's certificate is from one private CA, and it requires client certificates from another. */
const [serverCa, userCa] = [aCertificateAuthority('servers'), aCertificateAuthority('people')];
const clientCertificate = userCa.issue('laptop');
const directory = temporaryDirectory();
const shell = new CommandLine();
const files = { CG_CA: 'servers.crt', CG_CERT: 'laptop.crt', CG_CERT_KEY: 'laptop.key' };
let node: NodeProcess;
let url: string;

const logIn = (variables: Partial<typeof files>) =>
  shell.with(variables, adminPassword, 'login', url, '--email', adminEmail, '--password-stdin');

/** Sends a POST request to the API directly. */
async function post(path: string, body: object): Promise<Readonly<Record<string, string>>> {
  const logins = readFileSync(join(shell.folder, '.config', 'config-guardian', 'logins.json'), 'utf8');
  const { accessToken } = (JSON.parse(logins) as { default: { accessToken: string } }).default;
  const headers = { Authorization: `Bearer ${accessToken}`, 'Content-Type': 'application/json' };
  const responseText = await new Promise<string>((resolve, reject) => {
    const { cert, key } = clientCertificate;
    const outgoing = request(url + path, { method: 'POST', headers, ca: serverCa.ca, cert, key, agent: false });
    outgoing.once('response', (response) => void text(response).then(resolve, reject));
    outgoing.once('error', reject);
    outgoing.end(JSON.stringify(body));
  });
  return JSON.parse(responseText) as Record<string, string>;
}

beforeAll(async () => {
  shell.write('servers.crt', serverCa.ca);
  shell.write('laptop.crt', clientCertificate.cert);
  shell.write('laptop.key', clientCertificate.key);
  const caFile = join(directory.path, 'people.crt');
  writeFileSync(caFile, userCa.ca);
  const { cert, key } = serverCa.issue('127.0.0.1');
  node = await NodeProcess.onTestServer(join(directory.path, 'data'), {
    ADMIN_PASSWORD: adminPassword,
    TLS_CERT: cert,
    TLS_KEY: key,
    ADMIN_TLS_CA: caFile,
  });
  url = node.url.replace('http:', 'https:');
  node.launch();
  await eventually('the node responds', async () => (await logIn(files)).code === 0);
  await shell.cg('logout');
});
afterAll(async () => {
  await node.kill();
  directory.remove();
  shell.remove();
});

it('rejects an unknown CA, and suggests CG_CA', async () => {
  expect(await logIn({})).toEqual({
    code: 2,
    out: '',
    err: like(/^Cannot reach https:.*certificate.* set CG_CA to .*\n$/),
  });
  expect(await logIn({ CG_CA: 'none.crt' })).toMatchObject({ code: 2, err: like(/none\.crt/) });
});

it('reports that the server requires a client certificate, and suggests CG_CERT', async () => {
  expect(await logIn({ CG_CA: files.CG_CA })).toEqual({ code: 2, out: '', err: like(/certificate.*CG_CERT/s) });
});

it('stores the TLS files with the session, and uses them for reads, writes, streams and token refresh', async () => {
  expect(await logIn(files)).toMatchObject({ code: 0 });
  const { id: schemaId } = await post('/v1/schemas', { name: 'any', content: {} });
  const { id: projectId = '' } = await post('/v1/projects', { name: 'secure' });
  expect(schemaId).toBeDefined();
  expect(await shell.cg('set', 'app', '{"port": 1}', '--schema', 'any')).toMatchObject({ code: 0 });
  const watching = shell.start(['watch']);
  watching.stderr?.once('data', () => void shell.cg('set', 'app#/port', '2'));
  watching.stdout?.once('data', () => watching.kill('SIGINT'));
  expect(await waitForExit(watching)).toMatchObject({ code: 130, out: 'app 2  /port 1 → 2\n' });
  const file = join('.config', 'config-guardian', 'logins.json');
  shell.write(file, shell.read(file).replace(/"expiresAt": \d+/, '"expiresAt": 0'));
  expect(await shell.cg('get', 'app', '--raw')).toEqual({ code: 0, out: '{"port":2}\n', err: '' });

  const me = JSON.parse((await shell.cg('whoami', '-o', 'json')).out) as { id: string };
  const { token = '' } = await post(`/v1/users/${me.id}/tokens`, { name: 'ci', projectId, role: 'viewer' });
  const tokenVariables = { CG_URL: url, CG_TOKEN: token };
  expect(await shell.with({ ...tokenVariables, ...files }, '', 'get', 'app#/port')).toEqual({
    code: 0,
    out: '2\n',
    err: '',
  });
  expect(await shell.with({ ...tokenVariables, CG_CA: files.CG_CA }, '', 'get', 'app')).toMatchObject({
    code: 2,
    out: '',
  });
});

it("passes the login's CA and client certificate from cg init to the agent", async () => {
  await logIn(files);
  shell.write('.env', 'GREETING=hello\n');
  expect(await shell.cg('init', 'blog', '.env', '--yes')).toMatchObject({ code: 0 });
  expect(shell.read('blog.yaml')).toContain('\nca: servers.crt\ncert: laptop.crt\ncertKey: laptop.key\n');
  expect(await shell.cg('agent', '--config', 'blog.yaml', '--once', '--', 'printenv', 'GREETING')).toMatchObject({
    code: 0,
    out: 'hello\n',
  });
});
