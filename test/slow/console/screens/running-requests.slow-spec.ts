import type { Page } from 'playwright-core';
import { eventually } from '../../../support/common/eventually';
import type { ConsoleUser } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import type { World } from '../../../support/node/world';

describeConsole('a dialog whose request is running', () => {
  let world: World;
  let user: ConsoleUser;
  let page: Page;
  setUpConsole((setup) => ({ world, user, page } = setup));
  afterEach(() => page.unrouteAll());

  /** Holds back the matching requests until `release` is called. */
  async function delayRequests(
    pattern: string,
  ): Promise<{ readonly count: () => number; readonly release: () => void }> {
    const { promise: released, resolve: release } = Promise.withResolvers<void>();
    let count = 0;
    await page.route(pattern, async (route) => {
      count += 1;
      await released;
      await route.continue();
    });
    return { count: () => count, release };
  }

  it('sends one request and shows its key, despite double clicks, Cancel, Escape and Back', async () => {
    const project = await world.aProject();
    await user.open(`/projects/${project.id}/webhooks`);
    await page.getByRole('link', { name: 'API keys' }).click();
    const requests = await delayRequests('**/api-key/regenerate*');
    const dialog = page.getByRole('dialog');
    await page.getByRole('button', { name: 'Rotate key' }).dblclick({ delay: 100 });
    await dialog.getByRole('button', { name: 'Rotate', exact: true }).dblclick();
    await eventually(() => requests.count() > 0);

    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await page.keyboard.press('Escape');
    await page.evaluate('history.back()');
    requests.release();
    const apiKey = await dialog.getByText(/^cfg_[\w-]{43}$/).innerText();
    await page.keyboard.press('Escape');
    await dialog.getByRole('button', { name: 'I have copied the key' }).click();

    expect(requests.count()).toBe(1);
    await world.http('get', '/v1/read').set('X-API-Key', apiKey).expect(200);
  });

  it('keeps showing a credential although its project is deleted elsewhere', async () => {
    const path = `/projects/${(await world.aProject()).id}`;
    const webhook = { url: `${world.url}/hook`, events: ['webhook.disabled'] };
    const { body } = await world.asAdmin('post', `/v1${path}/webhooks`).send(webhook).expect(201);
    await user.navigate(`${path}/webhooks/${body.id}`);
    await page.getByRole('button', { name: 'Rotate secret' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Rotate secret' }).click();
    await page.getByText('The old secret stays valid until').waitFor();
    await world.asAdmin('delete', `/v1${path}`).expect(204);
    for (let polls = 0; polls < 2; polls++) await page.waitForResponse('**/v1/auth/me');
    await page.getByRole('button', { name: 'I have copied the secret' }).click();
    await page.getByText('Project not found').waitFor();
  });

  it('keeps a confirmation open until its request has ended', async () => {
    const project = await world.aProject();
    await world.anApiKey(project, 'orders');
    await user.navigate(`/projects/${project.id}/api-key`);
    const requests = await delayRequests('**/api-keys/orders*');
    const dialog = page.getByRole('dialog', { name: 'Revoke orders' });
    await page.getByRole('button', { name: 'Revoke orders' }).click();
    await dialog.getByRole('button', { name: 'Revoke' }).dblclick();
    await eventually(() => requests.count() > 0);
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    expect(await dialog.isVisible()).toBe(true);

    requests.release();
    await dialog.waitFor({ state: 'detached' });
    expect(requests.count()).toBe(1);
  });
});
