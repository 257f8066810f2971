import { once } from 'node:events';
import type { Server } from 'node:http';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser } from 'playwright-core';
import { ConsoleUser, field, publish } from '../../support/console/console-page';
import { describeConsole, setUpBrowser } from '../../support/console/console-suite';
import type { World } from '../../support/node/world';

/** The proxy serves the node under this prefix, like `location /settings/ { proxy_pass http://node/; }`. */
const prefix = '/settings';

describeConsole('the console behind a proxy with a path prefix', () => {
  let world: World;
  let browser: Browser;
  let proxy: Server;
  let url: string;

  setUpBrowser((setup) => ({ world, browser } = setup));
  beforeAll(async () => {
    proxy = createServer((incoming, outgoing) => {
      const { method, headers, url: path = '' } = incoming;
      if (!path.startsWith(`${prefix}/`)) return void outgoing.writeHead(404).end();
      const upstream = request(world.url + path.slice(prefix.length), { method, headers }, (upstreamResponse) => {
        outgoing.writeHead(upstreamResponse.statusCode ?? 502, upstreamResponse.headers);
        upstreamResponse.pipe(outgoing);
      });
      upstream.on('error', () => outgoing.destroy());
      outgoing.on('close', () => upstream.destroy());
      incoming.pipe(upstream);
    });
    proxy.listen(0, '127.0.0.1');
    await once(proxy, 'listening');
    url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}${prefix}`;
  });
  afterAll(() => {
    proxy.closeAllConnections();
    proxy.close();
  });

  it('resolves its assets, API and routes under the prefix, and stays signed in after a reload', async () => {
    const project = await world.aProject();
    const { key } = await world.aConfig(project, await world.aSchema(), undefined, { port: 8080 });
    const visitor = await ConsoleUser.with(browser, url);
    const { page } = visitor;
    await page.goto(`${url}/`);
    await page.waitForURL(`${url}/console`);
    await visitor.signIn(world.admin, `/projects/${project.id}/configs`);
    await page.getByRole('link', { name: key }).click();
    await page.waitForURL(`${url}/console/projects/${project.id}/configs/${key}`);
    await page.reload();
    await field(page, 'port').fill('9090');
    await publish(page);
    await page.getByRole('navigation').getByRole('link', { name: 'Settings' }).click();
    await page.getByRole('navigation').getByRole('link', { name: 'API key' }).click();
    await page.getByRole('tab', { name: 'curl' }).click();
    await page.getByText(`curl ${url}/v1/read`).waitFor();
    await page.getByRole('button', { name: 'Your account' }).click();
    await page.getByRole('menuitem', { name: 'Sign out' }).click();
    await page.getByLabel('Email').waitFor();
    expect(new URL(page.url()).pathname).toBe(`${prefix}/console/`);
    expect(visitor.browserErrors).toEqual([]);
    await visitor.close();
  });
});
