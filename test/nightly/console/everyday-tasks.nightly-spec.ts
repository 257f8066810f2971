import type { Browser, Locator, Page } from 'playwright-core';
import { ConsoleUser, field } from '../../support/console/console-page';
import { describeConsole, setUpBrowser } from '../../support/console/console-suite';
import { type Session, type TestProject, type TestSchema, unique, type World } from '../../support/node/world';

/** A user who finds everything by its visible label. Counts their taps. */
class TapCountingUser {
  taps = 0;

  constructor(readonly user: ConsoleUser) {}

  get page(): Page {
    return this.user.page;
  }

  async tap(target: Locator): Promise<void> {
    this.taps++;
    await target.click();
  }

  press(name: string | RegExp, within: Page | Locator = this.page): Promise<void> {
    return this.tap(within.getByRole('button', { name, exact: true, disabled: false }));
  }

  /** Uses the navigation, which is behind a menu button on a phone. */
  async goTo(name: string): Promise<void> {
    await this.press('Open menu');
    await this.tap(this.page.getByRole('navigation').getByRole('link', { name, exact: true }));
  }
}

const databaseSchema = {
  type: 'object',
  properties: { timeoutMs: { type: 'integer' }, host: { type: 'string' }, pool: { type: 'integer' } },
};

describeConsole('everyday tasks on a phone', () => {
  let world: World;
  let browser: Browser;
  let schema: TestSchema;
  let shop: TestProject;
  let staging: TestProject;
  let production: TestProject;
  let editor: Session;
  let person: TapCountingUser;

  const send = async <Body>(method: 'post' | 'put', path: string, body: object, status: number): Promise<Body> =>
    (await world.asAdmin(method, path).send(body).expect(status)).body as Body;
  const createEnvironment = (name: string) =>
    send<TestProject>('post', `/v1/projects/${shop.id}/environments`, { name }, 201);
  const promote = ({ id }: TestProject) => send('post', `/v1/projects/${id}/promotions`, {}, 200);
  const contentOf = async ({ id }: TestProject, key: string) =>
    (await world.asAdmin('get', `/v1/projects/${id}/configs/${key}`).expect(200)).body.content;

  setUpBrowser((setup) => ({ world, browser } = setup));
  beforeAll(async () => void (schema = await world.aSchema(databaseSchema)));
  beforeEach(async () => {
    shop = await world.aProject();
    editor = await world.aMember(shop, 'editor');
    [staging, production] = [await createEnvironment('staging'), await createEnvironment('production')];
    person = new TapCountingUser(await ConsoleUser.with(browser, world.url, { width: 390 }));
  });
  afterEach(async () => {
    expect(person.user.browserErrors).toEqual([]);
    await person.user.close();
  });

  it('finds who broke production and undoes it in at most four taps', async () => {
    const { page, user } = person;
    await world.aConfig(shop, schema, 'checkout', { timeoutMs: 30_000 });
    for (const target of [staging, production]) await promote(target);
    const change = { content: { timeoutMs: 150 }, expectedVersion: 1, note: 'Faster' };
    await world.as(editor, 'put', `/v1/projects/${production.id}/configs/checkout`).send(change).expect(200);
    await user.signIn(world.admin);
    await person.goTo('Activity');
    const row = page.getByRole('row').filter({ hasText: shop.name }).filter({ hasText: 'timeoutMs 30000 → 150' });
    await row.getByText('production').waitFor();
    await row.getByText('Faster').waitFor();
    await row.getByText(editor.email).waitFor();
    await person.press('Undo checkout', row);
    const dialog = page.getByRole('dialog');
    await dialog.getByText('timeoutMs 150 → 30000').waitFor();
    await person.press('Undo', dialog);
    await page.getByText('Undid “checkout”.').waitFor();
    expect(await contentOf(production, 'checkout')).toEqual({ timeoutMs: 30_000 });
    expect(person.taps).toBe(4);

    const [request] = await Promise.all([
      page.waitForRequest((request) => request.url().includes('since=')),
      person.press('Last hour'),
    ]);
    const since = Date.parse(new URL(request.url()).searchParams.get('since') ?? '');
    expect(since).toBeLessThanOrEqual(Date.now() - 3_600_000);
    await row.getByText('undone').waitFor();
  });

  it('lets a project admin generate a schema and publish a config without seeing JSON', async () => {
    const { page, user } = person;
    const key = unique('checkout');
    const add = async (name: string): Promise<void> => {
      await person.press('Add field');
      await page.getByLabel('Field name').fill(name);
      await person.press('Add');
    };
    await user.signIn(await world.aMember(shop, 'admin'), `/projects/${shop.id}/configs`);
    await person.tap(page.getByRole('main').getByRole('link', { name: 'Create config' }).first());
    await field(page, 'Key').fill(key);
    await person.press('Continue without a schema');
    await add('host');
    await page.keyboard.type('shop.example.com');
    await add('retries');
    await page.keyboard.type('3');
    await person.press('Generate schema from values');
    await person.press('Add constraints for retries');
    await page.getByLabel('Maximum').fill('5');
    await person.tap(page.getByRole('checkbox', { name: 'host is required' }));
    const form = page.getByRole('region', { name: 'Form preview' });
    await form.getByText('a number, 5 or less').waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    await person.press('Save schema');
    await page.getByText('a number, 5 or less').waitFor();
    expect(await page.locator('.cm-editor').count()).toBe(0);
    await person.press('Create config');
    await page.getByRole('heading', { level: 1, name: key }).waitFor();
    const { body: created } = await world.asAdmin('get', `/v1/projects/${shop.id}/configs/${key}`).expect(200);
    expect(created.content).toEqual({ host: 'shop.example.com', retries: 3 });
    expect((await world.asAdmin('get', `/v1/schemas/${created.schemaId}`).expect(200)).body).toMatchObject({
      projectId: shop.id,
      content: {
        type: 'object',
        properties: { host: { type: 'string' }, retries: { type: 'number', maximum: 5 } },
        required: ['host'],
      },
    });
    expect(person.taps).toBe(11);
  });

  it('compares staging with production and promotes three configs', async () => {
    const { page, user } = person;
    const keys = ['cart', 'mail', 'search', 'stock'];
    for (const key of keys) await world.aConfig(shop, schema, key, { pool: 1, host: 'db' });
    for (const target of [staging, production]) await promote(target);
    for (const key of keys) {
      const next = { content: { pool: 2, host: 'db' }, expectedVersion: 1 };
      await send('put', `/v1/projects/${shop.id}/configs/${key}`, next, 200);
    }
    await promote(staging);
    const override = { content: { pool: 2, host: 'db.staging' }, expectedVersion: 2 };
    await send('put', `/v1/projects/${staging.id}/configs/cart`, override, 200);
    await user.signIn(editor, `/projects/${shop.id}/configs`);
    await person.press('staging vs production');
    await page.getByRole('rowheader', { name: 'host', exact: true }).waitFor();
    await person.press('Promote to production');
    for (const key of keys.slice(0, 3))
      await person.tap(page.getByRole('region', { name: key }).getByLabel('Whole config'));
    await person.tap(page.getByRole('dialog').getByRole('button', { name: 'Promote to production' }));
    await page.getByText('3 configs promoted to production').waitFor();
    expect(await contentOf(production, 'cart')).toEqual({ pool: 2, host: 'db' });
    expect(await contentOf(production, 'stock')).toEqual({ pool: 1, host: 'db' });
    expect(person.taps).toBe(6);

    const bothSides = `left=${production.id}&right=${production.id}`;
    await user.open(`/projects/${shop.id}/compare?${bothSides}&at=2999-01-01T00:00:00.000Z`);
    await page.getByText('This time is in the future').waitFor();
  });

  it('replaces a hostname in five projects', async () => {
    const { page, user } = person;
    const [host, next] = [unique('old-host'), unique('new-host')];
    const projects = [shop];
    while (projects.length < 5) projects.push(await world.aProject());
    for (const project of projects) await world.aConfig(project, schema, 'database', { host: `${host}.internal` });
    await user.signIn(world.admin);
    await person.press(/^Search/);
    await page.keyboard.type(host);
    await page.getByRole('option').getByText(`${host}.internal`).first().waitFor();
    await person.tap(page.getByRole('option', { name: 'All results' }));
    await page.getByRole('main').getByRole('link', { name: 'database' }).nth(4).waitFor();
    await person.press('Replace');
    const dialog = page.getByRole('dialog');
    expect(await dialog.getByLabel('Find').inputValue()).toBe(host);
    await dialog.getByLabel('Replace with').fill(next);
    await person.press('Preview changes', dialog);
    await person.tap(dialog.getByRole('checkbox', { name: '0 of 5 configs' }));
    await person.press('Replace in 5 configs', dialog);
    await page.getByText(`Replaced ${host} in 5 configs.`).waitFor();
    for (const project of projects) expect(await contentOf(project, 'database')).toEqual({ host: `${next}.internal` });
    expect(person.taps).toBe(6);

    await user.navigate('/activity');
    const row = page.getByRole('row').filter({ hasText: next });
    await row.getByText('5 environments').waitFor();
    expect(await row.getByText(next).count()).toBe(1);
  });

  it('tells an editor whom to ask for a new config', async () => {
    const { email } = await world.aMember(shop, 'admin');
    await person.user.signIn(editor, `/projects/${shop.id}/configs`);
    await person.page.getByText(`Creating a config requires the admin role. Ask ${email}.`).waitFor();
  });
});
