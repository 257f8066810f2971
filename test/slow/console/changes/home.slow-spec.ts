import { readFileSync } from 'node:fs';
import type { Browser, Locator, Page } from 'playwright-core';
import { ChangeRequests } from '../../../support/changes/change-requests';
import { countClicks } from '../../../support/console/console-clicks';
import { ConsoleUser, field, publish } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import { eventually } from '../../../support/common/eventually';
import { type TestProject, type TestSchema, unique, type World } from '../../../support/node/world';

describeConsole('the home page, imports and exports', () => {
  let world: World;
  let browser: Browser;
  let user: ConsoleUser;
  let page: Page;
  let project: TestProject;
  let schema: TestSchema;

  setUpConsole((setup) => ({ world, browser, user, page } = setup));
  beforeEach(async () => {
    project = await world.aProject();
    schema = await world.aSchema();
    await world.aConfig(project, schema, 'web', { port: 1 });
  });

  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const raisePort = () => [
    { projectId: project.id, key: 'web', operation: 'update', expectedVersion: 1, content: { port: 2 } } as const,
  ];
  const read = async ({ apiKey } = project): Promise<string> =>
    (await world.http('get', '/v1/read').set('X-API-Key', apiKey).expect(200)).text;

  it('lets a reviewer approve in 2 clicks', async () => {
    const [requests, title] = [new ChangeRequests(world, schema), unique('<b>Raise</b>')];
    await requests.protect(project).expect(200);
    await requests
      .open(await world.aMember(project, 'editor'), raisePort(), { title, publishOnApproval: true })
      .expect(201);
    await user.navigate('/');
    const clicks = await countClicks(page, async () => {
      await page.getByRole('region', { name: 'Waiting for your review' }).getByRole('link', { name: title }).click();
      await page.getByRole('button', { name: /^Approve/ }).click();
      await eventually(async () => (await read()).includes('"port":2'));
    });
    expect(clicks).toBe(2);
  });

  async function openDialog({ id }: TestProject, name: RegExp): Promise<void> {
    await user.navigate(`/projects/${id}/configs`);
    await button('More actions').click();
    await page.getByRole('menuitem', { name }).click();
  }

  async function preview(files: Readonly<Record<string, string>>): Promise<void> {
    await page
      .getByLabel('Choose files')
      .setInputFiles(
        Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })),
      );
    await button('Preview').click();
  }

  it('imports several files after a preview, and copies them to another project as an export', async () => {
    await openDialog(project, /^Import/);
    await preview({
      'web.env': 'port=eighty',
      'ids.yaml': 'max: 9223372036854775807\r\nratio: 1.0',
      'nginx.conf': 'a;\r\n',
    });
    await page.getByText('This change would be rejected').waitFor();
    await button('Back').click();
    await preview({ 'web.env': 'port=80' });
    await page.getByText('2 new, 1 changed, 0 unchanged').waitFor();
    await world.asAdmin('post', '/v1/changesets').send({ title: 'Concurrent edit', items: raisePort() }).expect(201);
    await button('Import').click();
    await page.getByText('Some configs changed after you opened this preview').waitFor();
    expect(await read()).not.toContain('nginx');
    await button('Back').click();
    await button('Preview').click();
    await button('Import').click();
    await page.getByText('Imported 3 configs.').waitFor();

    await openDialog(project, /^Export/);
    const [download] = await Promise.all([page.waitForEvent('download'), button('Download').click()]);
    expect(download.suggestedFilename()).toContain(project.name);
    const copy = await world.aProject();
    await openDialog(copy, /^Import/);
    await preview({ [download.suggestedFilename()]: readFileSync(await download.path(), 'utf8') });
    await button('Import').click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    for (const content of ['{"port":80}', '{"max":9223372036854775807,"ratio":1.0}', String.raw`"a;\r\n"`])
      expect(await read(copy)).toContain(content);
  });

  const paste = (target: Locator, text: string): Promise<unknown> =>
    target.focus().then(() =>
      page.evaluate(`{
        const clipboardData = new DataTransfer();
        clipboardData.setData('text/plain', ${JSON.stringify(text)});
        document.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
      }`),
    );

  it('reads a pasted .env file, and offers to change the types that it inferred from it', async () => {
    await user.navigate(`/projects/${project.id}/new-config`);
    await paste(field(page, 'Key'), 'ZIP=10115\nVER=1.9\n');
    expect(await page.getByLabel('Format').inputValue()).toBe('env');
    await button('Import').click();
    await field(page, 'Key').fill('env');
    await button('Infer a schema').click();
    await button('Create config').click();
    await page.getByRole('link', { name: `${project.name}.env` }).waitFor();
    expect(await read()).toContain('{"ZIP":10115,"VER":1.9}');

    await page.getByRole('tab', { name: 'JSON' }).click();
    await paste(field(page, 'env as JSON'), 'ZIP=01067\nVER=1.10\n');
    await page.getByText('was inferred from earlier values, and has ZIP as a number, VER as a number').waitFor();
    await button('Allow strings in the schema').click();
    await page.getByText('was inferred from earlier values').waitFor({ state: 'detached' });
    await button('Import').click();
    await publish(page);
    expect(await read()).toContain('{"ZIP":"01067","VER":"1.10"}');
  });

  it('lets an editor who may create configs import a new one from pasted text', async () => {
    await world
      .asAdmin('put', `/v1/projects/${project.id}/delegation`)
      .send({ editorsCreateConfigs: true })
      .expect(200);
    const editor = await ConsoleUser.with(browser, world.url);
    try {
      await editor.signIn(await world.aMember(project, 'editor'), `/projects/${project.id}/configs`);
      const press = (name: string) => editor.page.getByRole('button', { name, exact: true }).click();
      await press('More actions');
      await editor.page.getByRole('menuitem', { name: 'Import configs' }).click();
      await editor.page.getByLabel('Or paste').fill('pool:\n  max: 5\n');
      await editor.page.getByLabel('Key for Pasted text').fill('db');
      await press('Preview');
      await press('Import');
      await editor.page.getByText('Imported 1 config.').waitFor();
      expect(await read()).toContain('{"pool":{"max":5}}');
    } finally {
      await editor.close();
    }
  });
});
