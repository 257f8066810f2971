import { mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Page } from 'playwright-core';
import { CommandLine } from '../../support/command-line';
import type { ConsoleUser } from '../../support/console-page';
import { describeConsole, setUpConsole } from '../../support/console-suite';
import type { World } from '../../support/world';

describeConsole('the snippets that the console shows', () => {
  let world: World;
  let user: ConsoleUser;
  let page: Page;
  let shell: CommandLine;

  setUpConsole((setup) => ({ world, user, page } = setup));
  beforeEach(() => void (shell = new CommandLine()));
  afterEach(() => shell.remove());

  it('read a config from the node when run as shown', async () => {
    const project = await world.aProject();
    await world.aConfig(project, await world.aSchema({ type: 'object' }), 'hello', {});
    await user.navigate(`/projects/${project.id}/api-key`);
    const withVariable = await page.getByLabel('command', { exact: true }).innerText();
    await page.getByRole('button', { name: 'Rotate key' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: /^Rotate/ }).click();
    const dialogText = (label: string): Promise<string> => dialog.getByLabel(label, { exact: true }).innerText();
    const variables = { API_KEY: await dialogText('API key') };

    mkdirSync(join(shell.folder, 'node_modules'));
    symlinkSync(resolve('.'), join(shell.folder, 'node_modules/config-guardian'));
    shell.write('service.mjs', `${await dialogText('code')}\nawait config.close();`);
    for (const script of [withVariable, await dialogText('command'), `'${process.execPath}' service.mjs`])
      expect({ script, ...(await shell.bash(script, variables)) }).toMatchObject({
        code: 0,
        out: expect.stringContaining('hello') as string,
      });
    await dialog.getByRole('button', { name: 'I have copied the key' }).click();
  });

  it('are all covered by the test above', () => {
    const folder = 'apps/console/src';
    const snippets = readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('.tsx'))
      .flatMap((path) =>
        [...readFileSync(join(folder, path), 'utf8').matchAll(/\slabel="([^"]+)"\s+text=/g)]
          .filter(([, label = '']) => !['API key', 'token', 'secret', 'draft'].includes(label))
          .map(([, label]) => `${dirname(path)} ${label}`),
      );
    expect(snippets.sort()).toEqual(['screens/api-key command', 'ui code', 'ui command']);
  });
});
