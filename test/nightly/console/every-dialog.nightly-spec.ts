import type { Page } from 'playwright-core';
import { sampleUnlessNightly } from '../../support/runner/cases';
import type { ConsoleUser } from '../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../support/console/console-suite';
import type { World } from '../../support/node/world';
import type { MarkupFixture } from '../../slow/console/screens/markup-fixture';
import { injectedElement, createMarkupFixture, markup } from '../../slow/console/screens/markup-fixture';

const press =
  (name: string | RegExp) =>
  (page: Page): Promise<void> =>
    page.getByRole('main').getByRole('button', { name }).first().click();

describeConsole('every dialog of the console', () => {
  let world: World;
  let user: ConsoleUser;
  let fixture: MarkupFixture;
  let othersRequestId: string;

  setUpConsole((setup) => ({ world, user } = setup));
  beforeAll(async () => {
    fixture = await createMarkupFixture(world);
    const projectPath = `/v1/projects/${fixture.projectId}`;
    await world
      .asAdmin('post', `${projectPath}/api-keys`)
      .send({ name: 'orders', configs: ['order'] })
      .expect(201);
    await world
      .asAdmin('put', `${projectPath}/secrets/planted-secret`)
      .send({ value: 'rotated', keepPrevious: true })
      .expect(200);
    const project = await world.aProject();
    await world.aConfig(project, await world.aSchema(), 'web');
    const items = [{ projectId: project.id, key: 'web', operation: 'delete', expectedVersion: 1 }];
    const author = await world.aMember(project, 'admin');
    const request = { title: markup, items, publishAt: '2999-01-31T09:00:00Z' };
    othersRequestId = (await world.as(author, 'post', '/v1/requests').send(request).expect(201)).body.id;
  });

  const inProject = ({ projectId }: MarkupFixture): string => `/projects/${projectId}`;
  const config = (ids: MarkupFixture): string => `${inProject(ids)}/configs/${ids.key}`;
  const webhook = (ids: MarkupFixture): string => `${inProject(ids)}/webhooks/${ids.webhookId}`;

  type Dialog = readonly [title: string, path: (ids: MarkupFixture) => string, open: (page: Page) => Promise<void>];
  const dialogs: readonly Dialog[] = [
    ['Create project', () => '/', press('Create project')],
    ['Change the schema of', config, press('Change schema')],
    ['Promote', config, press('Promote')],
    ['to version 1', (ids) => `${config(ids)}?tab=history`, press('Roll back to version 1')],
    ['Delete', config, press('Delete')],
    ['Undo', (ids) => `${inProject(ids)}/activity`, press(/^Undo (?!the rotation)/)],
    ['Replace in all projects', ({ key }) => `/search?q=${key}`, press('Replace')],
    ['Reject', () => `/requests/${othersRequestId}`, press('Reject')],
    ['Withdraw?', ({ requestId }) => `/requests/${requestId}`, press('Withdraw')],
    ['Add environment', (ids) => `${inProject(ids)}/settings/environments`, press('Add environment')],
    ['Promote to', (ids) => `${inProject(ids)}/configs`, press(/^Promote to/)],
    ['Add secret', (ids) => `${inProject(ids)}/secrets`, press('Add secret')],
    ['Rotate', (ids) => `${inProject(ids)}/secrets`, press(/^Rotate/)],
    ['Undo the rotation', (ids) => `${inProject(ids)}/secrets`, press(/^Undo /)],
    ['Remove', (ids) => `${inProject(ids)}/members`, press(/^Remove /)],
    ['Rotate API key', (ids) => `${inProject(ids)}/api-key`, press('Rotate key')],
    ['Create API key', (ids) => `${inProject(ids)}/api-key`, press('Create key')],
    ['Revoke orders', (ids) => `${inProject(ids)}/api-key`, press('Revoke orders')],
    ['Add webhook', (ids) => `${inProject(ids)}/webhooks`, press('Add webhook')],
    ['Rotate secret?', webhook, press('Rotate secret')],
    ['Delete', webhook, press('Delete')],
    ['Change the owner of', ({ schemaId }) => `/schemas/${schemaId}`, press('Change owner')],
    ['Create user', () => '/users', press('Create user')],
    ['Delete', () => '/users', press(/^Delete /)],
    ['Create team', () => '/teams', press('Create team')],
    ['Remove', ({ teamId }) => `/teams/${teamId}`, press(/^Remove /)],
    ['Delete', ({ teamId }) => `/teams/${teamId}`, press(/^Delete /)],
    ['Create token', () => '/account', press('Create token')],
    ['Revoke', () => '/account', press(/^Revoke /)],
    ['Sign out everywhere', () => '/account', press('Sign out everywhere')],
    ['Keyboard shortcuts', () => '/cluster', (page) => page.keyboard.press('?')],
  ];

  const sample = sampleUnlessNightly(dialogs, ([title]) => ['Promote', 'Undo', 'Remove', 'Add secret'].includes(title));

  it.each(sample)('%s: is accessible and closes on Escape', async (title, path, open) => {
    const { page } = user;
    await user.navigate(path(fixture));
    await page.getByRole('main').getByRole('heading', { level: 1 }).waitFor();
    await open(page);
    const dialog = page.getByRole('dialog', { name: title });
    await dialog.waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    expect(await page.locator(injectedElement).count()).toBe(0);
    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });
    expect(user.browserErrors).toEqual([]);
  });

  it('keeps a one-time API key visible until the user confirms copying it', async () => {
    const { page } = user;
    await user.open('/');
    await press('Create project')(page);
    await page.getByLabel('Name', { exact: true }).fill(`a project of ${fixture.key}`);
    await page.getByRole('dialog').getByRole('button', { name: 'Create project' }).click();
    const apiKey = page.getByRole('dialog', { name: 'API key for the new project' });
    await apiKey.getByText(/^cfg_[\w-]{43}$/).waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    await page.keyboard.press('Escape');
    await apiKey.getByRole('button', { name: 'I have copied the key' }).click();
    await page.getByText('No configs yet').waitFor();
  });

  it('shows a new named API key, and then the patterns that match nothing', async () => {
    const { page } = user;
    await user.open(`${inProject(fixture)}/api-key`);
    await press('Create key')(page);
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Name', { exact: true }).fill('mail');
    await dialog.getByLabel('Configs').fill(`${fixture.key}, mial*`);
    await dialog.getByRole('button', { name: 'Create key' }).click();
    await dialog.getByText(/^cfg_[\w-]{43}$/).waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    await dialog.getByRole('button', { name: 'I have copied the key' }).click();
    await page.getByText('No config matches mial* yet.').waitFor();
  });

  it('has accessible menus and search', async () => {
    const { page } = user;
    await user.open(config(fixture));
    for (const name of [/^Project: /, /^Environment: /, 'Your account']) {
      await page.getByRole('button', { name }).click();
      await page.getByRole('menu').getByRole('menuitem').last().waitFor();
      expect([name, await user.a11yViolationsOnAllDevices()]).toEqual([name, []]);
      await page.keyboard.press('Escape');
      await page.getByRole('menu').waitFor({ state: 'detached' });
    }
    await page.keyboard.press('Control+k');
    await page.keyboard.type('planted');
    await page.getByRole('option').getByText(fixture.key).first().waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    expect(await page.locator(injectedElement).count()).toBe(0);
  });
});
