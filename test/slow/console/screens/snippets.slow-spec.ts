import type { Page } from 'playwright-core';
import { CommandLine } from '../../../support/cli/command-line';
import type { ConsoleUser } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import { startSnippet } from '../../../support/console/console-snippets';
import { eventually } from '../../../support/common/eventually';
import { freePort } from '../../../support/common/free-port';
import type { World } from '../../../support/node/world';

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
    await world.aConfig(project, await world.aSchema({ type: 'object' }), 'application', { greeting: 'hello' });
    await user.navigate(`/projects/${project.id}/api-key`);
    await page.getByRole('tab', { name: 'curl' }).click();
    const withVariable = await page.getByLabel('command', { exact: true }).innerText();
    await page.getByRole('button', { name: 'Rotate key' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: /^Rotate/ }).click();
    const dialogText = (label: string): Promise<string> => dialog.getByLabel(label, { exact: true }).innerText();
    const variables = { API_KEY: await dialogText('API key') };

    const choose = async (name: string) => {
      await dialog.getByRole('tab', { name }).click();
      const panel = dialog.getByRole('tabpanel', { name });
      await panel.waitFor();
      return panel;
    };
    const service = await startSnippet(shell, await choose('Node.js'));
    await eventually(() => service.output().includes('hello')).finally(service.stop);

    const port = await freePort();
    const agent = await startSnippet(shell, await choose('Agent'), port);
    const readAgent = () =>
      fetch(`http://127.0.0.1:${port}/configs`).then(
        (response) => response.text(),
        () => '',
      );
    await eventually(async () => (await readAgent()).includes('hello')).finally(agent.stop);

    // This sends the request that Spring derives from the properties. The interop tests run Spring itself.
    await choose('Spring Cloud');
    const properties = await dialogText('code');
    const property = (name: string) => new RegExp(`^spring.${name}=(?:configserver:)?(.*)$`, 'm').exec(properties)?.[1];
    const credentials = `${property('cloud.config.username')}:${property('cloud.config.password')}`;
    const spring = `curl -u "${credentials}" ${property('config.import')}/${property('application.name')}/default`;

    await choose('curl');
    for (const script of [withVariable, await dialogText('command'), spring])
      expect({ script, ...(await shell.bash(script, variables)) }).toMatchObject({
        code: 0,
        out: expect.stringContaining('hello') as string,
      });
    await dialog.getByRole('button', { name: 'I have copied the key' }).click();
  });
});
