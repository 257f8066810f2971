import type { Browser, Locator, Page } from 'playwright-core';
import { ConsoleUser } from '../../support/console-page';
import { describeConsole, setUpConsole } from '../../support/console-suite';
import { WebhookReceiver } from '../../support/webhook-receiver';
import type { Session, TestProject, World } from '../../support/world';

describeConsole('undoing and revoking in the console', () => {
  let world: World;
  let browser: Browser;
  let user: ConsoleUser;
  let page: Page;
  let project: TestProject;

  setUpConsole((setup) => ({ world, browser, user, page } = setup));
  beforeEach(async () => {
    project = await world.aProject();
  });
  afterEach(() => expect(user.browserErrors).toEqual([]));

  const button = (name: string, on = page): Locator => on.getByRole('button', { name, exact: true });
  const inDialog = (name: string, on = page): Locator =>
    on.getByRole('dialog').getByRole('button', { name, exact: true });

  it('revokes one session, and all sessions on a password change or on signing out everywhere', async () => {
    const member = await world.aUser();
    const visitor = await ConsoleUser.with(browser, world.url);
    const { page: visitorPage } = visitor;
    await visitor.signIn(member, '/account');
    /** Access tokens work until they expire, so check the refresh token. */
    const isRenewed = async ({ refreshToken }: Session): Promise<boolean> =>
      (await world.http('post', '/v1/auth/refresh').send({ refreshToken })).status === 200;
    // The first row is this browser, which has no Revoke button.
    await visitorPage.getByRole('table').first().getByRole('button', { name: 'Revoke', exact: true }).click();
    await visitorPage.getByLabel('Your password', { exact: true }).fill(member.password);
    await inDialog('Revoke', visitorPage).click();
    await visitorPage.getByText('Session revoked').waitFor();
    expect(await isRenewed(member)).toBe(false);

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
    expect(await isRenewed(elsewhere)).toBe(false);
    await visitor.close();
  });

  it("changes a member's role and undoes it", async () => {
    const member = await world.aMember(project, 'viewer');
    await user.open(`/projects/${project.id}/members`);
    await page.getByRole('button', { name: `Role of ${member.email}` }).click();
    await page.getByRole('menuitemradio', { name: /^editor/ }).click();
    await page.getByText(`${member.email} now has the editor role`).waitFor();
    const roleIn = async (id: string): Promise<string> =>
      (await world.as(member, 'get', `/v1/projects/${id}`).expect(200)).body.myRole;
    expect(await roleIn(project.id)).toBe('editor');
    await button('Undo role change').click();
    await page.getByText(`${member.email} now has the viewer role`).waitFor();
    expect(await roleIn(project.id)).toBe('viewer');
  });

  it('lists the roles that a removed member loses, and restores them on undo', async () => {
    const staging = await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name: 'staging' });
    const member = await world.aMember(project, 'viewer');
    const { id } = staging.body as { readonly id: string };
    const { email, userId } = member;
    await world.asAdmin('post', `/v1/projects/${id}/roles`).send({ userId, role: 'editor' }).expect(201);
    const statusIn = async (projectId: string) => (await world.as(member, 'get', `/v1/projects/${projectId}`)).status;
    await user.open(`/projects/${project.id}/members`);
    await button(`Remove ${email}`).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText(`the viewer role in ${project.name}`).waitFor();
    await dialog.getByText('the editor role in staging').waitFor();
    await inDialog('Remove').click();
    await button('Undo role change').waitFor();
    expect([await statusIn(project.id), await statusIn(id)]).toEqual([404, 404]);
    await button('Undo role change').click();
    await page.getByText(`${email} now has the editor role in staging`).waitFor();
    expect([await statusIn(project.id), await statusIn(id)]).toEqual([200, 200]);
  });

  it('pauses and enables a webhook, and redelivers an event', async () => {
    const receiver = await WebhookReceiver.start();
    const hooks = `/v1/projects/${project.id}/webhooks`;
    const hook = { url: receiver.url, events: ['webhook.disabled'] };
    const { body } = await world.asAdmin('post', hooks).send(hook).expect(201);
    const isEnabled = async () => (await world.asAdmin('get', `${hooks}/${body.id}`).expect(200)).body.enabled;
    await user.open(`/projects/${project.id}/webhooks/${body.id}`);
    await button('Pause').click();
    await page.getByText('Webhook paused').waitFor();
    expect(await isEnabled()).toBe(false);
    await button('Enable').click();
    await page.getByText('Webhook enabled').waitFor();
    expect(await isEnabled()).toBe(true);
    await button('Send test event').click();
    await page.getByRole('cell', { name: 'delivered', exact: true }).waitFor();
    await button('Redeliver').click();
    await receiver.waitFor('the redelivery', () => receiver.received.length === 2);
    expect(new Set(receiver.received.map(({ id }) => id)).size).toBe(1);
    await receiver.stop();
  });

  it('restores a deleted config from the notification, its own page and the list', async () => {
    const { key } = await world.aConfig(project, await world.aSchema(), undefined, { port: 4711 });
    const path = `/projects/${project.id}/configs/${key}`;
    const readConfig = async () => (await world.asAdmin('get', `/v1${path}`).expect(200)).body;
    await user.open(path);
    await button('Delete').click();
    await inDialog('Delete').click();
    await button('Undo delete').click();
    await page.getByText(`Restored ${key}`).waitFor();
    expect(await readConfig()).toMatchObject({ version: 3, content: { port: 4711 } });

    await world.asAdmin('delete', `/v1${path}`).expect(204);
    await user.open(path);
    await page.getByText(`${key} was deleted`).waitFor();
    await button('Restore version 3').click();
    await page.getByRole('textbox', { name: 'port', exact: true }).waitFor();
    expect(await readConfig()).toMatchObject({ version: 5, content: { port: 4711 } });

    // From the list, while this tab still has the deleted config cached.
    await button('Delete').click();
    await inDialog('Delete').click();
    await page.getByRole('heading', { level: 1, name: 'Configs' }).waitFor();
    await button('More actions').click();
    await page.getByRole('menuitem', { name: 'Deleted configs' }).click();
    await page.getByRole('dialog').getByRole('link', { name: key, exact: true }).click();
    await button('Restore version 5').click();
    await page.getByRole('textbox', { name: 'port', exact: true }).waitFor();
    expect(await readConfig()).toMatchObject({ version: 7, content: { port: 4711 } });
    // The browser logs the 404s.
    const browserErrors = user.browserErrors.splice(0);
    expect(browserErrors.filter((each) => !each.startsWith('Failed to load resource'))).toEqual([]);
  });

  it('treats a filter ending in * as a key prefix, and does not match values', async () => {
    const schema = await world.aSchema({});
    await world.aConfig(project, schema, 'app.one', 1);
    await world.aConfig(project, schema, 'other', 'app.two');
    await user.open(`/projects/${project.id}/configs`);
    const other = page.getByRole('link', { name: 'other', exact: true });
    await other.waitFor();
    await page.getByRole('textbox', { name: 'Filter configs' }).fill('app.*');
    await other.waitFor({ state: 'detached' });
    await page.getByRole('link', { name: 'app.one', exact: true }).waitFor();
    await page.waitForURL('**/configs?prefix=app.');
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
      await route.fulfill({ json: { leaderId: 'node-2', term: 2 } });
    });
    await user.open('/cluster');
    await button('Make leader node-2').click();
    await inDialog('Make leader').click();
    await page.getByText('node-2 is now the leader').waitFor();
    expect(sentBody).toEqual({ to: 'node-2' });
    await page.unrouteAll({ behavior: 'wait' });
  });

  it('explains why signing in is not possible over an insecure connection', async () => {
    const visitor = await ConsoleUser.with(browser, world.url);
    // Browsers omit this header on insecure connections, so the node responds as it would there.
    await visitor.page.route('**/console/session', async (route) => {
      const { 'sec-fetch-site': _omitted, ...headers } = await route.request().allHeaders();
      await route.fulfill({ response: await route.fetch({ headers }) });
    });
    await visitor.open('/');
    await visitor.page.getByText('Signing in to the console requires HTTPS').waitFor();
    expect(await visitor.page.getByLabel('Email').count()).toBe(0);
    expect(await visitor.a11yViolationsOnAllDevices()).toEqual([]);
    await visitor.close();
  });
});
