import type { Locator, Page } from 'playwright-core';
import { connect } from '../../../libs/client/src';
import type { ConsoleUser } from '../../support/console-page';
import { describeConsole, inConsole } from '../../support/console-suite';
import type { TestProject, World } from '../../support/world';

describeConsole('what is deleted in the console', () => {
  let world: World;
  let user: ConsoleUser;
  let page: Page;
  let project: TestProject;
  let production: TestProject;
  let path: string;
  const key = 'checkout';

  inConsole((place) => ({ world, user, page } = place));
  beforeEach(async () => {
    user.complaints.length = 0;
    project = await world.aProject();
    await world.aConfig(project, await world.aSchema(), key, { port: 8080 });
    const made = await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name: 'production' });
    production = made.body as TestProject;
    await world.asAdmin('post', `/v1/projects/${production.id}/promotions`).send({}).expect(200);
    path = `/projects/${production.id}/configs/${key}`;
  });

  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  const inDialog = (name: string): Locator => page.getByRole('dialog').getByRole('button', { name, exact: true });
  const statusOf = async (route: string): Promise<number> => (await world.asAdmin('get', `/v1${route}`)).status;

  it('is named with its place and those who run it, and in production one types its name', async () => {
    const client = await connect({ urls: world.url, apiKey: production.apiKey, app: 'shop', instance: 'a' });
    try {
      await user.open(path);
      await button('Delete').click();
      const dialog = page.getByRole('dialog', { name: `Delete ${key}?` });
      await dialog.getByText(`${key} in production of ${project.name}`).waitFor();
      await dialog.getByText('1 instance runs it').waitFor();
      expect(await inDialog('Delete').isDisabled()).toBe(true);
      expect(await user.hindrancesEverywhere()).toEqual([]);
      await dialog.getByLabel(`Type ${key} to delete it`).fill(key);
      await inDialog('Delete').click();
      await page.getByText(`${key} was deleted`).waitFor();
      expect(await statusOf(path)).toBe(404);
      await button('Undo the deletion').click();
      await page.getByText(`${key} is there again`).waitFor();
      expect(await statusOf(path)).toBe(200);
    } finally {
      await client.close();
    }
  });

  it('names an environment with its project, and those who run it stand out', async () => {
    const client = await connect({ urls: world.url, apiKey: production.apiKey, app: 'shop', instance: 'a' });
    try {
      await user.open(`/projects/${production.id}/environments`);
      await button('Delete production').click();
      await page.getByRole('dialog').getByText('1 instance runs it').waitFor();
      const colour = await page.evaluate(`getComputedStyle(document.querySelector('[role=dialog] .error')).color`);
      expect(colour).toBe('rgb(201, 42, 42)');
      expect(await user.hindrancesEverywhere()).toEqual([]);
      await page.getByLabel('Type production to delete it').fill('production');
      await inDialog('Delete').click();
      await page.getByText('production was deleted').waitFor();
      await user.open('/');
      await page
        .getByRole('row')
        .filter({ hasText: `production of ${project.name}` })
        .waitFor();
    } finally {
      await client.close();
    }
  });

  it('stays while the page cannot find out who uses it', async () => {
    const body = '{"code":"internal-error","title":"Nobody knows who is connected"}';
    await page.route('**/*dryRun=true', (route) =>
      route.fulfill({ status: 500, contentType: 'application/problem+json', body }),
    );
    await user.open(path);
    await button('Delete').click();
    await page.getByRole('dialog').getByText('Nobody knows who is connected').waitFor();
    expect(await inDialog('Delete').count()).toBe(0);
    await page.unrouteAll({ behavior: 'wait' });
    await inDialog('Try again').click();
    await inDialog('Delete').waitFor();
  });

  it('comes back from the list of projects with its environments, under another name if its own is taken', async () => {
    const { name } = project;
    await user.open(`/projects/${project.id}/environments`);
    await button(`Delete ${name}`).click();
    await page.getByRole('dialog').getByText('production 1 config').waitFor();
    await page.getByLabel(`Type ${name} to delete it`).fill(name);
    await inDialog('Delete').click();
    await page.getByText(`${name} was deleted`).waitFor();
    expect([await statusOf(`/projects/${project.id}`), await statusOf(path)]).toEqual([404, 404]);

    await world.aProject(name);
    await button(`Bring back ${name}`).click();
    await page.getByLabel('New name').fill(`${name} of before`);
    await inDialog('Bring back').click();
    await page.getByText(`${name} of before is there again`).waitFor();
    await page
      .getByRole('main')
      .getByRole('link', { name: `${name} of before` })
      .waitFor();
    expect([await statusOf(`/projects/${project.id}`), await statusOf(path)]).toEqual([200, 200]);
  });

  it('comes back from the list of schemas, also under another name', async () => {
    const { id, name } = await world.aSchema();
    await user.open(`/schemas/${id}`);
    await button('Delete').click();
    await inDialog('Delete').click();
    await page.getByText(`${name} was deleted`).waitFor();
    await world.asAdmin('post', '/v1/schemas').send({ name, content: {} }).expect(201);
    await user.open(`/schemas?q=${name}`);
    await button(`Bring back ${name}`).click();
    await page.getByLabel('New name').fill(`old ${name}`);
    await inDialog('Bring back').click();
    await page.getByText(`old ${name} is there again`).waitFor();
    await page
      .getByRole('main')
      .getByRole('link', { name: `old ${name}` })
      .waitFor();
    expect(await statusOf(`/schemas/${id}`)).toBe(200);
    expect(await user.hindrancesEverywhere()).toEqual([]);
  });

  it('comes back from the list of users, also under another e-mail address', async () => {
    const { userId, email } = await world.aUser();
    await user.open(`/users?q=${email}`);
    await button(`Delete ${email}`).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('can be brought back until').waitFor();
    await inDialog('Delete').click();
    await page.getByText('The user was deleted').waitFor();
    await world.aUser({ email });
    await button(`Bring back ${email}`).waitFor();
    expect(await user.hindrancesEverywhere()).toEqual([]);
    await button('Undo the deletion').click();
    await page.getByLabel('New e-mail').fill(`old.${email}`);
    await inDialog('Bring back').click();
    await page.getByText(`old.${email} is there again`).waitFor();
    expect(await statusOf(`/users/${userId}`)).toBe(200);
  });
});
