import type { Browser } from 'playwright-core';
import { ConsoleUser, field, publish } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import { accessTokenMs, type Session, type TestProject, unique, type World } from '../../../support/node/world';

const jsonSchema = {
  type: 'object',
  properties: {
    port: { type: 'integer', maximum: 65535, title: 'Port' },
    host: { type: 'string' },
    mode: { enum: ['fast', 'safe'] },
    debug: { type: 'boolean' },
  },
  required: ['port'],
};
/** JavaScript would print both numbers differently. */
const exactNumbers = '"id":9223372036854775807,"rate":1.0';

describeConsole('the web console', () => {
  let world: World;
  let browser: Browser;
  let user: ConsoleUser;
  let otherUser: ConsoleUser | undefined;
  let project: TestProject;
  let path: string;
  let key: string;
  let schemaId: string;

  const readStoredContent = async (): Promise<string> => {
    const { text } = await world.asAdmin('get', `/v1/projects/${project.id}/configs/${key}`).expect(200);
    return /"content":(\{.*?\}),"modIndex"/.exec(text)?.[1] ?? text;
  };

  setUpConsole((context) => ({ world, browser, user } = context));
  beforeEach(async () => {
    user.browserErrors.length = 0;
    project = await world.aProject();
    key = unique('config');
    schemaId = (await world.aSchema(jsonSchema)).id;
    await world
      .asAdmin('post', `/v1/projects/${project.id}/configs`)
      .type('application/json')
      .send(`{"key":"${key}","schemaId":"${schemaId}","content":{${exactNumbers},"port":8080,"host":"a"}}`)
      .expect(201);
    path = `/projects/${project.id}/configs/${key}`;
  });
  afterEach(async () => {
    await otherUser?.close();
    otherUser = undefined;
  });
  /** A user with a separate browser context. */
  const newUser = async (): Promise<ConsoleUser> => (otherUser = await ConsoleUser.with(browser, world.url));

  it('edits a port through the form and preserves the neighbouring numbers', async () => {
    const visitor = await newUser();
    const { page } = visitor;
    await page.clock.install();
    await visitor.signIn(world.admin);
    await page.getByRole('link', { name: project.name }).click();
    await page.getByRole('link', { name: key }).click();
    await field(page, 'Port').fill('99999');
    await page.getByText('must be at most 65535, is 99999').waitFor();
    await field(page, 'Port').fill('9090');
    await publish(page, 'The old one is taken.');
    expect(await readStoredContent()).toBe(`{${exactNumbers},"port":9090,"host":"a"}`);
    // The undo button stays for as long as it applies.
    await page.clock.fastForward('30:00');
    await page.getByRole('button', { name: 'Undo version 2' }).click();
    await page.getByText('undid version 2').waitFor();
    expect(await readStoredContent()).toBe(`{${exactNumbers},"port":8080,"host":"a"}`);
    expect(visitor.browserErrors).toEqual([]);
  });

  it('merges when two tabs edit the same config', async () => {
    const { page } = user;
    await user.open(path);
    const other = await user.anotherTab(path);
    await field(other, 'host').fill('other');
    await field(other, 'Port').fill('2222');
    await field(page, 'Port').fill('1111');
    await publish(page);
    await other.getByText('Version 2 was published').waitFor();
    expect(await field(other, 'Port').inputValue()).toBe('2222');
    await other.getByRole('button', { name: 'Merge the newer version first' }).click();
    expect(await other.evaluate('document.activeElement?.textContent')).toBe('Merge');
    await other.getByRole('button', { name: 'Merge', exact: true }).click();
    await other.getByRole('radio', { name: 'Yours: 2222' }).waitFor();
    expect(await user.a11yViolations(other)).toEqual([]);
    await other.getByRole('radio', { name: 'Yours: 2222' }).check();
    await other.getByRole('dialog').getByRole('button', { name: 'Merge', exact: true }).click();
    await publish(other);
    expect(await readStoredContent()).toBe(`{${exactNumbers},"port":2222,"host":"other"}`);
    await other.close();
    expect(user.browserErrors).toEqual([]);
  });

  it('keeps the draft while others change the schema, and publish and delete the config', async () => {
    const { page } = user;
    await user.open(path);
    await field(page, 'Port').fill('70000');
    const portError = page.getByText(/must be .*65,?535/);
    await portError.first().waitFor();
    const content = { ...jsonSchema, properties: { ...jsonSchema.properties, port: { type: 'integer' } } };
    await world.asAdmin('put', `/v1/schemas/${schemaId}`).send({ content, expectedVersion: 1 }).expect(200);
    await portError.first().waitFor({ state: 'detached' });
    await field(page, 'host').fill('typed');
    await page.reload();
    await field(page, 'host').focus();
    const focusedValue = () => page.evaluate(`document.activeElement?.value`);
    const configPath = `/v1/projects/${project.id}/configs/${key}`;
    await world
      .asAdmin('put', configPath)
      .send({ content: { port: 1 }, expectedVersion: 1 })
      .expect(200);
    await page.getByText('Version 2 was published').waitFor();
    expect(await focusedValue()).toBe('typed');
    await world.asAdmin('delete', `${configPath}?expectedVersion=2`).expect(204);
    await page.getByText('This config was deleted').waitFor();
    expect(await focusedValue()).toBe('typed');
    await page.reload();
    await page.getByText('"host": "typed"').waitFor();
  });

  it('keeps the draft through session expiry, a lost connection and a reload', async () => {
    const visitor = await newUser();
    const { page, context } = visitor;
    await page.clock.install();
    await visitor.signIn(world.admin, path);
    await field(page, 'host').fill('typed');
    await context.clearCookies();
    await page.clock.fastForward(accessTokenMs);
    await field(page, 'Port').fill('1234');
    await page.getByText('Your session has expired').waitFor();
    await page.getByLabel('Password', { exact: true }).fill(world.admin.password);
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.getByText('Your session has expired').waitFor({ state: 'detached' });

    await context.setOffline(true);
    await page.clock.fastForward('00:10');
    await page.getByText('This node is not responding').waitFor();
    await field(page, 'host').fill('typed offline');
    await context.setOffline(false);
    await page.clock.fastForward('00:10');
    await page.getByText('This node is not responding').waitFor({ state: 'detached' });

    await page.reload();
    expect(await field(page, 'host').inputValue()).toBe('typed offline');
    await publish(page);
    expect(await readStoredContent()).toBe(`{${exactNumbers},"port":1234,"host":"typed offline"}`);
  });

  it('keeps the values of a new config when its schema changes, and lists every draft until it ends', async () => {
    const { page } = user;
    const button = (name: string) => page.getByRole('button', { name, exact: true, disabled: false });
    const hostSchema = await world.aSchema({ properties: { host: { type: 'string' } } });
    // Earlier tests leave drafts in this tab.
    await user.navigate('/drafts');
    await page.evaluate('sessionStorage.clear()');
    await user.open('/new-schema');
    await field(page, 'Name').fill('limits');
    await user.navigate(`/projects/${project.id}/new-config`);
    await field(page, 'Key').fill('mail');
    await button('Continue without a schema').click();
    await button('Add field').click();
    await page.keyboard.type('host\nsmtp');
    await page.getByRole('navigation').getByRole('link', { name: 'Drafts 2' }).click();
    await page.getByRole('link', { name: 'New config mail' }).click();
    await page.getByText('Restored the draft').waitFor();
    await page.getByRole('combobox', { name: 'Schema' }).fill(hostSchema.name);
    await page.getByRole('option', { name: hostSchema.name }).click();
    expect(await field(page, 'host').inputValue()).toBe('smtp');
    await button('Create config').click();
    await page.getByRole('heading', { level: 1, name: 'mail' }).waitFor();
    const { body } = await world.asAdmin('get', `/v1/projects/${project.id}/configs/mail`).expect(200);
    expect([body.schemaId, body.content]).toEqual([hostSchema.id, { host: 'smtp' }]);

    await user.navigate('/drafts');
    await button('Discard New schema limits').click();
    await button('Discard').click();
    await page.getByText('No drafts').waitFor();
  });

  it('does not change the schema while a field shows text that the draft lacks', async () => {
    const { page } = user;
    await user.navigate(path);
    await field(page, 'rate').fill('80,80');
    await page.getByRole('button', { name: 'Change schema' }).click();
    await page.getByRole('dialog').getByText('Incomplete input in rate').waitFor();
    await page.keyboard.press('Escape');
  });

  it('shows viewers the config and its author, read-only', async () => {
    await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name: 'staging' }).expect(201);
    // Added after the environment was created, so not a member of it.
    const viewer: Session = await world.aMember(project, 'viewer');
    const visitor = await newUser();
    await visitor.signIn(viewer, `/projects/${project.id}/configs`);
    await visitor.page.getByRole('columnheader', { name: 'base' }).waitFor();
    await visitor.open(path);
    await visitor.page.getByText('Version 1 by admin').waitFor();
    await visitor.page.getByText('Editing requires the editor role').waitFor();
    expect(await field(visitor.page, 'host').isEditable()).toBe(false);
    expect(await visitor.page.getByRole('button', { name: 'Review' }).count()).toBe(0);
    expect(visitor.browserErrors).toEqual([]);
  });
});
