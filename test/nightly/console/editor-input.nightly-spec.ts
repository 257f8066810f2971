import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser, Page } from 'playwright-core';
import { ConsoleUser, field, publish } from '../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../support/console/console-suite';
import { accessTokenMs, type TestProject, unique, type World } from '../../support/node/world';

const jsonSchema = {
  type: 'object',
  properties: {
    port: { type: 'integer', maximum: 65535 },
    host: { type: 'string' },
    list: { type: 'array' },
  },
};
/** JavaScript would print both numbers differently. */
const exactNumbers = '"id":9223372036854775807,"rate":1.0';
const content = `{${exactNumbers},"port":8080,"host":"a","list":[1,2,3]}`;

describeConsole("the console's editor", () => {
  let world: World;
  let browser: Browser;
  let user: ConsoleUser;
  let page: Page;
  let project: TestProject;
  let key: string;
  let path: string;

  const create = (name: string, schemaId: string, text: string) =>
    world
      .asAdmin('post', `/v1/projects/${project.id}/configs`)
      .type('application/json')
      .send(`{"key":"${name}","schemaId":"${schemaId}","content":${text}}`)
      .expect(201);
  const readStoredContent = async (name = key): Promise<string> => {
    const { text } = await world.http('get', `/v1/read/${project.apiKey}/${name}?raw=true`).expect(200);
    return text;
  };
  const focusedLabel = () => page.evaluate(`document.activeElement?.getAttribute('aria-label')`);

  setUpConsole((setup) => ({ world, browser, user, page } = setup));

  beforeAll(async () => {
    project = await world.aProject();
  });

  beforeEach(async () => {
    key = unique('config');
    await create(key, (await world.aSchema(jsonSchema)).id, content);
    path = `/projects/${project.id}/configs/${key}`;
  });

  it('preserves neighbouring numbers when a field is edited as JSON', async () => {
    await user.open(`${path}?tab=json`);
    // Until the text is highlighted, an inexact match is the whole line.
    await page.getByText('8080', { exact: true }).dblclick();
    await page.keyboard.type('9090');
    expect(await user.a11yViolations()).toEqual([]);
    await publish(page);
    expect(await readStoredContent()).toBe(content.replace('8080', '9090'));
    expect(user.browserErrors).toEqual([]);
  });

  it('keeps incomplete input with its row when other rows are removed or moved', async () => {
    await user.open(path);
    await field(page, 'list 2').fill('-');
    await page.getByText('Not a number. The value is still 2').waitFor();
    await page.getByText('Incomplete input in list 2').waitFor();
    expect(await page.getByText('No changes').count()).toBe(0);
    await page.getByRole('button', { name: 'Remove list 1' }).press('Enter');
    expect(await focusedLabel()).toBe('Remove list 1');
    expect(await field(page, 'list 1').inputValue()).toBe('-');
    await page.getByRole('button', { name: 'Move list 2 up' }).press('Enter');
    expect(await focusedLabel()).toBe('Move list 1 up');
    expect(await field(page, 'list 1').inputValue()).toBe('3');
    await field(page, 'list 2').press('End');
    await page.keyboard.type('5');
    await publish(page);
    expect(await readStoredContent()).toBe(content.replace('[1,2,3]', '[3,-5]'));
  });

  it('publishes once when the response is cut off', async () => {
    let isBroken = false;
    const proxy = createServer((incoming, outgoing) => {
      const { method, headers, url = '' } = incoming;
      const upstream = request(world.url + url, { method, headers }, (upstreamResponse) => {
        outgoing.writeHead(upstreamResponse.statusCode ?? 502, upstreamResponse.headers);
        if (isBroken || method !== 'PUT' || !url.endsWith(key)) return void upstreamResponse.pipe(outgoing);
        isBroken = true;
        upstreamResponse.once('data', (part: Buffer) => outgoing.write(part.subarray(0, 20), () => outgoing.destroy()));
      });
      // Handle requests that the page aborts, and streams that end with it.
      upstream.on('error', () => outgoing.destroy());
      outgoing.on('close', () => upstream.destroy());
      incoming.pipe(upstream);
    });
    proxy.listen(0, '127.0.0.1').unref();
    await once(proxy, 'listening');
    const visitor = await ConsoleUser.with(browser, `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`);
    const { page: visitorPage } = visitor;
    await visitor.signIn(world.admin, path);
    await field(visitorPage, 'port').fill('9090');
    await visitorPage.getByRole('button', { name: 'Review' }).click();
    await visitorPage.getByRole('button', { name: 'Publish', exact: true }).click();
    await visitorPage.getByText('Version 2 published').waitFor();
    expect([isBroken, await readStoredContent()]).toEqual([true, content.replace('8080', '9090')]);
    await visitor.close();
    proxy.closeAllConnections();
    proxy.close();
  });

  it('loses no keystrokes when the session expires while typing', async () => {
    const visitor = await ConsoleUser.with(browser, world.url);
    const { page: visitorPage, context } = visitor;
    await visitorPage.clock.install();
    await visitor.signIn(world.admin, path);
    await field(visitorPage, 'host').fill('');
    await context.clearCookies();
    // Pause the page's clock, so that a busy machine cannot look like a pause in typing.
    await visitorPage.clock.pauseAt(Date.now() + accessTokenMs);
    for (const letter of 'slowly') {
      await visitorPage.keyboard.type(letter);
      // Long enough for each keystroke to trigger validation.
      await visitorPage.clock.runFor(500);
    }
    expect(await field(visitorPage, 'host').inputValue()).toBe('slowly');
    await visitorPage.clock.resume();
    await visitorPage.getByText('Your session has expired').waitFor();
    expect(await field(visitorPage, 'host').inputValue()).toBe('slowly');
    await visitor.close();
  });
});
