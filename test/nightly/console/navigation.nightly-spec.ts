import type { ConsoleUser } from '../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../support/console/console-suite';
import { WebhookReceiver } from '../../support/delivery/webhook-receiver';
import { type TestProject, unique, type World } from '../../support/node/world';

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

  it("shows each project's last change and its author in the project list", async () => {
    const { page } = user;
    const key = unique('latest');
    await world.aConfig(project, await world.aSchema(), key);
    await user.open(`/?q=${project.name}`);
    const lastChange = page.getByRole('row').filter({ hasText: project.name }).getByRole('link', { name: key });
    expect(await lastChange.getAttribute('title')).toBe(`${key} by ${world.admin.email}`);
    expect(user.browserErrors).toEqual([]);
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
