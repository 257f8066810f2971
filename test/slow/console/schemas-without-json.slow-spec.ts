import type { Browser, Page } from 'playwright-core';
import { sampleUnlessNightly } from '../../support/cases';
import { ConsoleUser, sharedBrowser } from '../../support/console-page';
import { describeConsole } from '../../support/console-suite';
import { sharedWorld } from '../../support/shared-node';
import type { TestProject, World } from '../../support/world';
import { unique } from '../../support/world';

const portSchema = { type: 'object', properties: { port: { type: 'integer' } } };

describeConsole('users who do not write JSON', () => {
  let world: World;
  let browser: Browser;
  let project: TestProject;

  beforeAll(async () => {
    [world, browser] = await Promise.all([sharedWorld(), sharedBrowser()]);
    project = await world.aProject();
  });
  const readConfig = async (key: string) =>
    (await world.asAdmin('get', `/v1/projects/${project.id}/configs/${key}`).expect(200)).body;
  const press = (page: Page, name: string) =>
    page.getByRole('main').getByRole('button', { name, exact: true, disabled: false }).click();

  const widths = sampleUnlessNightly([1400, 390], (width) => width === 390);

  describe.each(widths)('on a screen %i pixels wide', (width) => {
    let user: ConsoleUser;
    let page: Page;
    beforeAll(async () => {
      user = await ConsoleUser.with(browser, world.url, { width });
      page = user.page;
      await user.signIn(world.admin, `/projects/${project.id}/configs`);
    });
    afterAll(() => user?.close());

    it('can generate a schema for a config and publish both together', async () => {
      const values = { host: 'shop.example.com', retries: 3 };
      const { key } = await world.aConfig(project, await world.aSchema(true), unique('stock'), values);
      await user.open(`/projects/${project.id}/configs/${key}`);
      await press(page, 'Generate schema from values');
      await page.getByRole('checkbox', { name: 'host is required' }).uncheck();
      expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
      await press(page, 'Publish with this schema');
      await page.getByText('Version 2 published').waitFor();
      const { schemaId, schemaName, content } = await readConfig(key);
      expect({ schemaName, content }).toEqual({ schemaName: key, content: values });
      const { body: created } = await world.asAdmin('get', `/v1/schemas/${schemaId}`).expect(200);
      expect(created.content).toEqual({
        type: 'object',
        properties: { host: { type: 'string' }, retries: { type: 'integer' } },
        required: ['retries'],
      });
      expect(user.browserErrors).toEqual([]);
    });
  });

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
