import type { Browser, Page } from 'playwright-core';
import type { OpenPort } from '../../../apps/cli/src/agent/http/listener';
import { openPort } from '../../../apps/cli/src/agent/http/open-port';
import { launchChromium, withoutChromium } from '../../support/docs/documentation-page';
import { waitTimeoutMs } from '../../support/common/eventually';
import { FakeAgentValues } from '../../support/cli/fake-agent-values';
import { describeUnless } from '../../support/runner/skip-reasons';

const evil = 'evil.example.com';
const secret = 'only for services';

describeUnless(withoutChromium, "a web page in a browser on the agent's machine", () => {
  const values = new FakeAgentValues({ checkout: JSON.stringify({ password: secret }) });
  const getSpy = jest.spyOn(values, 'get');
  let port: OpenPort;
  let agent: string;
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    port = await openPort({ listen: '127.0.0.1:0', allowRemote: false }, values);
    agent = `http://${port.address}`;
    browser = await launchChromium([
      // The page's host name resolves to loopback, as after DNS rebinding. No other name resolves.
      `--host-resolver-rules=MAP ${evil} 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1`,
      // Newer browsers prompt before a page can reach localhost. The agent must not depend on that.
      '--disable-features=LocalNetworkAccessChecks,BlockInsecurePrivateNetworkRequests',
    ]);
  });
  afterAll(async () => {
    await browser?.close();
    await port?.close();
  });
  beforeEach(async () => {
    page = await browser.newPage();
    page.setDefaultTimeout(waitTimeoutMs);
  });
  afterEach(async () => {
    await page.close();
    getSpy.mockClear();
  });

  /** Opens a third-party page. */
  const open = async (url: string): Promise<void> => {
    await page.route(url, (route) => route.fulfill({ contentType: 'text/html', body: '<!doctype html><form></form>' }));
    await page.goto(url);
  };
  /** Fetches a URL from the page. Returns the response text, or the error that the script gets. */
  const read = (url: string, options: object = {}): Promise<string> =>
    page.evaluate<string>(
      `fetch(${JSON.stringify(url)}, ${JSON.stringify(options)}).then((answer) => answer.text()).catch(String)`,
    );

  it('is not confused with a URL that the user types', async () => {
    await page.goto(`${agent}/configs/checkout`);
    expect(await page.content()).toContain(secret);
  });

  it.each([`http://${evil}/`, 'http://127.0.0.1:8080/'])('at %s cannot read configs with fetch', async (url) => {
    await open(url);
    const flag = '/ofrep/v1/evaluate/flags/checkout';
    for (const mode of ['cors', 'no-cors']) {
      for (const path of ['/configs', '/configs/checkout'])
        expect(await read(agent + path, { mode })).toBe('TypeError: Failed to fetch');
      expect(await read(agent + flag, { mode, method: 'POST' })).toBe('TypeError: Failed to fetch');
    }
    expect(getSpy).not.toHaveBeenCalled();
  });

  it('cannot read configs through DNS rebinding', async () => {
    await open(`http://${evil}:${new URL(agent).port}/`);
    // The browser allows this request, because it goes to the page's own origin.
    expect(await read('/configs/checkout')).toContain(`Host \\"${evil}:`);
    expect(await read('/ofrep/v1/evaluate/flags/checkout', { method: 'POST' })).toContain(
      'is not allowed. Use 127.0.0.1',
    );
    expect(getSpy).not.toHaveBeenCalled();
  });

  it.each([
    ['get', '/configs/checkout'],
    ['post', '/ofrep/v1/evaluate/flags/checkout'],
  ])('cannot display configs by submitting a form (%s)', async (method, path) => {
    await open(`http://${evil}/`);
    const form = { method, action: agent + path, enctype: 'text/plain' };
    await Promise.all([
      page.waitForURL(`${agent}${path}*`),
      page.evaluate(`Object.assign(document.forms[0], ${JSON.stringify(form)}).submit()`),
    ]);
    expect(await page.content()).toContain('Requests from web pages are not allowed');
    expect(getSpy).not.toHaveBeenCalled();
  });
});
