import type { ConsoleUser } from '../../support/console-page';
import { describeConsole, setUpConsole } from '../../support/console-suite';
import type { World } from '../../support/world';

describeConsole('the console over a slow network', () => {
  let world: World;
  let user: ConsoleUser;

  setUpConsole((setup) => ({ world, user } = setup));

  it("shows a loading state while a screen's code is downloading", async () => {
    const { page } = user;
    const project = await world.aProject();
    await world.aConfig(project, await world.aSchema(), 'slow');
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    await page.route('**/config-screen*.js', async (route) => {
      await released;
      await route.continue();
    });
    await user.open(`/projects/${project.id}/configs`);
    await page.getByRole('link', { name: 'slow' }).click();
    await page.getByRole('main').getByRole('status', { name: 'Loading' }).waitFor();
    release();
    await page.getByRole('heading', { level: 1, name: 'slow' }).waitFor();
    await page.unrouteAll({ behavior: 'wait' });
    expect(user.browserErrors).toEqual([]);
  });
});
