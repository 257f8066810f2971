import type { Browser, Page } from 'playwright-core';
import { connect } from '../../../libs/client/src';
import { ConsoleUser, field, publish } from '../../support/console-page';
import { describeConsole, setUpConsole } from '../../support/console-suite';
import { eventually } from '../../support/eventually';
import type { TestProject, World } from '../../support/world';
import { accessTokenMs, unique } from '../../support/world';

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
    const viewer = await world.aMember(project, 'viewer');
    const visitor = await ConsoleUser.with(browser, world.url);
    await visitor.signIn(viewer, `/projects/${project.id}/changes`);
    await visitor.page.getByRole('cell', undone).waitFor();
    expect(await visitor.page.getByRole('main').getByRole('button').count()).toBe(0);
    await visitor.close();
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

  it('lists the configs that a schema edit would break, links to each, and keeps the draft on Back', async () => {
    const { schemaId } = await readConfig();
    const items = Array.from({ length: 20 }, (_, n) => ({
      projectId: project.id,
      key: `other-${n}`,
      operation: 'create',
      schemaId,
      content: { port: 8080 },
    }));
    await world.asAdmin('post', '/v1/changesets').send({ title: 'others', items }).expect(201);
    await user.open(`/schemas/${schemaId}?tab=json`);
    await page.getByText('9999', { exact: true }).dblclick();
    await page.keyboard.type('80');
    const impact = page.getByText('21 of 21 configs would become invalid');
    await impact.waitFor();
    await page.getByRole('button', { name: 'Publish', disabled: true }).waitFor();
    await page.getByText('Fix these configs').waitFor();
    const broken = page.getByRole('status').getByRole('link');
    expect((await broken.allInnerTexts()).toSorted()).toEqual([key, ...items.map((item) => item.key)].toSorted());
    await broken.filter({ hasText: key }).click();
    await page.getByRole('heading', { level: 1, name: key }).waitFor();
    await page.goBack();
    await impact.waitFor();
    await page.getByRole('button', { name: 'Discard' }).click();
  });

  it('retries a write with the same idempotency key and note after a lost response, and applies it once', async () => {
    const idempotencyKeys: (string | undefined)[] = [];
    await page.route(`**/configs/${key}`, async (route) => {
      if (route.request().method() !== 'PUT') return route.continue();
      idempotencyKeys.push(route.request().headers()['idempotency-key']);
      if (idempotencyKeys.length > 1) return route.continue();
      await route.fetch();
      const body = '{"code":"outcome-unknown","title":"Outcome unknown"}';
      return route.fulfill({ status: 504, contentType: 'application/problem+json', body });
    });
    await user.open(path);
    await field(page, 'port').fill('8081');
    await publish(page, 'The old one is taken.');
    await page.unroute(`**/configs/${key}`);
    expect([idempotencyKeys.length, new Set(idempotencyKeys).size]).toEqual([2, 1]);
    expect(await history()).toMatchObject([{ version: 2, note: 'The old one is taken.' }, { version: 1 }]);
  });

  it('does not count an instance that watches only other configs', async () => {
    await world.aConfig(project, await world.aSchema({}), 'other', 1);
    const client = await connect({ urls: world.url, apiKey: project.apiKey, app: 'shop', keys: ['other'] });
    try {
      await eventually(async () => (await world.asAdmin('get', `/v1/projects/${project.id}/instances`)).body.items[0]);
      await user.open(path);
      await field(page, 'port').fill('8081');
      await publish(page);
      await page.getByText('No services connected').waitFor();
      await page.getByRole('tab', { name: 'Used by' }).click();
      await page.getByText('Services that use the SDK or cg agent appear here').waitFor();
      const countFor = async (name: string) =>
        (await world.asAdmin('delete', `/v1/projects/${project.id}/configs/${name}?dryRun=true`)).body.instances;
      expect([await countFor(key), await countFor('other')]).toEqual([0, 1]);
    } finally {
      await client.close();
    }
  });

  it('shows how many instances are running the new version', async () => {
    const client = await connect({ urls: world.url, apiKey: project.apiKey, app: 'shop', instance: 'a' });
    try {
      await user.open(path);
      await field(page, 'port').fill('8081');
      await publish(page);
      await page.getByText('1 of 1 instance running it').waitFor();
      // The service keeps the rotated key, and therefore the old values.
      await world.asAdmin('post', `/v1/projects/${project.id}/api-key/regenerate`).expect(200);
      const { version } = await readConfig();
      const change = { content: { port: 8082 }, expectedVersion: version };
      await world.asAdmin('put', `/v1${path}`).send(change).expect(200);
      await user.open(`${path}?tab=used-by`);
      await page.getByRole('cell', { name: 'needs the new API key' }).waitFor();
    } finally {
      await client.close();
    }
  });

  it('shows the environment and instances that an undo affects', async () => {
    const { body: production } = await world
      .asAdmin('post', `/v1/projects/${project.id}/environments`)
      .send({ name: 'production' })
      .expect(201);
    await world.asAdmin('post', `/v1/projects/${production.id}/promotions`).send({}).expect(200);
    await user.open(`/projects/${production.id}/configs/${key}`);
    await field(page, 'port').fill('8081');
    await publish(page);
    await page.getByRole('status').getByText('No services connected').waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    await page.getByRole('button', { name: 'Undo version 2 in production', exact: true }).click();
    await page.getByText('Version 3 published in production: undid version 2').waitFor();
  });

  it('reads locally and disables publishing when the node has no quorum', async () => {
    const body = '{"status":"unavailable","checks":{"raft":{"status":"unavailable","detail":"No leader is known."}}}';
    await page.route('**/ready', (route) => route.fulfill({ status: 503, contentType: 'application/json', body }));
    await user.open(path);
    await field(page, 'port').fill('8081');
    await page.getByText('cannot reach a quorum').waitFor();
    await page.getByText('The node is not accepting changes right now').waitFor();
    expect(await page.getByRole('button', { name: 'Review' }).isDisabled()).toBe(true);
    expect(await user.a11yViolations()).toEqual([]);
    await page.getByRole('navigation').getByRole('link', { name: 'Drafts' }).click();
    await page.getByRole('button', { name: 'Publish draft', disabled: true }).waitFor();
    await page.getByText('The node is not accepting changes right now').waitFor();
    await page.goBack();
    const local = page.waitForRequest(/\/revisions\?.*consistency=local/);
    await page.getByRole('tab', { name: 'History' }).click();
    await local;
    await page.unroute('**/ready');
    await page.getByText('cannot reach a quorum').waitFor({ state: 'detached' });
  });

  it('works on a phone in dark mode, with a unified diff', async () => {
    const visitor = await ConsoleUser.with(browser, world.url, { width: 390 });
    const { page: phone } = visitor;
    const colour = () => phone.evaluate('getComputedStyle(document.body).backgroundColor');
    await visitor.signIn(world.admin, path);
    await field(phone, 'port').fill('8081');
    const light = await colour();
    await phone.emulateMedia({ colorScheme: 'dark' });
    await eventually('the page is dark', async () => (await colour()) !== light);
    await phone.getByRole('button', { name: 'Review' }).click();
    await phone.getByRole('textbox', { name: 'Your draft, unified diff' }).waitFor();
    expect(await visitor.a11yViolationsOnAllDevices()).toEqual([]);
    await phone.getByRole('button', { name: 'Publish', exact: true }).click();
    await phone.getByText('Version 2 published').waitFor();
    await visitor.close();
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
    await visitorPage.getByText('No services connected').waitFor();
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

  it('promotes from the current environment, and takes a selected override along', async () => {
    const createEnvironment = async (name: string): Promise<string> => {
      const created = await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name }).expect(201);
      const { id } = created.body as { id: string };
      await world.asAdmin('post', `/v1/projects/${id}/promotions`).send({}).expect(200);
      return id;
    };
    const [staging, production] = [await createEnvironment('staging'), await createEnvironment('production')];
    const override = { content: { port: 7001 }, expectedVersion: 1 };
    await world.asAdmin('put', `/v1/projects/${staging}/configs/${key}`).send(override).expect(200);
    await user.open(`/projects/${staging}/environments`);
    await page.getByRole('button', { name: 'port in staging: 7001' }).waitFor();
    await page.getByRole('button', { name: 'Promote to production' }).click();
    await page.getByText('These overrides stay in staging').waitFor();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('checkbox', { name: /7001/ }).check();
    await dialog.getByRole('button', { name: 'Promote 1 to production' }).click();
    await page.getByText(`${key} promoted to production.`).waitFor();
    const promoted = await world.asAdmin('get', `/v1/projects/${production}/configs/${key}`);
    expect(promoted.body.content).toEqual({ port: 7001 });
  });

  it('names the environments that a role or protection change leaves untouched, and changes them too', async () => {
    const member = await world.aMember(project, 'admin');
    const created = await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name: 'production' });
    const production = `/v1/projects/${created.body.id}`;
    const { email } = (await world.asAdmin('get', `/v1/users/${member.userId}`)).body;
    await user.open(`/projects/${project.id}/members`);
    await page.getByLabel(`Role of ${email} in base`).click();
    await page.getByRole('menuitemradio', { name: /^viewer/ }).click();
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
    await page.getByLabel('Apply to all environments').check();
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByText('Protection updated.').waitFor();
    expect((await world.asAdmin('get', `${production}/protection`)).body.approvals).toBe(1);
  });

  it('lets an editor roll back the values while keeping the current schema', async () => {
    const editor = await world.aMember(project, 'editor');
    const { id: schemaId } = await world.aSchema(true, unique('other'));
    const change = { content: { port: 1 }, schemaId, expectedVersion: 1 };
    await world.asAdmin('put', `/v1${path}`).send(change).expect(200);
    const visitor = await ConsoleUser.with(browser, world.url);
    const { page: visitorPage } = visitor;
    await visitor.signIn(editor, `${path}?tab=history`);
    await visitorPage.getByRole('button', { name: 'Roll back to version 1' }).click();
    const dialog = visitorPage.getByRole('dialog');
    await dialog.getByText('Only administrators can roll back the schema').waitFor();
    await dialog.getByRole('button', { name: 'Roll back' }).click();
    await visitorPage.getByText('Version 3 published').waitFor();
    expect(await readConfig()).toMatchObject({ version: 3, schemaId, content: { port: 8080 } });
    expect(visitor.browserErrors).toEqual([]);
    await visitor.close();
  });

  it('does not navigate a user who left the screen before the schema was created', async () => {
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    await page.route('**/v1/schemas', async (route) => {
      if (route.request().method() === 'POST') await released;
      await route.continue();
    });
    await user.open(`/projects/${project.id}/new-config`);
    await page.getByRole('link', { name: 'Create a schema' }).click();
    await page.getByText('Enter a name').waitFor();
    await field(page, 'Name').fill(unique('late'));
    await page.getByRole('button', { name: 'Create schema' }).click();
    await page.goBack();
    await field(page, 'Key').fill('typed');
    release();
    await page.getByText('Schema created').waitFor();
    expect(await field(page, 'Key').inputValue()).toBe('typed');
    await page.unroute('**/v1/schemas');
  });
});
