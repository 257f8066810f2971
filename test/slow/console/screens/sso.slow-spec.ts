import type { Browser, Locator, Page } from 'playwright-core';
import { ConsoleUser, sharedBrowser } from '../../../support/console/console-page';
import { describeConsole } from '../../../support/console/console-suite';
import { allowOfflineAccess, signInAtProvider, blockExternalRequests } from '../../../support/access/provider-pages';
import { SsoSetup } from '../../../support/access/sso-setup';
import { aWorld, type TestProject, type World } from '../../../support/node/world';

const group = 'shop/developers';

describeConsole('console SSO', () => {
  let sso: SsoSetup;
  let world: World;
  let browser: Browser;
  let user: ConsoleUser;
  let page: Page;
  let project: TestProject;
  let membersPath: string;

  beforeAll(async () => {
    sso = await SsoSetup.start();
    [world, browser] = await Promise.all([
      aWorld({ ...sso.variables, PASSWORD_LOGIN: 'administrators' }),
      sharedBrowser(),
    ]);
    sso.serve(world);
    project = await world.aProject();
    membersPath = `/projects/${project.id}/members`;
  });
  afterAll(async () => {
    await world?.close();
    await sso?.close();
  });
  beforeEach(async () => {
    user = await ConsoleUser.with(browser, sso.url);
    page = user.page;
    await blockExternalRequests(page);
  });
  afterEach(() => user.close());

  const button = (name: string, on: Page | Locator = page): Locator => on.getByRole('button', { name, exact: true });
  const heading = (name: string, on = page): Locator => on.getByRole('heading', { name, exact: true });
  const ssoLink = (on = page): Locator => on.getByRole('link', { name: 'Sign in with Example' });

  const signIn = (login: string): Promise<void> => signInAtProvider(page, login);

  it('takes a new user to the requested page, with the current roles of their groups', async () => {
    const { login, email } = sso.anAccount({ groups: [group] });
    const admin = await ConsoleUser.with(browser, sso.url);
    await admin.page.goto(`${sso.url}/console${membersPath}`);
    await button('Use a password', admin.page).click();
    await admin.page.getByLabel('Email').fill(world.admin.email);
    await admin.page.getByLabel('Password', { exact: true }).fill(world.admin.password);
    await button('Sign in', admin.page).click();
    await admin.page.getByLabel('SSO group').check();
    await admin.page.getByLabel('Add a group').fill(group);
    await button('Add', admin.page).click();
    await admin.page.getByRole('button', { name: `Role of group ${group}` }).click();
    await admin.page.getByRole('menuitemradio', { name: /^editor/ }).click();
    await button('Grant the editor role', admin.page).click();
    await admin.page.getByText(`Group ${group} now has the editor role in base.`).waitFor();
    expect(await admin.a11yViolationsOnAllDevices()).toEqual([]);

    await user.open(membersPath);
    await signIn(login);
    await page.getByText(`You have the editor role through the group ${group}.`).waitFor();
    expect(new URL(page.url()).pathname).toBe(`/console${membersPath}`);

    await button(`Remove ${group}`, admin.page).click();
    await button('Remove', admin.page.getByRole('dialog')).click();
    await admin.page.getByText(`Group ${group} was removed`).waitFor();
    await page.reload();
    await page.getByText('Project not found').waitFor();
    expect([...admin.browserErrors]).toEqual([]);
    await admin.close();
    expect((await world.asAdmin('get', `/v1/users?q=${email}`)).body.items).toHaveLength(1);
  });

  it('shows a sign-in dialog when the session is revoked elsewhere, and preserves the page', async () => {
    const { login } = sso.anAccount();
    await user.open('/new-schema');
    await signIn(login);
    await page.getByLabel('Name', { exact: true }).fill('half a name');
    const { accessToken } = await sso.newSession(login);
    await world.as({ accessToken }, 'post', '/v1/auth/sessions/end').send({}).expect(204);
    await button('Search Ctrl K').click();
    await page.getByLabel('Search configs, projects, schemas and screens').fill('anything');
    await heading('Your session has expired').waitFor();
    const [tab] = await Promise.all([page.waitForEvent('popup'), ssoLink().click()]);
    await allowOfflineAccess(tab);
    await heading('You are signed in', tab).waitFor();
    await heading('Your session has expired').waitFor({ state: 'hidden' });
    await page.keyboard.press('Escape');
    expect(await page.getByLabel('Name', { exact: true }).inputValue()).toBe('half a name');
  });
});
