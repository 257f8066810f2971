import type { Locator, Page } from 'playwright-core';
import type { ConsoleUser } from '../../support/console-page';
import { describeConsole, setUpConsole } from '../../support/console-suite';
import { respondWith, WebhookReceiver } from '../../support/webhook-receiver';
import type { TestProject, World } from '../../support/world';
import { unique } from '../../support/world';

describeConsole('administration in the console', () => {
  let world: World;
  let user: ConsoleUser;
  let page: Page;
  let project: TestProject;

  setUpConsole((setup) => ({ world, user, page } = setup));
  beforeEach(async () => {
    project = await world.aProject();
  });
  afterEach(() => expect(user.browserErrors).toEqual([]));

  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  /** Clicks a button and confirms its dialog. */
  const confirm = async (name: string, confirmLabel = name): Promise<void> => {
    await button(name).click();
    await page.getByRole('dialog').getByRole('button', { name: confirmLabel, exact: true }).click();
  };
  const copyRevealed = async (label: string): Promise<string> => {
    const text = await page.getByRole('dialog').getByLabel(label, { exact: true }).innerText();
    await button(`I have copied the ${label.replace('API ', '')}`).click();
    return text.trim();
  };

  it('rotates the API key with the selected grace period', async () => {
    const statusOf = async (key: string) => (await world.http('get', '/v1/read').set('X-API-Key', key)).status;
    const rotate = async (gracePeriod: RegExp): Promise<readonly number[]> => {
      await button('Rotate key').click();
      await page.getByRole('radio', { name: gracePeriod }).check();
      await button('Rotate').click();
      return [await statusOf(await copyRevealed('API key')), await statusOf(project.apiKey)];
    };
    const previousKeyNote = page.getByText('The previous key works until');
    await user.open(`/projects/${project.id}/api-key`);
    expect(await rotate(/^In an hour/)).toEqual([200, 200]);
    await previousKeyNote.waitFor();
    expect(await rotate(/^Immediately/)).toEqual([200, 401]);
    await previousKeyNote.waitFor({ state: 'detached' });
  });

  it('creates an API token that works until it is revoked', async () => {
    const name = unique('deploy');
    await user.open('/account');
    await button('Create token').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('textbox', { name: 'Name', exact: true }).fill(name);
    await dialog.getByRole('button', { name: 'Create token' }).click();
    const accessToken = await copyRevealed('token');
    const status = async () => (await world.as({ accessToken }, 'get', '/v1/projects')).status;
    expect(await status()).toBe(200);
    await confirm(`Revoke ${name}`, 'Revoke');
    await page.getByText('Token revoked').waitFor();
    expect(await status()).toBe(401);
  });

  it('creates, edits and deletes a user', async () => {
    const [email, password] = [`${unique('new')}@example.com`, 'a long password'];
    const logIn = (attempt = password) => world.http('post', '/v1/auth/login').send({ email, password: attempt });
    await user.open(`/users?q=${email}`);
    await button('Create user').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('textbox', { name: 'Email' }).fill(email);
    await dialog.getByLabel('Initial password', { exact: true }).fill(password);
    await dialog.getByRole('button', { name: 'Create user' }).click();
    await page.getByText(`${email} can sign in now`).waitFor();
    expect((await logIn()).status).toBe(200);
    await button(`Edit ${email}`).click();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    await dialog.getByLabel('New password', { exact: true }).fill('another long password');
    await dialog.getByLabel('System administrator').check();
    await dialog.getByRole('button', { name: 'Save', exact: true }).click();
    await page.getByText(`Updated ${email}`).waitFor();
    await page.getByRole('row', { name: email }).getByText('system administrator').waitFor();
    expect([(await logIn()).status, (await logIn('another long password')).status]).toEqual([401, 200]);
    await confirm(`Delete ${email}`, 'Delete');
    await page.getByText('User deleted').waitFor();
    expect((await logIn('another long password')).status).toBe(401);
  });

  it("shows a webhook's failed deliveries, then edits it, rotates its secret and deletes it", async () => {
    const receiver = await WebhookReceiver.start(respondWith(500));
    const hooks = `/v1/projects/${project.id}/webhooks`;
    const { body } = await world.asAdmin('post', hooks).send({ url: receiver.url }).expect(201);
    await user.open(`/projects/${project.id}/webhooks/${body.id}`);
    await button('Send test event').click();
    await page.getByText(/^failed .+, next attempt in /).waitFor();
    await page.getByRole('cell', { name: '500', exact: true }).waitFor();
    await button('Show request').click();
    await page.getByText(`POST ${receiver.url}`).waitFor();
    await page.getByText('"type": "webhook.test"').waitFor();
    await page.getByText(/^\d+ ms$/).waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    receiver.respond = respondWith(204);
    await button('Redeliver').click();
    await page.getByText('delivered', { exact: true }).waitFor();

    await button('Edit').click();
    const dialog = page.getByRole('dialog');
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    const changed = {
      url: `${receiver.url}/moved`,
      description: 'Tells the team',
      format: 'slack',
      includeEnvironments: true,
      events: ['config.changed', 'request.opened'],
    };
    await dialog.getByLabel('Payload URL').fill(changed.url);
    await dialog.getByLabel('Description').fill(changed.description);
    await dialog.getByLabel('The API key is rotated').uncheck();
    await dialog.getByLabel('A failing webhook is disabled').uncheck();
    await dialog.getByLabel('A change request is opened').check();
    await dialog.getByLabel('Chat message').check();
    await dialog.getByLabel('Include events from').check();
    await dialog.getByRole('button', { name: 'Save', exact: true }).click();
    const masked = `${new URL(changed.url).origin}/…`;
    await page.getByRole('heading', { level: 1, name: masked }).waitFor();
    await page.getByText(changed.description).waitFor();
    expect((await world.asAdmin('get', `${hooks}/${body.id}`)).body).toMatchObject(changed);

    await confirm('Rotate secret');
    const secret = await copyRevealed('secret');
    expect([secret.startsWith('whsec_'), secret === body.secret]).toEqual([true, false]);
    await confirm('Delete');
    await page.getByText('Webhook deleted').waitFor();
    await world.asAdmin('get', `${hooks}/${body.id}`).expect(404);
    await button(`Restore ${masked}`).waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    await button('Undo delete').click();
    await page.getByText(`Restored ${masked}`).waitFor();
    await page.getByRole('main').getByRole('link', { name: masked }).waitFor();
    expect((await world.asAdmin('get', `${hooks}/${body.id}`)).body).toMatchObject(changed);
    await receiver.stop();
  });
});
