import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { WebhookRequests } from '../../../apps/server/src/webhooks/webhook-requests';
import { type HostResolver, WebhookTargets } from '../../../apps/server/src/webhooks/webhook-targets';
import { aCertificateAuthority } from '../../../libs/raft-node/test/test-certificates';
import { IdentityProvider } from '../../support/access/identity-provider';
import { PlainBrowser } from '../../support/access/plain-browser';
import { SsoSetup } from '../../support/access/sso-setup';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { verifyDelivery, WebhookReceiver } from '../../support/delivery/webhook-receiver';
import { startServerProcess } from '../../support/http/server-process';
import { NodeProcess } from '../../support/node/node-process';
import { adminEmail, adminPassword, logIn, RemoteWorld } from '../../support/node/remote-world';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';

const hasNssWrapper = readdirSync('/usr/lib').some((name) => existsSync(`/usr/lib/${name}/libnss_wrapper.so`));
const skipReason = hasNssWrapper ? withoutTools('tinyproxy') : 'libnss-wrapper is not installed';
const password = 'canary-of-the-proxy';
const portOf = (server: Server): number => (server.address() as AddressInfo).port;

describeUnless(skipReason, 'a node behind a forward proxy that needs a password', () => {
  const authority = aCertificateAuthority('company');
  const cleanups: (() => unknown)[] = [];
  let folder: string;
  let proxyUrl: string;
  let stopProxy: () => Promise<void>;
  let sso: SsoSetup;
  let node: NodeProcess;
  let world: RemoteWorld;
  let chat: WebhookReceiver;
  let chatUrl: string;
  const readProxyLog = (): string => readFileSync(join(folder, 'proxy.log'), 'utf8');

  function write(name: string, text: string): string {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  }

  /** Only the proxy can resolve the names, so a request that arrives has passed through it. */
  async function startProxy(): Promise<void> {
    const port = await freePort();
    const lines = [`Port ${port}`, 'Listen 127.0.0.1', `BasicAuth node ${password}`, `LogFile "${folder}/proxy.log"`];
    stopProxy = await startServerProcess(
      ['tinyproxy', '-d', '-c', write('proxy.conf', `${lines.join('\n')}\n`)],
      port,
      {
        LD_PRELOAD: 'libnss_wrapper.so',
        NSS_WRAPPER_HOSTS: write('hosts', '127.0.0.1 login.test chat.test internal.test\n'),
      },
    );
    cleanups.push(stopProxy);
    proxyUrl = `http://node:${password}@127.0.0.1:${port}`;
  }

  async function serveOverTls(host: string, getServer: () => Server): Promise<string> {
    const server = createServer(authority.issue(host), (request, response) =>
      getServer().emit('request', request, response),
    );
    await once(server.listen(0, '127.0.0.1'), 'listening');
    cleanups.push(() => server.close().closeAllConnections());
    return `https://${host}:${portOf(server)}`;
  }

  async function startReceiver(): Promise<WebhookReceiver> {
    const receiver = await WebhookReceiver.start();
    cleanups.push(() => receiver.stop());
    return receiver;
  }

  async function signIn(login: string): Promise<string | undefined> {
    const { issuer, server } = sso.provider;
    const browser = new PlainBrowser((url) => url.replace(issuer, `http://127.0.0.1:${portOf(server)}`));
    await sso.signIn(browser, login);
    return (await sso.sessionOf(browser)).user?.email;
  }

  /** Uses the node's sender in this process, where names can resolve to loopback without a DNS server. */
  async function post(url: string, allowedHost: string, outboundProxy = proxyUrl): Promise<string> {
    const resolver = { resolve: async () => ['127.0.0.1'] } as Partial<HostResolver> as HostResolver;
    const targets = new WebhookTargets(resolver, { webhookAllowedHosts: [allowedHost], outboundProxy });
    return (await new WebhookRequests(targets).post(url, {}, '{}')).result;
  }

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'outbound-proxy-'));
    cleanups.push(() => rmSync(folder, { recursive: true }));
    await startProxy();
    chat = await startReceiver();
    chatUrl = await serveOverTls('chat.test', () => chat.server);
    const issuer = await serveOverTls('login.test', () => sso.provider.server);
    sso = await SsoSetup.with((publicUrl) => IdentityProvider.start(publicUrl, issuer));
    cleanups.push(() => sso.close());
    node = await NodeProcess.onTestServer(join(folder, 'data'), {
      ...sso.variables,
      ADMIN_EMAIL: adminEmail,
      ADMIN_PASSWORD: adminPassword,
      LOG_LEVEL: 'trace',
      NODE_EXTRA_CA_CERTS: write('ca.pem', authority.ca),
      OUTBOUND_PROXY: proxyUrl,
      WEBHOOK_ALLOWED_HOSTS: 'chat.test',
      PASSWORD_LOGIN: 'administrators',
      SECURITY_NOTICES_URL: `${chatUrl}/notices`,
    });
    cleanups.push(() => node.stop());
    await node.start();
    sso.serve(node);
    world = new RemoteWorld(node.url, await logIn(node.url, adminEmail, adminPassword));
  });
  afterAll(async () => {
    for (const cleanUp of cleanups.toReversed()) await cleanUp();
  });

  it('signs a user in with SSO', async () => {
    const { login, email } = sso.anAccount();
    expect(await signIn(login)).toBe(email);
  });

  it('sends security notices', async () => {
    const { body } = await chat.waitFor('a notice', ({ path }) => path === '/notices');
    expect(body).toContain('password-used');
  });

  it("delivers a webhook, without the proxy's password", async () => {
    const project = await world.aProject();
    const webhook = await world
      .asAdmin('post', `/v1/projects/${project.id}/webhooks`)
      .send({ url: `${chatUrl}/hook` })
      .expect(201);
    await world.aConfig(project, await world.aSchema());
    const delivery = await chat.waitFor('the change', ({ path }) => path === '/hook');
    expect(verifyDelivery(webhook.body.secret, delivery).data.projectId).toBe(project.id);
    expect(delivery.headers).not.toHaveProperty('proxy-authorization');
  });

  it('is refused with a wrong password', async () => {
    expect(await post(chatUrl, 'chat.test', proxyUrl.replace(password, 'wrong'))).toMatch(/^proxy-refused-40[17]$/);
  });

  it('opens no way to a host that webhooks may not reach', async () => {
    const internal = await startReceiver();
    const plainUrl = internal.url.replace('127.0.0.1', 'internal.test');
    const secureUrl = await serveOverTls('internal.test', () => internal.server);
    const redirecting = await startReceiver();
    redirecting.respond = (response) => void response.writeHead(307, { Location: plainUrl }).end();

    expect(await post(plainUrl, 'chat.test')).toBe('validation-failed');
    expect(await post(secureUrl, 'chat.test')).toBe('webhook-address-refused');
    expect(await post(secureUrl.replace('internal.test', '127.0.0.1'), 'chat.test')).toBe('webhook-address-refused');
    expect(await post(redirecting.url.replace('127.0.0.1', 'chat.test'), 'chat.test')).toBe('307');
    expect(internal.received).toEqual([]);
    expect(readProxyLog()).not.toContain('internal.test');

    // The proxy itself would have forwarded the request.
    expect(await post(plainUrl, 'internal.test')).toBe('204');
    expect(readProxyLog()).toContain('internal.test');
  });

  it('names the proxy in the log when it is down, but never its password', async () => {
    await stopProxy();
    expect(await signIn(sso.anAccount().login)).toBeUndefined();
    await eventually('the failure is logged', () =>
      node.output.includes(`through the proxy ${new URL(proxyUrl).origin}`),
    );
    for (const secret of [password, btoa(`node:${password}`)])
      expect(node.output + readProxyLog()).not.toContain(secret);
  });
});
