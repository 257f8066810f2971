import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { Readiness } from '../../../../apps/server/src/common/readiness';
import { launchChromium, withoutChromium } from '../../../support/docs/documentation-page';
import { itUnless } from '../../../support/runner/skip-reasons';
import { aWorld, type TestProject, type World } from '../../../support/node/world';

/** A page that records the events of its EventSource. */
const page = `<!doctype html><title>watching</title><script>
  const events = [];
  const source = new EventSource(decodeURIComponent(location.hash.slice(1)));
  source.addEventListener('error', () => events.push(source.readyState === EventSource.CLOSED ? 'closed' : 'reconnecting'));
  source.addEventListener('change', ({ data }) => events.push(JSON.parse(data).content));
</script>`;

const site = createServer((_request, response) => response.setHeader('Content-Type', 'text/html').end(page));
/** The read limit per minute and API key. */
const readLimit = 20;

let origin: string;
let world: World;
let project: TestProject;

beforeAll(async () => {
  await once(site.listen(0, '127.0.0.1'), 'listening');
  origin = `http://127.0.0.1:${(site.address() as AddressInfo).port}`;
  world = await aWorld({ CORS_ORIGINS: origin, RATE_LIMIT_READ: String(readLimit) });
  project = await world.aProject();
  await world.aConfig(project, await world.aSchema(true), 'app', 1);
});
afterAll(async () => {
  site.close();
  await world.close();
});

const whileNotReady = async <T>(check: () => Promise<T>): Promise<T> => {
  const readiness = world.app.get(Readiness, { strict: false });
  readiness.wait('for the test');
  try {
    return await check();
  } finally {
    readiness.open();
  }
};

itUnless(
  withoutChromium,
  'an EventSource reconnects to a node that is starting, but not with an invalid key',
  async () => {
    const browser = await launchChromium();
    try {
      const watch = async (apiKey: string) => {
        const opened = await browser.newPage();
        // Leave timeouts to Jest, because a busy machine may be slow.
        opened.setDefaultTimeout(0);
        await opened.goto(`${origin}/#${encodeURIComponent(`${world.url}/v1/watch/${apiKey}`)}`);
        return (event: string) => opened.waitForFunction(`events.includes(${JSON.stringify(event)})`);
      };
      const waitForEvent = await whileNotReady(async () => {
        const result = await watch(project.apiKey);
        await result('reconnecting');
        return result;
      });
      let isReceived = false;
      const result = waitForEvent('changed').then(() => (isReceived = true));
      // Keep writing, because a stream only gets changes made after it opened, and only the page knows when that was.
      while (!isReceived) {
        const change = world.asAdmin('put', `/v1/projects/${project.id}/configs/app`).set('If-Match', '*');
        await change.send({ content: 'changed' }).expect(200);
        await Promise.race([result, wait(200)]);
      }
      const waitWithInvalidKey = await watch(`cfg_${'x'.repeat(43)}`);
      await waitWithInvalidKey('closed');
    } finally {
      await browser.close();
    }
  },
);

describe('a temporarily rejected stream', () => {
  const asEventSource = { accept: 'text/event-stream', 'cache-control': 'no-cache' };
  const openStream = (apiKey: string, headers: Readonly<Record<string, string>> = asEventSource) =>
    fetch(`${world.url}/v1/watch/${apiKey}`, { headers: { ...headers, origin } });

  it('gets a stream that ends with a retry delay, but only for an EventSource', async () => {
    const result = await whileNotReady(() => openStream(project.apiKey));
    expect([result.status, result.headers.get('access-control-allow-origin')]).toEqual([200, origin]);
    expect(result.headers.get('content-type')).toBe('text/event-stream; charset=utf-8');
    expect(await result.text()).toBe(': not-ready\nretry: 1000\n');
    const rejected = await whileNotReady(() => openStream(project.apiKey, { accept: 'text/event-stream' }));
    const headerValues = ['retry-after', 'access-control-allow-origin'].map((name) => rejected.headers.get(name));
    expect([rejected.status, ...headerValues]).toEqual([503, '1', origin]);
    expect(await rejected.json()).toMatchObject({ code: 'not-ready' });
  });

  it('gets the same treatment when rate limited', async () => {
    const { apiKey } = await world.aProject();
    for (let n = 0; n < readLimit; n++) await world.http('get', '/v1/read').set('X-API-Key', apiKey).expect(200);
    const result = await openStream(apiKey);
    const [, seconds] = /^: rate-limited\nretry: (\d+)000\n$/.exec(await result.text()) ?? [];
    expect([result.status, result.headers.get('retry-after')]).toEqual([200, seconds]);
    expect((await openStream(apiKey, {})).status).toBe(429);
  });

  it('gets a normal error if reconnecting would not help', async () => {
    const response = await openStream(`cfg_${'x'.repeat(43)}`);
    expect([response.status, await response.json()]).toEqual([
      401,
      expect.objectContaining({ code: 'invalid-api-key' }),
    ]);
  });
});
