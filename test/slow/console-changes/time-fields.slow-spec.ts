import type { Browser, Locator, Page } from 'playwright-core';
import { ConsoleUser, field } from '../../support/console-page';
import { describeConsole, setUpConsole } from '../../support/console-suite';
import type { TestProject, World } from '../../support/world';

describeConsole('the date and time fields', () => {
  let world: World;
  let browser: Browser;
  let user: ConsoleUser;
  let page: Page;
  let project: TestProject;

  setUpConsole((setup) => ({ world, browser } = setup));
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
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);

    await type('Publish at', '070120900900P');
    await button('Schedule').click();
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    expect(await listChangeRequests()).toMatchObject([{ publishAt: '2090-07-01T19:00:00.000Z' }]);
  });

  it('block scheduling while the expiry has no time or an impossible date', async () => {
    await schedule();
    await page.getByLabel('Publish at', { exact: true }).fill('2090-01-01T09:00');
    for (const keys of ['07022090', '023020900900A']) {
      await type('Expires at', keys);
      expect(await button('Schedule').isDisabled()).toBe(true);
    }
    await button('Clear Expires at').click();
    expect(await button('Schedule').isEnabled()).toBe(true);
  });

  it('explain a time that is skipped or repeated by a clock change', async () => {
    await schedule();
    await page.getByLabel('Publish at', { exact: true }).fill('2090-03-26T02:30');
    expect(await button('Schedule').isDisabled()).toBe(true);
    await page.getByLabel('Publish at', { exact: true }).fill('2090-10-29T02:30');
    expect(await page.getByRole('dialog').innerText()).toContain(
      '02:30 occurs twice on that day. The first is used (UTC+02:00)',
    );
    expect(await button('Schedule').isEnabled()).toBe(true);
  });

  it('keep a preset duration when the start moves into the repeated hour, and extend from the expiry', async () => {
    await schedule();
    await button('Tomorrow 9:00').click();
    await button('1 hour').click();
    await page.getByLabel('Publish at', { exact: true }).fill('2090-10-29T02:30');
    expect((await page.getByRole('group', { name: 'Schedule' }).innerText()).replaceAll(/\s/g, ' ')).toMatch(
      /Europe\/Berlin.*Starts on Sun, Oct 29, 2090, 02:30 \(UTC\+02:00\), and ends 1 hour later, on .* 02:30 \(UTC\+01:00\)/,
    );
    await button('Schedule').click();
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    expect(await listChangeRequests()).toMatchObject([
      { publishAt: '2090-10-29T00:30:00.000Z', until: '2090-10-29T01:30:00.000Z' },
    ]);

    await schedule();
    await page.getByLabel('Expires at', { exact: true }).fill('2090-03-25T09:00');
    await button('Schedule').click();
    await button('Extend').click();
    await button('1 day').click();
    expect(await page.getByLabel('Expires at', { exact: true }).inputValue()).toBe('2090-03-26T09:00');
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

  it('show no comparison for a half-filled or impossible time', async () => {
    const path = `/projects/${project.id}/compare?left=${project.id}&right=${project.id}`;
    const config = page.getByRole('main').getByText('app', { exact: true });
    await user.navigate(path);
    await config.waitFor();
    await type('Left side as of', '');
    await page.keyboard.press('Backspace');
    expect(await page.getByRole('main').innerText()).toContain('Enter a complete, valid date and time');
    expect(await config.count()).toBe(0);
    await button('An hour ago').click();
    await config.waitFor();
    for (const at of ['soon', '2025-02-30T09:00:00Z']) {
      await user.navigate(`${path}&at=${at}`);
      await page.getByText('Enter a complete, valid date and time').waitFor();
    }
  });

  it('flag a half-filled or impossible time in the audit log, and do not filter by it', async () => {
    await user.navigate(`/projects/${project.id}/audit`);
    await button('Custom').click();
    for (const label of ['From', 'To']) {
      await type(label, '0701');
      expect(await page.getByRole('search').last().innerText()).toContain('Enter a complete, valid date and time');
      await button(`Clear ${label}`).click();
      expect(await page.getByText('Enter a complete, valid date and time').count()).toBe(0);
    }
    await user.navigate(`/projects/${project.id}/audit?from=2090-02-30`);
    await page.getByText('Enter a complete, valid date and time').waitFor();
    await page.getByRole('row').filter({ hasText: 'create config app' }).waitFor();
  });
});
