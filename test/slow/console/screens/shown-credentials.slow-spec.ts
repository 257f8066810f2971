import type { Page } from 'playwright-core';
import type { ConsoleUser } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import type { World } from '../../../support/node/world';

describeConsole('a dialog that shows a credential', () => {
  let world: World;
  let user: ConsoleUser;
  let page: Page;
  setUpConsole((setup) => ({ world, user, page } = setup));

  it('keeps showing a credential although its project is deleted elsewhere', async () => {
    const path = `/projects/${(await world.aProject()).id}`;
    const webhook = { url: `${world.url}/hook`, events: ['webhook.disabled'] };
    const { body } = await world.asAdmin('post', `/v1${path}/webhooks`).send(webhook).expect(201);
    await user.navigate(`${path}/webhooks/${body.id}`);
    await page.getByRole('button', { name: 'Rotate secret' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Rotate secret' }).click();
    await page.getByText('The old secret stays valid until').waitFor();
    await world.asAdmin('delete', `/v1${path}`).expect(204);
    for (let polls = 0; polls < 2; polls++) await page.waitForResponse('**/v1/auth/me');
    await page.getByRole('button', { name: 'I have copied the secret' }).click();
    await page.getByText('Project not found').waitFor();
  });
});
