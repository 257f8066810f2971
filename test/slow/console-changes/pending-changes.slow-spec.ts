import type { Page } from 'playwright-core';
import { field } from '../../support/console-page';
import type { ConsoleUser } from '../../support/console-page';
import { describeConsole, setUpConsole } from '../../support/console-suite';
import { unique } from '../../support/world';
import type { TestProject, World } from '../../support/world';

const key = 'menu';
const inHours = (hours: number): string => new Date(Date.now() + hours * 3_600_000).toISOString();

describeConsole('pending and temporary changes in the console', () => {
  let world: World;
  let user: ConsoleUser;
  let page: Page;
  let project: TestProject;
  let schemaId: string;

  setUpConsole((setup) => ({ world, user, page } = setup));
  beforeEach(async () => {
    project = await world.aProject();
    const schema = await world.aSchema({ type: 'object', properties: { pct: { type: 'integer' } } });
    schemaId = schema.id;
    await world.aConfig(project, schema, key, { pct: 1, title: 'a' });
  });
  afterEach(() => expect(user.browserErrors.splice(0)).toEqual([]));

  const configPath = () => `/projects/${project.id}/configs/${key}`;
  const readConfig = async () => (await world.asAdmin('get', `/v1${configPath()}`).expect(200)).body;
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const inDialog = (name: string) =>
    page.getByRole('dialog').getByRole('button', { name, exact: true, disabled: false });
  const patchItems = (patch: readonly object[]) => [{ projectId: project.id, key, operation: 'patch', patch }];
  const setPct = (value: number) => patchItems([{ op: 'replace', path: '/pct', value }]);
  const openRequest = async (body: object) => (await world.asAdmin('post', '/v1/requests').send(body).expect(201)).body;

  it('extends a temporary change, expires it, and makes another one permanent', async () => {
    const { id } = await openRequest({ title: 'Ramp up', items: setPct(50), until: inHours(1) });
    await openRequest({ title: 'Full rollout', items: setPct(100), publishAt: inHours(48) });
    await user.navigate(`/projects/${project.id}/requests`);
    await page.getByRole('heading', { name: 'Running temporary changes' }).waitFor();
    await user.navigate(configPath());
    await page.getByRole('link', { name: 'Full rollout' }).waitFor();
    await button('Extend').waitFor();
    await field(page, 'pct').fill('7');
    await button('Review').click();
    await page.getByText('“Full rollout” also changes menu › pct').waitFor();
    await inDialog('Back').click();
    await field(page, 'pct').fill('50');

    await button('Extend').click();
    await page.getByLabel('Expires at').fill('2099-01-31T09:00');
    await inDialog('Extend').click();
    await page.getByRole('link', { name: 'Extend: Ramp up' }).waitFor();
    await user.navigate(`/requests/${id}`);
    await page.getByText('Replaced', { exact: true }).waitFor();
    await page.getByRole('link', { name: '“Extend: Ramp up”' }).click();
    expect(await readConfig()).toMatchObject({ content: { pct: 50 }, until: expect.stringMatching(/^2099-/) });
    await page.getByText('Set /pct to 50').waitFor();
    await button('Expire now').click();
    await inDialog('Expire now').click();
    await page.getByText('“Extend: Ramp up” has expired.').waitFor();
    expect((await readConfig()).content).toEqual({ pct: 1, title: 'a' });

    const items = patchItems([
      { op: 'replace', path: '/pct', value: 20 },
      { op: 'remove', path: '/title' },
    ]);
    await openRequest({ title: 'Trial', items, until: inHours(1) });
    await user.navigate(configPath());
    await page.getByRole('link', { name: 'Trial' }).waitFor();
    await button('Make permanent').click();
    await inDialog('Make permanent').click();
    await page.getByText('“Trial” is now permanent.').waitFor();
    const { content, until } = await readConfig();
    expect([content, until]).toEqual([{ pct: 20 }, undefined]);
  });

  it('warns before it publishes a draft that was merged into a temporary object', async () => {
    const delivery = { type: 'object', properties: { fee: { type: 'integer' }, city: { type: 'string' } } };
    await world.aConfig(project, await world.aSchema({ type: 'object', properties: { delivery } }), 'shop', {});
    await user.navigate(`/projects/${project.id}/configs/shop`);
    await button('Add delivery').click();
    await button('Add fee').click();
    await field(page, 'fee').fill('2');
    const patch = [{ op: 'add', path: '/delivery', value: { city: 'Oslo' } }];
    const items = [{ projectId: project.id, key: 'shop', operation: 'patch', patch }];
    await openRequest({ title: 'Trial', items, until: inHours(1) });
    await button('Merge').click();
    await button('Review').click();
    await page.getByText(/ends the expiry of shop.*delivery/).waitFor();
    await inDialog('Publish').click();
    await page.getByText('Version 3 published').waitFor();
    const { body } = await world.asAdmin('get', `/v1/projects/${project.id}/configs/shop`).expect(200);
    expect([body.content, body.until]).toEqual([{ delivery: { city: 'Oslo', fee: 2 } }, undefined]);
  });

  it('schedules the value that a config has now', async () => {
    await openRequest({ title: 'Ramp up', items: setPct(50), publishAt: inHours(1) });
    await user.navigate(configPath());
    await button('Set again later…').click();
    await page.getByRole('checkbox', { name: 'pct: 1' }).check();
    await page.getByLabel('Publish at').fill('2099-01-31T09:00');
    await inDialog('Schedule').click();
    const link = page.getByRole('link', { name: 'menu: pct' });
    const id = (await link.getAttribute('href'))?.split('/').at(-1);
    expect((await world.asAdmin('get', `/v1/requests/${id}`).expect(200)).body).toMatchObject({
      publishAt: expect.stringMatching(/^2099-/),
      items: [{ patch: [{ op: 'replace', path: '/pct', value: 1 }] }],
    });
  });

  it('asks which value to keep when it updates a schedule that repeated the current value', async () => {
    const { id } = await openRequest({ title: 'Switch off', items: setPct(1), publishAt: inHours(1) });
    await world
      .asAdmin('post', '/v1/changesets')
      .send({ title: 'On', items: setPct(9), emergency: 'Now.' })
      .expect(201);
    await user.navigate(configPath());
    await page.getByText('Schedule stopped').waitFor();
    await page.getByRole('link', { name: 'Requested' }).waitFor();
    await page.getByRole('link', { name: 'Switch off', exact: true }).click();
    await button('Update to latest').click();
    await button('Merge').click();
    await page.getByRole('radio', { name: 'Yours: 1' }).check();
    await inDialog('Merge').click();
    await page.getByRole('button', { name: 'Save', disabled: false }).click();
    await page.getByText('Saved.').waitFor();
    const { body } = await world.asAdmin('get', `/v1/requests/${id}`).expect(200);
    expect(body).toMatchObject({ isBehind: false, items: [{ patch: [{ path: '/pct', value: 1 }] }] });
  });

  it('explains how to keep a temporary deletion or schema switch', async () => {
    await world.aConfig(project, await world.aSchema({}), 'old', 1);
    const { id: otherSchemaId } = await world.aSchema({});
    const content = { pct: 1, title: 'a' };
    const items = [
      { projectId: project.id, key, operation: 'update', expectedVersion: 1, content, schemaId: otherSchemaId },
      { projectId: project.id, key: 'old', operation: 'delete' },
    ];
    const { id } = await openRequest({ title: 'Trial', items, until: inHours(1) });
    await user.navigate(`/projects/${project.id}/requests/${id}`);
    await button('Make permanent').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('The schema of menu').waitFor();
    await dialog.getByText('The deletion of old').waitFor();
    expect(await dialog.getByRole('button', { name: 'Make permanent', exact: true }).isDisabled()).toBe(true);
    await inDialog('Back').click();
  });

  it('reopens the change request of a deleted user', async () => {
    const author = await world.aMember(project, 'editor');
    const body = { title: 'Ramp up', items: setPct(50), publishAt: inHours(1) };
    const { id } = (await world.as(author, 'post', '/v1/requests').send(body).expect(201)).body;
    await user.navigate(`/users?q=${encodeURIComponent(author.email)}`);
    await button(`Delete ${author.email}`).click();
    await page.getByRole('dialog').getByRole('listitem').getByText('Ramp up').waitFor();
    await inDialog('Delete').click();
    await page.getByText('User deleted.').waitFor();
    await user.navigate(`/projects/${project.id}/requests/${id}`);
    await button('Reopen as mine').waitFor();
    await page.getByText('Needs a new author', { exact: true }).waitFor();
    expect(await button('Approve').count()).toBe(0);
    await button('Reopen as mine').click();
    await page.waitForURL(({ pathname }) => !pathname.endsWith(id));
    const active = await world.asAdmin('get', `/v1/requests?projectId=${project.id}&only=active`).expect(200);
    expect(active.body.items).toMatchObject([{ id: page.url().split('/').at(-1), createdBy: world.admin.userId }]);
  });

  it('names the configs that a promotion skips', async () => {
    const environments = `/v1/projects/${project.id}/environments`;
    const { body: production } = await world.asAdmin('post', environments).send({ name: 'production' }).expect(201);
    await world.asAdmin('post', `/v1/projects/${production.id}/promotions`).send({}).expect(200);
    await openRequest({ title: 'Trial', items: setPct(50), until: inHours(1) });
    await world.aConfig(project, await world.aSchema({}), 'other', 1);
    await user.navigate(`/projects/${project.id}/environments`);
    await button('Promote to production').click();
    await page.getByRole('dialog').getByText('Skipped, because the source holds a temporary value').waitFor();
    await page
      .getByRole('dialog')
      .getByRole('listitem')
      .filter({ hasText: /^menu until / })
      .waitFor();
    await page.keyboard.press('Escape');
  });

  it('flags matches inside a longer word when replacing, and can skip them', async () => {
    const host = unique('db');
    const content = { pct: 1, primary: `${host}1`, replica: `${host}12` };
    await world.asAdmin('put', `/v1${configPath()}`).send({ content, expectedVersion: 1 }).expect(200);
    await user.navigate(`/search?q=${host}1`);
    await button('Replace').click();
    await page.getByLabel('Replace with').fill('new');
    await inDialog('Preview changes').click();
    const flagged = page.getByRole('dialog').getByText(`menu: ${host}12`);
    await flagged.waitFor();
    await page.getByLabel('Whole words only').check();
    await flagged.waitFor({ state: 'detached' });
    await page.getByRole('dialog').getByText('primary').waitFor();
    await page.getByRole('dialog').getByRole('checkbox', { name: /^menu/ }).check();
    await inDialog('Replace in 1').click();
    await page.getByText(`Replaced ${host}1 in menu.`).waitFor();
    expect((await readConfig()).content).toEqual({ ...content, primary: 'new' });
  });

  it('publishes a change request on approval by default, and otherwise says that it is not live', async () => {
    const editor = await world.aMember(project, 'editor');
    await world.asAdmin('put', `/v1/projects/${project.id}/protection`).send({ approvals: 1 }).expect(200);
    await user.navigate(configPath());
    await field(page, 'pct').fill('2');
    await button('Review').click();
    await page.getByRole('checkbox', { name: 'Publish as soon as it is approved', checked: true }).waitFor();
    await inDialog('Request approval').click();
    await page.getByText('Your change request is waiting for 1 approval').waitFor();
    // Even at the end of the page, notifications stay clear of the edit bar.
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await page.evaluate('scrollTo(0, document.body.scrollHeight)');
    const edgeOf = (selector: string, edge: string) =>
      page.evaluate<number>(`document.querySelector('${selector}').getBoundingClientRect().${edge}`);
    expect(await edgeOf('.notices', 'bottom')).toBeLessThanOrEqual(await edgeOf('.edit-bar', 'top'));
    // An edit of another value does not void a patch.
    const edit = { content: { pct: 1, title: 'b' }, expectedVersion: 1, emergency: 'Wrong title.' };
    await world.asAdmin('put', `/v1${configPath()}`).send(edit).expect(200);
    const { body: list } = await world.asAdmin('get', `/v1/requests?projectId=${project.id}&state=open`).expect(200);
    const [{ id, hash }] = list.items;
    await world.as(editor, 'post', `/v1/requests/${id}/approve`).send({ hash }).expect(200);
    expect((await readConfig()).content).toEqual({ pct: 2, title: 'b' });

    const manual = { title: 'Manual', items: setPct(3) };
    const { body: opened } = await world.as(editor, 'post', '/v1/requests').send(manual).expect(201);
    await user.navigate(`/projects/${project.id}/requests/${opened.id}`);
    await button('Approve').click();
    await page.getByRole('status').getByText('Approved, not live yet', { exact: true }).waitFor();
    expect((await readConfig()).content.pct).toBe(2);
  });

  it('names what an undo leaves alone, and shows the change as partly undone', async () => {
    const put = (content: object, expectedVersion: number, note: string) =>
      world.asAdmin('put', `/v1${configPath()}`).send({ content, expectedVersion, note }).expect(200);
    await put({ pct: 2, title: 'b' }, 1, 'Both values');
    await put({ pct: 2, title: 'c' }, 2, 'The title');
    await user.navigate(`/projects/${project.id}/activity`);
    const row = page.getByRole('row').filter({ hasText: 'Both values' });
    await row.getByRole('button', { name: 'Undo' }).click();
    await page.getByRole('dialog').getByText('menu › title was changed later').waitFor();
    await inDialog('Undo').click();
    await page.getByRole('alert').getByText('Partly undone: menu › title was changed later.').waitFor();
    await page.getByRole('alert').getByRole('button', { name: 'Dismiss' }).click();
    await row.getByText('partly undone').waitFor();
    expect((await readConfig()).content).toEqual({ pct: 1, title: 'c' });
  });

  it('rolls back all differing configs, even if they fill more than one page and one changeset', async () => {
    const keys = Array.from({ length: 205 }, (_, n) => `config-${n}`);
    const writeAll = async (fields: object): Promise<string> => {
      let createdAt = '';
      for (const batch of [keys.slice(0, 200), keys.slice(200)]) {
        const items = batch.map((name) => ({ projectId: project.id, key: name, ...fields }));
        ({ createdAt } = (
          await world.asAdmin('post', '/v1/changesets').send({ title: 'All', items }).expect(201)
        ).body);
      }
      return createdAt;
    };
    const at = await writeAll({ operation: 'create', schemaId, content: { pct: 1 } });
    await writeAll({ operation: 'update', expectedVersion: 1, content: { pct: 2 } });
    await user.navigate(`/projects/${project.id}/compare?left=${project.id}&right=${project.id}&at=${at}`);
    await page.getByLabel('0 of 50+ selected').click();
    await page.getByText('Roll back 205').click();
    const dialog = page.locator('[role=dialog]');
    await dialog.getByText('These configs do not fit in one changeset').waitFor();
    await dialog.locator('button:enabled', { hasText: 'Roll back 205' }).click();
    await page.getByText('Rolled back 205 configs').waitFor();
    const comparison = `/v1/compare?left=${project.id}@${at}&right=${project.id}&differing=true`;
    expect((await world.asAdmin('get', comparison).expect(200)).body.items).toEqual([]);
  });
});
