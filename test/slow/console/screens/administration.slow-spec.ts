import type { Browser, Locator, Page } from 'playwright-core';
import { ConsoleUser } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import { type Session, type TestProject, unique, type World } from '../../../support/node/world';

describeConsole('administration in the console', () => {
  let world: World;
  let browser: Browser;
  let user: ConsoleUser;
  let page: Page;
  let project: TestProject;

  setUpConsole((setup) => ({ world, browser, user, page } = setup));
  beforeEach(async () => {
    project = await world.aProject();
  });
  afterEach(() => expect(user.browserErrors.splice(0)).toEqual([]));

  const button = (name: string, on = page): Locator => on.getByRole('button', { name, exact: true });
  const inDialog = (name: string, on = page): Locator =>
    on.getByRole('dialog').getByRole('button', { name, exact: true });
  /** Clicks a button and confirms its dialog. */
  const confirm = async (name: string, confirmLabel = name): Promise<void> => {
    await button(name).click();
    await inDialog(confirmLabel).click();
  };
  /** The browser logs the server's refusal as an error. */
  const acceptRisk = async (): Promise<void> => {
    await page.getByRole('button', { name: /^Accept risk/ }).click();
    expect(user.browserErrors.splice(0)).toEqual([expect.stringContaining('409')]);
  };
  const copyRevealed = async (label: string): Promise<string> => {
    const text = await page.getByRole('dialog').getByLabel(label, { exact: true }).innerText();
    await button(`I have copied the ${label.replace('API ', '')}`).click();
    return text.trim();
  };

  it('adds the user whose address is typed to a team, not one who was picked before', async () => {
    const [picked, typed] = [await world.aMember(project, 'viewer'), await world.aMember(project, 'viewer')];
    const { body: team } = await world.asAdmin('post', '/v1/teams').send({ name: unique('team') });
    await user.navigate(`/teams/${team.id}`);
    const input = page.getByRole('combobox', { name: 'Add a member' });
    await input.fill(picked.email);
    await page.getByRole('option', { name: picked.email }).click();
    await input.fill('missing@example.com');
    await input.press('Enter');
    await page.getByText('No user has the address missing@example.com').waitFor();
    await input.fill(typed.email.toUpperCase());
    await input.press('Enter');
    await page.getByText(`is now in ${team.name}`).waitFor();
    expect((await world.asAdmin('get', `/v1/teams/${team.id}`)).body.members).toMatchObject([{ email: typed.email }]);
  });

  it('creates and revokes a limited API key', async () => {
    await user.open(`/projects/${project.id}/api-key`);
    await button('Create key').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Name').fill('orders');
    await dialog.getByLabel('Configs').fill('orders, orders-*');
    await page.keyboard.press('Enter');
    const path = `/v1/read/${await copyRevealed('API key')}/billing`;
    await world.http('get', path).expect(403);
    await button('Revoke orders').click();
    await dialog.getByRole('button', { name: 'Revoke' }).click();
    await acceptRisk();
    await page.getByText('API key revoked.').waitFor();
    await world.http('get', path).expect(401);
  });

  it('rotates the API key with the selected grace period', async () => {
    const statusOf = async (key: string) => (await world.http('get', '/v1/read').set('X-API-Key', key)).status;
    const rotate = async (gracePeriod: RegExp, { locksOut = false } = {}): Promise<readonly number[]> => {
      await button('Rotate key').click();
      await page.getByRole('radio', { name: gracePeriod }).check();
      await button('Rotate').click();
      if (locksOut) await acceptRisk();
      return [await statusOf(await copyRevealed('API key')), await statusOf(project.apiKey)];
    };
    const replacedKeyRow = page.getByRole('row', { name: /default \(replaced\) Expires/ });
    await user.open(`/projects/${project.id}/api-key`);
    expect(await rotate(/^In an hour/)).toEqual([200, 200]);
    await replacedKeyRow.waitFor();
    expect(await rotate(/^Immediately/, { locksOut: true })).toEqual([200, 401]);
    await replacedKeyRow.waitFor({ state: 'detached' });
  });

  it('creates an API token that works until it is revoked', async () => {
    const name = unique('deploy');
    await user.open('/account');
    await button('Create token').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('textbox', { name: 'Name', exact: true }).fill(name);
    await dialog.getByRole('button', { name: 'Create token' }).click();
    const accessToken = await copyRevealed('token');
    const status = async () => (await world.as({ accessToken }, 'get', '/v1/projects')).status;
    expect(await status()).toBe(200);
    await confirm(`Revoke ${name}`, 'Revoke');
    await page.getByText('Token revoked').waitFor();
    expect(await status()).toBe(401);
  });

  it('creates, edits and deletes a user', async () => {
    const [email, password] = [`${unique('new')}@example.com`, 'a long password'];
    const logIn = (attempt = password) => world.http('post', '/v1/auth/login').send({ email, password: attempt });
    await user.open(`/users?q=${email}`);
    await button('Create user').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('textbox', { name: 'Email' }).fill(email);
    await dialog.getByLabel('Initial password', { exact: true }).fill(password);
    await dialog.getByRole('button', { name: 'Create user' }).click();
    await page.getByText(`${email} can sign in now`).waitFor();
    expect((await logIn()).status).toBe(200);
    await button(`Edit ${email}`).click();
    await dialog.getByLabel('New password', { exact: true }).fill('another long password');
    await dialog.getByLabel('System administrator').check();
    await dialog.getByRole('button', { name: 'Make system administrator' }).click();
    await page.getByText(`Updated ${email}`).waitFor();
    await page.getByRole('row', { name: email }).getByText('system administrator').waitFor();
    expect([(await logIn()).status, (await logIn('another long password')).status]).toEqual([401, 200]);
    await user.navigate(`/users?q=${world.admin.email}`);
    await button(`Delete ${world.admin.email}`).click();
    await dialog.getByText('This is your own account').waitFor();
    expect(await inDialog('Delete').isDisabled()).toBe(true);
    await user.navigate(`/users?q=${email}`);
    await confirm(`Delete ${email}`, 'Delete');
    await page.getByText('User deleted').waitFor();
    expect((await logIn('another long password')).status).toBe(401);
  });

  it("lists and revokes another user's API tokens, one by one or with a new password", async () => {
    const member = await world.aUser();
    const tokensPath = `/v1/users/${member.userId}/tokens`;
    const tokenNames = async () =>
      (await world.asAdmin('get', tokensPath)).body.items.map(({ name }: { name: string }) => name);
    for (const name of ['deploy', 'laptop']) await world.as(member, 'post', tokensPath).send({ name }).expect(201);
    await page.goto(`${world.url}/console/users/${member.userId}`);
    await confirm('Revoke laptop', 'Revoke');
    await page.getByText('Token revoked').waitFor();
    expect(await tokenNames()).toEqual(['deploy']);

    await page.goto(`${world.url}/console/users?q=${member.email}`);
    await button(`Edit ${member.email}`).click();
    await page.getByLabel('New password', { exact: true }).fill('another long password');
    await page.getByLabel('Also revoke all API tokens').check();
    await inDialog('Save').click();
    await page.getByText(`Updated ${member.email}`).waitFor();
    expect(await tokenNames()).toEqual([]);
  });

  it('revokes one session, and all sessions on a password change or on signing out everywhere', async () => {
    const member = await world.aUser();
    const visitor = await ConsoleUser.with(browser, world.url);
    const { page: visitorPage } = visitor;
    await visitor.signIn(member, '/account');
    const isActive = async (session: Session): Promise<boolean> =>
      (await world.as(session, 'get', '/v1/auth/me')).status === 200;
    await visitorPage.getByRole('row', { name: /^Browser \(Chrome on \w+\) this browser/ }).waitFor();
    // The first row is this browser, which has no Revoke button.
    await visitorPage.getByRole('table').first().getByRole('button', { name: 'Revoke', exact: true }).click();
    await visitorPage.getByLabel('Your password', { exact: true }).fill(member.password);
    await inDialog('Revoke', visitorPage).click();
    await visitorPage.getByText('Session revoked').waitFor();
    expect(await isActive(member)).toBe(false);

    const { email } = member;
    const password = 'another long password';
    await visitorPage.getByLabel('Current password', { exact: true }).fill(member.password);
    await visitorPage.getByLabel('New password', { exact: true }).fill(password);
    await button('Change password', visitorPage).click();
    await visitorPage.getByText('Password changed').waitFor();
    await visitorPage.reload();
    await visitorPage.getByLabel('Email').waitFor();
    const old = await world.http('post', '/v1/auth/login').send({ email, password: member.password });
    expect(old.status).toBe(401);

    await visitor.signIn({ email, password }, '/account');
    const elsewhere = await world.logIn(email, password);
    await button('Sign out everywhere', visitorPage).click();
    await visitorPage.getByLabel('Your password', { exact: true }).fill(password);
    await inDialog('Sign out everywhere', visitorPage).click();
    await visitorPage.getByLabel('Email').waitFor();
    expect(await isActive(elsewhere)).toBe(false);
    await visitor.close();
  });

  it('transfers leadership to another node', async () => {
    // One node is enough to check the page's request. Real clusters have their own suites.
    const other = { id: 'node-2', role: 'voter', isLeader: false, matchIndex: null, lastContactMs: 1 };
    let sentBody: unknown;
    await page.route('**/v1/cluster', async (route) => {
      const response = await route.fetch();
      const cluster = (await response.json()) as { readonly members: readonly object[] };
      const members = [...cluster.members, { ...cluster.members[0], ...other }];
      await route.fulfill({ response, json: { ...cluster, members } });
    });
    await page.route('**/v1/cluster/leader/transfer', async (route) => {
      sentBody = route.request().postDataJSON();
      await route.fulfill({ headers: { 'X-Config-Index': '1' }, json: { leaderId: 'node-2', term: 2 } });
    });
    await user.open('/cluster');
    await button('Make leader node-2').click();
    await inDialog('Make leader').click();
    await page.getByText('node-2 is now the leader').waitFor();
    expect(sentBody).toEqual({ to: 'node-2' });
    await page.unrouteAll({ behavior: 'wait' });
  });
});
