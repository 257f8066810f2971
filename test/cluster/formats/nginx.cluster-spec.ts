import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { get } from 'node:https';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import type { TLSSocket } from 'node:tls';
import { CommandLine } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';
import { Supervisor } from '../../support/cli/supervision';
import { withCluster } from '../processes/cluster-of-processes';

const changeCount = 100;
const [changesPerBrokenFile, changesPerCertificate] = [4, 20];

const nginxConf = (port: number, revision: number): string => `pid nginx.pid;
error_log error.log notice;
events {}
http {
  access_log off;
  client_body_temp_path temp; proxy_temp_path temp; fastcgi_temp_path temp; uwsgi_temp_path temp; scgi_temp_path temp;
  server {
    listen 127.0.0.1:${port} ssl;
    ssl_certificate tls.crt;
    ssl_certificate_key tls.key;
    return 200 "${revision}";
  }
}
`;

function createCertificate(shell: CommandLine, serial: number): { readonly cert: string; readonly key: string } {
  const args = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout new.key -out new.crt -subj /CN=${serial}`;
  execFileSync('openssl', [...args.split(' '), '-addext', 'subjectAltName=IP:127.0.0.1'], {
    cwd: shell.folder,
    stdio: 'pipe',
  });
  return { cert: shell.read('new.crt'), key: shell.read('new.key') };
}

/** Uses a new connection, because a reload closes idle ones, which a client could be about to reuse. */
async function request(
  port: number,
  ca: string[],
): Promise<{ readonly revision: number; readonly fingerprint: string }> {
  const [response] = (await once(get({ host: '127.0.0.1', port, ca, agent: false }), 'response')) as [IncomingMessage];
  const { fingerprint } = (response.socket as TLSSocket).getPeerCertificate();
  if (response.statusCode !== 200) throw new Error(`status ${response.statusCode}`);
  return { revision: Number(await text(response)), fingerprint };
}

describeUnless(withoutTools('nginx', 'openssl'), 'nginx under the agent', () => {
  it.concurrent.each([
    ['separate files', 'etc/', []],
    ['a directory', '', ['--write-dir', 'etc']],
  ])(
    `follows ${changeCount} changes to %s without a failed request, and never gets a broken file`,
    (kind, prefix, flags) =>
      withCluster({ size: 1, variables: { SECRETS_KEYS: `tests:${'ab'.repeat(32)}` } }, async ({ admin, nodes }) => {
        const [shell, port] = [new CommandLine(), await freePort()];
        const project = await admin.do('POST', '/v1/projects', { name: 'edge' });
        const { id: schemaId } = await admin.do('POST', '/v1/schemas', { name: 'any', content: {} });
        const base = `/v1/projects/${String(project['id'])}`;
        const setSecret = (name: string, value: string) => admin.do('PUT', `${base}/secrets/${name}`, { value });
        let expectedVersion = 1;
        const setConf = (content: string) =>
          admin.do('PUT', `${base}/configs/nginx.conf`, { content, expectedVersion: expectedVersion++ });
        let pair = createCertificate(shell, 0);
        const trusted = [pair.cert];
        await setSecret('cert', pair.cert);
        await setSecret('key', pair.key);
        const contents = {
          tls: { cert: { $secret: 'cert' }, key: { $secret: 'key' } },
          'nginx.conf': nginxConf(port, 0),
        };
        for (const [key, content] of Object.entries(contents))
          await admin.do('POST', `${base}/configs`, { key, content, schemaId });
        shell.write('api-key', String(project['apiKey']));
        const nginx = ['nginx', '-e', 'stderr', '-p', shell.folder, '-c', 'etc/nginx.conf'];
        const files = [`nginx.conf=${prefix}nginx.conf`, `tls#/cert=${prefix}tls.crt`, `tls#/key=${prefix}tls.key`];
        const agent = Supervisor.start(shell, [
          ...`agent --url ${nodes[0]?.url} --api-key-file api-key --app edge --spread 0s --max-unavailable off`.split(
            ' ',
          ),
          ...flags,
          ...files.flatMap((file) => ['--write', file]),
          `--validate=${nginx.join(' ')} -t`,
          '--reload=kill -HUP $(cat nginx.pid)',
          '--',
          ...nginx,
          '-g',
          'daemon off;',
        ]);
        const rejections = (): number => agent.err.split('Validation failed').length - 1;
        /** Makes a change that `nginx -t` rejects, and waits until the valid files are back. */
        const breakWith = async (change: () => Promise<unknown>, revision: number): Promise<void> => {
          const before = rejections();
          await change();
          await eventually('the change is rejected', (seen) => seen(agent.err) !== '' && rejections() > before);
          const onDisk = ['nginx.conf', 'tls.crt', 'tls.key'].map((name) => shell.read(`etc/${name}`));
          expect(onDisk).toEqual([nginxConf(port, revision), pair.cert, pair.key]);
        };
        const waitUntilServed = (revision: number) =>
          eventually(`nginx serves revision ${revision}`, async (seen) => {
            const { response } = seen({
              response: await request(port, trusted).catch(() => undefined),
              log: agent.err.slice(-2_000),
            });
            return (
              response?.revision === revision && response.fingerprint === new X509Certificate(pair.cert).fingerprint
            );
          });
        const failures: string[] = [];
        const done = new AbortController();
        let requestCount = 0;
        const sendRequests = async (): Promise<void> => {
          for (; !done.signal.aborted; requestCount++) {
            await request(port, trusted).catch((error: Error) => failures.push(error.message));
            await wait(5);
          }
        };
        const clients: Promise<void>[] = [];
        try {
          await waitUntilServed(0);
          clients.push(sendRequests(), sendRequests());
          for (let revision = 1; revision <= changeCount; revision++) {
            const conf = nginxConf(port, revision);
            await setConf(conf);
            // The broken file follows as closely as possible, while nginx may still be reading the valid one.
            await eventually('the file is written', () => shell.read('etc/nginx.conf') === conf);
            if (revision % changesPerBrokenFile === 1)
              await breakWith(() => setConf(conf.replace('return', 'retrun')), revision);
            await waitUntilServed(revision);
            if (revision % changesPerCertificate !== 0) continue;
            const next = createCertificate(shell, revision);
            trusted.push(next.cert);
            // Until the key follows, it does not match the certificate.
            await breakWith(() => setSecret('cert', next.cert), revision);
            await setSecret('key', next.key);
            pair = next;
            await waitUntilServed(revision);
          }
          done.abort();
          await Promise.all(clients);
          expect(failures).toEqual([]);
          expect(shell.read('error.log').match(/.*\[(?:emerg|alert|crit|error)\].*/g)).toBeNull();
          expect(shell.read('error.log').match(/\d: reconfiguring/g)?.length).toBeGreaterThanOrEqual(changeCount);
          expect(requestCount).toBeGreaterThan(changeCount);
          console.log(`${kind}: ${changeCount} changes, ${rejections()} rejected, ${requestCount} requests`);
        } finally {
          done.abort();
          await Promise.all([...clients, agent.stop()]);
          shell.remove();
        }
      }),
  );
});
