import type { Locator, Page } from 'playwright-core';
import { connect } from '../../../libs/client/src';
import type { ConsoleUser } from '../../support/console-page';
import { describeConsole, setUpConsole } from '../../support/console-suite';
import type { TestProject, World } from '../../support/world';

describeConsole('deleting in the console', () => {
  let world: World;
  let user: ConsoleUser;
  let page: Page;
  let project: TestProject;
  let production: TestProject;
  let path: string;
  const key = 'checkout';

  setUpConsole((setup) => ({ world, user, page } = setup));
  beforeEach(async () => {
    user.browserErrors.length = 0;
    project = await world.aProject();
    await world.aConfig(project, await world.aSchema(), key, { port: 8080 });
    const created = await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name: 'production' });
    production = created.body as TestProject;
    await world.asAdmin('post', `/v1/projects/${production.id}/promotions`).send({}).expect(200);
    path = `/projects/${production.id}/configs/${key}`;
  });

  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  const inDialog = (name: string): Locator => page.getByRole('dialog').getByRole('button', { name, exact: true });
  const statusOf = async (route: string): Promise<number> => (await world.asAdmin('get', `/v1${route}`)).status;

  it("shows the config's environment and instances, and requires typing its name in production", async () => {
    const client = await connect({ urls: world.url, apiKey: production.apiKey, app: 'shop', instance: 'a' });
    try {
      await user.open(path);
      await button('Delete').click();
      const dialog = page.getByRole('dialog', { name: `Delete ${key}?` });
      await dialog.getByText(`${key} in production of ${project.name}`).waitFor();
      await dialog.getByText('1 instance running it').waitFor();
      expect(await inDialog('Delete').isDisabled()).toBe(true);
      expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
      await dialog.getByLabel(`Type ${key} to confirm`).fill(key);
      await inDialog('Delete').click();
      await page.getByText(`Deleted ${key}`).waitFor();
      expect(await statusOf(path)).toBe(404);
      await button('Undo delete').click();
      await page.getByText(`Restored ${key}`).waitFor();
      expect(await statusOf(path)).toBe(200);
    } finally {
      await client.close();
    }
  });

  it('shows an environment with its project, and highlights running instances', async () => {
    const client = await connect({ urls: world.url, apiKey: production.apiKey, app: 'shop', instance: 'a' });
    try {
      await user.open(`/projects/${production.id}/settings/environments`);
      await button('Delete production').click();
      await page.getByRole('dialog').getByText('1 instance running it').waitFor();
      const colour = await page.evaluate(`getComputedStyle(document.querySelector('[role=dialog] .error')).color`);
      expect(colour).toBe('rgb(201, 42, 42)');
      expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
      await page.getByLabel('Type production to confirm').fill('production');
      await inDialog('Delete').click();
      await page.getByText('Deleted production').waitFor();
      await user.open('/');
      await page
        .getByRole('row')
        .filter({ hasText: `production of ${project.name}` })
        .waitFor();
    } finally {
      await client.close();
    }
  });

  it('does not allow deleting while the preview cannot be loaded', async () => {
    const body = '{"code":"internal-error","title":"Instances are unavailable"}';
    await page.route('**/*dryRun=true', (route) =>
      route.fulfill({ status: 500, contentType: 'application/problem+json', body }),
    );
    await user.open(path);
    await button('Delete').click();
    await page.getByRole('dialog').getByText('Instances are unavailable').waitFor();
    expect(await inDialog('Delete').count()).toBe(0);
    await page.unrouteAll({ behavior: 'wait' });
    await inDialog('Try again').click();
    await inDialog('Delete').waitFor();
  });

  it('restores a project with its environments, under a new name if the old one is taken', async () => {
    const { name } = project;
    await user.open(`/projects/${project.id}/settings/delete`);
    await button('Delete project').click();
    await page.getByRole('dialog').getByText('production 1 config').waitFor();
    await page.getByLabel(`Type ${name} to confirm`).fill(name);
    await inDialog('Delete').click();
    await page.getByText(`Deleted ${name}`).waitFor();
    expect([await statusOf(`/projects/${project.id}`), await statusOf(path)]).toEqual([404, 404]);

    await world.aProject(name);
    await button(`Restore ${name}`).click();
    await page.getByLabel('New name').fill(`${name}-restored`);
    await inDialog('Restore').click();
    await page.getByText(`Restored ${name}-restored`).waitFor();
    await page
      .getByRole('main')
      .getByRole('link', { name: `${name}-restored` })
      .waitFor();
    expect([await statusOf(`/projects/${project.id}`), await statusOf(path)]).toEqual([200, 200]);
  });

  it('restores a schema under a new name', async () => {
    const { id, name } = await world.aSchema();
    await user.open(`/schemas/${id}`);
    await button('Delete').click();
    await inDialog('Delete').click();
    await page.getByText(`Deleted ${name}`).waitFor();
    await world.asAdmin('post', '/v1/schemas').send({ name, content: {} }).expect(201);
    await user.open(`/schemas?q=${name}`);
    await button(`Restore ${name}`).click();
    await page.getByLabel('New name').fill(`old ${name}`);
    await inDialog('Restore').click();
    await page.getByText(`Restored old ${name}`).waitFor();
    await page
      .getByRole('main')
      .getByRole('link', { name: `old ${name}` })
      .waitFor();
    expect(await statusOf(`/schemas/${id}`)).toBe(200);
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
  });

  it('restores a user under a new email address', async () => {
    const { userId, email } = await world.aUser();
    await user.open(`/users?q=${email}`);
    await button(`Delete ${email}`).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('can be restored until').waitFor();
    await inDialog('Delete').click();
    await page.getByText('User deleted').waitFor();
    await world.aUser({ email });
    await button(`Restore ${email}`).waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    await button('Undo delete').click();
    await page.getByLabel('New email').fill(`old.${email}`);
    await inDialog('Restore').click();
    await page.getByText(`Restored old.${email}`).waitFor();
    expect(await statusOf(`/users/${userId}`)).toBe(200);
  });
});
