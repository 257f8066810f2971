import type { Browser } from 'playwright-core';
import { ConsoleUser, field, publish } from '../../support/console-page';
import { describeConsole, setUpConsole } from '../../support/console-suite';
import { eventually } from '../../support/eventually';
import type { Session, TestProject, World } from '../../support/world';
import { unique } from '../../support/world';

describeConsole('environments in the console', () => {
  let world: World;
  let browser: Browser;
  let user: ConsoleUser;
  let project: TestProject;

  const post = async (path: string, body: object): Promise<{ readonly id: string }> =>
    (await world.asAdmin('post', path).send(body).expect(201)).body as { id: string };

  setUpConsole((setup) => ({ world, browser, user } = setup));
  beforeEach(async () => {
    user.browserErrors.length = 0;
    project = await world.aProject();
  });

  it('switches between projects, and to the same config in another environment', async () => {
    const { page } = user;
    const other = await world.aProject();
    const key = unique('config');
    await world.aConfig(project, await world.aSchema(), key);
    const { id: staging } = await post(`/v1/projects/${project.id}/environments`, { name: 'staging' });
    await world.asAdmin('post', `/v1/projects/${staging}/promotions`).send({}).expect(200);
    await user.open(`/projects/${project.id}/configs/${key}`);
    await page.getByRole('button', { name: 'Environment: base. Switch' }).click();
    await page.getByRole('menuitem', { name: 'staging' }).click();
    await page.waitForURL(`**/projects/${staging}/configs/${key}`);
    await page.getByRole('button', { name: 'Environment: staging. Switch' }).waitFor();
    // Other screens are preserved too.
    await page.getByRole('navigation').getByRole('link', { name: 'Secrets' }).click();
    await page.getByRole('heading', { level: 1, name: 'Secrets' }).waitFor();
    await page.getByRole('button', { name: 'Environment: staging. Switch' }).click();
    await page.getByRole('menuitem', { name: 'base' }).click();
    await page.waitForURL(`**/projects/${project.id}/secrets`);
    await page.getByRole('button', { name: `Project: ${project.name}. Switch` }).click();
    await page.getByRole('menuitem', { name: 'All projects' }).click();
    await page.getByRole('button', { name: 'Projects: switch' }).waitFor();
    // The shared node may have more projects than fit on the first page.
    await user.navigate(`/?q=${project.name}`);
    await page.getByRole('listitem').getByText(`${key} in staging by you`).waitFor();
    await user.navigate(`/?q=${other.name}`);
    await page.getByRole('main').getByRole('link', { name: other.name, exact: true }).click();
    await page.getByText('No configs yet').waitFor();
    // A project without environments has no environment switcher.
    expect(await page.getByRole('button', { name: /^Environment: / }).count()).toBe(0);
  });

  it('shows the number of overrides that are too many to list', async () => {
    const { page } = user;
    const content = (value: number) => ({
      ['n'.repeat(30_000)]: Object.fromEntries(Array.from({ length: 500 }, (_, n) => [`f${n}`, value])),
    });
    const update = (projectId: string, changed: object) =>
      world
        .asAdmin('put', `/v1/projects/${projectId}/configs/large`)
        .send({ content: changed, expectedVersion: 1 })
        .expect(200);
    await world.aConfig(project, await world.aSchema({}), 'large', content(1));
    const { id: staging } = await post(`/v1/projects/${project.id}/environments`, { name: 'staging' });
    await world.asAdmin('post', `/v1/projects/${staging}/promotions`).send({}).expect(200);
    await update(staging, content(2));
    await update(project.id, { ...content(3), port: 80 });
    const count = '500 overrides, too many to list';
    await user.open(`/projects/${project.id}/environments`);
    await page.getByRole('row').getByRole('img', { name: 'Override' }).waitFor();
    await page.getByRole('button', { name: 'Promote to staging' }).click();
    await page.getByRole('dialog').getByRole('checkbox').check();
    await page.getByRole('dialog').getByText(count).waitFor();
    await page.keyboard.press('Escape');
  });

  it('shows project admins the environments they have no role in, and adds members to an environment only on request', async () => {
    const [staging, production] = [
      await post(`/v1/projects/${project.id}/environments`, { name: 'staging' }),
      await post(`/v1/projects/${project.id}/environments`, { name: 'production' }),
    ];
    // Added after the environments were created, so not a member of them.
    const administrator = await world.aMember(project, 'admin');
    await post(`/v1/projects/${staging.id}/roles`, { userId: administrator.userId, role: 'admin' });
    await world.aConfig(project, await world.aSchema());
    const visitor = await ConsoleUser.with(browser, world.url);
    const { page } = visitor;
    await visitor.signIn(administrator, `/projects/${project.id}/environments`);
    await page.getByText('You have no role in production').waitFor();
    await page.getByRole('button', { name: 'Promote to staging' }).waitFor();
    expect(await page.getByRole('button', { name: 'Promote to production' }).count()).toBe(0);
    await page.getByRole('button', { name: 'Environment: base. Switch' }).click();
    await page.getByRole('menuitem', { name: 'staging' }).waitFor();
    expect(await page.getByRole('menuitem').allInnerTexts()).toEqual(['base', 'staging']);
    await page.keyboard.press('Escape');

    await page.getByRole('navigation').getByRole('link', { name: 'Settings' }).click();
    await page.getByRole('navigation').getByRole('link', { name: 'Access' }).click();
    await page.getByRole('heading', { level: 1, name: 'Access' }).waitFor();
    const add = async ({ email }: Session, ...environments: readonly string[]): Promise<void> => {
      await page.getByLabel('Add a member').fill(email);
      await page.getByRole('checkbox', { name: 'staging' }).setChecked(environments.includes('staging'));
      await page.getByRole('button', { name: 'Add', exact: true }).click();
      await page.getByRole('alert').filter({ hasText: email }).getByText('Nothing changed in production').waitFor();
    };
    const [one, other] = [await world.aUser(), await world.aUser()];
    await add(one, 'staging');
    await add(other);
    const membersOf = async ({ id }: { readonly id: string }): Promise<readonly string[]> => {
      const { body } = await world.asAdmin('get', `/v1/projects/${id}/roles`).expect(200);
      return (body as { items: readonly { email: string }[] }).items.map(({ email }) => email);
    };
    expect(await membersOf(staging)).toEqual(expect.arrayContaining([one.email]));
    expect(await membersOf(staging)).not.toContain(other.email);
    expect(await membersOf(production)).not.toContain(one.email);
    expect(visitor.browserErrors).toEqual([]);
    await visitor.close();
  });

  it('compares any number of configs with an environment', async () => {
    const { page } = user;
    const { id: schemaId } = await world.aSchema(true);
    const configs = Array.from({ length: 230 }, (_, n) => `key-${String(n).padStart(3, '0')}`);
    const items = configs.map((key) => ({
      projectId: project.id,
      key,
      operation: 'create',
      schemaId,
      content: { port: 1 },
    }));
    for (const part of [items.slice(0, 150), items.slice(150)])
      await post('/v1/changesets', { title: 'all', items: part });
    const { id: staging } = await post(`/v1/projects/${project.id}/environments`, { name: 'staging' });
    await post(`/v1/projects/${project.id}/environments`, { name: 'empty' });
    await world.asAdmin('post', `/v1/projects/${staging}/promotions`).send({}).expect(200);
    const change = { content: { port: 2 }, expectedVersion: 1 };
    await world.asAdmin('put', `/v1/projects/${staging}/configs/key-229`).send(change).expect(200);
    await post(`/v1/projects/${staging}/configs`, { key: 'only-there', schemaId, content: { port: 1 } });
    await user.open(`/projects/${project.id}/environments`);
    const row = (key: string) => page.getByRole('row').filter({ hasText: key });
    await row('key-000').getByText('missing').waitFor();
    const last = page.getByRole('main').getByRole('row').last();
    while ((await row('only-there').count()) === 0) await last.scrollIntoViewIfNeeded();
    await row('key-229').getByRole('img', { name: 'Override' }).waitFor();
    await row('key-229').getByText('missing').waitFor();
    // A config that exists in only one environment is listed too, as missing in the other two columns.
    await row('only-there').getByRole('img', { name: 'Override' }).waitFor();
    expect(await row('only-there').getByText('missing').count()).toBe(2);

    // A promotion of all configs renders them in pages, but promotes every selected one.
    await page.getByRole('button', { name: 'Promote to empty' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('checkbox', { name: '0 of 230 configs' }).check();
    const boxes = dialog.getByRole('checkbox');
    expect(await boxes.count()).toBe(101);
    await dialog.getByRole('button', { name: 'Show more' }).click();
    await boxes.nth(200).uncheck();
    await dialog.getByRole('button', { name: 'Promote 229 to empty' }).click();
    await page.getByText('229 configs promoted to empty').waitFor();
    await row('key-000').getByText('missing').waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Undo promotion' }).click();
    await row('key-000').getByText('missing').waitFor();
  });

  it('promotes selected configs or a single one, and shows schema changes', async () => {
    const { page } = user;
    const [plain, strict] = [await world.aSchema(true, unique('plain')), await world.aSchema(true, unique('strict'))];
    const keys = ['cart', 'checkout', 'search'];
    for (const key of keys) await world.aConfig(project, plain, key, { port: 1 });
    const { id: staging } = await post(`/v1/projects/${project.id}/environments`, { name: 'staging' });
    await world.asAdmin('post', `/v1/projects/${staging}/promotions`).send({}).expect(200);
    for (const key of keys) {
      const change = { content: { port: 1 }, schemaId: strict.id, expectedVersion: 1 };
      await world.asAdmin('put', `/v1/projects/${project.id}/configs/${key}`).send(change).expect(200);
    }
    const promotedKeys = async (): Promise<readonly string[]> => {
      const { body } = await world.asAdmin('get', `/v1/projects/${staging}/configs`).expect(200);
      const { items } = body as { items: readonly { key: string; schemaId: string }[] };
      return items.flatMap(({ key, schemaId }) => (schemaId === strict.id ? key : []));
    };
    await user.open(`/projects/${project.id}/environments`);
    await page.getByRole('button', { name: 'Promote to staging' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText(`schema: ${plain.name} (version 1) → ${strict.name} (version 1)`).nth(2).waitFor();
    await dialog.getByText('Select at least one config').waitFor();
    await dialog.getByRole('checkbox', { name: 'cart' }).check();
    await dialog.getByRole('button', { name: 'Promote 1 to staging' }).click();
    await page.getByText('cart promoted to staging').waitFor();
    expect(await promotedKeys()).toEqual(['cart']);
    await user.open(`/projects/${project.id}/configs/search`);
    await page.getByRole('button', { name: 'Promote', exact: true }).click();
    await dialog.getByRole('button', { name: 'Promote to staging' }).click();
    await page.getByText('search promoted to staging').waitFor();
    expect(await promotedKeys()).toEqual(['cart', 'search']);

    // Only the configs that were previewed are promoted.
    await user.open(`/projects/${project.id}/environments`);
    await page.getByRole('button', { name: 'Promote to staging' }).click();
    await dialog.getByRole('checkbox', { name: 'checkout' }).check();
    await world.aConfig(project, strict, 'late');
    const change = { content: { port: 2 }, expectedVersion: 2 };
    await world.asAdmin('put', `/v1/projects/${project.id}/configs/checkout`).send(change).expect(200);
    await dialog.getByRole('button', { name: 'Promote 1 to staging' }).click();
    await dialog.getByText('changed after you opened this preview').waitFor();
    await dialog.getByRole('listitem').filter({ hasText: 'port new: 8080' }).waitFor();
    expect(await promotedKeys()).toEqual(['cart', 'search']);
    expect(await dialog.getByRole('checkbox', { name: 'late' }).isChecked()).toBe(false);
    await dialog.getByRole('button', { name: 'Promote 1 to staging' }).click();
    await page.getByText('checkout promoted to staging').waitFor();
    expect(await promotedKeys()).toEqual(keys);
  });

  it('promotes from staging to production, and notes that a base change has not been promoted yet', async () => {
    const { page } = user;
    const { key } = await world.aConfig(project, await world.aSchema(true), 'checkout', { port: 1 });
    const path = `/projects/${project.id}/configs/${key}`;
    const [production, staging] = [
      await post(`/v1/projects/${project.id}/environments`, { name: 'production' }),
      await post(`/v1/projects/${project.id}/environments`, { name: 'staging' }),
    ];
    for (const { id } of [staging, production])
      await world.asAdmin('post', `/v1/projects/${id}/promotions`).send({}).expect(200);
    const override = { content: { port: 1, database: 'live' }, expectedVersion: 1 };
    await world.asAdmin('put', `/v1/projects/${production.id}/configs/${key}`).send(override).expect(200);
    const titleIs = (title: string) => eventually(`the title is ${title}`, async () => (await page.title()) === title);
    const portIn = async ({ id }: { readonly id: string }): Promise<unknown> =>
      (await world.asAdmin('get', `/v1/projects/${id}/configs/${key}`).expect(200)).body.content.port;

    await user.open(path);
    await titleIs(`checkout · base · ${project.name} · Config Guardian`);
    await field(page, 'port').fill('2');
    await publish(page);
    await page.getByText('Version 2 published in base. Not promoted to any environment yet').waitFor();
    await page.getByRole('status').getByRole('button', { name: 'Promote' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: 'Promote to staging' }).click();
    await page.getByText('published in base. Promoted to staging').waitFor();
    await field(page, 'port').fill('3');
    await publish(page);

    await user.open(`/projects/${project.id}/environments`);
    await page.getByRole('button', { name: 'Promote to production' }).click();
    await dialog.getByText('port 1 → 2').waitFor();
    await dialog.getByRole('checkbox', { name: key }).check();
    await dialog.getByRole('button', { name: 'Promote 1 to production' }).click();
    await page.getByText('checkout promoted to production').waitFor();
    expect([await portIn(staging), await portIn(production)]).toEqual([2, 2]);
    await user.open(`/projects/${production.id}/configs/${key}`);
    await titleIs(`checkout · production · ${project.name} · Config Guardian`);
  });
});
