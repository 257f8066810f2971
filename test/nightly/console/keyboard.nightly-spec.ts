import type { Browser, Locator } from 'playwright-core';
import { ConsoleUser, sharedBrowser } from '../../support/console/console-page';
import { describeConsole } from '../../support/console/console-suite';
import { sharedWorld } from '../../support/runner/shared-node';
import { type Session, unique, type World } from '../../support/node/world';

/** More than the number of tab stops on any screen. */
const maxPresses = 80;

describeConsole('the console without a mouse', () => {
  let world: World;
  let browser: Browser;
  let user: ConsoleUser;

  beforeAll(async () => {
    [world, browser] = await Promise.all([sharedWorld(), sharedBrowser()]);
  });
  beforeEach(async () => {
    user = await ConsoleUser.with(browser, world.url);
  });
  afterEach(() => user.close());

  /** Presses Tab until the target has the focus. */
  async function tabTo(target: Locator): Promise<void> {
    const { page } = user;
    await target.waitFor();
    const isFocused = async (): Promise<boolean> => (await target.and(page.locator(':focus')).count()) > 0;
    for (let presses = 0; !(await isFocused()); presses++) {
      if (presses === maxPresses) throw new Error(`Tab never reaches ${String(target)}`);
      await page.keyboard.press('Tab');
    }
  }
  /** A user's roles in projects and environments. */
  const rolesOf = async (member: Session): Promise<readonly string[]> => {
    const { body } = await world.as(member, 'get', '/v1/projects?include=environments').expect(200);
    return (body as { items: readonly { name: string; environment: string | null; myRole: string }[] }).items
      .map(({ name, environment, myRole }) => `${myRole} in ${environment ?? name}`)
      .toSorted();
  };
  const button = (name: string): Locator => user.page.getByRole('button', { name, exact: true });
  const typeInto = async (label: string, text: string): Promise<void> => {
    await tabTo(user.page.getByRole('textbox', { name: label, exact: true }));
    await user.page.keyboard.press('Control+a');
    await user.page.keyboard.type(text);
  };
  const press = async (target: Locator): Promise<void> => {
    await tabTo(target);
    await user.page.keyboard.press('Enter');
  };

  it('creates a project, a config and an environment, and adds a member', async () => {
    const { page } = user;
    const member = await world.aUser();
    const { email } = member;
    const [name, key] = [unique('by-keyboard'), unique('first')];
    await world.aSchema({ type: 'object', properties: { port: { type: 'integer', title: 'Port' } } }, `${name} rules`);
    // An empty installation would show the setup checklist.
    await world.aProject();
    await user.open('/');
    await typeInto('Email', world.admin.email);
    await typeInto('Password', world.admin.password);
    await page.keyboard.press('Enter');

    await press(button('Create project'));
    await page.getByRole('dialog').waitFor();
    await typeInto('Name', name);
    await page.keyboard.press('Enter');
    await press(button('I have copied the key'));

    await press(page.getByRole('main').getByRole('link', { name: 'Create config' }));
    await typeInto('Key', key);
    await tabTo(page.getByRole('combobox', { name: 'Schema' }));
    await page.keyboard.type(`${name} rules`);
    await page.getByRole('option', { name: `${name} rules` }).waitFor();
    await page.getByRole('option').nth(1).waitFor({ state: 'detached' });
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.getByRole('tab', { name: 'Form' }).waitFor();
    await press(page.getByRole('main').getByRole('button', { name: 'Create config', disabled: false }));
    await page.getByRole('heading', { level: 1, name: key }).waitFor();

    await press(page.getByRole('navigation').getByRole('link', { name: 'Configs' }));
    await page.getByRole('table').waitFor();
    await press(button('Add environment'));
    await page.getByRole('dialog').waitFor();
    await typeInto('Name', 'staging');
    await tabTo(page.getByRole('checkbox', { name: 'Copy the values from base' }));
    await page.keyboard.press('Space');
    await page.keyboard.press('Enter');
    await page.getByRole('dialog', { name: 'API key for staging' }).waitFor();
    await press(button('I have copied the key'));
    await press(button('Promote to staging'));
    await tabTo(page.getByRole('dialog').getByRole('checkbox', { name: 'Whole config' }));
    await page.keyboard.press('Space');
    await press(page.getByRole('dialog').getByRole('button', { name: 'Promote to staging', disabled: false }));
    await page.getByText('promoted to staging').waitFor();

    await press(page.getByRole('navigation').getByRole('link', { name: 'Settings' }));
    await press(page.getByRole('navigation').getByRole('link', { name: 'Access' }));
    await typeInto('Add a member', email);
    await page.keyboard.press('Enter');
    await page.getByRole('cell', { name: email, exact: true }).waitFor();
    expect(await rolesOf(member)).toContain(`viewer in ${name}`);
    // The button disappears with its row, so the next Tab must continue in the content rather than at the top of the
    // page.
    await press(button(`Remove ${email}`));
    await press(page.getByRole('dialog').getByRole('button', { name: 'Remove', exact: true }));
    await page.getByText('No members yet').waitFor();
    expect(await page.locator('main:focus').count()).toBe(1);
    expect(user.browserErrors).toEqual([]);
  });

  it('edits a schema, and tabs from the editor to the configs it would break', async () => {
    const { page } = user;
    const name = unique('limited');
    const schemaWithMaximum = (maximum: number) => ({
      type: 'object',
      properties: { port: { type: 'integer', maximum } },
    });
    const schema = await world.aSchema(schemaWithMaximum(9999), name);
    const { key } = await world.aConfig(await world.aProject(), schema);
    await user.signIn(world.admin, `/schemas/${schema.id}?tab=json`);
    const limitTo = async (maximum: string): Promise<void> => {
      await tabTo(page.getByRole('textbox', { name: `Schema ${name}`, exact: true }));
      // The number is at the end of the fourth line from the bottom.
      for (const each of ['Control+End', 'ArrowUp', 'ArrowUp', 'ArrowUp', 'End', 'Control+Backspace'])
        await page.keyboard.press(each);
      await page.keyboard.type(maximum);
    };

    await limitTo('80');
    await tabTo(page.getByRole('status').getByRole('link', { name: key }));
    await limitTo('8080');
    await page.getByText('The config that uses this schema stays valid').waitFor();
    await press(page.getByRole('button', { name: 'Publish', exact: true, disabled: false }));
    await page.getByText('Published version 2 of the schema').waitFor();
    const { body } = await world.asAdmin('get', `/v1/schemas/${schema.id}`).expect(200);
    expect(body).toMatchObject({ version: 2, content: schemaWithMaximum(8080) });
    expect(user.browserErrors).toEqual([]);
  });
});
