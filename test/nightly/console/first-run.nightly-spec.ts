import { CommandLine } from '../../support/cli/command-line';
import { countClicks } from '../../support/console/console-clicks';
import { ConsoleUser, field, sharedBrowser } from '../../support/console/console-page';
import { startSnippet } from '../../support/console/console-snippets';
import { describeConsole } from '../../support/console/console-suite';
import { eventually } from '../../support/common/eventually';
import { World } from '../../support/node/world';

describeConsole('the home page of a new installation', () => {
  it('leads from an empty server to a connected service in 2 clicks', async () => {
    const empty = await World.create();
    const newcomer = await ConsoleUser.signedIn(await sharedBrowser(), empty);
    const [tab, shell] = [newcomer.page, new CommandLine()];
    const button = (name: string) => tab.getByRole('button', { name, exact: true });
    try {
      const clicks = await countClicks(tab, async () => {
        await field(tab, 'Name').fill('shop');
        await button('Create project').click();
        await button('Add a sample config').click();
        await tab.getByRole('heading', { name: 'Add a config (done)' }).waitFor();
        await tab.getByText('Waiting for your service').waitFor();
        const service = await startSnippet(shell, tab.getByRole('tabpanel'));
        try {
          await tab.getByText('Your service is connected').waitFor();
          await eventually(() => service.output().includes('Hello'));
          expect(await newcomer.a11yViolationsOnAllDevices()).toEqual([]);
        } finally {
          await service.stop();
        }
      });
      expect(clicks).toBe(2);
      await tab.reload();
      await tab.getByText('No SDK or agent is connected').waitFor();
    } finally {
      shell.remove();
      await newcomer.close();
      await empty.close();
    }
  });
});
