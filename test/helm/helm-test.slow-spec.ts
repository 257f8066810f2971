import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { aCertificateAuthority } from '../../libs/raft-node/test/test-certificates';
import { describeUnless } from '../support/runner/skip-reasons';
import { chart, containersIn, type KubernetesObject, objectsOf, onlyOfKind, parseObjects, withoutHelm } from './chart';

interface Outcome {
  readonly exitCode: unknown;
  readonly log: string;
}

type Labels = Readonly<Record<string, string>>;

const testContainerOf = (set: string) => containersIn(onlyOfKind(objectsOf(set), 'Pod'))[0]!;
const variableOf = (set: string, name: string) => testContainerOf(set).env.find((each) => each.name === name)?.value;

/** Runs the pod's command with other variables. */
function runTest(variables: Readonly<Record<string, string>>): Promise<Outcome> {
  const { command = [], args = [] } = testContainerOf('tls');
  const env = { TIMEOUT_SECONDS: '0', ...variables };
  return new Promise((resolve) => {
    execFile(process.execPath, [...command.slice(1), ...args], { env }, (error, stdout, stderr) =>
      resolve({ exitCode: error?.code ?? 0, log: stdout + stderr }),
    );
  });
}

/** Responds to `/ready` with each status in turn, and repeats the last. */
function respondWith(...statuses: number[]): RequestListener {
  return (request, response) => {
    const status = statuses.length > 1 ? statuses.shift()! : statuses[0]!;
    response.writeHead(request.url === '/ready' ? status : 404).end('the checks');
  };
}

describeUnless(withoutHelm, 'helm test', () => {
  const folder = mkdtempSync(join(tmpdir(), 'helm-test-'));
  const servers: Server[] = [];
  afterAll(() => {
    for (const server of servers) server.close();
    rmSync(folder, { recursive: true });
  });

  async function listen(server: Server, scheme = 'http'): Promise<string> {
    servers.push(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return `${scheme}://127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  it('checks the client Services and every voter', () => {
    const voters = [0, 1, 2].map(
      (n) => `https://config-guardian-${n}.config-guardian-peers.config.svc.cluster.local:8080`,
    );
    expect(variableOf('tls', 'URLS')?.split(',')).toEqual([
      'https://config-guardian.config.svc:8080',
      'https://config-guardian-read.config.svc:8080',
      ...voters,
    ]);
    expect(variableOf('shared-database', 'URLS')).toBe('http://config-guardian.config.svc:8080');
  });

  it('waits for a node that is starting', async () => {
    const url = await listen(createServer(respondWith(503, 200)));
    expect(await runTest({ URLS: url, TIMEOUT_SECONDS: '60' })).toEqual({ exitCode: 0, log: `${url} is ready\n` });
  });

  it('fails if one URL is not ready or drops the connection, and says why', async () => {
    const ready = await listen(createServer(respondWith(200)));
    const unready = await listen(createServer(respondWith(503)));
    const broken = await listen(createServer((request) => request.socket.destroy()));
    expect(await runTest({ URLS: `${ready},${unready}` })).toEqual({
      exitCode: 1,
      log: `${ready} is ready\n${unready} is not ready: 503 the checks\n`,
    });
    expect(await runTest({ URLS: broken })).toEqual({ exitCode: 1, log: `${broken} is not ready: socket hang up\n` });
  });

  it("trusts the nodes' certificate without its CA, and no other", async () => {
    const own = aCertificateAuthority('own').issue('config.example.com');
    const other = aCertificateAuthority('other').issue('config.example.com');
    const CERTIFICATE_FILE = join(folder, 'tls.crt');
    writeFileSync(CERTIFICATE_FILE, own.cert);
    const serve = ({ cert, key }: typeof own) => listen(createHttpsServer({ cert, key }, respondWith(200)), 'https');
    expect(await runTest({ URLS: await serve(own), CERTIFICATE_FILE })).toMatchObject({ exitCode: 0 });
    expect(await runTest({ URLS: await serve(other), CERTIFICATE_FILE })).toMatchObject({
      exitCode: 1,
      log: expect.stringContaining('certificate'),
    });
  });

  it('mounts the certificate without its key', () => {
    expect(variableOf('tls', 'CERTIFICATE_FILE')).toBe('/run/secrets/tls/tls.crt');
    expect(onlyOfKind(objectsOf('tls'), 'Pod').spec).toMatchObject({
      containers: [{ volumeMounts: [{ name: 'tls', mountPath: '/run/secrets/tls' }] }],
      volumes: [{ name: 'tls', secret: { secretName: 'config-guardian-tls', items: [{ key: 'tls.crt' }] } }],
    });
  });

  it('is admitted by a NetworkPolicy that lists its clients, and is in no Service', () => {
    const args = ['template', 'config-guardian', chart, '--values', join(chart, 'ci', 'production.yaml')];
    const objects = parseObjects(execFileSync('helm', args, { env: process.env, encoding: 'utf8' }));
    const { labels } = onlyOfKind(objects, 'Pod').metadata;
    const selectsPod = (selector: Labels): boolean =>
      Object.entries(selector).every(([name, value]) => labels[name] === value);
    const { ingress } = onlyOfKind(objects, 'NetworkPolicy').spec as {
      ingress: readonly {
        ports: readonly { port: string }[];
        from: readonly { podSelector?: { matchLabels: Labels } }[];
      }[];
    };
    const admitting = ingress.filter(({ from }) =>
      from.some(({ podSelector }) => podSelector && selectsPod(podSelector.matchLabels)),
    );
    expect(admitting.flatMap(({ ports }) => ports.map(({ port }) => port))).toEqual(['http']);
    const selectorOf = ({ spec }: KubernetesObject): Labels => (spec as { selector: Labels }).selector;
    expect(
      objects
        .filter(({ kind }) => kind === 'Service')
        .map(selectorOf)
        .filter(selectsPod),
    ).toEqual([]);
  });
});
