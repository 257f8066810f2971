import type { ConsoleUser } from '../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../support/console/console-suite';
import type { World } from '../../support/node/world';
import { createMarkupFixture, injectedElement, type MarkupFixture } from '../../slow/console/screens/markup-fixture';

describeConsole('the menus and hints of the console', () => {
  let world: World;
  let user: ConsoleUser;
  let fixture: MarkupFixture;

  setUpConsole((setup) => ({ world, user } = setup));
  beforeAll(async () => {
    fixture = await createMarkupFixture(world);
  });

  it("names an API key's patterns that match nothing", async () => {
    const { page } = user;
    await user.open(`/projects/${fixture.projectId}/api-key`);
    await page.getByRole('button', { name: 'Create key' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Name', { exact: true }).fill('mail');
    await dialog.getByLabel('Configs').fill(`${fixture.key}, mial*`);
    await dialog.getByRole('button', { name: 'Create key' }).click();
    await dialog.getByRole('button', { name: 'I have copied the key' }).click();
    await page.getByText('No config matches mial* yet.').waitFor();
  });

  it('has an accessible list of shortcuts', async () => {
    const { page } = user;
    await user.open('/cluster');
    await page.getByRole('heading', { level: 1 }).waitFor();
    await page.keyboard.press('?');
    await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
  });

  it('has accessible menus and search', async () => {
    const { page } = user;
    await user.open(`/projects/${fixture.projectId}/configs/${fixture.key}`);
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
