import { setTimeout as wait } from 'node:timers/promises';
import { ScriptedProxy } from '../../../../libs/client/test/scripted-proxy';
import { WebhookReceiver } from '../../../../test/support/delivery/webhook-receiver';
import { WebhookRequests } from './webhook-requests';
import { type HostResolver, WebhookTargets } from './webhook-targets';

const message = [{ 'webhook-id': 'one' }, '{"type":"webhook.test"}'] as const;

/** Every name resolves to loopback, where only the test's receiver listens. */
const resolver = {
  resolve: () => Promise.resolve(['127.0.0.1']),
  resolveAllowedHost: () => Promise.resolve(['127.0.0.1']),
} as Partial<HostResolver> as HostResolver;

describe('WebhookRequests', () => {
  let receiver: WebhookReceiver;
  let requests: WebhookRequests;
  const urlAt = (host: string): string => receiver.url.replace('127.0.0.1', host);

  beforeEach(async () => {
    receiver = await WebhookReceiver.start();
    requests = new WebhookRequests(new WebhookTargets(resolver, { webhookAllowedHosts: ['hooks.test'] }));
  });
  afterEach(async () => {
    requests.onModuleDestroy();
    await receiver.stop();
  });

  it('delivers messages and reuses the connection', async () => {
    const ports = new Set<number | undefined>();
    receiver.respond = (response) => {
      ports.add(response.socket?.remotePort);
      response.writeHead(202).end('thank you');
    };
    // A connection is reusable only after its response has been drained, which can lag on a busy machine.
    for (let n = 0; n < 3 || (n < 50 && ports.size === n); n += 1) {
      await expect(requests.post(urlAt('hooks.test'), ...message)).resolves.toEqual({ result: '202' });
      await wait(20);
    }
    expect(receiver.received[0]).toMatchObject({ body: message[1], id: 'one' });
    expect(receiver.received[0]?.headers).toMatchObject({
      'content-type': 'application/json',
      'user-agent': expect.stringMatching(/^Config-Guardian\//),
    });
    expect(ports.size).toBeLessThan(receiver.received.length);
  });

  it('does not follow redirects', async () => {
    const other = await WebhookReceiver.start();
    receiver.respond = (response) => void response.writeHead(307, { location: other.url }).end();
    await expect(requests.post(urlAt('hooks.test'), ...message)).resolves.toEqual({ result: '307' });
    expect(other.received).toEqual([]);
    await other.stop();
  });

  it('never connects to a private address that is not allowed, by name or by IP', async () => {
    for (const host of ['moved.test', '127.0.0.1', '[::ffff:127.0.0.1]']) {
      const url = urlAt(host).replace('http:', 'https:');
      await expect(requests.post(url, ...message)).resolves.toEqual({ result: 'webhook-address-refused' });
    }
    await expect(requests.post(urlAt('moved.test'), ...message)).resolves.toEqual({ result: 'validation-failed' });
    expect(receiver.received).toEqual([]);
  });

  describe('with an outbound proxy', () => {
    let proxy: ScriptedProxy;
    beforeEach(async () => {
      proxy = await ScriptedProxy.start();
      const settings = {
        webhookAllowedHosts: ['hooks.test', 'near.test', '127.0.0.1'],
        outboundProxy: `http://${proxy.host}`,
        noProxy: 'near.test',
      };
      requests = new WebhookRequests(new WebhookTargets(resolver, settings));
    });
    afterEach(() => proxy.close());

    it('uses it for allowed hosts, except for NO_PROXY and loopback', async () => {
      for (const host of ['hooks.test', 'near.test', '127.0.0.1'])
        await expect(requests.post(urlAt(host), ...message)).resolves.toEqual({ result: '204' });
      expect(proxy.requests).toEqual([`POST ${urlAt('hooks.test')}`]);
    });

    it('reports the status with which it refuses a tunnel', async () => {
      proxy.mode = 'refusing';
      const url = urlAt('hooks.test').replace('http:', 'https:');
      await expect(requests.post(url, ...message)).resolves.toEqual({ result: 'proxy-refused-407' });
    });
  });

  it('times out after 15 seconds', async () => {
    jest.useFakeTimers({
      doNotFake: ['nextTick', 'setImmediate', 'queueMicrotask', 'performance', 'Date', 'setInterval'],
    });
    const arrived = new Promise<void>((resolve) => (receiver.respond = () => resolve()));
    const result = requests.post(urlAt('hooks.test'), ...message);
    await arrived;
    jest.advanceTimersByTime(15_000);
    jest.useRealTimers();
    await expect(result).resolves.toEqual({ result: 'timeout' });
  });

  it('limits the size of response headers and how much of the body it drains', async () => {
    receiver.respond = (response) => void response.writeHead(200, { 'x-long': 'x'.repeat(20_000) }).end();
    await expect(requests.post(urlAt('hooks.test'), ...message)).resolves.toEqual({ result: 'HPE_HEADER_OVERFLOW' });
    const closed = new Promise<void>((resolve) => {
      receiver.respond = (response) => {
        response.once('close', resolve);
        const writeMore = (): void => {
          while (!response.destroyed && response.write('x'.repeat(10_000)));
          if (!response.destroyed) response.once('drain', writeMore);
        };
        response.writeHead(200);
        writeMore();
      };
    });
    await expect(requests.post(urlAt('hooks.test'), ...message)).resolves.toEqual({ result: '200' });
    await closed;
  });

  it('aborts requests on shutdown without resolving them', async () => {
    const closed = new Promise<void>((resolve) => {
      receiver.respond = (response) => void response.once('close', resolve);
    });
    let isSettled = false;
    void requests.post(urlAt('hooks.test'), ...message).then(() => (isSettled = true));
    await receiver.waitFor('the message', () => true);
    requests.onModuleDestroy();
    await closed;
    void requests.post(urlAt('hooks.test'), ...message).then(() => (isSettled = true));
    await wait(20);
    expect([isSettled, receiver.received.length]).toEqual([false, 1]);
  });
});
