import type { Browser, Page } from 'playwright-core';
import { ConsoleUser, field, publish } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import { accessTokenMs, type TestProject, type World } from '../../../support/node/world';

const key = 'checkout';

describeConsole('publishing from the console', () => {
  let world: World;
  let browser: Browser;
  let user: ConsoleUser;
  let page: Page;
  let project: TestProject;
  let path: string;

  setUpConsole((setup) => ({ world, browser, user, page } = setup));
  beforeEach(async () => {
    project = await world.aProject();
    path = `/projects/${project.id}/configs/${key}`;
    const jsonSchema = { type: 'object', properties: { port: { type: 'integer', maximum: 9999 } } };
    await world.aConfig(project, await world.aSchema(jsonSchema), key, { port: 8080 });
  });
  const readConfig = async (name = key) =>
    (await world.asAdmin('get', `/v1/projects/${project.id}/configs/${name}`).expect(200)).body;
  const history = async () => (await world.asAdmin('get', `/v1${path}/revisions`).expect(200)).body.items;

  it('tells an editor without a role in any environment that only the base changes', async () => {
    await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name: 'production' }).expect(201);
    const editor = await ConsoleUser.with(browser, world.url);
    try {
      await editor.signIn(await world.aMember(project, 'editor'), `/projects/${project.id}`);
      await editor.page.getByText('Your changes apply only to the base').waitFor();
      await editor.navigate(path);
      await field(editor.page, 'port').fill('8081');
      await publish(editor.page);
      await editor.page.getByText('published in base. Not promoted to any environment yet.').waitFor();
    } finally {
      await editor.close();
    }
  });

  it('publishes two drafts as one changeset, and undoes it atomically', async () => {
    const { schemaId } = await readConfig();
    const body = { key: 'cart', schemaId, content: { port: 8080 } };
    await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name: 'production' }).expect(201);
    await world.asAdmin('post', `/v1/projects/${project.id}/configs`).send(body).expect(201);
    for (const name of ['cart', key]) {
      await user.open(`/projects/${project.id}/configs/${name}`);
      await field(page, 'port').fill('8081');
      await page.getByText('1 change').waitFor();
    }
    await user.open(`/projects/${project.id}/changes`);
    for (const name of ['cart', key]) await page.getByRole('checkbox', { name: `Publish ${name}` }).waitFor();
    await page.getByText('8081').nth(1).waitFor();
    await page.getByLabel('Title').fill('both move');
    await page.getByRole('button', { name: 'Publish all 2' }).click();
    await page.getByText('Published 2 configs in base. Not promoted to any environment yet.').waitFor();
    expect([(await readConfig('cart')).content, (await readConfig()).content]).toEqual([
      { port: 8081 },
      { port: 8081 },
    ]);
    await page.getByRole('button', { name: 'Undo both move' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('port 8081 → 8080').nth(1).waitFor();
    await dialog.getByRole('button', { name: 'Undo', disabled: false }).click();
    await page.getByText('Undid “both move”').waitFor();
    expect([(await readConfig('cart')).content, (await readConfig()).content]).toEqual([
      { port: 8080 },
      { port: 8080 },
    ]);
    const undone = { name: 'Undo: both move', exact: true };
    await page.getByRole('cell', undone).waitFor();
    expect(await history()).toMatchObject([{ version: 3, note: 'Undo: both move' }, { version: 2 }, { version: 1 }]);
  });

  it('keeps the draft when a version is undone, and flags a draft that conflicts with a newer version', async () => {
    const integer = { type: 'integer' };
    const jsonSchema = { type: 'object', properties: { port: integer, size: integer } };
    const { key: name } = await world.aConfig(project, await world.aSchema(jsonSchema), 'sized', { port: 1, size: 10 });
    const sizedPath = `/projects/${project.id}/configs/${name}`;
    await user.open(sizedPath);
    await field(page, 'port').fill('2');
    await publish(page);
    await field(page, 'size').fill('11');
    await page.getByRole('button', { name: 'Undo version 2' }).click();
    await page.getByText('undid version 2').waitFor();
    await page.getByText('1 change', { exact: true }).waitFor();
    expect([await field(page, 'port').inputValue(), await field(page, 'size').inputValue()]).toEqual(['1', '11']);
    expect(await page.getByText('was published').count()).toBe(0);

    const change = { content: { port: 3, size: 12 }, expectedVersion: 3 };
    await world.asAdmin('put', `/v1${sizedPath}`).send(change).expect(200);
    await page.getByRole('navigation').getByRole('link', { name: 'Drafts' }).click();
    await page.getByText('Version 4 of sized conflicts with your draft').waitFor();
    await page.getByText('Select at least one config').waitFor();
    await page.getByRole('button', { name: `Discard ${name}` }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Discard' }).click();
    await page.getByText('Unpublished drafts').waitFor({ state: 'detached' });
  });

  it('extends a session only for an active user, and keeps nothing after sign-out', async () => {
    const visitor = await ConsoleUser.with(browser, world.url);
    const { page: visitorPage, context } = visitor;
    await visitorPage.clock.install();
    await visitor.signIn(world.admin, path);
    const drafts = () =>
      visitorPage.evaluate(`Object.keys(sessionStorage).filter((name) => name.startsWith('draft ')).length`);
    /** Returns the HTTP method of the next token renewal. Polling for instances triggers it without user activity. */
    const renewal = async (): Promise<string> => {
      const renewalRequest = visitorPage.waitForRequest(/\/console\/session$/);
      // Start waiting before the response can arrive.
      const isRenewed = renewalRequest.then(() => visitorPage.waitForResponse(/\/instances\?/));
      await visitorPage.clock.fastForward(accessTokenMs);
      await isRenewed;
      return (await renewalRequest).method();
    };
    await field(visitorPage, 'port').fill('8081');
    await visitorPage.reload();
    await visitorPage.getByText('1 change').waitFor();
    // No key press or pointer event, so this does not count as activity.
    await visitorPage.getByRole('tab', { name: 'Used by' }).dispatchEvent('click');
    await visitorPage.getByText('No subscribed instances').waitFor();
    expect(await renewal()).toBe('GET');
    await visitorPage.keyboard.press('Shift');
    expect(await renewal()).toBe('PUT');
    expect(await drafts()).toBe(1);
    await visitorPage.getByRole('button', { name: 'Your account' }).click();
    await visitorPage.getByRole('menuitem', { name: 'Sign out' }).click();
    await visitorPage.getByText('Your unpublished drafts in this tab will be lost').waitFor();
    await visitorPage.getByRole('dialog').getByRole('button', { name: 'Sign out' }).click();
    await visitorPage.getByLabel('Email').waitFor();
    expect(await drafts()).toBe(0);
    expect(await context.cookies()).toEqual([]);
    await visitor.close();
  });

  it('names the environments that a role or protection change leaves untouched, and changes them too', async () => {
    const member = await world.aMember(project, 'admin');
    const created = await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name: 'production' });
    const production = `/v1/projects/${created.body.id}`;
    const { email } = (await world.asAdmin('get', `/v1/users/${member.userId}`)).body;
    await user.open(`/projects/${project.id}/members`);
    await page.getByLabel(`Role of ${email} in base`).click();
    await page.getByRole('menuitemradio', { name: 'viewer In base only' }).click();
    await page.getByText('now has the viewer role in base.').waitFor();
    await page.getByLabel(`Role of ${email} in production: admin`).waitFor();
    await page.getByRole('button', { name: `Set all roles of ${email}` }).click();
    await page.getByRole('menuitemradio', { name: /^viewer/ }).click();
    await page.getByText('now has the viewer role in base and production.').waitFor();
    expect((await world.as(member, 'get', production)).body.myRole).toBe('viewer');

    await user.open(`/projects/${project.id}/protection`);
    await page.getByText('production is NOT protected.').waitFor();
    await page.getByLabel('Required approvals').first().click();
    await page.getByRole('option', { name: '1 approval' }).click();
    await page.getByText('Choose whether the environments change too').first().waitFor({ state: 'attached' });
    await page.getByLabel('Base and all environments').first().check();
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByRole('button', { name: 'Change protection' }).click();
    await page.getByText('Protection updated.').waitFor();
    expect((await world.asAdmin('get', `${production}/protection`)).body.approvals).toBe(1);
  });
});
