import type { Browser, Page } from 'playwright-core';
import { ConsoleUser, sharedBrowser } from '../../support/console/console-page';
import { describeConsole } from '../../support/console/console-suite';
import { sharedWorld } from '../../support/runner/shared-node';
import { type TestProject, unique, type World } from '../../support/node/world';

const portSchema = { type: 'object', properties: { port: { type: 'integer' } } };

describeConsole('project admins', () => {
  let world: World;
  let browser: Browser;
  let project: TestProject;

  beforeAll(async () => {
    [world, browser] = await Promise.all([sharedWorld(), sharedBrowser()]);
    project = await world.aProject();
  });
  const press = (page: Page, name: string) =>
    page.getByRole('main').getByRole('button', { name, exact: true, disabled: false }).click();

  it('can edit and delete the schemas of projects they administer, and view the others', async () => {
    const ada = await world.aMember(project, 'admin');
    const createSchema = (name: string, owner: object) =>
      world
        .asAdmin('post', '/v1/schemas')
        .send({ name: unique(name), content: portSchema, ...owner })
        .expect(201);
    const [{ body: projectSchema }, { body: other }] = [
      await createSchema('own', { projectId: project.id }),
      await createSchema('other', {}),
    ];
    const user = await ConsoleUser.with(browser, world.url);
    const { page } = user;
    await user.signIn(ada, `/schemas/${other.id}`);
    await page.getByText('It can be edited by system administrators').waitFor();
    expect(await page.getByRole('button', { name: /^(Publish|Delete)$/ }).count()).toBe(0);
    await user.open(`/schemas?q=${projectSchema.name}`);
    await page
      .getByRole('row')
      .filter({ hasText: `admins of ${project.name}` })
      .getByRole('link')
      .click();
    await page.getByRole('checkbox', { name: 'port is required' }).check();
    await press(page, 'Publish');
    await page.getByText('Published version 2 of the schema').waitFor();
    await press(page, 'Delete');
    await page.getByRole('dialog').getByRole('button', { name: 'Delete', exact: true }).click();
    await page.getByText(`Deleted ${projectSchema.name}`).waitFor();
    await world.asAdmin('get', `/v1/schemas/${projectSchema.id}`).expect(404);
    await page.getByRole('button', { name: 'Undo delete' }).click();
    await page.getByText(`Restored ${projectSchema.name}`).waitFor();
    expect((await world.asAdmin('get', `/v1/schemas/${projectSchema.id}`).expect(200)).body.content.required).toEqual([
      'port',
    ]);
    expect(user.browserErrors).toEqual([]);
    await user.close();
  });
});
