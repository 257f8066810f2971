import type { Locator, Page } from 'playwright-core';
import type { ConsoleUser } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import type { TestProject, World } from '../../../support/node/world';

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
    await page.getByText(`Restored ${name}-restored. It is NOT protected`).waitFor();
    await page
      .getByRole('main')
      .getByRole('link', { name: `${name}-restored` })
      .waitFor();
    expect([await statusOf(`/projects/${project.id}`), await statusOf(path)]).toEqual([200, 200]);
  });

  it('names a deleted config before its schema is deleted, and restores it with another schema', async () => {
    const [schema, other] = [await world.aSchema(), await world.aSchema()];
    const configPath = `/projects/${project.id}/configs/old`;
    await world.aConfig(project, schema, 'old', { port: 4242 });
    await world.asAdmin('delete', `/v1${configPath}`).expect(204);
    await user.navigate(`/schemas/${schema.id}`);
    await button('Delete').click();
    await page.getByRole('dialog').getByText(`old in ${project.name}`).waitFor();
    await inDialog('Delete').click();
    await page.getByText(`Deleted ${schema.name}`).waitFor();

    await user.navigate(configPath);
    await page.getByText('Its schema was deleted').waitFor();
    await button('Edit and restore').click();
    await page.getByText('4242').waitFor();
    await page.getByRole('combobox', { name: 'Schema' }).fill(other.name);
    await page.getByRole('option', { name: other.name, exact: true }).click();
    await button('Create config').click();
    await page.getByText('Version 3 published').waitFor();
    const { body } = await world.asAdmin('get', `/v1${configPath}`).expect(200);
    expect(body).toMatchObject({ schemaId: other.id, content: { port: 4242 } });
  });
});
