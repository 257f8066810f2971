import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { Readiness } from '../../../apps/server/src/common/readiness';
import { launchChromium, withoutChromium } from '../../support/documentation-page';
import { installedByGate, itUnless } from '../../support/lacking';
import type { TestProject, World } from '../../support/world';
import { aWorld } from '../../support/world';

/** A page that records the events of its EventSource. */
const page = `<!doctype html><title>watching</title><script>
  const events = [];
  const source = new EventSource(decodeURIComponent(location.hash.slice(1)));
  source.addEventListener('error', () => events.push(source.readyState === EventSource.CLOSED ? 'closed' : 'reconnecting'));
  source.addEventListener('change', ({ data }) => events.push(JSON.parse(data).content));
</script>`;

const site = createServer((_request, response) => response.setHeader('Content-Type', 'text/html').end(page));
/** The read limit per minute and API key. */
const requests = 20;

let origin: string;
let world: World;
let project: TestProject;

beforeAll(async () => {
  await once(site.listen(0, '127.0.0.1'), 'listening');
  origin = `http://127.0.0.1:${(site.address() as AddressInfo).port}`;
  world = await aWorld({ CORS_ORIGINS: origin, RATE_LIMIT_READ: String(requests) });
  project = await world.aProject();
  await world.aConfig(project, await world.aSchema(true), 'app', 1);
});
afterAll(async () => {
  site.close();
  await world.close();
});

const notReady = async <T>(check: () => Promise<T>): Promise<T> => {
  const gate = world.app.get(Readiness, { strict: false });
  gate.wait('for the test');
  try {
    return await check();
  } finally {
    gate.open();
  }
};

itUnless(
  installedByGate(withoutChromium),
  'an EventSource reconnects to a node that is starting, but not with an invalid key',
  async () => {
    const browser = await launchChromium();
    try {
      const watch = async (apiKey: string) => {
        const opened = await browser.newPage();
        // Leave timeouts to Jest, because a busy machine may be slow.
        opened.setDefaultTimeout(0);
        await opened.goto(`${origin}/#${encodeURIComponent(`${world.url}/v1/watch/${apiKey}`)}`);
        return (what: string) => opened.waitForFunction(`events.includes(${JSON.stringify(what)})`);
      };
      const hasTold = await notReady(async () => {
        const told = await watch(project.apiKey);
        await told('reconnecting');
        return told;
      });
      let isTold = false;
      const told = hasTold('changed').then(() => (isTold = true));
      // Keep writing, because a stream only gets changes made after it opened, and only the page knows when that was.
      while (!isTold) {
        const change = world.asAdmin('put', `/v1/projects/${project.id}/configs/app`).set('If-Match', '*');
        await change.send({ content: 'changed' }).expect(200);
        await Promise.race([told, wait(200)]);
      }
      const wrong = await watch(`cfg_${'x'.repeat(43)}`);
      await wrong('closed');
    } finally {
      await browser.close();
    }
  },
);

describe('a temporarily rejected stream', () => {
  const asEventSource = { accept: 'text/event-stream', 'cache-control': 'no-cache' };
  const ask = (apiKey: string, headers: Readonly<Record<string, string>> = asEventSource) =>
    fetch(`${world.url}/v1/watch/${apiKey}`, { headers: { ...headers, origin } });

  it('gets a stream that ends with a retry delay, but only for an EventSource', async () => {
    const told = await notReady(() => ask(project.apiKey));
    expect([told.status, told.headers.get('access-control-allow-origin')]).toEqual([200, origin]);
    expect(told.headers.get('content-type')).toBe('text/event-stream; charset=utf-8');
    expect(await told.text()).toBe(': not-ready\nretry: 1000\n');
    const refused = await notReady(() => ask(project.apiKey, { accept: 'text/event-stream' }));
    const ofRefusal = ['retry-after', 'access-control-allow-origin'].map((name) => refused.headers.get(name));
    expect([refused.status, ...ofRefusal]).toEqual([503, '1', origin]);
    expect(await refused.json()).toMatchObject({ code: 'not-ready' });
  });

  it('gets the same treatment when rate limited', async () => {
    const { apiKey } = await world.aProject();
    for (let n = 0; n < requests; n++) await world.http('get', '/v1/read').set('X-API-Key', apiKey).expect(200);
    const told = await ask(apiKey);
    const [, seconds] = /^: rate-limited\nretry: (\d+)000\n$/.exec(await told.text()) ?? [];
    expect([told.status, told.headers.get('retry-after')]).toEqual([200, seconds]);
    expect((await ask(apiKey, {})).status).toBe(429);
  });

  it('gets a normal error if reconnecting would not help', async () => {
    const answer = await ask(`cfg_${'x'.repeat(43)}`);
    expect([answer.status, await answer.json()]).toEqual([401, expect.objectContaining({ code: 'invalid-api-key' })]);
  });
});
