import type { Locator, Page } from 'playwright-core';
import { countClicks } from '../../../support/console/console-clicks';
import type { ConsoleUser } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import { type TestProject, unique, type World } from '../../../support/node/world';

describeConsole('settings in the console', () => {
  let world: World;
  let user: ConsoleUser;
  let page: Page;
  let project: TestProject;
  let ids: readonly [base: string, staging: string, production: string];

  setUpConsole((setup) => ({ world, user, page } = setup));
  beforeEach(async () => {
    project = await world.aProject();
    const create = async (name: string): Promise<string> =>
      (await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name }).expect(201)).body.id;
    ids = [project.id, await create('staging'), await create('production')];
  });
  afterEach(() => expect(user.browserErrors.splice(0)).toEqual([]));

  const link = (name: string): Locator => page.getByRole('link', { name, exact: true });
  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  const readEach = (name: string, session: { readonly accessToken: string } = world.admin) =>
    Promise.all(ids.map(async (id) => (await world.as(session, 'get', `/v1/projects/${id}`)).body[name]));

  it('gives a colleague without an account access to all environments in 5 clicks, then edits it by keyboard', async () => {
    const [email, password] = [`${unique('colleague')}@example.com`, 'a long password'];
    await user.open(`/?q=${project.name}`);
    const clicks = await countClicks(page, async () => {
      await link(project.name).click();
      await link('Secrets').waitFor();
      await link('Settings').click();
      await link('Access').click();
      await page.getByLabel('Add a member').waitFor();
      await page.keyboard.type(email);
      await page.getByLabel('Initial password').waitFor();
      await page.keyboard.press('Tab');
      await page.keyboard.type(password);
      await page.getByRole('radio', { name: 'editor' }).check();
      await button('Create account and add').click();
      await page.getByText(`${email} now has the editor role in base, staging, and production.`).waitFor();
    });
    expect(clicks).toBe(5);
    const colleague = await world.logIn(email, password);
    expect(await readEach('myRole', colleague)).toEqual(['editor', 'editor', 'editor']);

    await button(`Role of ${email} in production: editor`).press('Enter');
    await page.keyboard.press('ArrowUp');
    await page.keyboard.press('Enter');
    await button(`Role of ${email} in production: no role`).and(page.locator(':focus')).waitFor();
    expect(await readEach('myRole', colleague)).toEqual(['editor', 'editor', undefined]);
  });
});
