import { readFileSync } from 'node:fs';
import type { Locator } from 'playwright-core';
import { type ConsoleUser, field, publish } from '../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../support/console/console-suite';
import type { TestProject, World } from '../../support/node/world';

/** Has a BOM, mixed line endings, tabs, markup and no last newline. */
const nginxConf =
  '\ufeff# <b>shop</b>\r\nworker_processes 2;\r\nhttp {\n\tserver {\r\n\t\tlisten 80;\r\n\t\troot /srv/shop;\r\n\t}\r\n}';

describeConsole('text configs in the console', () => {
  let world: World;
  let user: ConsoleUser;
  let project: TestProject;

  setUpConsole((setup) => ({ world, user } = setup));
  beforeEach(async () => {
    user.browserErrors.length = 0;
    project = await world.aProject();
  });

  const button = (name: string): Locator => user.page.getByRole('button', { name, exact: true });
  const readAsService = async (key: string): Promise<unknown> =>
    (await world.http('get', `/v1/read/${project.apiKey}/${key}`).expect(200)).body.content;
  const changedLines = async (container: Locator): Promise<readonly string[]> => {
    await container.locator('.line-diff').first().waitFor();
    return await container.locator('[data-sign="-"] code, [data-sign="+"] code').allTextContents();
  };
  async function chooseFile(name: string, content: string | Buffer): Promise<void> {
    const file = { name, mimeType: 'application/octet-stream', buffer: Buffer.from(content) };
    await user.page.getByLabel('File', { exact: true }).setInputFiles(file);
  }
  /** Puts the cursor before the semicolon that ends a line. */
  async function goToEndOf(text: string): Promise<void> {
    await user.page.locator('.cm-line', { hasText: text }).click();
    await user.page.keyboard.press('End');
    await user.page.keyboard.press('ArrowLeft');
  }

  it('imports nginx.conf, edits and merges its lines, and inserts a secret', async () => {
    const { page } = user;
    const path = `/v1/projects/${project.id}`;
    await world.asAdmin('put', `${path}/secrets/token`).send({ value: 'a b', expectedVersion: 0 });
    await user.open(`/projects/${project.id}/new-config`);
    await button('Import file').click();
    await chooseFile('logo.conf', Buffer.from([0x89, 0x50, 0, 1]));
    await page.getByText(/logo\.conf, line 1: .*Base64/).waitFor();
    await chooseFile('nginx.conf', nginxConf);
    await button('Import').click();
    await button('Infer a schema').click();
    await page.locator('.cm-line span', { hasText: 'listen' }).waitFor();
    await button('Create config').click();
    await page.getByRole('link', { name: `${project.name}.nginx.conf` }).waitFor();
    expect(await readAsService('nginx.conf')).toBe(nginxConf);

    await goToEndOf('listen');
    // One key only: the editor starts a new undo step if a busy machine delays the next one.
    await page.keyboard.type('9');
    await page.getByText('listen 809;').waitFor();
    await page.keyboard.press('ControlOrMeta+z');
    await page.getByText('listen 80;').waitFor();
    await goToEndOf('listen');
    await page.keyboard.type('81');
    await page.keyboard.press('Tab');
    expect(await field(page, 'Value').and(page.locator(':focus')).count()).toBe(0);
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    await button('Review').click();
    expect(await changedLines(page.getByRole('dialog'))).toEqual(['\t\tlisten 80;CRLF', '\t\tlisten 8081;CRLF']);
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    await page.keyboard.press('Escape');

    const theirs = nginxConf.replace('processes 2', 'processes 4').replace('listen 80', 'listen 443');
    await world.asAdmin('put', `${path}/configs/nginx.conf`).send({ content: theirs, expectedVersion: 1 }).expect(200);
    await button('Merge').click();
    const conflicts = page.getByRole('dialog', { name: 'Resolve conflicts' });
    expect(await changedLines(conflicts)).toEqual(['\t\tlisten 443;', '\t\tlisten 8081;']);
    await conflicts.getByLabel('Both, in this order').check();
    await conflicts.getByRole('button', { name: 'Merge' }).click();
    await publish(page);
    const merged = theirs.replace('443;\r\n', '443;\r\n\t\tlisten 8081;\r\n');
    expect(await readAsService('nginx.conf')).toBe(merged);
    const [download] = await Promise.all([page.waitForEvent('download'), button('Download').click()]);
    expect(readFileSync(await download.path(), 'utf8')).toBe(merged);

    await page.getByRole('tab', { name: 'History' }).click();
    expect(await changedLines(page.getByRole('row', { name: /^Version 3/ }))).toEqual(['\t\tlisten 8081;CRLF']);
    await page.getByRole('checkbox', { name: 'Version 1' }).click();
    await page.getByRole('checkbox', { name: 'Version 3' }).click();
    await page.getByText('Version 1 → Version 3').waitFor();

    await page.getByRole('tab', { name: 'Form' }).click();
    await goToEndOf('root');
    await page.keyboard.type('/{{secret none}}');
    await page.getByText('This is plain text').waitFor();
    await page.getByRole('switch', { name: 'Template: Value' }).check();
    await page.getByText('Line 7: The secret none does not exist here.').waitFor();
    await goToEndOf('root');
    for (const _ of '{{secret none}}') await page.keyboard.press('Backspace');
    await page.getByLabel('Filter', { exact: true }).selectOption('url');
    await button('Insert secret').click();
    await publish(page);
    expect(await readAsService('nginx.conf')).toBe(merged.replace('/srv/shop', '/srv/shop/a%20b'));
    expect(user.browserErrors).toEqual([]);
  });
});
