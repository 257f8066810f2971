import type { ConsoleUser } from '../../support/console-page';
import { field } from '../../support/console-page';
import { describeConsole, setUpConsole } from '../../support/console-suite';
import { eventually } from '../../support/eventually';
import { WebhookReceiver } from '../../support/webhook-receiver';
import type { TestProject, World } from '../../support/world';
import { unique } from '../../support/world';

describeConsole('navigating the console', () => {
  let world: World;
  let user: ConsoleUser;
  let project: TestProject;

  const post = async (path: string, body: object): Promise<{ readonly id: string }> =>
    (await world.asAdmin('post', path).send(body).expect(201)).body as { id: string };

  setUpConsole((setup) => ({ world, user } = setup));
  beforeEach(async () => {
    user.browserErrors.length = 0;
    project = await world.aProject();
  });

  it('finds a config, a project, a schema, a user and a screen with Ctrl+K', async () => {
    const { page } = user;
    const name = unique('sought');
    const schema = await world.aSchema(true, `${name} rules`);
    await world.aConfig(project, schema, name);
    await world.aProject(`${name} shop`);
    await world.aUser({ email: `${name}@example.com` });
    await user.open(`/projects/${project.id}/configs`);
    await page.getByRole('link', { name, exact: true }).waitFor();
    const goTo = async (query: string, choice: string, heading: string): Promise<void> => {
      await page.keyboard.press('Control+k');
      await page.keyboard.type(query);
      const option = page.getByRole('option', { name: choice, exact: true });
      // Wait for the config: it sorts first, so the list shifts when it arrives.
      if (query === name) await page.getByRole('option', { name: `${name} ${project.name}`, exact: true }).waitFor();
      await option.waitFor();
      // Move down to it with the keyboard.
      while ((await option.getAttribute('aria-selected')) !== 'true') await page.keyboard.press('ArrowDown');
      await page.keyboard.press('Enter');
      await page.getByRole('heading', { level: 1, name: heading, exact: true }).waitFor();
    };
    await goTo(name, `${name} ${project.name}`, name);
    await goTo(name, `${name} rules schema`, `${name} rules`);
    await goTo(name, `${name} shop`, 'Configs');
    await goTo(name, `${name}@example.com user`, 'Users');
    await page.getByRole('cell', { name: `${name}@example.com`, exact: true }).waitFor();
    await goTo('clus', 'Cluster', 'Cluster');
  });

  it("leaves numbers without a suggested value blank in a new config, and prefills the schema's examples", async () => {
    const { page } = user;
    const name = unique('asking');
    const number = { type: 'integer', minimum: 1 };
    const properties = { port: { ...number, title: 'Port' }, pool: { ...number, examples: [5] }, timeout: number };
    await world.aSchema({ type: 'object', properties, required: ['port', 'pool'] }, name);
    await user.open(`/projects/${project.id}/new-config`);
    await field(page, 'Key').fill('new');
    await page.getByRole('combobox', { name: 'Schema' }).fill(name);
    await page.getByRole('option', { name }).click();
    await page.getByText('The value is missing the required field "port"').waitFor();
    expect([await field(page, 'Port').inputValue(), await field(page, 'pool').inputValue()]).toEqual(['', '5']);
    // Type key by key: the input must survive its value being added to the text.
    await field(page, 'Port').focus();
    await page.keyboard.type('8080');
    await page.getByRole('button', { name: 'Add timeout' }).click();
    await page.keyboard.type('30');
    // Click right after the last keystroke, before validation finishes, as real users do.
    await page.getByRole('main').getByRole('button', { name: 'Create config' }).click({ force: true });
    await page.getByRole('heading', { level: 1, name: 'new' }).waitFor();
    const { body } = await world.asAdmin('get', `/v1/projects/${project.id}/configs/new`).expect(200);
    expect(body.content).toEqual({ port: 8080, pool: 5, timeout: 30 });
    expect(user.browserErrors).toEqual([]);
  });

  it('warns about a {cipher} value in a new config', async () => {
    const { page } = user;
    const name = unique('database');
    await world.aSchema({ type: 'object', properties: { login: { type: 'string' } }, required: ['login'] }, name);
    await user.open(`/projects/${project.id}/new-config`);
    await field(page, 'Key').fill('db');
    await page.getByRole('combobox', { name: 'Schema' }).fill(name);
    await page.getByRole('option', { name }).click();
    await field(page, 'login').fill('{cipher}AQB');
    const warning = page.getByRole('alert', { name: '{cipher} values are not decrypted' });
    expect(await warning.innerText()).toContain('db › login still encrypted');
    await page.getByRole('main').getByRole('button', { name: 'Discard' }).click();
  });

  it('creates a config even if the errors above the button disappear while it is hovered', async () => {
    const { page } = user;
    const name = unique('moving');
    const properties = { host: { type: 'string', minLength: 3 }, path: { type: 'string', minLength: 3 } };
    await world.aSchema({ type: 'object', properties, required: Object.keys(properties) }, name);
    await user.open(`/projects/${project.id}/new-config`);
    await field(page, 'Key').fill(name);
    await page.getByRole('combobox', { name: 'Schema' }).fill(name);
    await page.getByRole('option', { name }).click();
    const messages = page.getByText('must have at least 3 characters, has 0', { exact: true });
    await eventually('both fields show an error', async () => (await messages.count()) === 2 || undefined);
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    await page.route('**/validate', async (route) => {
      await released;
      await route.continue();
    });
    await field(page, 'host').fill('shop');
    await field(page, 'path').fill('/pay');
    await page.getByRole('main').getByRole('button', { name: 'Create config' }).hover({ force: true });
    release();
    await eventually('the errors are gone', async () => (await messages.count()) === 0 || undefined);
    await page.mouse.down();
    await page.mouse.up();
    await page.getByRole('heading', { level: 1, name }).waitFor();
    await page.unrouteAll({ behavior: 'wait' });
  });

  it('keeps every character of a quickly typed filter, and puts it in the URL', async () => {
    const { page } = user;
    const schema = await world.aSchema();
    for (const key of ['checkout.limits', 'checkout.texts', 'search']) await world.aConfig(project, schema, key);
    await user.open(`/projects/${project.id}/configs`);
    await page.getByRole('link', { name: 'search' }).waitFor();
    await page.keyboard.press('/');
    await page.keyboard.type('checkout.limits', { delay: 5 });
    await page.getByRole('link', { name: 'search' }).waitFor({ state: 'detached' });
    const filter = page.getByRole('textbox', { name: 'Filter configs' });
    expect(await filter.inputValue()).toBe('checkout.limits');
    await page.waitForURL('**/configs?q=checkout.limits');
    await page.reload();
    await page.getByRole('link', { name: 'checkout.limits' }).waitFor();
    await page.getByRole('button', { name: 'Clear the filter' }).click();
    await page.getByRole('link', { name: 'checkout.texts' }).waitFor();
  });

  it("links from a config back to the list, and closes a tablet's navigation on an outside tap", async () => {
    const { page } = user;
    await world.aConfig(project, await world.aSchema(), 'back');
    await user.open(`/projects/${project.id}/configs/back`);
    await page.getByRole('main').getByRole('link', { name: 'Configs', exact: true }).click();
    await page.getByRole('heading', { level: 1, name: 'Configs' }).waitFor();
    await page.setViewportSize({ width: 820, height: 1180 });
    const navigation = page.getByRole('navigation');
    await navigation.waitFor({ state: 'hidden' });
    await page.getByRole('button', { name: 'Open menu' }).click();
    await navigation.waitFor();
    await page.mouse.click(800, 600);
    await navigation.waitFor({ state: 'hidden' });
    await page.setViewportSize({ width: 1280, height: 900 });
  });

  it('shows every member of a large project', async () => {
    const { page } = user;
    const memberCount = 205;
    const created = await Promise.all(
      Array.from({ length: memberCount }, (_, n) =>
        post('/v1/users', { email: `${unique(`member-${n}`)}@example.com`, password: 'a long password' }),
      ),
    );
    await Promise.all(
      created.map(({ id: userId }) => post(`/v1/projects/${project.id}/roles`, { userId, role: 'viewer' })),
    );
    await user.open(`/projects/${project.id}/members`);
    const rows = page.getByRole('main').getByRole('row');
    await rows.nth(1).waitFor();
    while ((await rows.count()) <= memberCount) await rows.last().scrollIntoViewIfNeeded();
    expect(await rows.count()).toBe(memberCount + 1);
  });

  it("shows each project's last change and its author in the project list", async () => {
    const { page } = user;
    const key = unique('latest');
    await world.aConfig(project, await world.aSchema(), key);
    await user.open(`/?q=${project.name}`);
    await page.getByRole('listitem').filter({ hasText: project.name }).getByText(`${key} by you`).waitFor();
    expect(user.browserErrors).toEqual([]);
  });

  it('shows an error when a list fails to load, and loads it on retry', async () => {
    const { page } = user;
    const body = '{"code":"internal-error","title":"The list is unavailable"}';
    const failure = { status: 500, contentType: 'application/problem+json', body };
    const lists = [
      [`/projects/${project.id}/webhooks`, /\/webhooks\?/, 'No webhooks yet'],
      [`/projects/${project.id}/configs`, /\/values\?/, 'No configs yet'],
      [`/projects/${project.id}/members`, /\/roles\?/, 'No members yet'],
    ] as const;
    for (const [path, requests, content] of lists) {
      await page.route(requests, (route) => route.fulfill(failure));
      await user.open(path);
      await page.getByText('The list is unavailable').waitFor();
      await page.unroute(requests);
      // The page may already have retried on its own, in which case the button is gone.
      const retry = page.getByRole('button', { name: 'Try again' }).or(page.getByText(content));
      await retry.click({ force: true });
      await page.getByText(content).waitFor();
    }
  });

  it('adds a webhook, sends a test event, and shows the response', async () => {
    const { page } = user;
    const receiver = await WebhookReceiver.start();
    try {
      await user.open(`/projects/${project.id}/webhooks`);
      await page.getByRole('button', { name: 'Add webhook' }).click();
      await page.getByLabel('Payload URL').fill(receiver.url);
      await page.getByRole('dialog').getByRole('button', { name: 'Add webhook' }).click();
      await page.getByRole('button', { name: 'I have copied the secret' }).click();
      await page.getByRole('link', { name: receiver.url }).click();
      await page.getByRole('button', { name: 'Send test event' }).click();
      await page.getByRole('cell', { name: 'delivered', exact: true }).waitFor();
      expect(receiver.received.map(({ event }) => event.type)).toEqual(['webhook.test']);
    } finally {
      await receiver.stop();
    }
  });

  it("changes a config's schema together with its values, and rolls that back", async () => {
    const { page } = user;
    const key = unique('config');
    const first = await world.aSchema();
    await world.aConfig(project, first, key, { port: 8080 });
    const strict = { type: 'object', properties: { port: { type: 'integer', maximum: 1024, title: 'Port' } } };
    const name = unique('strict');
    const { id: schemaId } = await world.aSchema(strict, name);
    await user.open(`/projects/${project.id}/configs/${key}`);
    const choose = async (): Promise<void> => {
      await page.getByRole('button', { name: 'Change schema' }).click();
      await page.getByRole('combobox', { name: 'Schema' }).fill(name);
      await page.getByRole('option', { name }).click();
    };
    await choose();
    await page.getByText('port must be at most 1024').waitFor();
    await page.getByRole('button', { name: 'Back', exact: true }).click();
    await page.getByRole('textbox', { name: 'port', exact: true }).fill('80');
    await choose();
    await page.getByText('Your draft will be published with it').waitFor();
    await page.getByText('The values match this schema').waitFor();
    await page.getByRole('dialog').getByRole('button', { name: 'Publish' }).click();
    await page.getByText('Version 2 published').waitFor();
    const { body } = await world.asAdmin('get', `/v1/projects/${project.id}/configs/${key}`).expect(200);
    expect(body).toMatchObject({ schemaId, content: { port: 80 }, version: 2 });
    const undone = page.getByText('undid version 2').waitFor();
    await page.getByRole('button', { name: 'Undo version 2' }).click();
    await undone;
    expect((await world.asAdmin('get', `/v1/projects/${project.id}/configs/${key}`).expect(200)).body).toMatchObject({
      schemaId: first.id,
      content: { port: 8080 },
      version: 3,
    });

    // The draft survives the rollback.
    await page.getByRole('textbox', { name: 'port', exact: true }).fill('8081');
    await page.getByRole('tab', { name: 'History' }).click();
    await page.getByText(`schema: ${name} (version 1) → ${first.name} (version 1)`).waitFor();
    await page.getByRole('button', { name: 'Roll back to version 2' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText(`schema: ${first.name} (version 1) → ${name} (version 1)`).waitFor();
    await dialog.getByRole('button', { name: 'Roll back', exact: true }).click();
    await page.getByText('rolled back to version 2').waitFor();
    await page.getByText('Version 4 was published').waitFor();
    await page.getByRole('tab', { name: 'Form' }).click();
    expect(await page.getByRole('textbox', { name: 'Port', exact: true }).inputValue()).toBe('8081');
    expect(user.browserErrors).toEqual([]);
  });

  it('shows audit records with names, and filters them', async () => {
    const { page } = user;
    const key = unique('audited');
    await world.aConfig(project, await world.aSchema(), key);
    const member = await world.aMember(project, 'viewer');
    const staging = await post(`/v1/projects/${project.id}/environments`, { name: 'staging' });
    await world.asAdmin('post', `/v1/projects/${staging.id}/promotions`).send({}).expect(200);
    await user.open('/audit');
    await page.getByText(`grant the role viewer to user ${member.email}`).waitFor();
    await page.getByRole('combobox', { name: 'Category' }).click();
    await page.getByRole('option', { name: 'Configs' }).click();
    await page.getByRole('combobox', { name: 'Project' }).fill(project.name);
    await page.getByRole('option', { name: project.name, exact: true }).click();
    await page.getByText('grant the role').first().waitFor({ state: 'detached' });
    await page.waitForURL(`**/audit?what=config&project=${project.id}`);
    await page.reload();
    const record = page.getByRole('row').filter({ hasText: `create config ${key}` });
    await record.getByRole('link', { name: project.name }).waitFor();
    await page.getByRole('combobox', { name: 'Category' }).click();
    await page.getByRole('option', { name: 'Changesets' }).click();
    await page.getByRole('row', { name: /staging Apply changeset/ }).waitFor();
    await page.getByRole('combobox', { name: 'Category' }).click();
    await page.getByRole('option', { name: 'Configs' }).click();
    await page.getByLabel('Actor').fill(member.email);
    await page.getByText('No matching records').waitFor();
    await page.getByLabel('Actor').fill(world.admin.email);
    await record.waitFor();
    await page.getByRole('button', { name: 'Custom' }).click();
    await page.getByLabel('From', { exact: true }).fill('2099-01-31T22:30');
    await page.getByText('No matching records').waitFor();
    await page.waitForURL('**from=2099-**');
    await page.getByLabel('From', { exact: true }).fill('');
    await record.getByRole('button', { name: 'Show changes' }).click();
    await page.getByText('the whole value new: {"port":8080}').waitFor();
    await record.getByRole('link', { name: key }).click();
    await page.getByRole('heading', { level: 1, name: key }).waitFor();
    expect(user.browserErrors).toEqual([]);
  });
});
