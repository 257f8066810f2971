import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser, Locator, Page } from 'playwright-core';
import { generateDeviceCode } from '../../apps/cli/src/auth/device-code';
import { ConsoleUser } from '../support/console-page';
import { describeConsole } from '../support/console-suite';
import { launchChromium } from '../support/documentation-page';
import { allowOfflineAccess, signInAtProvider, blockExternalRequests } from '../support/provider-pages';
import { SsoSetup } from '../support/sso-setup';
import { aWorld } from '../support/world';
import type { TestProject, World } from '../support/world';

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
      launchChromium(),
    ]);
    sso.serve(world);
    project = await world.aProject();
    membersPath = `/projects/${project.id}/members`;
  });
  afterAll(async () => {
    await browser?.close();
    await world?.close();
    await sso?.close();
  });
  beforeEach(async () => {
    sso.provider.failureStatus = null;
    user = await ConsoleUser.with(browser, sso.url);
    page = user.page;
    await blockExternalRequests(page);
  });
  afterEach(() => user.close());

  const button = (name: string, on: Page | Locator = page): Locator => on.getByRole('button', { name, exact: true });
  const heading = (name: string, on = page): Locator => on.getByRole('heading', { name, exact: true });
  const ssoLink = (on = page): Locator => on.getByRole('link', { name: 'Sign in with Example' });
  const password = (): Locator => page.getByLabel('Password', { exact: true });

  const signIn = (login: string): Promise<void> => signInAtProvider(page, login);

  async function signOut(): Promise<void> {
    await button('Your account').click();
    await page.getByRole('menuitem', { name: 'Sign out' }).click();
    await ssoLink().waitFor();
  }

  it('explains an identity provider outage, during which administrators can use their password', async () => {
    sso.provider.failureStatus = 503;
    await user.open('/cluster');
    await ssoLink().click();
    await page.getByText('Example is not responding').waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    await button('Use a password').click();
    await page.getByLabel('Email').fill(world.admin.email);
    await password().fill(world.admin.password);
    await button('Sign in').click();
    await heading('Cluster').waitFor();
    expect(user.browserErrors).toEqual([]);
  });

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

  it('keeps a notification about a maximum-length group name within the viewport', async () => {
    const longName = 'g'.repeat(250);
    await user.open(membersPath);
    await button('Use a password').click();
    await page.getByLabel('Email').fill(world.admin.email);
    await password().fill(world.admin.password);
    await button('Sign in').click();
    await page.getByLabel('SSO group').check();
    await page.getByLabel('Add a group').fill(longName);
    await button('Add').click();
    const { x, width } = (await button('Dismiss').boundingBox()) ?? { x: NaN, width: NaN };
    expect(x + width).toBeLessThanOrEqual(page.viewportSize()?.width ?? 0);
    await page.getByText(`Group ${longName} now has the viewer role in base.`).waitFor();
  });

  it('gives a new group its role in all environments', async () => {
    const base = await world.aProject();
    const environments = `/v1/projects/${base.id}/environments`;
    const { body: production } = await world.asAdmin('post', environments).send({ name: 'production' }).expect(201);
    await user.open(`/projects/${base.id}/members`);
    await button('Use a password').click();
    await page.getByLabel('Email').fill(world.admin.email);
    await password().fill(world.admin.password);
    await button('Sign in').click();
    await page.getByLabel('SSO group').check();
    await page.getByLabel('Add a group').fill('support');
    await button('Add').click();
    await page.getByText('Group support now has the viewer role in base and production.').waitFor();
    const { body } = await world.asAdmin('get', `/v1/projects/${production.id}/group-roles`).expect(200);
    expect(body.items).toMatchObject([{ group: 'support', role: 'viewer' }]);
  });

  it('asks an existing user for their password once, and keeps their roles', async () => {
    const { login, email } = sso.anAccount();
    const credentials = { email, password: 'correct horse battery' };
    await world.asAdmin('post', '/v1/users').send(credentials).expect(201);
    await world.asAdmin('post', `/v1/projects/${project.id}/roles`).send({ email, role: 'editor' }).expect(201);
    await user.open(membersPath);
    await signIn(login);
    await heading('Link your existing account').waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    await password().fill('wrong');
    await button('Continue with Example').click();
    await page.getByText('Incorrect password').waitFor();
    await password().fill(credentials.password);
    await button('Continue with Example').click();
    await allowOfflineAccess(page);
    await heading('Access').waitFor();
    await page.getByRole('cell', { name: email }).waitFor();
    expect(new URL(page.url()).pathname).toBe(`/console${membersPath}`);
  });

  it('signs out and back in across two tabs', async () => {
    const { login } = sso.anAccount();
    await user.open('/schemas');
    await signIn(login);
    await heading('Schemas').waitFor();
    const other = await user.anotherTab('/account');
    await heading('Sessions and tokens', other).waitFor();
    await signOut();
    await other.getByText('You signed out in another tab').waitFor();
    await ssoLink(other).click();
    await allowOfflineAccess(other);
    await heading('Sessions and tokens', other).waitFor();
    await button('Your account').waitFor();
    expect(user.browserErrors).toEqual([]);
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

  describe('for `cg login`', () => {
    const exchangeGrant = (body: object) => world.http('post', '/v1/auth/exchange').send(body);

    it('redirects the grant to a local CLI after sign-in', async () => {
      const { secret, code } = generateDeviceCode();
      const cli = createServer().listen(0, '127.0.0.1');
      await once(cli, 'listening');
      const callback = new Promise<URL>((resolve) =>
        cli.on('request', ({ url = '' }, response) => {
          response.end('done');
          if (url.startsWith('/?')) resolve(new URL(url, 'http://127.0.0.1'));
        }),
      );
      const { login, email } = sso.anAccount();
      await user.open(`/cg?code=${code}&machine=ada-laptop&port=${(cli.address() as AddressInfo).port}`);
      await signIn(login);
      await heading('Authorize cg on this machine?').waitFor();
      await page.getByText('ada-laptop').waitFor();
      expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
      await button('Authorize').click();
      const answer = (await callback).searchParams.get('answer');
      expect((await exchangeGrant({ secret, answer }).expect(200)).body.user.email).toBe(email);
      cli.closeAllConnections();
      cli.close();
    });

    it('accepts a typed code for a CLI on another machine', async () => {
      const { secret, code } = generateDeviceCode();
      const { login, email } = sso.anAccount();
      await user.open('/cg?machine=build-7');
      await signIn(login);
      await page.getByText('Did someone send you this code?').waitFor();
      expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
      await page.getByRole('textbox', { name: 'Code' }).fill(code.toUpperCase().replace(/(.{5})(?=.)/g, '$1-'));
      await button('Authorize').click();
      await heading('cg is authorized').waitFor();
      expect((await exchangeGrant({ secret }).expect(200)).body.user.email).toBe(email);
      expect(user.browserErrors).toEqual([]);
    });
  });
});
