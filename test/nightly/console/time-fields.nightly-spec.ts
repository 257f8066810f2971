import type { Browser, Locator, Page } from 'playwright-core';
import { ConsoleUser, field } from '../../support/console/console-page';
import { describeConsole, setUpBrowser } from '../../support/console/console-suite';
import type { TestProject, World } from '../../support/node/world';

describeConsole('the date and time fields', () => {
  let world: World;
  let browser: Browser;
  let user: ConsoleUser;
  let page: Page;
  let project: TestProject;

  setUpBrowser((setup) => ({ world, browser } = setup));
  beforeAll(async () => {
    user = await ConsoleUser.with(browser, world.url, { timezoneId: 'Europe/Berlin' });
    page = user.page;
    await user.signIn(world.admin);
  });
  afterAll(() => user.close());
  beforeEach(async () => {
    project = await world.aProject();
    await world.aConfig(project, await world.aSchema({ type: 'object' }), 'app', { port: 1 });
  });

  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  /** Types into the segments of an en-US field, from the month on. `fill` cannot leave a field half-filled. */
  const type = async (label: string, keys: string): Promise<void> => {
    await page.getByLabel(label, { exact: true }).click({ position: { x: 18, y: 18 } });
    await page.keyboard.type(keys);
  };
  const listChangeRequests = async (): Promise<readonly object[]> =>
    (await world.asAdmin('get', `/v1/requests?projectId=${project.id}`).expect(200)).body.items;
  const schedule = async (): Promise<void> => {
    await user.navigate(`/projects/${project.id}/configs/app`);
    await field(page, 'port').fill('2');
    await button('Review').click();
    await button('Schedule…').click();
  };

  it('block scheduling while the publish time lacks AM or PM', async () => {
    await schedule();
    await page.getByLabel('Expires at', { exact: true }).fill('2090-07-02T09:00');
    await type('Publish at', '0701');
    await page.keyboard.type('2090');
    await page.getByLabel('Publish at', { exact: true }).evaluate((input: { blur(): void }) => input.blur());
    expect(await button('Schedule').isDisabled()).toBe(true);
    await type('Publish at', '070120900900');
    await page.keyboard.press('Enter');
    await page.getByText('Correct or clear “Publish at”').waitFor();
    expect(await button('Schedule').isDisabled()).toBe(true);

    await type('Publish at', '070120900900P');
    await button('Schedule').click();
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    expect(await listChangeRequests()).toMatchObject([{ publishAt: '2090-07-01T19:00:00.000Z' }]);
  });

  it('block saving a change request while half-filled, and keep an untouched time exactly', async () => {
    // The second 02:30 of that night, which a field cannot express.
    const publishAt = '2090-10-29T01:30:15.000Z';
    const items = [
      { projectId: project.id, key: 'app', operation: 'update', content: { port: 2 }, expectedVersion: 1 },
    ];
    const request = { title: 'Later', items, publishAt, until: '2090-12-01T08:00:00Z' };
    const { body } = await world.asAdmin('post', '/v1/requests').send(request).expect(201);
    await user.navigate(`/requests/${body.id}`);
    await page.getByRole('main').getByText('Edit', { exact: true }).click();
    await field(page, 'port').waitFor();
    await type('Expires at', '');
    await page.keyboard.press('Backspace');
    expect(await button('Save').isDisabled()).toBe(true);
    await page.keyboard.type('11');
    await button('Save').click();
    await page.getByText('Saved.').waitFor();
    expect(await listChangeRequests()).toMatchObject([{ publishAt, until: '2090-11-01T08:00:00.000Z' }]);
  });
});
