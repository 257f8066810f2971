import { deleteAndPurge } from '../../../support/changes/purged-projects';
import { ConsoleUser, sharedBrowser } from '../../../support/console/console-page';
import { describeConsole } from '../../../support/console/console-suite';
import { aWorld, type World } from '../../../support/node/world';

describeConsole('a project that can no longer be restored', () => {
  let world: World;
  let user: ConsoleUser;

  beforeAll(async () => {
    world = await aWorld();
    await world.aProject();
    await deleteAndPurge(world, await world.aProject('legacy-shop'));
    user = await ConsoleUser.signedIn(await sharedBrowser(), world);
  });
  afterAll(async () => {
    await user?.close();
    await world?.close();
  });

  it('has its history erased on the home page', async () => {
    const { page } = user;
    await page.getByRole('button', { name: 'History of deleted projects' }).click();
    await page.getByRole('row', { name: 'legacy-shop' }).getByRole('button', { name: 'Erase history' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Erase history' }).click();
    await page.getByText('History erased.').waitFor();
    expect((await world.asAdmin('get', '/v1/deleted-projects')).body.items).toEqual([]);
    expect(user.browserErrors).toEqual([]);
  });
});
